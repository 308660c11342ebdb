package io.vertikv.txn.region.execute;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.region.apply.CounterDivision;
import io.vertikv.txn.region.apply.RegionApplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link CounterDivision} of one split at the leader. On the region's loop. */
final class SplitCount {
  private static final Logger LOG = LoggerFactory.getLogger(SplitCount.class);

  private enum Stage {
    AWAITS_ENGINE, COUNTING, COUNTED
  }

  private final RegionExecutor.Parts parts;
  private final RegionApplier applier;
  private final RaftGroup group;
  private final CounterDivision division;
  private final Runnable counted;
  /** The apply thread may have passed the entries up to this one before it knew of the division. */
  private final long unfollowedIndex;
  private Stage stage = Stage.AWAITS_ENGINE;

  /** @param counted runs when {@link #advance} has another answer, without a further event of the group */
  SplitCount(RegionExecutor.Parts parts, RegionApplier applier, RaftGroup group, CounterDivision division,
      Runnable counted) {
    this.parts = parts;
    this.applier = applier;
    this.group = group;
    this.division = division;
    this.counted = counted;
    applier.reportWritesTo(division);
    unfollowedIndex = group.commitIndex();
  }

  CounterDivision division() { return division; }

  /** True: the worker has ended. */
  boolean advance() {
    division.engineHas(group.appliedIndex());
    if (stage == Stage.AWAITS_ENGINE && group.appliedIndex() >= unfollowedIndex) {
      stage = Stage.COUNTING;
      parts.splitWorkers().execute(this::count);
    }
    return stage == Stage.COUNTED;
  }

  private void count() {
    try {
      division.countSnapshot(parts.engine());
    } catch (EngineFailure | MalformedBytes damage) {
      // The checks of replicas and tables deal with damage, and the only copy of a region must go on serving.
      LOG.warn("the keys of region {} cannot be counted for a split", group.id(), damage);
      division.fail("its keys cannot be read");
    }
    parts.loop().execute(() -> {
      stage = Stage.COUNTED;
      counted.run();
    });
  }

  void stop() {
    applier.reportWritesTo(null);
    division.fail("the split has ended");
  }
}
