package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.RegionFailure;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A router that sends nothing but waits, as for a client that is blocked in several regions while another store coordinates its looks. */
class WaitRoutesTest {
  private static final long FIRST = RouteCluster.REGION;
  private final RegionsCluster cluster = new RegionsCluster();

  private Note await() {
    Note.Waiting wait = new Note.Waiting("x.?");
    cluster.router.await(wait);
    cluster.router.flush();
    cluster.time.pass(10);
    return wait;
  }

  private void expectServedAfter(int refusals, long store) {
    for (int i = 0; i < refusals; i++) assertNotNull(await().failure);
    Note wait = await();
    assertNull(wait.failure);
    assertTrue(wait.result.startsWith("x.? at " + store), wait.result);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  void aWaitFollowsASplit(long leader) {
    cluster.lead(FIRST, leader);
    cluster.split("m");

    expectServedAfter(1, leader);
  }

  @Test
  void aWaitFollowsASplitWhoseParentDoesNotKnowItsChildren() {
    cluster.forgetful = true;
    cluster.split("m");

    expectServedAfter(2, 2);
  }

  @Test
  void aWaitInAnUnknownRegionLoadsItsRoute() {
    cluster.split("m");
    cluster.hear("a");

    expectServedAfter(1, 2);
  }

  @Test
  void aWaitFollowsTheHintOfAFormerLeader() {
    cluster.away.add(FIRST);
    cluster.lead(FIRST, 3);

    expectServedAfter(1, 3);
  }

  @Test
  void aWaitGivesUpALeaderThatCannotBeReached() {
    cluster.away.add(FIRST);
    cluster.destroy(FIRST, 1);
    cluster.wire.unreachable.add(2L);
    cluster.lead(FIRST, 3);
    for (int i = 0; i < 3; i++) await();

    expectServedAfter(0, 3);
  }

  /** After SWAPDB, the keys of a command may lie in other regions. */
  @Test
  void aRefusedWaitBringsTheSharedSettings() {
    cluster.book(FIRST, 2).failing = new RegionFailure.EpochNotMatch(List.of(cluster.regionOf("x").route()),
        new SharedSettings(1, Bytes.EMPTY));
    await();

    assertEquals(1, cluster.cache.settings().number());
  }

  @Test
  void aWaitThatIsTooLongToTravelIsRefusedAtItsOwnStore() {
    RouteConfig config = RouteCluster.withLimits(RouteConfig.defaults(),
        new RouteConfig.Limits(1, 99, 99, 99, 99, 1, 99, 1, 1));
    RegionsCluster narrow = new RegionsCluster(config);
    Note.Waiting wait = new Note.Waiting("x." + "y".repeat(96) + "?");
    narrow.router.await(wait);
    narrow.time.pass(10);
    assertEquals(new RegionFailure.TooLarge(100, 99), wait.failure);
    assertEquals(0, narrow.wire.requests);
  }
}
