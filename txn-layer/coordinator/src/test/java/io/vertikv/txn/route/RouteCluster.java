package io.vertikv.txn.route;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.remote.OperationServer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/** Three stores with a replica of one region each, and a router on store 1. */
public final class RouteCluster {
  static final long REGION = 2;

  public final RouteTime time = new RouteTime();
  final Notebook notebook = new Notebook();
  final Map<Long, Notebook.Replica> replicas = new HashMap<>();
  final Map<Long, RegionLeader> views = new HashMap<>();
  public final Map<Long, OperationServer> servers = new HashMap<>();
  public final RouteNetwork wire = new RouteNetwork(time, store -> servers.get(store));
  final RegionRouter gateway;
  /** Stores that do not find their replica, as while it moves to another loop. */
  final Set<Long> withoutReplica = new HashSet<>();

  RouteCluster(boolean sameLoop, RouteConfig config) {
    Loop home = time.loop();
    Loop region = sameLoop ? home : time.loop();
    Map<Long, Replicas> locals = new HashMap<>();
    for (long store = 1; store <= 3; store++) {
      Notebook.Replica replica = notebook.new Replica(store);
      RegionLeader view = new RegionLeader();
      replicas.put(store, replica);
      views.put(store, view);
      LocalReplica local = new LocalReplica(REGION, store, region, replica, replica, null, view);
      locals.put(store, id -> id == REGION && !withoutReplica.contains(local.store()) ? local : null);
      servers.put(store,
          new OperationServer(new OperationServer.Environment(region, wire, locals.get(store), null, () -> true),
              Note::decode, new SingleKeys(), config.limits()));
    }
    RouteCache cache = new RouteCache();
    cache.put(List.of(new RegionRoute(REGION, KeyRange.ALL, RegionEpoch.FIRST, 0, List.of(1L, 2L, 3L))));
    gateway = new RegionRouter(home, wire, locals.get(1L), cache, (_, done) -> done.accept(List.of()), config,
        new Random(7));
  }

  public static RouteCluster ledBy(long store) { return ledBy(store, RouteConfig.defaults()); }

  static RouteCluster ledBy(long store, RouteConfig config) {
    RouteCluster cluster = new RouteCluster(false, config);
    cluster.lead(store);
    cluster.time.settle();
    return cluster;
  }

  static RouteConfig withLimits(RouteConfig config, RouteConfig.Limits limits) {
    return new RouteConfig(config.requestIds(), config.leaderWaitNanos(), config.answerWaitNanos(),
        config.retryMillis(), config.busyRegionNanos(), config.alwaysTriesLocks(), limits);
  }

  /** The default configuration, with other numbers of remembered streams and of idle channels. */
  static RouteConfig keeping(int streamsMax, int idleChannelsMax) {
    RouteConfig.Limits usual = RouteConfig.defaults().limits();
    return withLimits(RouteConfig.defaults(),
        new RouteConfig.Limits(usual.operationsMax(), usual.waitingBytesMax(), usual.windowBytes(),
            usual.operationBytesMax(),
            usual.outcomeBytesMax(), usual.servedOperationsMax(), usual.servedBytesMax(), streamsMax, idleChannelsMax));
  }

  /** Everybody knows. */
  void lead(long store) {
    notebook.leader = store;
    for (RegionLeader view : views.values()) view.is(store);
  }

  /** Nobody but the stores themselves knows. */
  void leadSecretly(long store) { notebook.leader = store; }

  Notebook.Replica replica(long store) { return replicas.get(store); }

  void send(RegionOperation... operations) {
    for (RegionOperation operation : operations) gateway.submit(operation);
    gateway.flush();
  }

  public void run(RegionOperation... operations) {
    send(operations);
    time.settle();
  }
}
