package io.vertikv.proof.sim.kernel;

import static io.vertikv.proof.sim.kernel.SimScheduler.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SimSchedulerTest {
  private final SimScheduler time = new SimScheduler(new SplittableRandom(1));
  private final List<Long> ranAtMillis = new ArrayList<>();

  @Test
  void eventsRunInTheOrderOfTheirTimeHoweverLongAgoTheyWereAdded() {
    after(100, () -> {});
    after(98, () -> {
      after(1, () -> {});
      after(3, () -> {});
    });
    after(1, () -> {});

    for (int i = 0; i < 5; i++) time.step();

    assertEquals(List.of(1L, 98L, 99L, 100L, 101L), ranAtMillis);
  }

  private void after(long millis, Runnable task) {
    time.after(millis * MILLI, () -> {
      ranAtMillis.add(time.nowNanos() / MILLI);
      task.run();
    });
  }
}
