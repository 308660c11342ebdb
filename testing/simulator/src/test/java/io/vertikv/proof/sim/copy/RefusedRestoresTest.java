package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.backup.BackupMoment;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.HistoryChoice;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.ReplyParts;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores into a cluster that refuses one of their requests. */
@Tag("slow")
class RefusedRestoresTest extends SitesFixture {
  private static final String NO_PERMISSION = ErrorKind.NO_PERMISSION.text("not for this user");

  private final Site source = site("source");
  private final Site target = site("target");
  private final InterceptedCluster cluster = new InterceptedCluster(threads, tool.to(target));

  @BeforeEach
  void backUp() throws IOException {
    call(source, "SET k saved");
    call(source, "ACL SETUSER app on >secret +get");
    link(source).call("FUNCTION", "LOAD", "#!lua name=saved\nredis.register_function('f', function() return 1 end)");
    chain(tool.to(source)).full();
  }

  private void assertKeepsItsData(String obstacle) throws IOException {
    call(target, "SET k own");
    assertRefused("Nothing was deleted", () -> restore(cluster, true));
    assertSaid(obstacle);
    assertEquals("own", text(target, "GET k"));
    assertEquals(1, ReplyParts.items(call(target, "ACL USERS")).size());
  }

  @ParameterizedTest
  @CsvSource({"ACL SETUSER restore-check, ERR no such rule, the user app: ERR no such rule",
      "PLACEMENT GET CONFIG, NOPERM no, the disks cannot be checked", "FLUSHALL, ERR switched off, FLUSHALL: ERR"})
  void anObstacleIsFoundBeforeAnyDataIsDeleted(String request, String error, String obstacle) throws IOException {
    cluster.refuse(request, error);
    assertKeepsItsData(obstacle);
  }

  @Test
  void disksWithoutRoomAreFoundBeforeAnyDataIsDeleted() throws IOException {
    assertTrue(world.poll(10, () -> node(target).store().placement().overview().stream()
        .flatMap(overview -> overview.stores().stream()).anyMatch(store -> store.report() != null)));
    cluster.on("PLACEMENT GET STORES", () -> RespReply
        .bulk(text(target, "PLACEMENT GET STORES").replaceAll("\"(used|available)\":\\d+", "\"$1\":0")));
    assertKeepsItsData("the disks have room for 0");
  }

  @Test
  void functionsThatDoNotLoadAreFoundBeforeAnyDataIsDeleted() throws IOException {
    AtomicInteger tries = new AtomicInteger();
    // The first request is the sample, which is only queued.
    cluster.on("FUNCTION RESTORE", () -> tries.getAndIncrement() == 0 ? null : RespReply.error("ERR no such engine"));
    assertKeepsItsData("the functions: ERR no such engine");
  }

  @Test
  void anOldClusterAndALowMaxmemoryAreObstacles() throws IOException {
    cluster.on("INFO server", () -> RespReply.bulk("vertikv_cluster_version:1\nmaxmemory:2"));
    cluster.refuse("ALLOW-OOM", NO_PERMISSION);
    assertKeepsItsData("the cluster version is below");
    assertSaid("the data may exceed maxmemory");
  }

  @Test
  void aNarrowUserRestoresTheDataAndHearsOfTheUsersThatAreLeftOut() throws IOException {
    cluster.refuse("FUNCTION LIST|SQL.USERS|ACL SETUSER|PLACEMENT GET STORES", NO_PERMISSION);
    restore(cluster, false);
    assertEquals("saved", text(target, "GET k"));
    assertEquals(1, report.losses());
    assertSaid("left out: the user app: NOPERM");
  }

  @Test
  void aFailureAfterTheDataSaysThatClientsAreServed() throws IOException {
    cluster.refuse("SQL.USERS", "ERR broken");
    assertRefused("The data is restored and clients are served", () -> restore(cluster, false));
    assertEquals("saved", text(target, "GET k"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"FUNCTION LIST", "PLACEMENT GET STORES"})
  void anUnexpectedErrorOfACheckEndsTheRestoreBeforeItWrites(String request) throws IOException {
    cluster.refuse(request, "ERR broken");
    assertRefused("ERR broken", () -> restore(cluster, false));
    assertEquals(RespReply.integer(0), call(target, "DBSIZE"));
  }

  @Test
  void aUserWhoMayNotReadTheTimelineStillGetsTheLatestHistoryOfTheCluster() throws IOException {
    call(target, "SET k own");
    chain(tool.to(target)).full();
    BackupSet own = BackupSet.allIn(storage).getLast();
    HistoryChoice choice = new HistoryChoice("", () -> cluster);
    cluster.refuse("RETENTION TIMELINE", NO_PERMISSION);
    assertContains("timestamp " + own.untilTs(),
        new BackupMoment(storage, null, Long.MAX_VALUE, choice, report).toString());
    cluster.refuse("RETENTION TIMELINE", "ERR broken");
    assertRefused("ERR broken", () -> new BackupMoment(storage, null, Long.MAX_VALUE, choice, report));
    assertRefused("no complete full backup from before",
        () -> new BackupMoment(storage, null, 1, new HistoryChoice("", () -> tool.to(site("new"))), report));
  }

  private void backUpWith(String directive, String value) throws IOException {
    InterceptedCluster stored = new InterceptedCluster(threads, tool.to(source));
    stored.on("CONFIG STORED", () -> RespReply.array(RespReply.bulk(directive), RespReply.bulk(value)));
    chain(stored).full();
  }

  @Test
  void aDirectiveThatTheClusterDoesNotKnowIsAnObstacle() throws IOException {
    backUpWith("of-a-later-release", "1");
    assertKeepsItsData("does not know the directive of-a-later-release");
  }

  @ParameterizedTest
  @CsvSource({"5, true", "6, false"})
  void aLimitOfClientsThatWouldAdmitNobodyIsNotApplied(String limit, boolean isSkipped) throws IOException {
    backUpWith("maxclients", limit);
    cluster.on("INFO server",
        () -> RespReply.bulk("vertikv_cluster_version:" + Feature.NEWEST + "\nconnected_clients:5"));
    cluster.on("CONFIG STORE ", () -> RespReply.OK);
    restore(cluster, false);
    assertSaid(isSkipped ? "maxclients is not applied" : "maxclients is set to: 6");
  }

  @Test
  void aRestoreThatCannotLetClientsInAgainSaysHowToDoThat() throws IOException {
    AtomicInteger listings = new AtomicInteger();
    // The second look at the functions comes after clients are shut out.
    cluster.on("FUNCTION LIST", () -> {
      if (listings.incrementAndGet() == 1) return null;
      cluster.refuse("STANDBY SET", NO_PERMISSION);
      return RespReply.error("ERR broken");
    });
    assertRefused("ERR broken", () -> restore(cluster, false));
    assertSaid("clients may get LOADING until the next restore or backup accept-restore");
  }

  @Test
  void aFullMemoryAndAMomentWithoutALeaderAreNoObstacles() throws IOException {
    cluster.once("FLUSHALL", () -> {
      cluster.once("FLUSHALL", () -> RespReply.error(ErrorKind.OOM.text("command not allowed")));
      return RespReply.error(ErrorKind.TRY_AGAIN.text("no leader"));
    });
    restore(cluster, true);
    assertEquals("saved", text(target, "GET k"));
  }

  @Test
  void aRestoreWithoutATokenNoticesThatAnOperatorHasLetClientsIn() throws IOException {
    cluster.on("INFO server",
        () -> RespReply.bulk("vertikv_cluster_version:" + (Feature.LOCAL_RESTORE_TOKENS.since() - 1)));
    cluster.once("FUNCTION RESTORE", () -> {
      CopyState.endRestore(new ClusterLink(CopyState.restoring(tool.to(target))));
      return null;
    });
    assertRefused("accept-restore has let clients in while the restore was loading", () -> restore(cluster, false));
  }

  @Test
  void anAmpleMaxmemoryIsNoObstacleForAUserWhoMayNotExceedIt() throws IOException {
    cluster.on("INFO server",
        () -> RespReply.bulk("vertikv_cluster_version:" + Feature.NEWEST + "\nmaxmemory:1000000"));
    cluster.refuse("ALLOW-OOM", NO_PERMISSION);
    restore(cluster, true);
    assertEquals("saved", text(target, "GET k"));
  }

  @Test
  void anUnexpectedErrorAboutTheDisksEndsARestoreBeforeItDeletes() throws IOException {
    call(target, "SET k own");
    // The first request is for the settings.
    cluster.once("PLACEMENT GET CONFIG", () -> {
      cluster.refuse("PLACEMENT GET CONFIG", "ERR broken");
      return null;
    });
    assertRefused("ERR broken", () -> restore(cluster, true));
    assertEquals("own", text(target, "GET k"));
  }

  @Test
  void aLongOutageIsNotBlamedOnTheFunctions() throws IOException {
    call(target, "SET k own");
    AtomicInteger tries = new AtomicInteger();
    cluster.on("FUNCTION RESTORE",
        () -> tries.getAndIncrement() == 0 ? null : RespReply.error(ErrorKind.TRY_AGAIN.text("no leader")));
    assertRefused("no leader", () -> restore(cluster, true));
    assertEquals("own", text(target, "GET k"));
  }

  @Test
  void aClusterThatIsTooOldToTellItsDisksIsRestored() throws IOException {
    cluster.refuse("PLACEMENT GET", "ERR unknown command 'PLACEMENT'");
    restore(cluster, true);
    assertEquals("saved", text(target, "GET k"));
  }
}
