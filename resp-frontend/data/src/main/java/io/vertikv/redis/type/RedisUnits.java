package io.vertikv.redis.type;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.split.NamedUnits;
import java.util.Arrays;

/** A Redis key stays whole; regions begin with a slot where they can, so that cluster-aware clients find its leader. */
public final class RedisUnits extends NamedUnits {
  public static final RedisUnits INSTANCE = new RedisUnits();
  /** Tag, db, slot. */
  private static final int SLOT_END = 5;
  private static final byte[] LIBRARIES = RedisKeys.libraries();

  private RedisUnits() { super(RedisKeys.first()[0], RedisKeys.PLACE_BYTES); }

  /** A header without its body, unless that says whether the key exists. */
  public static byte[] outline(byte[] value) {
    Header header = Header.decode(value);
    return FieldDeadlines.of(header).count() > 0 ? value : Arrays.copyOf(value, header.bodyOffset());
  }

  /** Each function over several regions reads the libraries. */
  @Override
  public boolean isReadMostly(byte[] start) { return Arrays.equals(start, LIBRARIES); }

  @Override
  public boolean hasNotShrunk(byte[] start, byte[] before, byte[] after) {
    if (!contains(start)) return false;
    Header old = Header.decode(before);
    Header now = Header.decode(after);
    if (old.type() != now.type()) return false;
    if (old.encoding().hasParts()) return now.encoding().hasParts() && now.size() >= old.size();
    return now.encoding().hasParts() || now.bodyLength() >= old.bodyLength();
  }

  /** A short string without a TTL; see {@link KeyEntry#write}. */
  @Override
  public boolean isPlain(byte[] start, byte[] value) {
    if (!contains(start)) return false;
    Header header = Header.decode(value);
    return header.type() == ValueType.STRING && header.encoding() == Encoding.PLAIN && !header.expires();
  }

  @Override
  public int counterOf(byte[] start) { return KeyEntry.keysCounter(RedisKeys.keyOf(start).db()); }

  @Override
  public boolean isUnexpired(byte[] start, byte[] value, long nowMillis) {
    if (!contains(start)) return false;
    Header header = Header.decode(value);
    return !header.expiredAt(nowMillis) && FieldDeadlines.of(header).count() == 0;
  }

  @Override
  public long expireAtMillis(byte[] start, byte[] first, byte[] key, byte[] value) {
    if (!contains(start)) return 0;
    Header header = Header.decode(first);
    if (Arrays.equals(start, key)) return header.expireAtMillis();
    boolean isField = header.type() == ValueType.HASH && header.encoding().hasParts()
        && RedisKeys.elements(RedisKeys.keyOf(start), header.generation()).contains(key);
    return isField ? FieldRecord.expireAtMillis(value) : 0;
  }

  @Override
  public boolean hasRows(byte[] start, byte[] value) {
    return contains(start) && Header.decode(value).encoding().hasParts();
  }

  /** The sweep of a large removal rewrites rows and leaves the header. */
  @Override
  public boolean changesOnlyWithVersion(byte[] start, byte[] value) {
    return hasRows(start, value) && !Removals.of(Header.decode(value)).hidesRows();
  }

  @Override
  public long uniqueIdOf(byte[] start, byte[] key) {
    return contains(start) ? RedisKeys.generationOfRow(start, key) : 0;
  }

  @Override
  public KeyRange rowsOfSameId(byte[] start, byte[] key) {
    return KeyRange.prefix(Arrays.copyOf(key, start.length + Long.BYTES));
  }

  @Override
  public byte[] borderBetween(byte[] before, byte[] start) {
    if (!RedisKeys.databases().contains(start) || start.length < SLOT_END) return null;
    boolean sameSlot = before.length >= SLOT_END && Arrays.equals(before, 0, SLOT_END, start, 0, SLOT_END);
    return sameSlot ? null : Arrays.copyOf(start, SLOT_END);
  }
}
