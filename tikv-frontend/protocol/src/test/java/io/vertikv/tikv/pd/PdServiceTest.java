package io.vertikv.tikv.pd;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.tso.TimestampWire;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.proto.ProtoMessage;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.tikv.call.CallEnded;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.call.RegionSender;
import io.vertikv.tikv.call.TikvApi;
import io.vertikv.tikv.grpc.PageRequest;
import io.vertikv.tikv.grpc.Rpc;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.cache.RouteCache;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.tikv.kvproto.Pdpb;

/** Responses are read with the generated classes of TiKV's Java client, where it has them. */
class PdServiceTest implements PdCluster {
  private record Fetch(int count, LongConsumer first) {}

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final RouteCache routes = new RouteCache();
  private final Queue<Fetch> fetches = new ArrayDeque<>();
  private final RegionSender sender = new RegionSender(
      new RegionSender.Environment(loop, null, routes, null, null, ClusterVersion.newest(), null), new AtomicLong());
  private final PdService service = new PdService(TikvApi.TXN, this, sender, null);
  private final List<Rpc> rpcs = service.rpcs();
  private final List<Integer> splitSizes = new ArrayList<>();
  private boolean cutOff;

  /** Store 2 leads the oracle, 3 is down, and the port of 4 is off. */
  @Override
  public View view() {
    return new View(7, 1, new TreeMap<>(Map.of(1L, new StoreView(1, "a:1", false, true, Map.of()), 2L,
        new StoreView(2, "b:2", true, true, Map.of("zone", "z")), 3L, new StoreView(3, "c:3", false, false, Map.of()),
        4L,
        new StoreView(4, null, false, false, Map.of()))), 2, cutOff);
  }

  @Override
  public void timestamps(int count, LongConsumer first) { fetches.add(new Fetch(count, first)); }

  @Override
  public void verify(RegionRoute route) {}

  @Override
  public void split(List<byte[]> rows, Consumer<String> refusal) {
    splitSizes.add(rows.size());
    if (cutOff) throw new IllegalStateException("placement cannot be asked");
    if (Arrays.equals(rows.getFirst(), row("unanswered"))) return;
    refusal.accept(rows.stream().anyMatch(each -> Arrays.equals(each, row("refused"))) ? "no" : null);
  }

  @Override
  public Future<Map<Long, RegionFigures>> regionFigures(byte[] row, int count) {
    return Future.succeededFuture(
        cutOff ? Map.of() : Map.of(11L, new RegionFigures(3 << 20, 50), 12L, new RegionFigures(1, 7)));
  }

  @Override
  public Future<Map<Long, RegionFigures>> regionFiguresOf(long store) {
    return Future.succeededFuture(cutOff ? Map.of() : Map.of(13L, new RegionFigures(5 << 20, 9)));
  }

  @Override
  public Future<RangeFigures> rangeFigures(KeyRange rows, int count) {
    boolean known = !cutOff && rows.equals(new KeyRange(row(""), row("p")));
    return Future.succeededFuture(known ? new RangeFigures(2, 2, (3 << 20) + 1, 57) : new RangeFigures(0, 0, 0, 0));
  }

  @Override
  public Future<Map<Long, StoreFigures>> storeFigures() {
    return Future.succeededFuture(Map.of(2L, new StoreFigures(8L << 30, 1 << 29, 1, 3, 0, 0)));
  }

  /** Regions 11 to 13 have the API's keys, and are led by the stores 2 to 4. */
  private void know(int... regions) {
    List<byte[]> cuts = List.of(new byte[0], row(""), row("g"), row("p"), new byte[]{'x'}, new byte[0]);
    for (int id : regions)
      routes
          .put(List.of(new RegionRoute(id, new KeyRange(cuts.get(id - 10), cuts.get(id - 9)), RegionEpoch.FIRST, id - 9,
              id == 13 ? List.of(3L, 4L) : List.of(1L, 2L, 3L))));
  }

  private static byte[] row(String key) { return TikvApi.TXN.keys().place(key.getBytes(StandardCharsets.UTF_8)); }

  private static byte[] bound(String key) { return TikvApi.TXN.encodeBound(key.getBytes(StandardCharsets.UTF_8)); }

  private List<CallResult> begin(String name, ProtoWriter request) {
    List<CallResult> results = new ArrayList<>();
    rpcs.stream().filter(rpc -> rpc.name().equals(name)).findAny().orElseThrow().call(request.toByteArray(),
        Rpc.USUAL_ROOM, results::add);
    return results;
  }

  private static byte[] response(List<CallResult> results) {
    assertEquals(1, results.size());
    return assertInstanceOf(CallResult.Answered.class, results.getFirst()).response();
  }

  private byte[] call(String name, ProtoWriter request) { return response(begin(name, request)); }

  private long region(String method, byte[] key) throws IOException {
    return Pdpb.GetRegionResponse.parseFrom(call(method, new ProtoWriter().bytes(2, key))).getRegion().getId();
  }

  @Test
  void aSmallRegionIsFoundByItsIdWithoutBuckets() {
    know(10, 11, 12, 13, 14);
    List<CallResult> results = begin("GetRegionByID", new ProtoWriter().number(2, 11).flag(3, true));
    loop.elapse(0);
    assertArrayEquals(call("GetRegionByID", new ProtoWriter().number(2, 11)), response(results));
  }

  @Test
  void anyBytesFindTheirRegion() throws IOException {
    know(10, 11, 12, 13, 14);
    assertEquals(11, region("GetRegion", new byte[0]));
    assertEquals(11, region("GetRegion", new byte[]{'g'}));
    assertEquals(12, region("GetRegion", bound("g")));
    assertEquals(13, region("GetRegion", new byte[]{-1}));
    assertEquals(11, region("GetPrevRegion", bound("g")));
    assertEquals(0, region("GetPrevRegion", bound("a")));
    assertFalse(Pdpb.GetRegionResponse.parseFrom(call("GetRegionByID", new ProtoWriter().number(2, 10))).hasRegion());
    ProtoMessage query = ProtoMessage.of(call("QueryRegion",
        new ProtoWriter().item(3, 12).item(3, 14).bytes(4, bound("z")).bytes(4, bound("q")).bytes(5, bound("a"))));
    assertArrayEquals(new long[]{13, 13}, query.numbers(2));
    assertArrayEquals(new long[]{0}, query.numbers(3));
    assertEquals(List.of(12L, 13L), query.messages(4, entry -> entry.message(2).message(1).number(1)));
  }

  @Test
  void aScanNamesLeadersThatClientsCanReach() throws IOException {
    know(10, 11, 12, 13, 14);
    List<Pdpb.Region> all = Pdpb.ScanRegionsResponse.parseFrom(call("ScanRegions", new ProtoWriter())).getRegionsList();
    assertEquals(List.of(2L, 1L, 4L), all.stream().map(region -> region.getLeader().getStoreId()).toList());
    assertTrue(all.getFirst().getRegion().getStartKey().isEmpty() && all.getLast().getRegion().getEndKey().isEmpty());
    assertEquals(List.of(11L, 13L), batchScan(0, "a", "b", "c", "g", "q", ""));
    assertEquals(List.of(11L, 12L), batchScan(2, "", ""));
  }

  private List<Long> batchScan(int limit, String... bounds) {
    ProtoWriter request = new ProtoWriter().number(4, limit);
    for (int i = 0; i < bounds.length; i += 2)
      request.message(3, new ProtoWriter().bytes(1, bound(bounds[i])).bytes(2, bound(bounds[i + 1])));
    return ProtoMessage.of(call("BatchScanRegions", request)).messages(2, region -> region.message(1).number(1));
  }

  @Test
  void aRegionThatIsNotKnownIsNeverSkipped() throws IOException {
    know(11, 13);
    assertEquals(0, region("GetRegion", bound("h")));
    assertEquals(0, region("GetPrevRegion", bound("p")));
    assertTrue(Pdpb.ScanRegionsResponse.parseFrom(call("ScanRegions", new ProtoWriter())).getHeader().hasError());
  }

  @Test
  void thisNodeStandsInForAStoreWithoutThePort() throws IOException {
    assertEquals(List.of("a:1", "b:2", "c:3", "a:1"),
        Pdpb.GetAllStoresResponse.parseFrom(call("GetAllStores", new ProtoWriter()))
            .getStoresList().stream().map(store -> store.getAddress()).toList());
    assertEquals("invalid store ID 9, not found",
        Pdpb.GetStoreResponse.parseFrom(call("GetStore", new ProtoWriter().number(2, 9))).getHeader().getError()
            .getMessage());
  }

  @ParameterizedTest
  @CsvSource({"10", "10000"})
  void aStoreIsLookedUpInTheRoutesThatHaveChanged(int regions) {
    List<RegionRoute> all = new ArrayList<>();
    for (int i = 0; i < regions; i++) {
      all.add(new RegionRoute(100 + i, new KeyRange(row("k" + (100_000 + i)), row("k" + (100_001 + i))),
          RegionEpoch.FIRST, 2, List.of(1L, 2L, i == 0 ? 8L : 3L), 1));
    }
    routes.put(all);
    RoutedStores stores = new RoutedStores(routes);
    assertTrue(stores.has(8));
    assertFalse(stores.has(9));
    RegionEpoch moved = new RegionEpoch(RegionEpoch.FIRST.version() + 1, RegionEpoch.FIRST.confVersion() + 1);
    routes.put(List.of(new RegionRoute(100, all.getFirst().range(), moved, 2, List.of(1L, 2L, 9L), 1)));
    assertFalse(stores.has(8));
    assertTrue(stores.has(9));
    assertEquals(regions + 2, stores.visits());
  }

  @Test
  void membersAreToldToAnyClientByANodeThatIsNotCutOff() throws IOException {
    Pdpb.GetMembersResponse members = Pdpb.GetMembersResponse.parseFrom(call("GetMembers", new ProtoWriter()));
    assertEquals(7, members.getHeader().getClusterId());
    assertEquals(3, members.getMembersCount());
    assertEquals("https://b:2", members.getLeader().getClientUrls(0));
    assertEquals(members, Pdpb.GetMembersResponse
        .parseFrom(call("GetMembers", new ProtoWriter().message(1, new ProtoWriter().number(1, 8)))));
    assertEquals(1, ProtoMessage.of(call("Check", new ProtoWriter())).number(1));
    cutOff = true;
    assertEquals(2, ProtoMessage.of(call("Check", new ProtoWriter())).number(1));
    assertInstanceOf(CallResult.Undetermined.class, begin("GetMembers", new ProtoWriter()).getFirst());
  }

  private List<CallResult> tso(int count) { return begin("Tso", new ProtoWriter().number(2, count)); }

  private void give(int count, long first) {
    assertEquals(List.of(count), fetches.stream().map(Fetch::count).toList());
    fetches.remove().first.accept(first);
    loop.elapse(1);
  }

  @Test
  void theNodeKnowsTheTimestampsThatItHasHandedOut() {
    tso(3);
    give(3, 100);
    assertEquals(102, sender.newestTs());
  }

  private static long last(List<CallResult> results) throws IOException {
    return Pdpb.TsoResponse.parseFrom(response(results)).getTimestamp().getLogical();
  }

  @Test
  void requestsThatArriveDuringAFetchShareTheNext() throws IOException {
    List<CallResult> first = tso(1);
    List<CallResult> second = tso(3);
    List<CallResult> third = tso(2);
    give(1, 10);
    assertEquals(List.of(), second);
    give(5, 20);
    assertEquals(List.of(10L, 22L, 24L), List.of(last(first), last(second), last(third)));
    for (int count : List.of(0, -1, TimestampWire.RUN_MAX + 1))
      assertInstanceOf(CallResult.Refused.class, tso(count).getFirst());
  }

  @Test
  void aFetchThatMissedItsDeadlineServesNoLaterRequest() throws IOException {
    List<CallResult> failed = tso(1);
    loop.elapse(2 * TsoQueue.DEADLINE_MILLIS);
    assertInstanceOf(CallResult.Undetermined.class, failed.getFirst());
    List<CallResult> later = tso(1);
    give(1, 10);
    give(1, 20);
    assertEquals(20, last(later));
    assertEquals(1, failed.size());
  }

  @Test
  void aSplitAtPdTakesEncodedKeysAndNamesTheRegionsThatBeginThere() {
    know(11);
    List<CallResult> split = begin("SplitRegions", new ProtoWriter().bytes(2, bound("p")).bytes(2, bound("g")));
    assertEquals(List.of(), split);
    know(12, 13);
    loop.elapse(100);
    assertArrayEquals(new long[]{12, 13}, ProtoMessage.of(response(split)).numbers(3));
    for (String key : List.of("a", "12345678", "more than two groups")) {
      assertEquals(List.of(), begin("SplitRegions", new ProtoWriter().bytes(2, bound(key))));
      assertInstanceOf(CallResult.Refused.class, begin("SplitRegions", new ProtoWriter().text(2, key)).getFirst());
    }
  }

  @Test
  void theCallsOfAStoreRefuseApiVersion2() {
    for (String name : List.of("SplitRegion", "UnsafeDestroyRange")) {
      ProtoWriter request = new ProtoWriter().message(1, new ProtoWriter().number(21, 2)).text(2, "a").text(3, "b");
      assertTrue(begin(name, request).getFirst().reason().contains("API version 2"));
    }
  }

  @Test
  void aSplitThatNeverHappensEnds() {
    know(11, 12, 13);
    List<CallResult> split = begin("SplitRegion", new ProtoWriter().text(3, "k"));
    loop.elapse(30_000);
    assertEquals(List.of(new CallResult.Undetermined("the split has not finished in time")), split);
  }

  @Test
  void aSplitDoesNotCountARegionThatBeganAtItsKeyBefore() {
    know(11, 12);
    assertEquals(1, ProtoMessage.of(call("SplitRegion", new ProtoWriter().text(3, "g"))).byteStrings(4).size());
    List<CallResult> split = begin("SplitRegion", new ProtoWriter().text(3, "g").text(3, "p"));
    loop.elapse(100);
    know(13);
    loop.elapse(100);
    assertEquals(List.of(12L, 13L), ProtoMessage.of(response(split)).messages(4, region -> region.number(1)));
  }

  @Test
  void splitsGoOnAfterAnExceptionAndAfterALostAnswer() {
    know(11, 12, 13);
    cutOff = true;
    assertThrows(IllegalStateException.class, () -> begin("SplitRegion", new ProtoWriter().text(3, "unanswered")));
    cutOff = false;
    loop.elapse(15_000);
    assertEquals(List.of(1, 1), splitSizes);
    List<CallResult> later = begin("SplitRegion", new ProtoWriter().text(3, "refused"));
    loop.elapse(15_000);
    assertEquals(List.of(new CallResult.Refused("no")), later);
  }

  @Test
  void waitingSplitsAreAskedForTogetherAndARefusalEndsOnlyItsOwnCall() {
    know(11);
    List<CallResult> first = begin("SplitRegion", new ProtoWriter().text(3, "g"));
    List<CallResult> refused = begin("SplitRegion", new ProtoWriter().text(3, "refused"));
    List<CallResult> last = begin("SplitRegion", new ProtoWriter().text(3, "p"));
    loop.elapse(100);
    assertEquals(List.of(1, 3, 1), splitSizes.subList(0, 3));
    know(12, 13);
    loop.elapse(100);
    assertEquals(12, ProtoMessage.of(response(first)).message(3).number(1));
    assertEquals(13, ProtoMessage.of(response(last)).message(3).number(1));
    assertEquals(List.of(new CallResult.Refused("no")), refused);
  }

  private Future<?> page(String uri) {
    return service.page(new PageRequest("GET", PdPages.API + uri, Buffer.buffer()));
  }

  private void assertPageHas(String uri, String part) {
    String page = page(uri).result().toString().replace('"', '\'');
    assertTrue(page.contains(part), page);
  }

  @Test
  void pagesHaveTheRegionsOfARangeOfAnyBytesWithTheirSizes() {
    know(11, 12);
    assertThrows(CallEnded.class, () -> page("stats/region"));
    know(13);
    String p = HexFormat.of().withPrefix("%").formatHex(bound("p"));
    assertPageHas("stats/region?start_key=&end_key=" + p,
        "'count':2,'empty_count':0,'storage_size':4,'storage_keys':57");
    assertPageHas("regions/key?limit=-1&key=" + p, "'count':1,'regions':[{'id':13");
    assertPageHas("regions/key?limit=2", "'count':2");
    assertPageHas("regions/store/4", "'count':1");
    assertPageHas("regions/store/4", "'approximate_size':5");
    assertPageHas("region/id/11", "'approximate_size':3,'approximate_keys':50");
    assertPageHas("stores", "[{'key':'zone','value':'z'}]},'status':{'capacity':'8.00GiB','available':'0.50GiB'");
    cutOff = true;
    assertTrue(page("stats/region").failed());
    assertPageHas("regions/store/1", "'count':2");
  }

  @Test
  void aListOfTooManyRegionsIsRefusedAndCanBeReadInParts() {
    int count = PdRegions.REGIONS_MAX + 1;
    List<RegionRoute> all = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      KeyRange range = new KeyRange(i == 0 ? new byte[0] : row("k" + (100_000 + i)),
          i + 1 == count ? new byte[0] : row("k" + (100_001 + i)));
      all.add(new RegionRoute(100 + i, range, RegionEpoch.FIRST, 2, List.of(1L, 2L, 3L)));
    }
    routes.put(all);
    for (String uri : List.of("regions", "regions/key?limit=-1"))
      assertThrows(CallEnded.class, () -> page(uri), uri);
    assertInstanceOf(CallResult.Refused.class, begin("ScanRegions", new ProtoWriter()).getFirst());
    assertPageHas("regions/key?limit=3", "'count':3");
    assertPageHas("region/id/" + (99 + count), "'end_key':''");
  }

  private Future<?> change(String page, String body) {
    return service.page(new PageRequest("POST", PdPages.API + "config/" + page, Buffer.buffer(body)));
  }

  @Test
  void aLargeChangeOfRulesIsReadInManyTurnsOfTheLoop() {
    String empty = "[" + "{\"group_id\":\"é\",\"rules\":[]},".repeat(8192);
    Future<?> deletes = change("placement-rule", empty + "{}]");
    Future<?> adds = change("placement-rule", empty + "{\"rules\":[{}]}]");
    loop.elapse(5);
    assertFalse(deletes.isComplete());
    loop.elapse(100);
    assertTrue(deletes.succeeded());
    assertTrue(((CallEnded) adds.cause()).result().reason().contains("placement policies"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      placement-rule | null                           | no rules
      placement-rule | [{"rules":[],"a":{"rules":1}}] | no rules
      placement-rule | [{"rules":[null]},{}]          | policies
      placement-rule | {"rules":{}}                   | policies
      placement-rule | [null]                         | policies
      placement-rule | ''                             | not JSON
      placement-rule | [] []                          | not JSON
      placement-rule | [] x                           | not JSON
      placement-rule | [}                             | not JSON
      rules/batch    | [{"action":"del","a":[1]}]     | no rules
      rules/batch    | [{"action":"del"},{}]          | TiFlash
      """)
  void oneFieldOfEachObjectTellsWhetherARuleIsAdded(String page, String body, String expected) {
    Future<?> answer = change(page, body);
    String text = answer.cause() instanceof CallEnded ended ? ended.result().reason() : (String) answer.result();
    assertTrue(text.contains(expected), text);
  }

  @Test
  void onlyTheDefaultResourceGroupExistsAndItCannotBeChanged() {
    ProtoMessage group = ProtoMessage.of(call("GetResourceGroup", new ProtoWriter().text(1, "default"))).message(2);
    assertEquals(0,
        call("ModifyResourceGroup", new ProtoWriter().message(1, new ProtoWriter().fieldsOf(group))).length);
    for (ProtoWriter change : List.of(new ProtoWriter().text(1, "other"), new ProtoWriter().text(3, ""),
        new ProtoWriter().number(5, 1))) {
      ProtoWriter request = new ProtoWriter().message(1,
          new ProtoWriter().fieldsOf(group).fieldsOf(change.toMessage()));
      assertTrue(ProtoMessage.of(call("AddResourceGroup", request)).message(1).text(1).contains("resource groups"));
    }
  }
}
