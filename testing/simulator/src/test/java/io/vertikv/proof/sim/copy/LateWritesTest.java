package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.rdb.PartBuilder;
import io.vertikv.redis.rdb.RdbPayload;
import io.vertikv.redis.rdb.RdbValue;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.backup.BackupChain;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.BulkLoader;
import io.vertikv.transfer.partial.KeyMerge;
import io.vertikv.transfer.partial.MergeTally;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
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

  /** With the small buffer, a first part is the only command on its key there, like a key of one part. */
  @ParameterizedTest
  @CsvSource({"1, false", "1, true", "100, false"})
  void anImportShutsOutAnEarlierTryOfAFirstPart(int buffers, boolean sorts, @TempDir Path folder) throws IOException {
    Site target = site("target");
    LateRequest late = new LateRequest("(?s)RESTORE-.*large", "never");
    try (BulkLoader loader = new BulkLoader(late.around(tool.to(target)), 2, buffers * BUFFER_BYTES, report::lost)) {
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
    try (KeyMerge merge = new KeyMerge(late.around(tool.to(target)),
        new MergeTally(MergeTally.IfExists.OVERWRITE, report))) {
      for (int i = 0; i < 3; i++)
        merge.add(new KeyPart(0, new byte[]{'k'}, i == 0 ? KeyPart.NEW : i, 0,
            RdbPayload.encode(new RdbValue.SetOf(List.of(new byte[]{(byte) i})))));
      merge.finish();
    }
    if (!isFirst) late.deliver();
    assertTrue(late.isDelivered());
    assertEquals(RespReply.integer(3), call(target, "SCARD k"));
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
}
