package io.vertikv.redis.type;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.txn.Execution;
import io.vertikv.txn.Tx;

/**
 * One key of the keyspace inside a transaction: what is there now, and the only way to replace or remove it. Keeps all
 * that hangs on a header in step: the counters of its database, its reminder, and a garbage task for parts that the new
 * header does not own any more. An expired key is absent, though its record may still be stored.
 */
public final class KeyEntry {
  private final Tx tx;
  private final Key key;
  /** What is stored, expired or not; null when nothing is. */
  private Header stored;
  private Header live;

  private KeyEntry(Tx tx, Key key, Header stored, boolean alive) {
    this.tx = tx;
    this.key = key;
    this.stored = stored;
    this.live = alive ? stored : null;
  }

  public static KeyEntry of(Tx tx, Key key) {
    KeyEntry entry = inspect(tx, key);
    if (entry.live != null) tx.execution().tally().used(key.header());
    return entry;
  }

  /** As {@link #of}, for a command that does the same whether the key has expired or not. */
  public static KeyEntry toOverwrite(Tx tx, Key key) {
    Execution execution = tx.execution();
    execution.ignoreTtls(true);
    try {
      return of(tx, key);
    } finally {
      execution.ignoreTtls(false);
    }
  }

  /** As {@link #of}, but for eviction it does not count as a use of the key. */
  public static KeyEntry inspect(Tx tx, Key key) {
    Header stored = Header.stored(tx, key);
    KeyEntry entry = new KeyEntry(tx, key, stored, stored != null && isAlive(tx, key.header(), stored));
    tx.execution().tally().looked(entry.live != null);
    if (entry.live == null) EventKind.missed(tx, key);
    return entry;
  }

  /** For a key that the client has not named: the look counts neither as a use, nor as a hit or a miss. */
  public static KeyEntry unnoticed(Tx tx, Key key) {
    Header stored = Header.stored(tx, key);
    return new KeyEntry(tx, key, stored, stored != null && isAlive(tx, key.header(), stored));
  }

  /** @throws CommandError WRONGTYPE when it exists and is of another type */
  public static KeyEntry of(Tx tx, Key key, ValueType expected) {
    KeyEntry entry = of(tx, key);
    if (entry.live != null && entry.live.type() != expected) throw CommandError.WRONG_TYPE;
    return entry;
  }

  /** Of a stored hash that has not expired itself: it exists here even if all its fields have. */
  static KeyEntry withExpiredFields(Tx tx, Key key) {
    return new KeyEntry(tx, key, Header.decode(tx.get(key.header())), true);
  }

  /**
   * Whether a stored key exists for clients. It does not if it has expired, or is a hash whose fields all have.
   *
   * @param headerKey where the header is stored
   */
  public static boolean isAlive(Tx tx, byte[] headerKey, Header header) {
    boolean alive = isCounted(tx, headerKey, header);
    if (!alive || FieldDeadlines.of(header).count() > 0) tx.execution().seesExpiry();
    return alive;
  }

  /** The same for counts of keys, which are not exact about expiry, and so need not wait for an exclusive operation. */
  static boolean isCounted(Tx tx, byte[] headerKey, Header header) {
    return !header.expiredAt(tx.expiryMillis())
        && !(header.type() == ValueType.HASH && FieldDeadlines.allExpired(tx, headerKey, header));
  }

  public Key key() { return key; }

  public boolean exists() { return live != null; }

  /** Null when absent. */
  public Header header() { return live; }

  /** 0 when absent or without expiry. */
  public long expireAtMillis() {
    return live == null ? 0 : live.expireAtMillis();
  }

  /** Puts a header in place of whatever is there: a new value, or the same one changed. */
  public void write(Header next) {
    if (stored == null) tx.countKey(key.header(), keysCounter(key.db()), 1);
    else if (live == null) expired();
    if (live == null) EventKind.NEW.tell(tx, "new", key);
    if (live == null) tx.execution().tally().usage().created(key.header());
    else tx.execution().tally().usage().modified(key.header());
    long deadlineMillis = Tx.storedDeadline(next.expireAtMillis());
    Header dated = deadlineMillis == next.expireAtMillis() ? next : next.expiringAt(deadlineMillis);
    Header filed = dated.remindedAt(moveReminder(deadlineMillis));
    account(stored, filed);
    tx.put(key.header(), filed.bytes());
    stored = filed;
    live = filed;
  }

  /** False when there was nothing to remove, as far as the client can tell. */
  public boolean remove() {
    boolean existed = live != null;
    if (stored != null) {
      if (!existed) expired();
      tx.countKey(key.header(), keysCounter(key.db()), -1);
      moveReminder(0);
      account(stored, null);
      tx.delete(key.header());
      tx.execution().tally().usage().removed(key.header());
    }
    stored = null;
    live = null;
    return existed;
  }

  /** Tells what a command has done to the value. One that has lost its last element is gone. */
  public void tell(EventKind kind, String what) {
    kind.tell(tx, what, key);
    if (live == null) EventKind.GENERIC.tell(tx, "del", key);
  }

  private void expired() {
    if (stored.expiredAt(tx.expiryMillis())) {
      tx.execution().tally().expired();
      EventKind.EXPIRED.tell(tx, "expired", key);
    } else {
      tell(EventKind.HASH, "hexpired");
    }
  }

  /** {@link #remove}, and tells so. */
  public boolean delete() {
    boolean existed = remove();
    if (existed) EventKind.GENERIC.tell(tx, "del", key);
    return existed;
  }

  /**
   * Returns the {@link Header#reminderMillis} for the new deadline, which is 0 for none. A reminder that is not due yet stays when the deadline moves later,
   * so a key whose TTL is renewed with each use changes the index once per TTL.
   */
  private long moveReminder(long deadlineMillis) {
    long oldMillis = stored == null ? 0 : stored.expireAtMillis();
    long filedMillis = stored == null ? 0 : stored.reminderMillis();
    if (deadlineMillis == oldMillis) return filedMillis;
    if (deadlineMillis > oldMillis && filedMillis != 0 && filedMillis >= tx.nowMillis()) return filedMillis;
    ExpiringName.check(key.header(), deadlineMillis);
    // Whatever this clock says: in a transaction over several regions it may be behind that of the sweep.
    if (filedMillis != oldMillis) tx.remind(key.header(), oldMillis, 0);
    tx.remind(key.header(), filedMillis, deadlineMillis);
    return deadlineMillis;
  }

  private void account(Header before, Header after) {
    long oldDue = before == null ? 0 : before.expireAtMillis();
    long newDue = after == null ? 0 : after.expireAtMillis();
    if (oldDue != newDue) {
      tx.countKey(key.header(), dueCounter(key.db()), newDue - oldDue);
      int change = (newDue != 0 ? 1 : 0) - (oldDue != 0 ? 1 : 0);
      if (change != 0) tx.countKey(key.header(), expiresCounter(key.db()), change);
    }
    if (before != null && before.encoding().hasParts()) {
      boolean kept = after != null && after.encoding().hasParts() && after.generation() == before.generation();
      if (!kept) GarbageCollection.leave(tx, key, before.generation());
    }
  }

  /** The region counter that holds the number of stored keys of a database, expired ones included. */
  public static int keysCounter(int db) {
    return 3 * db;
  }

  /** The region counter that holds how many of them have a time to die. */
  public static int expiresCounter(int db) {
    return 3 * db + 1;
  }

  /** The region counter that holds the sum of their times to die, milliseconds, modulo 2^64: differences are exact. */
  public static int dueCounter(int db) {
    return 3 * db + 2;
  }

  static int databaseOfCounter(int counter) {
    return counter / 3;
  }
}
