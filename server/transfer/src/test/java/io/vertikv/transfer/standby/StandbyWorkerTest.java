package io.vertikv.transfer.standby;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.CommitCursor;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.Applier;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.BareFrontEnds;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps of a standby's worker in rare states, and in a cluster of an early version. */
@Timeout(60)
class StandbyWorkerTest extends CannedPairFixture {
  private static final String SET_ROLE = "STANDBY SET ";

  private StandbyWorker worker;

  /** Runs a worker for at most so long. False: it has ended by itself. */
  private boolean work(int seconds) throws IOException {
    worker = new StandbyWorker(node, node.role(node.link()));
    runtime.afterEachPause(() -> {
      runtime.run("standby lookout");
      if (runtime.nanoTime() >= Duration.ofSeconds(seconds).toNanos()) Thread.currentThread().interrupt();
    });
    worker.start();
    runtime.run("standby");
    return Thread.interrupted();
  }

  private void assertProblem(String part) { assertTrue(worker.problem().contains(part), worker.problem()); }

  /** The primary has one commit, which belongs to a full copy that ends later. */
  private void commitWithinFullCopy() {
    changeRole(primary, JsonObject.of(CopyState.SYNCED_AT, TS + 50));
    primary.server.on("CHANGES " + TS,
        List.of(TS + 1, List.of(List.of(TS + 1, List.of(List.of(0, "DEL", "k")))), CommitCursor.NONE, "ab"));
  }

  private void beginSwitchover() { changeRole(own, JsonObject.of("phase", "SWITCHING", "switchover", 5)); }

  private void primaryHasYielded() { changeRole(primary, JsonObject.of("phase", "YIELDED", "switchover", 5)); }

  @Test
  void aWorkerEndsIfItsFirstCopyHasSpentTheTokenAndGotNoNewOne() throws IOException {
    changeRole(own, JsonObject.of("phase", "COPYING", "partial", true));
    // The first request under the token of the copy is the second one for the cluster's id.
    own.server.on("REPLAY " + BackupMarks.CLUSTER, "cluster-cccccccc", "-UNKNOWN perhaps", "cluster-cccccccc")
        .on(SET_ROLE, "-ERR broken");
    assertFalse(work(60));
    assertProblem("was not shut out: ERR broken");
    assertFalse(worker.serves(node.knownRole()));
  }

  @ParameterizedTest
  @CsvSource({"READONLY fenced, false", "CHECKPOINT the cluster's role has changed meanwhile, false", "OOM full, true"})
  void aRefusalThatOnlyAnnouncesANewRoleIsNoProblem(String refusal, boolean shown) throws IOException {
    primary.server.on("STANDBY NODES", List.of("primary:2"));
    own.server.on(SET_ROLE, "-" + refusal);
    assertTrue(work(1));
    assertEquals(shown ? refusal : "", worker.problem());
    assertTrue(own.server.heard(SET_ROLE).size() > 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aClusterWithEarlierReleasesGetsNoSpanAndNoTimeline(boolean upgraded) throws IOException {
    loop = BareFrontEnds.idle(_ -> upgraded, RedisReplication.NONE);
    commitWithinFullCopy();
    assertTrue(work(1));
    assertTrue(own.role().getBoolean("partial"));
    assertEquals((TS + 1) + (upgraded ? "+0@ab" : "+0"), own.checkpoint(FeedPosition.NAME));
    assertEquals(upgraded, !IncompleteSpans.stored(node.link()).isEmpty());
  }

  @Test
  void aFullCopyThatAnEarlierWorkerHasMarkedOnlyGetsItsSpan() throws IOException {
    changeRole(own, JsonObject.of("partial", true, "wholeFrom", TS + 50));
    commitWithinFullCopy();
    assertTrue(work(1));
    assertEquals(List.of(), own.server.heard(SET_ROLE));
    assertEquals(TS + "-" + Long.MAX_VALUE, IncompleteSpans.stored(node.link()));
  }

  @ParameterizedTest
  @CsvSource({"FOLLOWING, 0", "FOLLOWING, 2", "SWITCHING, 2"})
  void theDataStaysPartialWhileACommitIsAppliedInPart(String phase, int commands) throws IOException {
    changeRole(own, JsonObject.of("phase", phase, "switchover", 5, "partial", true));
    own.store(FeedPosition.NAME, TS + "+" + commands);
    assertTrue(work(1));
    assertEquals("FOLLOWING", own.role().getString("phase"));
    assertEquals(commands > 0, own.role().getBoolean("partial"));
  }

  @Test
  void aNodeThatJoinsThePrimaryIsLearned() throws IOException {
    primary.server.on("STANDBY NODES", List.of(), List.of("primary:2"));
    assertTrue(work(2));
    assertEquals("primary:2", own.role().getString("learned"));
  }

  @Test
  void anUnchangedAncestryIsALoopOnceItNamesTheStandby() throws IOException {
    own.server.on("REPLAY identity", "cccccccc", "aaaaaaaa");
    assertTrue(work(2));
    assertProblem("LOOP");
  }

  @ParameterizedTest
  @CsvSource({"PRIMARY, cluster-cccccccc", "YIELDED, cluster-bbbbbbbb"})
  void aPrimaryThatNamesTheStandbyIsALoopUnlessItHasYieldedToIt(String phase, String peer) throws IOException {
    changeRole(primary, JsonObject.of("phase", phase, "peer", peer));
    Ancestry.Announcement.OF_FOLLOWER.write(primary.server.link(), Ancestry.parse("cccccccc"));
    assertTrue(work(1));
    assertProblem("LOOP");
    assertEquals(List.of(), primary.server.heard("CHANGES"));
  }

  @Test
  void aStandbyThatNeverReachesThePresentDoesNotAskItsPrimaryToYield() throws IOException {
    beginSwitchover();
    primary.server.on("BEGIN", 2 * TS).answering("CHANGES", request -> {
      runtime.pass(10_000);
      return noChanges(request);
    });
    assertTrue(work(80));
    assertEquals("the standby has not caught up within 60 s", own.role().getString("cancelled"));
    assertEquals(List.of(), primary.server.heard("STANDBY YIELD"));
  }

  @Test
  void aPrimaryThatCannotYieldForTheMomentIsAskedAgain() throws IOException {
    beginSwitchover();
    primaryHasYielded();
    primary.server.answering("STANDBY YIELD",
        _ -> runtime.nanoTime() < Duration.ofSeconds(1).toNanos() ? "-TRYAGAIN no leader" : "+OK");
    assertFalse(work(60));
    assertEquals("PRIMARY", own.role().getString("phase"));
  }

  @Test
  void aClusterThatIsTooOldForJobsTakesOverWithoutAskingForItsSchedule() throws IOException {
    loop = BareFrontEnds.idle(feature -> feature != Feature.JOBS, RedisReplication.NONE);
    own.server.on("JOB", "-" + ErrorKind.UNKNOWN_TO_SOME.text());
    beginSwitchover();
    primaryHasYielded();
    assertFalse(work(60));
    assertEquals("PRIMARY", own.role().getString("phase"));
  }

  @Test
  @Tag("slow")
  void aCommitThatIsTooLargeForTheMemoryIsAppliedInPartsUnderTheMark(@TempDir Path scratch) throws IOException {
    List<String> events = new ArrayList<>();
    own.answerWindows(_ -> {
      events.add("window");
      return RespReply.EMPTY_ARRAY;
    });
    try (CommitFile large = new CommitFile(scratch);
        AppliedFeed applied = new AppliedFeed(node, TOKEN, partial -> events.add("partial=" + partial))) {
      while (large.bytes() <= Applier.WHOLE_BYTES_MAX)
        large.add(List.of(WriteCommand.of(0, "SET", "k", new byte[1 << 20])));
      applied.apply(new FeedBatch(TS, TimelinePosition.withoutId(TS + 5), List.of(), large, 0, true));
      assertEquals(FeedPosition.withoutId(TS + 5), applied.position());
    }
    assertTrue(String.join(" ", events).matches("partial=true( window){2,} partial=false"), events::toString);
  }
}
