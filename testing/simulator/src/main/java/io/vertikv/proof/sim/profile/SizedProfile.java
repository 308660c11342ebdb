package io.vertikv.proof.sim.profile;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.raft.RaftConfig;
import io.vertikv.server.config.CleaningConfig;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.route.RouteConfig;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * The settings of {@link Focus#SIZED}. No feature is drawn, and all intervals are a server's, so that a count for each virtual second
 * is what a real cluster has in a second.
 */
public final class SizedProfile extends FaultProfile {
  private static final int LOOPS = 2;
  /** As {@code StoreService} has it. */
  private static final int TICK_MILLIS = 20;
  private static final int DELAY_MICROS_MAX = 500;
  private static final int CLIENT_PATIENCE_MILLIS = 10_000;
  private static final long CATCH_UP_BYTES_PER_SECOND = 32 << 20;

  private final RouteConfig route;
  private final Hardware hardware;

  public SizedProfile(SimRandom random, ClusterSize size) {
    this(random, size, RouteConfig.defaults(), Hardware.UNLIMITED);
  }

  public SizedProfile(SimRandom random, ClusterSize size, RouteConfig route, Hardware hardware) {
    super(random, new Swarm(random, Focus.SIZED, Set.of(), EnumSet.allOf(SimFeature.class), true), Focus.SIZED,
        Optional.of(size));
    this.route = route;
    this.hardware = hardware;
  }

  @Override
  public Hardware hardware() { return hardware; }

  @Override
  public long catchUpBytesPerSecond() {
    return hardware.isFinite() ? CATCH_UP_BYTES_PER_SECOND / hardware.slowdown() : 0;
  }

  @Override
  public int backgroundSpeed() { return 1; }

  @Override
  public int tickMillis() { return TICK_MILLIS; }

  @Override
  public int drawLoops(RandomGenerator random) { return LOOPS; }

  @Override
  public long delayMicros() { return DELAY_MICROS_MAX; }

  @Override
  public long healedDelayMicros() { return DELAY_MICROS_MAX; }

  @Override
  public long clientPatienceMillis() { return CLIENT_PATIENCE_MILLIS; }

  @Override
  public RegionConfig region() { return RegionConfig.defaults(); }

  @Override
  public RouteConfig route() { return route; }

  @Override
  public RaftConfig raft() { return RaftConfig.defaults(); }

  @Override
  public GroupLimits limits() { return GroupLimits.defaults(); }

  /** The defaults of the settings {@code gc} and {@code expiry}. */
  @Override
  public CleaningConfig cleaning() {
    return new CleaningConfig(0, 1_000, TimeUnit.HOURS.toMillis(1), 0, 100, 1_000);
  }

  /** Segments and buffers are smaller than a server's, because those of all stores are in one heap. */
  @Override
  public RaftLogConfig log() { return new RaftLogConfig(128 << 10, 64 << 10, 1 << 20, 4, 64 << 10); }

  @Override
  public LogWriterConfig writer() { return LogWriterConfig.defaults(SyncMode.ALWAYS); }

  @Override
  public WriteBehind writeBehind() { return WriteBehind.within(region().unappliedBytesMax(), 1); }
}
