package io.vertikv.transfer.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.shared.PasswordCipher;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One look of a standby at the schedule of its primary. */
class ScheduleCopierTest {
  private static final long REVISION = 10;
  private static final SchedulePlan OWN = PlayedNode.plan("/backups", 2);
  private static final SchedulePlan OTHER = PlayedNode.plan("/backups", 3);

  private final PlayedNode played = new PlayedNode();

  @BeforeEach
  void follow() throws IOException {
    played.takeRole("FOLLOWING", 0);
    played.records.change(board -> board.withSchedule(BackupSchedule.NONE.copyOf(REVISION, OWN)));
  }

  private static RespReply export(long revision, String secrets) {
    return RespReply.bulk(new ScheduleExport(revision, OTHER, secrets).encode());
  }

  private void otherClusterHas(long revision, Object export) {
    played.otherCluster.on("JOB STATUS", JsonObject.of("revision", revision, "schedule", new JsonObject()).encode())
        .on("JOB EXPORT-SCHEDULE", export);
  }

  private void startCopier(PasswordCipher cipher) {
    ScheduleCopier copier = new ScheduleCopier(played.node(cipher), played.records, played.roles());
    copier.tick();
    // A promotion ends the copier without a further look.
    played.afterEachWait(_ -> played.takeRole("PRIMARY", 0));
  }

  private List<String> runCopier() { return played.runThreadAndReadLog("schedule copier", ScheduleCopier.class); }

  private BackupSchedule afterLook() {
    startCopier(PlayedNode.WITHOUT_SECRET);
    played.runThread("schedule copier");
    return played.stored.board().schedule();
  }

  @ParameterizedTest
  @CsvSource({"9, 2", "11, 3"})
  void afterASwitchoverTheNewPrimaryTakesOnlyALaterPlanOfTheOldOne(long revision, int keep) {
    otherClusterHas(revision, export(revision, ""));
    startCopier(PlayedNode.WITHOUT_SECRET);
    played.takeRole("PRIMARY", 5);
    played.runThread("schedule copier");
    assertEquals(BackupSchedule.NONE.copyOf(Math.max(REVISION, revision), PlayedNode.plan("/backups", keep)),
        played.stored.board().schedule());
  }

  @Test
  void aProblemEndsWhenThePrimaryHasTheSameRevision() throws IOException {
    played.records.change(board -> board.withSchedule(board.schedule().withCopyProblem("the primary is behind")));
    otherClusterHas(REVISION, "-ERR it is not needed");
    assertEquals(BackupSchedule.NONE.copyOf(REVISION, OWN), afterLook());
  }

  @Test
  void anOutageOfThePrimaryIsNoProblemOfTheSchedule() {
    otherClusterHas(REVISION + 1, "-TRYAGAIN no leader");
    assertEquals(BackupSchedule.NONE.copyOf(REVISION, OWN), afterLook());
  }

  @Test
  void aPlanInTheFormatOfALaterReleaseIsNamedAsAProblem() {
    otherClusterHas(REVISION + 1, "\2");
    BackupSchedule schedule = afterLook();
    assertEquals(OWN, schedule.plan());
    assertTrue(schedule.copyProblem().contains("was not copied to this cluster"), schedule::copyProblem);
  }

  @Test
  void aPlanThatHasArrivedMeanwhileIsNotReplacedByAnOlderOne() {
    BackupSchedule later = BackupSchedule.NONE.copyOf(REVISION + 2, PlayedNode.plan("/backups", 4));
    otherClusterHas(REVISION + 1, "");
    played.otherCluster.answering("JOB EXPORT-SCHEDULE", _ -> {
      played.stored.change(board -> board.withSchedule(later));
      return export(REVISION + 1, "");
    });
    assertEquals(later, afterLook());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void copiedSecretsAreWarnedOfOnlyWithoutAClusterSecret(boolean hasSecret) {
    PasswordCipher cipher = hasSecret ? PlayedNode.WITH_SECRET : PlayedNode.WITHOUT_SECRET;
    otherClusterHas(REVISION + 1, export(REVISION + 1, "sesame"));
    startCopier(cipher);
    assertEquals(!hasSecret, runCopier().contains("the backup schedule: " + JobService.UNPROTECTED));
    assertEquals(Optional.of("sesame"), cipher.decrypt(played.stored.board().schedule().sealed()));
  }
}
