package io.vertikv.proof.differential.trial;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.differential.SeedRange;
import io.vertikv.proof.run.Installed;
import io.vertikv.proof.run.PeerProgram;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Up to three quarters of a minute with every build, always the same rounds: a build says something about a change. New seeds are for the command;
 * {@code -Ddifferential.seed=N} begins at seed N.
 */
@Tag("slow")
class DifferentialTestTest {
  private static final int SECONDS = 22;
  private static final long SEED = 1;
  private static final long ROUNDS = 200;
  private static final int OBSERVED_ROUNDS = 9;

  /** The later ones are played by a single node that is split, too, and that remembers the past. Without Redis it ends as skipped. */
  @ParameterizedTest
  @ValueSource(longs = {0, 3 * SeedRange.SEEDS})
  @Timeout(200)
  void oneNodeThreeNodesAndRedisAnswerTheSame(long later) throws IOException, InterruptedException {
    long seed = Long.getLong("differential.seed", SEED) + later;
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    assertTrue(
        DifferentialTest.run(
            new DifferentialPlan(seed, ROUNDS, OBSERVED_ROUNDS, SECONDS, Optional.empty(), false, false, List.of()),
            out),
        "the replies of two servers differ, see above; seed " + seed);
    Installed.orSkip(PeerProgram.REDIS_7_2);
  }
}
