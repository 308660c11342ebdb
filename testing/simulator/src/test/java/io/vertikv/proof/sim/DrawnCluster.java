package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimTrace;
import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.EnumSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.LongStream;

/** A cluster without faults and clients, whose placement has drawn settings. Those of a {@link QuietCluster} are a server's. */
public final class DrawnCluster implements AutoCloseable {
  private static final int ROUNDS_MAX = 500;

  private final SimCluster cluster;

  /** With the first seed whose profile is wanted. */
  public DrawnCluster(EnumSet<SimFeature> features, Predicate<FaultProfile> wanted) {
    SimPlan plan = LongStream.iterate(1, seed -> seed + 1)
        .mapToObj(seed -> new SimPlan(seed, SimPlan.STEPS, Mutation.NONE, false, false, features,
            EnumSet.complementOf(features)))
        .filter(each -> wanted.test(each.profile())).findFirst().orElseThrow();
    SimRandom random = new SimRandom(plan.seed());
    SimScheduler time = new SimScheduler(random.of("ties"));
    cluster = new SimCluster(random, time, new SimTrace(time, true), Mutation.NONE, plan.profile());
  }

  public SimCluster cluster() { return cluster; }

  /** Runs the action before each of placement's rounds. */
  public void repeatUntil(BooleanSupplier done, Runnable action) {
    for (int round = 0; !done.getAsBoolean(); round++) {
      assertTrue(round < ROUNDS_MAX, "the state is not reached");
      action.run();
      long endNanos = cluster.time().nowNanos() + FaultProfile.ROUND_NANOS;
      while (cluster.time().nowNanos() < endNanos) step();
    }
  }

  public void step() { if (cluster.time().step()) cluster.look(); }

  @Override
  public void close() { cluster.nodes().stream().filter(SimNode::up).forEach(node -> node.store().close()); }
}
