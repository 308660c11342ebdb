package io.vertikv.placement.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineTest {
  private static final long FIRST = 0xA;
  private static final long LOST = 0xB;
  private static final long NEXT = 0xC;
  /** Of a node that began at 100, and has handed out the position 150. */
  private static final Timeline COPY = Timeline.NONE.withBranch(FIRST, 100, 0).with(List.of(150L));
  /** The timeline of {@link #COPY} after a start at 300. */
  private static final Timeline PUT_BACK = COPY.withBranch(NEXT, 300, 180);

  private static boolean contains(Timeline timeline, long ts, long id, Long... reached) {
    return timeline.contains(new FeedReport(ts, id, List.of(reached)));
  }

  @Test
  void aPositionFromBeforeTheCopyGoesOn() {
    assertTrue(contains(PUT_BACK, 150, FIRST, 400L));
    assertTrue(contains(PUT_BACK, 120, FIRST, 400L));
    assertTrue(contains(PUT_BACK, 150, Timeline.UNKNOWN, 400L));
  }

  @Test
  void aPositionOfALostRunIsRefusedWithAndWithoutItsId() {
    assertFalse(contains(PUT_BACK, 250, LOST, 400L));
    assertFalse(contains(PUT_BACK, 250, Timeline.UNKNOWN, 310L, 400L));
  }

  @Test
  void aPositionAfterTheCopyOfARunningNodeIsRefused() {
    assertFalse(contains(PUT_BACK, 151, FIRST, 400L));
    assertFalse(contains(PUT_BACK, 151, Timeline.UNKNOWN, 400L));
  }

  @Test
  void anIdIsRefusedWhateverTheClocksSaid() {
    assertFalse(contains(PUT_BACK.with(List.of(500L)), 350, LOST, 600L));
  }

  @Test
  void aConsumerThatCatchesUpMayGoOnFromEachCommit() {
    List<Long> reached = List.of(160L, 170L, 310L, 400L);
    assertTrue(contains(PUT_BACK, 160, Timeline.UNKNOWN, 170L, 400L), "a later commit is in its branch");
    assertEquals(List.of(170L, 400L), PUT_BACK.unrecorded(reached));
    Timeline read = PUT_BACK.with(PUT_BACK.unrecorded(reached));
    assertEquals(List.of(), read.unrecorded(reached));
    for (long ts : reached) {
      assertTrue(contains(read.withBranch(0xD, 700, 500), ts, Timeline.UNKNOWN, 800L));
      assertTrue(contains(read.withBranch(0xD, 700, 500), ts, NEXT, 800L));
    }
    assertFalse(contains(read, 171, Timeline.UNKNOWN, 400L), "the time between the branches stays foreign");
    assertFalse(contains(read, 160, FIRST, 400L), "the old id was never handed out with that position");
  }

  @Test
  void anOldPositionIsRecordedUnderTheNewId() {
    assertEquals(List.of(140L), PUT_BACK.unrecorded(List.of(140L)));
    assertTrue(contains(PUT_BACK.with(List.of(140L)), 140, NEXT, 400L));
  }

  @Test
  void positionsOfAnEarlierReleaseGoOnUpToTheLimitOfItsOracle() {
    Timeline upgraded = Timeline.NONE.withBranch(FIRST, 100, 60);
    assertTrue(contains(upgraded, 60, Timeline.UNKNOWN, 200L));
    assertFalse(contains(upgraded, 61, Timeline.UNKNOWN, 200L));
    Timeline whileRunning = Timeline.NONE.withBranch(FIRST, 100, 130).withBranch(NEXT, 300, 130);
    assertTrue(contains(whileRunning, 130, Timeline.UNKNOWN, 400L));
  }

  @Test
  void aBranchThatIssuedNothingGivesWayToAnEarlierOne() {
    Timeline timeline = COPY.withBranch(LOST, 9_000, 180).withBranch(NEXT, 300, 180);
    assertEquals(PUT_BACK, timeline);
  }

  @Test
  void positionsOfForgottenBranchesAreRefused() {
    Timeline timeline = COPY;
    for (int i = 1; i <= Timeline.BRANCHES_MAX; i++) timeline = timeline.withBranch(100 + i, 1_000L * i, 0);
    assertEquals(Timeline.BRANCHES_MAX, timeline.branches().size());
    assertFalse(contains(timeline, 150, FIRST, Long.MAX_VALUE));
    assertFalse(contains(timeline, 150, Timeline.UNKNOWN, Long.MAX_VALUE));
  }

  @Test
  void aCommitFromBeforeAllRememberedBranchesExtendsNone() {
    Timeline timeline = new Timeline(List.of(new Timeline.Branch(NEXT, 300, 300, 0)));
    assertEquals(List.of(400L), timeline.unrecorded(List.of(150L, 400L)));
    Timeline read = timeline.with(List.of(150L));
    assertEquals(List.of(new Timeline.Branch(NEXT, 300, 300, 150)), read.branches());
    assertFalse(contains(read, 150, Timeline.UNKNOWN, 400L));
  }

  @Test
  void aClusterWithoutBranchesHasNoId() { assertEquals(Timeline.UNKNOWN, Timeline.NONE.id()); }
}
