package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.vertikv.proof.chaos.cluster.SmallDisk;
import io.vertikv.proof.clients.NodeExtension;
import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.replay.BatchedCommand;
import io.vertikv.redis.replay.RestoreKeysCommand;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.PastReader;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.txn.ordered.SqlRange;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.IntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@ExtendWith(NodeExtension.class)
@Timeout(60)
class BulkLoaderTest {
  private static final int KEYS = 3_000;
  private static final long FUTURE_MILLIS = 4_000_000_000_000L;

  private final RunningNode node;
  private final List<String> lost = new CopyOnWriteArrayList<>();

  BulkLoaderTest(RunningNode node) { this.node = node; }

  /** With few commands the load would end as if all were stored; with many it would wait for the dead thread. */
  @ParameterizedTest
  @ValueSource(ints = {1, 5_000})
  void aThreadThatDiesFailsTheLoad(int commands) throws IOException {
    Error death = new OutOfMemoryError("made by the test");
    try (BulkLoader loader = new BulkLoader(new LocalServer(node), 1, 1 << 10, _ -> { throw death; })) {
      IOException failure = assertThrows(IOException.class, () -> {
        for (int i = 0; i < commands; i++) loader.add(WriteCommand.of(0, "INCRBY", "key", "no number"));
        loader.finish();
      });
      assertSame(death, failure.getCause());
    }
  }

  @Test
  @Tag("slow")
  void batchesAreSortedAndEndAtTheBordersOfRegions() throws IOException {
    try (RunningNode split = RunningNode.start(Shape.PRODUCTION.withRegions(8), Map.of())) {
      LocalServer server = new LocalServer(split);
      load(server, BulkLoader.SMALL_BUFFER_BYTES, strings());
      assertStrings(server);
      long batches = calls(server, "restore-keys");
      assertTrue(batches >= 8 && batches < 50, batches + " batches");
      assertEquals(0, calls(server, "restore-part"));
    }
  }

  /** The first parts share blocks with a checkpoint. Each key comes twice, and the second value must replace the first. */
  @Test
  @Tag("slow")
  void valuesOfSeveralPartsAreWholeOverSeveralRegions() throws IOException {
    int keys = 40;
    List<WriteCommand> commands = new ArrayList<>();
    for (String text : List.of("old", "new"))
      for (int i = 0; i < 2 * keys; i++)
        commands.add(new KeyPart(1, bytes("key:" + i / 2), i % 2 == 0 ? KeyPart.NEW : text.length(), 0,
            RdbPayload.encode(new RdbValue.Text(bytes(text)))).toCommand());
    try (RunningNode split = RunningNode.start(Shape.PRODUCTION.withRegions(8), Map.of())) {
      LocalServer server = new LocalServer(split);
      load(server, BulkLoader.SMALL_BUFFER_BYTES, commands.subList(0, 2 * keys));
      assertEquals(1 + 3, calls(server, "exec"), "a probe, and blocks of 16");
      load(server, BulkLoader.SMALL_BUFFER_BYTES, commands);
      for (int i = 0; i < keys; i++) assertEquals("newnew", server.shown("SELECT 1", "GET key:" + i));
      assertEquals(List.of(), lost);
    }
  }

  @Test
  void aUserOfSomeKeysLoadsThoseAndNoOthers() throws IOException {
    LocalServer server = new LocalServer(node);
    server.call("ACL", "SETUSER", "loader", "on", ">secret", "~key:*", "+@all");
    try {
      RedisServer limited = new RedisServer(LocalServer.HOST, node.port(), "loader", "secret", null);
      load(limited, 16 << 10, strings());
      assertTrue(assertThrows(Refusal.class, () -> load(limited, 16 << 10, List.of(string(0, "other", "v", 0))))
          .is(ErrorKind.NO_PERMISSION));
      assertStrings(server);
    } finally {
      server.call("ACL", "DELUSER", "loader");
    }
  }

  /** In one buffer, and across many. */
  @ParameterizedTest
  @CsvSource({"1024, false", "1024, true", "1048576, false", "1048576, true"})
  void commandsOnOneKeyKeepTheirOrder(int bufferBytes, boolean sorts, @TempDir Path folder) throws IOException {
    List<WriteCommand> commands = Stream.<IntFunction<WriteCommand>>of(i -> string(0, "key:" + i, "first", 0),
        i -> i % 2 == 0 ? WriteCommand.of(0, "DEL", "key:" + i) : string(0, "key:" + i, "second", 0),
        i -> string(0, "key:" + i, "third", 0), i -> WriteCommand.of(0, "APPEND", "key:" + i, "+"),
        i -> string(1, "key:" + i, "elsewhere", 0)).flatMap(step -> IntStream.range(0, 100).mapToObj(step)).toList();
    LocalServer server = new LocalServer(node);
    load(server, bufferBytes, sorts ? folder : null, commands);
    for (int i = 0; i < 100; i++) assertEquals("third+", server.text("GET", "key:" + i));
    assertEquals("elsewhere", server.shown("SELECT 1", "GET key:7"));
  }

  @Test
  void aDamagedValueIsNamedAndTheOtherKeysOfItsBatchAreStored() throws IOException {
    LocalServer server = new LocalServer(node);
    server.call("SET", "damaged", "old");
    WriteCommand damaged = new KeyPart(0, bytes("damaged"), KeyPart.NEW, 0, new byte[20]).toCommand();
    damaged.words().getLast()[1] = 1;
    load(server, BulkLoader.SMALL_BUFFER_BYTES, Stream.concat(strings().stream(), Stream.of(damaged)).toList());
    assertEquals(List.of("\"damaged\" of database 0: ERR DUMP payload version or checksum are wrong"), lost);
    assertStrings(server);
  }

  /** The keys come in many buffers. Some exist already, and the leader knows of others that they are absent. */
  @Test
  void sortedKeysFillGapsInLargeBatches(@TempDir Path folder) throws IOException {
    int keys = 40_000;
    LocalServer server = new LocalServer(node);
    List<String> names = IntStream.range(0, keys).mapToObj(i -> "key:" + i).toList();
    server.call("MSET", "key:7", "old", "key:8", "old", "other", "stays");
    server.call("MGET", names.subList(0, 500));
    long before = calls(server, "restore-keys");
    load(server, 256 << 10, folder,
        IntStream.range(0, keys).mapToObj(i -> string(0, "key:" + i, "value " + i, i % 2 * FUTURE_MILLIS)).toList());
    assertEquals(List.of(), lost);
    LocalServer.assertHas(server.text("INFO", "keyspace"), "db0:keys=" + (keys + 1) + ",expires=" + keys / 2 + ",");
    List<RespReply> values = ReplyParts.items(server.call("MGET", names));
    for (int i = 0; i < keys; i++) assertEquals("value " + i, ReplyParts.text(values.get(i)));
    assertEquals("stays", server.text("GET", "other"));
    long batches = calls(server, "restore-keys") - before;
    assertTrue(batches < keys / RestoreKeysCommand.KEYS_MAX, batches + " batches");
    try (Stream<Path> left = Files.list(folder)) {
      assertEquals(List.of(), left.toList());
    }
  }

  /** Fewer keys than an event loop takes, but enough bytes for table entries. */
  @Test
  void theChangeFeedHasTheKeysOfTableEntries() throws IOException {
    LocalServer server = new LocalServer(node);
    String value = "v".repeat(8_000);
    try (ClusterLink link = new ClusterLink(server)) {
      long fromTs = ReplyParts.integer(link.call("RETENTION", "CREATE", "tables", 60, "CHANGES"));
      load(server, BulkLoader.SMALL_BUFFER_BYTES,
          IntStream.range(0, 900).mapToObj(i -> string(0, "{one slot}" + i, value, 0)).toList());
      List<String> changed = new ArrayList<>();
      PastReader.changes(link, TimelinePosition.withoutId(fromTs), link.now(),
          commit -> commit.commands().forEach(command -> changed.add(command.text(1))));
      assertEquals(IntStream.range(0, 900).mapToObj(i -> "{one slot}" + i).sorted().toList(),
          changed.stream().sorted().toList());
    } finally {
      server.call("RETENTION", "DROP", "tables");
    }
    assertEquals(value, server.text("GET", "{one slot}7"));
  }

  @Test
  void rawKeysComeInBatchesAndKeepTheirOrder() throws IOException {
    LocalServer server = new LocalServer(node);
    List<WriteCommand> commands = new ArrayList<>();
    for (int i = 0; i < KEYS; i++) commands.add(raw("RAW.SET", "row" + (KEYS + i), "v".repeat(200) + i));
    commands.addAll(List.of(raw("RAW.DEL", "row" + KEYS), raw("RAW.DEL", "row" + (KEYS + 1)),
        raw("RAW.SET", "row" + (KEYS + 1), "again", "PXAT", FUTURE_MILLIS)));
    long before = calls(server, "raw.set");
    load(server, BulkLoader.SMALL_BUFFER_BYTES, commands);
    assertEquals(before, calls(server, "raw.set"));
    assertEquals(RespReply.NIL, server.call("RAW.GET", "row" + KEYS));
    assertEquals("again", server.text("RAW.GET", "row" + (KEYS + 1)));
    assertTrue(server.number("RAW.PTTL", "row" + (KEYS + 1)) > 0);
    for (int i = 2; i < KEYS; i += 97) assertEquals("v".repeat(200) + i, server.text("RAW.GET", "row" + (KEYS + i)));
  }

  @Test
  void aBatchOfCommandsNeedsThePermissionForEachAndCarriesOnlyWritesOfOneOrderedKey() throws IOException {
    LocalServer server = new LocalServer(node);
    assertEquals("0203075241572e534554016b0176", HexFormat.of().formatHex(batch(raw("RAW.SET", "k", "v"))));
    for (WriteCommand other : List.of(raw("SET", "k", "v"), raw("RAW.DELRANGE", "a", "z"), raw("RAW.SET", "k")))
      assertThrows(Refusal.class, () -> server.call(RestoreKeysCommand.NAME, batch(other)), other.name());
    server.call("ACL", "SETUSER", "noraw", "on", ">secret", "~*", "+@all", "-raw.set");
    server.call("ACL", "SETUSER", "nosql", "on", ">secret", "~*", "+@all", "-sql.login");
    try (RespLink noRaw = new RedisServer(LocalServer.HOST, node.port(), "noraw", "secret", null).open();
        RespLink noSql = new RedisServer(LocalServer.HOST, node.port(), "nosql", "secret", null).open()) {
      byte[] ofSql = batch(raw("RAW.SET", SqlRange.versionKey(), "v"));
      byte[] plain = batch(raw("RAW.SET", "k", "v"));
      assertTrue(
          assertThrows(Refusal.class, () -> noRaw.call(RestoreKeysCommand.NAME, plain)).is(ErrorKind.NO_PERMISSION));
      assertTrue(
          assertThrows(Refusal.class, () -> noSql.call(RestoreKeysCommand.NAME, ofSql)).is(ErrorKind.NO_PERMISSION));
      assertEquals(RespReply.integer(1), noSql.call(RestoreKeysCommand.NAME, plain));
    } finally {
      server.call("ACL", "DELUSER", "noraw", "nosql");
    }
  }

  private static WriteCommand raw(Object... words) { return WriteCommand.of(WriteCommand.NO_DATABASE, words); }

  private static byte[] batch(WriteCommand command) {
    ByteWriter batch = new ByteWriter();
    BatchedCommand.write(command, batch);
    return batch.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(ints = {KEYS / 2, KEYS})
  @Tag("slow")
  void aSortFolderThatFillsUpLosesNoKey(int keysBefore, @TempDir Path folder) throws IOException, InterruptedException {
    assumeTrue(SmallDisk.possible(folder), "this user may not mount");
    LocalServer server = new LocalServer(node);
    List<IOException> failures = new CopyOnWriteArrayList<>();
    List<WriteCommand> commands = strings();
    try (SmallDisk disk = SmallDisk.mount(folder.resolve("sort"));
        BulkLoader loader = new BulkLoader(server, 3, 16 << 10, lost::add)) {
      loader.sortIn(folder.resolve("sort"), _ -> {}, failures::add);
      for (WriteCommand command : commands.subList(0, keysBefore)) loader.add(command);
      disk.fill();
      for (WriteCommand command : commands.subList(keysBefore, KEYS)) loader.add(command);
      loader.finish();
    }
    assertEquals(1, failures.size());
    assertStrings(server);
  }

  /** Half of the free space takes no buffer, or a few. */
  @ParameterizedTest
  @ValueSource(ints = {8 << 10, 128 << 10})
  @Tag("slow")
  void aSortFolderWithLittleRoomIsNotFilledAndLosesNoKey(int freeBytes, @TempDir Path folder)
      throws IOException, InterruptedException {
    assumeTrue(SmallDisk.possible(folder), "this user may not mount");
    LocalServer server = new LocalServer(node);
    try (SmallDisk disk = SmallDisk.mount(folder.resolve("sort"))) {
      disk.fillExcept(freeBytes);
      load(server, 16 << 10, folder.resolve("sort"), strings());
    }
    assertEquals(List.of(), lost);
    assertStrings(server);
  }

  private void load(RespLink.Opener cluster, int bufferBytes, List<WriteCommand> commands) throws IOException {
    load(cluster, bufferBytes, null, commands);
  }

  /** @param sortFolder null: none */
  private void load(RespLink.Opener cluster, int bufferBytes, Path sortFolder, List<WriteCommand> commands)
      throws IOException {
    try (BulkLoader loader = new BulkLoader(cluster, 3, bufferBytes, lost::add)) {
      if (sortFolder != null) loader.sortIn(sortFolder, _ -> {}, failure -> lost.add(failure.toString()));
      for (WriteCommand command : commands) loader.add(command);
      loader.finish();
    }
  }

  /** Every second one has a TTL. */
  private static List<WriteCommand> strings() {
    return IntStream.range(0, KEYS).mapToObj(i -> string(0, "key:" + i, "value " + i, i % 2 * FUTURE_MILLIS)).toList();
  }

  private static void assertStrings(LocalServer server) throws IOException {
    LocalServer.assertHas(server.text("INFO", "keyspace"), "db0:keys=" + KEYS + ",expires=" + KEYS / 2 + ",");
    List<RespReply> values = ReplyParts
        .items(server.call("MGET", IntStream.range(0, KEYS).mapToObj(i -> "key:" + i).toList()));
    for (int i = 0; i < KEYS; i++) assertEquals("value " + i, ReplyParts.text(values.get(i)));
    assertEquals(FUTURE_MILLIS, server.number("PEXPIRETIME", "key:1"));
  }

  private static WriteCommand string(int db, String key, String value, long expireAtMillis) {
    return new KeyPart(db, bytes(key), KeyPart.NEW, expireAtMillis, RdbPayload.encode(new RdbValue.Text(bytes(value))))
        .toCommand();
  }

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.UTF_8); }

  private static long calls(LocalServer server, String command) throws IOException {
    Matcher calls = Pattern.compile("cmdstat_" + command + ":calls=(\\d+)")
        .matcher(server.text("INFO", "commandstats"));
    return calls.find() ? Long.parseLong(calls.group(1)) : 0;
  }
}
