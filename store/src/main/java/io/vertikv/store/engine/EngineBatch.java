package io.vertikv.store.engine;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * Changes that happen together, in order. Kept as the bytes of RocksDB's own write batch, so that a batch of any size
 * crosses into native code once instead of once a change (1.2 µs a put against 2 to 4):
 *
 * <pre>
 *   sequence u64 LE = 0 | count u32 LE | record*
 *   record = tag u8 | family varint32 (not for family 0) | key | value or end key, where the tag has one
 *   key, value, end key = varint32 length | bytes
 * </pre>
 *
 * A family's id is its ordinal; the engine checks that at open. Reusable after {@link #clear()}; not thread-safe.
 */
public final class EngineBatch {
  /** RocksDB's value types (db/dbformat.h): for family 0, and for any other family. */
  private enum Tag {
    DELETE(0x00, 0x04), PUT(0x01, 0x05), DELETE_ONCE(0x07, 0x08), DELETE_RANGE(0x0F, 0x0E);

    private static final Tag[] ALL = values();
    final int inDefault;
    final int inFamily;

    Tag(int inDefault, int inFamily) {
      this.inDefault = inDefault;
      this.inFamily = inFamily;
    }

    static Tag of(int code) {
      for (Tag tag : ALL) if (tag.inDefault == code || tag.inFamily == code) return tag;
      throw new MalformedBytes("write batch: unknown tag " + code);
    }
  }

  private static final VarHandle U32_LE = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
  private static final int HEADER_BYTES = 12;
  private static final int FAMILIES = Family.values().length;
  private static final int COUNT_AT = 8;
  private static final int INITIAL_BYTES = 1024;
  private static final int KEPT_BYTES_MAX = 12 << 20;
  /** A larger buffer is kept while batches of many changes fill this part of it. */
  private static final int USED_PART = 4;
  private static final int MANY_CHANGES = 8 << 10;
  /** A larger buffer shrinks to this size after {@link #SMALL_BATCHES_MAX} batches in a row that have left most of it unused. */
  private static final int LASTING_BYTES = 1 << 20;
  private static final int SMALL_BATCHES_MAX = 256;
  /** A larger batch holds one large entry, which is in memory twice already. */
  private static final int COPIED_BYTES_MAX = 16 << 20;
  /** A copy of a smaller batch costs little. */
  private static final int PADDED_BYTES_MIN = 256 << 10;
  /** RocksDB copies the padding too, so it may be only so many times as long as the changes. */
  private static final int PADDING_FACTOR_MAX = 8;
  private static final byte LOG_DATA = 0x03;
  private static final int VARINT_BYTES_MAX = 5;
  private static final int PADDING_BYTES_MIN = 1 + VARINT_BYTES_MAX;

  private ByteWriter records;
  private int count;
  /** The batches in a row that have left most of a large buffer unused. */
  private int smallBatches;
  private final List<KeyRange> vacated = new ArrayList<>(0);
  private final List<SortedRun> runs = new ArrayList<>(0);
  private final List<Runnable> whenCleared = new ArrayList<>(0);

  public EngineBatch() { records = new ByteWriter(INITIAL_BYTES).u64(0).u32(0); }

  /** Runs the task once, at the next {@link #clear}. */
  public void whenCleared(Runnable task) {
    whenCleared.add(task);
  }

  /** Changes of so many bytes will follow, about. */
  public void expect(int bytes) {
    records.expect(bytes);
  }

  /** Takes the changes out; keeps the memory, unless it is much and the next batch will hardly need it. */
  public void clear() {
    whenCleared.forEach(Runnable::run);
    whenCleared.clear();
    runs.clear();
    vacated.clear();
    int room = records.buffer().length;
    boolean mostlyUnused = sizeBytes() < room / USED_PART;
    smallBatches = room > LASTING_BYTES && mostlyUnused ? smallBatches + 1 : 0;
    if (room > KEPT_BYTES_MAX && (count < MANY_CHANGES || mostlyUnused)) records = new ByteWriter(INITIAL_BYTES);
    else if (smallBatches >= SMALL_BATCHES_MAX) records = new ByteWriter(LASTING_BYTES);
    records.clear();
    records.u64(0).u32(0);
    count = 0;
  }

  public EngineBatch put(Family family, byte[] key, byte[] value) {
    begin(Tag.PUT, family).sized(key).sized(value);
    return this;
  }

  /** The value is copied from the codec's buffer. */
  public EngineBatch put(Family family, Span key, ByteWriter value) {
    ByteWriter out = begin(Tag.PUT, family);
    out.varint(key.length()).raw(key.bytes(), key.at(), key.length());
    out.varint(value.length()).raw(value.buffer(), 0, value.length());
    return this;
  }

  /** The value in two parts, copied from where they lie: a codec's head, and what it stands before. */
  public EngineBatch put(Family family, Span key, ByteWriter head, Span rest) {
    ByteWriter out = begin(Tag.PUT, family);
    out.varint(key.length()).raw(key.bytes(), key.at(), key.length());
    out.varint(head.length() + rest.length()).raw(head.buffer(), 0, head.length());
    out.raw(rest.bytes(), rest.at(), rest.length());
    return this;
  }

  public EngineBatch delete(Family family, Span key) {
    begin(Tag.DELETE, family).varint(key.length()).raw(key.bytes(), key.at(), key.length());
    return this;
  }

  public EngineBatch delete(Family family, byte[] key) {
    begin(Tag.DELETE, family).sized(key);
    return this;
  }

  /**
   * Deletes a key that was put exactly once since it last did not exist. Cheaper than {@link #delete}: the two
   * annihilate each other at the first compaction that sees both. A key that was put twice may come back: such keys
   * need {@link #delete}.
   */
  public EngineBatch deleteOnce(Family family, byte[] key) {
    begin(Tag.DELETE_ONCE, family).sized(key);
    return this;
  }

  /** Deletes all keys of a range, at once and whatever their number. The range must have an end; empty does nothing. */
  public EngineBatch deleteRange(Family family, KeyRange range) {
    if (range.unbounded()) throw new IllegalArgumentException("deleteRange needs an end key: " + range);
    if (Arrays.compareUnsigned(range.start(), range.end()) >= 0) return this;
    begin(Tag.DELETE_RANGE, family).sized(range.start()).sized(range.end());
    return this;
  }

  /** Deletes a range of {@link Family#WRITE}, with the hint that the engine should give its disk space back soon. */
  public EngineBatch vacate(KeyRange range) {
    if (!range.isEmpty()) vacated.add(range);
    return deleteRange(Family.WRITE, range);
  }

  /** The hints of {@link #vacate}. The batch deletes each of these ranges. */
  public List<KeyRange> vacated() {
    return vacated;
  }

  /** A hint that puts of this batch may become a table file. Runs are offered in their order. */
  public void offerRun(SortedRun run) {
    runs.add(run);
  }

  /** The runs that were offered since the last call. */
  List<SortedRun> takeRuns() {
    List<SortedRun> taken = List.copyOf(runs);
    runs.clear();
    return taken;
  }

  /** Shows the key and the value of each put of a run. The spans are valid during the call. */
  public void forEachRow(SortedRun run, BiConsumer<Span, Span> each) {
    Span key = new Span();
    Span value = new Span();
    int family = run.family().id();
    ByteReader in = new ByteReader(records.buffer(), run.fromSizeBytes(), run.toSizeBytes() - run.fromSizeBytes());
    while (in.remaining() > 0) {
      if (in.u8() != Tag.PUT.inFamily || in.varint() != family)
        throw new IllegalStateException("a sorted run has a change that is no put of a row");
      each.accept(in.sized(key), in.sized(value));
    }
  }

  /** Takes the puts of a run out. Later changes move forward. */
  void remove(SortedRun run) {
    int laterBytes = records.length() - run.toSizeBytes();
    System.arraycopy(records.buffer(), run.toSizeBytes(), records.buffer(), run.fromSizeBytes(), laterBytes);
    records.cutBack(run.fromSizeBytes() + laterBytes);
    count -= run.count();
  }

  /** All changes of the other batch, after those of this one. */
  public EngineBatch append(EngineBatch other) {
    records.raw(other.records.buffer(), HEADER_BYTES, other.records.length() - HEADER_BYTES);
    count += other.count;
    if (!other.vacated.isEmpty()) vacated.addAll(other.vacated);
    return this;
  }

  /** Takes out what was added since these were {@link #sizeBytes} and {@link #count}. */
  public void cutBack(int toSizeBytes, int toCount) {
    // The engine drops the files of a vacated range, so no hint may outlive its deletion. Without a hint, space only returns later.
    vacated.clear();
    runs.removeIf(run -> run.toSizeBytes() > toSizeBytes);
    records.cutBack(toSizeBytes);
    count = toCount;
  }

  /** Changes in the batch. */
  public int count() { return count; }

  public boolean isEmpty() { return count == 0; }

  public int sizeBytes() { return records.length(); }

  /** RocksDB's serialized form; valid until the batch changes. */
  public byte[] toByteArray() {
    return counted().finish();
  }

  /** RocksDB's serialized form in the first {@link #sizeBytes} bytes, without a copy; valid until the batch changes. */
  public byte[] buffer() {
    return counted().buffer();
  }

  /** The records, with their present count in the header. */
  private ByteWriter counted() {
    U32_LE.set(records.buffer(), COUNT_AT, count);
    return records;
  }

  /** True if the batch is too large to be copied on the heap or in one step. */
  public boolean isHuge() {
    return sizeBytes() > COPIED_BYTES_MAX;
  }

  /**
   * As {@link #toByteArray} for RocksDB alone. A large batch is not copied: the unused end of its buffer becomes a record of
   * log data, which RocksDB skips.
   */
  public byte[] serialized() {
    if (!isPadded()) return toByteArray();
    byte[] buffer = buffer();
    int at = records.length();
    int unused = buffer.length - at - PADDING_BYTES_MIN;
    buffer[at++] = LOG_DATA;
    for (int i = 0; i < VARINT_BYTES_MAX; i++)
      buffer[at++] = (byte) (unused >>> 7 * i & 0x7F | (i < VARINT_BYTES_MAX - 1 ? 0x80 : 0));
    return buffer;
  }

  /**
   * A batch with the same effect that is cheaper to write: only the last put or delete of each key, and those of a family in the order
   * of their keys. A family with other kinds of changes keeps its order. This batch is not changed, and may be the result.
   */
  public EngineBatch sorted() { return sorted(new EngineBatch(), 0); }

  /**
   * @param sorted    is cleared, and may be the result. Its buffer is used again, since large arrays start cycles of the collector.
   * @param roomBytes the heap has room for so large a copy, even of a huge batch
   */
  public EngineBatch sorted(EngineBatch sorted, long roomBytes) {
    if (count < 2 || count > FamilyChanges.CHANGES_MAX || (isHuge() && sizeBytes() > roomBytes)) return this;
    byte[] bytes = records.buffer();
    FamilyChanges[] families = new FamilyChanges[FAMILIES];
    ByteReader in = new ByteReader(bytes, HEADER_BYTES, records.length() - HEADER_BYTES);
    Span key = new Span();
    while (in.remaining() > 0) {
      int start = in.position();
      int code = in.u8();
      Tag tag = Tag.of(code);
      int family = readFamily(tag, code, in).ordinal();
      in.sized(key);
      if (tag == Tag.PUT || tag == Tag.DELETE_RANGE) in.skip((int) in.varint());
      if (families[family] == null) families[family] = new FamilyChanges(bytes);
      families[family].add(start, in.position(), tag == Tag.PUT || tag == Tag.DELETE ? key : null);
    }
    int size = HEADER_BYTES;
    for (FamilyChanges each : families) if (each != null) size += each.sort();
    sorted.clearFor(size);
    sorted.vacated.clear();
    if (!vacated.isEmpty()) sorted.vacated.addAll(vacated);
    for (FamilyChanges each : families) if (each != null) sorted.count += each.copyTo(sorted.records);
    return sorted;
  }

  private void clearFor(int bytes) {
    if (records.buffer().length < bytes + PADDING_BYTES_MIN) records = new ByteWriter(bytes + bytes / 4);
    records.clear();
    records.u64(0).u32(0);
    count = 0;
  }

  private boolean isPadded() {
    int unused = records.buffer().length - sizeBytes() - PADDING_BYTES_MIN;
    return unused >= 0 && (isHuge() || (sizeBytes() >= PADDED_BYTES_MIN && unused / PADDING_FACTOR_MAX <= sizeBytes()));
  }

  /** Shows every change, in order. */
  public void forEach(Visitor visitor) {
    forEach(HEADER_BYTES, sizeBytes(), visitor);
  }

  /** The same for those that were added between two values of {@link #sizeBytes}. */
  public void forEach(int fromSizeBytes, int toSizeBytes, Visitor visitor) {
    ByteReader in = new ByteReader(records.buffer(), fromSizeBytes, toSizeBytes - fromSizeBytes);
    while (in.remaining() > 0) {
      int code = in.u8();
      Tag tag = Tag.of(code);
      Family family = readFamily(tag, code, in);
      byte[] key = in.sized();
      switch (tag) {
        case PUT -> visitor.put(family, key, in.sized());
        case DELETE -> visitor.delete(family, key);
        case DELETE_ONCE -> visitor.deleteOnce(family, key);
        case DELETE_RANGE -> visitor.deleteRange(family, new KeyRange(key, in.sized()));
      }
    }
  }

  private ByteWriter begin(Tag tag, Family family) {
    count++;
    return family == Family.META ? records.u8(tag.inDefault) : records.u8(tag.inFamily).varint(family.id());
  }

  private static Family readFamily(Tag tag, int code, ByteReader in) {
    if (code == tag.inDefault) return Family.META;
    long id = in.varint();
    Family family = Family.of(id);
    if (family == null) throw new MalformedBytes("write batch: unknown family " + id);
    return family;
  }

  /** Receives the changes of a batch. */
  public interface Visitor {
    void put(Family family, byte[] key, byte[] value);

    void delete(Family family, byte[] key);

    void deleteOnce(Family family, byte[] key);

    void deleteRange(Family family, KeyRange range);
  }
}
