package io.vertikv.proof.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertikv.proof.chaos.cluster.AdminPort;
import io.vertikv.proof.chaos.cluster.GroupVoters;
import io.vertikv.proof.run.ChaosPorts;
import io.vertikv.proof.run.Poll;
import io.vertikv.resp.script.SessionScript;
import io.vertikv.resp.script.TcpTarget;
import io.vertikv.server.core.SplitRunner;
import io.vertikv.server.node.StartRefused;
import io.vertikv.server.store.GenerationsFile;
import io.vertikv.server.store.StoreVolume;
import io.vertikv.tools.ctl.CtlCommand;
import io.vertikv.txn.region.TestLoggers;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Pipeline;
import redis.clients.jedis.Transaction;
import redis.clients.jedis.commands.ProtocolCommand;
import redis.clients.jedis.exceptions.JedisDataException;

/** A node that is a cluster by itself has as many regions as its data needs. */
@Timeout(240)
@Tag("slow")
class RegionsAloneTest {
  private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

  @TempDir
  private Path data;

  private TestNode start() { return TestNode.start(data, StoreVolume.FILES, Map.of("sync", "never")); }

  private static Jedis client(TestNode node) { return new Jedis("127.0.0.1", node.port(), 20_000); }

  private static String ctl(TestNode node, String... command) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.addAll(List.of("--admin", "127.0.0.1:" + node.adminPort()));
    StringWriter said = new StringWriter();
    int code = new CommandLine(new CtlCommand()).setOut(new PrintWriter(said)).setErr(new PrintWriter(said))
        .execute(arguments.toArray(String[]::new));
    assertEquals(0, code, said::toString);
    return said.toString();
  }

  /** How many there are, by the lines of the table behind its head. */
  private static long regions(TestNode node) {
    return ctl(node, "regions").lines().count() - 1;
  }

  /** Placement hears of them one by one. */
  private static void awaitRegions(long count, TestNode node) {
    await("there are " + count + " regions", () -> regions(node) == count);
  }

  private static void await(String what, BooleanSupplier condition) {
    long untilNanos = System.nanoTime() + PATIENCE_NANOS;
    while (!condition.getAsBoolean()) {
      assertTrue(System.nanoTime() - untilNanos < 0, what);
      Thread.onSpinWait();
    }
  }

  @Test
  void allKeysAreServedAfterASplitAndAfterARestart() {
    try (TestNode node = start(); Jedis client = client(node)) {
      for (int i = 0; i < 100; i++) client.set("k" + i, "v" + i);
      ctl(node, "split", "--even", "4");
      assertEquals(4, regions(node));
      for (int i = 0; i < 100; i++) assertEquals("v" + i, client.get("k" + i));
      client.mset("k1", "a", "k2", "b", "k3", "c");
      assertEquals(List.of("a", "b", "c"), client.mget("k1", "k2", "k3"));
      assertEquals(100, client.dbSize());
    }
    try (TestNode node = start(); Jedis client = client(node)) {
      awaitRegions(4, node);
      assertEquals(100, client.dbSize());
      assertEquals(List.of("a", "b", "c", "v4"), client.mget("k1", "k2", "k3", "k4"));
    }
  }

  /** The entry would repeat the key for each shorter TTL, and have 80 MB. */
  @Test
  void aScriptThatChangesATtlTooOftenIsRefusedInOneRegionAndInSeveral() {
    String key = "k".repeat(4_000);
    String script = "for _, key in ipairs(KEYS) do redis.call('SET', key, 1) end "
        + "for i = 1, 20000 do redis.call('EXPIRE', KEYS[1], 1e8 - 1e3 * i) end";
    try (TestNode node = start(); Jedis client = client(node)) {
      ctl(node, "split", "--even", "2");
      for (List<String> keys : List.of(List.of(key), List.of(key, "a", "b"))) {
        String error = assertThrows(JedisDataException.class, () -> client.eval(script, keys, List.of())).getMessage();
        assertTrue(error.startsWith("ERR the command would write or hold"), error);
        assertEquals(0, client.dbSize());
      }
      assertEquals("OK", client.mset(key, "1", "a", "2", "b", "3"));
    }
  }

  /** Writes go on while regions split, and each is done once, in its order. */
  @Test
  void nothingIsLostOrDoneTwiceInAPipelineThroughSplits() {
    int rounds = 200;
    try (TestNode node = start(); Jedis client = client(node); Jedis other = client(node)) {
      Thread splits = Thread.ofVirtual().start(() -> {
        for (int parts = 2; parts <= 16; parts *= 2) ctl(node, "split", "--even", String.valueOf(parts));
      });
      int done = 0;
      for (; done < rounds || splits.isAlive(); done++) {
        Pipeline pipeline = client.pipelined();
        for (int key = 0; key < 50; key++) pipeline.incr("n" + key);
        for (int key = 0; key < 50; key++) pipeline.rpush("l" + key, String.valueOf(done));
        for (Object reply : pipeline.syncAndReturnAll()) assertEquals(done + 1L, reply);
      }
      assertEquals(16, regions(node));
      for (int key = 0; key < 50; key++) assertEquals(String.valueOf(done), other.get("n" + key));
    }
  }

  @Test
  void aRegionThatHasGrownIsSplitByItself() {
    try (TestNode node = start(); Jedis client = client(node)) {
      ctl(node, "config", "set", "merge-region-keys", "1");
      ctl(node, "config", "set", "split-region-keys", "1000");
      Pipeline pipeline = client.pipelined();
      for (int i = 0; i < 5_000; i++) pipeline.set("k" + i, "v" + i);
      pipeline.sync();
      await("it is split", () -> regions(node) > 1);
      assertEquals(5_000, client.dbSize());
    }
  }

  @Test
  void aLargeKeyIsCutFreeAndShownAsSuch() {
    byte[] value = new byte[1024];
    SplittableRandom random = new SplittableRandom(1);
    try (TestNode node = start(); Jedis client = client(node)) {
      Pipeline pipeline = client.pipelined();
      for (int i = 0; i < 50; i++) pipeline.set("k" + i, "v");
      for (int i = 0; i < 4_000; i++) {
        random.nextBytes(value);
        pipeline.hset("large".getBytes(StandardCharsets.UTF_8), ("f" + i).getBytes(StandardCharsets.UTF_8), value);
      }
      pipeline.sync();
    }
    try (TestNode node = start(); Jedis client = client(node)) {
      ctl(node, "config", "set", "merge-region-bytes", "0");
      ctl(node, "config", "set", "split-region-bytes", Integer.toString(1 << 20));
      await("the key is shown", () -> ctl(node, "regions", "--state", "large-key").contains("MiB in one key"));
      awaitRegions(3, node);
      assertTrue(ctl(node, "regions", "--key", "large").contains("split: one-key"));
      assertEquals(51, client.dbSize());
    }
  }

  /** Whoever looks for the place of a split reads all of a region, and there is no other copy to go to. */
  @Test
  void aNodeWhoseDataIsDamagedDoesNotEndWhereItWouldSplit() throws IOException {
    byte[] value = new byte[1024];
    new SplittableRandom(1).nextBytes(value);
    try (TestNode node = start(); Jedis client = client(node)) {
      Pipeline pipeline = client.pipelined();
      for (int i = 0; i < 3_000; i++) pipeline.set(("k" + i).getBytes(StandardCharsets.UTF_8), value);
      pipeline.sync();
    }
    Damage.flipBits(data);
    Logger cuts = TestLoggers.named(SplitRunner.class.getName());
    ListAppender<ILoggingEvent> said = new ListAppender<>();
    said.start();
    cuts.addAppender(said);
    try (TestNode node = start(); Jedis client = client(node)) {
      ctl(node, "config", "set", "merge-region-keys", "1");
      ctl(node, "config", "set", "split-region-keys", "1000");
      // Nodes of other tests in this process use the same logger.
      await("the damage is found", () -> {
        synchronized (said) {
          return said.list.stream().anyMatch(event -> event.getMessage().contains("its keys can not be read"));
        }
      });
      for (int i = 0; i < 100; i++) client.set("new" + i, "v");
      assertEquals(1, regions(node));
      assertEquals("v", client.get("new1"));
    } finally {
      cuts.detachAppender(said);
    }
  }

  /** Written by a build that let a single node split and then served one of the regions, and would not start again. */
  @ParameterizedTest
  @ValueSource(strings = {"split-alone-stopped", "split-alone-killed"})
  void aFolderThatWasLockedByASplitOpensWhole(String folder) throws IOException {
    unpack(folder);
    try (TestNode node = start(); Jedis client = client(node)) {
      awaitRegions(4, node);
      assertEquals(400, client.dbSize());
      for (int i = 1; i <= 300; i++) {
        boolean changed = i == 2 || i == 6 && !client.get("k6").equals("v6");
        assertEquals(changed ? "new" : "v" + i, client.get("k" + i));
      }
      for (int i = 1; i <= 20; i++) {
        assertEquals("v" + i, client.get("e" + i));
        assertEquals(32_503_680_000L, client.expireTime("e" + i));
        assertEquals(List.of("a", "b", "c"), client.lrange("l" + i, 0, -1));
        assertEquals(Map.of("f", "v", "g", "w"), client.hgetAll("h" + i));
        assertEquals(List.of("a", "b"), client.zrange("z" + i, 0, -1));
        assertEquals(3, client.scard("s" + i));
      }
      String schedulers = ctl(node, "schedulers");
      assertTrue(schedulers.lines().anyMatch(line -> line.matches("split +yes.*")), schedulers);
    }
  }

  /** The folder is of the first release, and its node was killed. It is upgraded and becomes a cluster in one start. */
  @Test
  void anOldFolderGrowsToThreeNodesThatServeWithoutIt(@TempDir Path others) throws Exception {
    unpack("split-alone-killed");
    List<ChaosPorts> ports = ChaosPorts.free(3);
    TestNode first = join(data, ports, 0);
    try (TestNode second = join(others.resolve("2"), ports, 1);
        TestNode third = join(others.resolve("3"), ports, 2);
        AdminPort admin = new AdminPort(second.adminPort())) {
      try (first) {
        assertTrue(Poll.until(Duration.ofMinutes(2), 200, () -> GroupVoters.everyGroupHas(3, admin)),
            () -> ctl(second, "members"));
      }
      try (Jedis client = client(third)) {
        assertEquals(400, client.dbSize());
        assertEquals("new", client.get("k2"));
        assertEquals(32_503_680_000L, client.expireTime("e1"));
        assertEquals("OK", client.mset("k1", "a", "k2", "b", "k3", "c"));
      }
    }
    // What is left looks like the folder of a member below cluster version 14 that has lost its identity.
    Files.delete(data.resolve("CLUSTER"));
    Files.delete(data.resolve(GenerationsFile.NAME));
    String refusal = assertThrows(StartRefused.class, () -> join(data, ports, 0)).getMessage();
    assertTrue(refusal.contains("its original file CLUSTER is lost"), refusal);
  }

  private static TestNode join(Path folder, List<ChaosPorts> ports, int number) {
    return TestNode.start(folder, StoreVolume.FILES, Map.of("sync", "never", "node-port",
        Integer.toString(ports.get(number).node()), "join", "127.0.0.1:" + ports.getFirst().node()));
  }

  /** Written by an earlier build: 0 stands for the second, 1 for the third and 2 for the first. */
  @ParameterizedTest
  @ValueSource(strings = {"swapped", "swapped-split"})
  void databasesThatAnEarlierBuildHasSwappedAreTheSameInAllRegions(String folder) throws IOException {
    unpack(folder);
    try (TestNode node = start(); Jedis client = client(node)) {
      expectSwapped(client);
      ctl(node, "split", "--even", "8");
      expectSwapped(client);
      assertEquals("OK", client.swapDB(1, 3));
      assertEquals("OK", client.swapDB(3, 1));
    }
    try (TestNode node = start(); Jedis client = client(node)) {
      expectSwapped(client);
      assertEquals("OK", client.swapDB(0, 2));
      assertEquals(20, client.dbSize());
      assertEquals("zero", client.get("k20"));
    }
  }

  private static void expectSwapped(Jedis client) {
    List<Integer> sizes = List.of(30, 1, 20);
    List<String> values = List.of("one", "two", "zero");
    for (int db = 0; db < sizes.size(); db++) {
      client.select(db);
      assertEquals(Long.valueOf(sizes.get(db)), client.dbSize());
      assertEquals(sizes.get(db), client.keys("*").size());
      for (int i = 1; i <= 31; i++) assertEquals(i <= sizes.get(db) ? values.get(db) : null, client.get("k" + i));
    }
    client.select(0);
  }

  /** Two databases with the same keys, which say in which of them they are: nobody may see both at once. */
  @Test
  void aSwapIsSeenInAllRegionsOrInNone() throws InterruptedException {
    String[] keys = IntStream.range(0, 16).mapToObj(i -> "k" + i).toArray(String[]::new);
    try (TestNode node = start(); Jedis client = client(node); Jedis other = client(node)) {
      for (int db = 0; db < 2; db++) {
        client.select(db);
        for (String key : keys) client.set(key, "in" + db);
      }
      client.select(0);
      AtomicInteger swaps = new AtomicInteger();
      AtomicBoolean over = new AtomicBoolean();
      Thread swapping = Thread.ofVirtual().start(() -> {
        while (!over.get()) {
          assertEquals("OK", other.swapDB(0, 1));
          swaps.incrementAndGet();
        }
      });
      for (int parts = 2; parts <= 16; parts *= 2) {
        ctl(node, "split", "--even", String.valueOf(parts));
        int enough = swaps.get() + 10;
        while (swaps.get() < enough && swapping.isAlive()) {
          assertEquals(1, new HashSet<>(client.mget(keys)).size());
          Transaction block = client.multi();
          for (String key : keys) block.get(key);
          assertEquals(1, new HashSet<>(block.exec()).size());
          String before = client.get("k1");
          client.watch("k1");
          String watched = client.get("k1");
          Transaction write = client.multi();
          write.append("k2", "");
          write.get("k1");
          List<Object> written = write.exec();
          if (written != null) assertEquals(watched, written.get(1), "before that it was " + before);
        }
      }
      over.set(true);
      swapping.join();
      assertEquals(List.of("in" + swaps.get() % 2), client.mget("k3"));
      assertEquals(16, client.dbSize());
    }
  }

  private static Object say(Jedis client, String... words) {
    ProtocolCommand name = () -> words[0].getBytes(StandardCharsets.UTF_8);
    Object reply = client.sendCommand(name, Arrays.copyOfRange(words, 1, words.length));
    return reply instanceof byte[] text ? new String(text, StandardCharsets.UTF_8) : reply;
  }

  /** Open transactions of all kinds begin before a swap, and behind it. */
  @Test
  void openTransactionsSeeOneSideOfASwap() {
    Map<String, String> settings = Map.of("sync", "never", "gc.retention", "10m");
    try (TestNode node = TestNode.start(data, StoreVolume.FILES, settings);
        Jedis client = client(node);
        Jedis other = client(node)) {
      client.mset("a", "0", "b", "0", "c", "0");
      client.select(1);
      client.mset("a", "1", "b", "1", "c", "1");
      client.select(0);
      ctl(node, "split", "--even", "8");
      for (String kind : List.of("READONLY", "OPTIMISTIC", "PESSIMISTIC")) {
        String[] begin = kind.equals("OPTIMISTIC") ? new String[]{"BEGIN"} : new String[]{"BEGIN", kind};
        say(client, begin);
        String before = client.get("a");
        assertEquals("OK", other.swapDB(0, 1));
        String refusal = kind.equals("READONLY") ? "TOOOLD" : "CONFLICT";
        JedisDataException refused = assertThrows(JedisDataException.class, () -> client.get("b"));
        assertTrue(refused.getMessage().startsWith(refusal), refused::getMessage);
        say(client, "ROLLBACK");
        say(client, begin);
        for (String key : List.of("a", "b", "c")) assertEquals(before.equals("0") ? "1" : "0", client.get(key));
        assertEquals("OK", say(client, "COMMIT"));
      }
    }
  }

  @Test
  void theScriptOfSwapsAnswersTheSameOverEightRegions() throws IOException {
    Path script = Path.of("../../resp-frontend/protocol/src/test/resources/session/server-swapdb.txt");
    try (TestNode node = start(); TcpTarget server = new TcpTarget("127.0.0.1", node.port())) {
      ctl(node, "split", "--even", "8");
      assertEquals(List.of(), new SessionScript(script).runInRealTime(server));
    }
  }

  private void unpack(String folder) throws IOException {
    try (InputStream packed = getClass().getResourceAsStream("/folders/" + folder + ".zip");
        ZipInputStream files = new ZipInputStream(packed)) {
      for (ZipEntry each = files.getNextEntry(); each != null; each = files.getNextEntry()) {
        Path file = data.resolve(each.getName());
        Files.createDirectories(file.getParent());
        Files.copy(files, file);
      }
    }
  }
}
