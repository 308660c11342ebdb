package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.NearStores;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.coordinate.gather.GatheredTx;
import io.vertikv.txn.coordinate.gather.RecentRows;
import io.vertikv.txn.coordinate.joint.JointCommits;
import io.vertikv.txn.coordinate.joint.JointDeclines;
import io.vertikv.txn.coordinate.step.Contention;
import io.vertikv.txn.coordinate.step.ReadMarks;
import io.vertikv.txn.coordinate.step.RegionAnswers;
import io.vertikv.txn.coordinate.step.ReturningClients;
import io.vertikv.txn.coordinate.step.StepBatcher;
import io.vertikv.txn.coordinate.step.TransactionResolver;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.direct.DirectReader;
import io.vertikv.txn.region.execute.RoundOrder;
import io.vertikv.txn.region.execute.tx.WorkBudget;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.CrossRegionExecutor;
import io.vertikv.txn.route.Handover;
import io.vertikv.txn.route.Replicas;
import io.vertikv.txn.route.RouteConfig;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteMap;
import io.vertikv.txn.route.quiet.QuietReadSender;
import io.vertikv.txn.split.KeyUnits;
import io.vertikv.txn.stage.StageHost;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs operations whose keys lie in several regions, on a front-end loop: with the code that runs at a region too, over what was read
 * from the regions' leaders, and committed jointly or by two phases, as in Percolator (Peng and Dabek, 2010) with TiKV's async commit. There is
 * nothing here that would be missed when the process dies: what regions remember is enough to end every transaction.
 */
public final class Coordinator implements CrossRegionExecutor {
  static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);
  /** Before a region that is not what was thought is asked again. */
  static final int MOVED_MILLIS = 5;
  /** A step of a large value is this many times smaller than what is written at once: a few milliseconds of work. */
  private static final int STEPS_AT_ONCE = 32;
  /** A region gives out an id with each reading. */
  private static final int UNIQUE_IDS_AHEAD = 256;
  static final RegionFailure MOVING = new RegionFailure.Unavailable(
      "the regions of its keys keep changing");

  /**
   * What it stands on.
   *
   * @param loop    of the front end
   * @param regions the loop's door for steps to all of them
   * @param now     gives a timestamp greater than all that were given out before it was asked, some time later, on the loop
   * @param reads   of the process
   * @param version of the cluster
   */
  public record Environment(Loop loop, RegionGateway regions, RouteCache routes, KeyUnits units,
      Consumer<LongConsumer> now, ReadTimestamps reads, ClusterVersion version) {}

  private final Environment environment;
  private final Loop loop;
  private final RandomGenerator random;
  private final long patienceNanos;
  private final StepBatcher steps;
  private final Contention contention;
  private final SnapshotDeadlines snapshots;
  private final RegionAnswers answers;
  private final JointDeclines jointDeclines;
  private final ReturningClients returning;
  private final BatchScheduler scheduler;
  private final Handovers handovers = new Handovers(this);
  private final RecentRows recentRows = new RecentRows();
  /** The pipelines that have begun in this task of the loop, in that order, and by their lanes. */
  private final List<MemberPipeline> arrived = new ArrayList<>();
  private final Map<Lane, MemberPipeline> collecting = new HashMap<>();
  private final ReadOnlyUnits readOnlyUnits = new ReadOnlyUnits();
  private final ReadMarks marks = new ReadMarks();
  private final TransactionResolver settlement;
  private final TransactionResolver settlementForOthers;
  private final TransactionCounters counters;
  private UnitClaims claims = new UnitClaims();
  private CommittedChanges changes = new CommittedChanges();
  /** The greatest that a batch has given out or heard of. */
  private long lastUniqueId;
  private long lastMillis;
  /** Null: all operations stay on the loop. */
  private BlockingWorkers workers;
  private WorkBudget work;
  /** Null: all commits take two phases. */
  private JointCommits jointCommits;
  /** Null: writers read all units by steps. */
  private DirectReader localRows;
  /** Null: all reads go through the regions' queues. */
  private QuietReadSender quietReads;
  private long busyRegionNanos;
  private boolean alwaysTriesLocks;
  private Supplier<String> roomLacking = () -> null;

  /**
   * @param patienceNanos so long an operation is tried while others are in its way
   * @param counters      one for the process
   */
  public Coordinator(Environment environment, RandomGenerator random, long patienceNanos,
      TransactionCounters counters) {
    this.environment = environment;
    this.loop = environment.loop;
    // A server's generator reads the system's entropy, and each transaction draws three numbers.
    this.random = new SplittableRandom(random.nextLong());
    this.patienceNanos = patienceNanos;
    this.counters = counters;
    this.steps = new StepBatcher(loop, environment.regions, environment.routes, environment.units);
    this.answers = new RegionAnswers(loop, steps);
    this.jointDeclines = new JointDeclines(loop);
    this.returning = new ReturningClients(loop, answers);
    this.scheduler = new BatchScheduler(this, returning);
    this.contention = new Contention(loop, answers);
    this.snapshots = new SnapshotDeadlines(loop, patienceNanos);
    this.settlement = new TransactionResolver(steps, false);
    this.settlementForOthers = new TransactionResolver(steps, true);
  }

  /**
   * Before the first operation: where those that {@link OperationTrait#MAY_RUN_LONG} continue once they are too slow for the loop.
   *
   * @param budget for what they read and write there
   */
  public void runLongOperationsOn(BlockingWorkers threads, WorkBudget budget) {
    workers = threads;
    work = budget;
  }

  /** Before the first operation. @param lacking says why this node's disk is full, or null; no large value is staged while it is */
  public void watchDisk(Supplier<String> lacking) {
    roomLacking = lacking;
  }

  /** Before the first operation. @param ofNode the same for all coordinators of a process */
  public void shareClaims(UnitClaims ofNode) {
    claims = ofNode;
    answers.shareRoundNanos(ofNode.roundNanos);
  }

  /** Before the first operation. @param ofNode hears what the batches have changed */
  public void reportChangesTo(CommittedChanges ofNode) {
    changes = ofNode;
  }

  /** Before the first operation. */
  public void commitThrough(JointCommits ofNode) {
    jointCommits = ofNode;
  }

  /** Before the first operation. @param ofLoop copies the rows of this store's leaders */
  public void copyRowsThrough(DirectReader ofLoop) {
    localRows = ofLoop;
  }

  /** Before the first operation, in a cluster. @param busyNanos for so long a region with recent writes is read by steps instead */
  public void readQuietRegionsThrough(QuietReadSender ofLoop, long busyNanos) {
    quietReads = ofLoop;
    busyRegionNanos = busyNanos;
  }

  /** Lets the writes in one region share the rounds of this coordinator's batches. Call it before the first operation, in a cluster. */
  public void shareRounds(RoundOrder ofStore) {
    steps.shareRounds(ofStore);
    returning.expectOtherNodes();
  }

  /** Before the first operation. See {@link RouteConfig#alwaysTriesLocks}. */
  public void alwaysTryLocks() {
    alwaysTriesLocks = true;
  }

  ReadOnlyUnits readOnlyUnits() { return readOnlyUnits; }

  /** Whether a batch of so many members is to take {@link TriedLocks}. */
  boolean triesLocks(int members) {
    return alwaysTriesLocks || members > 1 && scheduler.window().expectsConflicts();
  }

  /** Before the first operation, in a cluster. @param millis how long a transaction may take by distance and disks alone */
  public void expectReplicationTime(LongSupplier millis) {
    answers.expectReplicationTime(millis);
  }

  /** Lets operations go to the coordinators of other stores. Call it before the first operation, in a cluster. */
  public void handOverFrom(long ownStore, Replicas replicas, NearStores near) {
    handovers.chooseBy(new CoordinatorChoice(ownStore, replicas, environment.routes), near);
  }

  @Override
  public void run(RegionOperation operation, Consumer<RegionFailure> end) {
    MemberPipeline pipeline = collecting.get(operation.lane());
    if (pipeline == null) {
      pipeline = handovers.countsClients()
          ? MemberPipeline.ofCountedClient(loop, claims.clients)
          : MemberPipeline.ofClient(loop);
      if (arrived.isEmpty()) loop.execute(this::scheduleArrived);
      arrived.add(pipeline);
      if (operation.lane() != null) collecting.put(operation.lane(), pipeline);
    }
    pipeline.members.add(new Member(operation, end, pipeline, random.nextLong(), this));
  }

  @Override
  public void takeOver(Handover handover, Consumer<RegionFailure> end) {
    MemberPipeline pipeline = MemberPipeline.ofHandover(loop, new ReceivedHandover(handover, end));
    for (RegionOperation operation : handover.members()) {
      Member member = new Member(operation, null, pipeline, random.nextLong(), this);
      member.handoverIndex = pipeline.members.size();
      // Each batch that commits a member holds the anchor, which this member may not name.
      member.borrowsAnchor = !member.declared.contains(pipeline.received.anchor);
      if (member.borrowsAnchor) member.declared.add(pipeline.received.anchor);
      pipeline.members.add(member);
    }
    scheduler.submit(pipeline);
  }

  @Override
  public boolean collects(Lane lane) { return collecting.containsKey(lane); }

  private void scheduleArrived() {
    // Sending a handover may let the router adopt new routes, and pass further operations to this coordinator.
    List<MemberPipeline> due = List.copyOf(arrived);
    arrived.clear();
    collecting.clear();
    // A handover waits for no batch of this node.
    for (MemberPipeline pipeline : due) if (!handovers.takes(pipeline)) scheduler.submit(pipeline);
  }

  @Override
  public OpenTransaction begin() { return new InteractiveTransaction(this); }

  /** Nothing was done, and with what is known now it may go elsewhere. */
  static boolean hasMoved(RegionFailure failure) {
    return failure instanceof RegionFailure.SeveralRegions || failure instanceof RegionFailure.NotLeader
        || failure instanceof RegionFailure.EpochNotMatch;
  }

  /** Counts it. */
  RegionFailure conflict() {
    counters.conflicts.increment();
    return new RegionFailure.Conflict();
  }

  Loop loop() { return loop; }

  boolean mayLeaveLoop(RegionOperation operation) {
    return workers != null
        && (operation.is(OperationTrait.MAY_RUN_LONG) || operation.is(OperationTrait.MAY_COMPUTE_MUCH));
  }

  BlockingWorkers workers() { return workers; }

  WorkBudget work() { return work; }

  /** For one attempt of an operation. */
  StageHost stageHost(TransactionId locker, long settings) {
    return new StageHost(loop, units(), random, locker, (step, then) -> {
      // A stage ends at its next read, and can still be discarded.
      String lacking = step.writes() ? null : roomLacking.get();
      if (lacking == null) steps.ask(step, settings, then);
      else loop.execute(() -> then.accept(new RegionFailure.DiskFull(lacking)));
    }, work.bytesAtOnceMax() / STEPS_AT_ONCE);
  }

  RegionGateway regions() { return environment.regions; }

  StepBatcher steps() { return steps; }

  Contention contention() { return contention; }

  RegionAnswers answers() { return answers; }

  BatchScheduler scheduler() { return scheduler; }

  Handovers handovers() { return handovers; }

  RecentRows recentRows() { return recentRows; }

  /** True if a batch whose regions are all led here is likely to commit jointly. With spread leaders that would couple regions of different stores. */
  boolean commitsJointly() {
    if (jointCommits == null) return false;
    return !jointCommits.isReplicated()
        || supports(Feature.REPLICATED_JOINT_COMMITS) && handovers.isMainStore() && jointCommits.areReplicasNear()
            && !jointDeclines.isPaused();
  }

  /** True on a single node, where a joint commit does not wait for the one before it. */
  boolean appendsJointly() {
    return jointCommits != null && !jointCommits.isReplicated();
  }

  JointDeclines jointDeclines() { return jointDeclines; }

  JointCommits jointCommits() { return jointCommits; }

  DirectReader localRows() { return localRows; }

  CommittedChanges changes() { return changes; }

  UnitClaims claims() { return claims; }

  /** For a new batch: probably above the unique ids of all its regions. */
  long uniqueIdsFrom() {
    return lastUniqueId + UNIQUE_IDS_AHEAD;
  }

  /** The time of the last batch; 0: not known. */
  long lastMillis() {
    return lastMillis;
  }

  /** A batch that starts from this one's units may read nothing, and must not fall behind its unique ids or its time. */
  void learnFrom(GatheredTx tx) {
    lastUniqueId = Math.max(lastUniqueId, tx.clock().greatestUniqueId());
    lastMillis = loop.timeTrust() == TimeTrust.UNKNOWN
        ? 0
        : ExpiryTime.of(loop).after(Math.max(lastMillis, tx.nowMillis()));
  }

  /** What the task throws reaches the loop later, and not the caller. */
  void runApart(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException defect) {
      OutcomeNotifier.throwLater(loop, defect);
    }
  }

  ReadMarks marks() { return marks; }

  /** Null: no store is asked for its quiet regions. */
  QuietReadSender quietReads() {
    return quietReads != null && supports(Feature.QUIET_READS) ? quietReads : null;
  }

  long busyRegionNanos() { return busyRegionNanos; }

  /** Null: the region of the key is not known. */
  RegionRoute routeOf(byte[] key) {
    return environment.routes.find(key);
  }

  boolean supports(Feature feature) { return environment.version.supports(feature); }

  /** The id of the region that has the key, as far as is known; 0: none is known. */
  long regionOf(byte[] key) {
    return steps.regionOf(key);
  }

  /** Of what this coordinator has begun. */
  TransactionResolver settlement() { return settlement; }

  TransactionResolver settlementForOthers() { return settlementForOthers; }

  KeyUnits units() { return environment.units; }

  void now(LongConsumer told) { environment.now.accept(told); }

  /** The latest that were heard of. */
  SharedSettings settings() {
    return environment.routes.settings();
  }

  /**
   * Takes a snapshot, whose history is kept until it is released.
   *
   * @param moment a timestamp; 0 or less: so many milliseconds ago
   * @param told   once, on the loop; null: that moment is in the future
   * @param failed is called instead if there is no timestamp in time
   */
  void snapshot(SnapshotKeys keys, long moment, Consumer<ReadTimestamps.Snapshot> told,
      Consumer<RegionFailure> failed) {
    snapshots.await(taken -> environment.reads.take(this, keys, moment, taken), told, failed);
  }

  RandomGenerator random() { return random; }

  long patienceNanos() { return patienceNanos; }

  TransactionCounters counters() { return counters; }

  /** @param leastMillis of a clock that was read before */
  GatheredTx gather(long leastMillis) {
    boolean unknown = loop.timeTrust() == TimeTrust.UNKNOWN;
    GatheredTx tx = new GatheredTx(environment.units, environment.routes.settings(),
        ExpiryTime.of(loop).after(leastMillis), random.nextLong(), environment.version);
    if (unknown) tx.clock().distrust();
    return tx;
  }

  /** The first so many regions that have some of the range, as far as is known. */
  List<RegionRoute> within(KeyRange range, int max) {
    return environment.routes.within(range, max);
  }

  /** Puts together what lies in one region, as far as is known; where a region is not known, its keys come alone. */
  <T> Collection<List<T>> byRegion(Collection<T> all, Function<T, byte[]> keyOf) {
    Map<Object, List<T>> parts = new LinkedHashMap<>();
    // The routes of one moment, so that the items of one key stay together.
    RouteMap routes = environment.routes.map();
    for (T each : all) {
      RegionRoute route = routes.find(keyOf.apply(each));
      parts.computeIfAbsent(route == null ? each : route.region(), region -> new ArrayList<>()).add(each);
    }
    return parts.values();
  }
}
