package io.vertikv.resp.session.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.resp.admin.AdminCommands;
import io.vertikv.resp.admin.ServerCommands;
import io.vertikv.resp.database.SwapMigration;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.resp.node.FrontPorts;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.server.TestFacts;
import io.vertikv.resp.server.Wire;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SplitKeyspace;
import io.vertikv.resp.session.TickingLoop;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.resp.session.dispatch.FrontEnds;
import io.vertikv.resp.table.ConnectionCommands;
import io.vertikv.resp.table.TransactionCommands;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.coordinate.Coordinator;
import io.vertikv.txn.coordinate.ReadTimestamps;
import io.vertikv.txn.coordinate.TransactionCounters;
import io.vertikv.txn.fanout.FanOut;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.route.cache.RouteCache;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands on the whole key space while that is several regions, and becomes more. */
class KeyspaceWalkTest {
  private final TickingLoop loop = new TickingLoop();
  private RouteCache routes;
  private boolean parallelFlush = true;
  private final FrontEnd frontEnd = frontEnd();
  private final SplitKeyspace regions = new SplitKeyspace(new SessionOperationReader(frontEnd, loop));
  private final FrontLoop frontLoop = new FrontLoop(frontEnd, loop, regions,
      new RegionFacts(regions.routes(), new Random(5)));
  private final StringBuilder replies = new StringBuilder();
  private final Session session;

  KeyspaceWalkTest() {
    routes = regions.routes();
    frontLoop.start();
    session = frontLoop.open(new Sink());
  }

  private FrontEnd frontEnd() {
    Databases databases = new Databases(16);
    List<CommandSpec> commands = new ArrayList<>(ConnectionCommands.TABLE);
    commands.addAll(TransactionCommands.TABLE);
    commands.addAll(DataCommands.TABLE);
    commands.addAll(ServerCommands.table(databases));
    commands.removeIf(command -> command.name().matches("ACL|SQL.SESSION|SQL.USERS|CONFIG|MIGRATE"));
    return FrontEnds.create(RespConfig.defaults(), new CommandTable(commands),
        Map.copyOf(AdminCommands.all(new TestFacts(new CompletableFuture<>()))), databases,
        FrontPorts.of(feature -> parallelFlush || feature != Feature.PARALLEL_FLUSH, DiskRoom.ENOUGH, () -> routes));
  }

  private final class Sink implements Connection {
    @Override
    public ByteBuf buffer() { return Unpooled.buffer(); }

    @Override
    public void send(ByteBuf bytes) { replies.append(bytes.toString(StandardCharsets.UTF_8)); }

    @Override
    public void flush() {}

    @Override
    public void reading(boolean wanted) {}

    @Override
    public long unsentBytes() { return 0; }

    @Override
    public void closeAfterSending() {}

    @Override
    public void close() {}

    @Override
    public String peerAddress() { return "peer"; }

    @Override
    public String localAddress() { return "local"; }
  }

  private String ask(String... commands) {
    replies.setLength(0);
    for (String command : commands) {
      session.received(Unpooled.wrappedBuffer(Wire.encoded(command.split(" "))));
    }
    loop.runAll();
    return replies.toString();
  }

  private void set(String... names) {
    for (String name : names) assertEquals("+OK\r\n", ask("SET " + name + " v"));
  }

  private static byte[] header(String name) { return RedisKeys.header(0, name.getBytes(StandardCharsets.UTF_8)); }

  /** The lines of a reply that are no lengths. */
  private static List<String> bulks(String reply) {
    return Arrays.stream(reply.split("\r\n")).filter(line -> !line.startsWith("$") && !line.startsWith("*")).toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"KEYS *", "SCAN 0", "RANDOMKEY", "DBSIZE", "FLUSHALL"})
  void theLimitOnOperationsCanRefuseAWalkOnlyAtItsStart(String command) {
    splitInto(32);
    int before = regions.refusable();
    assertFalse(ask(command).startsWith("-"));
    assertEquals(1, regions.refusable() - before);
  }

  @Test
  void everyRegionCountsWhatItHas() {
    set("a", "b", "c", "d", "e");
    regions.split(header("c"));
    regions.split(header("e"));
    assertEquals(":5\r\n", ask("DBSIZE"));
    assertEquals(":1\r\n:1\r\n", ask("DEL a", "DEL e"));
    set("f");
    assertEquals(":4\r\n", ask("DBSIZE"));
    assertEquals(":0\r\n", ask("SELECT 1", "DBSIZE").substring(5));
  }

  @Test
  void infoAddsUpWhatTheRegionsHave() {
    set("a", "b", "c", "d", "e");
    regions.split(header("c"));
    regions.split(header("e"));
    ask("DEL a", "EXPIRE b 100");
    assertTrue(ask("INFO keyspace").contains("db0:keys=4,expires=1,avg_ttl=100000\r\n"));
  }

  @Test
  void infoAnswersWhenARegionFailsExceptInABlock() {
    set("a", "b");
    regions.split(header("b"));
    regions.failAfter(1, new RegionFailure.Unavailable("gone"));
    assertTrue(ask("INFO keyspace").contains("# Keyspace\r\nvertikv_keyspace_estimated:1\r\n"));
    assertTrue(ask("INFO keyspace").contains("# Keyspace\r\ndb0:keys=2,"));
    ask("MULTI", "INFO keyspace");
    regions.failAfter(1, new RegionFailure.Unavailable("gone"));
    assertTrue(ask("EXEC").startsWith("*1\r\n-TRYAGAIN "));
  }

  @Test
  void infoCountsWhatWasSentBeforeItAndNothingBehind() {
    set("a");
    regions.split(header("b"));
    assertTrue(ask("SET b v", "INFO keyspace", "SET c v").contains("db0:keys=2,"));
  }

  @Test
  void keysOfAllRegionsAreNamed() {
    set("a1", "b1", "c2", "d1");
    regions.split(header("b1"));
    regions.split(header("d1"));
    assertEquals(Set.of("a1", "b1", "d1"), new HashSet<>(bulks(ask("KEYS *1"))));
    assertTrue(List.of("a1", "b1", "c2", "d1").containsAll(bulks(ask("RANDOMKEY"))));
    ask("DEL a1", "DEL b1", "DEL c2");
    for (int i = 0; i < 20; i++) assertEquals("$2\r\nd1\r\n", ask("RANDOMKEY"));
    ask("DEL d1");
    assertEquals("$-1\r\n", ask("RANDOMKEY"));
  }

  @Test
  void aSlotThatIsCutIsCountedAndNamedWhole() {
    set("{t}1", "{t}2", "{t}3", "{t}4", "other");
    String slot = Integer.toString(KeyHash.slot("{t}1".getBytes(StandardCharsets.UTF_8)));
    regions.split(header("{t}2"));
    regions.split(header("{t}4"));
    assertEquals(":4\r\n", ask("CLUSTER COUNTKEYSINSLOT " + slot));
    assertEquals(Set.of("{t}1", "{t}2", "{t}3", "{t}4"),
        new HashSet<>(bulks(ask("CLUSTER GETKEYSINSLOT " + slot + " 9"))));
    assertEquals(3, bulks(ask("CLUSTER GETKEYSINSLOT " + slot + " 3")).size());
    assertEquals("*0\r\n", ask("CLUSTER GETKEYSINSLOT " + slot + " 0"));
    assertEquals("-ERR Invalid slot\r\n", ask("CLUSTER COUNTKEYSINSLOT 16384"));
    assertEquals("-ERR value is not an integer or out of range\r\n", ask("CLUSTER GETKEYSINSLOT " + slot + " x"));
  }

  @Test
  void allRegionsAreFlushed() {
    set("a", "b", "c");
    ask("SELECT 1", "SET other v", "SELECT 0");
    regions.split(header("b"));
    assertEquals("+OK\r\n:0\r\n*0\r\n", ask("FLUSHDB", "DBSIZE", "KEYS *"));
    assertEquals("+OK\r\n:1\r\n", ask("SELECT 1", "DBSIZE"));
    assertEquals("+OK\r\n:0\r\n", ask("FLUSHALL", "DBSIZE"));
    assertEquals("-ERR syntax error\r\n", ask("FLUSHALL NOW"));
  }

  /** The third and the fourth region are asked together. Returns the start of the fourth, which has the key "a"; the third has "c". */
  private byte[] fourRegions() {
    for (int slot : List.of(1_000, 2_000, 10_000)) regions.split(RedisKeys.slot(0, slot).start());
    return RedisKeys.slot(0, 10_000).start();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFlushRunsOnceInARegionThatTheRoutesShowAsTwo(boolean parallel) {
    parallelFlush = parallel;
    set("a", "c");
    regions.mergeSecretly(fourRegions());
    assertEquals(parallel ? 5 : 3, stepsOf("FLUSHALL"));
    assertEquals("+OK\r\n", replies.toString());
    assertEquals(3, regions.deletedRanges().size());
    assertDeletedOnce(RedisKeys.chosenDatabases(), "");
  }

  private void assertDeletedOnce(KeyRange all, String context) {
    List<KeyRange> deleted = regions.deletedRanges();
    assertEquals(List.of(), all.without(deleted), context);
    for (int i = 0; i < deleted.size(); i++)
      for (int k = 0; k < i; k++) assertFalse(deleted.get(i).overlaps(deleted.get(k)), context + " " + deleted);
  }

  /** The key "b" lies in the first region, "c" in the second, and "a" in the third. */
  @ParameterizedTest
  @ValueSource(strings = {"FLUSHALL", "FLUSHDB"})
  void aKeyThatIsSetAfterItsFlushOutlivesAMergeAndIsCounted(String flush) {
    set("a", "b", "c");
    byte[] second = RedisKeys.slot(0, 5_000).start();
    regions.split(second);
    regions.split(RedisKeys.slot(0, 10_000).start());
    Session other = frontLoop.open(new Sink());
    regions.interruptAfter(1, () -> {
      other.received(Unpooled.wrappedBuffer(Wire.encoded("SET", "b", "new", "NX", "EX", "100")));
      loop.runAll();
      regions.mergeSecretly(second);
    });
    assertEquals("+OK\r\n+OK\r\n", ask(flush));
    assertEquals("$3\r\nnew\r\n$-1\r\n$-1\r\n:1\r\n", ask("GET b", "GET c", "GET a", "DBSIZE"));
    assertTrue(ask("INFO keyspace").contains("db0:keys=1,expires=1,avg_ttl=100000\r\n"));
  }

  @ParameterizedTest
  @ValueSource(ints = {16, 1_000})
  void aFlushTakesOneVisitForEachRegionAndTwoMoreForAMerge(int count) {
    splitInto(count);
    assertEquals(count, stepsOf("FLUSHDB"));
    regions.mergeSecretly(RedisKeys.slot(0, 9 * (KeyHash.SLOTS / count)).start());
    assertEquals(count - 1 + 2, stepsOf("FLUSHDB"));
  }

  private void splitInto(int count) {
    for (int i = 1; i < count - 1; i++) regions.splitSecretly(RedisKeys.slot(0, i * (KeyHash.SLOTS / count)).start());
    regions.split(RedisKeys.slot(0, (count - 1) * (KeyHash.SLOTS / count)).start());
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true", "true, true"})
  void aFlushDeletesEachRangeOnceWhileRegionsSplitAndMerge(boolean reversed, boolean batched) {
    if (reversed) regions.reverseOrder();
    Random gaps = new Random(1);
    if (batched) regions.runInBatches(_ -> gaps.nextInt(4) > 0);
    splitInto(32);
    for (int seed = 0; seed < 200; seed++) {
      regions.deletedRanges().clear();
      splitOrMergeBeforeEachStep(new Random(seed));
      assertEquals("+OK\r\n", ask("FLUSHDB"));
      assertDeletedOnce(RedisKeys.database(0), "seed " + seed);
    }
  }

  private void splitOrMergeBeforeEachStep(Random random) {
    regions.interruptAfter(0, () -> {
      byte[] at = RedisKeys.slot(0, random.nextInt(1, 64) * 256).start();
      if (regions.ranges().stream().anyMatch(range -> Arrays.equals(range.start(), at))) regions.mergeSecretly(at);
      else regions.splitSecretly(at);
      splitOrMergeBeforeEachStep(random);
    });
  }

  @Test
  void aFlushReachesARegionThatMergesIntoAFlushedOne() {
    set("a", "c");
    byte[] fourth = fourRegions();
    regions.interruptAfter(3, () -> regions.mergeSecretly(fourth));
    assertEquals(5, stepsOf("FLUSHALL"));
    assertEquals("+OK\r\n", replies.toString());
    assertEquals("$-1\r\n$-1\r\n", ask("GET a", "GET c"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void namesThatWaitForTheirTurnAreCountedUntilTheEnd(boolean fails) {
    for (int i = 0; i < 100; i++) set("{a}" + i + "x".repeat(500));
    fourRegions();
    regions.reverseOrder();
    long[] counted = {0};
    regions.interruptAfter(3, () -> counted[0] = frontEnd.replyMemory().bytes());
    if (fails) regions.failAfter(3, new RegionFailure.Unavailable("gone"));
    assertTrue(ask("KEYS *").startsWith(fails ? "-TRYAGAIN" : "*100\r\n"));
    assertTrue(counted[0] > 50_000, counted[0] + " bytes");
    assertEquals(0, frontEnd.replyMemory().bytes());
  }

  @Test
  void aLeaseThatADroppedVisitRemovesIsReported() {
    regions.mergeSecretly(fourRegions());
    regions.retain(header("a"),
        new RetentionLease(Bytes.utf8("feed"), Set.of(RetentionLease.Kind.CHANGES), 1, 60_000, 0));
    regions.reverseOrder();
    assertEquals(":1\r\n", ask("RETENTION DROP feed"));
    assertEquals(":0\r\n", ask("RETENTION DROP feed"));
  }

  @Test
  void whatFollowsOnTheConnectionWaitsForTheWalk() {
    set("a", "b");
    regions.split(header("b"));
    assertEquals("+OK\r\n+OK\r\n+OK\r\n:2\r\n", ask("FLUSHALL", "SET a 1", "SET b 2", "DBSIZE"));
  }

  @Test
  void aFlushThatFailsHalfwayDoesNotSayThatNothingWasDone() {
    set("a", "b");
    regions.split(header("b"));
    regions.failAfter(1, new RegionFailure.Unavailable("gone"));
    assertTrue(ask("FLUSHALL").startsWith("-UNKNOWN "));
    regions.failAfter(1, new RegionFailure.Unavailable("gone"));
    assertTrue(ask("DBSIZE").startsWith("-TRYAGAIN "));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aFlushThatALaterRegionRefusesDoesNotSayThatNothingWasDone(boolean batched) {
    splitInto(16);
    if (batched) regions.runInBatches(_ -> true);
    Bytes fence = Bytes.of(new WriteFence(7, Bytes.EMPTY).writeTo(new ByteWriter()).toByteArray());
    regions.settle(header("a"), SharedSettings.NONE.changedTo(fence));
    String reply = ask("FLUSHALL");
    assertTrue(reply.startsWith("-UNKNOWN ") && reply.contains("READONLY"), reply);
  }

  /** As below cluster version 24, these splits leave all counters with the parent. */
  @ParameterizedTest
  @CsvSource({"FLUSHALL, true", "FLUSHDB, true", "FLUSHALL, false"})
  void onlyAnAcceptedFlushResetsTheCountersOfARegionWithoutKeys(String flush, boolean parallel) {
    parallelFlush = parallel;
    set("a", "b");
    regions.split(RedisKeys.databases().start());
    regions.split(header("a"));
    MemoryTx role = new MemoryTx();
    DatabaseNumbers.settleFence(role, new WriteFence(7, Bytes.EMPTY));
    for (String key : List.of("a", "b")) regions.settle(header(key), role.settings());
    assertTrue(ask(flush).startsWith("-READONLY "), replies::toString);
    assertEquals(":2\r\n", ask("DBSIZE"));

    DatabaseNumbers.settleFence(role, WriteFence.NONE);
    for (String key : List.of("a", "b")) regions.settle(header(key), role.settings());
    assertEquals("+OK\r\n:0\r\n*0\r\n", ask(flush, "DBSIZE", "KEYS *"));
  }

  @Test
  void aSplitThatNobodyHasHeardOfIsHeardOfByTheWay() {
    set("a", "b", "c");
    regions.splitSecretly(header("b"));
    assertEquals(":3\r\n", ask("DBSIZE"));
    assertEquals(3, bulks(ask("KEYS *")).size());
  }

  @Test
  void blocksAndWatchesOverSeveralRegionsAreRefusedWhereNobodyRunsThem() {
    set("a", "b");
    regions.split(RedisKeys.databaseFrom(0, 8000, 0).start());
    assertTrue(ask("MULTI", "DBSIZE", "EXEC").contains("-CROSSREGION"));
    assertTrue(ask("MULTI", "SET a 1", "SET b 1", "EXEC").contains("-CROSSREGION"));
    assertTrue(ask("MGET a b").startsWith("-CROSSREGION"));
    assertTrue(ask("SWAPDB 0 1").startsWith("-CROSSREGION"));
    assertEquals("+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n+OK\r\n$1\r\n1\r\n", ask("MULTI", "SET a 1", "GET a", "EXEC"));
    assertTrue(ask("OBJECT HELP").startsWith("*"));
    assertTrue(ask("WATCH a b").startsWith("-CROSSREGION"));
    assertEquals("+OK\r\n", ask("WATCH a"));
  }

  /** Each coordinator names its transactions differently: a record of the one before may still be there. */
  private final Random coordinatorSeeds = new Random(3);

  private void coordinate() {
    regions.runWide(new Coordinator(new Coordinator.Environment(loop, regions, regions.routes(), KeySpaces.UNITS,
        told -> told.accept(1), new ReadTimestamps(), ClusterVersion.newest()), coordinatorSeeds, 5_000_000_000L,
        new TransactionCounters()));
  }

  /** Of "a" and "b", which lie in two regions; both have just prepared a transaction. */
  private void readyForBlindWrites() {
    coordinate();
    regions.split(header("a"));
    regions.split(header("b"));
    assertEquals("+OK\r\n", ask("MSET a 0 b 0"));
  }

  private int stepsOf(String... commands) {
    int before = regions.asked();
    ask(commands);
    return regions.asked() - before;
  }

  @Test
  void onlyOverwritesSkipTheRead() {
    readyForBlindWrites();
    int reading = stepsOf("MULTI", "SET a 1 GET", "SET b 1", "EXEC");

    assertEquals(reading - 2, stepsOf("MSET a 2 b 2"));
    assertEquals(reading - 2, stepsOf("MULTI", "SET a 3", "SET b 3", "EXEC"));
    assertEquals(":0\r\n", ask("MSETNX a 4 b 4"));
    assertEquals("*2\r\n$1\r\n3\r\n$1\r\n3\r\n", ask("MGET a b"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"HSET b f v", "SET b v EX 100", "SETRANGE b 100000 v", "SET b v", "DEL b"})
  void msetOverRegionsReplacesWhateverAKeyHeld(String before) {
    readyForBlindWrites();
    ask("DEL b", before);

    assertEquals("+OK\r\n", ask("MSET a 1 b 2 b 3"));

    assertEquals("$1\r\n3\r\n:-1\r\n", ask("GET b", "TTL b"));
    assertEquals(":2\r\n", ask("DBSIZE"));
    String keyspace = ask("INFO keyspace");
    assertTrue(keyspace.contains("keys=2,expires=0"), keyspace);
  }

  @Test
  void aBlockGoesThroughAllRegionsAndSeesItsOwnWrites() {
    coordinate();
    set("a1", "b1", "c2", "d1");
    ask("HSET e1 f v", "PEXPIREAT a1 1");
    regions.split(header("b1"));
    regions.split(header("d1"));
    regions.splitSecretly(RedisKeys.databaseFrom(0, 16_000, 0).start());
    String reply = ask("MULTI", "SET f1 v", "DEL b1", "KEYS *1", "DBSIZE", "EXEC");
    List<String> answers = bulks(reply.substring(reply.indexOf('*')));
    assertEquals(List.of("+OK", ":1"), answers.subList(0, 2));
    assertEquals(Set.of("d1", "e1", "f1"), new HashSet<>(answers.subList(2, 5)));
    assertEquals(List.of(":4"), answers.subList(5, 6));
    assertEquals(Set.of("c2", "d1", "e1", "f1"), new HashSet<>(bulks(ask("KEYS *"))));
    assertTrue(ask("MULTI", "SCAN 0 TYPE hash", "RANDOMKEY", "EXEC").contains("$1\r\n0\r\n*1\r\n$2\r\ne1\r\n$2\r\n"));
  }

  @Test
  void aBlockFlushesAllRegionsAndGoesOn() {
    coordinate();
    set("a", "b", "c", "d");
    ask("SELECT 1", "SET other v", "SELECT 0");
    regions.split(header("b"));
    regions.split(header("d"));
    assertTrue(ask("MULTI", "SET a 1", "FLUSHDB", "SETNX b 2", "KEYS *", "DBSIZE", "EXEC")
        .endsWith("*5\r\n+OK\r\n+OK\r\n:1\r\n*1\r\n$1\r\nb\r\n:1\r\n"));
    assertEquals("*1\r\n$1\r\nb\r\n:1\r\n", ask("KEYS *", "DBSIZE"));
    assertEquals("+OK\r\n:1\r\n+OK\r\n", ask("SELECT 1", "DBSIZE", "SELECT 0"));
    assertTrue(ask("MULTI", "FLUSHALL", "EXEC").endsWith("*1\r\n+OK\r\n"));
    assertEquals("+OK\r\n:0\r\n+OK\r\n", ask("SELECT 1", "DBSIZE", "SELECT 0"));
  }

  /** What follows would wait for it; here nobody sees to that. */
  private void swap(int first, int second) {
    assertEquals("+OK\r\n", ask("SWAPDB " + first + " " + second));
  }

  private void twoDatabases() {
    coordinate();
    set("a", "b", "c", "d");
    assertEquals("+OK\r\n+OK\r\n+OK\r\n+OK\r\n", ask("SELECT 1", "SET a one", "SET e one", "SELECT 0"));
  }

  @Test
  void databasesAreSwappedInAllRegions() {
    twoDatabases();
    regions.split(header("b"));
    regions.split(header("d"));
    regions.split(RedisKeys.database(1).start());
    regions.split(RedisKeys.slot(1, 9_000).start());
    swap(0, 1);
    assertEquals("$3\r\none\r\n$-1\r\n:2\r\n", ask("GET a", "GET b", "DBSIZE"));
    assertEquals(Set.of("a", "e"), new HashSet<>(bulks(ask("KEYS *"))));
    assertEquals(Set.of("0", "a", "e"), new HashSet<>(bulks(ask("SCAN 0"))));
    assertEquals("*2\r\n$3\r\none\r\n$3\r\none\r\n", ask("MGET a e"));
    assertTrue(ask("INFO keyspace").contains("db0:keys=2,expires=0,avg_ttl=0\r\ndb1:keys=4,expires=0,avg_ttl=0\r\n"));
    regions.split(header("c"));
    assertEquals("+OK\r\n:4\r\n:1\r\n", ask("SELECT 1", "DBSIZE", "MOVE b 0"));
    assertEquals("+OK\r\n:3\r\n", ask("SELECT 0", "DBSIZE"));
    assertEquals("+OK\r\n:0\r\n+OK\r\n:3\r\n+OK\r\n", ask("FLUSHDB", "DBSIZE", "SELECT 1", "DBSIZE", "SELECT 0"));
    swap(1, 0);
    assertEquals(":3\r\n", ask("DBSIZE"));
  }

  @Test
  void aBlockFindsTheDatabasesThatItHasSwapped() {
    twoDatabases();
    regions.split(header("b"));
    regions.split(RedisKeys.database(1).start());
    assertTrue(ask("MULTI", "GET a", "SWAPDB 0 1", "GET a", "SET a new", "SWAPDB 1 2", "DBSIZE", "SWAPDB 0 2", "KEYS b",
        "EXEC")
        .endsWith("*8\r\n$1\r\nv\r\n+OK\r\n$3\r\none\r\n+OK\r\n+OK\r\n:2\r\n+OK\r\n*1\r\n$1\r\nb\r\n"));
    assertEquals("$1\r\nv\r\n+OK\r\n$3\r\nnew\r\n", ask("GET a", "SELECT 2", "GET a"));
    assertTrue(ask("MULTI", "FLUSHDB", "SWAPDB 2 3", "SET x 1", "EXEC").endsWith("*3\r\n+OK\r\n+OK\r\n+OK\r\n"));
    assertEquals("*1\r\n$1\r\nx\r\n+OK\r\n:0\r\n", ask("KEYS *", "SELECT 3", "DBSIZE"));
  }

  @Test
  void aWatchedKeyIsTouchedByASwap() {
    twoDatabases();
    regions.split(header("b"));
    regions.split(RedisKeys.database(1).start());
    ask("WATCH a");
    swap(0, 1);
    assertTrue(ask("MULTI", "GET a", "EXEC").endsWith("*-1\r\n"));
    ask("WATCH a");
    swap(0, 1);
    swap(0, 1);
    assertTrue(ask("MULTI", "GET a", "EXEC").endsWith("*-1\r\n"));
    ask("WATCH a", "WATCH nothing");
    swap(2, 3);
    assertTrue(ask("MULTI", "GET a", "EXEC").endsWith("*1\r\n$3\r\none\r\n"));
    ask("WATCH nothing");
    swap(0, 1);
    assertTrue(ask("MULTI", "GET a", "EXEC").endsWith("*1\r\n$1\r\nv\r\n"));
  }

  /** It has swapped them by way of another node: this one hears of it when it asks in the wrong place. */
  @Test
  void whoHasNotHeardOfASwapFindsTheRightDatabase() {
    for (String question : List.of("GET a", "MGET a e", "DBSIZE", "KEYS e", "SCAN 0 MATCH e", "EXISTS e",
        "CLUSTER COUNTKEYSINSLOT " + KeyHash.slot(new byte[]{'e'}), "INFO keyspace", "DEBUG OBJECT e")) {
      ask("FLUSHALL");
      twoDatabases();
      regions.split(header("b"));
      regions.split(RedisKeys.database(1).start());
      regions.split(RedisKeys.header(1, new byte[]{'e'}));
      RouteCache deaf = new RouteCache();
      deaf.learn(regions.routes().settings());
      swap(0, 1);
      ask("GET b");
      String right = ask(question);
      routes = deaf;
      assertEquals(right, ask(question));
      routes = regions.routes();
    }
  }

  @Test
  void aWalkStaysWithTheDatabaseThatItHasBegunWith() {
    twoDatabases();
    regions.split(header("b"));
    regions.split(header("d"));
    regions.split(RedisKeys.database(1).start());
    Session other = frontLoop.open(new Sink());
    regions.interruptAfter(2, () -> {
      other.received(Unpooled.wrappedBuffer(Wire.encoded("SWAPDB", "0", "1")));
      loop.runAll();
    });
    ask("FLUSHDB");
    assertEquals(":2\r\n", ask("DBSIZE"));
    assertEquals("+OK\r\n:0\r\n", ask("SELECT 1", "DBSIZE"));
  }

  @Test
  void whatAnOlderProgramHasSwappedIsSettledInAllRegions() {
    set("a", "b");
    regions.put(DatabaseNumbers.place(), new byte[]{1, 2, 1, 0});
    frontEnd.databases().regionLed(loop);
    ask("SET a one", "SET e one");
    regions.split(RedisKeys.database(1).start());
    coordinate();
    boolean[] settled = new boolean[1];
    new SwapMigration(loop, regions).settle(() -> settled[0] = true);
    loop.runAll();
    assertTrue(settled[0]);
    assertEquals(1, regions.settings().size());
    assertEquals(1, regions.settings().getFirst().number());
    assertEquals("$3\r\none\r\n:2\r\n", ask("GET a", "DBSIZE"));
    swap(0, 1);
    assertEquals("$1\r\nv\r\n", ask("GET b"));
  }

  @Test
  void aRangeOfRawKeysIsNotRemovedInABlockOverRegions() {
    coordinate();
    set("a", "b");
    regions.split(RedisKeys.databaseFrom(0, 8000, 0).start());
    ask("RAW.SET k v");
    assertTrue(ask("MULTI", "RAW.DELRANGE a z", "MSET a 1 b 1", "EXEC").contains("-CROSSREGION"));
    assertEquals("$1\r\nv\r\n", ask("RAW.GET k"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"FLUSHALL", "MSET a 1 b 1"})
  void aRangeOfRawKeysThatEndsBeforeItBeginsIsEmptyInABlockOverRegionsToo(String first) {
    coordinate();
    set("a", "b");
    regions.split(RedisKeys.databaseFrom(0, 8000, 0).start());
    ask("RAW.SET k v");
    assertEquals(
        "+OK\r\n+QUEUED\r\n+QUEUED\r\n+QUEUED\r\n*3\r\n+OK\r\n*2\r\n$-1\r\n*0\r\n*4\r\n$-1\r\n:0\r\n:0\r\n:0\r\n",
        ask("MULTI", first, "RAW.SCAN z a", "RAW.CHECKSUM z a", "EXEC"));
  }

  @Test
  void aTransactionSeesWhatWasSentBeforeIt() {
    coordinate();
    set("a", "b");
    regions.split(RedisKeys.databaseFrom(0, 8000, 0).start());
    assertEquals("+OK\r\n+OK\r\n$1\r\n1\r\n+OK\r\n", ask("MSET a 1 b 2", "BEGIN", "GET a", "COMMIT"));
    assertEquals("+OK\r\n+OK\r\n$1\r\n3\r\n+OK\r\n", ask("MSET a 3 b 4", "BEGIN PESSIMISTIC", "GET a", "COMMIT"));
  }

  /** However it is given up. */
  @ParameterizedTest
  @ValueSource(strings = {"ROLLBACK", "RESET", "COMMIT"})
  void aTransactionSeesNothingOfWhatWasSentBehindIt(String end) {
    coordinate();
    set("a");
    String replies = ask("BEGIN", "LOCK", "GET a", end, "SET a 2", "GET a");
    assertTrue(replies.contains("$1\r\nv\r\n"), replies);
    assertTrue(replies.endsWith("+OK\r\n$1\r\n2\r\n"), replies);
  }

  @Test
  void aBlockSeesEveryKeyOfManyOnce() {
    coordinate();
    Set<String> all = new TreeSet<>();
    for (int i = 0; i < 3_000; i++) {
      set("k" + i);
      all.add("k" + i);
    }
    for (int slot = 1; slot < 16_384; slot += 3_000) regions.split(RedisKeys.slot(0, slot).start());
    String reply = ask("MULTI", "KEYS *", "EXEC");
    List<String> names = bulks(reply.substring(reply.indexOf('*')));
    assertEquals(all, new TreeSet<>(names));
    assertEquals(all.size(), names.size());
  }

  /** Redis' promise: what is there from the first page to the last is shown. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
  void aScanShowsAllKeysThatStayHoweverRegionsSplitMeanwhile(long seed) {
    Random random = new Random(seed);
    Set<String> stay = new TreeSet<>();
    for (int i = 0; i < 150; i++) {
      // Some in one slot, and large values whose parts lie between headers.
      String name = random.nextInt(3) == 0 ? "{tag}" + i : "key" + i;
      if (random.nextInt(20) == 0) for (int k = 0; k < 200; k++) ask("HSET " + name + " f" + k + " " + "v".repeat(70));
      else set(name);
      stay.add(name);
    }
    List<String> names = new ArrayList<>(stay);
    Set<String> seen = new TreeSet<>();
    String cursor = "0";
    int pages = 0;
    do {
      if (random.nextInt(3) == 0) splitSomewhere(random, header(names.get(random.nextInt(names.size()))));
      set("more" + random.nextInt(1000));
      List<String> page = bulks(ask("SCAN " + cursor + " COUNT " + (1 + random.nextInt(12))));
      cursor = page.getFirst();
      for (String name : page.subList(1, page.size()))
        assertTrue(seen.add(name) || !stay.contains(name), "seed " + seed + ": twice is " + name);
      assertTrue(++pages < 2000, "seed " + seed + ": the scan does not end");
    } while (!cursor.equals("0"));
    assertTrue(seen.containsAll(stay), "seed " + seed + ": missing are " + minus(stay, seen));
    assertEquals("*2\r\n$1\r\n0\r\n*0\r\n", ask("SCAN 9999999999999999"));
    assertEquals("-ERR invalid cursor\r\n", ask("SCAN x"));
  }

  @Test
  void oneScanShowsTheKeysOfManyRegions() {
    ask("SELECT 3");
    set("a", "b", "c");
    ask("HSET h f v");
    regions.split(RedisKeys.database(3).start());
    for (int slot = 100; slot < 10_000; slot += 100) regions.split(RedisKeys.slot(3, slot).start());
    regions.split(RedisKeys.header(3, "c".getBytes(StandardCharsets.UTF_8)));
    assertEquals(Set.of("0", "a", "b", "c", "h"), new HashSet<>(bulks(ask("SCAN 0 COUNT 1000"))));
    assertEquals(Set.of("0", "h"), new HashSet<>(bulks(ask("SCAN 0 COUNT 1000 TYPE hash"))));
    assertEquals(Set.of("0", "b"), new HashSet<>(bulks(ask("SCAN 0 MATCH [bx] COUNT 1000"))));
    assertEquals("*2\r\n$1\r\n0\r\n*0\r\n", ask("SELECT 4", "SCAN 0").substring(5));
  }

  /** Neither a call for each of them, nor one call for all. */
  @Test
  void thousandsOfEmptyRegionsTakeFewCallsOfBoundedWork() {
    set("a");
    for (int slot = 10; slot < 16_370; slot += 10) regions.splitSecretly(RedisKeys.slot(0, slot).start());
    regions.split(RedisKeys.slot(0, 16_370).start());
    int calls = 0;
    Set<String> seen = new HashSet<>();
    String cursor = "0";
    do {
      int before = regions.asked();
      List<String> page = bulks(ask("SCAN " + cursor));
      assertTrue(regions.asked() - before <= ScanPage.REGIONS_MAX);
      cursor = page.getFirst();
      seen.addAll(page.subList(1, page.size()));
      calls++;
    } while (!cursor.equals("0"));
    assertEquals(Set.of("a"), seen);
    assertEquals(Math.ceilDiv(regions.ranges().size(), ScanPage.REGIONS_MAX), calls);
  }

  private List<String> scanAll(String options) {
    List<String> pages = new ArrayList<>();
    String cursor = "0";
    do {
      pages.add(ask("SCAN " + cursor + options));
      cursor = bulks(pages.getLast()).getFirst();
    } while (!cursor.equals("0"));
    return pages;
  }

  private void assertCost(int visitsMax, int roundTripsMax, Runnable commands) {
    int visits = regions.asked();
    int roundTrips = regions.roundTrips();
    commands.run();
    assertTrue(regions.asked() - visits <= visitsMax, regions.asked() - visits + " visits");
    assertTrue(regions.roundTrips() - roundTrips <= roundTripsMax, regions.roundTrips() - roundTrips + " round trips");
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 10_000})
  void mostlyEmptyRegionsAreReadInBatches(int count) {
    set("a");
    splitInto(count);
    regions.runInBatches(_ -> true);
    int batches = Math.ceilDiv(count, FanOut.BATCH_MAX);
    assertCost(1, 2 + batches, () -> assertEquals("*1\r\n$1\r\na\r\n", ask("KEYS *")));
    assertCost(1, 2 + batches, () -> assertEquals("*0\r\n", ask("RETENTION LIST")));
    assertCost(1, 2 + batches, () -> assertEquals(":1\r\n", ask("DBSIZE")));
    assertCost(1, 2 + batches, () -> assertTrue(ask("INFO keyspace").contains("db0:keys=1,")));
    // The window doubles, and has at most 32 visits before it turns to batches.
    assertCost(70, 14 + batches, () -> assertEquals("$1\r\na\r\n", ask("RANDOMKEY")));
    int pages = Math.ceilDiv(count, ScanPage.REGIONS_MAX);
    assertCost(70 * pages, 14 * pages, () -> assertEquals(pages, scanAll(" MATCH x*").size()));
    assertEquals(0, frontEnd.replyMemory().bytes());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 10, 100, 1_000})
  void aScanThatReadsAheadFillsEachPageWithItsCountAndShowsEachKeyOnce(int count) {
    Set<String> all = new TreeSet<>();
    for (int i = 0; i < 600; i++) all.add(i % 2 == 0 ? "k" + i : "{" + i % 10 + "}" + i);
    all.forEach(this::set);
    splitInto(512);
    regions.runInBatches(key -> Arrays.hashCode(key) % 5 != 0);
    List<List<String>> pages = scanAll(" COUNT " + count).stream().map(KeyspaceWalkTest::bulks)
        .map(page -> page.subList(1, page.size())).toList();
    assertEquals(List.copyOf(all), pages.stream().flatMap(List::stream).sorted().toList());
    for (List<String> page : pages.subList(0, pages.size() - 1)) assertEquals(count, page.size());
    assertEquals(List.copyOf(all), bulks(ask("KEYS *")).stream().sorted().toList());
    assertTrue(regions.batchedOperations() > 0);
    assertEquals(0, frontEnd.replyMemory().bytes());
  }

  @ParameterizedTest
  @ValueSource(ints = {100, 10_000})
  void aFlushAndTheChangeOfALeaseGoInBatches(int count) {
    set("a", "b", "c");
    splitInto(count);
    regions.runInBatches(_ -> true);
    int batches = Math.ceilDiv(count, FanOut.BATCH_MAX);
    assertCost(1, 2 + batches, () -> assertEquals("+OK\r\n", ask("FLUSHALL")));
    assertEquals("*0\r\n", ask("KEYS *"));
    regions.retain(header("a"),
        new RetentionLease(Bytes.utf8("feed"), Set.of(RetentionLease.Kind.CHANGES), 1, 60_000, 0));
    assertCost(1, 2 + batches, () -> assertEquals(":1\r\n", ask("RETENTION DROP feed")));
    assertEquals(":0\r\n", ask("RETENTION DROP feed"));
  }

  /** What a filter leaves out is work too. */
  @Test
  void aScanThatFindsNothingEndsItsPageAfterAFewTimesItsCount() {
    for (int i = 0; i < 2_000; i++) set("k" + i);
    for (int slot = 512; slot < 16_384; slot += 512) regions.split(RedisKeys.slot(0, slot).start());
    String cursor = "0";
    int calls = 0;
    do {
      cursor = bulks(ask("SCAN " + cursor + " MATCH x* COUNT 100")).getFirst();
      calls++;
    } while (!cursor.equals("0"));
    assertTrue(calls >= 2_000 / 1_100 && calls <= 2_000 / 100, calls + " calls");
  }

  private void splitSomewhere(Random random, byte[] header) {
    byte[] at = switch (random.nextInt(4)) {
      case 0 -> Arrays.copyOf(header, 5);
      case 1 -> Arrays.copyOf(header, 9);
      case 2 -> header;
      default -> Arrays.copyOf(header, header.length + 3);
    };
    if (at.length > header.length) at[header.length - 1] = 1;
    if (random.nextBoolean()) regions.split(at);
    else regions.splitSecretly(at);
  }

  private static Set<String> minus(Set<String> all, Set<String> seen) {
    Set<String> rest = new TreeSet<>(all);
    rest.removeAll(seen);
    return rest;
  }

  @Test
  void theWholeIsOneRegionUntilItSplits() { assertEquals(KeyRange.ALL, regions.ranges().getFirst()); }

  private static byte[] place(String raw) { return OrderedKeys.RAW.place(raw.getBytes(StandardCharsets.UTF_8)); }

  /** Goes on as the replies say, while regions split. */
  private List<String> rawKeys(String order, Random random, List<String> places) {
    List<String> found = new ArrayList<>();
    String from = "b";
    String to = "y";
    while (true) {
      String reply = ask("RAW.SCAN " + from + " " + to + " COUNT " + (1 + random.nextInt(4)) + order);
      List<String> lines = new ArrayList<>(bulks(reply));
      boolean more = !reply.startsWith("*2\r\n$-1\r\n");
      String next = more ? lines.removeFirst() : null;
      for (int i = 0; i < lines.size(); i += 2) found.add(lines.get(i));
      if (!more) return found;
      if (order.isEmpty()) from = next;
      else to = next;
      if (random.nextInt(3) == 0) regions.splitSecretly(place(places.get(random.nextInt(places.size()))));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
  void rangesOfRawKeysGoOnFromRegionToRegion(int seed) {
    Random random = new Random(seed);
    TreeSet<String> keys = new TreeSet<>();
    for (int i = 0; i < 60; i++) keys.add(Integer.toString(11 + random.nextInt(1 << 20), 36).replaceAll("\\d", "m"));
    List<String> places = List.copyOf(keys);
    for (String key : keys) assertEquals("+OK\r\n", ask("RAW.SET " + key + " v"));
    for (int i = 0; i < seed; i++) regions.split(place(places.get(random.nextInt(places.size()))));
    List<String> wanted = List.copyOf(keys.subSet("b", "y"));
    assertEquals(wanted, rawKeys("", random, places));
    assertEquals(wanted.reversed(), rawKeys(" REV", random, places));
    for (String from = "b"; from != null;) {
      String reply = ask("RAW.DELRANGE " + from + " y");
      from = reply.equals("$-1\r\n") ? null : bulks(reply).getFirst();
    }
    assertEquals(List.of(), rawKeys("", random, places));
    for (String key : keys) assertEquals(wanted.contains(key) ? "$-1\r\n" : "$1\r\nv\r\n", ask("RAW.GET " + key));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 5, 30})
  void anAggregateCountsEachKeyOnceWhateverTheNodeKnowsOfTheRegions(int splits) {
    Random random = new Random(splits);
    for (int i = 100; i < 200; i++) ask("RAW.SET k" + i + " " + i);
    for (int i = 0; i < splits; i++) {
      if (i < splits / 2) regions.split(place("k" + random.nextInt(100, 200)));
      else regions.splitSecretly(place("k" + random.nextInt(100, 200)));
    }
    regions.interruptAfter(1, () -> regions.splitSecretly(place("k177")));
    assertEquals(List.of(":80", "11960", "INT", "110", "BYTES", "k189"),
        bulks(ask("RAW.AGGREGATE k110 k190 COUNT SUM NUMBER MIN NUMBER MAX KEY")));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 1_000})
  void anAggregateTakesOneBatchForEachRoundOfSlices(int count) {
    for (int i = 0; i < 300; i++) ask("RAW.SET b" + i + " " + "v".repeat(50_000));
    for (int i = 0; i < count; i++) ask("RAW.SET k" + i + " v");
    for (int i = 1; i < count; i++) regions.splitSecretly(place("k" + i));
    regions.split(place("k0"));
    String all = "*2\r\n$-1\r\n:" + (300 + count) + "\r\n";
    regions.runInBatches(_ -> true);
    assertCost(0, 4, () -> assertEquals(all, ask("RAW.AGGREGATE a z COUNT")));
    // The second round leaves out the large region, whose visit must read only the other two slices.
    regions.runInBatches(key -> Arrays.equals(key, place("a")) || Arrays.compareUnsigned(key, place("k")) > 0);
    assertCost(2, 5, () -> assertEquals(all, ask("RAW.AGGREGATE a z COUNT")));
    regions.interruptAfter(1, () -> regions.mergeSecretly(place("k5")));
    regions.splitSecretly(place("b2"));
    assertEquals(all, ask("RAW.AGGREGATE a z COUNT"));
  }

  @Test
  void anAggregateGoesThroughALargeRegionInSlicesAndFailsIfOneDoes() {
    for (int i = 0; i < 300; i++) ask("RAW.SET k" + i + " " + "v".repeat(50_000));
    int before = regions.asked();
    assertEquals("*2\r\n$-1\r\n:300\r\n", ask("RAW.AGGREGATE a z COUNT"));
    assertEquals(3, regions.asked() - before);
    assertTrue(ask("RAW.SCAN a z WHERE VALUE EQ TEXT x").matches("(?s)\\*2\r\n\\$\\d\r\nk\\d+\r\n\\*0\r\n"),
        "rows that are not wanted end a page too");
    regions.failAfter(1, new RegionFailure.NotLeader(0));
    assertTrue(ask("RAW.AGGREGATE a z COUNT").startsWith("-TRYAGAIN"));
  }
}
