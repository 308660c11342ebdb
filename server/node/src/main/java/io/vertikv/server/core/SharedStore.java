package io.vertikv.server.core;

import io.vertikv.placement.tso.PlacementState;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.ApplyMarks;
import io.vertikv.store.group.StoreSupports;
import io.vertikv.store.group.Succession;
import io.vertikv.store.group.catchup.CatchUpBudget;
import io.vertikv.store.group.member.Tombstones;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.health.ReplicationTime;
import io.vertikv.store.health.RollbackCheck;
import io.vertikv.store.health.StoreConditions;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.ReplicaAbsorber;
import io.vertikv.txn.region.replica.ReplicaDestroyer;
import io.vertikv.txn.region.replica.ReplicaQuarantine;
import io.vertikv.txn.region.split.SplitRecovery;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicReference;

/** What all loops of a store share: the recovered log and engine, the tombstones, the quarantine and the index of regions. */
public final class SharedStore {

  /** All regions have the same settings, but a replica may lag. */
  private static final int SAMPLED_REPLICAS = 16;

  private final NodePorts ports;
  private final Tombstones tombstones;
  private final ReplicaQuarantine quarantine;
  private final StoreGroups groups;
  private final RegionHost host;
  private final RollbackCheck rollbackCheck;
  private final StoreSupports supports;
  private final MonotonicClocks monotonicClocks;
  private final Succession succession;
  private final UsageMeter usage;
  private final CatchUpBudget catchUpBudget;
  private final RequestDispatcher dispatcher = new RequestDispatcher();
  private final StoreConditions conditions = new StoreConditions();
  private final ReplicationTime replicationTime = new ReplicationTime();

  /** Completes what a crash interrupted, and then starts the log writer. Blocks. */
  SharedStore(NodePorts ports, boolean withPlacement) {
    this.ports = ports;
    StoreStorage storage = ports.storage();
    Engine engine = storage.engine();
    CoreConfig config = ports.config();
    rollbackCheck = openRollbackCheck();
    long processId = ports.secureRandom().get().nextLong();
    supports = new StoreSupports(processId);
    monotonicClocks = new MonotonicClocks(processId, ports.links().home()::nanoTime,
        config.raft().clockDriftPermille());
    succession = new Succession(ports.store());
    usage = new UsageMeter(storage.clientWorkers(), ports.links().home()::nanoTime);
    catchUpBudget = new CatchUpBudget(config.catchUpBytesPerSecond(),
        config.raft().inflightBytesMax() / ports.links().loops().size(), ports.background());
    ReplicaAbsorber.removeCovered(engine);
    tombstones = Tombstones.read(engine);
    groups = new StoreGroups(ports, tombstones);
    StoreGroups.describeFirstRegion(engine);
    quarantine = ReplicaQuarantine.read(new ReplicaQuarantine.Environment(ports.store(), engine, storage.workers(),
        ports.links().home(), ports.fatal(), config.build()));
    ReplicaDestroyer.resume(engine, storage.log(), tombstones, ports.store(), quarantine::holds);
    if (ports.probe().performs(CoreProbe.Duty.RECOVER_SPLITS)) SplitRecovery.remember(engine, storage.log());
    if (tombstones.of(StoreGroups.PLACEMENT_GROUP)) groups.erasePlacement();
    groups.found(withPlacement);
    for (ApplyMarks.Mark entry : storage.fatalEntries()) quarantine.endedProcess(entry.group(), entry.first());
    adoptLogs(engine);
    storage.startWriting();
    ports.links().loops().forEach(storage::apply);
    host = new RegionHost(
        new RegionHost.Shared(engine, storage.log(), storage.writer(), storage::apply, storage.workers(),
            storage.longWorkers(), storage.splitWorkers(), usage.workers(),
            config.raft(), config.limits(), config.region(), ports.probe()::machine,
            ports.probe().breakdown(quarantine), ports.version(), monotonicClocks),
        config.changeFormat(), config.units().counting());
  }

  private RollbackCheck openRollbackCheck() {
    Loop home = ports.links().home();
    RollbackCheck check = new RollbackCheck(home, ports.links().transport(home), ports.storage().workers(),
        ports.storage().generations(),
        new RollbackCheck.Store(ports.member().identity().incarnation(), !ports.config().registration().gateway(),
            ports.member()::otherStores, conditions, ports.fatal()));
    handle(RequestKind.GENERATION, check);
    return check;
  }

  private void adoptLogs(Engine engine) {
    PlacementState placement = PlacementState.read(engine, ReadTier.DISK);
    ports.storage().adopt(StoreGroups.PLACEMENT_GROUP, placement.index(), placement.term());
    Set<Long> regions = new TreeSet<>(RegionHost.found(engine).keySet());
    // The first region may be in the log and not yet in the engine.
    regions.add(StoreGroups.FIRST_REGION);
    for (long region : regions) {
      AtomicReference<AppliedState> applied = new AtomicReference<>();
      if (quarantine.admits(region, () -> applied.set(AppliedState.read(engine, region, ReadTier.DISK))))
        ports.storage().adopt(region, applied.get().index, applied.get().term);
    }
  }

  /** Registers the handler of a kind of request, before the start. It is called on the home loop. */
  public void handle(RequestKind kind, RequestDispatcher.RequestHandler handler) {
    dispatcher.place(kind, ports.probe().handler(kind, handler));
  }

  /** The newest settings that a replica has applied; empty: no replica has data. Any thread. */
  public Optional<SharedSettings> appliedSettings() {
    return host.all().stream().filter(region -> !region.group().isEmpty()).limit(SAMPLED_REPLICAS)
        .map(region -> region.executor().applied().settings()).max(Comparator.comparingLong(SharedSettings::number));
  }

  public NodePorts ports() { return ports; }

  public RegionHost host() { return host; }

  public ReplicaQuarantine quarantine() { return quarantine; }

  public StoreConditions conditions() { return conditions; }

  ReplicationTime replicationTime() { return replicationTime; }

  RollbackCheck rollbackCheck() { return rollbackCheck; }

  StoreSupports supports() { return supports; }

  MonotonicClocks monotonicClocks() { return monotonicClocks; }

  public Succession succession() { return succession; }

  UsageMeter usage() { return usage; }

  CatchUpBudget catchUpBudget() { return catchUpBudget; }

  Tombstones tombstones() { return tombstones; }

  StoreGroups groups() { return groups; }

  RequestDispatcher dispatcher() { return dispatcher; }
}
