package io.vertikv.txn;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A transaction that is its own {@link Execution} and {@link RegionAccess}, with the answers that most such transactions share. A wrapper
 * must not extend it: the compiler would not find a method that the wrapper does not pass on.
 */
public abstract class AbstractTx implements Tx, Execution, RegionAccess {
  private final AccessCounts tally = new AccessCounts();

  @Override
  public final Execution execution() { return this; }

  @Override
  public final RegionAccess region() { return this; }

  @Override
  public final AccessCounts tally() { return tally; }

  /** Only where the region itself gives out the ids. */
  @Override
  public long newGeneration() { return uniqueId(); }

  /** Of use only where a miss costs a round trip. */
  @Override
  public void prefetch(Iterable<byte[]> keys) {}

  @Override
  public boolean isProvisional() { return false; }

  @Override
  public void awaitProvisional(Consumer<Runnable> whenEnded) {}

  @Override
  public void rejectWaiters(String reason) {}

  @Override
  public void seesExpiry() {}

  @Override
  public void ignoreTtls(boolean on) {}

  @Override
  public void orderBefore(long deadline) {}

  @Override
  public void reliesOnTtl(byte[] unit, long aliveUntilMillis) {}

  @Override
  public boolean isCancelled() { return false; }

  @Override
  public List<StagedWrite.Done> staged() { return List.of(); }

  @Override
  public boolean mayDelegate(byte[] unit) { return false; }

  @Override
  public void delegate(List<DelegatedCommand> commands) {
    throw new IllegalStateException("only a coordinator can delegate commands");
  }

  @Override
  public long[] absentVersions(List<byte[]> keys) {
    throw new IllegalStateException("only a leader has versions of absent keys");
  }

  /** Nothing else changes a region while its transaction runs. */
  @Override
  public boolean stayedAbsent(List<byte[]> keys, long[] versions) {
    return Arrays.equals(absentVersions(keys), versions);
  }

  /** In a transaction of one region, all keys have the same counters. */
  @Override
  public void countKey(byte[] key, int counter, long delta) { count(counter, delta); }

  @Override
  public void resetCounter(int counter) {
    long value = counter(counter);
    if (value != 0) count(counter, -value);
  }

  /** The part of the range that lies here, which must have an end. */
  protected final KeyRange deletablePart(KeyRange wanted) {
    KeyRange here = range().intersect(wanted);
    requireEnd(here);
    return here;
  }

  /** A deleted range without an end must not be logged, because no replica could apply it. */
  protected static void requireEnd(KeyRange deleted) {
    if (deleted.unbounded()) throw new IllegalArgumentException("a deleted range needs an end key: " + deleted);
  }

  /** Only a transaction on a snapshot can tell. */
  @Override
  public Optional<List<byte[]>> overdue(long nowMillis, int keysMax) { return Optional.empty(); }

  @Override
  public boolean settingsMayBeStale() { return false; }

  @Override
  public boolean spansRegions() { return false; }

  @Override
  public boolean ignoreDeletions(Bytes lease) {
    throw new IllegalStateException("only a read at a timestamp can ignore deletions");
  }

  @Override
  public Cursor changes(ChangePosition from, long afterTs) {
    throw new IllegalStateException("changes are read up to a timestamp");
  }
}
