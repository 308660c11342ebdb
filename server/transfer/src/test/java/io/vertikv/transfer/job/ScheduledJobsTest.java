package io.vertikv.transfer.job;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static io.vertikv.transfer.job.PlayedNode.CLUSTER;
import static io.vertikv.transfer.job.PlayedNode.NOW_TS;
import static io.vertikv.transfer.job.PlayedNode.TIMELINE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.StorageOwner;
import io.vertikv.transfer.copy.ClusterLink;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Jobs and heartbeats of a schedule that ends or changes while they run, or whose storage has other backups. */
class ScheduledJobsTest {
  private static final String CHAIN = "0000000a";
  private static final String HEARTBEAT = "put " + StorageOwner.FOLDER + "/heartbeat-";
  private static final SchedulePlan PLAN = PlayedNode.plan("/backups", 2);
  /** All backups in the storage were verified, and no step is due. */
  private static final ScheduleRun RUN = new ScheduleRun(new TreeMap<>(), 1, true, 0,
      new ScheduleRun.Pruning(NOW_TS, 0, 0));

  private final PlayedNode played = new PlayedNode();
  private JobTerm term;

  @BeforeEach
  void schedule() throws IOException {
    played.records.change(board -> board.withSchedule(BackupSchedule.NONE.set(PLAN, 1).withRun(RUN)));
  }

  private void unscheduleAtAnotherNode() {
    played.stored.change(board -> ScheduleChanges.end(board, board.schedule().ended(2)));
  }

  private BackupSchedule stored() { return played.stored.board().schedule(); }

  private void assertIsEndedOrHasDue(boolean isEnded, ScheduleStep step) {
    assertEquals(isEnded ? null : RUN.withDue(step), stored().run());
  }

  /** The job of a coordinator whose predecessor has written the manifest. */
  private ScheduledBackup completeBackup(ScheduleStep step, String history) throws IOException {
    term = played.term(PLAN.order(step), Job.JobState.RUNNING, played.storeFull(CHAIN, NOW_TS - 2, history, TIMELINE));
    return new ScheduledBackup(term, played.node(), played.records, new JobOrder.Scheduled(step, PLAN.terms()), null);
  }

  @ParameterizedTest
  @CsvSource({CLUSTER + ", 1", "'', 0"})
  void aBackupIsFollowedByAHeartbeatOnlyIfItNamesItsHistory(String history, long heartbeats) throws IOException {
    completeBackup(ScheduleStep.FULL, history).run();
    assertEquals(heartbeats, played.storage.count(HEARTBEAT));
  }

  @Test
  void aStopDuringTheHeartbeatEndsTheTermWithoutAWarning() throws IOException {
    played.storage.before(HEARTBEAT, () -> { throw ClusterLink.interrupted(); });
    PlayedNode.assertStopped(completeBackup(ScheduleStep.FULL, CLUSTER)::run);
    assertEquals(List.of(), PlayedNode.warnings(term));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aRivalMakesAPruneDueUnlessTheScheduleHasEnded(boolean isEnded) throws IOException {
    ScheduledBackup backup = completeBackup(ScheduleStep.INCREMENTAL, CLUSTER);
    played.storeFull("0000000b", NOW_TS - 1, CLUSTER + "-fork-0000000b", "b");
    if (isEnded) unscheduleAtAnotherNode();
    backup.run();
    assertIsEndedOrHasDue(isEnded, ScheduleStep.PRUNE);
  }

  @Test
  void theScheduleKeepsItsLeaseIfTheChainOfItsLastJobHasNone() throws IOException {
    played.records.change(board -> board.withSchedule(board.schedule().holding("backup-0000000b")));
    ScheduledBackup backup = completeBackup(ScheduleStep.FULL, CLUSTER);
    backup.cleanUp();
    assertEquals("backup-0000000b", stored().lease());
    played.cluster.on("RETENTION LIST", List.of(List.of("name", BackupSet.lease(CHAIN), "kinds", "", "from", 1)));
    backup.cleanUp();
    assertEquals(BackupSet.lease(CHAIN), stored().lease());
  }

  private void storeOwnBackups(int count) throws IOException {
    for (int age = count; age > 0; age--) played.storeFull("0000000" + age, NOW_TS - age, CLUSTER, TIMELINE);
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, 2"})
  void aPruneWhoseScheduleHasEndedTrustsNoEarlierCheckAndLeavesItEnded(boolean isEnded, int read) throws IOException {
    storeOwnBackups(2);
    term = played.term(PLAN.order(ScheduleStep.PRUNE), Job.JobState.RUNNING);
    if (isEnded) unscheduleAtAnotherNode();
    played.records.refresh();
    new ScheduledPrune(term, played.host, played.records, PLAN.terms()).run();
    assertEquals(read, term.journal().all(JournalEntry.Results.class).size());
    assertEquals(isEnded, stored().run() == null);
  }

  private void check(SchedulePlan plan) throws IOException {
    storeOwnBackups(3);
    term = played.term(plan.order(ScheduleStep.SET), Job.JobState.RUNNING);
    new TargetCheck(term, played.node(), played.records, ScheduleStep.SET).run();
  }

  @Test
  void aPlanForTheSameStorageMayHaveBackupsThatAreNotPrunedYet() throws IOException {
    check(PLAN);
    assertEquals(CLUSTER, StorageOwner.of(played.storage).cluster());
  }

  @Test
  void aPlanForAnotherStorageIsComparedWithTheBackupsThere() throws IOException {
    assertFails("has 3 full backups of this cluster", () -> check(PlayedNode.plan("/elsewhere", 2)));
    assertEquals("", StorageOwner.of(played.storage).cluster());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStorageWithoutTheClustersHistoryMakesABackupDueUnlessTheScheduleHasEnded(boolean isEnded) {
    new HeartbeatSender(played.node(), played.records).tick();
    if (isEnded) unscheduleAtAnotherNode();
    played.runThread("backup heartbeat");
    assertIsEndedOrHasDue(isEnded, ScheduleStep.FULL);
  }

  @Test
  void aWorkerReadsAManifestOnceAndFindsTheDamageOfTheNextSet() throws IOException {
    storeOwnBackups(2);
    BackupSet intact = BackupSet.allIn(played.storage).getFirst();
    BackupSet damaged = BackupSet.allIn(played.storage).getLast();
    played.storage.put(damaged.files().getLast(), new byte[1]);
    SetVerifier verifier = new SetVerifier(played.term(PLAN.order(ScheduleStep.PRUNE), Job.JobState.RUNNING).report());
    List<Boolean> found = new ArrayList<>();
    for (BackupSet set : List.of(intact, intact, damaged)) {
      byte[] start = new ByteWriter().raw(set.id().getBytes(StandardCharsets.US_ASCII)).u64(0).toByteArray();
      found.add(
          verifier.damageIn(new KeyRange(start, KeyRange.ALL.end()), played.storage, CopyPace.UNLIMITED).isPresent());
    }
    assertEquals(List.of(false, false, true), found);
    assertEquals(1, played.storage.count("get " + intact.id() + "/manifest"));
  }
}
