package io.vertikv.search.cluster;

import io.vertikv.redis.command.Args;
import io.vertikv.resp.session.WriteDelays;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.search.store.IndexStatus;
import io.vertikv.search.store.LocalIndex;
import io.vertikv.search.store.LocalStore;
import io.vertikv.search.store.SearchPorts;
import io.vertikv.search.store.StoreIndexes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.RequestDispatcher;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.RegionGateway;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/** Search on one node: its indexes, its side of other nodes' queries, and the way of its clients to all stores. For the home loop. */
public final class SearchNode {
  /**
   * The node's parts.
   *
   * @param id         of its store
   * @param transports of each loop
   * @param regions    the home loop's router
   * @param others     the other stores, once the cluster supports search; any thread
   */
  public record Environment(long id, LocalStore store, SearchPorts ports, Loop home,
      Function<Loop, Transport> transports, RegionGateway regions, Supplier<List<Long>> others,
      ClusterVersion version) {}

  private final Loop home;
  private final StoreIndexes indexes;
  private final KnownCatalogs catalogs;
  private final IndexNotices notices;
  private final SearchServer server;
  private final IndexQueries queries;
  private final IndexRoom room;
  /** The databases whose catalog is about to be read because a replica here has changed it. */
  private final Set<Integer> changed = ConcurrentHashMap.newKeySet();

  /** Before the store starts; blocks. @param commands finds a command by its name */
  public SearchNode(Environment node, WriteDelays delays, Function<Args, ReadCommand> commands) {
    home = node.home;
    indexes = new StoreIndexes(node.store, node.ports, home, new StoreIndexes.Listener() {
      @Override
      public void catalogChanged(int db) { if (changed.add(db)) home.execute(() -> announce(db)); }

      @Override
      public void paceChanged() { home.execute(() -> notices.paceChanged()); }

      @Override
      public void labelsAppeared(int db) { home.execute(() -> indexes.beginLabels(db)); }
    });
    catalogs = new KnownCatalogs(home, node.regions, (catalog, db) -> indexes.adopt(db, catalog));
    notices = new IndexNotices(node, indexes, catalogs, delays);
    server = new SearchServer(node, indexes, catalogs, commands);
    queries = new IndexQueries(node, server, catalogs, commands);
    room = new IndexRoom(catalogs, node.ports.indexesMax());
    indexes.statuses().forEach(index -> catalogs.doubt(index.db()));
  }

  private void announce(int db) {
    changed.remove(db);
    catalogs.refresh(db, _ -> notices.tellAll());
  }

  /** Any thread. */
  public IndexQueries queries() { return queries; }

  /** Any thread. */
  public IndexRoom room() { return room; }

  /** Any thread. */
  public List<IndexStatus> indexes() { return indexes.statuses(); }

  /** Any thread: true if an index of the other store lags or is being built, and none of this store. */
  public boolean isAheadOf(long store) {
    return notices.isBehind(store) && indexes.all().stream().noneMatch(index -> index.lags() || index.builds());
  }

  /** Any thread: for the simulator, which compares them with the rows. */
  public List<LocalIndex> localIndexes() {
    return indexes.all();
  }

  public Map<RequestKind, RequestDispatcher.RequestHandler> handlers() {
    return Map.of(RequestKind.SEARCH, server, RequestKind.INDEX_NOTICES, notices);
  }

  public void everySecond() {
    if (indexes.isStopped()) return;
    indexes.everySecond();
    catalogs.everySecond();
    notices.everySecond();
  }

  /** The link may have lost notices in both directions. */
  public void connected(long store) {
    catalogs.revisions().keySet().forEach(catalogs::doubt);
    notices.connected(store);
  }

  /** Ends the queries, and commits the indexes. Before the engine is closed. @param then runs on any thread */
  public void stop(Runnable then) {
    indexes.stop(then);
  }
}
