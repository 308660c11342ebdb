package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.group.LogCompactor;
import java.util.ArrayList;
import java.util.List;

/**
 * Checks that no region is copied whole until some store's log has met a bound, whatever restarts, elections and splits happen during an
 * absence.
 */
public final class RetainedLogs {
  /** The features that make new replicas, whose logs begin with a snapshot, or that cut logs by hand. */
  private static final List<SimFeature> NEED_SNAPSHOTS = List.of(SimFeature.PLACEMENT, SimFeature.REPLICA_MOVES,
      SimFeature.OLDER_COPIES, SimFeature.AIMED_FAULTS);

  /** Of all incarnations. */
  private final List<LogCompactor> compactors = new ArrayList<>();
  private boolean ended;

  void watch(LogCompactor compactor) { compactors.add(compactor); }

  /** The faults have ended, and repairs may need snapshots. */
  public void end() {
    ended = true;
  }

  /** Whether a store has cut entries that a peer may have lacked. */
  public boolean hasAbandoned() {
    return compactors.stream().anyMatch(each -> each.abandonments() > 0);
  }

  void sendsSnapshot(FaultProfile profile, long store, long region) {
    if (ended || !profile.has(SimFeature.LONG_ABSENCES) || NEED_SNAPSHOTS.stream().anyMatch(profile::has)) return;
    SimViolation.check(hasAbandoned(), "store %s sends a snapshot of region %s, though no log has met a bound", store,
        region);
  }
}
