package io.vertikv.transfer.compare;

import static io.vertikv.transfer.copy.CannedServer.NIL;
import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.datatype.all.DataTypes;
import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.type.stream.StreamId;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ExtraData;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.load.KeySelection;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Comparisons with servers of other kinds: an old Redis, a Redis Cluster, and versions of RediSearch. */
class KeyComparisonTest {
  private static final List<Object> DEFINITION = List.of("key_type", "HASH", "prefixes", List.of("p:"));

  @AutoClose
  private final CannedServer source = redis("one");
  @AutoClose
  private final CannedServer target = redis("other");
  private final List<String> skipped = new ArrayList<>();
  private int rechecks;
  private int differencesMax = 100;

  /** An empty server that knows no optional command. */
  private static CannedServer redis(String id) {
    return new CannedServer().on("INFO", "").on("INFO server", "run_id:" + id + "\r\n").on("SCAN",
        List.of("0", List.of()));
  }

  private static void holdsString(CannedServer server, String value) {
    server.on("INFO keyspace", "db0:keys=1").on("SCAN", List.of("0", List.of("k"))).on("EXISTS", 1)
        .on("TYPE", "+string")
        .on("PTTL", -1).on("GETRANGE", value);
  }

  private static void becomesVertikv(CannedServer server) {
    server.on("INFO server", "vertikv_version:1\r\n").on("SELECT", "-ERR DB index is out of range");
  }

  private List<String> differences() throws IOException { return differences(source.listen(), target.listen()); }

  private List<String> differences(RedisServer one, RedisServer other) throws IOException {
    List<String> found = new ArrayList<>();
    KeySelection all = new KeySelection(List.of(), List.of(), List.of());
    KeyComparison.run(one, other, new KeyComparison.Rules(all, 30_000, rechecks, 0, differencesMax, Set.of()),
        new KeyComparison.Listener() {
          @Override
          public void differs(String difference) { found.add(difference); }

          @Override
          public void skipped(String what) { skipped.add(what); }
        });
    return found;
  }

  @Test
  void theTtlOfAnOldRedisIsComparedWithAnExpiryTime() throws IOException {
    holdsString(source, "v");
    holdsString(target, "v");
    source.on("PTTL", 3_600_000, 60_000);
    target.on("PEXPIRETIME", System.currentTimeMillis() + 3_600_000).on("MEMORY", NIL);
    assertEquals(List.of(), differences());
    assertTrue(differences().getFirst().contains("the expiry"));
  }

  @Test
  void aKeyThatCatchesUpOrVanishesIsNoDifference() throws IOException {
    holdsString(source, "new");
    holdsString(target, "old");
    target.on("GETRANGE", "old", "new");
    rechecks = 1;
    assertEquals(List.of(), differences());
    source.on("TYPE", "+none");
    target.on("TYPE", "+none");
    assertEquals(List.of(), differences());
  }

  @Test
  void aValueThatCannotBeComparedIsADifference() throws IOException {
    for (CannedServer side : List.of(source, target)) {
      holdsString(side, "v");
      side.on("TYPE", "+other", "+ReJSON-RL").on("DUMP", NIL);
    }
    assertEquals(List.of("db 0 \"k\": the type \"other\" cannot be compared"), differences());
    assertTrue(differences().getFirst().contains("the value cannot be compared"));
  }

  @Test
  void aClusterIsReadAtItsMastersAndHasOnlyOneDatabase() throws IOException {
    RedisServer cluster = source.listen();
    List<Object> master = List.of(cluster.host(), cluster.port());
    source.on("INFO cluster", "cluster_enabled:1").on("SELECT", "-ERR SELECT is not allowed in cluster mode")
        .on("CLUSTER SLOTS", List.of(List.of(0, 99, master)), List.of(List.of(0, 16_383, master)));
    target.on("INFO keyspace", "db1:keys=2").on("SELECT", "+OK").on("SCAN", List.of("7", List.of("a", "b")));
    differencesMax = 1;
    assertFails("slot 100 of the cluster", () -> differences(cluster, target.listen()));
    assertEquals(List.of("db 1 \"a\": only at the target; the source has no such database"),
        differences(cluster, target.listen()));
    source.on("SELECT", "-NOPERM no");
    assertFails(cluster + " answers: NOPERM no", () -> differences(cluster, target.listen()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"-MOVED 1 other", "-ASK 1 other"})
  void movingSlotsEndTheComparisonWithAdvice(String error) {
    holdsString(source, "v");
    source.on("SCAN", error);
    assertFails("Its slots are moving", this::differences);
  }

  @Test
  void twoNodesOfOneClusterAndAPortForClusterClientsAreRefused() {
    for (CannedServer side : List.of(source, target)) {
      becomesVertikv(side);
      side.on("INFO cluster", "cluster_enabled:1").on("CLUSTER NODES", "id host:1@2 master");
    }
    assertTrue(
        assertThrows(IllegalArgumentException.class, this::differences).getMessage().contains("the same server"));
    source.on("CLUSTER NODES", "-NOPERM no");
    target.on("INFO cluster", "vertikv_cluster_client_port:1");
    assertTrue(assertThrows(IllegalArgumentException.class, this::differences).getMessage().contains("ordinary port"));
  }

  @Test
  void indexesAreComparedByWhatAllVersionsOfRediSearchReport() throws IOException {
    source.on("FT._LIST", List.of("i")).on("FT.INFO", List.of("index_definition", DEFINITION, "attributes",
        List.of(List.of("identifier", "f", "attribute", "f", "type", "TEXT", "SORTABLE"), List.of())));
    target.on("FT._LIST", List.of("i")).on("FT.INFO",
        List.of("index_definition", DEFINITION, "fields", List.of(List.of("f", "type", "TEXT"), List.of("flag"))),
        List.of("index_name", "i"));
    assertEquals(List.of(), differences());
    assertEquals(List.of("index \"i\" of db 0: the definitions differ"), differences());
  }

  @Test
  void anIndexOfAVertikvEqualsTheSameOneOfARedis() throws IOException {
    source.on("FT._LIST", List.of("i")).on("FT.INFO", List.of("index_definition", DEFINITION, "attributes",
        List.of(List.of("identifier", "f", "attribute", "f", "type", "TEXT"))));
    becomesVertikv(target);
    target.on(CatalogCommands.READ,
        List.of(List.of(CatalogCommands.CREATE, "i", "ON", "HASH", "PREFIX", "1", "p:", "SCHEMA", "f", "TEXT")));
    for (ExtraData kind : ExtraData.ALL)
      if (kind != ExtraData.USERS) target.on(kind.keys().space().command("SCAN"), List.of(NIL, List.of()));
    assertEquals(List.of(), differences());
    assertEquals(List.of(), differences(target.listen(), source.listen()));
    assertEquals(Set.of("users, because Redis writes the same rules in other words"), Set.copyOf(skipped));
  }

  @Test
  void indexesAreSkippedOnlyIfTheUserMayNotReadThem() throws IOException {
    target.on("FT._LIST", "-NOPERM no", "-ERR other");
    assertEquals(List.of(), differences());
    assertEquals(List.of("search indexes, because a user may not read their definitions"), skipped);
    assertFails("answers: ERR other", this::differences);
  }

  @Test
  void aKeyThatChangesItsTypeWhileItIsReadDiffersAndOtherErrorsEndTheComparison() throws IOException {
    holdsString(source, "v");
    holdsString(target, "-WRONGTYPE no");
    assertEquals(List.of("db 0 \"k\": it changed while it was read"), differences());
    source.on("GETRANGE", "-WRONGTYPE no", "-NOPERM no");
    assertEquals(List.of("db 0 \"k\": it changed while it was read"), differences());
    assertFails("answers: NOPERM no", this::differences);
  }

  @Test
  void aServerWithoutSmismemberIsAskedForEachMember() throws IOException {
    for (CannedServer side : List.of(source, target)) {
      holdsString(side, "");
      side.on("TYPE", "+set").on("SCARD", 2).on("SISMEMBER", 1);
    }
    source.on("SSCAN k 0", List.of("5", List.of())).on("SSCAN k 5", List.of("0", List.of("a", "b")));
    assertEquals(List.of(), differences());
    target.on("SISMEMBER k b", 0);
    assertTrue(differences().getFirst().contains("\"b\""));
  }

  private static void holdsRawKeys(CannedServer server, String... keysAndValues) {
    becomesVertikv(server);
    for (ExtraData kind : ExtraData.ALL)
      if (kind != ExtraData.USERS) server.on(kind.keys().space().command("SCAN"), List.of(NIL, List.of()));
    server.on("ACL", List.of()).answering("RAW.SCAN", line -> {
      String[] words = line.split(" ", -1);
      boolean hasLetters = words[1].compareTo("a") <= 0 && (words[2].isEmpty() || words[2].compareTo("a") > 0);
      // As a cluster below version 11.
      if (line.endsWith("KEYSONLY")) return "-ERR syntax error";
      return List.of(NIL, hasLetters ? List.of(keysAndValues) : List.of());
    });
  }

  @Test
  void theTtlsOfRawKeysAreCompared() throws IOException {
    holdsRawKeys(source, "a", "v", "b", "v", "c", "v", "d", "v");
    holdsRawKeys(target, "a", "v", "b", "v", "c", "v", "d", "v");
    source.on("RAW.PTTL", -1, 5, 5, 9_000_000);
    target.on("RAW.PTTL", 5, -1, 9_000_000, 5);
    assertEquals(
        List.of("raw key \"a\": it has a TTL only at the target", "raw key \"b\": it has a TTL only at the source",
            "raw key \"c\": it expires later at the target", "raw key \"d\": it expires later at the source"),
        differences());
  }

  @Test
  void aRawKeyThatIsGoneAtTheRecheckIsNoDifference() throws IOException {
    holdsRawKeys(source, "a", "v");
    holdsRawKeys(target);
    source.on("RAW.PTTL", -1).on("RAW.SCAN a ", List.of(NIL, List.of()));
    target.on("RAW.PTTL", -2);
    assertEquals(List.of("raw key \"a\": only at the source"), differences());
    rechecks = 1;
    assertEquals(List.of(), differences());
  }

  @Test
  void rawKeysAreNamedWhenTheOtherSideIsARedisAlsoAtAnOldCluster() throws IOException {
    holdsRawKeys(source, "a", "v");
    assertTrue(differences().getFirst().startsWith("raw keys (\"a\"): only at the source;"));
    assertTrue(
        differences(target.listen(), source.listen()).getFirst().startsWith("raw keys (\"a\"): only at the target;"));
  }

  @ParameterizedTest
  @CsvSource({"10000, 1", "3, 3000000"})
  @Tag("slow")
  void manyOrLongSuspectsAreReportedBeforeTheScanEnds(int keys, int keyBytes) throws IOException {
    source.on("INFO keyspace", "db0:keys=1").on("TYPE", "+string").on("PTTL", -1).on("SCAN", "-ERR one page is enough")
        .on("SCAN 0", List.of("7", IntStream.range(0, keys).mapToObj(i -> i + "k".repeat(keyBytes)).toList()));
    target.on("TYPE", "+none").on("PTTL", -2);
    differencesMax = 1;
    assertEquals(1, differences().size());
    assertEquals(List.of(), target.heard("SCAN"));
  }

  private void bothHold(String type) {
    for (CannedServer side : List.of(source, target)) {
      holdsString(side, "");
      side.on("TYPE", "+" + type).on("ZCARD", 2).on("HLEN", 1).on("XLEN", 1);
    }
  }

  private void assertDiffers(String how) throws IOException {
    List<String> found = differences();
    assertTrue(found.size() == 1 && found.getFirst().contains(how), found::toString);
  }

  @Test
  void aSortedSetThatShrinksWhileItIsReadDiffers() throws IOException {
    bothHold("zset");
    source.on("ZRANGE", List.of("a", "1", "b", "2"));
    target.on("ZRANGE", List.of("a", "1"));
    assertDiffers("the member of rank 1");
  }

  @Test
  void anEmptyPageDoesNotEndTheScanOfAHash() throws IOException {
    bothHold("hash");
    source.on("HSCAN k 0", List.of("5", List.of())).on("HSCAN k 5", List.of("0", List.of("f", "v")));
    target.on("HMGET k f", List.of("w"));
    assertDiffers("the field \"f\"");
  }

  @Test
  void aDocumentThatBecomesAStringWhileItIsReadCannotBeCompared() throws IOException {
    bothHold("ReJSON-RL");
    String text = new String(RdbPayload.encode(new RdbValue.Text(new byte[1])), ISO_8859_1);
    for (CannedServer side : List.of(source, target)) side.on("DUMP", text);
    assertDiffers("it was replaced meanwhile");
  }

  private static String document(String json) {
    byte[] body = new ByteWriter().u8(5).sized(json.getBytes(ISO_8859_1)).u8(0).toByteArray();
    return new String(RdbPayload.encode(new RdbValue.OfModule(DataTypes.module("ReJSON-RL").id(), body)), ISO_8859_1);
  }

  @Test
  void documentsAreComparedByTheirValues() throws IOException {
    bothHold("ReJSON-RL");
    source.on("DUMP", document("[1]"));
    target.on("DUMP", document("[1]"), document("[2]"));
    assertEquals(List.of(), differences());
    assertDiffers("the values differ");
  }

  private static List<Object> stream(List<?> entries, Object... groups) {
    return List.of("entries", entries, "groups", List.of(groups));
  }

  private static List<Object> group(Object... pending) {
    return List.of("name", "g", "pel-count", 1, "consumers", List.of(), "pending", List.of(pending));
  }

  @Test
  void aGroupOrAPendingEntryThatOneStreamLacksIsNamed() throws IOException {
    bothHold("stream");
    source.on("XINFO", stream(List.of()), stream(List.of(), group()), stream(List.of(), group()));
    target.on("XINFO", stream(List.of(), group()), stream(List.of()),
        stream(List.of(), group(List.of("1-1", "c", 5, 1))));
    assertDiffers("the group \"g\" is only at the target");
    assertDiffers("the group \"g\" is only at the source");
    assertDiffers("a pending entry");
  }

  @Test
  void noPageFollowsTheGreatestIdOfAStream() throws IOException {
    bothHold("stream");
    for (CannedServer side : List.of(source, target))
      side.answering("XINFO", line -> stream(Collections.nCopies(
          Integer.parseInt(line.substring(line.lastIndexOf(' ') + 1)), List.of(StreamId.MAX.toString(), List.of()))));
    assertEquals(List.of(), differences());
  }

  @Test
  void rawKeysAreNotReadOnAfterTheLastDifferenceThatIsWanted() throws IOException {
    holdsRawKeys(source);
    holdsRawKeys(target);
    List<String> page = IntStream.range(1_000, 2_000).boxed().flatMap(i -> Stream.of("a" + i, "v")).toList();
    source.on("RAW.SCAN", List.of("b", page), "-ERR one page is enough").on("RAW.PTTL", -1);
    target.on("RAW.PTTL", -2);
    differencesMax = 1;
    assertDiffers("only at the source");
  }
}
