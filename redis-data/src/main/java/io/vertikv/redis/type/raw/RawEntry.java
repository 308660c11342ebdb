package io.vertikv.redis.type.raw;

import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.RawKeys;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.txn.Tx;

/** One raw key inside a transaction: what is there now, and the only way to replace or remove it. An expired key is absent. */
public final class RawEntry {
  private final Tx tx;
  private final byte[] place;
  /** What is stored, expired or not; null when nothing is. */
  private final Header stored;
  private final Header live;

  private RawEntry(Tx tx, byte[] place) {
    this.tx = tx;
    this.place = place;
    byte[] bytes = tx.get(place);
    stored = bytes == null ? null : Header.decode(bytes);
    live = stored == null || stored.expiredAt(tx.expiryMillis()) ? null : stored;
    if (live != stored) tx.execution().seesExpiry();
  }

  public static RawEntry of(Tx tx, byte[] key) {
    RawEntry entry = at(tx, RawKeys.place(key));
    tx.execution().tally().looked(entry.live != null);
    return entry;
  }

  public static RawEntry at(Tx tx, byte[] place) { return new RawEntry(tx, place); }

  /** Null when absent. */
  public Slice value() { return live == null ? null : valueOf(live); }

  static Slice valueOf(Header header) {
    return new Slice(header.bytes(), header.bodyOffset(), header.bodyLength());
  }

  /** 0: never, or absent. */
  public long expireAtMillis() {
    return live == null ? 0 : live.expireAtMillis();
  }

  /** For the last thing that is done with this entry, as {@link #remove}. @param expireAtMillis 0: never */
  public void put(Slice value, long expireAtMillis) {
    Header next = Header.of(ValueType.STRING, Encoding.PLAIN, expireAtMillis, value.array(), value.offset(),
        value.length());
    remind(expireAtMillis);
    tx.put(place, next.bytes());
  }

  /** False when there was nothing to remove, as far as the client can tell. */
  public boolean remove() {
    if (stored == null) return false;
    remind(0);
    tx.delete(place);
    return live != null;
  }

  private void remind(long dueMillis) {
    if (stored != null && live == null) tx.execution().tally().expired();
    long before = stored == null ? 0 : stored.expireAtMillis();
    if (before != dueMillis) tx.remind(place, before, dueMillis);
  }
}
