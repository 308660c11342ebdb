package io.vertikv.server.tikv;

import io.vertikv.placement.cluster.StoreRecord;
import io.vertikv.server.admin.PlacementJson;
import io.vertikv.server.admin.PlacementPages;
import io.vertikv.server.admin.RegionSum;
import io.vertikv.server.cluster.ClientAddress;
import io.vertikv.server.core.NodeCore;
import io.vertikv.server.core.StoreLinks;
import io.vertikv.server.core.StoreMembership;
import io.vertikv.server.node.Ports;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.pd.PdCluster;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertikv.txn.route.cache.RouteLookup;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** The cluster as this node shows it to the clients of one API. Its state belongs to the home loop. */
final class NodeAsPd implements PdCluster {
  private static final long LOOK_MILLIS = 100;
  /** Looks without a timestamp; longer than an election. */
  private static final int CUT_OFF_LOOKS = 40;
  private static final long FIGURES_MILLIS_MAX = 2_000;
  private static final int PROBE_LOOKS = 10;
  /** Between two looks. */
  private static final int VERIFIED_MAX = 32;

  private final TikvApi api;
  private final NodeCore core;
  private final StoreMembership member;
  private final StoreLinks links;
  private final Loop home;
  private final ClientAddress own;
  private final RouteLookup anyStore;
  private final Set<Long> verified = new HashSet<>();
  private volatile View view;
  private volatile boolean stopped;
  private final AtomicInteger fetches = new AtomicInteger();
  private int idleLooks;
  private final AtomicInteger looksWithoutTimestamp = new AtomicInteger();

  NodeAsPd(TikvApi api, NodeCore core, ClientAddress own) {
    this.api = api;
    this.core = core;
    this.own = own;
    member = core.store().ports().member();
    links = core.store().ports().links();
    home = links.home();
    anyStore = new RouteLookup(home, links.transport(home), member::otherStores);
  }

  /** On the home loop, before the first {@link #view}. Repeats until {@link #stop}. */
  void look() {
    if (stopped) return;
    home.schedule(LOOK_MILLIS, this::look);
    verified.clear();
    // Raw clients ask for no timestamps, and must leave a node that is cut off as well.
    if (fetches.get() > 0) looksWithoutTimestamp.incrementAndGet();
    else if (++idleLooks % PROBE_LOOKS == 0 && !member.otherStores().stream().allMatch(links::canAsk))
      timestamps(1, _ -> {});
    SortedMap<Long, StoreView> stores = new TreeMap<>(Map.of(member.store(), store(member.store(), own, true)));
    for (long id : member.otherStores()) {
      ClientAddress at = member.clients().known().get().get(id);
      stores.put(id, store(id, at, at != null && at.serves() && links.canAsk(id)));
    }
    // A single node has no id of a cluster, and clients take 0 as none.
    long cluster = Math.max(1, member.identity().cluster() & Long.MAX_VALUE);
    view = new View(cluster, member.store(), stores, core.placementPeer().oracle().leaderStore(),
        looksWithoutTimestamp.get() > CUT_OFF_LOOKS);
  }

  private StoreView store(long id, ClientAddress at, boolean reached) {
    int port = at == null ? 0 : api == TikvApi.RAW ? at.tikvRawPort() : at.tikvPort();
    StoreRecord record = core.placementPeer().oracle().cluster().stores().get(id);
    Map<String, String> labels = record == null ? Map.of() : record.labels().values();
    if (port == 0) return new StoreView(id, null, false, false, labels);
    return new StoreView(id, Ports.reachable(at.host(), port), at.tlsPort() != 0, reached, labels);
  }

  void stop() { stopped = true; }

  @Override
  public View view() { return view; }

  @Override
  public void timestamps(int count, LongConsumer first) {
    fetches.incrementAndGet();
    core.placementPeer().fetchTimestamps(count, ts -> {
      fetches.decrementAndGet();
      looksWithoutTimestamp.set(0);
      first.accept(ts);
    });
  }

  /** The leader knows best, but may have lost its replica, so every other store is asked in turn as well. */
  @Override
  public void verify(RegionRoute route) {
    if (core.routing().replicas().find(route.region()) != null) return;
    home.execute(() -> {
      if (verified.size() == VERIFIED_MAX || !verified.add(route.region())) return;
      RouteCache routes = core.routing().routes();
      anyStore.load(route.range(), routes::put);
      new RouteLookup(home, links.transport(home),
          () -> member.otherStores().stream().filter(store -> store == route.leaderStore()).toList())
          .load(route.range(), routes::put);
    });
  }

  @Override
  public void split(List<byte[]> rows, Consumer<String> refusal) {
    String cuts = rows.stream().map(HexFormat.of()::formatHex).collect(Collectors.joining(","));
    new PlacementPages(home, core.placement().client()).ask(true, "regions/split", Map.of("rows", cuts))
        .onSuccess(answer -> refusal.accept(answer.status() == 503 ? null : answer.body().getString("error")));
  }

  @Override
  public Future<Map<Long, RegionFigures>> regionFigures(byte[] row, int count) {
    return addFigures(new HashMap<>(), HexFormat.of().formatHex(row), count);
  }

  private Future<Map<Long, RegionFigures>> addFigures(Map<Long, RegionFigures> found, String from, int left) {
    int limit = Math.min(left, PlacementJson.ROWS_MAX);
    return rows("regions", Map.of("from", from, "limit", Integer.toString(limit))).compose(rows -> {
      if (rows.isEmpty()) return Future.succeededFuture(Map.of());
      addFigures(found, rows);
      String end = rows.getLast().getString("end");
      return left == limit || end.isEmpty() ? Future.succeededFuture(found) : addFigures(found, end, left - limit);
    });
  }

  private static void addFigures(Map<Long, RegionFigures> found, List<JsonObject> rows) {
    for (JsonObject row : rows)
      found.put(row.getLong("region"), new RegionFigures(row.getLong("bytes"), row.getLong("keys")));
  }

  @Override
  public Future<Map<Long, RegionFigures>> regionFiguresOf(long store) {
    return addFiguresOf(store, new HashMap<>(), "");
  }

  private Future<Map<Long, RegionFigures>> addFiguresOf(long store, Map<Long, RegionFigures> found, String from) {
    return page("regions", Map.of("store", Long.toString(store), "from", from)).compose(page -> {
      addFigures(found, rows(page, "regions"));
      if (page.containsKey("next")) return addFiguresOf(store, found, page.getString("next"));
      // A failure has no such field, and an older leader cuts its list without saying how to go on.
      return Future.succeededFuture(page.getBoolean("more", true) ? Map.of() : found);
    });
  }

  @Override
  public Future<RangeFigures> rangeFigures(KeyRange rows, int count) {
    return RegionSum.fetch(rows, count, parameters -> page("regions", parameters))
        .map(sum -> sum.isKnown() ? sum : RegionSum.NONE)
        .map(sum -> new RangeFigures(sum.regions(), sum.withKeys(), sum.bytes(), sum.keys()));
  }

  @Override
  public Future<Map<Long, StoreFigures>> storeFigures() {
    return rows("stores", Map.of()).map(rows -> rows.stream().filter(row -> row.containsKey("disk"))
        .collect(Collectors.toMap(row -> row.getLong("store"),
            row -> new StoreFigures(row.getJsonObject("disk").getLong("capacity"),
                row.getJsonObject("disk").getLong("available"), row.getLong("leaders"), row.getLong("regions"),
                row.getLong("bytes"), home.wallMillis() - row.getLong("silentMillis")))));
  }

  /** Of one of placement's lists; none if it does not answer. */
  private Future<List<JsonObject>> rows(String page, Map<String, String> parameters) {
    return page(page, parameters).map(body -> rows(body, page));
  }

  private static List<JsonObject> rows(JsonObject body, String list) {
    return body.getJsonArray(list, new JsonArray()).stream().map(JsonObject.class::cast).toList();
  }

  private Future<JsonObject> page(String page, Map<String, String> parameters) {
    Promise<JsonObject> body = Promise.promise();
    home.execute(() -> new PlacementPages(home, core.placement().client()).look(page, parameters, FIGURES_MILLIS_MAX,
        answer -> body.complete(answer.body())));
    return body.future();
  }
}
