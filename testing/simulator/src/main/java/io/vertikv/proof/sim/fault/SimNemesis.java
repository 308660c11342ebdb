package io.vertikv.proof.sim.fault;

import io.vertikv.proof.check.range.RoundKeys;
import io.vertikv.proof.percolator.PercolatorBank;
import io.vertikv.proof.percolator.SwapCounters;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.sim.node.SimTikvPort;
import io.vertikv.proof.sim.profile.FaultProfile;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.proof.sim.work.Work;
import io.vertikv.proof.sim.work.WorkUnits;
import io.vertikv.proof.sim.workload.FlushedDatabases;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.PeerChange;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.txn.ordered.EtcdUnit;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.region.split.SplitChild;
import io.vertikv.txn.region.split.SplitListener;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/** Brings trouble, as the fault profile allows: looks every few milliseconds and draws what happens now. */
public final class SimNemesis {
  /** Short, so that some transfers begin while their target still loads its rows. */
  private static final long PRELOAD_NANOS_MAX = 50 * SimScheduler.MILLI;
  private static final int LOOK_MILLIS_MAX = 8;
  private static final long SLOW_DISK_MICROS = 40_000;
  private static final long USUAL_DISK_MICROS = 300;
  private static final int CALLS_TO_CUT_MAX = 12;
  private static final int CHILDREN_MAX = 3;
  /** At each look; a term then lasts about two round trips. */
  private static final double TERM_ENDS = 0.25;
  private static final double LOOP_MOVE = 0.02;

  private final SimCluster cluster;
  private final RandomGenerator random;
  private final FaultProfile profile;
  private final LongAbsences absences;
  private final double loopMove;
  private long endedTerm;
  private boolean gone;

  public SimNemesis(SimCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    profile = cluster.profile();
    absences = new LongAbsences(cluster);
    loopMove = profile.has(SimFeature.LOOP_MOVES) ? LOOP_MOVE : 0;
    later();
  }

  /** No trouble any more. */
  public void leave() {
    gone = true;
    cluster.retainedLogs().end();
  }

  private void later() {
    cluster.time().after(random.nextLong(LOOK_MILLIS_MAX * SimScheduler.MILLI), () -> {
      if (gone) return;
      look();
      later();
    });
  }

  private void look() {
    absences.look();
    for (SimNode node : cluster.nodes()) {
      boolean mayStart = !node.up() && !node.refuses() && !node.lost() && !absences.keepsDown(node);
      if (mayStart && chance(profile.restart)) cluster.restart(node);
    }
    boolean written = cluster.ledger().reference().appliedEntries() > 1;
    if (profile.has(SimFeature.RETENTION) && written) cluster.acts(SimFeature.RETENTION);
    if (!profile.hasShortTerms() && chance(profile.heal)) cluster.network().heal();
    List<SimNode> up = cluster.nodes().stream().filter(SimNode::up).toList();
    if (up.isEmpty()) return;
    cluster.look();
    List<SimReplica> leaders = cluster.replicas().stream().filter(each -> each.group().leads())
        .toList();
    SimReplica leader = leaders.isEmpty() ? null : leaders.get(random.nextInt(leaders.size()));
    SimNode one = leader != null && chance(0.5)
        ? cluster.nodes().get((int) leader.store().id() - 1)
        : up.get(random.nextInt(up.size()));
    troubleDisks(one);
    if (chance(profile.campaign)) campaign(one.store());
    if (leader != null) troubleGroup(leader, up);
    if (profile.hasShortTerms()) endTerm(leaders);
    else if (chance(profile.partition)) partition(one);
    if (chance(profile.pause))
      pause(one, random.nextLong(3 * profile.electionMillis * SimScheduler.MILLI));
    if (!chance(profile.crash)) return;
    boolean all = chance(profile.blackout);
    cluster.acts(SimFeature.CRASHES);
    if (all) cluster.acts(SimFeature.BLACKOUTS);
    if (profile.has(SimFeature.STORMS)) cluster.acts(SimFeature.STORMS);
    crash(all ? up : List.of(one));
  }

  private void pause(SimNode one, long nanos) {
    cluster.trace().note(one.id(), "is paused", nanos / SimScheduler.MILLI, 0);
    cluster.acts(SimFeature.PAUSES);
    one.store().pause(nanos);
  }

  private void troubleDisks(SimNode one) {
    if (chance(profile.flush)) one.store().flush();
    if (chance(profile.chill)) one.store().engine().chill();
    if (profile.has(SimFeature.LONG_ABSENCES)) one.store().checkLog();
    else if (chance(profile.compact)) one.store().compact(chance(profile.pressed));
    if (chance(profile.fullDisk())) {
      cluster.acts(SimFeature.FULL_DISKS);
      one.diskFull(!one.diskFull());
      cluster.trace().note(one.id(), one.diskFull() ? "has a full disk" : "has room again", 0, 0);
    }
    if (chance(profile.slowDisk)) {
      cluster.acts(SimFeature.SLOW_DISKS);
      one.diskSpeed(SLOW_DISK_MICROS);
    }
    if (chance(0.05)) one.diskSpeed(USUAL_DISK_MICROS);
    if (chance(profile.syncFailure)) {
      cluster.trace().note(one.id(), "is going to fail a sync", 0, 0);
      cluster.acts(SimFeature.SYNC_FAILURES);
      one.device().failNextSync();
    }
  }

  /** It believes for a moment that a leader is gone. */
  private void campaign(SimStore store) {
    List<SimReplica> all = List.copyOf(store.replicas().all());
    if (all.isEmpty()) return;
    long leader = all.get(random.nextInt(all.size())).group().leaderStore();
    if (leader != 0) cluster.acts(SimFeature.FALSE_SUSPICIONS);
    if (profile.deposes()) deposeWithAll(leader);
    else store.disconnected(leader);
  }

  /** Nobody votes against it then; and what the leader was about to commit is the next one's. */
  private void deposeWithAll(long leader) {
    cluster.network().dropRaftTo(leader);
    for (SimNode each : cluster.nodes())
      if (each.up() && each.id() != leader) each.store().disconnected(leader);
  }

  private void troubleGroup(SimReplica leader, List<SimNode> up) {
    long store = leader.store().id();
    RaftGroup group = leader.group();
    if (chance(profile.transfer) && transfer(leader, up.get(random.nextInt(up.size())).id())) {
      cluster.acts(SimFeature.LEADER_TRANSFERS);
      cluster.trace().note(store, "gives leadership away", group.term(), 0);
    }
    if (chance(loopMove)) leader.store().moveToAnotherLoop(leader, random);
    if (chance(profile.change)) change(group);
    if (chance(profile.split())) split(leader);
    if (chance(profile.move())) move(leader);
    if (profile.merge() > 0 && chance(profile.merge())) merge(cluster, leader);
    if (group.status().quiesced()) cluster.trace().note(store, "sleeps", group.term(), 0);
  }

  /** As an operator does it, and as Raft alone would. */
  private boolean transfer(SimReplica leader, long store) {
    long to = leader.group().addresses().peerOn(store, leader.group().membership());
    if (to == 0) return false;
    return chance(0.5)
        ? leader.store().transferWithPreload(leader, to, random.nextLong(PRELOAD_NANOS_MAX))
        : leader.group().transferLeader(to);
  }

  private void split(SimReplica leader) {
    int regions = cluster.keepsLedger() ? cluster.ledger().all().size() : leader.store().replicas().all().size();
    int more = profile.regionsMax() - regions;
    if (more <= 0) return;
    SortedSet<Bytes> cuts = new TreeSet<>();
    for (int i = 1 + random.nextInt(Math.min(more, CHILDREN_MAX)); i > 0; i--) cuts.add(Bytes.of(cut()));
    // A leader refuses placement's order to split there.
    if (profile.front()) cuts.removeIf(cut -> !KeySpaces.UNITS.mayBeginRegion(cut.array()));
    split(cluster, leader, cuts);
  }

  /** At those of the keys that lie within the region. */
  public static void split(SimCluster cluster, SimReplica leader, SortedSet<Bytes> cuts) {
    KeyRange range = leader.executor().region().range();
    List<SplitChild> children = new ArrayList<>();
    for (Bytes cut : cuts) {
      boolean within = range.contains(cut.array()) && !Arrays.equals(range.start(), cut.array());
      if (!within) continue;
      Map<Long, Long> peers = new TreeMap<>();
      PeerSet parents = leader.group().membership().peers();
      for (int p = 0; p < parents.size(); p++) peers.put(parents.at(p), cluster.nextId());
      children.add(new SplitChild(cluster.nextId(), cut.array(), peers));
    }
    if (children.isEmpty()) return;
    long region = leader.region();
    long store = leader.store().id();
    leader.executor().reconfiguration().split(leader.executor().region().epoch(), children, new SplitListener() {
      @Override
      public void split() { cluster.trace().note(store, "splits a region", region, children.size()); }

      @Override
      public void notSplit(String reason) { cluster.trace().note(store, "splits nothing", region, 0); }

      @Override
      public void unknown() { cluster.trace().note(store, "does not know whether it has split", region, 0); }
    });
  }

  /** Whatever else is happening to the two regions. */
  static void merge(SimCluster cluster, SimReplica leader) {
    long left = leftOf(cluster, leader);
    if (left == 0) return;
    leader.loop().execute(() -> {
      if (leader.executor().merges().mergeInto(left) == null)
        leader.store().trace("begins a merge", leader.region(), left);
    });
  }

  /** The region that ends where the replica's begins; 0: none is known. */
  private static long leftOf(SimCluster cluster, SimReplica replica) {
    KeyRange range = replica.executor().region().range();
    if (cluster.keepsLedger()) return cluster.ledger().reference().leftOf(range);
    for (SimReplica each : replica.store().replicas().all())
      if (range.start().length > 0 && Arrays.equals(each.executor().region().range().end(), range.start()))
        return each.region();
    return 0;
  }

  /** What is asked for in one command lies on one side of it. */
  private byte[] cut() {
    if (profile.has(SimFeature.ETCD) && random.nextInt(4) == 0)
      return random.nextBoolean() ? EtcdUnit.ROWS.start() : EtcdUnit.ROWS.end();
    if (profile.has(SimFeature.TIKV) && random.nextInt(3) > 0)
      return random.nextInt(4) == 0
          ? OrderedKeys.RAW.place(Work.bytes(SwapCounters.KEYS.getLast()))
          : TxnRows.KEYS.place(Work.bytes(PercolatorBank.account(random.nextInt(SimTikvPort.ACCOUNTS_MAX))));
    if (profile.has(SimFeature.RANGES) && random.nextInt(3) > 0)
      return OrderedKeys.RAW.placeBefore(RoundKeys.anyCut(random).getBytes(StandardCharsets.US_ASCII));
    boolean flushed = profile.has(SimFeature.FLUSHES) && random.nextBoolean();
    int db = flushed ? FlushedDatabases.any(random) : cluster.database(random);
    if (profile.front()) return RedisKeys.slot(db, random.nextInt(KeyHash.SLOTS)).start();
    return WorkUnits.any(random);
  }

  /** Replicas come to other stores and leave, a step at a time, as placement does it. */
  private void move(SimReplica leader) {
    if (chance(0.5) && exchange(leader.group())) {
      cluster.trace().note(leader.store().id(), "exchanges a replica", leader.region(), 0);
      return;
    }
    GroupMembers members = new GroupMembers(leader.group(), store -> cluster.nextId(),
        leader.executor().reconfiguration()::transferLeader);
    long store = 1 + random.nextInt(cluster.nodes().size());
    boolean many = leader.group().membership().peers().size() > cluster.profile().founders();
    GroupMembers.Progress made = chance(0.5) || !many ? members.add(store) : members.remove(store);
    if (!(made instanceof GroupMembers.Progress.Working)) return;
    cluster.acts(SimFeature.REPLICA_MOVES);
    cluster.trace().note(leader.store().id(), "moves a replica", store, 0);
  }

  /** A learner becomes a voter and a voter leaves, in one change; true when it is proposed. */
  private boolean exchange(RaftGroup group) {
    Membership now = group.membership();
    if (now.isJoint() || now.learners().isEmpty()) return false;
    long leaves = now.voters().at(random.nextInt(now.voters().size()));
    if (leaves == group.peer()) return false;
    List<PeerChange> steps = List.of(new PeerChange.Promote(now.learners().at(random.nextInt(now.learners().size()))),
        new PeerChange.Remove(leaves));
    return group.proposeMembership(steps, group.addresses()) instanceof ProposeOutcome.Proposed;
  }

  private void crash(List<SimNode> nodes) {
    boolean power = chance(profile.powerCut);
    for (SimNode node : nodes) {
      // In the middle of what the disk is doing, if it does something soon; otherwise now.
      if (power && chance(0.5)) node.device().cutAfter(1 + random.nextInt(CALLS_TO_CUT_MAX));
      else cluster.crash(node, power);
    }
  }

  /** Voters become learners and voters again, one or two at a time; a majority of all stays. */
  private void change(RaftGroup group) {
    Membership now = group.membership();
    PeerSet all = now.peers();
    PeerChange[] steps = new PeerChange[1 + random.nextInt(2)];
    for (int i = 0; i < steps.length; i++) {
      long peer = all.at(random.nextInt(all.size()));
      boolean enough = now.voters().size() - steps.length > all.size() / 2;
      steps[i] = now.learners().contains(peer)
          ? new PeerChange.Promote(peer)
          : enough ? new PeerChange.Demote(peer) : new PeerChange.Promote(peer);
    }
    if (group.proposeMembership(List.of(steps),
        group.addresses()) instanceof ProposeOutcome.Proposed(long at, long term)) {
      cluster.acts(SimFeature.DEMOTIONS);
      cluster.trace().note(0, "membership changes", at, term);
    }
  }

  private void partition(SimNode one) {
    boolean oneWay = chance(profile.oneWay);
    boolean deaf = chance(0.5);
    SimNode friend = cluster.nodes().get(random.nextInt(cluster.nodes().size()));
    for (SimNode other : cluster.nodes()) {
      if (other == one || other == friend) continue;
      for (SimNode side : List.of(one, friend)) {
        if (!oneWay || !deaf) cluster.network().cut(side.id(), other.id());
        if (!oneWay || deaf) cluster.network().cut(other.id(), side.id());
      }
    }
    if (profile.resetsConnectionsAtCuts() && chance(0.5)) resetConnectionsTo(one, friend);
  }

  /** The other stores notice the cut at once, so only their promises stand between the cut-off leaders' leases and an election. */
  private void resetConnectionsTo(SimNode one, SimNode friend) {
    for (SimNode other : cluster.nodes())
      if (other.up() && other != one && other != friend) other.store().disconnected(one.id());
  }

  /** Cuts off the newest leader, and lets the one before it back. */
  private void endTerm(List<SimReplica> leaders) {
    SimReplica newest = leaders.stream().max(Comparator.comparingLong(each -> each.group().term())).orElse(null);
    if (newest == null || newest.group().term() <= endedTerm || !chance(TERM_ENDS)) return;
    endedTerm = newest.group().term();
    cluster.network().heal();
    for (SimNode other : cluster.nodes()) {
      if (other.id() == newest.store().id()) continue;
      cluster.network().cut(newest.store().id(), other.id());
      cluster.network().cut(other.id(), newest.store().id());
    }
  }

  private boolean chance(double probability) { return random.nextDouble() < probability; }
}
