package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.mutation.Mutation;
import io.vertikv.proof.sim.profile.SimFeature;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** {@code trial sim --only} and {@code --skip}. */
class SeedSelectionTest {
  /** Odd, so that the two parts differ. */
  private static final int SEEDS = 7;
  private static final int STEPS = 50;
  private static final Set<SimFeature> ABSENT = Set.of(SimFeature.FRONT_END, SimFeature.REGIONS);
  private static final String SHORT_RUNS = "--seed 1 --seeds " + SEEDS + " --steps " + STEPS + " --without "
      + SimFeature.options(ABSENT) + " ";

  @Test
  void theTwoOptionsDivideTheSeeds() {
    long drawing = LongStream.rangeClosed(1, SEEDS)
        .mapToObj(seed -> new SimPlan(seed, STEPS, Mutation.NONE, false, false, Set.of(), ABSENT))
        .filter(plan -> plan.profile().has(SimFeature.CRASHES)).count();

    assertHeld(drawing, SimOutput.of(SHORT_RUNS + "--only crashes"));
    assertHeld(SEEDS - drawing, SimOutput.of(SHORT_RUNS + "--skip crashes"));
  }

  @Test
  void bothRunsOfASeedWithASecondCopyCount() {
    SimPlan plan = LongStream.iterate(1, seed -> seed + 1).mapToObj(seed -> SimPlan.of(seed))
        .filter(each -> each.afterSecondCopy().isPresent() && each.featuresOfLastRun().contains(SimFeature.SQL))
        .findFirst().orElseThrow();

    assertTrue(plan.drawsAny(Set.of(SimFeature.SECOND_COPY)));
    assertTrue(plan.drawsAny(Set.of(SimFeature.SQL, SimFeature.WRITE_FENCE)));
    assertFalse(plan.drawsAny(Set.of(SimFeature.WRITE_FENCE)));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      --only sql                                    | --only and --skip need --seeds
      --skip sql --seeds 1                          | --only and --skip need --seeds
      --skip sql --seeds 2 --mutation all           | --only and --skip cannot be combined
      --only sql --seeds 2 --stores 3 --regions 3   | --only and --skip cannot be combined
      --only tables --seeds 2                       | --only = tables: must be among
      --skip tables --seeds 2                       | --skip = tables: must be among
      --only sql --skip sql --seeds 20              | --only and --skip leave none of the seeds
      --only write-fence --seeds 20 --minutes 1     | --only and --skip leave none of the seeds
      """)
  void aSelectionThatRunsNothingIsRefused(String arguments, String error) {
    SimOutput output = SimOutput.of(arguments);

    assertEquals(CommandLine.ExitCode.USAGE, output.exitCode());
    assertTrue(output.text().startsWith(error), output.text());
  }

  private static void assertHeld(long seeds, SimOutput output) {
    assertEquals(CommandLine.ExitCode.OK, output.exitCode(), output.text());
    assertTrue(output.text().lines().anyMatch(line -> line.startsWith(seeds + " seeds held")), output.text());
  }
}
