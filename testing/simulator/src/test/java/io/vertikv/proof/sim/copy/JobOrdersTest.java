package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.job.ClusterJobs;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.BackupStorage;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.job.Job;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.job.JobsStatus;
import io.vertikv.transfer.standby.StandbyStatus;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Operators' orders for jobs and for the schedule that meet a running job, a standby or a failing storage. */
@Tag("slow")
class JobOrdersTest extends SitesFixture {
  private static final String NEVER = "86400";

  private boolean holdsParts;
  private int heldParts;
  private Predicate<String> refusesPut = _ -> false;
  private boolean refusesDeletions;
  private boolean garblesReads;
  private final String folder = world.mount(_ -> new FaultyStorage());

  private final class FaultyStorage implements BackupStorage {
    private void hold(String name) throws IOException {
      if (!holdsParts || !name.contains("/part-")) return;
      heldParts++;
      if (!threads.await(() -> !holdsParts, SimThreads.FOREVER, true)) throw ClusterLink.interrupted();
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
      hold(name);
      if (refusesPut.test(name)) throw new IOException("No space left on device");
      storage.put(name, content);
    }

    @Override
    public byte[] get(String name) throws IOException { return garblesReads ? new byte[1] : storage.get(name); }

    @Override
    public NavigableMap<String, Long> list() { return storage.list(); }

    @Override
    public void delete(String name) throws IOException {
      if (refusesDeletions && name.contains("/part-")) throw new IOException("Access denied");
      storage.delete(name);
    }

    @Override
    public void close() {}
  }

  private JobClient client(Site site) { return new JobClient(link(site)); }

  private Site filled() throws IOException {
    Site site = site("site");
    call(site, "SET k v");
    return site;
  }

  private String backUp(Site site) throws IOException {
    return text(site, "JOB BACKUP " + folder + " cpu-percent 100");
  }

  private void schedule(Site site, String fullSeconds, int keep) throws IOException {
    client(site).schedule(folder, Map.of("full-every", fullSeconds, "keep", "" + keep, "cpu-percent", "100"), report);
  }

  private void await(Site site, Predicate<JobsStatus> condition) {
    assertTrue(world.eventually(() -> condition.test(node(site).jobsStatus())),
        () -> node(site).jobsStatus().toJson().encode());
  }

  private long fullBackups() throws IOException {
    return BackupSet.allIn(storage).stream().filter(set -> set.full() && set.isComplete()).count();
  }

  @Test
  void aPausedJobGoesOnWhenItIsResumedAndTakesNoOrderAfterItsEnd() throws IOException {
    Site site = filled();
    String id = backUp(site);
    client(site).control(ClusterJobs.Control.PAUSE, id);
    world.pass(1_000);
    assertContains("paused while ", JobClient.progress(client(site).job(id)));
    assertEquals(0, fullBackups());
    client(site).control(ClusterJobs.Control.RESUME, id);
    client(site).follow(id, report);
    assertEquals(1, fullBackups());
    assertRefused("the job has ended: succeeded", () -> client(site).control(ClusterJobs.Control.CANCEL, id));
  }

  @Test
  void aJobWarnsOfCredentialsThatExpireOrAreNotProtectedAndItsCancellationMayBeRepeated() throws IOException {
    Site site = filled();
    holdsParts = true;
    String id = client(site).submit(ClusterJobs.JobKind.BACKUP, folder,
        Map.of("s3-access-key-id", "id", "s3-secret-access-key", "sesame", "s3-session-token", "token"));
    client(site).showWarnings(id, report);
    assertEquals(2, said().lines().count(), this::said);
    assertFalse(client(site).job(id).encode().contains("sesame"));
    client(site).control(ClusterJobs.Control.CANCEL, id);
    client(site).control(ClusterJobs.Control.CANCEL, id);
    assertRefused("was cancelled", () -> client(site).follow(id, report));
  }

  @Test
  void aNodeThatReadsAnotherContentFromTheTargetFailsTheJob() throws IOException {
    Site site = filled();
    garblesReads = true;
    assertRefused("has another content", () -> client(site).follow(backUp(site), report));
    assertEquals(0, fullBackups());
  }

  @Test
  void aFailedJobThatCannotDeleteItsFilesEndsAndSaysSo() throws IOException {
    Site site = filled();
    refusesPut = name -> name.contains("/manifest");
    refusesDeletions = true;
    assertRefused("No space left", () -> client(site).follow(backUp(site), report));
    assertSaid("files of unfinished work may be left");
  }

  @Test
  void newTermsForTheSameTargetAreInForceAtOnceWhileABackupRuns() throws IOException {
    Site site = filled();
    holdsParts = true;
    schedule(site, NEVER, 2);
    assertTrue(world.eventually(() -> heldParts > 0));
    String running = client(site).active().orElseThrow().getString("id");
    assertEquals(RespReply.OK, call(site, "JOB SCHEDULE " + folder + " full-every " + NEVER + " keep 3"));
    schedule(site, NEVER, 4);
    assertEquals(4, client(site).status().getJsonObject("schedule").getInteger("keep"));
    assertRefused("has not ended", () -> call(site,
        "JOB SCHEDULE " + folder + " full-every " + NEVER + " keep 4 encryption-keys " + "ab".repeat(32)));
    assertRefused("has not ended",
        () -> call(site, "JOB SCHEDULE " + folder + " full-every " + NEVER + " keep 4 s3-timeout 5"));
    holdsParts = false;
    client(site).follow(running, report);
  }

  @Test
  void aScheduleGoesOnWhileItsHeartbeatCannotBeWritten() throws IOException {
    Site site = filled();
    schedule(site, "10", 100);
    refusesPut = name -> name.contains("heartbeat");
    await(site, _ -> node(site).jobBoard().jobs().stream()
        .anyMatch(job -> job.state() == Job.JobState.SUCCEEDED && job.toJson().encode().contains("heartbeat was not")));
    long before = fullBackups();
    world.pass(2_500);
    assertTrue(fullBackups() > before);
  }

  @Test
  void aStandbyNamesAScheduleThatItMayNotCopyAndFollowsItsPrimaryToTheEndOfIt() throws IOException {
    Site primary = filled();
    Site standby = standbyOf(primary);
    world.cutLink(true);
    schedule(primary, NEVER, 2);
    call(primary, "ACL SETUSER default -job|export-schedule");
    world.cutLink(false);
    await(standby, JobsStatus::hasCopyProblem);
    world.pass(1_000);
    assertFalse(node(standby).jobsStatus().isScheduled());
    call(primary, "ACL SETUSER default +@all");
    await(standby, status -> status.isScheduled() && !status.hasCopyProblem());
    assertRefused("this cluster is a standby", () -> schedule(standby, NEVER, 3));
    client(standby).unschedule();
    await(standby, JobsStatus::isScheduled);
    client(primary).unschedule();
    long revision = client(primary).status().getLong("revision");
    client(primary).unschedule();
    assertEquals(revision, client(primary).status().getLong("revision"));
    await(standby, status -> !status.isScheduled());
  }

  @Test
  void aPrimaryThatIsMadeAStandbyByForceStopsItsScheduleAndTakesThatOfItsPrimary() throws IOException {
    Site site = filled();
    Site primary = site("primary");
    holdsParts = true;
    schedule(site, NEVER, 2);
    assertTrue(world.eventually(() -> heldParts > 0));
    String running = client(site).active().orElseThrow().getString("id");
    call(primary, "ACL SETUSER default -job");
    node(site).order(orders -> orders.follow(primary.addresses(), CheckedStandby.NO_LOGIN, false, true));
    assertRefused("was cancelled", () -> client(site).follow(running, report));
    call(primary, "ACL SETUSER default +@all");
    await(site, status -> !status.isScheduled());
    assertEquals(0, fullBackups());
  }

  @Test
  void aScheduleThatEndsJustBeforeASwitchoverStaysEndedAtBothClusters() throws IOException {
    Site primary = filled();
    Site standby = standbyOf(primary);
    schedule(primary, NEVER, 2);
    await(standby, JobsStatus::isScheduled);
    client(primary).unschedule();
    node(standby).order(orders -> orders.switchOver(""));
    awaitState(primary, StandbyStatus.State.FOLLOWING);
    world.pass(1_000);
    assertFalse(node(primary).jobsStatus().isScheduled() || node(standby).jobsStatus().isScheduled());
  }

  @Test
  void aFormerPrimaryKeepsAScheduleThatItsSuccessorCouldNotCopyUntilTheSuccessorEndsIt() throws IOException {
    Site primary = filled();
    Site standby = standbyOf(primary);
    world.cutLink(true);
    schedule(primary, NEVER, 2);
    call(primary, "ACL SETUSER default -job|export-schedule");
    world.cutLink(false);
    await(standby, JobsStatus::hasCopyProblem);
    awaitState(standby, StandbyStatus.State.FOLLOWING);
    node(standby).order(orders -> orders.switchOver(""));
    await(primary, JobsStatus::hasCopyProblem);
    assertTrue(node(primary).jobsStatus().isScheduled());
    call(standby, "ACL SETUSER default +@all");
    client(standby).unschedule();
    await(primary, status -> !status.isScheduled() && !status.hasCopyProblem());
  }

  @Test
  void aJobRestoresTheBackupThatItsOrderNames() throws IOException {
    Site site = filled();
    chain(tool.to(site)).full();
    String first = BackupSet.allIn(storage).getFirst().id();
    call(site, "SET k later");
    chain(tool.to(site)).full();
    client(site).follow(text(site, "JOB RESTORE " + folder + " backup " + first + " replace yes keep-settings yes"),
        report);
    assertEquals("v", text(site, "GET k"));
  }
}
