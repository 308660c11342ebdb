package io.vertikv.server.store;

import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.GroupClock;
import io.vertikv.store.group.GroupSnapshots;
import io.vertikv.store.group.GroupWire;
import io.vertikv.store.group.LogCompactor;
import io.vertikv.store.group.LoopGroups;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.member.CreatePeerAnswer;
import io.vertikv.store.group.member.NewPeers;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.replica.EmptyReplicas;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.RegionSnapshotSource;
import io.vertikv.txn.region.replica.ReplicaDestroyer;
import io.vertikv.txn.region.replica.ReplicaFactory;
import io.vertikv.txn.region.replica.ReplicaQuarantine;
import io.vertikv.txn.region.replica.ReplicaRestore;
import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;

/**
 * The replicas of regions on this store: those found at the start, and those that come and go while it runs, since their region
 * split off another one or their leader wants them here or not any more. All of them live on the assignment loop.
 */
final class StoreRegions implements ReplicaFactory, ReplicaDestroyer.Listener {
  /** What all of them stand on. Its random numbers are good and slow: each region has one, as a seed. */
  record Environment(StoreDisk disk, long store, Loop loop, GroupWire wire, GroupSnapshots snapshots,
      TimestampSource timestamps, RegionTimings timings, RandomGenerator random) {}

  /** Of which this store has a peer, or had one, that takes no part. */
  record Absent(Tombstones tombstones, ReplicaQuarantine quarantine) {}

  private final Environment environment;
  private final RegionHost host;
  private final LoopGroups groups;
  private final GroupClock clock;
  private final StoreReplicas replicas;
  private final Absent absent;
  private final ReplicaDestroyer destroyer;
  private final EmptyReplicas empty;

  StoreRegions(Environment environment, RegionHost host, LoopGroups groups, GroupClock clock, StoreReplicas replicas,
      Absent absent) {
    this.environment = environment;
    this.host = host;
    this.groups = groups;
    this.clock = clock;
    this.replicas = replicas;
    this.absent = absent;
    destroyer = new ReplicaDestroyer(host, absent.tombstones, this, environment.loop);
    empty = new EmptyReplicas(host, this, absent.tombstones, environment.loop);
    environment.snapshots.confine(this::range);
  }

  /** Before the log's writer starts: blocks. The first region may be in the log and not yet in the engine. */
  static void adopt(StoreDisk disk, ReplicaQuarantine quarantine, long first) {
    SortedSet<Long> regions = new TreeSet<>(RegionHost.found(disk.engine()).keySet());
    regions.add(first);
    for (long region : regions) {
      if (!quarantine.admits(region, () -> RegionHost.appliedIndex(disk.engine(), region))) continue;
      disk.adopt(region, RegionHost.appliedIndex(disk.engine(), region), RegionHost.appliedTerm(disk.engine(), region));
    }
  }

  /** Opens what is found. Blocks. */
  void open() {
    host.openFound(this, absent.quarantine).forEach(this::take);
  }

  private KeyRange range(long region) {
    RegionHost.Hosted hosted = host.region(region);
    return hosted == null ? null : hosted.region().range();
  }

  /** Makes replicas that leaders of other stores want here, where there is room for them. */
  NewPeers.PeerFactory peerFactory() {
    return (request, answer) -> {
      String lacking = environment.disk.room().lacking();
      if (lacking == null) empty.create(request, answer);
      else answer.accept(new CreatePeerAnswer.Refused(lacking));
    };
  }

  ReplicaDestroyer destroyer() { return destroyer; }

  @Override
  public long store() { return environment.store; }

  @Override
  public Assignment assign(Region region, RaftGroup.Identity identity) {
    RegionSnapshotSource source = new RegionSnapshotSource(region, identity.addresses());
    return new Assignment(new RegionHost.Environment(identity, environment.loop, environment.wire,
        environment.snapshots.port(source, new ReplicaRestore(environment.disk.engine(), host, region.id())),
        environment.timestamps),
        environment.timings, new SplittableRandom(environment.random.nextLong()));
  }

  @Override
  public void opened(RegionHost.Hosted child) {
    take(child);
    if (absent.tombstones.has(child.id(), child.group().peer())) {
      destroyer.bury(child, () -> {});
      return;
    }
    environment.disk.newRegions();
    replicas.opened(child.id());
    child.group().stir();
    child.group().start();
  }

  @Override
  public void silenced(RaftGroup group) {
    groups.remove(group.id());
    replicas.remove(group.id());
  }

  @Override
  public void still(RaftGroup group) { environment.snapshots.forget(group.id()); }

  @Override
  public void gone(RegionHost.Hosted replica) { environment.disk.forget(replica.group()); }

  private void take(RegionHost.Hosted hosted) {
    replicas.add(hosted);
    GroupClock.Ticked ticked = hosted.guard().ticked(hosted.executor());
    hosted.group().onStir(() -> clock.wake(ticked));
    groups.add(hosted.group());
    environment.disk.keep(new LogCompactor.Replica(hosted.group(), environment.loop,
        engine -> RegionHost.flushedIndex(engine, hosted.id()), () -> environment.snapshots.cutLimit(hosted.id())));
  }
}
