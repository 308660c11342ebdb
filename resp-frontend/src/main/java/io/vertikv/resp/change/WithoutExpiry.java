package io.vertikv.resp.change;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.AccessCounts;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import java.util.random.RandomGenerator;

/**
 * A transaction in which no key's time is over, as for a replica of Redis: it is the master who says when a key is gone. By this server's clock a key
 * could die that the master has given more time a moment later.
 */
record WithoutExpiry(Tx tx) implements Tx {
  @Override
  public long expiryMillis() { return 0; }

  @Override
  public byte[] get(byte[] key) { return tx.get(key); }

  @Override
  public void prefetch(Iterable<byte[]> keys) { tx.prefetch(keys); }

  @Override
  public void put(byte[] key, byte[] value) { tx.put(key, value); }

  @Override
  public void delete(byte[] key) { tx.delete(key); }

  @Override
  public KeyRange range() { return tx.range(); }

  @Override
  public Cursor scan(KeyRange range, Direction direction) { return tx.scan(range, direction); }

  @Override
  public boolean supports(Feature feature) { return tx.supports(feature); }

  @Override
  public long nowMillis() { return tx.nowMillis(); }

  @Override
  public long uniqueId() { return tx.uniqueId(); }

  @Override
  public RandomGenerator random() { return tx.random(); }

  @Override
  public void remind(byte[] key, long oldDueMillis, long newDueMillis) { tx.remind(key, oldDueMillis, newDueMillis); }

  @Override
  public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) {
    return tx.due(fromMillis, fromKey, untilMillis);
  }

  @Override
  public void count(int counter, long delta) { tx.count(counter, delta); }

  @Override
  public long counter(int counter) { return tx.counter(counter); }

  @Override
  public SharedSettings settings() { return tx.settings(); }

  @Override
  public Version version(byte[] key) { return tx.version(key); }

  @Override
  public void deleteRange(KeyRange range) { tx.deleteRange(range); }

  @Override
  public int savepoint() { return tx.savepoint(); }

  @Override
  public void rollbackTo(int savepoint) { tx.rollbackTo(savepoint); }

  @Override
  public boolean hasTime() { return tx.hasTime(); }

  @Override
  public void spend(long rows) { tx.spend(rows); }

  @Override
  public void takeTime() { tx.takeTime(); }

  @Override
  public void keep(long bytes) { tx.keep(bytes); }

  @Override
  public void dropKept() { tx.dropKept(); }

  @Override
  public AccessCounts tally() { return tx.tally(); }
}
