package io.vertikv.proof.differential.generate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.differential.generate.ObservedServer.Access;
import io.vertikv.proof.differential.generate.ObservedServer.Outcome;
import io.vertikv.proof.generate.CommandGenerator;
import io.vertikv.proof.generate.CommandLines;
import io.vertikv.proof.generate.CommandLines.CommandLine;
import io.vertikv.proof.generate.TestCommand;
import io.vertikv.proof.generate.WordGenerator;
import io.vertikv.redis.command.Argument;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.replay.BatchedKey;
import io.vertikv.resp.server.TestServer;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.MapTx.Touch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * No command touches a key without its check. Each line of the command table runs without limits, while the storage reports the keys that it
 * touches. Then it runs again for each of these keys, as users who lack a permission for only that key: alone, in MULTI, in a script, and in a
 * transaction that locks. What a command declares about its keys plays no part, so a wrong declaration is found.
 *
 * <p>A new command is drawn from its syntax. If no draw succeeds, the test fails until the command has a line in {@link #SAMPLES}.
 */
@Tag("slow")
class KeyPermissionsTest {
  private static final int DRAWS = 12;
  private static final int DRAWS_MAX = 1_000;
  /** So many different ways of touching keys are tried for one command, beside its samples. */
  private static final int SHAPES_MAX = 3;

  /** Commands that are not drawn, because their words name another server or would disturb this one. */
  private static final List<String> SAMPLES = List.of("MIGRATE 127.0.0.1 PORT s1 0 5000 REPLACE",
      "MIGRATE 127.0.0.1 PORT  0 5000 COPY REPLACE KEYS s1 h1", "RESTORE-PART s1 NEW 0 PAYLOAD", "RESTORE-KEYS BATCH",
      "REPLAY n", "STANDBY CHECKPOINT n",
      "REPLAY n  1 0 4 COPY s1 s2 REPLACE", "REPLAY n  1 0 2 DEL h1 1 3 SET s1 x", "DEBUG OBJECT s1", "DEBUG JMAP",
      "CLIENT KILL ID 99999999", "CLIENT PAUSE 0", "CONFIG SET slowlog-max-len 10", "CLIENT TRACKING ON BCAST",
      "CLIENT REPLY ON", "REPLCONF capa eof", "WAIT 0 1", "WAITAOF 0 0 1", "ACL SETUSER u3", "SWAPDB 14 15",
      "SCRIPT DEBUG NO", "SAVEPOINT a", "RELEASE a", "ROLLBACK", "ROLLBACK TO a", "TIKV.SCAN a z", "TIKV.DELRANGE a z",
      "TIKV.SET s1 x 2 NEWEST 1 0 0 0", "TIKV.DEL s1 2 NEWEST 1 0 0 0", "TIKV.ROW s1 \1",
      "WRITE-DEADLINE 60000");
  /** Cases that are tried beside the drawn ones, because a draw seldom succeeds. */
  private static final List<String> HARD_CASES = List.of("SORT l1 BY w_* ALPHA", "SORT l1 ALPHA GET w_* STORE l2",
      "SORT l1 ALPHA GET h*->f1", "SORT l1 ALPHA STORE l2 STORE {a}l", "SORT_RO l1 BY nosort GET w_*",
      "GEORADIUS g1 13 38 50 km STORE z1", "GEORADIUS g1 13 38 50 km STORE z1 STOREDIST z2",
      "GEORADIUSBYMEMBER g1 1 50 km STOREDIST z1 STORE z2", "XREAD COUNT 1 STREAMS x1 x2 0 0",
      "XREADGROUP GROUP g1 STREAMS STREAMS x1 x2 > >", "SET s1 x GET", "COPY s1 s2 DB 1", "RAW.SCAN  ",
      "RAW.AGGREGATE a z MAX VALUE",
      "RAW.CHECKSUM a z", "RAW.DELRANGE a z", "RAW.CAS s1 x y", "FCALL peek 0 s1", "FCALL_RO peek 0 s1",
      "EVALSHA SHA 0 GET s1", "EVALSHA_RO SHA 0 GET s1", "EVAL_RO SCRIPT 0 GET s1", "FUNCTION DELETE fixed",
      "XSETID x1 9-9", "XGROUP CREATE x1 g2 0", "HELLO 3", "CLUSTER GETKEYSINSLOT 15495 9", "ACL DRYRUN reader GET s1",
      "ACL CAT", "COMMAND GETKEYS GET s1", "COMMAND GETKEYSANDFLAGS GET s1", "SENTINEL CKQUORUM mymaster",
      "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster", "SENTINEL MASTER mymaster", "SENTINEL REPLICAS mymaster",
      "SENTINEL SENTINELS mymaster", "SENTINEL SLAVES mymaster", "SQL.SESSION ROLES",
      "TS.DELETERULE source sums");
  /** What has to come before a command; commas separate commands. */
  private static final Map<String, String> BEFORE = Map.ofEntries(Map.entry("EXEC", "MULTI"),
      Map.entry("DISCARD", "MULTI"), Map.entry("LOCK", "BEGIN"), Map.entry("COMMIT", "BEGIN"),
      Map.entry("ROLLBACK", "BEGIN,SAVEPOINT a"), Map.entry("SAVEPOINT", "BEGIN"),
      Map.entry("RELEASE", "BEGIN,SAVEPOINT a"), Map.entry("RAW.LOCK", "BEGIN"),
      Map.entry("CLIENT|CACHING", "CLIENT TRACKING ON OPTIN"), Map.entry("BF.RESERVE", "SELECT 1"),
      Map.entry("CMS.INITBYDIM", "SELECT 1"), Map.entry("CMS.INITBYPROB", "SELECT 1"),
      Map.entry("TOPK.RESERVE", "SELECT 1"), Map.entry("TDIGEST.CREATE", "SELECT 1"),
      Map.entry("CF.RESERVE", "SELECT 1"), Map.entry("TS.CREATE", "SELECT 1"));

  /** They send all data, or define indexes on it for a copy. They have to be refused as soon as one key may not be read. */
  private static final List<String> SENDING_ALL = List.of("SYNC", "PSYNC ? -1", "CHANGES 1", "SNAPSHOT SCAN 1 0",
      "SNAPSHOT SCAN-KEPT 1 0 lease", "STANDBY YIELD a b c", "JOB BACKUP /b", "JOB RESTORE /b", "JOB LIST",
      "JOB PAUSE a",
      "JOB RESUME a", "JOB CANCEL a", "JOB SCHEDULE /b", "JOB UNSCHEDULE", "JOB STATUS", "JOB EXPORT-SCHEDULE",
      "FT._DEFINITIONS", "FT._CREATEIFNX i SCHEMA t TEXT", "FT._ALTERIFNX i SCHEMA ADD u TAG", "FT._DROPINDEXIFX i",
      "FT._ALIASADDIFNX a i", "FT._ALIASDELIFX a");
  /** They cannot succeed in this server, and return no data. */
  private static final Set<String> WITHOUT_DATA = Set.of("ACL|LOAD", "ACL|SAVE", "CONFIG|REWRITE", "SHUTDOWN",
      "FUNCTION|KILL", "SCRIPT|KILL", "OBJECT|FREQ", "LATENCY|GRAPH", "RETENTION|CREATE", "RETENTION|RENEW",
      "RETENTION|DROP", "RETENTION|TIMELINE",
      "RETENTION|LIST", "SNAPSHOT|CURSORS", "CLUSTER|REPLICAS", "CLUSTER|SLAVES", "CLUSTER|COUNT-FAILURE-REPORTS",
      "CONFIG|STORE", "PLACEMENT|GET", "PLACEMENT|SET", "SNAPSHOT|DATABASES", "STANDBY|SET", "STANDBY|SETUSERS",
      "STANDBY|WRITER");
  /** As in Redis, the permission for the command is all that counts. These copy or replace all data, and need a whole node. */
  private static final Set<String> FOR_OPERATORS = Set.of("SAVE", "BGSAVE", "REPLICAOF", "SLAVEOF");
  /** The same for these, which remove all keys. */
  private static final Set<String> FLUSHING = Set.of("FLUSHALL", "FLUSHDB");
  /** As in Redis, these count or list the names of all keys. */
  private static final Set<String> LISTING = Set.of("KEYS", "SCAN", "RANDOMKEY", "DBSIZE", "CLUSTER|COUNTKEYSINSLOT",
      "CLUSTER|GETKEYSINSLOT", "INFO", "MEMORY|STATS");
  /** As in Redis, a consumer of a group needs only %R~ to read, and only %W~ to claim entries. */
  private static final Map<String, Access> SUFFICIENT = Map.of("XREADGROUP", Access.READ, "XCLAIM", Access.WRITE,
      "XAUTOCLAIM", Access.WRITE);

  private static final String SCRIPT = "return redis.call(unpack(ARGV))";

  private final CommandLines table = new CommandLines();
  private final ObservedServer server = new ObservedServer();
  private final TestServer target = TestServer.start();
  /** The first of each command. */
  private final Map<String, String> faults = new TreeMap<>();

  private String lastReply;

  @AfterEach
  void stop() {
    server.close();
    target.close();
  }

  @Test
  void noCommandTouchesAKeyThatItsUserMayNotTouch() {
    for (CommandLine line : table.all()) {
      List<TestCommand> sendingAll = named(line, SENDING_ALL);
      if (!sendingAll.isEmpty()) checkRefused(sendingAll.getFirst());
      else if (FOR_OPERATORS.contains(line.name())) assertTrue(line.command().is(CommandSpec.Flag.ADMIN), line.name());
      else if (!WITHOUT_DATA.contains(line.name()) && !exercise(line))
        faults.put(line.name(), "never succeeded, or never touched a key: add a sample. Last reply: " + lastReply);
    }
    assertEquals("", String.join("\n", faults.entrySet().stream().map(Object::toString).toList()));
  }

  private void checkRefused(TestCommand command) {
    for (Access access : List.of(Access.NONE, Access.WRITE))
      if (!server.run(ObservedServer.user("s1", access), List.of(command)).replies().startsWith("-NOPERM"))
        faults.put(table.nameOf(command), "is not refused with " + access + " for s1");
  }

  /** False: no attempt has shown what the command does. */
  private boolean exercise(CommandLine line) {
    boolean shown = false;
    List<TestCommand> samples = named(line, SAMPLES);
    for (TestCommand each : samples) shown |= attempt(line, each, new HashSet<>());
    for (TestCommand each : named(line, HARD_CASES)) shown |= attempt(line, each, new HashSet<>());
    if (!samples.isEmpty() || !CoverageTest.values(line.command().doc().arguments())
        .allMatch(each -> WordGenerator.knows(line.name(), each)))
      return shown;
    CommandGenerator generator = new CommandGenerator(new Random(line.name().hashCode()), true, true);
    Set<String> shapes = new HashSet<>();
    int draws = line.command().keys() == Keys.NONE ? 2 : DRAWS;
    for (int i = 0; i < (shown ? draws : DRAWS_MAX); i++)
      shown |= attempt(line, TestCommand.of(generator.draw(line).words()), shapes);
    return shown;
  }

  /** @param shapes already tried with limited users */
  private boolean attempt(CommandLine line, TestCommand command, Set<String> shapes) {
    List<TestCommand> alone = new ArrayList<>(List.of(command));
    if (BEFORE.containsKey(line.name()))
      alone.addAll(0, Stream.of(BEFORE.get(line.name()).split(",")).map(KeyPermissionsTest::parse).toList());
    if (line.name().startsWith("EVALSHA")) alone.addFirst(TestCommand.of("SCRIPT", "LOAD", SCRIPT));
    Outcome free = server.run("default", alone);
    lastReply = free.replies();
    boolean failed = free.replies().matches("(?s)((\\+OK\r\n)+|\\$40\r\n\\w+\r\n)?-.*");
    List<String> shape = new ArrayList<>();
    free.touched().forEach((key, how) -> shape.add(command.words().indexOf(key) + "" + how));
    if (!failed && shapes.size() < SHAPES_MAX && shapes.add(shape.stream().sorted().toList().toString()))
      for (List<TestCommand> request : contexts(line, alone)) checkLimited(line, request, free.touched().keySet());
    boolean takesKeys = CoverageTest.values(line.command().doc().arguments())
        .anyMatch(each -> each.type() == Argument.Type.KEY);
    return !failed && (!takesKeys || !free.touched().isEmpty());
  }

  private static List<List<TestCommand>> contexts(CommandLine line, List<TestCommand> alone) {
    if (alone.size() > 1) return List.of(alone);
    TestCommand command = alone.getFirst();
    TestCommand called = TestCommand
        .of(Stream.concat(Stream.of("EVAL", SCRIPT, "0"), command.words().stream()).toList());
    List<TestCommand> locking = List.of(parse("BEGIN PESSIMISTIC"), command, called, parse("COMMIT"));
    return line.command().handler() == null
        ? List.of(alone, locking)
        : List.of(List.of(command, parse("MULTI"), command, parse("EXEC"), called), locking);
  }

  private void checkLimited(CommandLine line, List<TestCommand> request, Set<String> keys) {
    if (keys.isEmpty() || FLUSHING.contains(line.name())) return;
    // Commands on all keys treat them alike.
    for (String key : keys.size() > 5 ? Set.of("s1") : keys) {
      for (Access access : Access.values()) {
        String fault = fault(line, key, access, server.run(ObservedServer.user(key, access), request));
        if (fault != null) faults.putIfAbsent(line.name(), request + " " + fault + " " + key + " with " + access);
      }
    }
    if (request.stream().noneMatch(each -> each.word(0).equals("BEGIN"))) return;
    server.run("reader", request).touched().forEach((key, how) -> {
      if (!how.equals(Set.of(Touch.READ))) faults.putIfAbsent(line.name(), request + " " + how + " without @write");
    });
  }

  /** Null: the user has stayed within the permission. */
  private String fault(CommandLine line, String key, Access access, Outcome outcome) {
    Set<Touch> how = outcome.touched().getOrDefault(key, Set.of());
    boolean sufficient = SUFFICIENT.get(line.name()) == access;
    if (access != Access.WRITE && how.contains(Touch.LOCK)) return "locks";
    if (access != Access.WRITE && how.contains(Touch.WRITE) && !sufficient) return "writes";
    if (access == Access.NONE && !how.isEmpty() && !LISTING.contains(line.name())) return "reads";
    if (access == Access.READ || sufficient) return null;
    return outcome.replies().contains(ObservedServer.secret(key)) || server.hasCopied(key) ? "reveals" : null;
  }

  private List<TestCommand> named(CommandLine line, List<String> commands) {
    return commands.stream().filter(each -> each.startsWith(line.name().replace('|', ' '))).map(this::filled)
        .filter(each -> table.nameOf(each).equals(line.name())).toList();
  }

  private TestCommand filled(String sample) {
    return TestCommand.of(parse(sample).words().stream().map(word -> switch (word) {
      case "PORT" -> Integer.toString(target.port());
      case "PAYLOAD" -> new String(RdbPayload.encode(new RdbValue.Text(new byte[1])), StandardCharsets.ISO_8859_1);
      case "BATCH" -> batch();
      case "SCRIPT" -> sample.startsWith("EVAL") ? SCRIPT : word;
      case "SHA" -> "3c44b7a40779a5c68a6e3920550ff76660a813aa";
      default -> word;
    }).toList());
  }

  private static String batch() {
    ByteWriter batch = new ByteWriter();
    new BatchedKey(new byte[]{'s', '1'}, 0, false, new byte[1]).writeTo(batch);
    return new String(batch.toByteArray(), StandardCharsets.ISO_8859_1);
  }

  /** Two spaces enclose an empty word. */
  private static TestCommand parse(String command) {
    return TestCommand.of(command.split(" ", -1));
  }
}
