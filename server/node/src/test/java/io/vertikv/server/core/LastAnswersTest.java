package io.vertikv.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.txn.region.VirtualRegionLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A store with two loops. */
class LastAnswersTest {
  private static final long MILLIS_MAX = 10_000;

  private final VirtualRegionLoop home = new VirtualRegionLoop();
  private final long startNanos = home.nanoTime();
  private final List<Long> endedMillis = new ArrayList<>();
  private Runnable loopHasAnswered;

  @ParameterizedTest
  @CsvSource({"0, 100", "700, 700"})
  void theStoreEndsOneTransactionAfterTheLastLoopHasAnswered(long transactionMillis, long lingerMillis) {
    await(transactionMillis);
    answerAfter(1_000);
    answerAfter(2_000);

    assertEndsOnceAt(3_000 + lingerMillis);
  }

  @Test
  void aLoopThatNeverAnswersHoldsTheStoreOnlyUntilTheLimit() {
    await(0);
    answerAfter(1_000);

    assertEndsOnceAt(MILLIS_MAX);
  }

  @Test
  void theLimitAlsoEndsTheWaitForTheLastCommits() {
    await(2_000);
    answerAfter(0);
    answerAfter(MILLIS_MAX - 1);

    assertEndsOnceAt(MILLIS_MAX);
  }

  private void await(long transactionMillis) {
    new LastAnswers(home, () -> transactionMillis,
        () -> endedMillis.add(TimeUnit.NANOSECONDS.toMillis(home.nanoTime() - startNanos)))
        .await(MILLIS_MAX, 2, task -> loopHasAnswered = task);
  }

  private void answerAfter(long millis) {
    home.elapse(millis);
    loopHasAnswered.run();
  }

  private void assertEndsOnceAt(long millis) {
    home.elapse(2 * MILLIS_MAX);
    assertEquals(List.of(millis), endedMillis);
  }
}
