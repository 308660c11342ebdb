package io.vertikv.server.store;

import io.vertikv.raft.RaftStatus;
import io.vertikv.raft.membership.Membership;
import io.vertikv.resp.admin.ServerFacts;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.NodePorts;
import io.vertikv.server.core.ReplicaObserver;
import io.vertikv.server.core.StoreLoop;
import io.vertikv.server.core.StoreReplicas;
import io.vertikv.server.metrics.HealthReadings;
import io.vertikv.server.metrics.PlacementReadings;
import io.vertikv.server.metrics.StoreReadings;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.catchup.CatchUpProgress;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.execute.RegionStats;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.LongPredicate;

/**
 * The state of a store's groups for INFO and the metrics. Each loop reads its changed groups once a second, and any thread may add up the latest
 * readings.
 */
final class StoreGauges implements ReplicaObserver {
  private static final long NANOS_PER_MILLI = 1_000_000;

  /**
   * One loop's reading.
   *
   * @param quorum of the store's first region; 0 if another loop has it
   */
  private record Part(RegionStats stats, StoreReadings.OfGroup data, int snapshots, int regions, int quorum,
      long forgottenVersions, long applyLag) {
    Part plus(Part more) {
      return new Part(stats.plus(more.stats), data.plus(more.data), snapshots + more.snapshots, regions + more.regions,
          Math.max(quorum, more.quorum), forgottenVersions + more.forgottenVersions, applyLag + more.applyLag);
    }
  }

  /** What only the home loop reads. The leader is that of the store's first region, which stands for all of them. */
  private record OfHome(StoreReadings.OfGroup placement, int leaderless, long leader, long leaderAgeMillis) {}

  private final long store;
  private final Loop loop;
  private final NodeCore core;
  private final Function<Loop, GroupSnapshots> snapshotsOf;
  private final StoreReplicas replicas;
  private final LongPredicate reaches;
  private final Map<Loop, Part> parts = new ConcurrentHashMap<>();
  private final Map<Loop, ReplicaSums> sums = new HashMap<>();
  private volatile OfHome ofHome;
  private volatile Optional<PlacementReadings> placement = Optional.empty();
  private volatile HealthReadings health;
  private long leaderHeardNanos;
  private boolean leaderHeard;

  /** Before anything starts. */
  StoreGauges(NodeCore core, Function<Loop, GroupSnapshots> snapshotsOf) {
    NodePorts ports = core.store().ports();
    this.core = core;
    this.snapshotsOf = snapshotsOf;
    store = ports.member().store();
    loop = ports.links().home();
    replicas = core.routing().replicas();
    reaches = ports.links()::canAsk;
    for (StoreLoop each : core.loops().all()) {
      sums.put(each.loop(), new ReplicaSums(snapshotsOf.apply(each.loop())));
      visit(each, List.copyOf(each.regions()));
      each.observeWith(this);
    }
    readHome();
  }

  StoreReadings.OfLoop ofLoop() {
    Part all = sum();
    OfHome home = ofHome;
    return new StoreReadings.OfLoop(all.stats, all.applyLag,
        core.placementPeer().oracle().given(), all.snapshots, all.regions, home.leaderless,
        core.store().quarantine().all().size(), List.of(home.placement, all.data),
        Arrays.stream(core.loops().busyShares()).boxed().toList());
  }

  /** Empty unless this store leads the placement group. */
  Optional<PlacementReadings> placement() { return placement; }

  long forgottenVersions() { return sum().forgottenVersions; }

  CatchUpProgress catchUp() { return core.catchUp(); }

  HealthReadings health() { return health; }

  ServerFacts.Replication replication() {
    Part all = sum();
    if (all.regions == 0) return new ServerFacts.Replication(store, 0, 0, 0, 0, 0, 0, -1);
    OfHome home = ofHome;
    return new ServerFacts.Replication(store, home.leader, (int) all.data.answering(), all.data.term(),
        all.data.commitIndex(), all.data.appliedIndex(), all.quorum, home.leaderAgeMillis);
  }

  private Part sum() { return parts.values().stream().reduce(Part::plus).orElseThrow(); }

  @Override
  public void visit(StoreLoop owner, List<RegionHost.Hosted> changed) {
    ReplicaSums own = sums.get(owner.loop());
    own.update(changed);
    RegionHost.Hosted first = firstReplica();
    int quorum = first != null && first.loop().equals(owner.loop()) ? quorum(first.group().membership()) : 0;
    boolean extended = core.store().ports().storage().apply(owner.loop()).isWaitExtended();
    parts.put(owner.loop(), new Part(own.stats(), own.groups(), snapshotsOf.apply(owner.loop()).underWay(),
        owner.regions().size(), quorum, own.forgottenVersions(), own.applyLag(extended)));
  }

  @Override
  public void gone(StoreLoop owner, RegionHost.Hosted replica) { sums.get(owner.loop()).remove(replica.id()); }

  /** Null: the store has none. */
  private RegionHost.Hosted firstReplica() {
    return core.store().host().all().stream().findFirst().orElse(null);
  }

  /** On the home loop. */
  void readHome() {
    GroupSnapshots snapshots = snapshotsOf.apply(loop);
    RegionHost.Hosted first = firstReplica();
    long leader = first == null ? 0 : replicas.leaderOf(first.id());
    ofHome = new OfHome(ofGroup("placement", core.placementPeer().group(), snapshots),
        (int) replicas.leaderless().count(),
        leader, leaderAge(leader));
    health = HealthReadings.of(store, core.probes(), loop.nanoTime());
    placement = core.placement().host().overview().map(PlacementReadings::of);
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

  private static StoreReadings.OfGroup ofGroup(String name, RaftGroup group, GroupSnapshots snapshots) {
    RaftStatus status = group.status();
    return new StoreReadings.OfGroup(name, group.leads() ? 1 : 0, group.term(), status.commitIndex(),
        status.appliedIndex(), ReplicaSums.answering(status), ReplicaSums.lag(status), snapshots.tally(group.id()));
  }
}
