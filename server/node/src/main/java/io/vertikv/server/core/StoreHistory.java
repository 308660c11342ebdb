package io.vertikv.server.core;

import io.vertikv.placement.report.StoreReport;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.history.HistoryBudget;
import io.vertikv.txn.history.HistoryDemands;
import io.vertikv.txn.region.RegionRoute;
import java.util.List;

/** Connects {@link HistoryDemands} to a node. */
final class StoreHistory implements HistoryDemands.Host {
  private final NodePorts ports;
  private final RegionLoops loops;
  private final StoreRouting routing;
  private final CoreConfig.Front config;

  private StoreHistory(NodePorts ports, RegionLoops loops, StoreRouting routing) {
    this.ports = ports;
    this.loops = loops;
    this.routing = routing;
    config = ports.config().frontEnd().orElseThrow();
  }

  /** Before the groups start. */
  static HistoryDemands open(SharedStore store, RegionLoops loops, StoreRouting routing, ReadTimestamps reads) {
    NodePorts ports = store.ports();
    Loop home = ports.links().background(ports.links().home());
    HistoryDemands demands = new HistoryDemands(home, ports.links().transport(home),
        new StoreHistory(ports, loops, routing), reads, store.host().holds());
    store.handle(RequestKind.HISTORY, demands);
    reads.announceBy(ports.probe().historyRounds(demands));
    return demands;
  }

  @Override
  public long incarnation() { return ports.member().identity().incarnation(); }

  @Override
  public List<Long> others() { return routing.others(); }

  @Override
  public boolean reaches(long store) { return ports.links().canAsk(store); }

  @Override
  public boolean knowsRanges() { return ports.version().supports(Feature.HISTORY_OF_RANGES); }

  @Override
  public List<RegionRoute> routes(KeyRange range, int max) { return routing.routes().within(range, max); }

  @Override
  public boolean leads(long region) { return routing.replicas().leaderOf(region) == ports.store(); }

  @Override
  public boolean keepsInDoubt() { return ports.probe().performs(CoreProbe.Duty.KEEP_HISTORY_IN_DOUBT); }

  @Override
  public void afterTimestamps(Runnable task) { loops.afterTimestamps(task); }

  @Override
  public long bytesMax() {
    StoreReport.Disk disk = ports.storage().space();
    return HistoryBudget.bytesMax(config.cleaning().historyBytesMax(), disk.capacity(),
        disk.available() - config.freeBytesMin());
  }
}
