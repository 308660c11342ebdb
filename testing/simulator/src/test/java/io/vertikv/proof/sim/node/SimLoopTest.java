package io.vertikv.proof.sim.node;

import static io.vertikv.proof.sim.kernel.SimScheduler.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.store.health.LoopSampler;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.health.RecentDelay;
import io.vertikv.store.health.SlowScore;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
    RecentDelay starvedMillis = new RecentDelay();
    SlowScore score = new SlowScore();
    ProbedStatus.Pace healthy = ProbedStatus.Pace.HEALTHY;
    for (int round = 1; round <= ROUNDS; round++) {
      sampler.everySecond();
      while (time.nowNanos() < 2 * round * periodMillis * MILLI) time.step();
      starvedMillis.add(sampler.last().starvedMillis());
      score.everySecond(healthy, starvedMillis.millis(), List.of(healthy, healthy));
    }
    assertEquals(SlowScore.MAX, score.score());
    assertTrue(loop.busyNanos() <= time.nowNanos() / 10 + MILLI, () -> loop.busyNanos() + " ns");
  }

  @ParameterizedTest
  @CsvSource({"450, 50, 15", "90, 10, 15", "250, 250, 15", "900, 100, 15", "300, 700, 15", "150, 350, 20",
      "1500, 500, 30",
      "4500, 500, 60", "800, 2200, 40", "2000, 6000, 50"})
  void aLoopThatIsStoppedInTurnsCountsAsSlow(long stopMillis, long runMillis, long secondsMax) {
    machine.runInTurns(runMillis * MILLI, stopMillis * MILLI);
    SampledLoop sampled = new SampledLoop();
    passSeconds(secondsMax);
    assertEquals(SlowScore.MAX, sampled.highestScore);
  }

  @Test
  void aLoopThatIsStoppedAsTheOthersAreIsNotSlow() {
    machine.runInTurns(50 * MILLI, 450 * MILLI);
    SampledLoop sampled = new SampledLoop();
    sampled.others = () -> sampled.pace;
    passSeconds(90);
    assertEquals(1, sampled.highestScore);
    assertEquals(450 * 0.9 / 2, sampled.pace.lagMillis(), 10);
  }

  @Test
  void rarePausesAndShortOnesDoNotMakeALoopSlow() {
    SampledLoop sampled = new SampledLoop();
    for (int i = 0; i < 5; i++) {
      passSeconds(25);
      loop.pause(5_000 * MILLI);
    }
    machine.runInTurns(180 * MILLI, 20 * MILLI);
    passSeconds(60);
    assertEquals(1, sampled.highestScore);
  }

  @Test
  void aTimerThatFallsDueInAPauseDoesNotRunIfAnEarlierTaskCancelsIt() {
    List<String> ran = new ArrayList<>();
    loop.pause(100 * MILLI);
    Loop.Cancellable timeout = loop.schedule(10, () -> ran.add("timeout"));
    loop.schedule(20, () -> ran.add("other timer"));
    loop.execute(() -> {
      ran.add("answer");
      timeout.cancel();
    });
    while (!ran.contains("other timer")) time.step();
    assertEquals(List.of("answer", "other timer"), ran);
  }

  private void passSeconds(long seconds) {
    for (long endNanos = time.nowNanos() + seconds * 1_000 * MILLI; time.nowNanos() < endNanos;) time.step();
  }

  /** Scores the loop as a store does, in seconds that are counted by a timer of that loop. */
  private final class SampledLoop {
    private final LoopSampler sampler = new LoopSampler(loop, loop::busyNanos);
    private final RecentDelay lagMillis = new RecentDelay();
    private final RecentDelay starvedMillis = new RecentDelay();
    private final SlowScore score = new SlowScore();
    ProbedStatus.Pace pace = ProbedStatus.Pace.HEALTHY;
    Supplier<ProbedStatus.Pace> others = () -> ProbedStatus.Pace.HEALTHY;
    int highestScore;

    SampledLoop() {
      loop.runOn(machine);
      loop.execute(this::everySecond);
    }

    private void everySecond() {
      loop.schedule(1_000, this::everySecond);
      sampler.everySecond();
      lagMillis.add(sampler.last().lagMillis());
      starvedMillis.add(sampler.last().starvedMillis());
      pace = new ProbedStatus.Pace(0, 0, 0, lagMillis.millis(), false);
      score.everySecond(pace, starvedMillis.millis(), List.of(others.get(), others.get()));
      highestScore = Math.max(highestScore, score.score());
    }
  }

  private void workOn() { loop.execute(this::workOn); }
}
