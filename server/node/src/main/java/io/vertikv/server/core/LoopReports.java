package io.vertikv.server.core;

import io.vertikv.placement.host.FlowMeter;
import io.vertikv.placement.host.RaftRegion;
import io.vertikv.placement.host.RegionReplica;
import io.vertikv.placement.host.RegionReporter;
import io.vertikv.placement.operator.Order;
import io.vertikv.placement.operator.SplitBy;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongPredicate;

/** What placement learns of one loop's regions, and what it orders them to do. Used only on that loop, except for {@link #counts}. */
final class LoopReports implements RegionReporter.Regions, ReplicaObserver {

  /** Replicas that are members of their group, those that lead, and snapshots in transfer. */
  record Counts(int held, int led, int snapshots) {
    Counts plus(Counts more) { return new Counts(held + more.held, led + more.led, snapshots + more.snapshots); }
  }

  private record Replica(RegionHost.Hosted hosted, RegionReplica region) {}

  /** The times after a split at which its parts are reported, if they have leaders by then. */
  private static final List<Integer> EARLY_REPORT_MILLIS = List.of(10, 40, 120, 360);
  /** How long an ordered transfer waits for its target's rows: less than placement waits before it repeats the order. */
  private static final long PRELOAD_NANOS_MAX = 5_000_000_000L;

  private final NodePorts ports;
  private final StoreLoop owner;
  private final PlacementPeer peer;
  private final LongPredicate progresses;
  private final LongPredicate isReadyToLead;
  private final Loop loop;
  private final RegionSizes sizes;
  private final SplitRunner splits;
  private final RegionReporter reporter;
  private final Map<Long, Replica> led = new LinkedHashMap<>();
  /** The regions whose replicas here are members of their groups. */
  private final Set<Long> held = new HashSet<>();
  private volatile Counts counts;
  private long term;

  /** @param searching shared by the store's loops; see {@link SplitRunner} */
  LoopReports(NodePorts ports, StoreLoop owner, PlacementPeer peer, LongPredicate progresses,
      LongPredicate isReadyToLead,
      RegionReporter.Sender sender,
      AtomicBoolean searching) {
    this.ports = ports;
    this.owner = owner;
    this.peer = peer;
    this.progresses = progresses;
    this.isReadyToLead = isReadyToLead;
    loop = ports.links().background(owner.loop());
    StoreStorage storage = ports.storage();
    splits = new SplitRunner(loop, storage.splitWorkers(), storage.engine(), ports.config().units(), searching,
        this::reportOneKey);
    sizes = new RegionSizes(loop, storage.workers(), storage::sizes, splits::holdsOneKey, this::measured);
    reporter = new RegionReporter(loop, this, ports.version(), sender);
    owner.observeWith(this);
    changed(owner.regions());
  }

  /** As of a second ago. Any thread. */
  Counts counts() { return counts; }

  /** Something may have changed in these replicas. */
  void changed(Collection<RegionHost.Hosted> some) {
    some.forEach(this::look);
    counts = new Counts(held.size(), led.size(), owner.snapshots().underWay());
  }

  @Override
  public void visit(StoreLoop of, List<RegionHost.Hosted> replicas) { changed(replicas); }

  @Override
  public void peerReturned(RegionHost.Hosted leader) { reporter.changed(leader.id()); }

  @Override
  public void gone(StoreLoop of, RegionHost.Hosted replica) {
    held.remove(replica.id());
    notLed(replica.id());
  }

  void everySecond(long placementTerm) {
    sizes.everySecond();
    report(placementTerm);
  }

  /** Reports the regions that have changed. */
  void report(long placementTerm) {
    term = placementTerm;
    reporter.everySecond(term);
  }

  /** The estimated size of a region that is led here; 0 until it has been measured. */
  long regionBytes(Region region) {
    return sizes.of(region).bytes();
  }

  void obey(List<Order> orders) { reporter.obey(orders); }

  private void look(RegionHost.Hosted hosted) {
    long id = hosted.id();
    // News of a replica may arrive after it has left the loop.
    if (!owner.holds(hosted)) return;
    if (hosted.group().membership().contains(hosted.group().peer())) held.add(id);
    else held.remove(id);
    if (!hosted.group().leads()) {
      notLed(id);
      return;
    }
    if (!led.containsKey(id)) led.put(id, new Replica(hosted, replica(hosted)));
    sizes.changed(hosted);
    reporter.changed(id);
  }

  private void measured(long region) {
    look(led.get(region).hosted);
  }

  /** False: placement does not know such reports. */
  private boolean reportOneKey(RegionHost.Hosted region) {
    if (!ports.version().supports(Feature.ONE_KEY_REGIONS)) return false;
    sizes.foundOneKey(region);
    return true;
  }

  private void notLed(long region) {
    if (led.remove(region) == null) return;
    sizes.forget(region);
    reporter.changed(region);
  }

  @Override
  public Collection<Long> ids() { return led.keySet(); }

  @Override
  public RegionReplica find(long id) {
    Replica replica = led.get(id);
    return replica == null ? null : replica.region;
  }

  private RegionReplica replica(RegionHost.Hosted hosted) {
    FlowMeter flow = new FlowMeter(
        new HostedLoad(hosted, ports.config().units(), runNanos -> owner.busyTime().dueTo(runNanos)),
        TimeUnit.NANOSECONDS.toMillis(loop.nanoTime()));
    // Direct reads are no change of the replica, so the traffic itself says when it is worth a look.
    long id = hosted.id();
    hosted.executor().runner().traffic().onLoad(() -> loop.execute(() -> reporter.changed(id)));
    return ports.probe().placedRegion(new RaftRegion(hosted::region, hosted.group(), peer.membersOf(hosted),
        target -> transfer(hosted, target), progresses, () -> sizes.of(hosted.region()), flow,
        (order, parents) -> split(hosted, order, parents),
        hosted.executor().merges()::mergeInto));
  }

  /** A store that has stalled during the preload, or whose indexes are behind, does not get the leadership. */
  private boolean transfer(RegionHost.Hosted hosted, long target) {
    return owner.transfers().begin(hosted, target, loop.nanoTime() + PRELOAD_NANOS_MAX,
        _ -> isReadyToLead.test(hosted.group().addresses().storeOf(target))
            && hosted.executor().reconfiguration().transferUnlessClosed(target));
  }

  /** A client waits for a split by hand, and placement orders the next split only when it knows the parts of the last. */
  private String split(RegionHost.Hosted hosted, Step.Split order, RegionPeers parents) {
    if (order.by() == SplitBy.HAND) {
      Set<Long> ids = new HashSet<>(Set.of(hosted.id()));
      order.parts().forEach(part -> ids.add(part.region()));
      for (int millis : EARLY_REPORT_MILLIS) loop.schedule(millis, () -> reportEarly(ids));
    }
    return splits.of(hosted).split(order, parents);
  }

  private void reportEarly(Set<Long> ids) {
    Collection<RegionHost.Hosted> parts = owner.held(ids);
    if (parts.stream().anyMatch(LoopReports::wouldRefuseSplit)) return;
    changed(parts);
    reporter.everySecond(term);
  }

  /** The next order may follow a report at once, and placement repeats a refused order only after seconds. */
  private static boolean wouldRefuseSplit(RegionHost.Hosted part) {
    return part.group().leads() && (!part.executor().serving() || part.executor().reconfiguration().isSplitting());
  }
}
