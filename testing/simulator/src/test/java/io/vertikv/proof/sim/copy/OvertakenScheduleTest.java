package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.job.JobClient;
import io.vertikv.transfer.standby.StandbyStatus;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A chore of the backup schedule that an operator's command overtakes after the node has chosen it. */
@Tag("slow")
class OvertakenScheduleTest extends SitesFixture {
  private static final String KEEPER = "backup schedule";
  private static final String COPIER = "schedule copier";
  private static final Map<String, String> PLAN = Map.of("full-every", "86400", "keep", "2");

  private final InterceptedSite intercepted = interceptedSite("site");
  private final Site site = intercepted.site();
  private final Site other = site("other");
  private final JobClient client = new JobClient(link(site));
  private final String folder = world.mount(_ -> storage);
  private boolean isOvertaken;

  /** The command runs just before the thread with this name next reads the cluster's role. */
  private void overtake(String thread, CopyJob.Body command) {
    intercepted.standby().on("STANDBY GET", () -> {
      if (!isOvertaken && Thread.currentThread().getName().equals(thread)) {
        isOvertaken = true;
        command.run();
      }
      return null;
    });
  }

  private void settle() {
    assertTrue(world.eventually(() -> isOvertaken));
    world.pass(8_000);
  }

  private void followByForce() throws IOException {
    node(site).order(orders -> orders.follow(other.addresses(), CheckedStandby.NO_LOGIN, false, true));
  }

  private void promote() throws IOException { node(site).order(orders -> orders.promote(true)); }

  private JsonObject schedule() throws IOException { return client.status().getJsonObject("schedule"); }

  private void scheduleAndAwaitBackup(Site at) throws IOException {
    new JobClient(link(at)).schedule(folder, PLAN, report);
    assertTrue(world.eventually(() -> node(at).jobBoard().jobs().size() > 2 && node(at).jobBoard().active().isEmpty()));
  }

  private void copySchedule() throws IOException {
    scheduleAndAwaitBackup(other);
    follow(site, other);
    awaitState(site, StandbyStatus.State.FOLLOWING);
    world.pass(4_000);
    assertFalse(schedule().getBoolean("runsHere"));
  }

  @Test
  void aClusterThatHasJustBecomeAStandbySubmitsNoBackup() throws IOException {
    overtake(KEEPER, this::followByForce);
    client.schedule(folder, PLAN, report);
    settle();
    assertEquals(1, node(site).jobBoard().jobs().size());
    assertEquals(List.of(), BackupSet.allIn(storage));
  }

  @Test
  void aPromotedClusterThatFollowsAgainDoesNotTakeOver() throws IOException {
    copySchedule();
    overtake(KEEPER, this::followByForce);
    promote();
    assertTrue(world.eventually(() -> isOvertaken));
    for (int looks = 0; looks < 100; looks++, world.pass(50)) assertFalse(schedule().getBoolean("runsHere"));
  }

  @Test
  void aScheduleThatIsEndedDuringTheTakeoverStaysEnded() throws IOException {
    copySchedule();
    overtake(KEEPER, client::unschedule);
    promote();
    settle();
    assertNull(schedule());
    assertEquals(List.of(), node(site).jobBoard().jobs());
  }

  @Test
  void aScheduleThatIsSetDuringTheTakeoverIsTheOneThatRuns() throws IOException {
    copySchedule();
    overtake(KEEPER, () -> client.schedule(folder, Map.of("full-every", "86400", "keep", "7", "force", "yes"), report));
    promote();
    settle();
    assertTrue(schedule().getBoolean("runsHere"));
    assertEquals(7, schedule().getInteger("keep"));
  }

  @Test
  void aPromotedStandbyKeepsItsScheduleThoughItHasJustReadAnother() throws IOException {
    copySchedule();
    overtake(COPIER, this::promote);
    new JobClient(link(other)).unschedule();
    settle();
    assertTrue(schedule().getBoolean("runsHere"));
  }

  @Test
  void aScheduleThatIsEndedWhileItIsSuspendedStaysEnded() throws IOException {
    scheduleAndAwaitBackup(site);
    overtake(KEEPER, client::unschedule);
    followByForce();
    settle();
    assertNull(schedule());
  }

  @Test
  void aForcedScheduleIsSetWhetherOneRunsOrNot() throws IOException {
    for (String keep : List.of("3", "1")) {
      client.schedule(folder, Map.of("full-every", "86400", "keep", keep, "force", "yes"), report);
      assertEquals(Integer.valueOf(keep), schedule().getInteger("keep"));
    }
  }

  @Test
  void aStandbyThatIsPromotedBeforeItsScheduleIsSuspendedKeepsRunningIt() throws IOException {
    scheduleAndAwaitBackup(site);
    overtake(KEEPER, this::promote);
    followByForce();
    // Otherwise the standby would copy that its primary has no schedule.
    world.cutLink(true);
    assertTrue(world.eventually(() -> isOvertaken));
    for (int looks = 0; looks < 40; looks++, world.pass(50)) assertTrue(schedule().getBoolean("runsHere"));
  }
}
