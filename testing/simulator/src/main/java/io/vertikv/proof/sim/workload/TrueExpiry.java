package io.vertikv.proof.sim.workload;

import io.vertikv.proof.check.search.ExpiryJudge;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.TrueTime;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.server.node.Lifetime;

/** Judges TTLs in true time, for as long as {@link TrueTime} says that expiry must be right. */
record TrueExpiry(SimCluster cluster) implements ExpiryJudge {
  @Override
  public long nowNanos() { return cluster.time().nowNanos(); }

  @Override
  public boolean mayBeGone(Lifetime lifetime) {
    TrueTime truth = cluster.trueTime();
    return cluster.has(SimFeature.EVICTION) || !truth.isRightSince(lifetime.sentNanos())
        || lifetime.sentNanos() + lifetime.ttlNanos() - nowNanos() <= truth.toleranceNanos();
  }

  @Override
  public boolean mustBeGone(Lifetime lifetime, long askedNanos) {
    TrueTime truth = cluster.trueTime();
    return truth.isRightSince(lifetime.sentNanos())
        && askedNanos - lifetime.answeredNanos() > lifetime.ttlNanos() + truth.toleranceNanos();
  }
}
