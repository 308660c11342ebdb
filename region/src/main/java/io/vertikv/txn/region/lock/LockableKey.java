package io.vertikv.txn.region.lock;

/** A key in the leader's memory, as the {@link LockTable} sees it. Belongs to the region's loop. */
public abstract class LockableKey {
  public final byte[] key;
  /** Null: no transaction over several regions holds the unit that begins with this key. */
  UnitLock lock;

  protected LockableKey(byte[] key) { this.key = key; }

  public final boolean isLocked() { return lock != null; }

  /** True if a prepared transaction keeps others from reading the unit. */
  public final boolean isAboutToChange() {
    UnitLock held = lock;
    return held != null && held.mode() == UnitLock.Mode.ALONE;
  }
}
