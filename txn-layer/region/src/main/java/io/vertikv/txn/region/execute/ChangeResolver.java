package io.vertikv.txn.region.execute;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.LeaderLogs;
import io.vertikv.txn.region.RangeDigest;
import io.vertikv.txn.region.apply.RegionApplier;
import java.util.List;

/**
 * Finds a leader's resolved timestamp. It takes the steps of {@link HistoricalReads}, but needs no operation, so a quiet region stays idle.
 * A timestamp that is too early loses data silently. These are all the ways in which a change could still get a timestamp up to T:
 *
 * <ul>
 * <li>A batch that has no timestamp yet, or a transaction that prepares later. The region's greatest timestamp is raised to T first, so the
 * batch and the prewrite get greater ones. A transaction commits at the greatest timestamp of its prewrites.
 * <li>A transaction or joint commit that was prepared before, or an operation that runs alone. The first step waits until there is none.
 * Their writes are then in a batch.
 * <li>A batch that exists at the end of the first step. The second step waits until the engine has all of those. That includes batches
 * with timestamps above T, because the commit of a transaction is logged under the transaction's earlier timestamp.
 * <li>An earlier leader. A replica serves only after it has applied all of their entries, and has loaded their prepared transactions (R4).
 * <li>A later leader, a child of a split, or the region that takes this one over. The caller checks the lease, and that no split or merge is
 * being decided, after T was issued. Those leaders begin to serve later, with a fresh timestamp (R4).
 * </ul>
 *
 * <p>The steps for one timestamp go on while callers ask for later ones. So a region whose engine lags still resolves timestamps, only late.
 */
final class ChangeResolver implements LeaderLogs {
  private static final long NO_BATCH = -1;

  private final RegionExecutor executor;
  private final RaftGroup group;
  private final Loop loop;
  private final OperationRunner runner;
  private final BatchQueue batches;
  private final RegionApplier applier;
  private KeyRange range;
  private long digest;
  private boolean grown;
  private long resolvedTs;
  /** The timestamp whose steps are under way, if it is above {@link #resolvedTs}. */
  private long pendingTs;
  /** The youngest batch that the second step waits for; {@link #NO_BATCH} during the first step. */
  private long pendingBatch = NO_BATCH;
  private volatile boolean ended;

  ChangeResolver(RegionExecutor executor, RaftGroup group, Loop loop) {
    this.executor = executor;
    this.group = group;
    this.loop = loop;
    runner = executor.runner();
    batches = runner.batches();
    applier = executor.applied().applier();
    range = executor.region().range();
    digest = RangeDigest.of(range);
  }

  @Override
  public KeyRange range() {
    KeyRange present = executor.region().range();
    if (!present.equals(range)) {
      grown |= !range.contains(present);
      range = present;
      digest = RangeDigest.of(present);
    }
    return range;
  }

  @Override
  public long digest() { return digest; }

  @Override
  public boolean hasLease(long nowNanos) { return group.leaseHolds(nowNanos); }

  @Override
  public void renewLease() {
    if (!group.isIdle()) return;
    group.wakeForLease();
    loop.execute(group::pump);
  }

  /** The apply thread learns of a new range before the loop does, and a grown region gets a new resolver with its fresh timestamp. */
  @Override
  public boolean isSteady() {
    return executor.serving() && !executor.reconfiguration().isClosing() && applier.range().equals(range) && !grown;
  }

  @Override
  public long resolve(long ts) {
    if (resolvedTs >= ts) return resolvedTs;
    runner.writeAbove(ts);
    while (resolvedTs < ts) {
      if (pendingTs <= resolvedTs) pendingTs = ts;
      if (!takeSteps()) break;
      resolvedTs = pendingTs;
      pendingBatch = NO_BATCH;
    }
    return resolvedTs;
  }

  /** Returns true when both steps for {@link #pendingTs} are done. */
  private boolean takeSteps() {
    if (pendingBatch != NO_BATCH) return batches.isApplied(pendingBatch);
    if (runner.mayBeginWriteUpTo(pendingTs)) return false;
    pendingBatch = batches.awaitEngine();
    if (batches.isApplied(pendingBatch)) return true;
    // Committed entries wait behind the log until the group notices that the engine is needed.
    loop.execute(group::pump);
    return false;
  }

  @Override
  public long lastChangeTs() { return applier.lastChangeTs(); }

  @Override
  public long floorTs() { return applier.changesFloor(); }

  @Override
  public long rangeSinceTs() { return applier.rangeSinceTs(); }

  @Override
  public List<byte[]> starts() { return applier.inheritedLogs().starts(range); }

  /** The applier shows a new floor or range before the engine gets the write that drops any change. */
  @Override
  public boolean hasKept(KeyRange read, long afterTs) {
    return !ended && applier.range().equals(read) && applier.changesFloor() <= afterTs;
  }

  @Override
  public void end() { ended = true; }

  @Override
  public boolean hasEnded() { return ended; }
}
