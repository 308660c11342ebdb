package io.vertikv.transfer.copy;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.replay.BatchedCommand;
import io.vertikv.redis.replay.BatchedKey;
import io.vertikv.redis.replay.RestoreKeysCommand;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Span;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Commands of one database, packed into one array and sorted in the store's order of keys. Commands on one key keep their order. One thread fills and
 * sorts it; after that any thread may read it.
 */
final class SortBuffer {
  /** The sorted commands from one index to before another. */
  record Share(int from, int to) {}

  private static final int INDEX_BITS = 20;
  private static final int COMMANDS_MAX = 1 << INDEX_BITS;
  /** As many of the position's 32 bits as fit into a positive long between slot and index. */
  private static final int POSITION_BITS = 29;
  private static final int FIRST_COMMANDS = 1024;
  /** A bucket of {@link #sort} has about 2 to the power of this many commands. */
  private static final int BUCKET_SIZE_BITS = 3;
  /** Up to this size a bucket is sorted by insertion. A short import would spend more time in compiling the JDK's sort than in running it. */
  private static final int INSERTED_MAX = 64;
  /** What a packed command takes beside its key and value, at most. */
  static final int OVERHEAD_BYTES = 32;
  /** The place of all commands of ordered key spaces. A snapshot has those in the store's order, which they keep. */
  private static final long ORDERED_PLACE = 0;
  /** The last place. The commands on indexes and their aliases share it, so they keep their order. */
  private static final long CATALOG_PLACE = ((long) KeyHash.SLOTS << POSITION_BITS) - 1;
  /** The first byte of a packed command. A {@link BatchedKey} follows it, a {@link BatchedCommand}, or else a {@link WriteCommand}. */
  private static final int STRING = 0;
  private static final int COLLECTION = 1;
  private static final int ORDERED = 2;
  private static final int OTHER = 3;
  private static final int GUARDED = 4;

  private final int capacityBytes;
  private final ByteWriter packed;
  /** Where each command begins in {@link #packed}, in the order of arrival, and where the last one ends. */
  private int[] offsets = new int[FIRST_COMMANDS + 1];
  /** For each command: slot | position | index of arrival. */
  private long[] order = new long[FIRST_COMMANDS];
  private int count;
  private int db = WriteCommand.NO_DATABASE;

  SortBuffer(int capacityBytes) {
    this.capacityBytes = capacityBytes;
    packed = new ByteWriter(0);
  }

  /** The memory is taken with the first command, because a load's last buffer mostly stays empty. */
  private ByteWriter room() {
    return count == 0 ? packed.expect(capacityBytes) : packed;
  }

  int bytes() { return packed.length(); }

  int db() { return db; }

  int count() { return count; }

  /** An empty buffer takes any command. */
  boolean takes(int database, long bytes) {
    return count == 0 || mayShare(db, database) && count < COMMANDS_MAX && packed.length() + bytes <= capacityBytes;
  }

  /** Whether commands of these databases may be in one buffer. */
  static boolean mayShare(int db, int other) {
    return db == other || db == WriteCommand.NO_DATABASE || other == WriteCommand.NO_DATABASE;
  }

  /** Only while no other thread reads it. */
  void clear() {
    packed.clear();
    count = 0;
    db = WriteCommand.NO_DATABASE;
  }

  void add(int database, BatchedKey key) {
    key.writeTo(room().u8(key.isString() ? STRING : COLLECTION));
    added(database, key.key());
  }

  /** @param command its second word is its key, or else the same for all commands that must keep their order */
  void add(WriteCommand command) {
    KeyPart part = KeyPart.of(command);
    if (part != null && part.isFirst()) {
      add(part.db(), BatchedKey.of(part));
    } else if (part == null && BatchedCommand.takes(command)) {
      BatchedCommand.write(command, room().u8(ORDERED));
      added(command.db(), ORDERED_PLACE);
    } else {
      command.writeTo(room().u8(OTHER));
      boolean isOrdered = part == null && KeySpaces.ofCommand(command.name()) instanceof OrderedKeySpace;
      if (isOrdered) added(command.db(), ORDERED_PLACE);
      else if (part == null && CatalogCommands.isWrite(command)) added(command.db(), CATALOG_PLACE);
      else added(command.db(), command.words().get(1));
    }
  }

  /** Adds a command on a key that is sent by {@link GuardedWrites}. */
  void addGuarded(WriteCommand command) {
    command.writeTo(room().u8(GUARDED));
    added(command.db(), command.words().get(1));
  }

  private void added(int database, byte[] key) { added(database, placeOf(key)); }

  private void added(int database, long place) {
    if (database != WriteCommand.NO_DATABASE) db = database;
    if (count == order.length) {
      order = Arrays.copyOf(order, 2 * count);
      offsets = Arrays.copyOf(offsets, 2 * count + 1);
    }
    order[count] = place << INDEX_BITS | count;
    offsets[++count] = packed.length();
  }

  private static long placeOf(byte[] key) {
    return (long) KeyHash.slot(key) << POSITION_BITS
        | KeyHash.position(key, 0, key.length) >>> Integer.SIZE - POSITION_BITS;
  }

  /**
   * Places are hashes, so a distribution by their leading bits leaves a few commands in each bucket. Keys with one hash tag share a bucket,
   * which is then sorted as a whole.
   */
  void sort() {
    int bits = Math.clamp(Integer.SIZE - Integer.numberOfLeadingZeros(count) - BUCKET_SIZE_BITS, 1, Short.SIZE);
    int shift = Long.SIZE - 1 - bits;
    int[] ends = bucketStarts(shift, 1 << bits);
    long[] sorted = new long[order.length];
    for (int i = 0; i < count; i++) sorted[ends[(int) (order[i] >>> shift)]++] = order[i];
    order = sorted;
    for (int bucket = 0; bucket < ends.length; bucket++) sort(bucket == 0 ? 0 : ends[bucket - 1], ends[bucket]);
  }

  private int[] bucketStarts(int shift, int buckets) {
    int[] starts = new int[buckets];
    for (int i = 0; i < count; i++) starts[(int) (order[i] >>> shift)]++;
    for (int bucket = 0, start = 0; bucket < buckets; bucket++) {
      int size = starts[bucket];
      starts[bucket] = start;
      start += size;
    }
    return starts;
  }

  private void sort(int from, int to) {
    if (to - from > INSERTED_MAX) {
      Arrays.sort(order, from, to);
      return;
    }
    for (int i = from + 1; i < to; i++) {
      long next = order[i];
      int at = i;
      for (; at > from && order[at - 1] > next; at--) order[at] = order[at - 1];
      order[at] = next;
    }
  }

  /** Divides the sorted commands into at most so many shares of equal length. No key is in two shares. */
  List<Share> divide(int sharesMax) {
    List<Share> shares = new ArrayList<>();
    for (int from = 0; from < count;) {
      int to = Math.min(count, from + Math.ceilDiv(count, sharesMax));
      while (mayRepeatKey(to)) to++;
      shares.add(new Share(from, to));
      from = to;
    }
    return shares;
  }

  /** The command may be on the same key as the one before it. */
  boolean mayRepeatKey(int index) {
    return index > 0 && index < count && order[index] >>> INDEX_BITS == order[index - 1] >>> INDEX_BITS;
  }

  /** The command is the first part of a key, and no other command here is on that key. So it may be sent in any order. */
  boolean isLoneFirstPart(int index) {
    return kind(index) <= COLLECTION && !mayRepeatKey(index) && !mayRepeatKey(index + 1);
  }

  boolean isCollection(int index) { return kind(index) == COLLECTION; }

  /** The command is a {@link BatchedCommand}. */
  boolean isOrdered(int index) { return kind(index) == ORDERED; }

  boolean isGuarded(int index) { return kind(index) == GUARDED; }

  private int kind(int index) { return packed.buffer()[offsets[arrival(index)]]; }

  /** Of a first part or an ordered command: its entry in a batch of {@link RestoreKeysCommand}. */
  void writeEntry(int index, ByteWriter batch) {
    batch.raw(packed.buffer(), offsets[arrival(index)] + 1, entryBytes(index));
  }

  int entryBytes(int index) { return offsets[arrival(index) + 1] - offsets[arrival(index)] - 1; }

  WriteCommand command(int index) {
    int start = offsets[arrival(index)];
    ByteReader in = new ByteReader(packed.buffer(), start, packed.length() - start);
    return switch (in.u8()) {
      case OTHER, GUARDED -> WriteCommand.readFrom(in);
      case ORDERED -> BatchedCommand.readCommand(in);
      default -> BatchedKey.readFrom(in).toPart(db).toCommand();
    };
  }

  /** In which of so many equal ranges of slots a sorted command lies. */
  int partOf(int index, int parts) {
    return (int) (order[index] >>> INDEX_BITS + POSITION_BITS) * parts / KeyHash.SLOTS;
  }

  /** Of all commands together. */
  long savedBytesMax() {
    return packed.length() + (long) count * (Long.BYTES + Integer.BYTES);
  }

  /** {@code place u64 | packed command sized} */
  void save(int index, ByteWriter out) {
    int start = offsets[arrival(index)];
    int length = offsets[arrival(index) + 1] - start;
    out.u64(order[index] >>> INDEX_BITS).varint(length).raw(packed.buffer(), start, length);
  }

  /** Adds a command that was saved with this place. */
  void load(int database, long place, Span saved) {
    room().raw(saved.bytes(), saved.at(), saved.length());
    added(database, place);
  }

  private int arrival(int index) { return (int) order[index] & COMMANDS_MAX - 1; }
}
