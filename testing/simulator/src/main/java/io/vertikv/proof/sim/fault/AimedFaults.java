package io.vertikv.proof.sim.fault;

import io.vertikv.proof.sim.invariant.HeldRangesStay;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.FaultPoints;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.txn.region.merge.MergeState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The faults of {@link SimFeature#AIMED_FAULTS} and {@link SimFeature#JOINT_COMMITS}, which strike at moments that are too short for the nemesis to meet often. Each acts
 * only in a run that has its kinds of fault, because the checks decide by those features what they may expect.
 */
public final class AimedFaults {
  /** Of so many parts of joint appends, one meets a power cut. */
  private static final int PARTS_PER_POWER_CUT = 4;
  /** The write and the sync of two batches. */
  private static final int CALLS_TO_CUT_MAX = 4;
  /** Transfers have many more steps than ingestions. */
  private static final int TRANSFER_STEPS_PER_CRASH = 60;
  private static final int INGESTION_STEPS_PER_CRASH = 4;
  private static final int MERGES_PER_RESIGNATION = 3;
  private static final long LEASE_CUT_INTERVAL_NANOS_MAX = 400 * SimScheduler.MILLI;
  private static final long FULL_LOG_CRASH_INTERVAL_NANOS_MAX = 400 * SimScheduler.MILLI;
  /** The sender gives up after a round. */
  private static final long REQUEST_DELAY_NANOS_MAX = FaultProfile.ROUND_NANOS * 4 / 5;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final StoreIsolation isolation;
  /** Null: the run lacks that feature. */
  private final JointCommitFaults jointCommits;
  private final List<Runnable> aims = new ArrayList<>();
  private final Set<MergeState.Frozen> seenFreezes = new HashSet<>();
  private final Map<SimReplica, Membership> seenChanges = new HashMap<>();
  private long nextLeaseCutNanos;
  private long nextFullLogCrashNanos;
  /** The store that is to crash after this step, and the part of a snapshot that it is in; null: none is. */
  private Map.Entry<SimStore, String> snapshotVictim;
  private boolean gone;

  public AimedFaults(SimCluster cluster, HeldRangesStay heldRanges) {
    this.cluster = cluster;
    random = cluster.profile().swarm().generator(SimFeature.AIMED_FAULTS);
    isolation = new StoreIsolation(cluster);
    jointCommits = has(SimFeature.JOINT_COMMITS) ? new JointCommitFaults(cluster) : null;
    if (cluster.profile().aimsAtHandovers() || jointCommits != null && !has(SimFeature.PLACEMENT))
      aims.add(new LeaderGathering(cluster)::look);
    if (!cluster.has(SimFeature.AIMED_FAULTS)) return;
    if (has(SimFeature.MERGES, SimFeature.PARTITIONS))
      aims.add(new MergeIsolations(cluster, isolation, random)::look);
    // Placement would undo the moves.
    if (has(SimFeature.MERGES, SimFeature.PARTITIONS) && !has(SimFeature.PLACEMENT))
      aims.add(new MissedMerge(cluster, isolation)::look);
    if (has(SimFeature.REGIONS, SimFeature.CRASHES, SimFeature.PARTITIONS, SimFeature.LEADER_TRANSFERS))
      aims.add(new ForgottenSplit(cluster, isolation)::look);
    if (has(SimFeature.PARTITIONS) && cluster.profile().change > 0)
      aims.add(new JointMembershipSnapshot(cluster, isolation)::look);
    if (has(SimFeature.CRASHES)) aims.add(this::crashInMembershipChange);
    if (has(SimFeature.FULL_LOGS, SimFeature.CRASHES)) aims.add(this::restartWithFullLog);
    if (has(SimFeature.MERGES, SimFeature.LEADER_TRANSFERS)) aims.add(this::deposeDecidingLeaders);
    if (has(SimFeature.RANGES, SimFeature.LEADER_TRANSFERS, SimFeature.REORDERING))
      aims.add(new HeldRangesTransfer(cluster, heldRanges)::look);
    if (has(SimFeature.PARTITIONS, SimFeature.FALSE_SUSPICIONS)) aims.add(this::isolateLeaseHolder);
    if (has(SimFeature.POWER_CUTS)) cluster.faultPoints().onJointAppend(this::cutPower);
    if (has(SimFeature.SNAPSHOT_FILES, SimFeature.CRASHES)) {
      cluster.faultPoints().onSnapshotStep(this::aimAtSnapshot);
      aims.add(this::crashInSnapshot);
    }
    if (has(SimFeature.REORDERING)) cluster.faultPoints().delayRequests(this::drawRequestDelayNanos);
    if (cluster.profile().aimsAtHandovers()) {
      LostHandoverAnswers answers = new LostHandoverAnswers(cluster, random);
      cluster.faultPoints().onHandover((receiver, handover) -> gone ? 0 : answers.strike(receiver, handover));
    }
  }

  private boolean has(SimFeature... features) { return Stream.of(features).allMatch(cluster::has); }

  /** After each step, and after its checks. */
  public void look() {
    if (gone) return;
    if (isolation.isActive()) isolation.look();
    for (Runnable aim : aims) if (!isolation.isActive()) aim.run();
  }

  /** Ends these faults for good; the cuts last until the cluster heals. */
  public void leave() {
    gone = true;
    if (jointCommits != null) jointCommits.leave();
  }

  /** The right region then gets no answer, while the left region's next leader may still commit the merge. */
  private void deposeDecidingLeaders() {
    for (SimReplica right : cluster.replicas()) {
      MergeState.Frozen frozen = right.executor().merges().mergeState().frozen();
      if (frozen == null || seenFreezes.contains(frozen)) continue;
      Leaders.of(cluster, frozen.left()).filter(left -> left.executor().merges().isMerging()).ifPresent(left -> {
        seenFreezes.add(frozen);
        if (random.nextInt(MERGES_PER_RESIGNATION) != 0) return;
        left.store().trace("resigns while it decides the merge of", right.region(), 0);
        left.group().resign();
      });
    }
  }

  /** The next leader then finds a joint membership, or a leader that has lost its vote is gone before it has handed over. */
  private void crashInMembershipChange() {
    for (SimReplica each : cluster.scope().touched()) {
      RaftGroup group = each.group();
      if (!group.leads() || !Leaders.isOnRunningStore(cluster, each)) continue;
      Membership members = group.membership();
      if (!members.isJoint() && members.isVoter(group.peer()) || members.equals(seenChanges.put(each, members)))
        continue;
      if (random.nextBoolean()) continue;
      cluster.acts(SimFeature.AIMED_FAULTS);
      // By then some followers may have the entry.
      cluster.time().after(random.nextLong(cluster.profile().delayMicros() * SimScheduler.MICRO), () -> {
        if (!gone && Leaders.isOnRunningStore(cluster, each)) cluster.crash(cluster.node(each.store().id()), false);
      });
    }
  }

  /** The start then finds the last segment used up, and no room for another one. */
  private void restartWithFullLog() {
    if (cluster.time().nowNanos() < nextFullLogCrashNanos) return;
    for (SimReplica each : cluster.scope().touched()) {
      if (!each.group().diskFull() || !Leaders.isOnRunningStore(cluster, each)) continue;
      SimNode node = cluster.node(each.store().id());
      nextFullLogCrashNanos = cluster.time().nowNanos() + random.nextLong(FULL_LOG_CRASH_INTERVAL_NANOS_MAX);
      each.store().trace("crashes with a full log", 0, 0);
      cluster.acts(SimFeature.AIMED_FAULTS);
      cluster.crash(node, false);
      if (!node.refuses() && !node.lost()) cluster.restart(node);
      return;
    }
  }

  /** The other stores notice the cut at once, so only their promises keep them from electing a leader during the lease. */
  private void isolateLeaseHolder() {
    if (cluster.time().nowNanos() < nextLeaseCutNanos) return;
    nextLeaseCutNanos = cluster.time().nowNanos() + random.nextLong(LEASE_CUT_INTERVAL_NANOS_MAX);
    List<SimReplica> holders = cluster.replicas().stream()
        .filter(each -> each.group().leads() && each.group().leaseValid()).toList();
    if (holders.isEmpty()) return;
    SimReplica holder = holders.get(random.nextInt(holders.size()));
    long store = holder.store().id();
    long committed = holder.group().commitIndex();
    holder.store().trace("is cut off with a lease of", holder.region(), 0);
    cluster.network().heal();
    isolation.begin(store,
        () -> cluster.ledger().of(holder.region()).highest() > committed && !holder.group().leaseValid());
    for (SimNode other : cluster.nodes()) if (other.up() && other.id() != store) other.store().disconnected(store);
  }

  /** Half of the requests are late, so that a whole write can overtake a subscription, or one store's part of a read. */
  private long drawRequestDelayNanos() {
    if (gone || random.nextBoolean()) return 0;
    cluster.acts(SimFeature.AIMED_FAULTS);
    cluster.trace().note(0, "delays a request to a key directory or for quiet regions", 0, 0);
    return random.nextLong(REQUEST_DELAY_NANOS_MAX);
  }

  private void aimAtSnapshot(long store, String part) {
    int steps = part.equals(FaultPoints.INGESTION) ? INGESTION_STEPS_PER_CRASH : TRANSFER_STEPS_PER_CRASH;
    if (gone || isolation.isActive() || cluster.store(store) == null || random.nextInt(steps) != 0) return;
    snapshotVictim = Map.entry(cluster.store(store), part);
  }

  private void crashInSnapshot() {
    if (snapshotVictim == null) return;
    SimStore store = snapshotVictim.getKey();
    if (cluster.store(store.id()) == store) {
      store.trace("crashes in " + snapshotVictim.getValue(), 0, 0);
      cluster.crash(cluster.node(store.id()), has(SimFeature.POWER_CUTS) && random.nextBoolean());
    }
    snapshotVictim = null;
  }

  private void cutPower(SimNode node) {
    if (gone || random.nextInt(PARTS_PER_POWER_CUT) != 0) return;
    cluster.trace().note(node.id(), "is going to lose power in a joint append", 0, 0);
    node.device().cutAfter(1 + random.nextInt(CALLS_TO_CUT_MAX));
  }
}
