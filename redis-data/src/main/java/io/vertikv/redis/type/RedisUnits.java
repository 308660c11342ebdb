package io.vertikv.redis.type;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.OrderedBytes;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.split.KeyUnits;
import java.util.Arrays;

/** A Redis key stays whole, and so does a raw one; regions begin with a slot where they can, so that cluster-aware clients find its leader. */
public final class RedisUnits implements KeyUnits {
  public static final RedisUnits INSTANCE = new RedisUnits();
  /** Tag, db, slot. */
  private static final int SLOT_END = 5;
  private static final KeyRange DATABASES = RedisKeys.databases();
  private static final byte[] LIBRARIES = RedisKeys.libraries();

  private RedisUnits() {}

  /** Its header; a record of the keyspace itself is a unit of its own. */
  @Override
  public byte[] startOf(byte[] key) {
    int nameAt = nameAt(key);
    if (nameAt == 0) return key;
    int end = OrderedBytes.endOf(key, nameAt);
    byte[] header = Arrays.copyOf(key, end + 1);
    header[end] = RedisKeys.HEADER;
    return header;
  }

  @Override
  public boolean isInUnit(byte[] key) {
    int nameAt = nameAt(key);
    return nameAt == 0 || OrderedBytes.isWhole(key, nameAt);
  }

  @Override
  public byte[] endOf(byte[] start) {
    return nameAt(start) > 0 ? RedisKeys.after(start) : Arrays.copyOf(start, start.length + 1);
  }

  @Override
  public boolean haveSameLayout(SharedSettings before, SharedSettings after) {
    return DatabaseNumbers.noSwapBetween(before, after);
  }

  /** Only Redis keys and raw keys are touched by transactions over several regions. */
  @Override
  public byte[] record(byte[] start, byte[] name) {
    if (nameAt(start) == 0) throw new IllegalArgumentException("not the header of a key");
    return RedisKeys.transaction(start, name);
  }

  @Override
  public KeyRange walkable() { return RedisKeys.databases(); }

  @Override
  public KeyRange ordered() { return RawKeys.ALL; }

  /** A header without its body, unless that says whether the key exists. */
  @Override
  public byte[] outline(byte[] value) {
    Header header = Header.decode(value);
    return FieldDeadlines.of(header).count() > 0 ? value : Arrays.copyOf(value, header.bodyOffset());
  }

  /** The least of all. */
  @Override
  public byte[] possibleIn(KeyRange region) {
    for (byte[] tag : new byte[][]{RedisKeys.first(), RawKeys.first()}) {
      KeyRange part = region.intersect(KeyRange.prefix(tag));
      if (part.isEmpty()) continue;
      byte[] least = leastFrom(part.start());
      if (part.contains(least)) return least;
    }
    return null;
  }

  private byte[] leastFrom(byte[] key) {
    int nameAt = nameAt(key);
    if (nameAt > 0 && Arrays.compareUnsigned(startOf(key), key) >= 0) return startOf(key);
    // Behind the first key of a unit comes the next name at the earliest.
    byte[] before = nameAt > 0 ? OrderedBytes.unescape(key, nameAt) : null;
    byte[] name = before == null ? new byte[0] : Arrays.copyOf(before, before.length + 1);
    int placeBytes = key[0] == RedisKeys.first()[0] ? RedisKeys.PLACE_BYTES : RawKeys.TAG_BYTES;
    return new ByteWriter().raw(Arrays.copyOf(key, placeBytes)).raw(OrderedBytes.escape(name)).u8(RedisKeys.HEADER)
        .toByteArray();
  }

  /** Where the client's name of the key begins; 0: it is none of a client. */
  private static int nameAt(byte[] key) {
    if (RawKeys.isRaw(key)) return RawKeys.TAG_BYTES;
    return key.length > RedisKeys.PLACE_BYTES && DATABASES.contains(key) ? RedisKeys.PLACE_BYTES : 0;
  }

  /** Each function over several regions reads the libraries. */
  @Override
  public boolean isReadMostly(byte[] start) { return Arrays.equals(start, LIBRARIES); }

  /** A short string without a TTL; see {@link KeyEntry#write}. */
  @Override
  public boolean isPlain(byte[] start, byte[] value) {
    if (!hasHeader(start)) return false;
    Header header = Header.decode(value);
    return header.type() == ValueType.STRING && header.encoding() == Encoding.PLAIN && !header.expires();
  }

  @Override
  public int counterOf(byte[] start) { return KeyEntry.keysCounter(RedisKeys.keyOf(start).db()); }

  @Override
  public boolean isUnexpired(byte[] start, byte[] value, long nowMillis) {
    if (!hasHeader(start)) return false;
    Header header = Header.decode(value);
    return !header.expiredAt(nowMillis) && FieldDeadlines.of(header).count() == 0;
  }

  @Override
  public boolean hasRows(byte[] start, byte[] value) {
    return hasHeader(start) && Header.decode(value).encoding().hasParts();
  }

  /** The sweep of a large removal rewrites rows and leaves the header. */
  @Override
  public boolean changesOnlyWithVersion(byte[] start, byte[] value) {
    return hasRows(start, value) && !Removals.of(Header.decode(value)).hidesRows();
  }

  @Override
  public long uniqueIdOf(byte[] start, byte[] key) {
    return hasHeader(start) ? RedisKeys.generationOfRow(start, key) : 0;
  }

  @Override
  public KeyRange rowsOfSameId(byte[] start, byte[] key) {
    return KeyRange.prefix(Arrays.copyOf(key, start.length + Long.BYTES));
  }

  private static boolean hasHeader(byte[] start) { return nameAt(start) > 0 && !RawKeys.isRaw(start); }

  @Override
  public String nameOf(byte[] start) {
    int nameAt = nameAt(start);
    return KeyUnits.printable(nameAt > 0 ? OrderedBytes.unescape(start, nameAt) : start);
  }

  @Override
  public byte[] borderBetween(byte[] before, byte[] start) {
    if (!RedisKeys.databases().contains(start) || start.length < SLOT_END) return null;
    boolean sameSlot = before.length >= SLOT_END && Arrays.equals(before, 0, SLOT_END, start, 0, SLOT_END);
    return sameSlot ? null : Arrays.copyOf(start, SLOT_END);
  }
}
