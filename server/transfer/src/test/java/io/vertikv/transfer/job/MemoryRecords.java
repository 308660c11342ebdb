package io.vertikv.transfer.job;

import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.shared.RecordAccess;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Execution;
import io.vertikv.txn.RegionAccess;
import io.vertikv.txn.Tx;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.Version;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** The stored records of jobs. A transaction runs within its call, and each write takes effect at once. For one thread. */
final class MemoryRecords implements OpenTransaction {
  private final Rows rows = new Rows();

  JobBoard board() {
    byte[] record = RecordAccess.get(rows, RedisKeys.jobs());
    return record == null ? JobBoard.EMPTY : JobBoard.decode(record);
  }

  /** As another node does whose notice has not arrived. */
  void change(UnaryOperator<JobBoard> change) {
    RecordAccess.put(rows, RedisKeys.jobs(), change.apply(board()).encode());
  }

  @Override
  public OpenTransaction begin() { return this; }

  @Override
  public void submit(RegionOperation operation) {
    operation.run(rows);
    operation.completed();
  }

  @Override
  public void flush() {}

  @Override
  public void lockFirst() {}

  @Override
  public void commit(Consumer<RegionFailure> end) { end.accept(null); }

  @Override
  public void rollBack() {}

  @Override
  public void lockOnly(Predicate<byte[]> units) { throw new UnsupportedOperationException(); }

  @Override
  public void readAsOf(HistoryScope scope, long moment, LongConsumer told, Consumer<RegionFailure> failed) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void readRange(KeyRange range, LongConsumer told, Consumer<RegionFailure> failed) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void isolateOnSnapshot(HistoryScope scope, LongConsumer told, Consumer<RegionFailure> failed) {
    throw new UnsupportedOperationException();
  }

  @Override
  public Savepoint savepoint() { throw new UnsupportedOperationException(); }

  @Override
  public boolean onlyRawKeys() { throw new UnsupportedOperationException(); }

  @Override
  public boolean onlyReads() { throw new UnsupportedOperationException(); }

  @Override
  public long asOf() { throw new UnsupportedOperationException(); }

  @Override
  public void commitBefore(long millis) { throw new UnsupportedOperationException(); }

  @Override
  public boolean assume(List<UnitCondition> conditions) { throw new UnsupportedOperationException(); }

  @Override
  public void attributeTo(Origin client) { throw new UnsupportedOperationException(); }

  @Override
  public long bytes() { throw new UnsupportedOperationException(); }

  @Override
  public void spoil(RegionFailure failure) { throw new UnsupportedOperationException(); }

  private static final class Rows implements Tx {
    private final Map<byte[], byte[]> values = new TreeMap<>(Arrays::compareUnsigned);

    @Override
    public byte[] get(byte[] key) { return values.get(key); }

    @Override
    public void put(byte[] key, byte[] value) { values.put(key, value); }

    @Override
    public void delete(byte[] key) { values.remove(key); }

    @Override
    public void prefetch(Iterable<byte[]> keys) { throw new UnsupportedOperationException(); }

    @Override
    public Cursor scan(KeyRange range, Direction direction) { throw new UnsupportedOperationException(); }

    @Override
    public Version version(byte[] key) { throw new UnsupportedOperationException(); }

    @Override
    public void remind(byte[] key, long oldDueMillis, long newDueMillis) { throw new UnsupportedOperationException(); }

    @Override
    public void count(int counter, long delta) { throw new UnsupportedOperationException(); }

    @Override
    public void countKey(byte[] key, int counter, long delta) { throw new UnsupportedOperationException(); }

    @Override
    public long nowMillis() { throw new UnsupportedOperationException(); }

    @Override
    public long expiryMillis() { throw new UnsupportedOperationException(); }

    @Override
    public long uniqueId() { throw new UnsupportedOperationException(); }

    @Override
    public long newGeneration() { throw new UnsupportedOperationException(); }

    @Override
    public RandomGenerator random() { throw new UnsupportedOperationException(); }

    @Override
    public boolean supports(Feature feature) { throw new UnsupportedOperationException(); }

    @Override
    public Execution execution() { throw new UnsupportedOperationException(); }

    @Override
    public RegionAccess region() { throw new UnsupportedOperationException(); }
  }
}
