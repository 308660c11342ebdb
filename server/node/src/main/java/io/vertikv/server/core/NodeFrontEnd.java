package io.vertikv.server.core;

import io.vertikv.placement.timeline.Timelines;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.DatabaseMap;
import io.vertikv.redis.command.Databases;
import io.vertikv.resp.evict.StoreEviction;
import io.vertikv.resp.node.FrontPorts;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.dispatch.FrontEnds;
import io.vertikv.resp.session.operation.SessionOperationReader;
import io.vertikv.search.store.LocalStore;
import io.vertikv.server.feature.FeatureHost;
import io.vertikv.server.feature.NodeFeature;
import io.vertikv.store.admission.AdmissionWaits;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.group.ApplyTarget;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.region.execute.EngineBarrier;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The front end without its sockets: the command table, the features, and the expiry and eviction of keys in the regions that are led here. */
final class NodeFrontEnd implements StoreReplicas.Listener {

  private final List<NodeFeature> features;
  private final FrontEnd frontEnd;
  private final StoreHousekeeping housekeeping;
  private final StoreEviction eviction;
  private final StoreRouting routing;
  private final CoreProbe probe;
  /** The other stores as of the last {@link #tick}, which are those that the features know. */
  private List<Long> peers = List.of();
  /** As of the last {@link #haveClientsWaited}. */
  private long admissionWaitNanos;

  /**
   * May block.
   *
   * @param engineWanted eviction must release its snapshots, so that a damaged table can be discarded
   */
  NodeFrontEnd(SharedStore store, StoreRouting routing, CoreConfig.Front config, List<NodeFeature> features,
      Timelines timelines, BooleanSupplier engineWanted, Consumer<LongConsumer> clusterIds) {
    NodePorts ports = store.ports();
    this.features = features;
    this.routing = routing;
    probe = ports.probe();
    Databases databases = new Databases(config.resp().databases());
    List<CommandSpec> commands = features.stream().flatMap(each -> each.commands(databases).stream()).toList();
    for (NodeFeature feature : features) commands = feature.refine(commands);
    commands = commands.stream().map(probe::command).toList();
    Map<String, SessionCommand> handlers = new HashMap<>();
    features.forEach(each -> handlers.putAll(each.sessionCommands()));
    FrontPorts frontPorts = FrontPorts.of(ports.version()::supports, routing.room(), routing::routes)
        .withTimelines(timelines).withCounters(routing::storeCounters).withFeeds(routing.changes()::feeds)
        .withReplicationTime(store.replicationTime()::millis).withClocks(store.monotonicClocks());
    for (NodeFeature feature : features) frontPorts = feature.addPorts(frontPorts);
    frontEnd = FrontEnds.create(config.resp(), new CommandTable(commands), handlers, databases, frontPorts);
    frontEnd.databases().regionFollowed();
    housekeeping = new StoreHousekeeping(region -> probe.housekeeping(routing.whereLed(region)),
        config.cleaning(), frontEnd.expired());
    routing.replicas().tell(this);
    routing.serve(loop -> probe.reader(new SessionOperationReader(frontEnd, loop)));
    StoreLinks links = ports.links();
    eviction = new StoreEviction(new StoreEviction.Ports(ports.store(), links.home(), links.transport(links.home()),
        routing::others, ports.storage().workers(),
        () -> frontEnd.hasStoredConfig() && !engineWanted.getAsBoolean(),
        ports.version(), frontEnd.eviction(), frontEnd.expired()));
    store.handle(RequestKind.EVICTION, eviction);
    FeatureHost host = new FeatureHost(ports.member().identity(), ports.member().isAlone(), ports.version(),
        links.home(),
        links.background(links.home()), links::transport, routing.home(), routing::others, links::canAsk,
        probe.changes(store.host().changes()),
        ports.storage().clientWorkers().scripts(), clusterIds, localStore(store));
    for (NodeFeature feature : features) {
      feature.attach(frontEnd, host);
      feature.handlers().forEach(store::handle);
    }
  }

  private LocalStore localStore(SharedStore store) {
    NodePorts ports = store.ports();
    StoreStorage storage = ports.storage();
    return new LocalStore(storage.engine(), store.host(), storage.syncsLater(), ports.config().registration().gateway(),
        () -> routing.replicas().led() > 0, storage.workers(), task -> afterApplies(ports, task),
        probe.preparedTransactions(EngineBarrier.Prepared.ALL), ports.background());
  }

  /** An apply thread reports a task without entries when the engine has all that the thread took before. */
  private static void afterApplies(NodePorts ports, Runnable task) {
    int[] missing = {ports.links().loops().size()};
    ApplyTarget counter = new ApplyTarget() {
      @Override
      public void apply(List<LogEntry> entries, EngineBatch batch) {}

      @Override
      public void applied(List<LogEntry> entries) { if (--missing[0] == 0) task.run(); }
    };
    for (Loop loop : ports.links().loops())
      ports.storage().apply(loop).submit(counter, ports.links().home(), List.of());
  }

  /** See {@link NodeFeature#isReadyToLead}. */
  boolean isReadyToLead(long store) {
    return features.stream().allMatch(feature -> feature.isReadyToLead(store));
  }

  FrontEnd frontEnd() { return frontEnd; }

  /** Once a second: whether a connection waits for admission, or one has waited on average. A crowd's queue is empty at some moments. */
  boolean haveClientsWaited() {
    long beforeNanos = admissionWaitNanos;
    AdmissionWaits waits = frontEnd.admission().waits();
    admissionWaitNanos = waits.nanos();
    return waits.waiting() > 0 || admissionWaitNanos - beforeNanos >= TimeUnit.SECONDS.toNanos(1);
  }

  void tick() {
    peers = routing.others();
    features.forEach(NodeFeature::tick);
    eviction.tick();
  }

  /** On the loop of these replicas, which may have changed. */
  void visit(List<RegionHost.Hosted> replicas) {
    replicas.forEach(housekeeping::wake);
  }

  /** A tick repeats every request that is not answered yet, so a tick for each connection would cost the square of the stores. */
  void connected(long store) {
    if (!routing.others().equals(peers)) tick();
    features.forEach(feature -> feature.connected(store));
  }

  @Override
  public void begins(RegionHost.Hosted region) {
    if (DatabaseMap.isIn(region.region().range())) frontEnd.databases().regionLed(region.loop());
    if (probe.performs(CoreProbe.Duty.HOUSEKEEPING)) housekeeping.begins(region);
    routing.loopCounters(region).begins(region);
    routing.changes().begins(region);
    eviction.begins(region, probe.housekeeping(routing.whereLed(region)));
  }

  @Override
  public void ends(RegionHost.Hosted region) {
    if (DatabaseMap.isIn(region.region().range())) frontEnd.databases().regionFollowed();
    housekeeping.ends(region);
    routing.loopCounters(region).ends(region);
    routing.changes().ends(region);
    eviction.ends(region);
  }

  void stopHousekeeping() {
    housekeeping.stop();
    eviction.stop();
  }
}
