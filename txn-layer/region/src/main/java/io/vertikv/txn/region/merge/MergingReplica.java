package io.vertikv.txn.region.merge;

import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.txn.region.RegionRoute;

/** A replica as the two sides of a merge see it. On its loop. */
public interface MergingReplica {
  Loop loop();

  RaftGroup group();

  /** As applied. */
  Region region();

  /** As applied. */
  MergeState mergeState();

  MergeIntake intake();

  MergeHost host();

  /** Why this leader cannot begin a merge now; null: it can. */
  String obstacle();

  /** True if an open snapshot may need the history of this region or of the right one, which a merge would lose. */
  boolean wouldLoseHistory(long right);

  /** The region has ended: operations are sent on to this one. */
  void mergedInto(RegionRoute successor);

  /** The region has grown: the leader takes a fresh timestamp and the new state, and then runs the task. */
  void serveGrown(Runnable then);
}
