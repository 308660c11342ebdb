package io.vertikv.txn.ordered;

import io.vertikv.txn.Tx;

/** One raw key inside a transaction: what is there now, and the only way to replace or remove it. An expired key is absent. */
public final class RawEntry {
  private final Tx tx;
  private final byte[] place;
  /** What is stored, expired or not; null when nothing is. */
  private final RawValue stored;
  private final RawValue live;

  private RawEntry(Tx tx, byte[] place) {
    this.tx = tx;
    this.place = place;
    byte[] bytes = tx.get(place);
    stored = bytes == null ? null : RawValue.decode(bytes);
    live = stored == null || stored.expiredAt(tx.expiryMillis()) ? null : stored;
    if (live != stored) tx.execution().seesExpiry();
  }

  public static RawEntry of(Tx tx, byte[] key) {
    RawEntry entry = at(tx, OrderedKeys.RAW.place(key));
    tx.execution().tally().looked(entry.live != null);
    return entry;
  }

  public static RawEntry at(Tx tx, byte[] place) { return new RawEntry(tx, place); }

  /** Null when absent. */
  public RawValue value() { return live; }

  /** For the last thing that is done with this entry, as {@link #remove}. A value that has expired already is not stored. */
  public void put(RawValue value) {
    if (value.expiredAt(tx.expiryMillis())) {
      remove();
      return;
    }
    long deadlineMillis = Tx.storedDeadline(value.expireAtMillis());
    remind(deadlineMillis);
    tx.put(place, new RawValue(value.array(), value.offset(), value.length(), deadlineMillis).encode());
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
