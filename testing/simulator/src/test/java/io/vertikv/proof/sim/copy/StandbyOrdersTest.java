package io.vertikv.proof.sim.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.replay.ReplayCommand;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.standby.StandbyStatus.State;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Orders that are mistakes, and switchovers that an outage or an operator interrupts. */
@Tag("slow")
class StandbyOrdersTest extends SitesFixture {
  private final Site primary = site("primary");

  private static void assertRefused(String cause, Site site, SiteNode.Order order) {
    assertRefused(cause, () -> node(site).order(order));
  }

  private static String promote(Site site, boolean force) throws IOException {
    List<String> said = new ArrayList<>();
    node(site).order(orders -> said.add(orders.promote(force)));
    return said.getFirst();
  }

  private JsonObject role(Site site) throws IOException {
    return new JsonObject(CopyState.roleIn(CopyState.settings(link(site))));
  }

  /** The role gets an owner that does not exist, so no worker changes it for some seconds. */
  private void changeRole(Site site, JsonObject fields) throws IOException {
    String stored = CopyState.roleIn(CopyState.settings(link(site)));
    JsonObject next = stored.isEmpty() ? new JsonObject() : new JsonObject(stored);
    new ClusterLink(tool.inside(node(site)).beginningWith(_ -> true, "STANDBY", "WRITER", -1)).call("STANDBY", "SET",
        stored, 7, next.mergeIn(fields).put("owner", 9).put("writer", 7).encode());
  }

  private void awaitValue(Site site, String value) throws IOException {
    for (int looks = 0; !text(site, "GET k").equals(value); world.pass(50)) assertTrue(++looks < 200, "no " + value);
  }

  /** Returns a standby that is cut off from a primary that has stopped its writes. */
  private Site cutOffWithinSwitchover() throws IOException {
    call(primary, "SET k before");
    Site standby = standbyOf(primary);
    node(standby).order(orders -> orders.switchOver(""));
    awaitState(primary, State.YIELDED);
    world.cutLink(true);
    assertRefused("READONLY", () -> call(primary, "SET k lost"));
    return standby;
  }

  @Test
  void aClusterWithDataOrAnotherSourceDoesNotBecomeAStandby() throws IOException {
    Site other = site("other");
    call(other, "SET k own");
    link(other).call("FUNCTION", "LOAD", "#!lua name=own\nredis.register_function('f', function() return 1 end)");
    assertRefused("this cluster has keys, functions. Nothing was changed", () -> follow(other, primary));
    call(other, "RETENTION CREATE " + LeaseKeeper.FOLLOWING + " 600 EXPIRED");
    assertRefused("follows another server", () -> follow(other, primary));
    call(other, "RETENTION DROP " + LeaseKeeper.FOLLOWING);
    assertEquals("own", text(other, "GET k"));
    CopyState.refuseClients(new ClusterLink(CopyState.restoring(tool.to(other))));
    assertRefused("has an incomplete copy", () -> follow(other, primary));
    assertEquals(State.PRIMARY, node(other).status().state());
  }

  @Test
  void aPrimaryThatWouldNotServeTheStandbyIsRefusedBeforeTheCopy() throws IOException {
    Site other = site("other");
    call(primary, "ACL SETUSER default -changes");
    assertRefused("'changes'", () -> follow(other, primary));
    call(primary, "ACL SETUSER default +changes -standby");
    assertRefused("primary:1 says: NOPERM", () -> follow(other, primary));
    call(primary, "ACL SETUSER default +@all");
    Site standby = standbyOf(primary);
    assertRefused("standby:1 is a standby itself", () -> follow(other, standby));
    assertEquals(State.PRIMARY, node(other).status().state());
  }

  @Test
  void aSwitchoverBeginsOnlyAtAStandbyThatFollowsAndReachesItsPrimary() throws IOException {
    assertRefused("send the command to its standby", primary, orders -> orders.switchOver(""));
    assertRefused("send the command to its standby", primary, orders -> orders.checkSwitchover(""));
    Site standby = standbyOf(primary);
    world.cutLink(true);
    assertRefused("If the primary is lost, use ctl standby promote", standby, orders -> orders.switchOver(""));
    assertEquals("FOLLOWING", role(standby).getString("phase"));
    changeRole(standby, JsonObject.of("phase", "COPYING", "partial", true));
    assertRefused("does not follow yet", standby, orders -> orders.switchOver(""));
  }

  @Test
  void aPrimaryYieldsOnlyToItsStandbyAndOnlyWithCompleteDataOfItsOwn() throws IOException {
    Site standby = standbyOf(primary);
    assertRefused("is not the standby that has begun a switchover", primary,
        orders -> orders.yieldTo(standby.addresses(), CheckedStandby.NO_LOGIN, false, false));
    call(primary, "RETENTION CREATE " + LeaseKeeper.FOLLOWING + " 600 EXPIRED");
    assertRefused("it follows another server", standby, orders -> orders.checkSwitchover(""));
    call(primary, "RETENTION DROP " + LeaseKeeper.FOLLOWING);
    ClusterLink restore = new ClusterLink(CopyState.restoring(tool.to(primary)));
    SiteNode.Order dryRun = orders -> orders.yieldTo(standby.addresses(), CheckedStandby.NO_LOGIN, false, true);
    CopyState.refuseClients(restore);
    assertRefused(IncompleteCopy.OF_BACKUP.cause(), primary, dryRun);
    CopyState.admitClients(restore);
    node(primary).order(dryRun);
    call(primary, "SET k written");
    changeRole(primary, JsonObject.of("phase", "YIELDED", "peer", "cluster-0", "addresses", "standby:1"));
    assertRefused("it is a standby itself", primary, dryRun);
    changeRole(primary, JsonObject.of("phase", "FOLLOWING"));
    assertRefused("it is a standby itself", primary, dryRun);
    changeRole(standby, JsonObject.of("peer", "cluster-0"));
    assertRefused("is not the standby", primary, dryRun);
  }

  @ParameterizedTest
  @CsvSource({"COPYING, the first copy is incomplete", "FOLLOWING, is applied only in part"})
  void aStandbyWithPartialDataIsPromotedOnlyByForce(String phase, String cause) throws IOException {
    Site standby = standbyOf(primary);
    world.cutLink(true);
    changeRole(standby, JsonObject.of("phase", phase, "partial", true));
    assertRefused(cause, () -> promote(standby, false));
    assertEquals("its data is incomplete", promote(standby, true));
    awaitState(standby, State.PRIMARY);
    assertEquals(RespReply.OK, call(standby, "SET k own"));
  }

  @Test
  void aSwitchoverThatAnOutageOutlastsIsCancelledAndThePrimaryTakesWritesAgain() throws IOException {
    Site standby = cutOffWithinSwitchover();
    long switchover = role(standby).getLong("switchover");
    node(standby).order(orders -> orders.switchOver(""));
    assertEquals(switchover, role(standby).getLong("switchover"));
    assertRefused("send the command to its standby", primary, orders -> orders.checkSwitchover(""));
    assertTrue(world.eventually(() -> !node(standby).status().cancelled().isEmpty()));
    assertContains("the link is cut", node(standby).status().cancelled());
    assertEquals(State.YIELDED, node(primary).status().state());
    world.cutLink(false);
    awaitState(primary, State.PRIMARY);
    call(primary, "SET k after");
    awaitValue(standby, "after");
  }

  @Test
  void aSwitchoverGoesOnAfterAShortOutage() throws IOException {
    Site standby = cutOffWithinSwitchover();
    world.pass(200);
    world.cutLink(false);
    awaitState(standby, State.PRIMARY);
    assertEquals("before", text(standby, "GET k"));
    call(standby, "SET k after");
    awaitValue(primary, "after");
  }

  @Test
  void aYieldedPrimaryWhoseStandbyWasPromotedTakesNoWritesUntilItsOperatorDecides() throws IOException {
    Site standby = cutOffWithinSwitchover();
    assertContains("it has the old primary's commits up to", promote(standby, false));
    world.cutLink(false);
    assertTrue(world.eventually(() -> node(primary).status().problem().contains("by an operator's command")));
    assertRefused("READONLY", () -> call(primary, "SET k lost"));
    assertRefused("both would take writes", () -> promote(primary, false));
    assertEquals("it has all of its own commits", promote(primary, true));
    assertEquals("before", text(primary, "GET k"));
  }

  @Test
  void aStandbyIsPromotedThoughItsPrimaryDoesNotLetItDropTheLease() throws IOException {
    Site standby = standbyOf(primary);
    call(primary, "ACL SETUSER default -retention|drop");
    promote(standby, true);
    assertEquals(RespReply.OK, call(standby, "SET k own"));
    assertEquals(1, LeaseKeeper.all(link(primary)).size());
  }

  @Test
  void aFirstCopyDuringWhichARangeIsDeletedEndsWithThePrimarysState() throws IOException {
    for (String line : List.of("SET k before", "RAW.SET a 1", "RAW.SET b 1", "RAW.SET z 1")) call(primary, line);
    Site standby = site("standby");
    ClusterLink atStandby = link(standby);
    follow(standby, primary);
    // The standby stores a position when it has opened the snapshot, and then deletes its own data.
    for (int looks = 0; atStandby.checkpointIfAllowed(ReplayCommand.STANDBY_POSITION).isEmpty();)
      assertTrue(++looks < 5_000);
    world.cutLink(true);
    for (String line : List.of("SET k between", "RAW.DELRANGE a y", "RAW.SET b 2", "SET k after")) call(primary, line);
    world.cutLink(false);
    awaitState(standby, State.FOLLOWING);
    awaitValue(standby, "after");
    assertEquals(RespReply.NIL, call(standby, "RAW.GET a"));
    assertEquals(List.of("2", "1"), List.of(text(standby, "RAW.GET b"), text(standby, "RAW.GET z")));
  }

  @Test
  void aSwitchoverWithAWrongAddressIsCancelledAndThePrimaryGoesOn() throws IOException {
    call(primary, "SET k before");
    Site standby = standbyOf(primary);
    node(standby).order(orders -> orders.switchOver("primary:1"));
    assertTrue(world.eventually(() -> !node(standby).status().cancelled().isEmpty()));
    assertContains("see --address", node(standby).status().cancelled());
    call(primary, "SET k after");
    awaitValue(standby, "after");
  }

  @Test
  void aStandbyWithDataOrAnIncompleteCopyDoesNotFollowAnotherPrimary() throws IOException {
    call(primary, "SET k before");
    Site standby = standbyOf(primary);
    Site other = site("other");
    assertRefused("this cluster has keys", () -> follow(standby, other));
    changeRole(standby, JsonObject.of("phase", "COPYING", "partial", true));
    assertRefused("has an incomplete copy", () -> follow(standby, other));
  }
}
