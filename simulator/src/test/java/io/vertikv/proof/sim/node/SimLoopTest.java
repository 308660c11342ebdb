package io.vertikv.proof.sim.node;

import static io.vertikv.proof.sim.kernel.SimScheduler.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.store.health.LoopSampler;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.health.RecentMedian;
import io.vertikv.store.health.SlowScore;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SimLoopTest {
  private static final int ROUNDS = 20;
  private final SimScheduler time = new SimScheduler(new Random(1));
  private final SimAilments machine = new SimAilments(time);
  private final SimLoop loop = new SimLoop(time, new SimClock(time, 1, 0), new Random(2), Assertions::fail);

  @ParameterizedTest
  @ValueSource(longs = {40, 42, 45, 50})
  void aStarvedLoopWithMuchWorkUsesOnlyItsShareAndCountsAsSlow(long periodMillis) {
    loop.runOn(machine);
    machine.starve(periodMillis * MILLI);
    loop.execute(this::workOn);
    LoopSampler sampler = new LoopSampler(loop, loop::busyNanos);
    RecentMedian starvedMillis = new RecentMedian();
    SlowScore score = new SlowScore();
    ProbedStatus.Pace healthy = ProbedStatus.Pace.HEALTHY;
    for (int round = 1; round <= ROUNDS; round++) {
      sampler.everySecond();
      while (time.nowNanos() < 2 * round * periodMillis * MILLI) time.step();
      starvedMillis.add(sampler.last().starvedMillis());
      score.everySecond(healthy, starvedMillis.median(), List.of(healthy, healthy));
    }
    assertEquals(SlowScore.MAX, score.score());
    assertTrue(loop.busyNanos() <= time.nowNanos() / 10 + MILLI, () -> loop.busyNanos() + " ns");
  }

  private void workOn() { loop.execute(this::workOn); }
}
