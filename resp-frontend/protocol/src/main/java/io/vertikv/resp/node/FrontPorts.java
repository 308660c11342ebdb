package io.vertikv.resp.node;

import io.vertikv.placement.timeline.Timelines;
import io.vertikv.resp.cluster.ClusterClients;
import io.vertikv.resp.feed.StoreFeeds;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.resp.session.stats.MemoryAccount;
import io.vertikv.resp.session.stats.ScriptReport;
import io.vertikv.resp.table.BoundCommands;
import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.fanout.StoreCounters;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.List;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What the front end asks of its node. All of them are called on any thread and must not block.
 *
 * @param supported whether all nodes of the cluster understand a feature
 * @param routes what the node knows of the regions
 * @param storeAccounts the memory that is reported beside the front end's own
 * @param replicationMillis how long a command may take by distance and disks alone
 * @param clocks for the deadlines of writes
 */
public record FrontPorts(Predicate<Feature> supported, DiskRoom diskRoom, Supplier<RouteCache> routes,
    ScriptReport scripts, RedisReplication replication, ClusterClients clusterClients,
    Supplier<List<MemoryAccount>> storeAccounts, Timelines timelines, Function<Loop, StoreCounters> counters,
    Function<Loop, StoreFeeds> feeds, LongSupplier replicationMillis, MonotonicClocks clocks) {
  /** The ports of a store. Features add theirs with the methods below. */
  public static FrontPorts of(Predicate<Feature> supported, DiskRoom diskRoom, Supplier<RouteCache> routes) {
    return new FrontPorts(supported, diskRoom, routes, ScriptReport.NONE, RedisReplication.NONE, ClusterClients.NONE,
        List::of, Timelines.NONE, _ -> StoreCounters.NONE, _ -> StoreFeeds.NONE, () -> 0, BoundCommands.NO_CLOCKS);
  }

  public FrontPorts withTimelines(Timelines record) {
    return new FrontPorts(supported, diskRoom, routes, scripts, replication, clusterClients, storeAccounts, record,
        counters, feeds, replicationMillis, clocks);
  }

  public FrontPorts withCounters(Function<Loop, StoreCounters> ofStores) {
    return new FrontPorts(supported, diskRoom, routes, scripts, replication, clusterClients, storeAccounts, timelines,
        ofStores, feeds, replicationMillis, clocks);
  }

  public FrontPorts withFeeds(Function<Loop, StoreFeeds> ofStores) {
    return new FrontPorts(supported, diskRoom, routes, scripts, replication, clusterClients, storeAccounts, timelines,
        counters, ofStores, replicationMillis, clocks);
  }

  public FrontPorts withReplicationTime(LongSupplier millis) {
    return new FrontPorts(supported, diskRoom, routes, scripts, replication, clusterClients, storeAccounts, timelines,
        counters, feeds, millis, clocks);
  }

  public FrontPorts withClocks(MonotonicClocks ofStore) {
    return new FrontPorts(supported, diskRoom, routes, scripts, replication, clusterClients, storeAccounts, timelines,
        counters, feeds, replicationMillis, ofStore);
  }

  public FrontPorts withScripts(ScriptReport report) {
    return new FrontPorts(supported, diskRoom, routes, report, replication, clusterClients, storeAccounts, timelines,
        counters, feeds, replicationMillis, clocks);
  }

  /** Adds the ports that only a server process has. */
  public FrontPorts withServer(RedisReplication redis, ClusterClients clients, Supplier<List<MemoryAccount>> accounts) {
    return new FrontPorts(supported, diskRoom, routes, scripts, redis, clients, accounts, timelines, counters, feeds,
        replicationMillis, clocks);
  }
}
