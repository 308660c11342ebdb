package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.job.ClusterJobs;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Chores of the schedule whose board another node has changed since this node has last heard of it. */
class ScheduleKeeperTest {
  private static final String THREAD = "backup schedule";
  private static final String LEASE = "backup-0000000a";
  private static final long SWITCHOVER = 5;
  private static final SchedulePlan PLAN = PlayedNode.plan("/backups", 2);
  private static final BackupSchedule RUNNING = BackupSchedule.NONE.set(PLAN, 1).holding(LEASE);

  private final PlayedNode played = new PlayedNode();
  private final ScheduleKeeper keeper = new ScheduleKeeper(played.node(PlayedNode.WITH_SECRET), played.host,
      played.records, played.roles(), new MarkAges(played::nanoTime, played::wallMillis),
      order -> PlayedNode.job("own", order));

  private void begin(BackupSchedule schedule, String phase) throws IOException {
    played.records.change(board -> board.withSchedule(schedule));
    played.takeRole(phase, SWITCHOVER);
    chooseChore();
  }

  private void chooseChore() {
    for (int ticks = 0; !played.hasThread(THREAD); keeper.tick()) assertTrue(++ticks < 20, "there is no chore");
  }

  private List<String> runChore() { return played.runThreadAndReadLog(THREAD, ScheduleKeeper.class); }

  private JobBoard board() { return played.stored.board(); }

  private void assertChoreKeepsTheBoardAfter(UnaryOperator<JobBoard> unheard) {
    played.stored.change(unheard);
    long number = board().number();
    played.runThread(THREAD);
    assertEquals(number, board().number());
  }

  private void assertHandsOverWith(SchedulePlan plan) {
    assertEquals(Optional.of(plan.order(ScheduleStep.INCREMENTAL)), board().active().map(Job::order));
    assertNull(board().schedule().run());
  }

  @Test
  void theLastBackupThatAnotherNodeHasSubmittedIsNotCancelled() throws IOException {
    begin(RUNNING, "FOLLOWING");
    assertChoreKeepsTheBoardAfter(
        board -> ScheduleChanges.handOver(board, PlayedNode.job("last", PLAN.order(ScheduleStep.INCREMENTAL))));
  }

  @Test
  void aPlanThatHasChangedJustBeforeASwitchoverStillGetsItsLastBackup() throws IOException {
    begin(RUNNING, "FOLLOWING");
    SchedulePlan changed = PlayedNode.plan("/backups", 3);
    played.stored.change(board -> board.withSchedule(board.schedule().set(changed, 2)));
    played.runThread(THREAD);
    chooseChore();
    played.runThread(THREAD);
    assertHandsOverWith(changed);
  }

  @Test
  void aScheduleWithoutAChainIsSuspendedWithoutALastBackup() throws IOException {
    begin(BackupSchedule.NONE.set(PLAN, 1), "FOLLOWING");
    played.runThread(THREAD);
    assertEquals(List.of(), board().jobs());
    assertNull(board().schedule().run());
  }

  @Test
  void theLastBackupWaitsForTheEndOfTheJobThatItCancels() throws IOException {
    played.claimed(PLAN.order(ScheduleStep.PRUNE), Job.JobState.RUNNING);
    begin(RUNNING, "FOLLOWING");
    assertEquals(List.of(), runChore());
    assertEquals(Job.JobState.CANCELLED, board().jobs().getFirst().state());
    assertEquals(LEASE, board().schedule().lease());
    played.records.change(board -> board.withActive(_ -> true, job -> job.endedAt(2)));
    chooseChore();
    assertEquals(List.of("this cluster is a standby, and leaves the backup schedule to its primary"), runChore());
    assertHandsOverWith(PLAN);
  }

  @Test
  void aTakeoverThatAnotherNodeHasMadeIsNotRepeated() throws IOException {
    begin(BackupSchedule.NONE.copyOf(1, PLAN), "PRIMARY");
    assertChoreKeepsTheBoardAfter(board -> board.withSchedule(board.schedule().takenOver(2)));
  }

  @Test
  void aTakeoverWaitsForAJobThatHasJustBeenSubmitted() throws IOException {
    begin(BackupSchedule.NONE.copyOf(1, PLAN), "PRIMARY");
    assertChoreKeepsTheBoardAfter(
        board -> board.withSubmitted(PlayedNode.job("other", PlayedNode.order(ClusterJobs.JobKind.RESTORE))));
  }

  private static BackupSchedule copyWithSecrets(String secrets) {
    return BackupSchedule.NONE.copyOf(1, PLAN.withSealed(PlayedNode.WITHOUT_SECRET.encrypt(secrets)));
  }

  @Test
  void theResealingOfOldSecretsDoesNotReplaceNewOnes() throws IOException {
    begin(copyWithSecrets("old"), "FOLLOWING");
    assertChoreKeepsTheBoardAfter(board -> board.withSchedule(copyWithSecrets("new")));
    chooseChore();
    played.runThread(THREAD);
    assertEquals(Optional.of("new"), PlayedNode.WITH_SECRET.decrypt(board().schedule().sealed()));
  }

  @Test
  void aChoreThatEndsWithItsNodeIsNotWarnedOf() throws IOException {
    begin(RUNNING, "FOLLOWING");
    keeper.stop();
    assertEquals(List.of(), runChore());
    assertEquals(RUNNING, board().schedule());
  }
}
