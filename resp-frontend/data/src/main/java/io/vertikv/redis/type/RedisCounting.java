package io.vertikv.redis.type;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.split.KeyCounting;

/** What a key's header adds to the counters of its database, which {@link KeyEntry} keeps. A key with a TTL always has a reminder. */
public final class RedisCounting implements KeyCounting {
  public static final RedisCounting INSTANCE = new RedisCounting();

  private RedisCounting() {}

  @Override
  public KeyRange range() { return RedisKeys.chosenDatabases(); }

  @Override
  public KeyRange rowsOf(int counter) { return RedisKeys.database(KeyEntry.databaseOfCounter(counter)); }

  @Override
  public boolean separatesCounters(byte[] bound) { return RedisKeys.isBetweenDatabases(bound); }

  @Override
  public boolean isCounted(byte[] row) { return RedisKeys.isOfKey(row); }

  @Override
  public byte[] endOfUnit(byte[] row) { return RedisKeys.behind(row); }

  @Override
  public void count(byte[] row, byte[] value, Counters counters) {
    count(RedisKeys.databaseAt(row), value == null ? 0 : Header.decode(value).expireAtMillis(), counters);
  }

  /** @param expireAtMillis 0: the key has no TTL */
  static void count(int db, long expireAtMillis, Counters counters) {
    counters.add(KeyEntry.keysCounter(db), 1);
    if (expireAtMillis == 0) return;
    counters.add(KeyEntry.expiresCounter(db), 1);
    counters.add(KeyEntry.dueCounter(db), expireAtMillis);
  }
}
