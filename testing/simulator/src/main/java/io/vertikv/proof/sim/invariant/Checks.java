package io.vertikv.proof.sim.invariant;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.ledger.RegionDigest;
import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The properties of figure 3 of the Raft paper, and what hosts, leases and engines promise on top of them. */
public final class Checks {
  private Checks() {}

  public static List<Check> all() {
    return List.of(new TermsAndCommits(), new LogMatching(), new AppliedIsAFunctionOfTheLog(),
        new MembershipFollowsTheLog(), new SleepersAreLed(), new ReplicasOfAStoreLieApart(),
        new KnownSettingsAreCommitted());
  }

  /** Log matching (§5.3): the same index and term in two logs means the same terms up to it. Dear, so not at every step. */
  static final class LogMatching implements Check {
    private static final int EVERY = 64;
    private static final int ENTRIES_MAX = 200;
    private int looks;

    @Override
    public void look(SimCluster cluster) {
      if (!cluster.scope().isDue(++looks, EVERY)) return;
      Map<Long, List<HeldLog>> byRegion = new HashMap<>();
      for (SimReplica replica : cluster.scope().related()) {
        HeldLog right = new HeldLog(replica, replica.log().firstIndex(), replica.group().status().lastIndex());
        List<HeldLog> before = byRegion.computeIfAbsent(replica.region(), _ -> new ArrayList<>());
        for (HeldLog left : before)
          compare(left.replica, replica, Math.max(left.first, right.first), Math.min(left.last, right.last));
        before.add(right);
      }
    }

    private record HeldLog(SimReplica replica, long first, long last) {}

    private static void compare(SimReplica left, SimReplica right, long first, long last) {
      boolean agreed = false;
      for (long index = last; index >= Math.max(first, last - ENTRIES_MAX); index--) {
        long one = left.group().logTerm(index);
        long two = right.group().logTerm(index);
        if (one == GroupLog.NO_TERM || two == GroupLog.NO_TERM) return;
        agreed |= one == two;
        check(!agreed || one == two, "stores %s and %s agree in region %s above %s, but hold it of terms %s and %s",
            left.store().id(), right.store().id(), left.region(), index, one, two);
      }
    }
  }

  /** State machine safety (§5.4.3): an engine holds exactly what the agreed log makes of nothing, also after a crash. */
  static final class AppliedIsAFunctionOfTheLog implements Check {
    private record Seen(Object version, long index) {}

    private final Map<SimReplica, Seen> looked = new HashMap<>();

    @Override
    public void look(SimCluster cluster) {
      for (SimReplica replica : cluster.scope().touched()) {
        MemoryEngine engine = replica.store().held();
        Seen before = looked.get(replica);
        if (before != null && before.version == engine.version()) continue;
        long index = RegionHost.appliedIndex(engine, replica.region());
        looked.put(replica, new Seen(engine.version(), index));
        if (before != null && before.index == index || replica.isEmpty()) continue;
        if (index == 0 && replica.group().restoring()
            && cluster.node(replica.store().id()).isRestoring(replica.region()))
          continue;
        RegionLedger agreed = cluster.ledger().of(replica.region());
        check(agreed.hasBeenApplied(index), "the engine of store %s has applied %s of region %s, nobody else has",
            replica.store().id(), index, replica.region());
        if (!cluster.ledger().reference().hasDigestAt(replica.region(), index)) continue;
        KeyRange range = RegionRecord.read(engine, replica.region()).orElseThrow().range();
        RegionDigest expected = cluster.ledger().reference().digestAt(replica.region(), index);
        check(RegionDigest.of(engine, replica.region(), range).agreesWith(expected),
            "the engine of store %s does not hold what the log of region %s makes of nothing up to %s",
            replica.store().id(), replica.region(), index);
      }
    }
  }

  /** Who takes part is what the log says up to its end, also after a restart or a snapshot. */
  static final class MembershipFollowsTheLog implements Check {
    private static final int EVERY = 16;
    private int looks;

    @Override
    public void look(SimCluster cluster) {
      if (!cluster.scope().isDue(++looks, EVERY)) return;
      for (SimReplica replica : cluster.scope().related()) {
        RaftGroup group = replica.group();
        if (group.restoring() || replica.isEmpty()) continue;
        RaftStatus status = group.status();
        RegionLedger log = cluster.ledger().of(replica.region());
        Membership agreed = log.membershipAt(status.lastIndex());
        if (agreed == null || !log.agreed(status.lastIndex(), group.logTerm(status.lastIndex()))) continue;
        check(agreed.equals(status.membership()),
            "store %s takes %s for the membership of region %s at %s, the log says %s",
            replica.store().id(), status.membership(), replica.region(), status.lastIndex(), agreed);
      }
    }
  }

  /**
   * A voter that sleeps relies on somebody to lead it. Not at once: a store notices after a while that another one is gone, or
   * hears of it from a candidate, whose questions take their time; and one that stands still notices nothing. Who is a learner
   * or has left by anybody's account may sleep on until somebody wakes it: it has no vote to give.
   */
  static final class SleepersAreLed implements Check {
    private static final long PATIENCE_NANOS = 1_000 * SimScheduler.MILLI;
    /** A store that has missed a disconnection finds out by a pass over its replicas, which takes a second or more in a sized run. */
    private static final int PASSES_MAX = 2;

    private static final int EVERY = 16;
    private final Map<SimReplica, Long> leaderless = new HashMap<>();
    private int looks;

    @Override
    public void look(SimCluster cluster) {
      if (!cluster.scope().isDue(++looks, EVERY)) return;
      for (SimReplica replica : cluster.scope().related()) {
        RaftGroup group = replica.group();
        boolean well = group.wantsTicks() || group.isRetired() || replica.isEmpty() || isLed(cluster, replica);
        if (well || replica.store().isPaused() || replica.store().isPaused(replica) || !votes(cluster, replica)) {
          leaderless.remove(replica);
          continue;
        }
        long now = cluster.time().nowNanos();
        long since = leaderless.computeIfAbsent(replica, first -> now);
        long patienceNanos = Math.max(PATIENCE_NANOS, PASSES_MAX * replica.store().passNanos());
        check(now - since < patienceNanos + cluster.profile().delayNanosMax(),
            "store %s has slept in term %s of region %s without a leader since %s ms", replica.store().id(),
            group.term(),
            replica.region(), since / SimScheduler.MILLI);
      }
    }

    private static boolean votes(SimCluster cluster, SimReplica voter) {
      long peer = voter.group().peer();
      for (SimReplica each : cluster.scope().replicasOf(voter.region())) {
        if (!each.isEmpty() && !each.group().membership().voters().contains(peer)) return false;
      }
      return true;
    }

    private static boolean isLed(SimCluster cluster, SimReplica follower) {
      SimReplica leader = cluster.replica(follower.group().leaderStore(), follower.region());
      return leader != null && leader.group().leads() && leader.group().term() >= follower.group().term();
    }
  }

  /** No key has two replicas on a store, whose entries would get into each other's way. */
  static final class ReplicasOfAStoreLieApart implements Check {
    private static final int EVERY = 32;
    private int looks;

    @Override
    public void look(SimCluster cluster) {
      if (!cluster.scope().isDue(++looks, EVERY)) return;
      for (SimNode node : cluster.scope().nodesWithNewRanges()) {
        if (!node.up()) continue;
        List<SimReplica> sorted = new ArrayList<>(node.store().replicas().all());
        sorted.sort(Comparator.comparing(each -> range(each).start(), Arrays::compareUnsigned));
        for (int i = 1; i < sorted.size(); i++) {
          SimReplica one = sorted.get(i - 1);
          SimReplica other = sorted.get(i);
          check(!range(one).overlaps(range(other)), "store %s has regions %s at %s and %s at %s", node.id(),
              one.region(), range(one), other.region(), range(other));
        }
      }
    }

    private static KeyRange range(SimReplica replica) { return replica.executor().region().range(); }
  }
}
