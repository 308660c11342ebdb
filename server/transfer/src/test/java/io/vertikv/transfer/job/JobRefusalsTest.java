package io.vertikv.transfer.job;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.resp.shared.PasswordCipher;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.backup.CopyPace;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.load.Report;
import io.vertikv.txn.fence.RestoreMark;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jobs that are refused, and what a failure means for a job. */
class JobRefusalsTest {
  private final PasswordCipher cipher = PasswordCipher.withoutSecret();
  private final List<String> opened = new ArrayList<>();
  private Optional<URI> ownEndpoint = Optional.of(URI.create("http://storage.invalid"));

  @TempDir
  private Path folder;

  private final class RecordingStorages implements JobStorages {
    @Override
    public BackupStorage open(JobTarget target, TargetSecrets secrets, Consumer<String> warn) {
      opened.add(target.location());
      return new FolderStorage(folder);
    }

    @Override
    public Optional<URI> ownEndpoint() { return ownEndpoint; }
  }

  private void open(JobOrder.Goal goal, String location, String endpoint, String keyId) throws IOException {
    JobNode node = new JobNode(1, null, new RecordingStorages(), cipher, false, 1, 1, null, null);
    JobTarget target = new JobTarget(location, endpoint, "", 1, 1,
        new TargetSecrets(keyId, keyId, "", "").seal(cipher));
    node.open(new JobOrder(goal, target, new JobOrder.NodeShare(1, 0, 1), "")).close();
  }

  @Test
  void credentialsForAmazonDoNotGoToTheServerOfTheNodesEnvironment() throws IOException {
    JobOrder.Goal backUp = new JobOrder.BackUp(false, 1);
    assertTrue(assertThrows(IOException.class, () -> open(backUp, "s3://refused", "", "id")).getMessage()
        .contains("give --s3-endpoint"));
    open(backUp, "s3://named", "http://other.invalid", "id");
    open(backUp, "s3://own-credentials", "", "");
    open(new JobOrder.Scheduled(ScheduleStep.FULL, new ScheduleTerms(10, 0, 1, 1)), "s3://in-force", "", "id");
    ownEndpoint = Optional.empty();
    open(backUp, "s3://amazon", "", "id");
    assertEquals(List.of("s3://named", "s3://own-credentials", "s3://in-force", "s3://amazon"), opened);
  }

  @ParameterizedTest
  @CsvSource({"at, 1, backup, b, exclude each other", "history, h, backup, b, exclude each other",
      "s3-region, r, threads, 1, need a target s3://",
      "s3-endpoint, http://s.invalid, threads, 1, need a target s3://"})
  void optionsThatContradictEachOtherAreRefused(String one, String value, String other, String its, String cause) {
    JobOptions options = new JobOptions(Map.of(one, value, other, its));
    String said = assertThrows(CommandError.class, () -> options.order(ClusterJobs.JobKind.RESTORE, "/b", "")).text();
    assertTrue(said.contains(cause), said);
  }

  @Test
  void anOutageAmongTheCausesPassesAndAFailureWithoutAClearTextIsNamedByItsClass() {
    assertEquals(new JobFailure(JobFailure.CauseKind.PASSING, "unit"),
        JobFailure.of(new IOException("unit", new Refusal("TRYAGAIN no leader"))));
    assertEquals("java.nio.file.AccessDeniedException: /b", JobFailure.of(new AccessDeniedException("/b")).cause());
    assertEquals("java.io.IOException", JobFailure.of(new IOException()).cause());
  }

  @Test
  void aClusterWithoutJobsOrAUserWithoutTheRightSeesNoActiveJob() throws IOException {
    for (String error : List.of(ErrorKind.UNKNOWN_COMMAND.text(" 'JOB'"), "NOPERM no"))
      assertEquals(Optional.empty(), new JobClient(CannedServer.linkTo(_ -> RespReply.error(error))).active());
    assertThrows(Refusal.class, new JobClient(CannedServer.linkTo(_ -> RespReply.error("ERR broken")))::active);
  }

  @Test
  void aLastingRefusalAndADefectEndTheJob() {
    assertEquals(JobFailure.CauseKind.FINAL, JobFailure.of(new Refusal("NOPERM no")).kind());
    assertEquals(new JobFailure(JobFailure.CauseKind.FINAL, "java.lang.IllegalStateException: defect"),
        JobFailure.of(new IllegalStateException("defect")));
  }

  @ParameterizedTest
  @CsvSource({"7, true, true", "7, false, false", "0, true, false", "-2, true, false"})
  void onlyTheMarkWithTheTokenOfAClaimIsTheFenceOfAJob(long writer, boolean marked, boolean isHeld) throws IOException {
    CannedServer cluster = new CannedServer().on("STANDBY GET",
        CannedServer.settings(writer, marked ? RestoreMark.addedTo("") : "{}"));
    assertEquals(isHeld, RestoreFence.isHeldByJob(cluster.link()));
  }

  @Test
  void anOperatorWhoDoesNotFollowAJobSeesOnlyItsWarnings() throws IOException {
    StringWriter said = new StringWriter();
    ClusterLink link = new CannedServer().on("JOB LIST",
        "[{\"lines\": [{\"warning\": false, \"text\": \"a\"}, {\"warning\": true, \"text\": \"b\"}]}]").link();
    new JobClient(link).showWarnings("j", new Report(new PrintWriter(said), new PrintWriter(said)));
    assertEquals("vertikv: b", said.toString().strip());
  }

  @Test
  void aSetThatANodeDoesNotSeeIsNoDamage() {
    byte[] first = new ByteWriter().raw("set".getBytes(UTF_8)).u64(0).toByteArray();
    assertFails("this node does not see set", () -> new SetVerifier(null)
        .damageIn(new KeyRange(first, KeyRange.ALL.end()), new FolderStorage(folder), CopyPace.UNLIMITED));
  }

  @ParameterizedTest
  @CsvSource({"-1, ''", "1200, ', about 1,200 s left'"})
  void theProgressHasTheTimeThatIsLeftOnceThatIsKnown(long secondsLeft, String end) {
    Job job = PlayedNode.job("j", PlayedNode.order(ClusterJobs.JobKind.BACKUP))
        .afterPulse(JobProgress.NONE.doing("writing", 25, 2_048, secondsLeft));
    assertEquals("writing, 25 %, 2.0 KiB" + end, JobClient.progress(job.toJson()));
  }
}
