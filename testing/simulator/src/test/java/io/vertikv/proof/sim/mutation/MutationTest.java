package io.vertikv.proof.sim.mutation;

import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.proof.sim.SimPlan;
import io.vertikv.proof.sim.SimResult;
import io.vertikv.proof.sim.SimRun;
import io.vertikv.proof.sim.crowd.WorkClassesTest;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Breaks the code in each named way and expects the simulator to notice: one that sees nothing proves nothing. */
class MutationTest {
  /** Most take under ten. Any change of the product moves the seeds, so none is pinned. */
  private static final int SEEDS_MAX = 400;

  @ParameterizedTest
  @Tag("slow")
  @Execution(ExecutionMode.CONCURRENT)
  @MethodSource("mutations")
  void theSimulatorNotices(Mutation mutation) {
    if (mutation.needsCrowd()) {
      assertTrue(WorkClassesTest.starvesWork(mutation), mutation.option() + " was not noticed under a crowd");
      return;
    }
    for (long seed = 1; seed <= SEEDS_MAX; seed++) {
      SimResult result = SimRun.once(SimPlan.of(seed, mutation));
      if (result.held()) continue;
      System.out.printf("%s: noticed by seed %d: %s%n", mutation.option(), seed,
          result.violation().lines().findFirst().orElse(""));
      return;
    }
    fail("nothing was noticed in " + SEEDS_MAX + " seeds of " + mutation.option());
  }

  /** All, or those of {@code -Dsim.mutations=NAME,NAME}. */
  static Stream<Mutation> mutations() {
    String selected = System.getProperty("sim.mutations", "");
    if (selected.isEmpty())
      return Stream.of(Mutation.values()).filter(mutation -> mutation != Mutation.NONE);
    return Stream.of(selected.split(",")).map(Mutation::valueOf);
  }
}
