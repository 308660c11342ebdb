package io.vertikv.txn.route;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.WaitingOperation;
import java.util.List;
import java.util.function.Consumer;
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

  /** A blocked write that cannot be sent to another store. */
  private static final class BoundWait extends TestOperation implements WaitingOperation {
    private final Waiter place;

    BoundWait(long waitedSeconds) {
      super(Mode.WRITE, null, _ -> "served");
      place = new Waiter("note", false, waitedSeconds * 1_000_000_000);
    }

    @Override
    public void keys(Consumer<byte[]> each) { each.accept(new byte[]{'x'}); }

    @Override
    public Waiter waiter() { return place; }
  }

  private BoundWait awaitBound(long waitedSeconds) {
    BoundWait wait = new BoundWait(waitedSeconds);
    cluster.router.await(wait);
    cluster.time.settle();
    return wait;
  }

  @Test
  void aWaitThatCannotTravelIsToldWhoLeads() {
    assertEquals(new RegionFailure.NotLeader(2), awaitBound(0).failure);
  }

  @Test
  void waitsThatHaveLastedLongAreNamedInAStreamOfTheirOwn() {
    cluster.lead(FIRST, 1);
    for (long seconds : List.of(0L, 10L, 11L)) assertEquals("served", awaitBound(seconds).result);
    List<Long> streams = cluster.regionOf("x").seen.stream().map(RequestId::stream).toList();
    assertEquals(streams.get(0), streams.get(1));
    assertNotEquals(streams.get(0), streams.get(2));
  }

  @Test
  void aLoopWithTooManyWaitsRefusesMoreUntilSomeHaveEnded() {
    cluster.lead(FIRST, 1);
    cluster.book(FIRST, 1).held = true;
    for (int i = 0; i < 1 << 15; i++) cluster.router.await(new Note.Waiting("x.?"));
    assertInstanceOf(RegionFailure.Busy.class, await().failure);
    cluster.book(FIRST, 1).held = false;
    cluster.book(FIRST, 1).flush();
    cluster.time.settle();
    expectServedAfter(0, 1);
  }
}
