package io.vertikv.proof.insight;

import static io.vertikv.proof.insight.ConsoleData.column;
import static io.vertikv.proof.insight.ConsoleData.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.run.Shape;
import io.vertikv.server.admin.NodeQuestions;
import io.vertikv.tools.Main;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertx.core.json.JsonObject;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;

/** The console's data and {@code ctl members} at one of three nodes, while the two others fail. */
@Tag("slow")
class InsightClusterTest {
  private ChaosCluster cluster;
  private ConsoleData data;

  @Test
  @Timeout(300)
  void oneNodeShowsAllOfThemAlsoWithoutAQuorum(@TempDir Path folder) throws Exception {
    try (ChaosCluster started = ChaosCluster.of(Shape.BARE, 3, Main.class, folder, List.of("--sync", "never"));
        HttpClient http = HttpClient.newHttpClient()) {
      cluster = started;
      cluster.start();
      data = new ConsoleData(http, cluster.node(0).adminAddress(), "default");
      until(() -> ctl(0, "split", "--even", "4"), "done\n"::equals);
      showsTheClientsOfOtherNodes();
      everyNodeKnowsHowFarAllReplicasAre();
      explainsWhereTheLeadersAre();
      movesOneLeader();
      namesAStoreThatIsLost();
      keepsTheLastStateWithoutAQuorum();
    }
  }

  private void showsTheClientsOfOtherNodes() throws Exception {
    try (Jedis redis = new Jedis("127.0.0.1", cluster.node(2).redisPort(), 30_000)) {
      redis.clientSetname("elsewhere");
      redis.configSet("slowlog-log-slower-than", "0");
      until(() -> {
        for (int i = 0; i < 5; i++) redis.incr("hot");
        return data.page("heat");
      }, page -> column(page, "hotKeys", "key").equals(List.of("hot")));
      data.await("clients", page -> column(page, "clients", "name").contains("elsewhere"));
      data.await("slowlog", page -> column(page, "entries", "name").contains("elsewhere"));
    }
  }

  private void everyNodeKnowsHowFarAllReplicasAre() throws Exception {
    for (int node = 0; node < 3; node++) {
      int asked = node;
      until(() -> new JsonObject(ctl(asked, "members", "--json")),
          status -> behind(status).equals(Collections.nCopies(15, "0")));
    }
    JsonObject two = new JsonObject(ctl(1, "members", "--json", "--limit", "2"));
    assertEquals(List.of(2, true), List.of(two.getJsonArray("groups").size(), two.getBoolean("more")));
    assertEquals(List.of("data"),
        column(new JsonObject(ctl(1, "members", "--json", "--group", "2")), "groups", "name"));
    assertTrue(ctl(1, "members", "--group", "999").contains("no node that answered has a replica of group 999"));
  }

  private static List<String> behind(JsonObject status) {
    return NodeQuestions.objects(status, "groups").stream()
        .flatMap(group -> column(group, "members", "behind").stream()).toList();
  }

  private void explainsWhereTheLeadersAre() throws Exception {
    until(() -> ctl(0, "stores"), table -> table.contains("Leaders are gathered on store ")
        && table.contains("Its successor is store ") && table.contains("4 + placement"));
    JsonObject status = new JsonObject(ctl(1, "status"));
    JsonObject layout = status.getJsonObject("layout");
    assertEquals("gathered", layout.getString("leaders"));
    assertTrue(layout.getLong("successor").longValue() != layout.getLong("store"));
    assertTrue(status.getJsonArray("warnings").isEmpty(), status::encode);
    data.await("stores", page -> page.encode().contains("Leaders are gathered on store " + layout.getLong("store")));
    cluster.spreadLeaders();
    until(() -> ctl(0, "stores"), table -> table.contains("Leaders are spread, because gather-leaders is 0."));
    ctl(0, "config", "set", "gather-leaders", "1");
  }

  private void movesOneLeader() throws Exception {
    ctl(0, "schedulers", "pause", "balance-leaders");
    long to = data.page("regions?id=2").getJsonArray("regions").getJsonObject(0).getLong("leaderStore") % 3 + 1;
    until(() -> data.send("POST", "/placement/regions/transfer?id=2&store=" + to).body(),
        body -> body.contains("true"));
    data.await("operators", page -> column(page, "recent", "what").contains("Move the leader to store " + to));
    assertEquals(409, until(() -> data.send("POST", "/placement/regions/transfer?id=2&store=9").statusCode(),
        status -> status != 503));
  }

  private void namesAStoreThatIsLost() throws Exception {
    String lost = new JsonObject(ctl(2, "status")).getLong("store").toString();
    cluster.node(2).kill();
    JsonObject overview = data.await("overview", page -> column(page, "findings", "id").contains("store-unreachable"));
    assertEquals(List.of(lost), column(overview, "missing", "store"));
    assertTrue(ctl(0, "members").contains("store " + lost + " is not connected"));
  }

  private void keepsTheLastStateWithoutAQuorum() throws Exception {
    data.await("regions", page -> page.getBoolean("complete") && page.getInteger("total") == 4);
    cluster.node(1).kill();
    data.await("overview", page -> column(page, "findings", "id").contains("no-quorum"));
    JsonObject regions = data.await("regions?health=leaderless",
        page -> page.getInteger("matching") == 4 && page.getJsonObject("placement").getBoolean("stale"));
    assertNotNull(regions.getJsonObject("placement").getLong("ageMillis"));
    assertTrue(data.page("heat").getJsonArray("columnKeys").encode().contains("\"hot\""),
        "the load of a lost node is remembered");
    for (String page : List.of("history", "stores", "slowlog", "clients", "backups"))
      data.await(page, json -> json.getJsonArray("missing").size() == 2);
    until(() -> behind(new JsonObject(ctl(0, "members", "--json"))), all -> Collections.frequency(all, "0") == 5);
  }

  private String ctl(int node, String... words) {
    StringWriter said = new StringWriter();
    PrintWriter to = new PrintWriter(said, true);
    new CommandLine(new CtlCommand()).setOut(to).setErr(to)
        .execute(Stream.concat(Stream.of(words), Stream.of("--admin", cluster.node(node).adminAddress()))
            .toArray(String[]::new));
    return said.toString();
  }
}
