package io.vertikv.server.core;

import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.host.LeaderEvacuation;
import io.vertikv.placement.host.LeaderHandOver;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.Succession;
import io.vertikv.store.health.LoopSampler;
import io.vertikv.store.health.PeerProbes;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.health.RecentDelay;
import io.vertikv.store.health.ReplicationTime;
import io.vertikv.store.health.SlowScore;
import io.vertikv.store.health.StallCounter;
import io.vertikv.store.health.StoreCondition;
import io.vertikv.store.health.StoreConditions;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.writer.LogWriter;
import io.vertikv.store.version.Feature;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Finds out whether this store makes progress and keeps up with the others, reports that, and makes a sick store give up its leaders.
 * A stalled store does so itself, because the placement leader may be on it or out of its reach. Placement moves the regions off a store that is
 * only slow. Used only on the home loop, except where a method says otherwise.
 */
public final class StoreHealth {
  private static final int STALL_SECONDS = 3;
  /** Longer, so that the placement group can replace a stalled or dead leader first. */
  private static final int TIMESTAMP_WAIT_SECONDS = 6;
  private static final int MILLIS_PER_SECOND = 1000;
  private static final double PERCENT = 100;
  private static final List<StoreCondition> STALLS = List.of(StoreCondition.DISK_STALLED, StoreCondition.LOOP_STALLED,
      StoreCondition.NO_TIMESTAMPS);

  private final NodePorts ports;
  private final StoreConditions conditions;
  private final ReplicationTime replicationTime;
  private final Loop home;
  private final PeerProbes probes;
  /** Null if the node has no placement. */
  private final PlacementPeer peer;
  private final RegionLoops loops;
  private final Succession succession;
  private final LeaderEvacuation placementGroup;
  /** By loop. */
  private final List<LeaderEvacuation> regions;
  private boolean movesRegions;
  private final List<LoopSampler> samplers = new ArrayList<>();
  private final StallCounter disk = new StallCounter();
  private final StallCounter timestamps = new StallCounter();
  private final RecentDelay syncMillis = new RecentDelay();
  private final RecentDelay lagMillis = new RecentDelay();
  private final RecentDelay starvedMillis = new RecentDelay();
  private final SlowScore score = new SlowScore();
  private LogWriter.Progress logBefore;
  private volatile ProbedStatus.Pace pace = ProbedStatus.Pace.HEALTHY;
  /** The time at which the present stall reached its bound; empty: there is none. */
  private OptionalLong stalledAtNanos = OptionalLong.empty();
  /** It is stalled, and most other stores are not. */
  private volatile boolean evacuates;
  /** For how long this store has led the placement group, up to {@link #TIMESTAMP_WAIT_SECONDS}. */
  private int placementLedSeconds;
  private final AtomicLong seconds = new AtomicLong();
  private volatile boolean stopped;

  StoreHealth(SharedStore store, RegionLoops loops, PeerProbes probes, PlacementPeer peer) {
    this.probes = probes;
    this.peer = peer;
    ports = store.ports();
    conditions = store.conditions();
    replicationTime = store.replicationTime();
    home = ports.links().home();
    this.loops = loops;
    succession = store.succession();
    placementGroup = evacuation(home, peer == null ? List::of : peer::led);
    regions = loops.all().stream().map(each -> evacuation(each.loop(), each::led)).toList();
    logBefore = ports.storage().logProgress();
    for (Loop each : ports.links().loops()) samplers.add(new LoopSampler(each, () -> ports.links().busyNanos(each)));
    probes.onAnswer(_ -> act());
  }

  private LeaderEvacuation evacuation(Loop loop, Supplier<List<LeaderHandOver.Led>> led) {
    CoreProbe probe = ports.probe();
    return new LeaderEvacuation(loop, probe.performs(CoreProbe.Duty.EVACUATE) ? led : List::of, succession::heir,
        probe.performs(CoreProbe.Duty.RESIGN) ? RaftGroup::resign : _ -> {});
  }

  /** Before the probes of this second are sent. */
  void everySecond() {
    seconds.incrementAndGet();
    measure();
    report();
    if (!isStalled()) stalledAtNanos = OptionalLong.empty();
    else if (stalledAtNanos.isEmpty()) stalledAtNanos = OptionalLong.of(home.nanoTime());
    act();
    long secondsMax = ports.config().diskStallSecondsMax();
    if (secondsMax > 0 && disk.seconds() >= secondsMax)
      ports.fatal().accept(new IllegalStateException(diskStall() + " (disk.stall-max)"));
  }

  /** On each other loop, from the start. A blocked home loop cannot notice its own stall, and a store cannot serve for long without it. */
  void watchHomeFrom(StoreLoop at) {
    watchHome(at, new StallCounter());
  }

  private void watchHome(StoreLoop at, StallCounter stall) {
    if (stopped) return;
    ports.links().background(at.loop()).schedule(MILLIS_PER_SECOND, () -> watchHome(at, stall));
    boolean wasStalled = stall.seconds() >= STALL_SECONDS;
    stall.everySecond(true, seconds.get());
    if (stall.seconds() >= STALL_SECONDS) {
      set(StoreCondition.LOOP_STALLED, true, () -> loopStall(stall.seconds()));
      regions.get(at.index()).advance(progressing(_ -> true), seconds.get() + stall.seconds());
    } else if (wasStalled) {
      regions.get(at.index()).advance(Set.of(), seconds.get());
    }
  }

  void stop() {
    stopped = true;
    samplers.forEach(LoopSampler::stop);
  }

  private void measure() {
    LogWriter.Progress log = ports.storage().logProgress();
    disk.everySecond(log.waits(), log.batches());
    syncMillis.add(disk.seconds() > 0 ? disk.seconds() * MILLIS_PER_SECOND : log.meanSyncMillisSince(logBefore));
    logBefore = log;
    samplers.forEach(LoopSampler::everySecond);
    lagMillis.add(ofSlowestLoop(sampler -> sampler.last().lagMillis()));
    starvedMillis.add(ofSlowestLoop(sampler -> sampler.last().starvedMillis()));
    List<ProbedStatus.Pace> others = probes.answers().values().stream().map(each -> each.status().pace()).toList();
    if (peer != null) measureTimestamps(others);
    pace = new ProbedStatus.Pace(Math.max(disk.seconds(), loopStallSeconds()), timestamps.seconds(),
        syncMillis.millis(), lagMillis.millis(), isSlow(), reportedPressurePercent());
    replicationTime.everySecond(pace, probes.answers());
    if (ports.probe().performs(CoreProbe.Duty.SCORE_SLOWNESS))
      score.everySecond(pace, starvedMillis.millis(), probes.recentPaces());
  }

  /** An idle store asks for a timestamp while another one waits, so that its answer to a probe says whether it would get any. */
  private void measureTimestamps(List<ProbedStatus.Pace> others) {
    boolean waits = peer.waitsForTimestamps();
    boolean asks = !waits && others.stream().anyMatch(other -> other.timestampWaitSeconds() > 0);
    timestamps.everySecond(waits || asks, peer.timestampsReceived());
    if (asks) peer.fetchTimestamps(1, _ -> {});
    placementLedSeconds = peer.led().isEmpty() ? 0 : Math.min(placementLedSeconds + 1, TIMESTAMP_WAIT_SECONDS);
  }

  private int reportedPressurePercent() {
    if (!ports.version().supports(Feature.PROBED_PRESSURE)) return 0;
    return (int) Math.ceil(PERCENT * ports.storage().engine().writePressure());
  }

  /** The signals for the share of background work, as of this second. */
  BackgroundShare.Signals backgroundSignals(boolean clientsWait) {
    Map<Long, Double> others = new HashMap<>();
    probes.answers().forEach((store, answer) -> {
      int percent = answer.status().pace().pressurePercent();
      if (percent > 0) others.put(store, percent / PERCENT);
    });
    return new BackgroundShare.Signals(clientsWait, pace.lagMillis(), ports.storage().engine().writePressure(), others);
  }

  private int ofSlowestLoop(ToIntFunction<LoopSampler> figure) {
    return samplers.stream().mapToInt(figure).max().orElseThrow();
  }

  private int loopStallSeconds() { return ofSlowestLoop(LoopSampler::stalledSeconds); }

  /** By placement's two thresholds, as far as this store knows them. */
  private boolean isSlow() {
    PlacementConfig config = peer == null ? PlacementConfig.STANDARD : peer.oracle().cluster().config();
    return pace.slow()
        ? score.score() > config.get(PlacementSetting.SLOW_STORE_RECOVERED_SCORE)
        : score.score() >= config.get(PlacementSetting.SLOW_STORE_SCORE);
  }

  private boolean isStalled() {
    return pace.stalledSeconds() >= STALL_SECONDS || pace.timestampWaitSeconds() >= TIMESTAMP_WAIT_SECONDS;
  }

  private void report() {
    set(StoreCondition.DISK_STALLED, disk.seconds() >= STALL_SECONDS, this::diskStall);
    set(StoreCondition.LOOP_STALLED, loopStallSeconds() >= STALL_SECONDS,
        () -> loopStall(loopStallSeconds()));
    set(StoreCondition.NO_TIMESTAMPS, timestamps.seconds() >= TIMESTAMP_WAIT_SECONDS,
        () -> "it has waited " + timestamps.seconds() + " s for a timestamp");
    set(StoreCondition.SLOW, pace.slow(), () -> score.cause() + "; its slow score is " + score.score());
  }

  private static String loopStall(int stalledSeconds) {
    return "an event loop has been blocked for " + stalledSeconds + " s";
  }

  private String diskStall() { return "a write to the Raft log has not finished for " + disk.seconds() + " s"; }

  private void set(StoreCondition condition, boolean present, Supplier<String> detail) {
    conditions.set(condition, present ? Optional.of(detail.get()) : Optional.empty());
  }

  /** Only answers from after the stall count: a fault that all stores share shows in them too. */
  private void act() {
    if (stalledAtNanos.isEmpty()) {
      evacuates = false;
      boolean leaves = pace.slow() && peer != null
          && peer.oracle().cluster().config().runs(SchedulerName.EVICT_SLOW_STORE);
      evacuate(Set.of(), leaves ? progressing(answer -> answer.status().isHealthy()) : Set.of());
      return;
    }
    Predicate<PeerProbes.Answer> recent = answer -> answer.sentNanos() - stalledAtNanos.getAsLong() >= 0
        && hasQuickerDisk(answer.status().pace());
    // A slow store is better than a stalled one, and counts as slow for minutes after it has recovered.
    Set<Long> progressing = progressing(recent);
    // A store that lacks only timestamps can still serve reads, which a successor that also lacks them could not.
    Set<Long> better = pace.stalledSeconds() >= STALL_SECONDS
        ? progressing
        : progressing(recent.and(answer -> answer.status().pace().timestampWaitSeconds() == 0));
    evacuates = 2 * better.size() > probes.stores();
    // A wait that began under another leader says nothing about this one. If all stores wait, each would hand over before it serves.
    boolean keepsPlacement = pace.stalledSeconds() < STALL_SECONDS && placementLedSeconds < TIMESTAMP_WAIT_SECONDS;
    evacuate(better, keepsPlacement ? Set.of() : progressing);
  }

  /** If all disks take seconds for a sync, another store may have just finished one. */
  private boolean hasQuickerDisk(ProbedStatus.Pace other) {
    return disk.seconds() < STALL_SECONDS
        || (long) SlowScore.RATIO * other.syncMillis() <= (long) disk.seconds() * MILLIS_PER_SECOND;
  }

  /** Both are the stores that may take over; none: those leaders stay. */
  private void evacuate(Set<Long> forRegions, Set<Long> forPlacement) {
    long second = seconds.get();
    placementGroup.advance(forPlacement, second);
    if (forRegions.isEmpty() && !movesRegions) return;
    movesRegions = !forRegions.isEmpty();
    loops.onEach(each -> regions.get(each.index()).advance(forRegions, second));
  }

  private Set<Long> progressing(Predicate<PeerProbes.Answer> wanted) {
    return probes.answers().entrySet().stream()
        .filter(each -> each.getValue().status().pace().stalledSeconds() == 0 && wanted.test(each.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** As of the last second. Any thread. */
  public ProbedStatus.Pace pace() {
    return pace;
  }

  /** Whether this store is stalled and gives up its leaders. Any thread. */
  boolean evacuates() {
    return evacuates;
  }

  /** From 1 to 100. The highest while a stalled store gives up its leaders, so that placement returns none. Any thread. */
  public int slowScore() {
    return evacuates ? SlowScore.MAX : score.score();
  }

  /**
   * Why the store makes no progress, and should get no clients; empty: it does. Any thread.
   *
   * @param allLackTimestamps waiting for timestamps is not this store's fault
   */
  public Optional<String> stall(boolean allLackTimestamps) {
    return STALLS.stream().filter(each -> each != StoreCondition.NO_TIMESTAMPS || !allLackTimestamps)
        .map(each -> conditions.present().get(each)).filter(Objects::nonNull).findFirst();
  }
}
