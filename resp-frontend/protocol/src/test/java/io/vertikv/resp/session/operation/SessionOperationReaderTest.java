package io.vertikv.resp.session.operation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Caller;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.CommandTable;
import io.vertikv.redis.command.Databases;
import io.vertikv.redis.keyspace.DataCommands;
import io.vertikv.redis.memory.MemoryTx;
import io.vertikv.redis.replay.FixedExpiry;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.DatabaseNumbers;
import io.vertikv.redis.type.Key;
import io.vertikv.resp.admin.AdminCommands;
import io.vertikv.resp.admin.ServerCommands;
import io.vertikv.resp.change.KeyCounts;
import io.vertikv.resp.change.RegionTask;
import io.vertikv.resp.eval.Scripts;
import io.vertikv.resp.limit.UserBudget;
import io.vertikv.resp.node.DiskRoom;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.server.TestFacts;
import io.vertikv.resp.server.Wire;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.SessionCommand;
import io.vertikv.resp.session.TestPorts;
import io.vertikv.resp.session.TickingLoop;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.resp.session.dispatch.FrontEnds;
import io.vertikv.resp.session.stats.Statistics;
import io.vertikv.resp.table.ConnectionCommands;
import io.vertikv.resp.table.TransactionCommands;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.role.OperationTrait;
import io.vertikv.txn.route.wire.PortableOperation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A session of one node whose operations are run by another: everything goes there and back as bytes. */
class SessionOperationReaderTest {
  private static final String SCRIPT = "redis.call('GET','a')";
  private static final String READ_A = "EVAL " + SCRIPT + " 0";

  private final TickingLoop loop = new TickingLoop();
  private final MemoryTx tx = new MemoryTx();
  /** A cluster that lacks it lacks all later ones too. */
  private Feature unsupportedHere;
  private final FrontEnd here = frontEnd(feature -> unsupportedHere == null || feature.compareTo(unsupportedHere) < 0);
  private final FrontEnd there = frontEnd(feature -> true);
  private final SessionOperationReader reader = new SessionOperationReader(there, loop);
  private final List<byte[]> sent = new ArrayList<>();
  private final List<Integer> copied = new ArrayList<>();
  private final List<Boolean> anywhere = new ArrayList<>();
  private final List<Long> staleness = new ArrayList<>();
  private final List<Boolean> needy = new ArrayList<>();
  private final List<Boolean> ranges = new ArrayList<>();
  private final FrontLoop frontLoop = new FrontLoop(here, loop, new Away(), RegionFacts.one());
  private final StringBuilder replies = new StringBuilder();
  private final List<byte[]> outcomes = new ArrayList<>();
  private final Session session;
  private Runnable beforeOutcome = () -> {};

  SessionOperationReaderTest() {
    frontLoop.start();
    here.databases().regionFollowed();
    there.databases().regionLed(loop);
    session = frontLoop.open(new Sink());
  }

  private FrontEnd frontEnd(Predicate<Feature> supported) {
    Databases databases = new Databases();
    List<CommandSpec> commands = new ArrayList<>(ConnectionCommands.TABLE);
    commands.addAll(TransactionCommands.TABLE);
    commands.addAll(DataCommands.TABLE);
    commands.addAll(ServerCommands.table(databases));
    commands.removeIf(command -> command.name().matches("ACL|SQL.SESSION|SQL.USERS|CONFIG|MIGRATE"));
    Scripts own = new Scripts(() -> 0);
    commands.addAll(own.commands());
    Map<String, SessionCommand> code = new HashMap<>(AdminCommands.all(new TestFacts(new CompletableFuture<>())));
    code.putAll(own.sessionCommands());
    FrontEnd frontEnd = FrontEnds.create(RespConfig.defaults(), new CommandTable(commands), code, databases,
        TestPorts.alone(supported, DiskRoom.ENOUGH).withScripts(own));
    own.serve(frontEnd);
    return frontEnd;
  }

  private final class Away implements RegionGateway {
    private final List<RegionOperation> waiting = new ArrayList<>();

    @Override
    public void submit(RegionOperation operation) { waiting.add(operation); }

    @Override
    public void flush() {
      List<RegionOperation> together = List.copyOf(waiting);
      waiting.clear();
      for (RegionOperation each : together) travel((PortableOperation) each);
    }

    private void travel(PortableOperation operation) {
      ByteWriter out = new ByteWriter();
      Span rest = operation.writeStart(out);
      copied.add(out.length());
      if (rest != null) out.raw(rest.bytes(), rest.at(), rest.length());
      sent.add(out.toByteArray());
      anywhere.add(operation.anyReplica());
      staleness.add(operation.staleNanosMax());
      RegionOperation remote = reader.read(new ByteReader(out.toByteArray()));
      assertEquals(operation.mode(), remote.mode());
      ranges.add(operation.is(OperationTrait.COVERS_RANGE));
      needy.add(remote.is(OperationTrait.MAY_NEED_OTHER_KEYS));
      assertEquals(operation.is(OperationTrait.MAY_NEED_OTHER_KEYS), remote.is(OperationTrait.MAY_NEED_OTHER_KEYS));
      assertEquals(count(operation::routingKeys), count(remote::routingKeys));
      assertEquals(count(operation::keys), count(remote::keys));
      remote.run(tx);
      tx.commit();
      outcomes.add(remote.codec().outcome());
      beforeOutcome.run();
      operation.recall(outcomes.getLast());
      operation.completed();
    }
  }

  private static int count(Consumer<Consumer<byte[]>> keys) {
    List<byte[]> told = new ArrayList<>();
    keys.accept(told::add);
    return told.size();
  }

  private final class Sink implements Connection {
    @Override
    public ByteBuf buffer() { return Unpooled.buffer(); }

    @Override
    public void send(ByteBuf bytes) { replies.append(bytes.toString(StandardCharsets.UTF_8)); }

    @Override
    public void flush() {}

    @Override
    public void reading(boolean on) {}

    @Override
    public long unsentBytes() { return 0; }

    @Override
    public void closeAfterSending() {}

    @Override
    public void close() {}

    @Override
    public String peerAddress() { return "127.0.0.1:4242"; }

    @Override
    public String localAddress() { return "127.0.0.1:6379"; }
  }

  private String ask(String... commands) {
    replies.setLength(0);
    for (String command : commands) {
      session.received(Unpooled.wrappedBuffer(Wire.encoded(command.split(" "))));
      loop.runAll();
    }
    return replies.toString().replace("\r\n", " ").strip();
  }

  @Test
  void theQuestionForKeyCountsHasPinnedBytes() {
    ByteWriter out = new ByteWriter(16);
    new TaskRun(new byte[]{0}, 0, new KeyCounts(16)).writeTo(out);
    assertEquals("0108" + "0100" + "0000000000000000" + "070010", HexFormat.of().formatHex(out.toByteArray()));
    assertEquals(new KeyCounts(16), RegionTask.readFrom(new ByteReader(new byte[]{7, 0, 16})));
  }

  @Test
  void theCallsOfALimitedUsersScriptsAreCountedThere() {
    unsupportedHere = Feature.REPORTED_SCRIPTS;
    here.access().configure("file",
        "user default on nopass ~a +@all max-connections=9".getBytes(StandardCharsets.UTF_8));
    loop.runAll();
    UserBudget budget = here.access().state().budgets().get("default");
    ask(READ_A, "MULTI", READ_A, "GET a", "EXEC");
    assertEquals(5 + 2, budget.usage().spent().commands());
    assertEquals("0116" + "0115", HexFormat.of().formatHex(sent.getFirst(), 0, 4));
    assertEquals(-1, new String(sent.getLast(), StandardCharsets.ISO_8859_1).indexOf("max-connections"));
  }

  @Test
  void aCommandIsRunThereAndItsReplyAndFiguresComeBack() {
    assertEquals("+OK $1 1 $-1 -ERR value is not an integer or out of range",
        ask("SET a 1", "GET a", "GET b", "INCRBY a x"));
    assertEquals(new Statistics.Lookups(1, 1, 0), here.statistics().lookups());
    assertEquals(List.of("get", "incrby", "set"),
        here.statistics().byCommand().stream().map(Statistics.CommandStatistics::name).sorted().toList());
    assertEquals(0, here.stageTimes().whole().count(), "what ran elsewhere has no stages here");
  }

  @Test
  void aPageAndItsOutcomeHavePinnedBytes() {
    ask("SETRANGE k 70000 x");
    String request = "010e" + "0000000000000009" + "0105" + "02" + "64" + "0002" + "03474554" + "016b";
    ByteReader in = new ByteReader(HexFormat.of().parseHex(request.substring(4)));
    PageRun page = PageRun.readFrom(in, there.routes());
    ByteWriter out = new ByteWriter();
    page.writeTo(out);
    assertEquals(request, HexFormat.of().formatHex(out.toByteArray()));
    page.run(tx, there.databases(), there.events(), Long.MAX_VALUE);
    assertEquals("01" + "00" + "01" + "f2a204" + "0107" + "04020000",
        HexFormat.of().formatHex(OperationCodec.outcome(page::writeOutcome)));
  }

  @Test
  void aTimedPageHasPinnedBytesAndSeesAKeyThatHasExpiredSince() {
    ask("SET k v PX 10");
    String request = "010f" + "0000000000000007" + "0000000000000009" + "0105" + "02" + "64" + "0002"
        + "03474554" + "016b";
    PageRun page = PageRun.readTimed(new ByteReader(HexFormat.of().parseHex(request.substring(4))), there.routes());
    ByteWriter out = new ByteWriter();
    page.writeTo(out);
    assertEquals(request, HexFormat.of().formatHex(out.toByteArray()));
    page.run(new FixedExpiry(tx, Long.MAX_VALUE), there.databases(), there.events(), Long.MAX_VALUE);
    assertInstanceOf(RespReply.Bulk.class, ((PageRun.Whole) page.result()).reply());
  }

  @Test
  void aCommandIsPassedOnAsItsClientSentIt() {
    ask("SELECT 3", "GET ab");
    assertEquals("0115 03 02 0003 0602 474554 0d0a24320d0a 6162".replace(" ", ""),
        HexFormat.of().formatHex(sent.getFirst()));
  }

  @Test
  void aDeadlineFollowsTheCaller() {
    Args args = Args.of(3, new byte[]{'x'}).by(Caller.withDeadline(Caller.WITHOUT_SQL, 9));
    ByteWriter out = new ByteWriter();
    OperationCodec.write(args, out);
    assertEquals("03 00 00 00 00 0000000000000009 01 0178".replace(" ", ""),
        HexFormat.of().formatHex(out.toByteArray()));
    Args read = OperationCodec.args(new ByteReader(out.toByteArray()));
    assertEquals(9, read.deadline());
    assertTrue(read.isRestricted());
  }

  @Test
  void aLongValueIsPassedOnWithoutACopy() {
    String value = "v".repeat(100_000);
    assertEquals("+OK $100000 " + value, ask("SET a " + value, "GET a"));
    assertEquals(12, copied.getFirst());
  }

  @Test
  void inlineCommandsAndManyArgumentsArriveWhole() {
    session.received(Unpooled.wrappedBuffer("MSET a '' b \"x y\"\r\n".getBytes(StandardCharsets.US_ASCII)));
    loop.runAll();
    assertEquals("*2 $0  $3 x y", ask("MGET a b"));
    assertEquals(":1023 :1024", ask("EXISTS" + " a".repeat(1023), "EXISTS" + " a".repeat(1024)));
    assertEquals(List.of(21, 21, 21, 1), sent.stream().map(each -> (int) each[1]).toList());
  }

  @Test
  void aTrackedScriptIsWrittenLikeThisAndItsOutcomeNamesWhatItHasRead() {
    unsupportedHere = Feature.REPORTED_SCRIPTS;
    ask("HELLO 3", "CLIENT TRACKING ON", READ_A, "MULTI", READ_A, "EXEC");
    String command = "0003 044556414c 15" + HexFormat.of().formatHex(SCRIPT.getBytes(StandardCharsets.US_ASCII))
        + "0130";
    assertEquals(("0109" + command).replace(" ", ""), HexFormat.of().formatHex(sent.getFirst()));
    assertEquals(("010a 00 01" + command).replace(" ", ""), HexFormat.of().formatHex(sent.getLast()));
    for (byte[] each : outcomes) assertTrue(HexFormat.of().formatHex(each).endsWith("020161"));
    assertEquals(1, here.tracking().figures().keys());
  }

  @Test
  void theOutcomeOfAScriptBringsItsStatisticsDenialsAndLog() {
    here.access().configure("file", "user default on nopass ~a +@all".getBytes(StandardCharsets.UTF_8));
    loop.runAll();
    String script = "EVAL redis.pcall('GET','b');redis.log(2,'x') 0";
    ask(script);
    assertEquals("0118" + "914e" + "0115", HexFormat.of().formatHex(sent.getFirst(), 0, 6));
    String statistics = "01 03676574 00 00 01 00" + "01 03455252 01" + "00" + "00";
    String log = "01" + "01 034b4559 0162 01" + "01 02 0178" + "00";
    assertTrue(HexFormat.of().formatHex(outcomes.getFirst()).endsWith((statistics + log).replace(" ", "")));
    assertEquals(Map.of("ERR", 1L), here.statistics().byErrorCode());
    assertEquals(1, here.access().denials().counts().get("key"));
    assertEquals(0, there.access().denials().counts().get("key"));

    unsupportedHere = Feature.REPORTED_SCRIPTS;
    ask(script);
    assertEquals(1, here.access().denials().counts().get("key"));
    assertEquals(1, there.access().denials().counts().get("key"));
  }

  @Test
  void aBlockTakesItsMessagesToTheLeaderOnceAllNodesCan() {
    assertEquals("+OK +QUEUED +QUEUED *2 $-1 :0", ask("MULTI", "GET a", "SPUBLISH c m", "EXEC"));
    assertTrue(new String(sent.getLast(), StandardCharsets.ISO_8859_1).contains("SPUBLISH"));
    unsupportedHere = Feature.PUBLISHING_BLOCKS;
    assertEquals("+OK +QUEUED +QUEUED *2 $-1 :0", ask("MULTI", "GET a", "SPUBLISH c m", "EXEC"));
    assertEquals(-1, new String(sent.getLast(), StandardCharsets.ISO_8859_1).indexOf("SPUBLISH"));
  }

  @Test
  void anOperationNamesItsClientIfThatTracksKeys() {
    ask("HELLO 3", "CLIENT TRACKING ON", "SET a 1");
    assertEquals("012001", HexFormat.of().formatHex(sent.getFirst(), 0, 3));
  }

  @Test
  void aMonitoredScriptIsWrittenLikeThisAndItsOutcomeListsItsCalls() {
    unsupportedHere = Feature.REPORTED_SCRIPTS;
    frontLoop.monitors().add(frontLoop.open(new Sink()));
    ask(READ_A, "MULTI", READ_A, "EXEC");
    String command = "0003 044556414c 15" + HexFormat.of().formatHex(SCRIPT.getBytes(StandardCharsets.US_ASCII))
        + "0130";
    assertEquals(("010b 01" + command).replace(" ", ""), HexFormat.of().formatHex(sent.getFirst()));
    assertEquals(("010b 02 00 01" + command).replace(" ", ""), HexFormat.of().formatHex(sent.getLast()));
    for (byte[] each : outcomes)
      assertTrue(HexFormat.of().formatHex(each).endsWith("00 08 00 02 03474554 0161".replace(" ", "")));
  }

  /** The change finds the key in no table, and passes the reply. */
  @ParameterizedTest
  @ValueSource(strings = {"CLIENT TRACKING ON", "CLIENT TRACKING ON BCAST"})
  void aKeyThatChangesWhileAScriptsOutcomeTravelsIsInvalidatedBehindTheReply(String tracking) {
    CommittedChanges changes = new CommittedChanges();
    here.tracking().follow(changes);
    ask("HELLO 3", tracking);
    assertEquals("_", ask(READ_A));
    assertEquals("_", ask(READ_A.replace("'a'", "'b'")));
    beforeOutcome = () -> changes.listener().changed(null, List.of(new Key(0, new byte[]{'c'}).header()), List.of());
    assertTrue(ask(READ_A.replace("'a'", "'c'")).contains("_ >2 $10 invalidate *1 $1 c"), replies::toString);
  }

  /** The database is the stored one there; 0 and more in front of the command say by which settings. */
  @Test
  void aShareIsWrittenLikeThis() {
    Args args = Args.of(3, "DBSIZE".getBytes(StandardCharsets.US_ASCII));
    CommandRun command = new CommandRun(here.routes().find(args), args, here.replyMemory());
    for (long database : new long[]{ShareRun.AS_SAID, ShareRun.AS_STORED, 301}) {
      ShareRun share = new ShareRun(new byte[]{9}, database, command);
      ByteWriter out = new ByteWriter();
      share.writeTo(out);
      String kind = database == ShareRun.AS_SAID ? "04 0109" : database == 0 ? "05 0109 00" : "05 0109 ad02";
      assertEquals(("01" + kind + "0301 06 444253495a45").replace(" ", ""),
          HexFormat.of().formatHex(out.toByteArray()));
      if (database < 301) reader.read(new ByteReader(out.toByteArray())).run(tx);
      else assertThrows(SharedSettings.Differ.class, () -> reader.read(new ByteReader(out.toByteArray())).run(tx));
    }
  }

  @Test
  void aShareOfASnapshotHasItsTimestamp() {
    Args args = Args.of(3, "DBSIZE".getBytes(StandardCharsets.US_ASCII));
    ByteWriter out = new ByteWriter();
    ShareRun.asOf(new byte[]{9}, 0x0102, new CommandRun(here.routes().find(args), args, here.replyMemory()))
        .writeTo(out);
    assertEquals("010d 0109 0000000000000102 0301 06 444253495a45".replace(" ", ""),
        HexFormat.of().formatHex(out.toByteArray()));
    assertEquals(0x0102, reader.read(new ByteReader(out.toByteArray())).asOf());
  }

  @Test
  void aBlockIsRunThereAndItsSessionCommandsHere() {
    assertEquals("+OK +QUEUED +QUEUED +QUEUED +QUEUED *4 +OK +PONG +OK $-1",
        ask("MULTI", "SET a 1", "PING", "SELECT 1", "GET a", "EXEC"));
    assertEquals("$-1", ask("GET a"));
  }

  /** The region there sends back what is behind them when a split has parted their keys. */
  @Test
  void theOtherNodeKnowsWhatMayNeedKeysThatItDoesNotName() {
    ask("GET a", "SORT l BY w_*", "MULTI", "SORT l BY w_*", "EXEC", "MULTI", "GET a", "EXEC", "WATCH a", "RANDOMKEY");
    assertEquals(List.of(false, true, true, false, false, false), needy);
  }

  @Test
  void theRouterKnowsWhichCommandsCoverARange() {
    ask("RAW.GET a", "RAW.SCAN a z", "RAW.CHECKSUM a z", "RAW.DELRANGE a z", "MULTI", "GET a", "RAW.SCAN a z", "EXEC",
        "MULTI", "GET a", "EXEC");
    assertEquals(List.of(false, true, true, true, true, false), ranges);
  }

  @Test
  void aWatchedKeyIsLookedAtThere() {
    assertEquals("+OK +OK +OK +QUEUED *-1", ask("WATCH a", "SET a 1", "MULTI", "GET a", "EXEC"));
    assertEquals("+OK +OK +QUEUED *1 $1 1", ask("WATCH a", "MULTI", "GET a", "EXEC"));
  }

  @Test
  void databasesThatAnOlderProgramHasSwappedAreFoundInTheData() {
    ask("SET a 1");
    tx.put(DatabaseNumbers.place(), new byte[]{1, 2, 1, 0});
    there.databases().regionLed(loop);
    assertEquals("$-1 +OK $1 1", ask("GET a", "SELECT 1", "GET a"));
    assertEquals(0, here.databases().latest().stored(0), "the map of this node is not used");
    there.databases().regionLed(loop);
    assertEquals("$1 1", ask("GET a"));
    assertEquals(0, there.databases().latest().stored(1));
  }

  @Test
  void onlyReadsOfAReadOnlyConnectionMayBeAnsweredByAnyReplica() {
    ask("GET a", "READONLY", "GET a", "SET a 1", "GET a", "READWRITE", "GET a");
    assertEquals(List.of(false, true, false, true, false), anywhere);
  }

  @Test
  void onlyReadsOfAConnectionThatWantsItMayBeStale() {
    ask("GET a", "CLIENT STALE-READS ON", "GET a", "SET a 1", "WATCH a", "MULTI", "GET a", "EXEC",
        "CLIENT STALE-READS ON MAXAGE 5000", "GET a", "CLIENT STALE-READS OFF", "GET a", "READONLY", "GET a");
    assertEquals(List.of(0L, Long.MAX_VALUE, 0L, 0L, 0L, 5_000_000_000L, 0L, 0L), staleness);
    assertEquals(List.of(false, true, false, false, false, true, false, true), anywhere);
    staleness.clear();
    ask("CLIENT STALE-READS ON", "RESET", "GET a");
    assertEquals(List.of(0L), staleness);
    assertEquals("-ERR syntax error", ask("CLIENT STALE-READS MAYBE"));
    assertEquals("-ERR syntax error", ask("CLIENT STALE-READS OFF MAXAGE 5"));
    assertEquals("-ERR MAXAGE must be a number of milliseconds from 1 to 86400000",
        ask("CLIENT STALE-READS ON MAXAGE 0"));
  }

  @Test
  void aReadBehindAnUnansweredWriteGoesToTheLeader() {
    ask("READONLY");
    for (String each : List.of("SET a 1", "GET a")) {
      session.received(Unpooled.wrappedBuffer(Wire.encoded(each.split(" "))));
    }
    loop.runAll();
    assertEquals(List.of(false, false), anywhere);
  }

  @Test
  void whatIsNoOperationIsRefused() {
    ask("SET a 1", "MULTI", "GET a", "EXEC", "WATCH a");
    for (byte[] whole : sent) {
      for (int length = 0; length < whole.length; length++) {
        byte[] part = Arrays.copyOf(whole, length);
        assertThrows(MalformedBytes.class, () -> reader.read(new ByteReader(part)));
      }
    }
    for (String bad : List.of("0101 00 01 03 666f6f", "0101 00 01 04 50494e47", "0101 00 01 03 474554", "0109",
        "0101 00 00", "0901", "0102 00 ffffffff7f", "0115 00 02 0003 ffffffff0701 474554 61",
        "0115 00 02 0003 0002 474554 61",
        "0115 00 02 0003 0001 474554 6162")) {
      byte[] bytes = HexFormat.of().parseHex(bad.replace(" ", ""));
      assertThrows(MalformedBytes.class, () -> reader.read(new ByteReader(bytes)), bad);
    }
  }
}
