package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.node.SimSearch;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.index.SearchIndex;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Indexes in a simulated cluster that has no other clients. */
@Tag("slow")
class SearchRunTest {
  private static final long HOUR_MILLIS = 3_600_000;
  private static final WireReply OK = new WireReply.Text("OK");

  private final QuietCluster quiet = new QuietCluster(4);
  private final SimCluster cluster = quiet.cluster();

  @AfterEach
  void closeStores() { quiet.close(); }

  private long count(String query) {
    return WireReply.number(WireReply.items(quiet.ask(1, "FT.SEARCH i " + query + " NOCONTENT")).getFirst());
  }

  private void createAndFill(int keys) {
    quiet.ask(2, "FT.CREATE i SCHEMA c TAG");
    quiet.send(3, IntStream.range(0, keys).mapToObj(key -> "HSET k" + key + " c red").toList()).await();
    assertEquals(keys, count("*"));
  }

  private void assertNoIndex() {
    assertEquals(List.of(new WireReply.Failure("Unknown Index name")), quiet.send(1, List.of("FT.SEARCH i *")).await());
  }

  @Test
  void aNodeLearnsAtOnceThatAnotherHasSwappedFlushedOrDroppedItsIndex() {
    createAndFill(20);
    quiet.ask(2, "SWAPDB 0 1");
    assertNoIndex();
    createAndFill(5);
    quiet.ask(3, "SWAPDB 0 1");
    assertEquals(20, count("*"));
    quiet.ask(2, "FLUSHDB");
    assertNoIndex();
    createAndFill(3);
    quiet.ask(3, "FT.DROPINDEX i DD");
    assertNoIndex();
    assertEquals(new WireReply.Number(0), quiet.ask(1, "DBSIZE"));
  }

  @Test
  void anIndexWhoseCommitCannotBeReadIsClosedAndBuiltAgain() {
    createAndFill(20);
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    SimNode node = cluster.node(3);
    IndexSpec definition = node.store().front().search().indexes().getFirst().keys().spec();
    cluster.crash(node, false);
    try (SearchIndex files = node.indexes().commits().open(definition)) {
      files.commit(new byte[]{Byte.MAX_VALUE});
    }

    cluster.restart(node);

    quiet.runUntil(() -> !node.store().front().search().indexes().getFirst().builds());
    assertEquals(20, count("*"));
  }

  private void write(List<String> commands) { quiet.send(3, commands).await(); }

  @Test
  void everyNodeRanksAsOneNodeDoesAlsoAfterASplit() {
    quiet.ask(1, "FT.CREATE i SCHEMA t TEXT NOSTEM");
    write(List.of("HSET a t bread", "HSET b t bread,soup", "HSET c t soup,cheese", "HSET d t cheese", "HSET e t wine"));
    String query = "FT.SEARCH i bread|soup|cheese WITHSCORES NOCONTENT";
    List<WireReply> ranking = WireReply.items(quiet.ask(1, query));
    assertEquals("b c a d", IntStream.of(1, 3, 5, 7).mapToObj(at -> WireReply.text(ranking.get(at)))
        .collect(Collectors.joining(" ")));
    // Two of five texts have each word, and their mean length is 1.4.
    assertEquals(0.991340, Double.parseDouble(WireReply.text(ranking.getLast())), 1e-6);
    quiet.beginSplit(List.of(RedisKeys.header(0, new byte[]{'c'})));
    for (int node = 1; node <= QuietCluster.STORES; node++)
      assertEquals(ranking, WireReply.items(quiet.ask(node, query)));
  }

  @Test
  void aDeepPageComesFromAllStoresOrFromThatOfAHashTag() {
    for (String prefix : List.of("k", "{k}")) {
      quiet.ask(1, "FT.CREATE " + prefix + " PREFIX 1 " + prefix + " SCHEMA n NUMERIC t TEXT");
      write(IntStream.range(0, 30).mapToObj(n -> "HSET " + prefix + n + " n " + n + " t word").toList());
      for (int node = 1; node <= QuietCluster.STORES; node++) {
        WireReply fields = WireReply.items(quiet.ask(node, "FT.SEARCH " + prefix + " word RETURN 1 n LIMIT 25 1"))
            .get(2);
        assertEquals(List.of(new WireReply.Text("n"), new WireReply.Text("25")), WireReply.items(fields));
        assertEquals(new WireReply.Items(List.of(new WireReply.Number(30),
            WireReply.items(quiet.ask(node, "FT.AGGREGATE " + prefix + " * LOAD * SORTBY 1 @n MAX 26")).getLast())),
            quiet.ask(node, "FT.AGGREGATE " + prefix + " * LOAD * SORTBY 1 @n LIMIT 25 1"));
      }
    }
  }

  private List<WireReply> block(long store, String... commands) {
    return WireReply.items(quiet.send(store,
        Stream.of(Stream.of("MULTI"), Stream.of(commands), Stream.of("EXEC")).flatMap(each -> each).toList()).await()
        .getLast());
  }

  @Test
  void searchesAtAnotherNodeSeeNoStateBetweenTheDefinitionsOfABlockOrScript() {
    createAndFill(3);
    quiet.ask(1, "FT.CREATE j SCHEMA c TAG");
    quiet.ask(1, "FT.ALIASADD a i");
    for (List<String> change : List.of(List.of("MULTI", "FT.ALIASDEL a", "FT.ALIASADD a j", "EXEC"),
        List.of("MULTI", "FT.DROPINDEX j", "FT.CREATE j SCHEMA c TAG", "FT.ALIASADD a j", "EXEC"),
        List.of("MULTI", "FT.INFO a", "FT.ALIASDEL a", "FT.DROP i KEEPDOCS", "FT.CREATE i SCHEMA c TAG",
            "FT.ALIASADD a i", "EXEC"),
        List.of("EVAL redis.call('FT.ALIASDEL','a');return(redis.call('FT.ALIASADD','a','j')) 0"))) {
      for (int store = 1; store <= QuietCluster.STORES; store++) {
        QuietCluster.Pipeline changing = quiet.send(store, change);
        List<QuietCluster.Pipeline> searches = new ArrayList<>();
        for (; !changing.isAnswered(); quiet.passMicros(500))
          searches.add(quiet.send(store % QuietCluster.STORES + 1, List.of("FT.SEARCH a * LIMIT 0 0")));
        assertFalse(changing.await().toString().contains("Failure"), changing.await()::toString);
        for (QuietCluster.Pipeline search : searches)
          assertEquals(List.of(new WireReply.Items(List.of(new WireReply.Number(3)))), search.await(),
              change::toString);
      }
    }
  }

  @Test
  void definitionsTakeEffectInTheOrderOfTheirBlock() {
    String create = "FT.CREATE i SCHEMA c TAG";
    for (int store = 1; store <= QuietCluster.STORES; store++) {
      for (String removal : List.of("FLUSHDB", "FLUSHALL", "FT.DROPINDEX i")) {
        block(store, create, removal);
        assertNoIndex();
        createAndFill(3);
        assertEquals(OK, block(store, removal, create, "HSET k0 c red").get(1));
        assertEquals(removal.startsWith("FT.") ? 3 : 1, count("*"));
        quiet.ask(1, "FLUSHALL");
      }
      block(store, create, "SWAPDB 0 1");
      assertNoIndex();
      block(store, "SELECT 1", "FT.ALTER i SCHEMA ADD d TAG", "HSET k d new", "SWAPDB 0 1");
      assertEquals(1, count("@d:{new}"));
      assertEquals(List.of(new WireReply.Number(1), OK, new WireReply.Number(0), new WireReply.Number(0), OK),
          block(store, "DBSIZE", "FT.DROPINDEX i DD", "EXISTS k", "DBSIZE", create));
      assertEquals(0, count("*"));
      quiet.ask(1, "FLUSHALL");
    }
  }

  @Test
  void theIndexesOfAllDatabasesTogetherAreLimited() {
    List<String> creations = IntStream.range(0, SimSearch.INDEXES_MAX - 1)
        .mapToObj(each -> "FT.CREATE i" + each + " SCHEMA c TAG").toList();
    assertEquals(Collections.nCopies(creations.size(), OK), quiet.send(1, creations).await());
    quiet.pass(1000);
    WireReply full = new WireReply.Failure("ERR the heap of a node has room for 100 indexes in all databases together");
    for (int store = 1; store <= QuietCluster.STORES; store++)
      assertEquals(List.of(OK, OK, full, full, OK), quiet.send(store, List.of("SELECT 1", "FT.CREATE a SCHEMA c TAG",
          "FT.CREATE b SCHEMA c TAG", "FT._CREATEIFNX b SCHEMA c TAG", "FT.DROPINDEX a")).await());
    assertEquals(Collections.nCopies(4, OK),
        block(2, "FLUSHDB", "SELECT 1", "FT.CREATE a SCHEMA c TAG", "FT.CREATE b SCHEMA c TAG"));
  }

  @Test
  void aQueryThatOutwaitsABuildIsToldOfTheBuild() {
    createAndFill(20);
    cluster.nodes().forEach(node -> node.store().front().search().delayIndexers(60_000));
    quiet.ask(2, "FT.ALTER i SCHEMA ADD d TAG");
    for (int store = 1; store <= QuietCluster.STORES; store++)
      assertEquals(List.of(new WireReply.Failure("TRYAGAIN the index is being built (0 % at one node); see FT.INFO")),
          quiet.send(store, List.of("FT.SEARCH i *")).await());
    for (SimNode node : cluster.nodes()) {
      assertEquals(Map.of("TRYAGAIN", 1L), node.store().front().statistics().byErrorPrefix());
      assertEquals(Map.of("TRYAGAIN", 0L, "UNKNOWN", 0L), node.store().front().statistics().outageErrors());
      assertEquals(1, node.store().front().statistics().buildErrors());
    }
    assertEquals("# Errorstats\r\nerrorstat_TRYAGAIN:count=1\r\n", WireReply.text(quiet.ask(1, "INFO errorstats")));
  }

  private void shiftClocks(long millis) {
    cluster.trueTime().majorityIsWrong();
    cluster.nodes().forEach(node -> node.clock().set(millis));
    quiet.pass(QuietCluster.SETTLING_MILLIS);
  }

  @Test
  void aFieldThatSeemedExpiredIsFoundAgainWhenTheClocksAreCorrected() {
    quiet.ask(1, "FT.CREATE i SCHEMA c TAG");
    quiet.ask(1, "HSET k c red other 1");
    quiet.ask(1, "HEXPIRE k 1800 FIELDS 1 c");
    // No leader removes the field meanwhile.
    quiet.ask(1, "CLIENT PAUSE 60000 WRITE");
    shiftClocks(HOUR_MILLIS);
    assertEquals(0, count("@c:{red}"));

    shiftClocks(-HOUR_MILLIS);

    assertEquals(new WireReply.Text("red"), quiet.ask(1, "HGET k c"));
    assertEquals(1, count("@c:{red}"));
  }
}
