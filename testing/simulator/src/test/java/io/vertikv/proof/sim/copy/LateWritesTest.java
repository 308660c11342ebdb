package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.PartBuilder;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.backup.BackupChain;
import java.io.IOException;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The first try of a write that was sent again must not undo what has been written since. */
class LateWritesTest extends SitesFixture {
  private static final int ELEMENTS = 2 * PartBuilder.ELEMENTS_MAX + 1;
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
}
