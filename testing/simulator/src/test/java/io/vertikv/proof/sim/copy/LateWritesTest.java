package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.PartBuilder;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.partial.KeyMerge;
import io.vertikv.transfer.partial.MergeTally;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The first try of a write that was sent again must not undo what has been written since. */
class LateWritesTest extends SitesFixture {
  private static final int ELEMENTS = 2 * PartBuilder.ELEMENTS_MAX + 1;
  private static final int BUFFER_BYTES = 1 << 10;
  private static final String FIRST_PART = "RESTORE-PART large NEW";
  private static final String END_OF_REPLAY = "REPLAY restore-\\S+ \\S+ $";

  private final SimProcess punctual = new SimProcess(world, 2, 1);

  private Site source() throws IOException {
    Site source = site("source");
    link(source).call("SADD", "large", IntStream.range(0, ELEMENTS).mapToObj(i -> "member " + i).toList());
    call(source, "SET small old");
    return source;
  }

  private void backUp() throws IOException {
    Site source = source();
    BackupChain chain = chain(tool.to(source));
    chain.increment();
    call(source, "SET small new");
    chain.increment();
  }

  private void assertWhole(Site copy, LateRequest late, String small) throws IOException {
    assertTrue(late.isDelivered());
    assertEquals(List.of(RespReply.integer(ELEMENTS), small),
        List.of(call(copy, "SCARD large"), text(copy, "GET small")));
    assertFalse(said().contains("left out"), this::said);
  }

  @ParameterizedTest
  @ValueSource(strings = {FIRST_PART, "RESTORE-KEYS", "FLUSHALL"})
  void aRestoreShutsOutItsEarlierTry(String request) throws IOException {
    backUp();
    Site target = site("target");
    LateRequest late = new LateRequest(request, END_OF_REPLAY);
    restore(late.around(tool.to(target)), true);
    assertWhole(target, late, "new");
  }

  @ParameterizedTest
  @ValueSource(strings = {FIRST_PART, "RESTORE-KEYS", "FLUSHALL"})
  void aRestoreJobShutsOutItsEarlierTry(String request) throws IOException {
    backUp();
    LateRequest late = new LateRequest(request, END_OF_REPLAY);
    world.interpose(late::around);
    Site target = site("target");
    SimJobs jobs = new SimJobs(world, tool, target);
    jobs.follow(jobs.submitRestore(world.mount(_ -> storage), true), report);
    assertWhole(target, late, "new");
  }

  @ParameterizedTest
  @ValueSource(strings = {FIRST_PART, "FLUSHALL"})
  void aFirstCopyShutsOutItsEarlierTryAndGoesOn(String request) throws IOException {
    Site primary = source();
    LateRequest late = new LateRequest(request, "STANDBY SETUSERS");
    int[] copies = {0};
    world.interpose(sessions -> {
      InterceptedCluster counted = new InterceptedCluster(threads, sessions);
      counted.on("FUNCTION FLUSH", () -> {
        copies[0]++;
        return null;
      });
      return late.around(counted);
    });
    assertWhole(standbyOf(primary), late, "old");
    assertEquals(1, copies[0]);
  }

  private static KeyPart part(String key, int index) {
    return new KeyPart(0, key.getBytes(StandardCharsets.UTF_8), index == 0 ? KeyPart.NEW : index, 0,
        RdbPayload.encode(new RdbValue.ListOf(List.of(new byte[BUFFER_BYTES / 2]))));
  }

  /** As below cluster version 40. */
  private RespLink.Opener withoutDeadlines(Site site) {
    InterceptedCluster older = new InterceptedCluster(threads, tool.to(site));
    older.refuse("WRITE-DEADLINE", ErrorKind.UNKNOWN_TO_SOME.text());
    return older;
  }

  /** With the small buffer, a first part is the only command on its key there, like a key of one part. */
  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "100, false"})
  void anImportShutsOutAnEarlierTryOfAFirstPart(int buffers, boolean sorts, @TempDir Path folder) throws IOException {
    Site target = site("target");
    LateRequest late = new LateRequest("(?s)RESTORE-.*large", "never");
    try (BulkLoader loader = new BulkLoader(late.around(withoutDeadlines(target)), 2, buffers * BUFFER_BYTES,
        report::lost)) {
      if (sorts) loader.sortIn(folder, _ -> {}, failure -> report.lost(failure.toString()));
      for (String key : List.of("large", "other"))
        for (int i = 0; i < 3; i++) loader.add(part(key, i).toCommand());
      loader.add(part("last", 0).toCommand());
      loader.finish();
    }
    late.deliver();
    for (String key : List.of("large", "other")) assertEquals(RespReply.integer(3), call(target, "LLEN " + key));
    assertEquals(RespReply.integer(1), call(target, "LLEN last"));
    assertEquals("", said());
  }

  /** Each of three nodes gets a turn, so that the writes also go from one node to another. */
  @Test
  void noNodeRunsAWriteAfterItsConnectionsDeadline() throws IOException {
    Site target = serving(new Site(world, "target", false, Set.of()));
    List<List<String>> writes = Stream
        .of("SET k old", "MSET k old other old", "FLUSHALL", "FUNCTION FLUSH", "EVAL redis.call('DEL','k') 0")
        .map(line -> List.of(line.split(" ", -1))).toList();
    // The stores learn each other's clocks.
    world.pass(1_000);
    for (SiteNode node : target.running()) {
      try (RespLink client = tool.inside(node).open()) {
        client.call("WRITE-DEADLINE", 1_000);
        for (List<String> write : writes) client.call(write);
        world.pass(1_000);
        call(target, "SET k new");
        for (List<String> write : writes) assertRefused("deadline", () -> client.call(write));
        assertEquals("new", text(target, "GET k"));
      }
    }
  }

  @Test
  void aDeadlineStopsOnlyWritesAndEndsWithReset() throws IOException {
    try (RespLink client = tool.to(site("target")).open()) {
      client.call("WRITE-DEADLINE", 1_000);
      client.call("SET", "k", "v");
      client.call("BEGIN");
      assertRefused("inside a transaction", () -> client.call("WRITE-DEADLINE", 1_000));
      client.call("SET", "k", "late");
      world.pass(1_000);
      assertRefused("CONFLICT", () -> client.call("COMMIT"));
      assertRefused("deadline", () -> client.call("DEL", "k"));
      assertEquals("v", ReplyParts.text(client.call("GET", "k")));
      client.call("RESET");
      assertEquals(RespReply.integer(1), client.call("DEL", "k"));
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"BLPOP k 0", "BLPOP other k 0", "BLMOVE k other LEFT LEFT 0"})
  void aBlockingCommandTakesNothingAfterTheDeadline(String line) throws IOException {
    Site target = site("target");
    List<String> pop = List.of(line.split(" ", -1));
    call(target, "RPUSH k a b");
    try (RespLink client = tool.to(target).open()) {
      client.call("WRITE-DEADLINE", 1_000);
      client.call(pop);
      world.pass(1_000);
      assertRefused("deadline", () -> client.call(pop));
    }
    assertEquals(RespReply.integer(1), call(target, "LLEN k"));
  }

  @Test
  void aClientThatWaitsBeyondItsDeadlineLeavesTheElementToTheNext() throws IOException {
    Site target = site("target");
    try (RespLink late = tool.to(target).open(); RespLink next = tool.to(target).open()) {
      late.call("WRITE-DEADLINE", 1_000);
      late.tell("BLPOP", "k", 0);
      world.pass(1_000);
      next.tell("BLPOP", "k", 0);
      world.pass(100);
      call(target, "RPUSH k a");
      assertTrue(late.in().reply().is(ErrorKind.PAST_DEADLINE));
      assertEquals("a", ReplyParts.text(ReplyParts.items(next.in().reply()).getLast()));
    }
  }

  @Test
  void aDeadlineLeavesTheRulesOfAUserInForce() throws IOException {
    Site target = site("target");
    call(target, "ACL SETUSER ann on nopass ~a* +@all");
    try (RespLink client = tool.to(target).open()) {
      client.call("WRITE-DEADLINE", 1_000);
      client.call("EVAL", "redis.call('SET', 'b', 'v')", 0);
      client.call("AUTH", "ann", "any");
      assertRefused("ermission", () -> client.call("EVAL", "redis.call('SET', 'b', 'v')", 0));
    }
  }

  @Test
  void anImportsBatchDoesNotUndoALaterWrite() throws IOException {
    Site target = site("target");
    LateRequest late = new LateRequest("RESTORE-KEYS", "never");
    try (BulkLoader loader = new BulkLoader(late.around(punctual.to(target)), 1, BUFFER_BYTES, report::lost)) {
      loader.addString(0, new byte[]{'k'}, new byte[]{'1'}, 0);
      loader.finish();
      assertEquals(RespReply.integer(2), call(target, "INCR k"));
      late.deliver();
      assertEquals("2", text(target, "GET k"));
      assertFalse(loader.mayRunLate());
    }
  }

  /** As when a master's connection breaks during its full copy, and the next copy follows. */
  @Test
  void anAbandonedLoadLeavesNoTryThatMayStillRun() throws IOException {
    Site target = site("target");
    LateRequest late = new LateRequest("RESTORE-KEYS", "never");
    try (BulkLoader loader = new BulkLoader(late.around(punctual.to(target)), 1, BUFFER_BYTES, report::lost)) {
      for (byte key = 'a'; key <= 'c'; key++) loader.addString(0, new byte[]{key}, new byte[BUFFER_BYTES / 3], 0);
      world.pass(100);
    }
    call(target, "FLUSHALL");
    late.deliver();
    assertEquals(RespReply.integer(0), call(target, "EXISTS a"));
  }

  /** Returns how long the loader takes to close. */
  private Duration interruptLoad(RespLink.Opener cluster) throws IOException {
    BulkLoader loader = new BulkLoader(cluster, 1, BUFFER_BYTES, report::lost);
    for (byte key = 'a'; key <= 'c'; key++) loader.addString(0, new byte[]{key}, new byte[BUFFER_BYTES / 3], 0);
    world.pass(100);
    long interruptedNanos = punctual.nanoTime();
    Thread.currentThread().interrupt();
    assertRefused("stopped", loader::close);
    assertTrue(Thread.interrupted());
    return Duration.ofNanos(punctual.nanoTime() - interruptedNanos);
  }

  /** As when REPLICAOF names another master during a full copy. */
  @Test
  void anInterruptedLoadLeavesNoTryThatMayStillRun() throws IOException {
    Site target = site("target");
    LateRequest late = new LateRequest("RESTORE-KEYS", "never");
    assertTrue(interruptLoad(late.around(punctual.to(target))).toSeconds() < 12);
    call(target, "FLUSHALL");
    late.deliver();
    assertEquals(RespReply.integer(0), call(target, "EXISTS a"));
  }

  @Test
  void anInterruptedLoadWaitsOnlyForAReplyThatComesSoon() throws IOException {
    Site target = site("target");
    call(target, "CLIENT PAUSE 500 WRITE");
    assertTrue(interruptLoad(punctual.inside(node(target))).toSeconds() < 1);
    assertEquals(RespReply.integer(1), call(target, "EXISTS a"));
  }

  @ParameterizedTest
  @CsvSource({"FUNCTION LOAD, FUNCTION FLUSH, FUNCTION LIST", "FT.CREATE, FT.DROPINDEX i, FT._LIST"})
  void anImportsDefinitionDoesNotComeBack(String request, String removal, String listing) throws IOException {
    Site target = site("target");
    LateRequest late = new LateRequest(request, "never");
    try (BulkLoader loader = new BulkLoader(late.around(punctual.to(target)), 1, BUFFER_BYTES, report::lost)) {
      loader.add(request.equals("FT.CREATE")
          ? WriteCommand.of(0, "FT.CREATE", "i", "SCHEMA", "f", "TAG")
          : WriteCommand.of(WriteCommand.NO_DATABASE, "FUNCTION", "LOAD", "REPLACE",
              "#!lua name=l\nredis.register_function('f', function() return 1 end)"));
      loader.finish();
    }
    assertEquals(1, ReplyParts.items(call(target, listing)).size());
    call(target, removal);
    late.deliver();
    assertEquals(List.of(), ReplyParts.items(call(target, listing)));
  }

  @ParameterizedTest
  @CsvSource({"RESTORE, OVERWRITE", "RESTORE, KEEP", "RAW.SET, OVERWRITE", "RAW.CAS, KEEP"})
  void aRestoreOfSingleKeysDoesNotUndoALaterDeletion(String request, MergeTally.IfExists ifExists) throws IOException {
    Site target = site("target");
    LateRequest late = new LateRequest(request + " k", "never");
    String space = request.equals("RESTORE") ? "" : "RAW.";
    try (KeyMerge merge = new KeyMerge(late.around(punctual.to(target)), new MergeTally(ifExists, report))) {
      if (space.isEmpty()) merge.add(part("k", 0));
      else merge.addRaw(new byte[]{'k'}, WriteCommand.of(WriteCommand.NO_DATABASE, "RAW.SET", "k", "v"));
      merge.finish();
    }
    assertEquals(RespReply.integer(-1), call(target, space + "PTTL k"));
    call(target, space + "DEL k");
    late.deliver();
    assertEquals(RespReply.integer(-2), call(target, space + "PTTL k"));
    assertEquals("", said());
  }

  @ParameterizedTest
  @ValueSource(strings = {"replay", "multi", "exec"})
  void aUserWhoMayNotGuardAFirstPartStillImportsIt(String denied) throws IOException {
    Site target = site("target");
    call(target, "ACL SETUSER ann on nopass ~* +@all -" + denied);
    try (BulkLoader loader = new BulkLoader(tool.to(target).beginningWith(_ -> true, "AUTH", "ann", "any"), 1,
        BUFFER_BYTES, report::lost)) {
      for (int i = 0; i < 3; i++) loader.add(part("large", i).toCommand());
      loader.finish();
    }
    assertEquals(RespReply.integer(3), call(target, "LLEN large"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"NEW", "1"})
  void aRestoreOfSingleKeysShutsOutAnEarlierTryOfAPart(String offset) throws IOException {
    Site target = site("target");
    boolean isFirst = offset.equals("NEW");
    LateRequest late = new LateRequest("RESTORE-PART \\S+ " + offset, isFirst ? "RENAME" : "never");
    try (KeyMerge merge = new KeyMerge(late.around(withoutDeadlines(target)),
        new MergeTally(MergeTally.IfExists.OVERWRITE, report))) {
      for (int i = 0; i < 3; i++)
        merge.add(new KeyPart(0, new byte[]{'k'}, i == 0 ? KeyPart.NEW : i, 0,
            RdbPayload.encode(new RdbValue.SetOf(List.of(new byte[]{(byte) i})))));
      merge.finish();
    }
    if (!isFirst) late.deliver();
    assertTrue(late.isDelivered());
    assertEquals(RespReply.integer(3), call(target, "SCARD k"));
    assertSaid("may still overwrite later writes");
    assertEquals(RespReply.EMPTY_ARRAY, call(target, "KEYS " + KeyPart.DRAFT_PREFIX + "*"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"INCR n", "EVAL redis.call('INCR','n') 0"})
  void anImportsFirstWindowDoesNotRunAgainAfterItsEnd(String command) throws IOException {
    Site target = site("target");
    LateRequest late = new LateRequest("REPLAY import  ", "never");
    try (Applier applier = new Applier(late.around(tool.to(target)), "import", report::lost)) {
      applier.add(List.of(WriteCommand.of(0, List.of(command.split(" ", -1)))), "1");
      applier.finish();
    }
    late.deliver();
    assertEquals("1", text(target, "GET n"));
  }

  @ParameterizedTest
  @CsvSource({"INCR n, false", "INCR n, true", "'EVAL redis.call(\"INCR\",\"n\") 0', false"})
  void anAbandonedReplayAddsNothingToAnEmptiedCluster(String command, boolean isFirst) throws IOException {
    Site target = site("target");
    List<WriteCommand> transaction = List.of(WriteCommand.of(0, List.of(command.split(" ", -1))));
    LateRequest late = new LateRequest(isFirst ? "REPLAY import  " : "REPLAY import 1 ", "never");
    RespLink.Opener failing = () -> {
      if (late.isHeld()) throw new Refusal("ERR no further connection");
      return late.around(tool.to(target)).open();
    };
    try (Applier applier = new Applier(failing.in(tool), "import", report::lost)) {
      assertRefused("no further connection", () -> {
        for (String checkpoint : List.of("1", "2")) {
          applier.add(transaction, checkpoint);
          applier.flush();
        }
      });
      applier.abandon(tool.to(target));
    }
    call(target, "DEL n");
    late.deliver();
    assertEquals(RespReply.integer(0), call(target, "EXISTS n"));
  }
}
