package io.vertikv.redis.replay;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Execution;
import io.vertikv.txn.RegionAccess;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import java.util.random.RandomGenerator;

/** A transaction whose TTLs are compared with the given time, and not with the region's. */
public record FixedExpiry(Tx tx, long expiryMillis) implements Tx {
  /**
   * No key expires, as on a replica of Redis, where the master decides when a key is deleted. By this server's clock a key could expire just before
   * the master's command that extends its TTL arrives.
   */
  public static Tx none(Tx tx) {
    return new FixedExpiry(tx, 0);
  }

  @Override
  public byte[] get(byte[] key) { return tx.get(key); }

  @Override
  public void prefetch(Iterable<byte[]> keys) { tx.prefetch(keys); }

  @Override
  public void put(byte[] key, byte[] value) { tx.put(key, value); }

  @Override
  public void delete(byte[] key) { tx.delete(key); }

  @Override
  public Cursor scan(KeyRange range, Direction direction) { return tx.scan(range, direction); }

  @Override
  public boolean supports(Feature feature) { return tx.supports(feature); }

  @Override
  public long nowMillis() { return tx.nowMillis(); }

  @Override
  public long uniqueId() { return tx.uniqueId(); }

  @Override
  public long newGeneration() { return tx.newGeneration(); }

  @Override
  public RandomGenerator random() { return tx.random(); }

  @Override
  public void remind(byte[] key, long oldDueMillis, long newDueMillis) { tx.remind(key, oldDueMillis, newDueMillis); }

  @Override
  public void countKey(byte[] key, int counter, long delta) { tx.countKey(key, counter, delta); }

  @Override
  public void count(int counter, long delta) { tx.count(counter, delta); }

  @Override
  public Version version(byte[] key) { return tx.version(key); }

  @Override
  public Execution execution() { return tx.execution(); }

  @Override
  public RegionAccess region() { return tx.region(); }
}
