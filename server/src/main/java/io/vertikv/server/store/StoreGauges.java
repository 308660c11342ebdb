package io.vertikv.server.store;

import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.membership.Membership;
import io.vertikv.resp.admin.ServerFacts;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.NodePorts;
import io.vertikv.server.core.StoreReplicas;
import io.vertikv.server.metrics.StoreReadings;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.Collection;
import java.util.List;
import java.util.function.LongPredicate;

/**
 * What a store's groups look like, read on their loop once a second for those who ask on other threads. With several regions
 * their figures are added up: INFO and the metrics tell of the data as a whole.
 */
final class StoreGauges {
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final long store;
  private final Loop loop;
  private final NodeCore core;
  private final GroupSnapshots snapshots;
  private final StoreReplicas replicas;
  private final LongPredicate reaches;
  private volatile StoreReadings.OfLoop ofLoop;
  private volatile ServerFacts.Replication replication;
  private long leaderHeardNanos;
  private boolean leaderHeard;

  StoreGauges(NodeCore core, GroupSnapshots snapshots) {
    NodePorts ports = core.store().ports();
    this.core = core;
    this.snapshots = snapshots;
    store = ports.member().store();
    loop = ports.links().home();
    replicas = core.routing().replicas();
    reaches = ports.links()::reaches;
    read();
  }

  StoreReadings.OfLoop ofLoop() { return ofLoop; }

  ServerFacts.Replication replication() { return replication; }

  /** On the loop, or before anything starts. */
  void read() {
    Collection<RegionHost.Hosted> regions = core.store().host().all();
    StoreReadings.OfGroup data = ofAll(regions);
    RegionExecutor.Stats stats = regions.stream().map(each -> each.executor().stats())
        .reduce(RegionExecutor.Stats.NONE, RegionExecutor.Stats::plus);
    ofLoop = new StoreReadings.OfLoop(stats, data.commitIndex() - data.appliedIndex(),
        core.placementPeer().oracle().given(),
        snapshots.underWay(), regions.size(), replicas.leaderlessCount(), core.store().quarantine().all().size(),
        List.of(ofGroup("placement", core.placementPeer().group()), data));
    replication = replication(regions, data);
  }

  /** Who leads the first region that is here stands for all of them. */
  private ServerFacts.Replication replication(Collection<RegionHost.Hosted> regions, StoreReadings.OfGroup data) {
    if (regions.isEmpty()) return new ServerFacts.Replication(store, 0, 0, 0, 0, 0, 0, -1);
    RegionHost.Hosted first = regions.iterator().next();
    long leads = replicas.leaderOf(first.id());
    return new ServerFacts.Replication(store, leads, (int) data.answering(), data.term(), data.commitIndex(),
        data.appliedIndex(), quorum(first.group().membership()), leaderAge(leads));
  }

  /** How many stores a write is on at least when it is acknowledged. */
  private static int quorum(Membership members) {
    return Math.max(members.voters().size(), members.outgoing().size()) / 2 + 1;
  }

  /** Whether stores hear of each other is looked at once a second: a quiet group says nothing by itself. */
  private long leaderAge(long leads) {
    long nowNanos = loop.nanoTime();
    boolean heard = leads == store || leads != 0 && reaches.test(leads);
    if (heard) leaderHeardNanos = nowNanos;
    leaderHeard |= heard;
    return leaderHeard ? (nowNanos - leaderHeardNanos) / NANOS_PER_MILLI : -1;
  }

  private StoreReadings.OfGroup ofGroup(String name, RaftGroup group) {
    RaftStatus status = group.status();
    return new StoreReadings.OfGroup(name, group.leads() ? 1 : 0, group.term(), status.commitIndex(),
        status.appliedIndex(), answering(status), lag(status), snapshots.tally(group.id()));
  }

  /** Indexes are added up; of how many followers answer, the best; of how far they lag, the worst. Of groups that sleep one stands for the others. */
  private StoreReadings.OfGroup ofAll(Collection<RegionHost.Hosted> regions) {
    int leads = 0;
    long term = 0;
    long committed = 0;
    long applied = 0;
    long answering = 0;
    long lag = 0;
    GroupSnapshots.Tally total = GroupSnapshots.Tally.NONE;
    for (RegionHost.Hosted each : regions) {
      RaftGroup group = each.group();
      term = Math.max(term, group.term());
      committed += group.commitIndex();
      applied += group.appliedIndex();
      GroupSnapshots.Tally tally = snapshots.tally(group.id());
      if (tally != GroupSnapshots.Tally.NONE) total = total.plus(tally);
      if (!group.leads()) continue;
      leads++;
      if (leads > 1 && group.sleeps()) continue;
      RaftStatus status = group.status();
      answering = Math.max(answering, answering(status));
      lag = Math.max(lag, lag(status));
    }
    return new StoreReadings.OfGroup("data", leads, term, committed, applied, answering, lag, total);
  }

  private static long answering(RaftStatus status) {
    return status.peers().stream().filter(RaftStatus.PeerStatus::active).count();
  }

  /** Only a leader knows any peers. */
  private static long lag(RaftStatus status) {
    return status.peers().stream().mapToLong(peer -> Math.max(0, status.commitIndex() - peer.matched())).max()
        .orElse(0);
  }
}
