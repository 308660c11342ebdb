package io.vertikv.redis.type;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Execution;
import io.vertikv.txn.RegionAccess;
import io.vertikv.txn.Tx;
import io.vertikv.txn.Version;
import java.util.random.RandomGenerator;

/** Counts the records that are read by key, and refuses to scan. */
public record CountingTx(Tx below, int[] reads) implements Tx {
  @Override
  public byte[] get(byte[] key) {
    reads[0]++;
    return below.get(key);
  }

  @Override
  public Cursor scan(KeyRange range, Direction direction) { throw new AssertionError("a scan"); }

  @Override
  public void put(byte[] key, byte[] value) { below.put(key, value); }

  @Override
  public void delete(byte[] key) { below.delete(key); }

  @Override
  public long nowMillis() { return below.nowMillis(); }

  @Override
  public long uniqueId() { return below.uniqueId(); }

  @Override
  public long newGeneration() { return below.newGeneration(); }

  @Override
  public RandomGenerator random() { return below.random(); }

  @Override
  public void remind(byte[] key, long oldDueMillis, long newDueMillis) {
    below.remind(key, oldDueMillis, newDueMillis);
  }

  @Override
  public void countKey(byte[] key, int counter, long delta) { below.countKey(key, counter, delta); }

  @Override
  public void count(int counter, long delta) { below.count(counter, delta); }

  @Override
  public Version version(byte[] key) { return below.version(key); }

  @Override
  public void prefetch(Iterable<byte[]> keys) { below.prefetch(keys); }

  @Override
  public long expiryMillis() { return below.expiryMillis(); }

  @Override
  public boolean supports(Feature feature) { return below.supports(feature); }

  @Override
  public Execution execution() { return below.execution(); }

  @Override
  public RegionAccess region() { return below.region(); }
}
