package io.vertikv.proof.chaos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.ChaosCluster;
import io.vertikv.proof.chaos.cluster.ChaosNode;
import io.vertikv.proof.chaos.load.LoadSession;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.NodeLogs;
import io.vertikv.proof.run.Poll;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.tools.Main;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;

/** What placement knows of three real nodes, as operators see it. */
@Tag("slow")
class PlacementTest {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

  @TempDir
  private Path folder;

  @Test
  @Timeout(480)
  void storesAndRegionsAreShownAndAStoreThatDiesIsDisconnectedAndComesBack() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, Main.class, folder,
        List.of("--sync", "always", "--gc-retention", "1m"))) {
      cluster.start();
      int place = cluster.awaitLeader();
      ChaosNode asked = cluster.node((place + 1) % 3);
      ChaosNode dying = cluster.node((place + 2) % 3);
      long dead = dying.storeId();

      // Placement moves to the leader of the only region, and knows no region for a moment after that.
      assertTrue(Poll.until(Duration.ofNanos(PATIENCE_NANOS), 100, () -> {
        try (AdminPort leader = cluster.node(cluster.awaitLeader()).admin()) {
          return leader.figure("vertikv_placement_regions") == 1;
        }
      }));
      await(asked, "stores", said -> states(said).equals(List.of("serving", "serving", "serving")));
      JsonObject regions = await(asked, "regions", said -> said.getJsonArray("regions").size() == 1);
      assertEquals(3, regions.getJsonArray("regions").getJsonObject(0).getJsonArray("peers").size());
      assertEquals("0-16383", regions.getJsonArray("regions").getJsonObject(0).getString("slots"));
      assertEquals(0, regions.getLong("gaps"));
      assertTrue(ctl(asked, "stores").contains("serving"));
      assertTrue(ctl(asked, "regions", "--key", "user:1").contains("replica-repair: nothing-to-do"));
      // Merges begin when the new cluster's version has risen, and the counts of reasons go on showing the pause before that.
      await(asked, "schedulers",
          said -> said.getJsonArray("schedulers").stream().allMatch(each -> ((JsonObject) each).getBoolean("runs")));
      assertEquals(List.of(), pausedSchedulers(asked));
      assertEquals("done\n", ctl(asked, "schedulers", "pause", "merge"));
      assertEquals(List.of("merge"), pausedSchedulers(asked));
      assertTrue(ctl(asked, "operators").startsWith("operator"));

      assertEquals("done\n", ctl(asked, "config", "set", "disconnected-after-millis", "12000"));
      assertEquals("done\n", ctl(asked, "stores", "labels", Long.toString(dead), "zone=b"));
      assertTrue(ctl(asked, "config", "set", "replicas", "99").contains("replicas must be from 1 to 9"));
      assertTrue(ctl(asked, "stores", "remove", Long.toString(dead)).contains("--yes"));
      assertTrue(ctl(asked, "stores", "remove", Long.toString(dead), "--yes").contains("2 stores for 3 replicas"));
      assertEquals("done\n", ctl(asked, "barriers", "set", "backup", "--minutes", "5"));
      assertTrue(ctl(asked, "barriers").contains("backup"));
      assertEquals("done\n", ctl(asked, "barriers", "remove", "backup"));
      assertTrue(ctl(asked, "barriers", "remove", "backup").contains("no barrier backup"));
      assertTrue(ctl(asked, "timestamp", "446676598783999999").contains("number 262143"));
      try (AdminPort admin = asked.admin()) {
        assertEquals(7, new JsonObject(admin.page("/placement/timestamp?ts=262151")).getLong("logical"));
      }

      dying.kill();
      await(asked, "stores", said -> state(said, dead).equals("disconnected"));
      dying.start();
      dying.awaitReady();
      JsonObject back = await(asked, "stores", said -> state(said, dead).equals("serving"));
      assertEquals("b", of(back, dead).getJsonObject("labels").getString("zone"));
      assertEquals(0, new JsonObject(ctl(asked, "operators", "--json")).getJsonArray("history").size());
      answersAreWholeUnderANewLeader(cluster, asked);
    }
  }

  private static List<String> pausedSchedulers(ChaosNode asked) {
    return Pattern.compile("(?m)^(\\S+) +paused ").matcher(ctl(asked, "schedulers")).results().map(row -> row.group(1))
        .toList();
  }

  private static void answersAreWholeUnderANewLeader(ChaosCluster cluster, ChaosNode asked) throws Exception {
    for (String key : List.of("--key=a", "--hot=read")) {
      ctl(asked, "transfer-leader", Long.toString(cluster.node((cluster.awaitLeader() + 1) % 3).storeId()));
      String said = ctl(asked, "regions", key);
      assertTrue(said.contains("0-16383"), said);
    }
  }

  /** Of the region and of the placement group. */
  @Test
  @Timeout(480)
  void theReplicaOfADeadStoreIsReplacedByASpareOneWhichCanLeadAndTheOtherWayRound() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 3, 1, Main.class, folder, List.of("--sync", "always"))) {
      cluster.start();
      int place = cluster.awaitLeader();
      ChaosNode asked = cluster.node(place);
      ChaosNode dying = cluster.node((place + 2) % 3);
      long dead = dying.storeId();
      awaitReady(cluster.node(3));
      set(asked, "before");
      await(asked, "stores", said -> states(said).equals(List.of("serving", "serving", "serving", "serving")));
      try (Jedis withoutReplica = new Jedis("127.0.0.1", cluster.node(3).redisPort(), 60_000)) {
        String info = withoutReplica.info();
        assertTrue(info.contains("db0:keys=1,"), info);
      }
      ctl(asked, "config", "set", "disconnected-after-millis", "12000");
      ctl(asked, "config", "set", "down-after-millis", "13000");
      NodeLogs.assertClusterIsClean(folder);
      dying.kill();
      JsonObject region = await(asked, "regions", said -> stores(said).size() == 3 && !stores(said).contains(dead))
          .getJsonArray("regions").getJsonObject(0);
      String operators = ctl(asked, "operators");
      assertTrue(operators.contains("store " + dead + " DOWN") && operators.contains("succeeded"), operators);
      long spare = stores(region).stream().filter(store -> store > 3).findFirst().orElseThrow();
      set(asked, "meanwhile");
      awaitPlacing(asked, voters -> voters.contains(spare) && !voters.contains(dead));
      for (long store : stores(region))
        if (store != spare && store != region.getLong("leaderStore"))
          ctl(asked, "stores", "drain", Long.toString(store));
      ctl(asked, "stores", "drain", region.getLong("leaderStore").toString());
      await(asked, "regions", said -> leads(said) == spare);
      set(asked, "after");

      dying.start();
      dying.awaitReady();
      await(asked, "stores", said -> state(said, dead).equals("serving"));
      assertEquals("done\n", ctl(asked, "schedulers", "pause", "evict-leaders"));
      cluster.node(3).kill();
      await(asked, "regions", said -> stores(said).size() == 3 && stores(said).contains(dead));
      set(asked, "on the store that had lost its replica");
      awaitPlacing(asked, voters -> voters.contains(dead) && !voters.contains(spare));
      NodeLogs.assertClusterLogsNoRecord(folder);
    }
  }

  @Test
  @Timeout(480)
  void aGatewayServesWithoutReplicasAndRulesPlaceTheirKeys() throws Exception {
    try (ChaosCluster cluster = ChaosCluster.of(Shape.BARE, 2, 1, Main.class, folder, List.of())) {
      ChaosNode first = cluster.node(0);
      ChaosNode gateway = cluster.node(2);
      first.configure("--store-labels", "zone=a");
      cluster.node(1).configure("--store-labels", "zone=b");
      gateway.configure("--roles", "gateway");
      cluster.start();
      awaitReady(gateway);
      long inZoneA = first.storeId();
      long id = await(gateway, "stores", said -> states(said).size() == 3).getJsonArray("stores").getJsonObject(2)
          .getLong("store");
      assertTrue(ctl(gateway, "stores").contains("serving, gateway"));
      assertEquals("done\n", ctl(gateway, "config", "set", "replicas", "3"));
      assertTrue(ctl(gateway, "rules", "set", "r", "--all").contains("needs 3 stores, and only 2"));
      assertTrue(ctl(first, "add-peer", Long.toString(id)).contains("is a gateway"));
      assertEquals("done\n", ctl(gateway, "rules", "set", "users", "--prefix", "user/", "--replicas", "2", "--leader",
          "zone=a", "--force"));
      assertTrue(ctl(gateway, "rules", "set", "cache", "--tag", "c", "--replicas", "1", "--on", "zone=b", "--force")
          .startsWith("done\nwarning: A change of the placement rules has lowered the number of replicas"));
      assertTrue(ctl(gateway, "config", "set", "replica-removal-delay-millis", "0").startsWith("done\n"));
      await(gateway, "rules", said -> said.getJsonArray("rules").stream()
          .allMatch(rule -> ((JsonObject) rule).getString("state").equals("met")));
      assertTrue(ctl(gateway, "rules").contains("raw prefix \"user/\""));
      String ofCache = ctl(gateway, "regions", "--key", "{c}1", "--json");
      assertTrue(ofCache.startsWith("{"), ofCache);
      JsonObject cache = new JsonObject(ofCache);
      assertEquals(1, cache.getJsonArray("peers").size());
      assertNotEquals(inZoneA, cache.getLong("leaderStore"));
      servesEveryKindOfCommand(gateway, first);
      assertEquals(0, of(await(gateway, "stores", said -> true), id).getLong("regions"));
      try (AdminPort admin = first.admin()) {
        JsonObject placing = new JsonObject(admin.page("/cluster")).getJsonArray("groups").getJsonObject(0);
        assertEquals(2, placing.getJsonArray("members").size());
      }
      NodeLogs.assertClusterIsClean(folder);

      first.kill();
      first.configure("--roles", "gateway");
      first.start();
      assertNotEquals(0, first.awaitEnd());
      assertTrue(Files.readString(first.output()).contains("cannot become a gateway"));
    }
  }

  private static void servesEveryKindOfCommand(ChaosNode gateway, ChaosNode other) throws Exception {
    try (Jedis here = new Jedis("127.0.0.1", gateway.redisPort(), 60_000);
        Jedis there = new Jedis("127.0.0.1", other.redisPort(), 60_000)) {
      redis.clients.jedis.Transaction both = here.multi();
      both.set("{c}1", "1");
      both.set("a", "2");
      assertEquals(List.of("OK", "OK"), both.exec());
      assertEquals("2", here.eval("redis.call('incr', KEYS[1]) return redis.call('get', KEYS[2])", 2, "{c}1", "a"));
      here.sendCommand(() -> "RAW.MSET".getBytes(StandardCharsets.US_ASCII), "a", "1", "user/1", "2", "z", "3");
      assertEquals(2, here.dbSize());
      CompletableFuture<List<String>> popped = CompletableFuture.supplyAsync(() -> here.blpop(30, "queue"));
      there.rpush("queue", "job");
      assertEquals(List.of("queue", "job"), popped.get());
      assertEquals("OK", here.aclSetUser("reader", "on", ">secret", "+get", "~*"));
      assertTrue(there.aclUsers().contains("reader"));
      here.subscribe(new redis.clients.jedis.JedisPubSub() {
        @Override
        public void onSubscribe(String channel, int count) { there.publish(channel, "news"); }

        @Override
        public void onMessage(String channel, String message) { unsubscribe(); }
      }, "channel");
      assertEquals("OK", here.flushAll());
      assertEquals(0, there.dbSize());
    }
  }

  /** It holds nothing, and serves all the same. */
  private static void awaitReady(ChaosNode joined) throws Exception {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    String said = "";
    try (AdminPort admin = joined.admin()) {
      while (System.nanoTime() - untilNanos < 0) {
        said = admin.page("/readyz");
        if (said.startsWith("ready")) return;
        TimeUnit.MILLISECONDS.sleep(100);
      }
    }
    throw new AssertionError("the node that has joined: " + said);
  }

  /** Until those stores vote in the placement group. */
  private static void awaitPlacing(ChaosNode node, Predicate<List<Long>> reached) throws Exception {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    List<Long> voters = List.of();
    try (AdminPort admin = node.admin()) {
      while (System.nanoTime() - untilNanos < 0) {
        JsonObject group = new JsonObject(admin.page("/cluster")).getJsonArray("groups").getJsonObject(0);
        voters = group.getJsonArray("members").stream().map(each -> (JsonObject) each)
            .filter(each -> each.getBoolean("votes")).map(each -> each.getLong("store")).toList();
        if (voters.size() == 3 && reached.test(voters)) return;
        TimeUnit.MILLISECONDS.sleep(100);
      }
    }
    throw new AssertionError("the placement group is on stores " + voters);
  }

  private static void set(ChaosNode node, String value) throws IOException {
    try (LoadSession session = RespSession.within(20_000, Credentials.NONE).open(node.redisPort())) {
      assertEquals(List.of(new WireReply.Text("OK")), session.ask(List.of(List.of("SET", "key", value))));
    }
  }

  private static JsonObject first(JsonObject said) {
    return said.containsKey("peers") ? said : said.getJsonArray("regions").getJsonObject(0);
  }

  private static long leads(JsonObject said) {
    return said.getJsonArray("regions").isEmpty() ? 0 : first(said).getLong("leaderStore");
  }

  /** Where voters are, when there are only voters. */
  private static List<Long> stores(JsonObject said) {
    if (!said.containsKey("peers") && said.getJsonArray("regions").isEmpty()) return List.of();
    List<JsonObject> peers = first(said).getJsonArray("peers").stream().map(each -> (JsonObject) each).toList();
    boolean settled = peers.stream().allMatch(peer -> peer.getString("role").equals("voter"));
    return settled ? peers.stream().map(peer -> peer.getLong("store")).toList() : List.of();
  }

  private static JsonObject await(ChaosNode node, String what, Predicate<JsonObject> reached) {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    String said = "";
    while (System.nanoTime() - untilNanos < 0) {
      said = ctl(node, what, "--json");
      if (said.startsWith("{") && reached.test(new JsonObject(said))) return new JsonObject(said);
      Thread.onSpinWait();
    }
    throw new AssertionError(what + ": " + said);
  }

  private static List<String> states(JsonObject said) {
    return said.getJsonArray("stores").stream().map(each -> ((JsonObject) each).getString("state")).toList();
  }

  private static String state(JsonObject said, long store) { return of(said, store).getString("state"); }

  private static JsonObject of(JsonObject said, long store) {
    JsonArray stores = said.getJsonArray("stores");
    for (int i = 0; i < stores.size(); i++)
      if (stores.getJsonObject(i).getLong("store") == store) return stores.getJsonObject(i);
    return new JsonObject().put("state", "absent");
  }

  private static String ctl(ChaosNode node, String... words) {
    StringWriter said = new StringWriter();
    PrintWriter to = new PrintWriter(said, true);
    CommandLine commands = new CommandLine(new CtlCommand()).setOut(to).setErr(to);
    String[] all = new String[words.length + 2];
    System.arraycopy(words, 0, all, 0, words.length);
    all[words.length] = "--admin";
    all[words.length + 1] = node.adminAddress();
    commands.execute(all);
    return said.toString();
  }
}
