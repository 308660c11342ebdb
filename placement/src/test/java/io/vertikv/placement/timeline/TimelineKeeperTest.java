package io.vertikv.placement.timeline;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimelineKeeperTest {
  private static final long BRANCH = 0xB;
  private static final Timeline EARLIER = Timeline.NONE.withBranch(0xA, 100, 0);
  private static final Timeline BEGUN = EARLIER.withBranch(BRANCH, 200, 0);

  private final List<Timelines.Outcome> outcomes = new ArrayList<>();
  private boolean logTakes = true;
  private final TimelineKeeper keeper = new TimelineKeeper(EARLIER, _ -> logTakes);

  TimelineKeeperTest() { keeper.enable(() -> true, () -> BRANCH); }

  private void confirm(long ts) {
    keeper.confirm(new FeedReport(FeedReport.NO_POSITION, Timeline.UNKNOWN, List.of(ts)), outcomes::add);
  }

  private void assertUnconfirmed(long ts) {
    confirm(ts);
    assertEquals(1, outcomes.size());
    assertInstanceOf(Timelines.Unconfirmed.class, outcomes.removeFirst());
  }

  @Test
  void nothingIsConfirmedBeforeTheTermsBranchIsApplied() {
    assertFalse(keeper.begin(_ -> false));
    assertUnconfirmed(300);
    assertTrue(keeper.begin(_ -> true));
    assertUnconfirmed(300);
    keeper.applied(BEGUN.with(List.of(300L)));
    confirm(300);
    assertEquals(List.of(new Timelines.Confirmed(BRANCH)), outcomes);
  }

  @Test
  void aPositionThatTheLogDoesNotTakeOrThatExceedsTheLimitIsNotConfirmed() {
    assertTrue(keeper.begin(_ -> true));
    keeper.applied(BEGUN);
    logTakes = false;
    assertUnconfirmed(300);
    logTakes = true;
    for (int i = 0; i < TimelineKeeper.WAITING_MAX; i++) confirm(300);
    assertUnconfirmed(300);
    keeper.applied(BEGUN.with(List.of(300L)));
    assertEquals(Collections.nCopies(TimelineKeeper.WAITING_MAX, new Timelines.Confirmed(BRANCH)), outcomes);
  }
}
