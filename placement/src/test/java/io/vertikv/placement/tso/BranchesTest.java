package io.vertikv.placement.tso;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.timeline.FeedReport;
import io.vertikv.placement.timeline.Timeline;
import io.vertikv.placement.timeline.Timelines.Outcome;
import io.vertikv.placement.timeline.Timelines;
import io.vertikv.store.engine.ReadTier;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The timeline in the placement group's log. */
class BranchesTest {
  private final ScriptedGroup group = new ScriptedGroup(3);
  private final List<Outcome> outcomes = new ArrayList<>();
  private boolean upgraded = true;

  BranchesTest() {
    SplittableRandom ids = new SplittableRandom(1);
    for (ScriptedGroup.Store store : group.stores) store.oracle.keepTimeline(() -> upgraded, ids::nextLong);
  }

  private void confirm(ScriptedGroup.Store at, long afterTs, long id, long reachedTs) {
    at.oracle.confirm(new FeedReport(afterTs, id, List.of(reachedTs)), outcomes::add);
  }

  private static Timeline stored(ScriptedGroup.Store store) {
    return PlacementState.read(store.engine, ReadTier.DISK).timeline();
  }

  private ScriptedGroup.Store failOver() {
    group.nowMillis += ScriptedGroup.LEASE_MILLIS;
    group.store(2).loop.wall += 10_000;
    return group.serve(2);
  }

  @Test
  void aPositionIsConfirmedOnlyWhenItIsCommittedAndThenOutlastsItsLeader() {
    ScriptedGroup.Store first = group.serve(1);
    long ts = first.oracle.next();
    confirm(first, FeedReport.NO_POSITION, Timeline.UNKNOWN, ts);
    assertEquals(List.of(), outcomes);
    group.settle();
    long id = ((Timelines.Confirmed) outcomes.removeFirst()).timeline();

    ScriptedGroup.Store next = failOver();
    confirm(next, ts, id, next.oracle.next());
    confirm(next, ts + 1, id, next.oracle.next());
    group.settle();
    assertEquals(List.of(new Timelines.OtherTimeline(), new Timelines.Confirmed(stored(next).id())), outcomes);
    assertNotEquals(id, stored(next).id());
  }

  @Test
  void aDeposedLeaderNeitherConfirmsNorRefuses() {
    ScriptedGroup.Store old = group.serve(1);
    long ts = old.oracle.next();
    confirm(old, FeedReport.NO_POSITION, Timeline.UNKNOWN, ts);
    ScriptedGroup.Store next = failOver();
    confirm(old, next.oracle.next(), stored(next).id(), next.oracle.next());
    old.stepDown();
    old.loop.turn();
    assertEquals(2, outcomes.size());
    outcomes.forEach(outcome -> assertInstanceOf(Timelines.Unconfirmed.class, outcome));
  }

  @Test
  void noTimestampPrecedesItsBranchEvenIfTheClockStepsBack() {
    ScriptedGroup.Store first = group.serve(1);
    first.loop.wall -= 60_000;
    assertTrue(first.oracle.next() > stored(first).branches().getLast().startTs());
  }

  @Test
  void theFirstBranchWaitsForTheClusterVersionAndKeepsEarlierPositions() {
    upgraded = false;
    ScriptedGroup.Store first = group.serve(1);
    long ts = first.oracle.next();
    assertEquals(Timeline.NONE, stored(first));
    upgraded = true;
    first.oracle.tick();
    group.settle();
    ScriptedGroup.Store next = failOver();
    confirm(next, ts, Timeline.UNKNOWN, next.oracle.next());
    group.settle();
    assertEquals(List.of(new Timelines.Confirmed(stored(next).id())), outcomes);
    assertEquals(3, stored(next).branches().size());
  }

  @Test
  void noPositionIsConfirmedWhileTheLogDoesNotTakeTheFirstBranch() {
    upgraded = false;
    ScriptedGroup.Store first = group.serve(1);
    long ts = first.oracle.next();
    upgraded = true;
    first.refusing = true;
    confirm(first, FeedReport.NO_POSITION, Timeline.UNKNOWN, ts);
    assertInstanceOf(Timelines.Unconfirmed.class, outcomes.getFirst());
  }
}
