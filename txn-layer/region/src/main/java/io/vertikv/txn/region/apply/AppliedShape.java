package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.merge.MergeState;

/**
 * A region's range, its epoch and its part in a merge, as of the last applied entry. The methods that change them also write them to the
 * batch. Belongs to the apply thread, unless a method says otherwise.
 */
final class AppliedShape {
  private final long region;
  private final AppliedState state;
  private volatile RegionRecord record;
  private MergeState merge;
  /** The region has a {@link MergeState} in the engine, so its children get one too. */
  private volatile boolean tracksMerges;
  private volatile long rangeSinceTs;

  AppliedShape(long region, LoadedRegion loaded) {
    this.region = region;
    this.state = loaded.applied();
    this.record = loaded.record();
    this.merge = loaded.merge().orElse(MergeState.NONE);
    this.tracksMerges = loaded.merge().isPresent();
    noteNewRange();
  }

  long region() { return region; }

  RegionRecord record() { return record; }

  RegionEpoch epoch() { return record.epoch(); }

  /** Any thread. */
  KeyRange range() { return record.range(); }

  MergeState merge() { return merge; }

  boolean isFrozen() { return merge.isFrozen(); }

  /** Any thread. */
  boolean tracksMerges() { return tracksMerges; }

  /** Any thread. */
  long rangeSinceTs() { return rangeSinceTs; }

  /** Call it before the range changes: a reader that sees the new range must not see the earlier {@link #rangeSinceTs}. */
  void noteNewRange() {
    rangeSinceTs = Math.max(state.commitTs, state.lastChangeTs);
  }

  void putRecord(RegionRecord next, EngineBatch out) {
    record = next;
    next.put(region, out);
  }

  void putMerge(MergeState next, EngineBatch out) {
    merge = next;
    tracksMerges = true;
    next.put(region, out);
  }
}
