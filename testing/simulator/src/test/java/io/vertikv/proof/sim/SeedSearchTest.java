package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class SeedSearchTest {
  @Test
  void reportsEachNumberOfEndedSeedsOnce() throws InterruptedException {
    SeedSearch search = SeedRuns.search(LongStream.rangeClosed(1, 3).mapToObj(SeedSearchTest::shortRun));
    Queue<Long> reported = new ConcurrentLinkedQueue<>();
    search.reportProgress(reported::add);

    SeedRuns.mustHold(search);

    assertEquals(List.of(1L, 2L, 3L), reported.stream().sorted().toList());
  }

  private static SimPlan shortRun(long seed) {
    return new SimPlan(seed, 100, Mutation.NONE, false, false, Set.of(),
        Set.of(SimFeature.FRONT_END, SimFeature.REGIONS));
  }
}
