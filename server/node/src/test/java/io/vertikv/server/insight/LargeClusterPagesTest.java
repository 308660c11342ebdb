package io.vertikv.server.insight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.ClusterState;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.StoreAddresses;
import io.vertikv.placement.driver.PlacementDriver;
import io.vertikv.placement.report.Leadership;
import io.vertikv.placement.report.PeerHealth;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionDescriptor;
import io.vertikv.placement.report.RegionFlow;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.placement.report.RegionReport;
import io.vertikv.placement.report.RegionSize;
import io.vertikv.placement.report.StoreReport;
import io.vertikv.placement.report.Traffic;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.placement.topology.RegionSlots;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.server.admin.PageQuery;
import io.vertikv.server.admin.PlacementJson;
import io.vertikv.server.admin.PlacementQuestion;
import io.vertikv.server.admin.RegionSum;
import io.vertikv.server.metrics.PlacementReadings;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.region.RegionEpoch;
import io.vertx.core.Future;
import io.vertx.core.json.JsonObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The lists of regions and the console's pages, with a real placement driver of a hundred stores behind them. */
class LargeClusterPagesTest {
  private static final int STORES = 100;
  private static final int REGIONS_PER_SLOT = 4;

  private final MadeCluster nodes = new MadeCluster(0);
  private PlacementDriver driver;
  private long now;
  private int rowsSent;

  /** Region i + 1 has replicas on three stores in a row from store 1 + i % 100, and the first of them leads. */
  private void start(int regions) {
    ClusterState state = ClusterState.PAUSED;
    for (long id = 1; id <= STORES; id++)
      state = state.apply(new ClusterCommand.PutStore(id, new StoreAddresses("h" + id, "", ""), StoreLabels.NONE))
          .state();
    driver = new PlacementDriver(state, RegionSlots.NONE, new SplittableRandom(1), now);
    for (int i = 0; i < regions; i++) {
      List<RegionPeer> peers = new ArrayList<>();
      for (int p = 0; p < 3; p++) peers.add(new RegionPeer(1 + 3L * i + p, 1 + (i + p) % STORES, PeerRole.VOTER));
      RegionDescriptor region = new RegionDescriptor(i + 1, edge(i, regions), edge(i + 1, regions), RegionEpoch.FIRST,
          new RegionPeers(peers));
      RegionFlow flow = i == regions - 7
          ? new RegionFlow(new Traffic(9_000, 0), Traffic.NONE, 10_000, List.of())
          : RegionFlow.NONE;
      driver.heard(new RegionReport(region, new Leadership(peers.getFirst().id(), 1), new RegionSize(100, 2), flow,
          PeerHealth.GOOD), now);
    }
    nodes.regionPages = this::list;
  }

  private static Bytes edge(int i, int regions) {
    if (i == 0 || i == regions) return Bytes.EMPTY;
    byte[] slot = RedisKeys.slot(0, i / REGIONS_PER_SLOT).start();
    return Bytes.of(Arrays.copyOf(slot, slot.length + i % REGIONS_PER_SLOT));
  }

  private JsonObject list(Map<String, String> parameters) {
    JsonObject page = PlacementJson.regions(new PlacementQuestion(false, "regions", parameters), driver.overview(now))
        .orElseThrow();
    rowsSent += page.getJsonArray("regions").size();
    return page;
  }

  private JsonObject console(String... parameters) {
    Map<String, String> given = new HashMap<>();
    for (int i = 0; i < parameters.length; i += 2) given.put(parameters[i], parameters[i + 1]);
    PageQuery query = new PageQuery(given);
    return RegionsPage.of(nodes.sight(then -> nodes.placement.all(RegionsPage.selection(query), then)), query);
  }

  private static List<Long> ids(JsonObject page) {
    return NodeQuestions.objects(page, "regions").stream().map(row -> row.getLong("region")).toList();
  }

  private void loseStoresOneAndTwo() {
    nodes.lose(1);
    nodes.lose(2);
    now += 30_000;
    for (int store = 3; store <= STORES; store++)
      driver.heard(new StoreReport(store, new StoreReport.Disk(0, 0, 0), 0, 0, StoreReport.Condition.GOOD), now);
    driver.tick(_ -> false, now);
  }

  @ParameterizedTest
  @CsvSource({"2000, 1", "20000, 2"})
  void placementAddsUpARangeWithoutListingIt(int regions, int answers) {
    start(regions);
    KeyRange inner = new KeyRange(edge(5, regions).array(), edge(regions - 5, regions).array());
    RegionSum expected = new RegionSum(regions - 10, 0, regions - 10, 100L * (regions - 10), 2L * (regions - 10));
    List<JsonObject> pages = new ArrayList<>();
    assertEquals(expected, RegionSum.fetch(inner, regions - 10, parameters -> {
      pages.add(PlacementJson.regions(new PlacementQuestion(false, "regions", parameters), driver.overview(now))
          .orElseThrow());
      return Future.succeededFuture(pages.getLast());
    }).result());
    assertEquals(answers, pages.size());
    assertTrue(pages.toString().length() < 300);
  }

  @ParameterizedTest
  @ValueSource(ints = {2_000, 20_000})
  void theMetricsCountTheRegionsWithoutAMajorityAndVisitFewRegions(int regions) {
    start(regions);
    loseStoresOneAndTwo();
    long visits = driver.overview(now).regionVisits();
    PlacementReadings readings = PlacementReadings.of(driver.overview(now));
    assertEquals(regions / 50, readings.leaderless());
    assertEquals(0, readings.gaps());
    assertTrue(driver.overview(now).regionVisits() - visits < 300);
    driver = new PlacementDriver(driver.overview(now).record(), RegionSlots.NONE, new SplittableRandom(1), now);
    assertEquals(1, PlacementReadings.of(driver.overview(now)).gaps());
  }

  @Test
  void aSumWithoutSomeRegionsIsNotKnown() {
    assertEquals(List.of(true, false, false),
        Stream.of(new RegionSum(100, 1, 99, 99, 99), new RegionSum(100, 2, 98, 98, 98), RegionSum.NONE)
            .map(RegionSum::isKnown).toList());
    start(2_000);
    driver = new PlacementDriver(driver.overview(now).record(), RegionSlots.NONE, new SplittableRandom(1), now);
    assertNull(RegionTotals.of(list(Map.of())).keys());
  }

  @Test
  void theListOfAnOlderLeaderIsAddedUpAndAMissingAnswerGivesNoSum() {
    start(2_000);
    KeyRange range = new KeyRange(edge(5, 2_000).array(), edge(1_505, 2_000).array());
    assertEquals(new RegionSum(1_500, 0, 1_500, 150_000, 3_000), RegionSum.fetch(range, 1_500,
        asked -> Future.succeededFuture(list(Map.of("from", asked.get("from"), "limit", asked.get("limit")))))
        .result());
    rowsSent = 0;
    assertEquals(RegionSum.NONE, RegionSum.fetch(range, 1_500,
        asked -> Future.succeededFuture(rowsSent == 0 ? list(Map.of("from", asked.get("from"))) : new JsonObject()))
        .result());
  }

  @ParameterizedTest
  @ValueSource(ints = {2_000, 20_000})
  void theOverviewAndSearchesCostTheSameAtAnySize(int regions) {
    start(regions);
    nodes.placement.keepRecent();
    loseStoresOneAndTwo();
    long visits = driver.overview(now).regionVisits();
    rowsSent = 0;
    nodes.loop.pass(60_000);
    nodes.placement.keepRecent();
    JsonObject totals = OverviewPage.of(nodes.sight()).getJsonObject("totals");
    assertEquals(List.of((long) regions, 100L * regions, 2L * regions, regions / 50L),
        Stream.of("regions", "bytes", "keys", "leaderless").map(totals::getLong).toList());
    assertEquals(List.of(1_999L), ids(console("id", "1999")));
    assertEquals(List.of(), ids(console("id", "999999")));
    assertEquals(List.of((long) regions), ids(console("key", "a")));
    assertEquals(List.of(169L, 170L, 171L, 172L), ids(console("slot", "42")));
    assertEquals(13, rowsSent, 3);
    assertTrue(driver.overview(now).regionVisits() - visits < 300);
    assertEquals(regions - 6, ids(console("sort", "load", "order", "desc")).getFirst());
    assertEquals(List.of(regions / 25, regions / 100, 3 * regions / 100),
        Stream.of(console("health", "unwell"), console("leader", "5"), console("store", "5"))
            .map(page -> page.getInteger("matching")).toList());
  }

  @Test
  void aTableThatIsCutSaysWhereItGoesOn() {
    start(12_000);
    JsonObject first = console();
    assertEquals(List.of(12_000, PlacementCopy.REGIONS_MAX, true),
        Stream.of("total", "matching", "cut").map(first::getValue).toList());
    JsonObject rest = console("from", first.getString("next"));
    assertEquals(List.of(2_000, false, 10_001L),
        List.of(rest.getValue("matching"), rest.getValue("cut"), ids(rest).getFirst()));
    assertThrows(IllegalArgumentException.class, () -> console("from", "x"));
    nodes.led = false;
    assertEquals(List.of(12_000, PlacementCopy.REGIONS_MAX),
        Stream.of("total", "matching").map(console()::getValue).toList());
  }

  @Test
  void aSmallClusterIsCopiedWhole() {
    start(600);
    JsonObject page = console("sort", "id", "order", "desc");
    assertEquals(List.of(600, true, 600L),
        List.of(page.getValue("matching"), page.getValue("complete"), ids(page).getFirst()));
  }

  @ParameterizedTest
  @CsvSource({"to, '', 1200", "store, 7, 36", "leader, 7, 12", "health, unwell, 48", "health, leaderless, 24",
      "state, joint, 0",
      "state, lost-store, 48"})
  void everyListCanBeReadToItsEnd(String name, String value, int count) {
    start(1_200);
    now += PlacementSetting.DOWN_AFTER_MILLIS.standard();
    loseStoresOneAndTwo();
    List<Long> all = new ArrayList<>();
    for (String from = ""; from != null;) {
      JsonObject page = list(Map.of(name, value, "limit", "12", "from", from));
      all.addAll(ids(page));
      from = page.getString("next");
      assertEquals(from != null, page.getBoolean("more"));
    }
    assertEquals(List.of(count, count), List.of(all.size(), Set.copyOf(all).size()));
    assertThrows(IllegalArgumentException.class, () -> list(Map.of(name, value, "from", "-1")));
  }
}
