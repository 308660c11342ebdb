package io.vertikv.proof.sim.profile;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.raft.RaftConfig;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.route.RouteConfig;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings of {@link Focus#IDLE}. Half of the seeds have a single node, and half have cold reads. No other feature is drawn. */
public final class IdleProfile extends FaultProfile {
  /** The time between two ticks, heartbeats or retries, and of the engine's writes behind the log. */
  private static final int TIMER_MILLIS = 400;
  private static final int DELAY_MICROS_MAX = 50;

  public IdleProfile(SimRandom random) {
    super(random, new Swarm(random, Focus.IDLE, drawn(random), EnumSet.allOf(SimFeature.class), true), Focus.IDLE);
  }

  private static Set<SimFeature> drawn(SimRandom random) {
    return Stream.of(SimFeature.SINGLE_NODE, SimFeature.COLD_READS)
        .filter(each -> random.of("idle with " + each.option()).nextBoolean()).collect(Collectors.toSet());
  }

  @Override
  public int tickMillis() { return TIMER_MILLIS; }

  @Override
  public long delayMicros() { return DELAY_MICROS_MAX; }

  @Override
  public RegionConfig region() { return RegionConfig.defaults(); }

  @Override
  public RouteConfig route() {
    RouteConfig usual = RouteConfig.defaults();
    return new RouteConfig(true, usual.leaderWaitNanos(), usual.answerWaitNanos(), TIMER_MILLIS,
        usual.busyRegionNanos(), usual.alwaysTriesLocks(), usual.limits());
  }

  @Override
  public RaftConfig raft() {
    RaftConfig usual = RaftConfig.defaults();
    return new RaftConfig(10 * TIMER_MILLIS, TIMER_MILLIS, usual.clockDriftPermille(), usual.appendBytesMax(),
        usual.inflightMax(), usual.inflightBytesMax(), usual.uncommittedEntriesMax(), usual.uncommittedBytesMax(),
        usual.waitingReadsMax(), usual.promotionLagMax());
  }

  @Override
  public GroupLimits limits() { return GroupLimits.defaults(); }

  @Override
  public RaftLogConfig log() { return new RaftLogConfig(4 << 20, 1 << 20, 8 << 20, 4, 1 << 20); }

  @Override
  public WriteBehind writeBehind() { return new WriteBehind(8 << 20, TIMER_MILLIS * SimScheduler.MILLI); }
}
