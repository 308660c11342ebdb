package io.vertikv.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.message.Heartbeat;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ElectionTurnTest {
  private static final long TIMEOUT = 100;

  private static LongSummaryStatistics waits(ElectionTurn turn, Consumer<ElectionTimer> start) {
    return LongStream.range(0, 200).map(seed -> {
      ElectionTimer timer = new ElectionTimer(TIMEOUT, new SplittableRandom(seed));
      timer.turn(turn);
      start.accept(timer);
      return -timer.overdueNanos();
    }).summaryStatistics();
  }

  @Test
  void theSuccessorTimesOutFirstAndNobodyEarlierOrLaterThanWithoutOne() {
    LongSummaryStatistics first = waits(ElectionTurn.FIRST, ElectionTimer::reset);
    LongSummaryStatistics later = waits(ElectionTurn.LATER, ElectionTimer::reset);
    assertTrue(first.getMin() >= TIMEOUT && later.getMax() < 2 * TIMEOUT, first + " " + later);
    assertTrue(first.getMax() + TIMEOUT / 4 <= later.getMin(), first + " " + later);
  }

  /** The milliseconds until a follower of a busy leader campaigns, after the host has reported the leader's loss. */
  private static long afterLoss(ElectionTurn turn) {
    Bench bench = new Bench(3, 1);
    bench.step(new Heartbeat(2, 1, 0, 0, 0));
    bench.node().takeTurn(turn);
    bench.node().campaign();
    long millis = 0;
    for (; millis < 3 * TIMEOUT && !bench.node().isCampaigning(); millis++) {
      // A repeated report must not put the election off.
      bench.node().campaign();
      bench.pass(1);
    }
    return millis;
  }

  @Test
  void afterAReportedLossTheSuccessorCampaignsFirstAndTheOthersInTime() {
    long first = afterLoss(ElectionTurn.FIRST);
    long later = afterLoss(ElectionTurn.LATER);
    assertTrue(first >= TIMEOUT && first <= 1.25 * TIMEOUT, "first after " + first);
    assertTrue(later >= 1.5 * TIMEOUT && later <= 2 * TIMEOUT, "later after " + later);
  }
}
