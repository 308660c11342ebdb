package io.vertikv.proof.sim.copy;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.sim.kernel.SimThreads;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.standby.FullSyncMark;
import io.vertikv.transfer.standby.StandbyOrders;
import io.vertikv.transfer.standby.StandbyRoster;
import io.vertikv.transfer.standby.StandbyStatus;
import io.vertikv.txn.fence.IncompleteCopy;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A standby whose own cluster refuses, loses or delays a chosen request. */
@Tag("slow")
class InterruptedStandbyTest extends SitesFixture {
  private static final String APPLY = "(?s)REPLAY " + ReplayCommand.STANDBY_POSITION + " .*";
  private static final String SCAN_OF_VERSIONS = KeySpaces.ORDERED.stream().filter(OrderedKeySpace::keepsVersions)
      .findFirst().orElseThrow().command("SCAN");

  private final InterceptedSite atPrimary = interceptedSite("primary");
  private final InterceptedSite atStandby = interceptedSite("standby");
  private final Site primary = atPrimary.site();
  private final Site standby = atStandby.site();
  private final InterceptedCluster own = atStandby.standby();

  private void copy() throws IOException {
    follow(standby, primary);
    awaitState(standby, StandbyStatus.State.FOLLOWING);
  }

  private void assertWritesArrive() throws IOException {
    call(primary, "SET last v");
    for (int looks = 0; call(standby, "GET last").equals(RespReply.NIL); world.pass(50)) assertTrue(++looks < 200);
  }

  private void awaitProblem(Site site, String part) {
    assertTrue(world.eventually(() -> node(site).status().problem().contains(part)), node(site).status()::toString);
  }

  private void awaitCancellation(String why) {
    assertTrue(world.eventually(() -> !node(standby).status().cancelled().isEmpty()), node(standby).status()::toString);
    assertContains(why, node(standby).status().cancelled());
  }

  private void holdUntil(BooleanSupplier condition) throws IOException {
    if (!threads.await(condition, SimThreads.FOREVER, true)) throw ClusterLink.interrupted();
  }

  @Test
  void commitsThatTheStandbyHasLostAreReadAgainBeforeTheBatchThatWaits() throws IOException {
    copy();
    String before = link(standby).checkpointIfAllowed(ReplayCommand.STANDBY_POSITION);
    call(primary, "SET lost v");
    assertWritesArrive();
    own.once(APPLY + "waiting", () -> {
      own.link().call("REPLAY", ReplayCommand.STANDBY_POSITION, own.request().get(2), before, 0, 3, "DEL", "lost",
          "last");
      return null;
    });
    call(primary, "SET waiting v");
    for (int looks = 0; call(standby, "GET waiting").equals(RespReply.NIL); world.pass(50)) assertTrue(++looks < 200);
    assertEquals("v", text(standby, "GET lost"));
  }

  @Test
  void windowsWhoseRepliesAreLostAreNotAppliedTwice() throws IOException {
    copy();
    world.cutLink(true);
    for (String line : List.of("RPUSH list pushed", "SWAPDB 1 2", "RPUSH list pushed")) call(primary, line);
    AtomicInteger lostReplies = new AtomicInteger();
    own.on(APPLY + "pushed", () -> {
      own.link().call(own.request());
      lostReplies.incrementAndGet();
      return RespReply.error(ErrorKind.UNKNOWN.text("the reply is lost"));
    });
    world.cutLink(false);
    assertTrue(world.eventually(() -> lostReplies.get() == 2));
    assertWritesArrive();
    assertEquals(RespReply.integer(2), call(standby, "LLEN list"));
  }

  @Test
  void aFirstCopyThatCannotStoreAKeyBeginsAgainInsteadOfLeavingItOut() throws IOException {
    call(primary, "SET k v");
    own.refuse("RESTORE", "ERR too large");
    follow(standby, primary);
    awaitProblem(standby, "the copy cannot store \"k\"");
    assertEquals(StandbyStatus.State.COPYING, node(standby).status().state());
    own.on("RESTORE", () -> null);
    awaitState(standby, StandbyStatus.State.FOLLOWING);
    assertEquals("v", text(standby, "GET k"));
  }

  @Test
  void aDefectIsShownAndTheStandbyGoesOn() throws IOException {
    copy();
    own.on(APPLY + "last", () -> {
      throw new IllegalStateException("a defect");
    });
    call(primary, "SET last v");
    awaitProblem(standby, "IllegalStateException: a defect");
    own.on(APPLY + "last", () -> null);
    assertWritesArrive();
  }

  @Test
  void aSwitchoverIsCancelledIfThePrimaryIsPromotedAfterItHasYielded() throws IOException {
    copy();
    AtomicBoolean isPromoted = new AtomicBoolean();
    // The standby looks for versions when it has applied the last commit.
    own.once(SCAN_OF_VERSIONS, () -> {
      holdUntil(isPromoted::get);
      return null;
    });
    node(standby).order(orders -> orders.switchOver(""));
    awaitState(primary, StandbyStatus.State.YIELDED);
    world.pass(200);
    node(primary).order(orders -> orders.promote(true));
    isPromoted.set(true);
    awaitCancellation("the primary has resumed its writes");
    assertRefused("READONLY", () -> call(standby, "SET k v"));
    assertWritesArrive();
  }

  @Test
  void aStandbyThatStaysFarBehindNeverAsksItsPrimaryToYield() throws IOException {
    copy();
    atPrimary.standby().refuse("STANDBY SET ", "ERR it was asked to yield");
    own.on(APPLY, () -> {
      tool.pause(6_000);
      return null;
    });
    node(standby).order(orders -> orders.switchOver(""));
    awaitCancellation("the standby has not caught up within 60 s");
    assertWritesArrive();
  }

  @Test
  void aPrimaryThatHasNotHeardOfTheCancellationIsNoLoop() throws IOException {
    copy();
    node(standby).order(orders -> orders.switchOver(""));
    awaitState(primary, StandbyStatus.State.YIELDED);
    world.cutLink(true);
    AtomicBoolean hasHeard = new AtomicBoolean();
    atPrimary.standby().once("STANDBY SET .*\"PRIMARY\"", () -> {
      holdUntil(hasHeard::get);
      return null;
    });
    awaitCancellation("the link is cut");
    world.cutLink(false);
    world.pass(1_500);
    assertEquals(StandbyStatus.State.YIELDED, node(primary).status().state());
    assertEquals("", node(standby).status().problem());
    hasHeard.set(true);
    awaitState(primary, StandbyStatus.State.PRIMARY);
    assertWritesArrive();
  }

  @Test
  void aYieldedPrimaryWhoseStandbyFollowsAnotherClusterTakesNoWrites() throws IOException {
    copy();
    own.once(SCAN_OF_VERSIONS, () -> {
      holdUntil(() -> false);
      return null;
    });
    node(standby).order(orders -> orders.switchOver(""));
    awaitState(primary, StandbyStatus.State.YIELDED);
    Site other = site("other");
    node(standby).order(orders -> orders.follow(other.addresses(), CheckedStandby.NO_LOGIN, false, true));
    awaitProblem(primary, "by an operator's command");
    assertRefused("READONLY", () -> call(primary, "SET k v"));
  }

  @Test
  void aClusterWithFewerDatabasesDoesNotBecomeAStandby() {
    own.on("CONFIG GET databases", () -> RespReply.array(RespReply.bulk("databases"), RespReply.bulk("1")));
    assertRefused("must not have a lower databases", () -> follow(standby, primary));
  }

  @Test
  void aPasswordWithoutAUserIsStoredForAllNodes() throws IOException {
    List<String> stored = new ArrayList<>();
    own.on("CONFIG STORE ", () -> {
      stored.add(new String(own.request().getLast(), UTF_8));
      return RespReply.OK;
    });
    node(standby)
        .order(
            orders -> orders.follow(primary.addresses(), new RedisReplication.MasterLogin("", "sesame"), false, false));
    assertEquals(List.of("sesame"), stored);
  }

  @Test
  void aDryRunDuringTheFirstCopyRepeatsTheUsersOnlyUnderANewToken() throws IOException {
    own.on("FLUSHALL", () -> {
      holdUntil(() -> false);
      return null;
    });
    own.refuse("STANDBY SETUSERS", "ERR broken");
    follow(standby, primary);
    assertRefused("the users cannot be copied: ERR broken",
        () -> node(standby).order(orders -> orders.checkSwitchover("")));
  }

  @Test
  void aPromotedStandbyIsNotFollowedByItsFormerPrimary() throws IOException {
    copy();
    node(standby).order(orders -> orders.promote(true));
    assertFalse(new StandbyOrders(node(standby).standbyNode()).isFollowedByPeer());
  }

  @Test
  void aStandbyWithVersionsIsPromotedOnlyWhenItsClockHasPassedThePrimarys() throws IOException {
    copy();
    world.cutLink(true);
    world.pass(100);
    long appliedTs = Long
        .parseLong(link(standby).checkpointIfAllowed(ReplayCommand.STANDBY_POSITION).replaceFirst("\\+.*", ""));
    own.on(SCAN_OF_VERSIONS, () -> RespReply.array(RespReply.NIL, RespReply.array(RespReply.bulk("k"))));
    Deque<Long> behindMillis = new ArrayDeque<>(List.of(10_001L, 10_000L, 0L, -1L));
    own.on("BEGIN",
        () -> behindMillis.isEmpty()
            ? null
            : RespReply.integer(Timestamps.of(
                Timestamps.millis(appliedTs) - behindMillis.removeFirst(), 0)));
    assertRefused("the primary's clock is 10001 ms ahead", () -> node(standby).order(orders -> orders.promote(false)));
    assertRefused("READONLY", () -> call(standby, "SET k v"));
    node(standby).order(orders -> orders.promote(false));
    assertEquals(List.of(), List.copyOf(behindMillis));
    assertEquals(RespReply.OK, call(standby, "SET k v"));
  }

  @Test
  void aFullSyncNeitherBeginsNorEndsTheCopyOfAStandbyOrOfARestore() throws IOException {
    own.refuse("FLUSHALL", "ERR broken");
    follow(standby, primary);
    FullSyncMark ofStandby = new FullSyncMark(node(standby).standbyNode());
    assertRefused("has become a standby", () -> ofStandby.set(_ -> true));
    ofStandby.clear(_ -> true);
    assertRefused("LOADING", () -> CopyState.requireComplete(link(standby)));
    CopyState.refuseClients(new ClusterLink(CopyState.restoring(tool.to(primary))));
    FullSyncMark ofRestore = new FullSyncMark(node(primary).standbyNode());
    assertRefused(IncompleteCopy.OF_BACKUP.cause(), () -> ofRestore.set(_ -> true));
    ofRestore.clear(_ -> true);
    assertRefused(IncompleteCopy.OF_BACKUP.cause(), () -> call(primary, "GET k"));
  }

  @Test
  void aNodeWithoutReplicasListsTheLeasesOnlyOfAClusterThatMayHaveStandbys() throws IOException {
    AtomicInteger listings = new AtomicInteger();
    atPrimary.standby().on("RETENTION LIST", () -> {
      listings.incrementAndGet();
      return null;
    });
    StandbyRoster roster = new StandbyRoster(node(primary).standbyNode(), Optional::empty);
    roster.start();
    tool.pause(10_000);
    assertEquals(0, listings.get());
    copy();
    assertTrue(world.eventually(() -> roster.standbys().size() == 1));
    roster.stop();
  }

  @Test
  void aSwitchoverIsCancelledIfTheLastCommitsTakeTooLong() throws IOException {
    copy();
    atPrimary.standby().once("STANDBY SET .*YIELDED", () -> {
      tool.pause(12_000);
      return null;
    });
    own.once("RETENTION LIST", () -> {
      tool.pause(50_000);
      return null;
    });
    node(standby).order(orders -> orders.switchOver(""));
    awaitState(primary, StandbyStatus.State.YIELDED);
    awaitCancellation("the standby has not caught up within 60 s");
    awaitState(primary, StandbyStatus.State.PRIMARY);
    assertWritesArrive();
  }

  @Test
  void aFollowerThatStallsAtTheEndOfItsCopyDoesNotEndThatOfItsSuccessor() throws IOException {
    FullSyncMark mark = new FullSyncMark(node(primary).standbyNode());
    for (String stalled : List.of("REPLAY incomplete .", "STANDBY SET ")) {
      mark.set(_ -> true);
      AtomicBoolean follows = new AtomicBoolean(true);
      atPrimary.standby().once(stalled, () -> {
        follows.set(false);
        mark.set(_ -> true);
        return null;
      });
      mark.clear(_ -> follows.get());
      assertRefused("another node has taken over", () -> mark.set(_ -> follows.get()));
      assertRefused("LOADING", () -> CopyState.requireComplete(link(primary)));
      long duringCopyTs = link(primary).now();
      mark.clear(_ -> true);
      assertEquals(RespReply.NIL, call(primary, "GET k"));
      assertTrue(IncompleteSpans.between(link(primary), 0, Long.MAX_VALUE).getLast().contains(duringCopyTs));
    }
  }

  @Test
  void aCopyIsMarkedThoughTheFormerFollowerEndsItsOwnAtTheSameTime() throws IOException {
    FullSyncMark mark = new FullSyncMark(node(primary).standbyNode());
    mark.set(_ -> true);
    atPrimary.standby().once("STANDBY SET ", () -> {
      mark.clear(_ -> true);
      return null;
    });
    mark.set(_ -> true);
    assertRefused("LOADING", () -> CopyState.requireComplete(link(primary)));
  }

  @Test
  void aDryRunCopiesTheUsersAgainWhenTheCopyHasGotANewToken() throws IOException {
    own.on("FLUSHALL", () -> {
      holdUntil(() -> false);
      return null;
    });
    call(primary, "ACL SETUSER app on >secret");
    follow(standby, primary);
    world.pass(2_000);
    AtomicInteger tries = new AtomicInteger();
    own.on("STANDBY SETUSERS", () -> {
      if (tries.incrementAndGet() == 1) follow(standby, primary);
      return null;
    });
    new StandbyOrders(node(standby).standbyNode()).checkSwitchover("");
    assertTrue(tries.get() > 1);
    assertContains("app", ReplyParts.text(ReplyParts.items(call(standby, "ACL USERS")).getFirst()));
  }

  @Test
  void aDryRunLeavesTheUsersToTheWorkerIfTheCopyEndsMeanwhile() throws IOException {
    AtomicBoolean mayCopy = new AtomicBoolean();
    own.on("FLUSHALL", () -> {
      holdUntil(mayCopy::get);
      return null;
    });
    call(primary, "ACL SETUSER app on >secret");
    follow(standby, primary);
    world.pass(2_000);
    own.once("STANDBY SETUSERS", () -> {
      mayCopy.set(true);
      holdUntil(() -> node(standby).status().state() == StandbyStatus.State.FOLLOWING);
      return null;
    });
    new StandbyOrders(node(standby).standbyNode()).checkSwitchover("");
    assertEquals(2, ReplyParts.items(call(standby, "ACL USERS")).size());
  }
}
