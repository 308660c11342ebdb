package io.vertikv.transfer.job;

import static io.vertikv.transfer.job.PlayedNode.CLUSTER;
import static io.vertikv.transfer.job.PlayedNode.NOW_TS;
import static io.vertikv.transfer.job.PlayedNode.TIMELINE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupWork;
import io.vertikv.transfer.backup.RestoreWork;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a new coordinator of a backup or a restore makes of the journal. */
class JobProgramsTest {
  private static final String CHAIN = "0000000a";

  private final PlayedNode played = new PlayedNode();
  private JobTerm term;

  private BackupProgram backup(Job.JobState state, JournalEntry... earlier) throws IOException {
    term = played.term(PlayedNode.order(ClusterJobs.JobKind.BACKUP), state, earlier);
    return new BackupProgram(term, new JobOrder.BackUp(true, 1), null);
  }

  private JournalEntry.ChangeSet changes(String chain, long fromTs, String timeline) {
    return new JournalEntry.ChangeSet(BackupSet.newId(fromTs, false, chain, played), fromTs,
        new TimelinePosition(20, timeline));
  }

  @ParameterizedTest
  @CsvSource({CHAIN + ", 10, true", CHAIN + ", 9, false", "0000000b, 10, false"})
  void aBegunSetOfChangesIsFinishedOnlyIfItContinuesTheSameChainFromTheSameEnd(String chain, long fromTs,
      boolean isFinished) throws IOException {
    JournalEntry.ChangeSet begun = changes(chain, fromTs, TIMELINE);
    String id = BackupSet.newId(10, false, CHAIN, played);
    BackupWork.StoredChanges stored = backup(Job.JobState.RUNNING, begun).storeChanges(played.cluster.link(), id,
        new TimelinePosition(10, TIMELINE), 30);
    assertEquals(isFinished ? begun.id() : id, stored.id());
    assertEquals(isFinished ? 20 : 30, stored.end().ts());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCancelledBackupKeepsTheLeaseOfItsChainOnlyIfItIsComplete(boolean isComplete) throws IOException {
    JournalEntry.FullSet set = played.storeFull(CHAIN, NOW_TS, CLUSTER, TIMELINE);
    if (!isComplete) played.storage.delete(BackupSet.manifestName(set.id(), NOW_TS));
    backup(Job.JobState.CANCELLED, new JournalEntry.LeaseNamed(BackupSet.lease(CHAIN)), set).cleanUp();
    assertEquals(isComplete ? 0 : 1, played.cluster.heard("RETENTION DROP " + BackupSet.lease(CHAIN)).size());
    assertEquals(isComplete ? 2 : 0, played.storage.list().size());
  }

  /** A cancelled job, with one file of a set that it has begun on this timeline. */
  private BackupProgram withUnfinishedFile(String timeline) throws IOException {
    JournalEntry.ChangeSet set = changes(CHAIN, 10, timeline);
    played.storage.put(set.id() + "/part", new byte[1]);
    return backup(Job.JobState.CANCELLED, set);
  }

  @Test
  void aCopyOfTheClusterDoesNotDeleteTheFilesThatItsOriginalIsWriting() throws IOException {
    played.storeFull(CHAIN, 10, CLUSTER, "b");
    withUnfinishedFile("b").cleanUp();
    assertEquals(0, played.storage.count("delete"));
    assertTrue(PlayedNode.warnings(term).getFirst().contains("another cluster may write them"));
  }

  @Test
  void aCleanupThatIsStoppedLeavesTheFilesToTheNextCoordinator() throws IOException {
    played.storage.before("delete", () -> { throw ClusterLink.interrupted(); });
    PlayedNode.assertStopped(withUnfinishedFile(TIMELINE)::cleanUp);
    assertEquals(List.of(), PlayedNode.warnings(term));
  }

  @Test
  void anOutageLeavesTheCheckpointOfAFailedRestoreToTheNextCoordinator() throws IOException {
    JobOrder order = PlayedNode.order(ClusterJobs.JobKind.RESTORE);
    term = played.term(order, Job.JobState.FAILED,
        new JournalEntry.Milestone(RestoreWork.RestoreStep.CHECKED.name(), 0));
    played.cluster.on("CONFIG GET", List.of("", "100000")).on("REPLAY restore-j", "-TRYAGAIN no leader");
    assertTrue(
        assertThrows(Refusal.class, new RestoreProgram(term, (JobOrder.RestoreTo) order.goal())::cleanUp).isPassing());
    assertEquals(List.of(), PlayedNode.warnings(term));
  }
}
