package io.vertikv.tikv.pd;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionMessages;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.grpc.Rpc;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** PD's methods on regions, answered from this node's routes. */
record PdRegions(TikvApi api, RouteCache routes, PdCluster cluster, PdHeaders headers, RegionBuckets buckets) {
  /** Keys or ranges of one request. The Go client sends up to 10,000. */
  static final int KEYS_MAX = 16_384;
  /** Regions in one reply. */
  static final int REGIONS_MAX = 50_000;
  static final String MISSING = "this node does not know all regions of the range yet";
  private static final int PERCENT = 100;

  List<Rpc> rpcs() {
    int subject = 2;
    return List.of(headers.atOnce("GetRegion", request -> one(now().at(request.bytes(subject)))),
        headers.atOnce("GetPrevRegion", request -> one(now().before(request.bytes(subject)))),
        headers.rpc("GetRegionByID", this::byId),
        headers.atOnce("ScanRegions", this::scan), headers.atOnce("BatchScanRegions", this::batchScan),
        headers.atOnce("QueryRegion", this::query),
        // Placement spreads regions by itself, so a client that waits for a scatter is told that no operator runs.
        headers.atOnce("ScatterRegion", _ -> headers.response().number(2, PERCENT)),
        headers.atOnce("GetOperator", _ -> headers.error(PdHeaders.REGION_NOT_FOUND, "the region has no operator")));
  }

  ApiRegions now() { return new ApiRegions(api, routes.map()); }

  private ProtoWriter one(RegionRoute route) {
    return route == null ? headers.response() : withLeader(headers.response(), 2, route);
  }

  /** Only this method has buckets. TiDB calls it when a long plan has announced them. */
  private void byId(ProtoMessage request, Consumer<CallResult> done) {
    int needsBuckets = 3;
    int bucketsField = 7;
    RegionRoute route = now().withIds(request.number(2)).stream().findAny().orElse(null);
    ProtoWriter response = one(route);
    if (route == null || api != TikvApi.TXN || !request.flag(needsBuckets)) {
      done.accept(CallResult.of(response));
      return;
    }
    buckets.find(route, cluster.regionFigures(route.range().start(), 1).map(sizes -> sizes.get(route.region())),
        found -> done.accept(CallResult.of(found == null ? response : response.message(bucketsField, found))));
  }

  private ProtoWriter scan(ProtoMessage request) {
    KeyRange range = new KeyRange(request.bytes(2), request.bytes(4));
    int limit = (int) request.number(3);
    List<RegionRoute> found = now().scan(List.of(range), scanLimit(limit));
    if (found == null) return missing();
    ProtoWriter response = headers.response();
    // Older clients read the lists of regions and of leaders, and newer ones the list of both.
    for (RegionRoute route : listable(found)) withLeader(response, 2, route).message(4, region(route));
    return response;
  }

  private ProtoWriter batchScan(ProtoMessage request) {
    List<KeyRange> ranges = bounded(request.messages(3, range -> new KeyRange(range.bytes(1), range.bytes(2))));
    for (int i = 1; i < ranges.size(); i++)
      if (Arrays.compareUnsigned(ranges.get(i - 1).start(), ranges.get(i).start()) > 0)
        return headers.error(PdHeaders.UNKNOWN, "the ranges are not in ascending order");
    int limit = (int) request.number(4);
    List<RegionRoute> found = now().scan(ranges, scanLimit(limit));
    if (found == null) return missing();
    ProtoWriter response = headers.response();
    for (RegionRoute route : listable(found)) response.message(2, region(route));
    return response;
  }

  /** How far a scan goes for a client's limit, of which 0 or less means none: at most far enough to show that the list is too long. */
  static int scanLimit(int wanted) {
    return wanted <= 0 || wanted > REGIONS_MAX ? REGIONS_MAX + 1 : wanted;
  }

  /** A list that is too long is refused, because PD's clients would take a part for the whole. */
  static List<RegionRoute> listable(List<RegionRoute> found) {
    if (found.size() <= REGIONS_MAX) return found;
    throw CallEnded.refused("the list has more than " + REGIONS_MAX
        + " regions: scan with a limit, by ScanRegions or regions/key, and go on at the last end key");
  }

  private ProtoWriter missing() {
    return headers.error(PdHeaders.REGIONS_MISSING, MISSING);
  }

  private ProtoWriter query(ProtoMessage request) {
    long[] ids = request.numbers(3);
    List<byte[]> keys = bounded(request.byteStrings(4));
    List<byte[]> previousKeys = bounded(request.byteStrings(5));
    ApiRegions regions = now();
    Set<RegionRoute> found = new LinkedHashSet<>(regions.withIds(ids));
    ProtoWriter response = headers.response();
    for (byte[] key : keys) response.item(2, note(regions.at(key), found));
    for (byte[] key : previousKeys) response.item(3, note(regions.before(key), found));
    for (RegionRoute route : found)
      response.message(4, new ProtoWriter().number(1, route.region()).message(2, region(route)));
    return response;
  }

  private static long note(RegionRoute route, Set<RegionRoute> found) {
    if (route == null) return 0;
    found.add(route);
    return route.region();
  }

  private static <T> List<T> bounded(List<T> keys) {
    if (keys.size() > KEYS_MAX) throw CallEnded.refused("a request has more than " + KEYS_MAX + " keys or ranges");
    return keys;
  }

  private ProtoWriter region(RegionRoute route) { return withLeader(new ProtoWriter(), 1, route); }

  /** In every message the leader is the field after the region. */
  private ProtoWriter withLeader(ProtoWriter message, int field, RegionRoute route) {
    cluster.verify(route);
    return message.message(field, RegionMessages.region(api, route)).message(field + 1,
        RegionMessages.peer(route.region(), leaderOf(route)));
  }

  /** If clients cannot go to the leader, they are told of another replica, which forwards their calls. */
  long leaderOf(RegionRoute route) {
    PdCluster.View view = cluster.view();
    if (view.serves(route.leaderStore()) && route.stores().contains(route.leaderStore())) return route.leaderStore();
    return route.stores().stream().filter(view::serves).findFirst()
        .or(() -> route.stores().stream().filter(store -> view.store(store).address() == null).findFirst())
        .orElse(route.leaderStore());
  }
}
