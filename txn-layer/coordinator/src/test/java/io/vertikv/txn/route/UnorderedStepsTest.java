package io.vertikv.txn.route;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Texts stand for the steps of transactions. */
class UnorderedStepsTest {
  private static final long FIRST = RouteCluster.REGION;
  private static final RegionFailure FULL = new RegionFailure.DiskFull("no room");
  private final RegionsCluster cluster = new RegionsCluster();

  private static Note write(String text) { return Note.on(Mode.WRITE, text, null, 0, false); }

  private void step(Note... steps) {
    for (Note each : steps) cluster.router.steps().submit(each);
    cluster.router.steps().flush();
    cluster.time.settle();
  }

  private static void done(Note... notes) {
    for (Note note : notes) {
      assertNull(note.failure, note.text);
      assertTrue(note.over, note.text + " has no end");
    }
  }

  @Test
  void anEndPassesWhatWaitsForItWhileALineTurnsAway() {
    cluster.book(FIRST, 2).slow = "a.waits";
    Note waits = write("a.waits");
    Note refused = write("x.refused");
    cluster.run(waits);
    cluster.split("m");
    cluster.run(refused);
    Note behind = write("a.behind");
    cluster.run(behind);
    assertFalse(behind.over, "the line waits for what is under way");
    Note end = write("a.end");
    step(end);
    done(end);
    assertFalse(waits.over || behind.over);
  }

  @Test
  void eachFollowsTheLeaderByItself() {
    Note slow = write("a.slow");
    cluster.book(FIRST, 2).slow = "a.slow";
    step(slow);
    cluster.lead(FIRST, 3);
    Note[] others = {write("a.1"), write("a.2"), write("a.3")};
    step(others);
    cluster.time.pass(100);
    done(others);
    assertEquals("a.1 at 3 after 0", others[0].result);
    cluster.lead(FIRST, 1);
    Note here = write("a.here");
    step(here);
    cluster.time.pass(100);
    done(here);
    assertEquals("a.here at 1 after 3", here.result);
    assertFalse(slow.over);
  }

  @Test
  void theNextStepAvoidsAStoreAtWhichOneWasGivenUp() {
    RouteConfig usual = RouteConfig.defaults();
    RegionsCluster unnamed = new RegionsCluster(new RouteConfig(false, usual.leaderWaitNanos(), usual.answerWaitNanos(),
        usual.retryMillis(), usual.busyRegionNanos(), usual.alwaysTriesLocks(), usual.limits()));
    unnamed.away.add(FIRST);
    unnamed.wire.deaf.add(2L);
    unnamed.lead(FIRST, 3);
    Note lost = write("a.lost");
    unnamed.router.steps().submit(lost);
    unnamed.router.steps().flush();
    unnamed.wire.cut(2);
    assertInstanceOf(RegionFailure.Unknown.class, lost.failure);

    Note next = write("a.next");
    unnamed.router.steps().submit(next);
    unnamed.router.steps().flush();
    unnamed.time.pass(100);
    done(next);
  }

  @Test
  void whatMayHaveBeenDoneIsAskedForUnderItsName() {
    cluster.wire.dumb.add(2L);
    Note lost = write("a.1");
    step(lost);
    cluster.wire.dumb.remove(2L);
    cluster.wire.cut(2);
    cluster.time.pass(100);
    done(lost);
    assertEquals(List.of("a.1"), cluster.lines());
    assertTrue(cluster.regionOf("a").seen.getLast().again());
  }

  @Test
  void whatIsNeverToldHasAnUnknownEnd() {
    cluster.book(FIRST, 2).loses = true;
    Note lost = write("a.1");
    step(lost);
    cluster.time.pass(1_000);
    assertInstanceOf(RegionFailure.Unknown.class, lost.failure);
    assertEquals(List.of("a.1"), cluster.lines());
  }

  @Test
  void whatMeetsASplitGoesToTheRegionOfItsKeys() {
    step(write("a.0"));
    cluster.lead(cluster.split("m"), 3);
    Note right = write("x.1");
    Note both = write("ax.2");
    step(right, both);
    cluster.time.pass(100);
    done(right);
    assertTrue(right.result.startsWith("x.1 at 3"), right.result);
    assertInstanceOf(RegionFailure.SeveralRegions.class, both.failure);
  }

  @Test
  void aRegionThatNobodyKnowsIsLookedForUntilItIsLate() {
    cluster.forgetful = true;
    cluster.split("m");
    Note found = write("x.1");
    step(found);
    cluster.time.pass(100);
    done(found);
    cluster.silent = true;
    cluster.split("t");
    Note lost = write("x.2");
    step(lost);
    cluster.time.pass(4_900);
    assertFalse(lost.over);
    cluster.time.pass(200);
    assertInstanceOf(RegionFailure.Unavailable.class, lost.failure);
  }

  @Test
  void withoutALeaderItIsLookedForMoreAndMoreSeldom() {
    cluster.lead(FIRST, 0);
    Note waits = write("a.1");
    step(waits);
    cluster.time.pass(4_000);
    int requests = cluster.wire.requests;
    assertTrue(requests < 100, requests + " requests");
    cluster.lead(FIRST, 3);
    cluster.time.pass(400);
    done(waits);
    cluster.lead(FIRST, 0);
    Note late = write("a.2");
    step(late);
    cluster.time.pass(5_200);
    assertInstanceOf(RegionFailure.Unavailable.class, late.failure);
  }

  /** Returns what the handover is told when the first region's leader refuses all that reaches the region. */
  private List<RegionFailure> endsAtRefusingRegion(long leader, List<PortableOperation> members, String destination) {
    cluster.lead(FIRST, leader);
    cluster.book(FIRST, leader).failing = FULL;
    List<RegionFailure> ends = new ArrayList<>();
    Handover handover = Handover.of(bytes("a"), members, true, ends::add);
    handover.sendFirstTo(bytes(destination));
    cluster.router.steps().submit(handover);
    cluster.router.steps().flush();
    cluster.time.settle();
    return ends;
  }

  @Test
  void aHandoverGoesToItsAnchorAtOnceIfTheRegionOfItsDestinationIsNotKnown() {
    cluster.split("m");
    cluster.hear("a");
    assertEquals(List.of(FULL), endsAtRefusingRegion(1, List.of(Note.write("w")), "x"));
    assertEquals(0, cluster.loads);
  }

  /** A coordinator answers when the last member has ended, so it would never answer this one. */
  @Test
  void aHandoverWithoutMembersGoesToItsRegionAndToNoCoordinator() {
    assertEquals(List.of(FULL), endsAtRefusingRegion(2, List.of(), "a"));
  }
}
