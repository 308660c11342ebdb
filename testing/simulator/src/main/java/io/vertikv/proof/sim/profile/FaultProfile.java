package io.vertikv.proof.sim.profile;

import static io.vertikv.proof.sim.profile.SimFeature.BLACKOUTS;
import static io.vertikv.proof.sim.profile.SimFeature.BROKEN_CONNECTIONS;
import static io.vertikv.proof.sim.profile.SimFeature.CHANGE_FEED;
import static io.vertikv.proof.sim.profile.SimFeature.COLD_READS;
import static io.vertikv.proof.sim.profile.SimFeature.CRASHES;
import static io.vertikv.proof.sim.profile.SimFeature.DEMOTIONS;
import static io.vertikv.proof.sim.profile.SimFeature.DUPLICATES;
import static io.vertikv.proof.sim.profile.SimFeature.FALSE_SUSPICIONS;
import static io.vertikv.proof.sim.profile.SimFeature.FRONT_END;
import static io.vertikv.proof.sim.profile.SimFeature.FULL_DISKS;
import static io.vertikv.proof.sim.profile.SimFeature.GENERATED_COMMANDS;
import static io.vertikv.proof.sim.profile.SimFeature.LEADER_TRANSFERS;
import static io.vertikv.proof.sim.profile.SimFeature.LONG_REPLIES;
import static io.vertikv.proof.sim.profile.SimFeature.LOST_STORE;
import static io.vertikv.proof.sim.profile.SimFeature.MERGES;
import static io.vertikv.proof.sim.profile.SimFeature.MESSAGE_LOSS;
import static io.vertikv.proof.sim.profile.SimFeature.ORACLE_OUTAGES;
import static io.vertikv.proof.sim.profile.SimFeature.PARTITIONS;
import static io.vertikv.proof.sim.profile.SimFeature.PAUSES;
import static io.vertikv.proof.sim.profile.SimFeature.PIPELINES;
import static io.vertikv.proof.sim.profile.SimFeature.PLACEMENT;
import static io.vertikv.proof.sim.profile.SimFeature.POWER_CUTS;
import static io.vertikv.proof.sim.profile.SimFeature.REGIONS;
import static io.vertikv.proof.sim.profile.SimFeature.REORDERING;
import static io.vertikv.proof.sim.profile.SimFeature.REPLICA_MOVES;
import static io.vertikv.proof.sim.profile.SimFeature.RETENTION;
import static io.vertikv.proof.sim.profile.SimFeature.SLOW_DISKS;
import static io.vertikv.proof.sim.profile.SimFeature.SLOW_NETWORK;
import static io.vertikv.proof.sim.profile.SimFeature.SNAPSHOTS;
import static io.vertikv.proof.sim.profile.SimFeature.STORMS;
import static io.vertikv.proof.sim.profile.SimFeature.SYNC_FAILURES;

import io.vertikv.proof.sim.kernel.SimRandom;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.raft.RaftConfig;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.server.config.CleaningConfig;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.group.GroupLimits;
import io.vertikv.store.group.LogBounds;
import io.vertikv.store.group.WriteBehind;
import io.vertikv.store.raftlog.RaftLogConfig;
import io.vertikv.store.raftlog.writer.LogWriterConfig;
import io.vertikv.txn.history.HistoryDemands;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.route.RouteConfig;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * How strong the faults of a run's {@link Swarm} are, and every knob that the code has. Each is drawn from the seed and its
 * name. Chances are for each of the nemesis's looks, a few milliseconds apart.
 */
public sealed class FaultProfile permits IdleProfile, SizedProfile {
  /** Room for a round of housekeeping, which goes a little beyond a mebibyte. */
  private static final int ENTRY_BYTES_MAX = (1 << 20) + (1 << 16);
  /** Less than the large set of {@code PipelineModel}. */
  public static final int WORK_BYTES_MAX = 512 << 10;
  public static final int LARGE_VALUE_BYTES = WORK_BYTES_MAX / 3;
  public static final int LONG_ELEMENT_BYTES = 8 << 10;
  /** In runs with pipelines or long replies, a reply holds five long elements; {@code PipelineModel} expects that. */
  public static final int REPLY_BYTES_MAX = 5 * LONG_ELEMENT_BYTES + LONG_ELEMENT_BYTES / 2;
  public static final int PIPELINE_CLIENTS = 2;
  /** Workloads that see or empty a whole database need their own. */
  public static final int DATABASES = 32;
  /** The time of placement and of other background work runs so many times as fast. */
  public static final int BACKGROUND_SPEED = 20;
  /** The time between two calls of a store's {@code everySecond}. */
  public static final long ROUND_NANOS = 1_000 * SimScheduler.MILLI / BACKGROUND_SPEED;
  /** Of {@link SimFeature#LONG_DELAYS}. Answers to probes count for three rounds, as long as a server's handshake may take. */
  public static final long LONG_ROUND_TRIP_NANOS_MAX = 5 * ROUND_NANOS / 2;
  public static final long DELAY_NANOS_MIN = 50 * SimScheduler.MICRO;
  /** A few messages take up to this many times the usual delay. */
  public static final int DELAY_TAIL_MAX = 31;
  private static final int TAIL_ONE_OF = 50;
  private static final int FREQUENT_TAIL_ONE_OF = 5;
  /** A page of changes or of a snapshot has a fixed size, which a server's limit on outcomes far exceeds. */
  private static final int PAGE_BYTES_MAX = 8 << 20;
  private static final int SMALL_CHANGE_BYTES_MAX = 200;
  /** More operations than the clients of the service check have under way. */
  private static final int ROOM_FOR_SERVICE = 32;
  private static final int LOOPS_MAX = 4;
  private static final int CATCH_UP_BYTES_PER_SECOND = 500_000;
  /** The timers of idle loops would be most events of a run with two clusters. */
  private static final int COPY_SITE_LOOPS_MAX = 2;
  private static final int SIZED_REST_MILLIS = 100;
  private static final int TICK_MILLIS = 5;
  private static final int HEARTBEAT_MILLIS = 20;
  private static final int DRIFT_PERMILLE = 100;
  private static final int IMPATIENT_MILLIS = 500;
  /** Every batch fetches a timestamp first; if that takes longer, patient clients come too fast for a region. */
  private static final int DELAY_TO_ORACLE_MICROS_MAX = 20_000;
  private static final int USUAL_DELAY_MICROS_MAX = 8_000;
  private static final int HEALED_DELAY_MICROS_MAX = 1_000;
  /** An open transaction takes tens of round trips, and most should end between two faults. */
  private static final int DELAY_WITH_RANGES_MICROS_MAX = 2_000;

  public final int stores;
  public final int electionMillis;
  public final double clockError = DRIFT_PERMILLE / 1000.0 * 0.45;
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

  private final SimRandom random;
  private final Swarm swarm;
  private final Focus focus;
  private final Optional<ClusterSize> size;
  private final PlacementProfile placement;
  private final double loss;
  private final double doubled;
  private final long delayMicros;
  private final double reset;
  private final double fullDisk;
  private final long clientPatienceMillis;
  private final double split;
  private final double move;
  private final double merge;
  private final int regionsMax;
  private final RegionConfig region;

  public FaultProfile(SimRandom random, Swarm swarm, Focus focus) {
    this(random, swarm, focus, Optional.empty());
  }

  FaultProfile(SimRandom random, Swarm swarm, Focus focus, Optional<ClusterSize> size) {
    this.size = size;
    this.random = random;
    this.swarm = swarm;
    this.focus = focus;
    placement = new PlacementProfile(random.of("placement"), swarm, isSized());
    boolean storm = has(STORMS);
    boolean cuts = focus == Focus.ISOLATED_LEADERS;
    boolean aimed = aimsAtJointCommits();
    boolean sleep = focus == Focus.SLEEP;
    boolean splits = focus == Focus.CRASHED_SPLITS;
    electionMillis = 60
        + (storm || cuts || hasShortTerms() || focus == Focus.LONG_PAUSES ? 0 : random.of("election").nextInt(140));
    // During a long absence each crash takes the majority, and then nothing is written that the absent store could miss.
    crash = storm || splits ? 0.06 : sleep ? 0.002 : swarm.rate(CRASHES, has(SimFeature.LONG_ABSENCES) ? 0.005 : 0.02);
    restart = storm ? 0.5 : sleep ? 0.002 : between("restart", 0.02, 0.12);
    powerCut = swarm.rate(POWER_CUTS, 1);
    blackout = swarm.rate(BLACKOUTS, 0.3);
    partition = cuts ? 0.02 : swarm.rate(PARTITIONS, 0.02);
    heal = cuts || deposes() ? 0.01 : between("heal", 0.02, 0.1);
    oneWay = cuts ? 0.7 : between("one way", 0, 0.6);
    pause = swarm.rate(PAUSES, focus == Focus.LONG_PAUSES ? 0.03 : 0.01);
    transfer = cuts ? 0.05 : aimed ? 0 : swarm.rate(LEADER_TRANSFERS, has(SimFeature.JOINT_COMMITS) ? 0.004 : 0.02);
    change = placement.alone() ? 0 : swarm.rate(DEMOTIONS, 0.03);
    campaign = storm ? 0.1 : cuts ? 0.05 : aimed ? 0 : swarm.rate(FALSE_SUSPICIONS, 0.02);
    syncFailure = swarm.rate(SYNC_FAILURES, 0.003);
    slowDisk = swarm.rate(SLOW_DISKS, 0.02);
    flush = between("flush", 0.02, 0.22);
    compact = between("compact", 0.02, 0.22);
    pressed = splits ? 1 : between("pressed", 0, 0.5);
    cold = swarm.rate(COLD_READS, 0.8);
    chill = between("chill", 0, 0.05);
    oracleAway = swarm.rate(ORACLE_OUTAGES, 0.1);
    readsHere = isSized() || oneIn("reads at followers", 2) ? 0 : between("reads here", 0, 0.7);
    // Writes without ids are for a region with one voter, whose leader never changes, so they keep no order here, and are owed no service.
    requestIds = oneIn("request ids", 2) || deposes() || keepsOrder() || has(SimFeature.SERVICE_CHECK)
        || aimsAtHandovers();
    restMillis = isSized() ? SIZED_REST_MILLIS : drawRestMillis();
    patienceMillis = oneIn("patience", 2) ? IMPATIENT_MILLIS : 5_000;
    clientPatienceMillis = 500 + random.of("client patience").nextInt(6_000);
    loss = aimed ? 0 : swarm.rate(MESSAGE_LOSS, 0.1);
    doubled = storm ? 0.4 : swarm.rate(DUPLICATES, 0.1);
    delayMicros = drawDelayMicros();
    reset = swarm.rate(BROKEN_CONNECTIONS, 0.1);
    fullDisk = swarm.rate(FULL_DISKS, 0.02);
    stores = size.map(ClusterSize::stores).orElseGet(this::drawStores);
    boolean meddles = has(REGIONS) && (!placement.alone() || swarm.isCopySite());
    boolean merges = focus == Focus.CONSTANT_MERGES || focus == Focus.SNAPSHOTS;
    // Transactions over several regions need them from the beginning.
    boolean early = splits || merges || onlyTransactions() || swarm.focused() && front()
        || has(SimFeature.JOINT_COMMITS) || oneIn("early splits", 2);
    split = !meddles ? 0 : early ? 0.2 : between("split", 0.002, 0.022);
    move = meddles ? swarm.rate(REPLICA_MOVES, 0.05) : 0;
    merge = !meddles ? 0 : merges ? 0.2 : swarm.rate(MERGES, onlyTransactions() ? 0.15 : 0.3);
    regionsMax = splits ? 9 : 2 + random.of("regions at most").nextInt(8);
    region = isPlain() ? RegionConfig.defaults() : drawRegion(random.of("region"));
  }

  /** The run looks for a fault of elections or leases, with clients that call the regions directly. */
  public boolean looksAtRaftAlone() {
    return (focus == Focus.ELECTIONS || focus == Focus.ISOLATED_LEADERS || hasShortTerms()) && !front()
        && !has(PLACEMENT);
  }

  public boolean resetsConnectionsAtCuts() { return focus == Focus.ISOLATED_LEADERS; }

  /**
   * The error of a store's clock rate, as a share of the greatest error, from -1 to 1. A lease is most at risk when its leader has the
   * slowest clock and all other voters have the fastest.
   */
  public double drawClockError(long store, RandomGenerator clocks) {
    if (focus == Focus.ISOLATED_LEADERS) return store == 1 ? -1 : 1;
    return 2 * clocks.nextDouble() - 1;
  }

  /** The run has scripts in pipelines, and loses the answers to their handovers. Placement would spread the leaders again. */
  public final boolean aimsAtHandovers() {
    return has(SimFeature.AIMED_FAULTS) && has(SimFeature.JOBS) && has(REGIONS) && !has(PLACEMENT);
  }

  /** Few commits are joint while leaders are scattered or messages are lost, so such a run has those faults only at the commits. */
  private boolean aimsAtJointCommits() {
    return has(SimFeature.JOINT_COMMITS)
        && (swarm.focused() || has(SimFeature.AIMED_FAULTS) || oneIn("aims at joint commits", 2));
  }

  public boolean hasShortTerms() { return focus == Focus.SHORT_TERMS; }

  private double between(String knob, double least, double most) { return random.of(knob).nextDouble(least, most); }

  private boolean oneIn(String knob, int runs) { return random.of(knob).nextInt(runs) == 0; }

  private int drawRestMillis() {
    if (onlyTransactions()) return 3;
    return focus == Focus.ISOLATED_LEADERS ? 150 : focus == Focus.SLEEP ? 8_000 : oneIn("rest", 4) ? 100 : 20;
  }

  private int drawStores() {
    RandomGenerator draw = random.of("stores");
    int staying = swarm.isCopySite() ? 3 : has(REGIONS) ? 3 + draw.nextInt(3) : draw.nextInt(3) == 0 ? 5 : 3;
    // A fourth replica needs a fourth store that is no gateway.
    if (swarm.lowersReplicas()) staying = Math.max(staying, 4);
    return isPlain() || has(SimFeature.SINGLE_NODE) ? 1 : staying + (has(LOST_STORE) ? 1 : 0);
  }

  private long drawDelayMicros() {
    if (hasShortTerms()) return USUAL_DELAY_MICROS_MAX;
    boolean fast = swarm.isCopySite() || focus == Focus.ISOLATED_LEADERS || swarm.snapshotsSurvive()
        || focus == Focus.LATE_MESSAGES || aimsAtJointCommits() || aimsAtHandovers()
        || oneIn("delay", 2);
    int usual = has(SLOW_NETWORK) ? 60_000 : has(STORMS) && !front() ? 40_000 : fast ? 500 : USUAL_DELAY_MICROS_MAX;
    if (has(PLACEMENT)) return Math.min(usual, DELAY_TO_ORACLE_MICROS_MAX);
    return onlyTransactions() ? Math.min(usual, DELAY_WITH_RANGES_MICROS_MAX) : usual;
  }

  /**
   * Often remembers so few requests that some are forgotten before they have ended. Where clients are patient, they wait
   * so long for a lock that deadlocks can be found.
   */
  private RegionConfig drawRegion(RandomGenerator draw) {
    // A forgotten request is tried at each store several times, with rests that do not run faster here as the bound for service does.
    boolean forgets = focus == Focus.FORGETTING
        || (front() || !swarm.focused()) && !has(SimFeature.SERVICE_CHECK) && !oneIn("forgets requests", 3);
    int batchBytes = (has(SimFeature.JOINT_COMMITS) ? 1_000 : 100) + draw.nextInt(3_000);
    int cacheBytes = draw.nextInt(30_000);
    int unappliedBytes = batchBytes + draw.nextInt(6_000);
    // A batch has at most the operations of one turn, and waits a round trip for its timestamp.
    int runOperations = forService(16) + 1 + draw.nextInt(8);
    return new RegionConfig(cacheBytes, batchBytes, ENTRY_BYTES_MAX, unappliedBytes,
        runOperations, 1 + draw.nextInt(3),
        (forService(500) + draw.nextInt(300) * (patienceMillis > IMPATIENT_MILLIS ? 10 : 1)) * SimScheduler.MILLI,
        (long) swarm.rate(RETENTION, 2_000), 1 + draw.nextInt(50),
        forgets ? few(random.of("requests")) : RequestLimits.DEFAULT, 1 + draw.nextInt(10), WORK_BYTES_MAX);
  }

  /** Service can be promised only within limits that its clients and the longest delays do not exceed. */
  private int forService(int more) {
    return has(SimFeature.SERVICE_CHECK) ? more : 0;
  }

  private static RequestLimits few(RandomGenerator draw) {
    int requests = 1 + draw.nextInt(60);
    int bytesAndMillis = 200 + draw.nextInt(5_000);
    return new RequestLimits(bytesAndMillis, requests, bytesAndMillis, 1 + draw.nextInt(8));
  }

  public Swarm swarm() { return swarm; }

  /** Empty: the seed draws the number of stores, and the run begins with one region. */
  public Optional<ClusterSize> size() {
    return size;
  }

  public final boolean isSized() { return size.isPresent(); }

  /** How many times as fast as on a server the stores' periodic work runs. */
  public int backgroundSpeed() {
    return BACKGROUND_SPEED;
  }

  public int tickMillis() { return TICK_MILLIS; }

  public Hardware hardware() {
    return has(SimFeature.FINITE_HARDWARE)
        ? Hardware.draw(swarm.generator(SimFeature.FINITE_HARDWARE))
        : Hardware.UNLIMITED;
  }

  /** The number of loops for a store that starts. */
  public int drawLoops(RandomGenerator random) {
    return isPlain() ? 1 : 1 + random.nextInt(swarm.isCopySite() ? COPY_SITE_LOOPS_MAX : LOOPS_MAX);
  }

  public boolean has(SimFeature feature) { return swarm.has(feature); }

  public boolean front() { return has(FRONT_END); }

  /** Some clients send several commands at once, and check that they run in order. */
  public boolean keepsOrder() {
    return has(PIPELINES) || has(GENERATED_COMMANDS);
  }

  /** See {@link Focus#PLAIN}. */
  public boolean isPlain() { return focus == Focus.PLAIN; }

  /** Other clients are few, so that the steps of the run go to transactions over ranges, or to TiKV's. */
  public boolean onlyTransactions() {
    return focus == Focus.RANGE_TRANSACTIONS || (swarm.focused() && (has(SimFeature.TIKV) || has(SimFeature.ETCD)));
  }

  /** When a store takes its leader for gone, all do. */
  public boolean deposes() {
    return focus == Focus.DEPOSED_LEADERS;
  }

  /** The greatest age, since clocks are set by minutes. Where snapshots may end, some stores have little room for them. */
  public CleaningConfig cleaning() {
    return new CleaningConfig(0, 1_000, TimeUnit.DAYS.toMillis(7), keepsLittleHistory() ? 2_000 : 0, 20, 10);
  }

  private boolean keepsLittleHistory() {
    return has(SNAPSHOTS) && !swarm.snapshotsSurvive() && oneIn("little history", 2);
  }

  /** The run has a fault or setting that may end the snapshot of a transaction or of a streamed reply. */
  public boolean snapshotsMayEnd() {
    return swarm.endsSnapshots() || keepsLittleHistory() || delaysDemands();
  }

  /** A message may be under way for longer than a new snapshot waits for a store, which then counts as unreachable. */
  private boolean delaysDemands() {
    return delayNanosMax() * BACKGROUND_SPEED >= HistoryDemands.ANSWER_NANOS;
  }

  /** The memory for recording one key's changes. Some runs have so little that commits go unrecorded. */
  public long changeBytesMax() {
    return !swarm.focused() && oneIn("little memory for changes", 4) ? SMALL_CHANGE_BYTES_MAX : region.workBytesMax();
  }

  /** No reply of at most this size is refused as too long. */
  public int replyBytesMax() {
    return limitsReplies() ? REPLY_BYTES_MAX : outcomeBytesMax();
  }

  private boolean limitsReplies() { return has(PIPELINES) || has(LONG_REPLIES); }

  /** A page of the large set holds at least one member and the key of the next, which together exceed the small limit. */
  private int outcomeBytesMax() {
    return has(CHANGE_FEED) || has(SimFeature.LARGE_VALUES) ? PAGE_BYTES_MAX : 1 << 16;
  }

  /** The chance that a client's connection breaks while it waits for an answer. */
  public double reset() {
    return reset;
  }

  public double fullDisk() { return fullDisk; }

  public long clientPatienceMillis() { return clientPatienceMillis; }

  /** The first stores; others stand by until replicas are moved to them. */
  public int founders() {
    return has(SimFeature.GROWTH) ? 1 : has(REGIONS) ? Math.min(3, stores) : stores;
  }

  public double split() { return split; }

  public double merge() { return merge; }

  public double move() { return move; }

  public int regionsMax() { return regionsMax; }

  public RespConfig resp() {
    RespConfig d = RespConfig.defaults();
    RespConfig usual = new RespConfig(d.host(), d.port(), d.backlog(), DATABASES, d.password(), d.idleSeconds(),
        d.drainMillis(), d.slowMicros(), d.limits().withAdmission(admission()));
    if (!limitsReplies()) return usual;
    RespConfig.Limits l = usual.limits();
    return usual.withLimits(new RespConfig.Limits(l.connectionsMax(), l.bulkBytesMax(), l.argumentsMax(),
        l.inlineBytesMax(), l.requestBytesMax(), l.blockBytesMax(), l.outstandingMax(), l.inputBytesMax(),
        REPLY_BYTES_MAX, REPLY_BYTES_MAX).withAdmission(admission()));
  }

  /** A tight window holds one to four small commands at least, and up to eight times as many at rest. */
  private AdmissionLimits admission() {
    if (!has(SimFeature.TIGHT_ADMISSION)) return AdmissionLimits.DEFAULT;
    RandomGenerator draw = swarm.generator(SimFeature.TIGHT_ADMISSION);
    long bytesMin = 1 + draw.nextInt(1_024);
    return new AdmissionLimits(1 + draw.nextInt(20), bytesMin, bytesMin * (1 + draw.nextInt(8)));
  }

  public RouteConfig route() {
    RandomGenerator draw = random.of("route");
    int leaderMillis = 100 + forService(1_000);
    int answerMillis = 100 + forService(2_000);
    int operations = forService(ROOM_FOR_SERVICE) + 2;
    return new RouteConfig(requestIds, (leaderMillis + draw.nextInt(2_000)) * SimScheduler.MILLI,
        (answerMillis + draw.nextInt(2_000)) * SimScheduler.MILLI, 1 + draw.nextInt(20),
        // Most regions of a run are written all the time, so only without this pause are stores asked for quiet regions often.
        has(SimFeature.AIMED_FAULTS) || random.of("busy regions").nextBoolean()
            ? 0
            : RouteConfig.defaults().busyRegionNanos(),
        has(SimFeature.TRIED_LOCKS),
        new RouteConfig.Limits(operations + draw.nextInt(100), 1 << 20, 1 + draw.nextInt(2_000), 1 << 16,
            outcomeBytesMax(), operations + draw.nextInt(100), 1 << 20, Math.max(stores - 1, 1 + draw.nextInt(10)),
            draw.nextBoolean() ? 0 : draw.nextInt(8)));
  }

  public PlacementProfile placement() { return placement; }

  public double loss() { return loss; }

  public double doubled() { return doubled; }

  /** Connections keep their order, as those of the real transport do. */
  public boolean orderly() {
    return !has(REORDERING) && !has(STORMS);
  }

  public long delayMicros() { return delayMicros; }

  /** One message of so many takes much longer than usual; see {@link #DELAY_TAIL_MAX}. */
  public int tailOneOf() {
    return focus == Focus.LATE_MESSAGES ? FREQUENT_TAIL_ONE_OF : TAIL_ONE_OF;
  }

  /** What is not lost arrives within this time. */
  public long delayNanosMax() {
    return DELAY_TAIL_MAX * (DELAY_NANOS_MIN + delayMicros * SimScheduler.MICRO)
        + (has(SimFeature.LONG_DELAYS) ? LONG_ROUND_TRIP_NANOS_MAX / 2 : 0);
  }

  /** The network becomes fast if a workload needs hundreds of round trips for its verdict. */
  public long healedDelayMicros() {
    return swarm.hasOnlyHistories() ? delayMicros : Math.min(delayMicros, HEALED_DELAY_MICROS_MAX);
  }

  public RaftConfig raft() {
    RandomGenerator draw = random.of("raft");
    boolean oneByOne = focus == Focus.ELECTIONS || hasShortTerms();
    int appendBytes = hasShortTerms() ? 1 : 100;
    return new RaftConfig(electionMillis, HEARTBEAT_MILLIS, DRIFT_PERMILLE,
        oneByOne ? appendBytes : 100 + draw.nextInt(2_000),
        oneByOne ? 1 : 1 + draw.nextInt(16), 500 + draw.nextInt(20_000), 200, 1 << 20, 100, 50);
  }

  public GroupLimits limits() {
    RandomGenerator draw = random.of("limits");
    boolean sleeps = focus == Focus.ISOLATED_LEADERS || focus == Focus.SLEEP || oneIn("sleeps", 2);
    return new GroupLimits(1 + draw.nextInt(8), 200 + draw.nextInt(10_000), 200 + draw.nextInt(20_000),
        100 + draw.nextInt(2_000), draw.nextInt(60) * (has(SimFeature.LONG_ABSENCES) ? 1_000L : 100), sleeps ? 30 : 0);
  }

  /** For {@link SimFeature#LONG_ABSENCES}. In about half of the runs an absence exceeds them. */
  public LogBounds logBounds() {
    RandomGenerator draw = random.of("log bounds");
    long segment = log().segmentBytes();
    long flushBytes = segment * (2 + draw.nextInt(3));
    return new LogBounds(flushBytes, flushBytes + (segment << draw.nextInt(8)), 100L << draw.nextInt(8), segment / 4,
        false);
  }

  public long catchUpBytesPerSecond() { return has(SimFeature.LONG_ABSENCES) ? CATCH_UP_BYTES_PER_SECOND : 0; }

  public RegionConfig region() { return region; }

  public RaftLogConfig log() {
    RandomGenerator draw = random.of("log");
    return new RaftLogConfig(4_096 << draw.nextInt(3), 4_096, draw.nextInt(8_000), 2 + draw.nextInt(3), 1_024);
  }

  public LogWriterConfig writer() {
    return new LogWriterConfig(swarm.syncMode(), 4_096 << random.of("writer").nextInt(6), 4_096, 5);
  }

  public WriteBehind writeBehind() {
    RandomGenerator draw = random.of("write behind");
    int bytes = draw.nextInt(20_000);
    long delayNanos = draw.nextInt(4) * draw.nextInt(10) * SimScheduler.MILLI;
    return new WriteBehind(bytes, delayNanos, bytes << draw.nextInt(4), 1 << draw.nextInt(5));
  }
}
