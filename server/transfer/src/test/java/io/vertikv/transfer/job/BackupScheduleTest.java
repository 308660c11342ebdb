package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.resp.shared.PasswordCipher;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The schedule's decisions and records, with clocks that the test moves. */
class BackupScheduleTest {
  private static final long HOUR = 3_600;
  private static final long DAY = 24 * HOUR;

  private long nanos;
  private long wallMillis = 1_800_000_000_000L;
  private MarkAges ages = new MarkAges(() -> nanos, () -> wallMillis);
  private JobBoard board = JobBoard.EMPTY;
  private int jobs;

  private static SchedulePlan plan(String target, long fullSeconds, long incrementalSeconds, int keep) {
    return new SchedulePlan(new ScheduleTerms(fullSeconds, incrementalSeconds, keep, 48),
        new JobTarget(target, "", "", 30, 120, "s"),
        new JobOrder.NodeShare(4, 9, 5), "u");
  }

  private Job job(JobOrder order) {
    return new Job("j" + ++jobs, order, wallMillis, Job.JobState.RUNNING, "", 0, Job.Claim.reservedFor(1),
        JobProgress.NONE);
  }

  private void store(JobBoard next) {
    board = JobBoard.decode(next.encode());
    ages.see(board);
  }

  private void pass(long seconds) {
    nanos += TimeUnit.SECONDS.toNanos(seconds);
    wallMillis += TimeUnit.SECONDS.toMillis(seconds);
  }

  private void restart() {
    ages = new MarkAges(() -> nanos, () -> wallMillis);
    ages.see(board);
  }

  private void end(Job.JobState state) {
    store(board.withActive(_ -> true, job -> job.in(state, "cause").endedAt(wallMillis)));
  }

  private void order(SchedulePlan plan, ScheduleStep step) {
    store(ScheduleChanges.set(board, job(plan.order(step)), Object::equals));
  }

  private void set(SchedulePlan plan) {
    order(plan, ScheduleStep.SET);
    end(Job.JobState.SUCCEEDED);
  }

  private Optional<ScheduleStep> submitDue() {
    BackupSchedule seen = board.schedule();
    Optional<ScheduleStep> due = seen.run().due(seen.plan().terms(), ages::ageMillis);
    due.ifPresent(step -> store(ScheduleChanges.submitDue(board, seen, job(seen.plan().order(step)))));
    return due;
  }

  /** Lets time pass second by second, and returns the first letters of the steps. Each job takes a second. */
  private String play(long seconds, ScheduleStep... failing) {
    StringBuilder steps = new StringBuilder();
    for (long second = 0; second < seconds; second++) {
      Optional<ScheduleStep> step = submitDue();
      pass(1);
      if (step.isEmpty()) continue;
      steps.append(step.get().name().charAt(0));
      end(List.of(failing).contains(step.get()) ? Job.JobState.FAILED : Job.JobState.SUCCEEDED);
    }
    return steps.toString();
  }

  private JobsStatus status() { return new JobsStatus(board, ages::ageMillis); }

  @Test
  void eachFullBackupIsFollowedByAPruneAndByIncrementalOnes() {
    set(plan("/b", 1_000, 300, 2));
    assertEquals("FPIIIFPIII", play(2_000));
    assertEquals(TimeUnit.SECONDS.toMillis(200), status().backupAgeMillis());
  }

  @Test
  void ofTwoNodesThatFindAJobDueOnlyOneSubmitsIt() {
    set(plan("/b", DAY, 0, 2));
    BackupSchedule seen = board.schedule();
    submitDue();
    Job late = job(seen.plan().order(ScheduleStep.FULL));
    assertEquals(board, ScheduleChanges.submitDue(board, seen, late));
    end(Job.JobState.SUCCEEDED);
    assertEquals(board, ScheduleChanges.submitDue(board, seen, late));
  }

  @Test
  void aFailedJobIsRepeatedAfterGrowingPausesAndHoldsUpNoOtherStep() {
    set(plan("/b", DAY, 100, 2));
    assertEquals("FFF", play(31 + 61 + 121, ScheduleStep.FULL));
    assertEquals(3, status().failures());
    assertEquals("FPPPI", play(101, ScheduleStep.PRUNE));
    assertEquals("scheduled prune", status().toJson().getJsonObject("schedule").getString("failing"));
    play(200);
    assertEquals(0, status().failures());
  }

  @Test
  void aWeekOfDowntimeIsCaughtUpOnce() {
    set(plan("/b", DAY, HOUR, 2));
    play(10);
    pass(7 * DAY);
    restart();
    assertTrue(status().backupAgeMillis() > status().backupAgeMillisMax());
    assertEquals("FIP", play(HOUR - 1));
    assertTrue(status().backupAgeMillis() < status().backupAgeMillisMax());
  }

  @Test
  void stepsOfTheClockMoveNoBackup() {
    set(plan("/b", 1_000, 0, 2));
    assertEquals("FP", play(500));
    wallMillis += TimeUnit.DAYS.toMillis(400);
    assertEquals(List.of("", "FP"), List.of(play(500), play(500)));
    wallMillis -= TimeUnit.DAYS.toMillis(800);
    assertEquals(List.of("", "FP"), List.of(play(500), play(500)));
  }

  @Test
  void aNodeThatStartsWithItsClockBehindTakesOneBackupAndDoesNotWaitForThatTime() {
    set(plan("/b", 1_000, 0, 2));
    play(10);
    wallMillis -= TimeUnit.DAYS.toMillis(400);
    restart();
    assertEquals("FP", play(500));
    restart();
    assertEquals("", play(500));
  }

  @Test
  void jobsThatOutlastTheirIntervalsTakeTurns() {
    set(plan("/b", 100, 10, 2));
    List<ScheduleStep> steps = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      steps.add(submitDue().orElseThrow());
      pass(500);
      end(Job.JobState.SUCCEEDED);
    }
    assertEquals(EnumSet.of(ScheduleStep.FULL, ScheduleStep.INCREMENTAL, ScheduleStep.PRUNE),
        EnumSet.copyOf(steps.subList(5, 9)));
  }

  @Test
  void frequentBackupsDisplaceNeitherAnOperatorsJobNorTheLastFailure() {
    set(plan("/b", DAY, 10, 2));
    play(15, ScheduleStep.INCREMENTAL);
    play(100);
    int bytes = board.encode().length;
    play(HOUR);
    assertEquals("j1", board.jobs().getLast().id());
    assertEquals("cause", status().lastFailure().orElseThrow().cause());
    assertTrue(board.encode().length < bytes + 10, board.encode().length + " bytes after " + bytes);
  }

  @Test
  void aPlanThatLosesBackupsMustBeForced() {
    set(plan("/b", DAY, HOUR, 7));
    for (SchedulePlan slip : List.of(plan("/c", DAY, HOUR, 7), plan("/b", 7 * DAY, HOUR, 6),
        plan("/b", 2 * HOUR, HOUR, 7),
        plan("/b", DAY, 0, 7))) {
      assertTrue(assertThrows(CommandError.class, () -> order(slip, ScheduleStep.SET)).text().contains("--force"));
      order(slip, ScheduleStep.FORCED_SET);
      end(Job.JobState.FAILED);
      assertEquals(plan("/b", DAY, HOUR, 7), board.schedule().plan());
    }
    play(10);
    set(plan("/b/", DAY / 2, HOUR, 14));
    assertEquals("", play(10));
  }

  @Test
  void aHigherKeepStopsThePruneThatIsUnderWay() {
    set(plan("/b", DAY, 0, 2));
    play(1);
    assertEquals(Optional.of(ScheduleStep.PRUNE), submitDue());
    assertTrue(assertThrows(CommandError.class, () -> order(plan("/c", DAY, 0, 2), ScheduleStep.FORCED_SET))
        .is(ErrorKind.JOB_ACTIVE));
    order(plan("/b", DAY, 0, 3), ScheduleStep.SET);
    assertEquals(3, board.schedule().plan().terms().keep());
    assertEquals(Job.JobState.CANCELLED, board.active().orElseThrow().state());
  }

  @Test
  void everyLeaseThatTheScheduleLeavesIsReleased() {
    set(plan("/b", DAY, HOUR, 2));
    BackupSchedule holding = board.schedule().holding("a");
    assertEquals(List.of(), holding.set(plan("/b", DAY, 60, 2), 1).released());
    for (BackupSchedule left : List.of(holding.holding("b"), holding.ended(1), holding.suspended(),
        holding.set(plan("/c", DAY, HOUR, 2), 1), holding.set(plan("/b", DAY, 0, 2), 1),
        board.schedule().ended(1).holding("a")))
      assertEquals(List.of("a"), left.released());
  }

  @Test
  void wrongTermsAreRefused() {
    Map<String, String> right = Map.of("full-every", "864000", "keep", "2", "s3-access-key-id", "a",
        "s3-secret-access-key", "b");
    assertEquals(new ScheduleTerms(10 * DAY, 0, 2, 48), ScheduleRequest.parse("s3://b", right, "u").plan().terms());
    for (String wrong : List.of("keep 0", "full-every 9", "incremental-every 0", "incremental-every 864000",
        "incremental-every 86401", "incremental yes", "s3-session-token t")) {
      Map<String, String> options = new HashMap<>(right);
      options.put(wrong.split(" ", -1)[0], wrong.split(" ", -1)[1]);
      assertThrows(CommandError.class, () -> ScheduleRequest.parse("s3://b", options, "u"), wrong);
    }
  }

  @Test
  void secretsAreSealedAnewForTheOtherCluster() throws IOException {
    PasswordCipher here = new PasswordCipher(List.of("here"), List.of(), new SplittableRandom(1), Runnable::run);
    PasswordCipher there = new PasswordCipher(List.of("there"), List.of(), new SplittableRandom(2), Runnable::run);
    TargetSecrets secrets = new TargetSecrets("id", "sesame", "", "");
    BackupSchedule schedule = BackupSchedule.NONE.set(plan("s3://b", DAY, 0, 2).withSealed(secrets.seal(here)), 1);
    JobTarget copied = ScheduleExport.decode(ScheduleExport.of(schedule, here).encode()).sealedWith(there).target();
    assertEquals(secrets, TargetSecrets.of(copied, there));
    assertThrows(IOException.class, () -> TargetSecrets.of(copied, here));
  }

  @Test
  void theRecordAndTheMessagesKeepTheirBytes() {
    SchedulePlan plan = plan("/b", 20, 10, 2);
    ScheduleRun run = ScheduleRun.beginningWith(ScheduleStep.FULL, 3).pruned(new ScheduleRun.Pruning(4, 5, 6));
    JobBoard stored = new JobBoard(1, List.of(), new BackupSchedule(7, plan, run, "p", "l", List.of("r")));
    ScheduleExport export = new ScheduleExport(7, plan.withSealed(""), "x");
    WorkRequest tried = new WorkRequest(1, 2, 3, new UnitTask.TryTarget(new UnitTask.FindProbe("f", "c")), List.of());
    WorkRequest verified = new WorkRequest(1, 2, 3, new UnitTask.VerifyFiles(), List.of());
    assertEquals(List.of(stored, export, tried, verified), List.of(JobBoard.decode(stored.encode()),
        ScheduleExport.decode(export.encode()), WorkRequest.decode(tried.encode()),
        WorkRequest.decode(verified.encode())));
    assertEquals(
        List.of("0101000000000000000000010701022f6200001e78017301750409050303534554140a02300101" + "0446554c4c000000"
            + "03000000000000000000040506" + "0170016c010172", "0107022f6200001e780001750409050303534554140a02300178",
            "3e0100000000000000010203060166016300", "3e01000000000000000102030700"),
        Stream.of(stored.encode(), export.encode(), tried.encode(), verified.encode()).map(HexFormat.of()::formatHex)
            .toList());
  }

  private void assertWaitsForJob(Executable order) {
    assertTrue(assertThrows(CommandError.class, order).is(ErrorKind.JOB_ACTIVE));
  }

  @Test
  void aCancelledBackupWaitsForItsIntervalAndACancelledPruneForTheNextBackup() {
    set(plan("/b", 1_000, 0, 2));
    submitDue();
    end(Job.JobState.CANCELLED);
    assertEquals(List.of("", "F"), List.of(play(1_000), play(1)));
    assertEquals(Optional.of(ScheduleStep.PRUNE), submitDue());
    end(Job.JobState.CANCELLED);
    assertEquals(List.of("", "FP"), List.of(play(999), play(2)));
    assertEquals(0, status().failures());
  }

  @Test
  void aCancelledCheckOfANewPrimaryIsRepeatedAndNoBackupComesBeforeIt() {
    store(board.withSchedule(BackupSchedule.NONE.copyOf(1, plan("/b", DAY, 0, 2)).takenOver(wallMillis)));
    ScheduleRun run = board.schedule().run();
    assertEquals(run, run.withDue(ScheduleStep.FULL));
    submitDue();
    end(Job.JobState.CANCELLED);
    assertEquals(1, status().failures());
    assertEquals("TFP", play(40));
  }

  @Test
  void incrementalBackupsEndWithThePlanThatHadThem() {
    set(plan("/b", DAY, 10, 2));
    play(15, ScheduleStep.INCREMENTAL);
    order(plan("/b", DAY, 0, 2), ScheduleStep.FORCED_SET);
    end(Job.JobState.SUCCEEDED);
    assertEquals("", play(100));
    assertEquals(List.of("a"), board.schedule().holding("a").released());
  }

  @Test
  void aRepeatedOrderChangesNothingAndASecondOneWaitsForTheCheckOfTheFirst() {
    set(plan("/b", DAY, 0, 2));
    Job check = job(plan("/b", DAY, 0, 3).order(ScheduleStep.SET));
    store(ScheduleChanges.set(board, check, Object::equals));
    assertEquals(board, ScheduleChanges.set(board, check, Object::equals));
    assertWaitsForJob(() -> order(plan("/b", DAY, 0, 4), ScheduleStep.SET));
  }

  @Test
  void aPlanWaitsForItsCheckIfItIsForcedOnAFailingScheduleOrTheScheduleDoesNotRunYet() {
    set(plan("/b", DAY, 0, 2));
    play(30, ScheduleStep.FULL);
    pass(1);
    assertEquals(Optional.of(ScheduleStep.FULL), submitDue());
    assertWaitsForJob(() -> order(plan("/b", 2 * DAY, 0, 2), ScheduleStep.FORCED_SET));
    order(plan("/b", 2 * DAY, 0, 2), ScheduleStep.SET);
    assertEquals(2 * DAY, board.schedule().plan().terms().fullSeconds());
    assertEquals(Job.JobState.RUNNING, board.active().orElseThrow().state());
    store(board.withSchedule(board.schedule().suspended()));
    assertWaitsForJob(() -> order(plan("/b", 3 * DAY, 0, 2), ScheduleStep.SET));
  }

  @Test
  void theEndOfAScheduleCancelsACheckUnlessThatHasSucceededAlready() {
    order(plan("/b", DAY, 0, 2), ScheduleStep.SET);
    BackupSchedule ended = board.schedule().ended(wallMillis);
    assertEquals(Job.JobState.CANCELLED, ScheduleChanges.end(board, ended).active().orElseThrow().state());
    store(board.withActive(_ -> true, job -> job.in(Job.JobState.SUCCEEDED, "")));
    assertTrue(assertThrows(CommandError.class, () -> ScheduleChanges.end(board, ended)).is(ErrorKind.TRY_AGAIN));
    end(Job.JobState.SUCCEEDED);
    submitDue();
    store(ScheduleChanges.end(board, board.schedule().ended(wallMillis)));
    end(Job.JobState.SUCCEEDED);
    assertEquals(Job.JobState.CANCELLED, board.jobs().getFirst().state());
    assertFalse(status().isScheduled());
  }

  @Test
  void aFormerPrimaryCancelsItsBackupBeforeItSubmitsTheLastOne() {
    set(plan("/b", DAY, HOUR, 2));
    submitDue();
    Job last = job(board.schedule().plan().order(ScheduleStep.INCREMENTAL));
    store(ScheduleChanges.handOver(board, last));
    assertEquals(Job.JobState.CANCELLED, board.active().orElseThrow().state());
    end(Job.JobState.CANCELLED);
    store(ScheduleChanges.handOver(board, last));
    assertEquals(Optional.of(last), board.active());
    assertNull(board.schedule().run());
  }

  @Test
  void theSameBucketAtAnotherServerIsAnotherStorage() {
    SchedulePlan amazon = plan("s3://b", DAY, 0, 2);
    SchedulePlan other = new SchedulePlan(amazon.terms(), new JobTarget("s3://b", "http://s.invalid", "", 30, 120, ""),
        amazon.share(), "u");
    assertTrue(amazon.lossAfter(other).orElseThrow().startsWith("the schedule writes to s3://b at http://s.invalid"));
  }

  @Test
  void aScheduleNeedsAnIntervalOfAtMostAYearAndACount() {
    for (Map<String, String> wrong : List.of(Map.of("keep", "2"), Map.of("full-every", "10"),
        Map.of("keep", "2", "full-every", "" + 367 * DAY)))
      assertThrows(CommandError.class, () -> ScheduleRequest.parse("/b", wrong, "u"), wrong::toString);
  }

  @Test
  void onlySecretsThatExistAreSealedAnew() {
    assertEquals("s2", BackupSchedule.NONE.set(plan("/b", DAY, 0, 2), 1).resealed(sealed -> sealed + 2).sealed());
    assertEquals(BackupSchedule.NONE, BackupSchedule.NONE.resealed(sealed -> sealed + 2));
    ScheduleExport none = new ScheduleExport(7, null, "");
    assertEquals(none, ScheduleExport.decode(none.encode()));
  }

  @Test
  void aLeaseThatIsReleasedWhileOthersAreDroppedIsNotForgotten() {
    assertEquals(List.of("b"), BackupSchedule.NONE.holding("a").holding("b").withoutReleased(List.of("a")).released());
  }

  @Test
  void aCoordinatorThatHasLostItsClaimDoesNotChangeTheSchedule() {
    set(plan("/b", DAY, HOUR, 2));
    submitDue();
    store(board.withActive(_ -> true, job -> job.claimedBy(1, 7)));
    assertEquals(board, board.withScheduleOfClaim(6, schedule -> schedule.holding("a")));
    assertEquals("a", board.withScheduleOfClaim(7, schedule -> schedule.holding("a")).schedule().lease());
  }

  @Test
  void aTimeIsShownInTheLargestUnitThatDividesIt() {
    assertEquals(List.of("61s", "90m", "25h", "2d"),
        Stream.of(61L, 5_400L, 25 * HOUR, 2 * DAY).map(ScheduleTerms::span).toList());
  }

  @Test
  void aMarkThatIsNotInForceYetIsNew() {
    pass(HOUR);
    assertEquals(0, ages.ageMillis(1));
  }

  @Test
  void onlyAPlanWithIncrementsHasOneToCome() {
    set(plan("/b", DAY, HOUR, 2));
    assertEquals("FP", play(10));
    ScheduleRun run = board.schedule().run();
    assertTrue(run.millisUntil(ScheduleStep.INCREMENTAL, plan("/b", DAY, HOUR, 2).terms(), _ -> 0).isPresent());
    assertTrue(run.millisUntil(ScheduleStep.INCREMENTAL, plan("/b", DAY, 0, 2).terms(), _ -> 0).isEmpty());
    assertTrue(run.millisUntil(ScheduleStep.PRUNE, plan("/b", DAY, HOUR, 2).terms(), _ -> 0).isEmpty());
  }
}
