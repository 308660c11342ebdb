package io.vertikv.transfer.copy;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.replay.BatchedKey;
import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.redis.replay.RestoreKeysCommand;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.txn.fence.RestoreMark;
import io.vertikv.txn.fence.WriteFence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Loads that reach a limit, and states of a cluster that only an interrupted copy leaves. */
class UnusualCopiesTest {
  private final CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("BEGIN", 50);
  private final List<String> lost = Collections.synchronizedList(new ArrayList<>());
  @TempDir
  private Path folder;

  @Test
  void onlyTheSpansThatOverlapTheChangesAreTakenAndCutToThem() throws IOException {
    cluster.on("STANDBY CHECKPOINT", "1-10 15-25 30-40");
    assertEquals("15-25", IncompleteSpans.text(IncompleteSpans.between(cluster.link(), 10, 30)));
    assertEquals("20-25 30-35", IncompleteSpans.text(IncompleteSpans.between(cluster.link(), 20, 35)));
  }

  @Test
  void theDataOfAStandbyMayAlwaysHaveHadAGap() {
    CopyState standby = new CopyState("{\"phase\":\"FOLLOWING\"}", "");
    assertTrue(new CopyState.WholeMoment(20, standby).mayHaveGapSince(new CopyState.WholeMoment(10, standby)));
  }

  @Test
  void aMarkThatAnEarlierRestoreHasLeftIsNotSetAgain() throws IOException {
    cluster.on("STANDBY GET", CannedServer.settings(WriteFence.CLIENTS, RestoreMark.addedTo("")));
    assertEquals(Optional.empty(), CopyState.refuseClients(cluster.link()));
    assertEquals(List.of(), cluster.heard("STANDBY SET"));
  }

  @Test
  void aRestoreWithoutTheMarkWasUnfinishedOnlyByItsCheckpoint() throws IOException {
    cluster.on("STANDBY GET", CannedServer.settings(WriteFence.CLIENTS, "")).on("REPLAY", "")
        .on("REPLAY " + ReplayCommand.RESTORE_STATE, "unfinished", "finished 50");
    assertTrue(CopyState.endRestore(cluster.link()));
    assertFalse(CopyState.endRestore(cluster.link()));
  }

  @Test
  void aCommandThatOnlySomeNodesKnowCountsAsUnknown() {
    for (String error : List.of(ErrorKind.UNKNOWN_SUBCOMMAND.text(" 'x'"), ErrorKind.UNKNOWN_TO_SOME.text()))
      assertTrue(new Refusal(error).isUnknownCommand(), error);
  }

  @Test
  void workWithoutAThreadIsRefusedAndNotSkipped() {
    assertThrows(IllegalArgumentException.class, () -> CopyJob.forEach(CopyRuntime.SYSTEM, "work", 0, 1, _ -> {}));
  }

  @Test
  void aFileForTlsThatCannotBeReadIsNamed() {
    String missing = folder.resolve("missing.pem").toString();
    assertFails(missing, () -> RedisServer.tls(missing, "", ""));
    assertFails(missing, () -> RedisServer.tls("", missing, missing));
  }

  @Test
  @Tag("slow")
  void moreBuffersThanTheSortFileTakesArriveOnceAndInTheirOrder() throws IOException {
    cluster.on("RESTORE-KEYS", "-ERR unknown command");
    List<String> lines = IntStream.range(0, SortFile.PARTS + 8).mapToObj(i -> "RAW.SET k " + (10_000 + i)).toList();
    // Each command fills a buffer.
    try (BulkLoader loader = new BulkLoader(cluster, 1, 2, lost::add)) {
      loader.sortIn(folder, _ -> {}, failure -> lost.add(failure.toString()));
      for (String line : lines) loader.add(WriteCommand.of(WriteCommand.NO_DATABASE, List.of(line.split(" ", -1))));
      loader.finish();
    }
    assertEquals(lines, cluster.heard("RAW"));
    assertEquals(List.of(), lost);
  }

  @Test
  void aBatchOfTinyKeysEndsAtTheMostThatTheClusterTakes() throws IOException {
    CannedServer large = CannedServer.cluster(1 << 24, 1 << 24).on("RESTORE-KEYS", RestoreKeysCommand.GAP_KEYS_MAX, 1);
    try (BulkLoader loader = new BulkLoader(large, 1, 1 << 24, lost::add)) {
      loader.sortIn(folder, _ -> {}, failure -> lost.add(failure.toString()));
      for (int i = 0; i <= RestoreKeysCommand.GAP_KEYS_MAX; i++) loader.addString(0, Numbers.text(i), new byte[0], 0);
      loader.finish();
    }
    assertEquals(2, large.heard("RESTORE").size());
  }

  @Test
  void aFlushThatAnEarlierTryCommitsMeanwhileIsNoFailure() throws IOException {
    cluster.on("REPLAY name", "", "", "t0").on("REPLAY name ", "+QUEUED")
        .on("EXEC", List.of("-CHECKPOINT it is another one", "-ERR not run", "-ERR not run"));
    try (Applier applier = new Applier(cluster, "name", lost::add)) {
      applier.add(List.of(WriteCommand.of(0, "FLUSHALL")), "t0");
      assertEquals("t0", applier.checkpoint());
    }
    assertEquals(List.of(), lost);
  }

  @Test
  void aFailedCheckpointWithoutCommandsDoesNotShrinkTheWindows() throws IOException {
    cluster.on("REPLAY name", "").on("REPLAY name ", "-OOM no memory");
    WindowSize size = WindowSize.ofTool();
    try (Applier applier = new Applier(cluster.link(), "name", lost::add, size)) {
      applier.add(List.of(), "t0");
      assertFails("OOM", applier::flush);
    }
    assertEquals(WindowSize.TOOL_COMMANDS_MAX, size.commands());
  }

  /** The index of a command has 20 bits in the number by which it is sorted. */
  @Test
  void aBufferIsFullWhenItsIndexesAreUsedUp() {
    SortBuffer buffer = new SortBuffer(32 << 20);
    BatchedKey key = new BatchedKey(new byte[1], 0, false, new byte[0]);
    while (buffer.takes(0, 1)) buffer.add(0, key);
    assertEquals(1 << 20, buffer.count());
  }

  @Test
  void aClusterWithoutBatchesIsOfferedOnlyOneForRawKeys() throws IOException {
    cluster.on("RESTORE-KEYS", "-ERR unknown command");
    List<String> lines = Stream.of("c", "b", "a").map(key -> "RAW.SET " + key + " " + "v".repeat(600)).toList();
    try (BulkLoader loader = new BulkLoader(cluster, 1, 64 << 10, lost::add)) {
      loader.addString(0, new byte[1], new byte[1], 0);
      loader.finish();
      for (String line : lines) loader.add(WriteCommand.of(WriteCommand.NO_DATABASE, List.of(line.split(" ", -1))));
      loader.finish();
    }
    assertEquals(lines, cluster.heard("RAW"));
    assertEquals(1, cluster.heard("RESTORE-KEYS").size());
  }
}
