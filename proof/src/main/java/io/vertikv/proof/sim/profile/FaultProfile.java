package io.vertikv.proof.sim.profile;

import io.vertikv.proof.chaos.load.WorkloadKind;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.work.Bank;
import io.vertikv.proof.sim.work.Counters;
import io.vertikv.proof.sim.work.Lists;
import io.vertikv.proof.sim.work.Registers;
import io.vertikv.proof.sim.work.SimWorkload;
import io.vertikv.raft.RaftConfig;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.server.config.CleaningConfig;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.store.raftlog.writer.SyncMode;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.route.RouteConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * How rough a run is, and every knob that the code has, drawn from the seed. Each kind of trouble is switched off in about
 * half of the runs: with all of it all the time, nothing would ever get done, and deep states are reached by few kinds.
 * Chances are for each of the nemesis's looks, a few milliseconds apart.
 */
public final class FaultProfile {
  /** Room for a round of housekeeping, which goes a little beyond a mebibyte. */
  private static final int ENTRY_BYTES_MAX = (1 << 20) + (1 << 16);
  /** Less than the large set of {@code PipelineModel}. */
  public static final int WORK_BYTES_MAX = 512 << 10;
  public static final int LONG_ELEMENT_BYTES = 8 << 10;
  /** In runs with pipelines, a reply holds five long elements; {@code PipelineModel} expects that. */
  public static final int REPLY_BYTES_MAX = 5 * LONG_ELEMENT_BYTES + LONG_ELEMENT_BYTES / 2;
  public static final int PIPELINE_CLIENTS = 2;
  private static final int HEARTBEAT_MILLIS = 20;
  private static final int DRIFT_PERMILLE = 100;
  private static final int IMPATIENT_MILLIS = 500;
  /** Every batch fetches a timestamp first; if that takes longer, patient clients come too fast for a region. */
  private static final int DELAY_TO_ORACLE_MICROS_MAX = 20_000;
  private static final int DELAY_WITH_PREDICATES_MICROS_MAX = 8_000;
  /** An open transaction takes tens of round trips, and most should end between two faults. */
  private static final int DELAY_WITH_RANGES_MICROS_MAX = 2_000;

  public final int stores;
  public final int electionMillis;
  public final double clockError;
  public final double crash;
  public final double restart;
  public final double powerCut;
  public final double blackout;
  public final double partition;
  public final double heal;
  public final double oneWay;
  public final double pause;
  public final double transfer;
  public final double change;
  public final double campaign;
  public final double syncFailure;
  public final double slowDisk;
  public final double flush;
  public final double compact;
  public final double pressed;
  public final double cold;
  public final double chill;
  public final double oracleAway;
  public final double readsHere;
  public final boolean requestIds;
  public final long patienceMillis;
  /** Between two requests of a client, at most. */
  public final int restMillis;
  private final List<SimWorkload> workloads = new ArrayList<>();
  private final RegionConfig region;
  private final double loss;
  private final double doubled;
  private final boolean orderly;
  private final long delayMicros;
  private final RaftConfig raft;
  private final GroupLimits limits;
  private final RaftLogConfig log;
  private final LogWriterConfig writer;
  private final WriteBehind writeBehind;
  private final boolean front;
  private final List<WorkloadKind> kinds = new ArrayList<>();
  private final boolean watches;
  private final boolean flushes;
  private final boolean loads;
  private final double reset;
  private final double fullDisk;
  private final long clientPatienceMillis;
  private final int founders;
  private final double split;
  private final double move;
  private final double merge;
  private final int regionsMax;
  private final RouteConfig route;
  private final PlacementProfile placement;
  private final boolean pipelines;
  private final boolean queues;
  private final boolean tells;
  private final boolean caches;
  private final boolean deposes;
  private final boolean streams;
  private final boolean users;
  private final boolean copies;
  private final boolean snapshots;
  private final boolean snapshotsSurvive;
  private final boolean ranges;
  private final boolean onlyRanges;

  /** What some mutations need to show themselves within a bearable number of seeds. */
  public enum Need {
    NOTHING,
    /** Storms, which otherwise come with one seed of eight, and entries that travel one by one. */
    ELECTIONS,
    /** Few requests that are remembered. */
    FORGETTING,
    /** Leaders that are cut off, also while they hand over, and little else. */
    PARTITIONS,
    /** Groups that fall asleep, and stores that stay dead for a while. */
    SLEEP,
    /** Regions that split and whose replicas move. */
    REGIONS,
    /** The same, and transactions that go through all keys. */
    PREDICATES,
    /** Regions that split early, and transactions over ranges of raw keys with few other clients. */
    RANGES,
    /** Many splits, frequent crashes of single stores, and logs that are cut without waiting for them. */
    CRASHED_SPLITS,
    /** Regions that split and merge all the time. */
    MERGES,
    /** Libraries of functions that somebody loads. */
    LIBRARIES,
    /** Keyspace events that somebody hears. */
    EVENTS,
    /** Clients that wait for elements of lists. */
    QUEUES,
    /** Consumers of streams. */
    STREAMS,
    /** Somebody who takes a snapshot, and follows the changes. */
    COPIES,
    /** Read-only transactions over several regions, with default settings, and only such faults as they must survive. */
    SNAPSHOTS,
    /** Somebody who changes users. */
    USERS,
    /** Clients that cache, and leaders that change all the time. */
    CACHES,
    /** A placement group. */
    PLACEMENT,
    /** The same, and stores that run an earlier program, or have run it. */
    UPGRADES
  }

  /** Where clients come in. */
  public enum Entrance {
    /** As the seed wants it. */
    ANY,
    /** They ask the regions of stores. */
    REGION,
    /** They speak RESP to front ends. */
    FRONT
  }

  public FaultProfile(RandomGenerator random, Need need, Entrance entrance, PlacementProfile placement) {
    this.placement = placement;
    boolean storm = random.nextInt(8) == 0 && need == Need.NOTHING || need == Need.ELECTIONS;
    boolean cuts = need == Need.PARTITIONS;
    boolean sleep = need == Need.SLEEP;
    boolean restless = need == Need.CACHES;
    boolean splits = need == Need.CRASHED_SPLITS;
    snapshotsSurvive = need == Need.SNAPSHOTS;
    onlyRanges = need == Need.RANGES;
    deposes = restless;
    electionMillis = 60 + (storm || cuts ? 0 : random.nextInt(140));
    clockError = DRIFT_PERMILLE / 1000.0 * 0.45;
    crash = storm || splits ? 0.06 : cuts || restless ? 0 : sleep ? 0.01 : sometimes(random, 0.02);
    restart = storm ? 0.5 : sleep ? 0.002 : 0.02 + random.nextDouble() * 0.1;
    powerCut = random.nextDouble();
    blackout = restless || splits ? 0 : sometimes(random, 0.3);
    partition = cuts ? 0.02 : restless || snapshotsSurvive ? 0 : sometimes(random, 0.02);
    heal = cuts ? 0.01 : 0.02 + random.nextDouble() * 0.08;
    oneWay = cuts ? 0.7 : random.nextDouble() * 0.6;
    pause = cuts || restless || snapshotsSurvive ? 0 : sometimes(random, 0.01);
    transfer = restless ? 0.2 : cuts ? 0.05 : sometimes(random, 0.02);
    double changes = sometimes(random, 0.03);
    change = placement.alone() ? 0 : changes;
    campaign = restless ? 0.1 : storm ? 0.1 : cuts ? 0.05 : sometimes(random, 0.02);
    syncFailure = restless ? 0 : sometimes(random, 0.003);
    slowDisk = sometimes(random, 0.02);
    flush = 0.02 + random.nextDouble() * 0.2;
    compact = 0.02 + random.nextDouble() * 0.2;
    pressed = splits ? 1 : random.nextDouble() * 0.5;
    cold = sometimes(random, 0.8);
    chill = random.nextDouble() * 0.05;
    oracleAway = sometimes(random, 0.1);
    readsHere = sometimes(random, 0.7);
    requestIds = random.nextBoolean() || restless;
    restMillis = onlyRanges ? 3 : cuts ? 150 : sleep ? 1_000 : random.nextInt(4) == 0 ? 100 : 20;
    patienceMillis = random.nextBoolean() ? IMPATIENT_MILLIS : 5_000;
    loss = cuts || restless || snapshotsSurvive ? 0 : sometimes(random, 0.1);
    doubled = storm ? 0.4 : sometimes(random, 0.1);
    orderly = !storm && random.nextBoolean();
    int usual = storm
        ? 40_000
        : cuts || snapshotsSurvive ? 500 : random.nextInt(6) == 0 ? 60_000 : random.nextBoolean() ? 500 : 8_000;
    delayMicros = placement.present()
        ? Math.min(usual, DELAY_TO_ORACLE_MICROS_MAX)
        : need == Need.PREDICATES || need == Need.QUEUES || need == Need.STREAMS || need == Need.USERS || restless
            ? Math.min(usual, DELAY_WITH_PREDICATES_MICROS_MAX)
            : onlyRanges ? Math.min(usual, DELAY_WITH_RANGES_MICROS_MAX) : usual;
    raft = new RaftConfig(electionMillis, HEARTBEAT_MILLIS, DRIFT_PERMILLE,
        need == Need.ELECTIONS ? 100 : 100 + random.nextInt(2_000), need == Need.ELECTIONS ? 1 : 1 + random.nextInt(16),
        500 + random.nextInt(20_000), 200, 1 << 20, 100, 50);
    limits = new GroupLimits(1 + random.nextInt(8), 200 + random.nextInt(10_000), 200 + random.nextInt(20_000),
        100 + random.nextInt(2_000), random.nextInt(60), random.nextInt(4) < 2 || cuts || sleep ? 30 : 0);
    log = new RaftLogConfig(4_096 << random.nextInt(3), 4_096, random.nextInt(8_000), 2 + random.nextInt(3), 1_024);
    writer = new LogWriterConfig(SyncMode.ALWAYS, 4_096 << random.nextInt(6), 4_096, 5);
    int batchBytes = 100 + random.nextInt(3_000);
    RegionConfig plain = new RegionConfig(random.nextInt(30_000), batchBytes, ENTRY_BYTES_MAX,
        batchBytes + random.nextInt(6_000),
        1 + random.nextInt(8), 1 + random.nextInt(3), random.nextInt(300) * SimScheduler.MILLI,
        snapshotsSurvive || random.nextBoolean() ? 0 : 1 + random.nextInt(2_000), 1 + random.nextInt(50),
        RequestLimits.DEFAULT,
        1 + random.nextInt(10), WORK_BYTES_MAX);
    for (SimWorkload each : List.of(new Registers(), new Counters(), new Lists(), new Bank())) {
      if (random.nextInt(3) != 0) workloads.add(each);
    }
    if (workloads.isEmpty()) workloads.add(new Counters());
    region = entrance == Entrance.REGION && need != Need.FORGETTING ? plain : forgetful(plain, random);
    front = onlyRanges || (entrance == Entrance.ANY ? random.nextBoolean() : entrance == Entrance.FRONT);
    for (WorkloadKind each : WorkloadKind.BASIC) if (random.nextInt(3) != 0) kinds.add(each);
    watches = random.nextBoolean();
    reset = sometimes(random, 0.1);
    fullDisk = sometimes(random, 0.02);
    clientPatienceMillis = 500 + random.nextInt(6_000);
    boolean merges = need == Need.MERGES || snapshotsSurvive;
    boolean several = need == Need.REGIONS || merges || splits || need == Need.PREDICATES || onlyRanges
        || placement.present()
        || need == Need.NOTHING && entrance == Entrance.ANY && random.nextBoolean();
    boolean meddles = several && !placement.alone();
    stores = (placement.losesAStore() ? 1 : 0)
        + (several ? 3 + random.nextInt(3) : random.nextInt(3) == 0 ? 5 : 3);
    founders = several ? 3 : stores;
    // Transactions over several regions want them from the beginning.
    boolean early = splits || merges || onlyRanges || need == Need.NOTHING && random.nextBoolean();
    split = !meddles ? 0 : early ? 0.2 : 0.002 + random.nextDouble() * 0.02;
    move = meddles && random.nextInt(3) != 0 ? random.nextDouble() * 0.05 : 0;
    regionsMax = splits ? 9 : 2 + random.nextInt(8);
    route = new RouteConfig(requestIds, (100 + random.nextInt(2_000)) * SimScheduler.MILLI,
        (100 + random.nextInt(2_000)) * SimScheduler.MILLI, 1 + random.nextInt(20),
        new RouteConfig.Limits(2 + random.nextInt(100), 1 << 20, 1 + random.nextInt(2_000), 1 << 16, 1 << 16,
            2 + random.nextInt(100), 1 << 20, Math.max(stores - 1, 1 + random.nextInt(10))));
    // All that goes through all keys holds up those who write, and in a slow network takes longer than anybody waits.
    boolean all = need == Need.PREDICATES || random.nextInt(3) == 0;
    boolean quick = delayMicros <= DELAY_WITH_PREDICATES_MICROS_MAX;
    if (all && quick) kinds.add(WorkloadKind.PREDICATES);
    boolean drawn = front && need == Need.NOTHING && entrance == Entrance.ANY && random.nextBoolean();
    // Writes without names are for a region with one voter, whose leader never changes.
    pipelines = drawn && requestIds;
    // Drawn already: so all other seeds do what they did without it.
    flushes = quick && !onlyRanges && regionsMax % 3 == 0 && !snapshotsSurvive;
    loads = need == Need.LIBRARIES || quick && !onlyRanges && regionsMax % 3 == 1 && !snapshotsSurvive;
    // Six more clients, and with them those of channels and events, leave no room in a slow network for anybody else.
    boolean drawnToo = need == Need.NOTHING && entrance == Entrance.ANY && regionsMax % 2 == 0;
    queues = front && quick && (drawnToo || need == Need.QUEUES);
    tells = queues || need == Need.EVENTS;
    boolean odd = need == Need.NOTHING && entrance == Entrance.ANY && regionsMax % 2 == 1;
    caches = front && quick && !pipelines && odd || need == Need.CACHES;
    streams = front && quick && (odd && regionsMax % 4 == 1 || need == Need.STREAMS);
    users = front && quick && (odd && regionsMax % 4 == 3 || need == Need.USERS);
    writeBehind = new WriteBehind(random.nextInt(20_000), random.nextInt(4) * random.nextInt(10) * SimScheduler.MILLI);
    copies = front && quick && !snapshotsSurvive
        && (onlyRanges ? regionsMax % 3 == 0 : !odd && regionsMax % 2 == 1 || need == Need.COPIES);
    // Not beside leases: collecting garbage ends those by each store's clock, and the checks compare replicas byte for byte.
    snapshots = snapshotsSurvive || front && quick && odd && streams;
    boolean mayMerge = meddles && (need == Need.NOTHING || onlyRanges);
    merge = merges ? 0.2 : mayMerge && random.nextInt(4) != 0 ? random.nextDouble() * 0.3 : 0;
    ranges = onlyRanges
        || front && quick && !users && need == Need.NOTHING && entrance == Entrance.ANY && random.nextBoolean();
    if (onlyRanges) kinds.clear();
  }

  /**
   * Often remembers so few requests that some are forgotten before they have ended; and where clients are patient, lets them wait so long for a lock
   * that deadlocks can be found.
   */
  private RegionConfig forgetful(RegionConfig c, RandomGenerator random) {
    RequestLimits limits = random.nextInt(3) == 0 ? RequestLimits.DEFAULT : few(random);
    return new RegionConfig(c.versionCacheBytesMax(), c.batchBytesMax(), c.entryBytesMax(), c.unappliedBytesMax(),
        c.runOperationsMax(), c.loadRoundsMax(), c.leaderWaitNanos() * (patienceMillis > IMPATIENT_MILLIS ? 10 : 1),
        c.retentionMillis(), c.garbageEntriesMax(), limits, c.remindersPerEntry(), c.workBytesMax());
  }

  private static RequestLimits few(RandomGenerator random) {
    int requests = 1 + random.nextInt(60);
    int bytesAndMillis = 200 + random.nextInt(5_000);
    return new RequestLimits(bytesAndMillis, requests, bytesAndMillis, 1 + random.nextInt(8));
  }

  private static double sometimes(RandomGenerator random, double most) {
    return random.nextBoolean() ? 0 : random.nextDouble() * most;
  }

  public WriteBehind writeBehind() { return writeBehind; }

  public boolean front() { return front; }

  public List<WorkloadKind> kinds() { return kinds; }

  /** Some clients use WATCH. */
  public boolean watches() {
    return watches;
  }

  /** Some clients send many commands at once; their databases are split too. */
  public boolean pipelines() {
    return pipelines;
  }

  /** Some clients wait for elements of lists. */
  public boolean queues() {
    return queues;
  }

  /** Some clients add entries to streams, and read them as a group. */
  public boolean streams() { return streams; }

  /** Somebody changes a user, and others log in as him. */
  public boolean users() { return users; }

  /** A client takes a snapshot, and follows the changes. */
  public boolean copies() { return copies; }

  /** Some clients read snapshots. */
  public boolean snapshots() { return snapshots; }

  /** No fault or setting of this run may end a snapshot. */
  public boolean snapshotsSurvive() {
    return snapshotsSurvive;
  }

  /** The greatest age, since clocks are set by minutes. Where snapshots may end, some stores have little room for them. */
  public CleaningConfig cleaning() {
    long historyBytesMax = snapshots && !snapshotsSurvive && regionsMax > 5 ? 2_000 : 0;
    return new CleaningConfig(0, 1_000, TimeUnit.DAYS.toMillis(7), historyBytesMax, 20, 10);
  }

  /** Some clients run transactions over ranges of raw keys, among which regions are split too. */
  public boolean ranges() {
    return ranges;
  }

  /** Other clients are few, so that the steps of the run go to {@link #ranges}. */
  public boolean onlyRanges() {
    return onlyRanges;
  }

  /** Stores tell what happens to keys. */
  public boolean tells() {
    return tells;
  }

  /** Some clients cache what they read. */
  public boolean caches() {
    return caches;
  }

  /** When a store takes its leader for gone, all do. */
  public boolean deposes() {
    return deposes;
  }

  /** Some blocks empty databases. */
  public boolean flushes() {
    return flushes;
  }

  /** Some clients load libraries of functions. */
  public boolean loads() {
    return loads;
  }

  /** The chance that a client's connection breaks while it waits for an answer. */
  public double reset() {
    return reset;
  }

  public double fullDisk() { return fullDisk; }

  public long clientPatienceMillis() { return clientPatienceMillis; }

  /** The first stores; others stand by until replicas are moved to them. */
  public int founders() {
    return founders;
  }

  public double split() { return split; }

  public double merge() { return merge; }

  public double move() { return move; }

  public int regionsMax() { return regionsMax; }

  public RespConfig resp() {
    RespConfig usual = RespConfig.defaults();
    if (!pipelines) return usual;
    RespConfig.Limits l = usual.limits();
    return usual.withLimits(new RespConfig.Limits(l.connectionsMax(), l.bulkBytesMax(), l.argumentsMax(),
        l.inlineBytesMax(), l.requestBytesMax(), l.blockBytesMax(), l.outstandingMax(), l.inputBytesMax(),
        REPLY_BYTES_MAX, REPLY_BYTES_MAX));
  }

  public RouteConfig route() { return route; }

  public PlacementProfile placement() { return placement; }

  public double loss() { return loss; }

  public double doubled() { return doubled; }

  /** Connections keep their order, as those of the real transport do. */
  public boolean orderly() {
    return orderly;
  }

  public long delayMicros() { return delayMicros; }

  public RaftConfig raft() { return raft; }

  public GroupLimits limits() { return limits; }

  public RegionConfig region() { return region; }

  public List<SimWorkload> workloads() { return workloads; }

  public RaftLogConfig log() { return log; }

  public LogWriterConfig writer() { return writer; }
}
