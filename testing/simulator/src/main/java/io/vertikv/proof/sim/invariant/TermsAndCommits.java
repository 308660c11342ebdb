package io.vertikv.proof.sim.invariant;

import static io.vertikv.proof.sim.kernel.SimViolation.check;

import io.vertikv.proof.sim.ledger.RegionLedger;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimReplica;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.raftlog.GroupLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What Raft promises of terms, leaders, commits and leases, after every step. Most steps change none of these, so a replica is
 * compared with the others only when its term, role or commit index has changed.
 */
final class TermsAndCommits implements Check {
  /** What there is one leader for. */
  private record Reign(long region, long term) {}

  /** A replica as the last look found it. */
  private static final class Watched {
    final SimReplica replica;
    final RaftGroup group;
    final GroupLog log;
    final RegionLedger ledger;
    long term = -1;
    long commitIndex;
    boolean leads;

    Watched(SimReplica replica, RegionLedger ledger) {
      this.replica = replica;
      this.ledger = ledger;
      group = replica.group();
      log = replica.log();
    }

    long store() { return replica.store().id(); }

    /** Returns whether anything has changed. Terms never go back on a running replica, nor below what its log was given. */
    boolean update() {
      long now = group.term();
      long written = log.state().term();
      if (now == term && now >= written && commitIndex == group.commitIndex() && leads == group.leads()) return false;
      check(now >= written, "store %s is in term %s of region %s, behind its disk's %s", store(), now, replica.region(),
          written);
      check(now >= term, "store %s went back from term %s of region %s to %s", store(), term, replica.region(), now);
      term = now;
      commitIndex = group.commitIndex();
      leads = group.leads();
      return true;
    }

    /** A leader inside its lease knows all that anybody has committed. */
    void checkLease() {
      if (!group.leads() || group.commitIndex() >= ledger.highest()) return;
      check(!group.leaseValid(), "store %s holds a lease of region %s at commit %s, but %s is committed", store(),
          replica.region(), group.commitIndex(), ledger.highest());
    }
  }

  private final Map<SimReplica, Watched> watched = new HashMap<>();
  private final Map<Reign, Long> leaders = new HashMap<>();
  private final List<Watched> touched = new ArrayList<>();
  private final List<Watched> changed = new ArrayList<>();

  @Override
  public void look(SimCluster cluster) {
    touched.clear();
    changed.clear();
    for (SimReplica replica : cluster.scope().touched()) touched.add(watch(cluster, replica));
    for (Watched each : touched) if (each.update()) changed.add(each);
    if (changed.isEmpty()) {
      for (Watched each : touched) each.checkLease();
      return;
    }
    // No replica commits another entry than the others did, and its commit index never falls.
    for (Watched each : changed) each.ledger.look(each.store(), each.group);
    for (Watched each : changed) if (each.leads) checkLeader(each);
    for (SimReplica replica : cluster.scope().related()) watch(cluster, replica).checkLease();
  }

  private Watched watch(SimCluster cluster, SimReplica replica) {
    Watched known = watched.get(replica);
    if (known != null) return known;
    Watched first = new Watched(replica, cluster.ledger().of(replica.region()));
    watched.put(replica, first);
    return first;
  }

  /** Election safety (§5.2) and leader completeness (§5.4). */
  private void checkLeader(Watched leader) {
    Reign reign = new Reign(leader.replica.region(), leader.term);
    long peer = leader.group.peer();
    Long other = leaders.putIfAbsent(reign, peer);
    if (other == null) leader.ledger.mustHoldAll(leader.store(), leader.group, leader.log, leader.term);
    else check(other == peer, "%s has leaders %s and %s", reign, other, peer);
  }
}
