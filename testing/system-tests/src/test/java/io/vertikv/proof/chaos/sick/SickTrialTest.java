package io.vertikv.proof.chaos.sick;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.chaos.TrialPlan;
import io.vertikv.proof.chaos.load.LoadPlan;
import io.vertikv.proof.chaos.load.RespSession;
import io.vertikv.proof.run.Credentials;
import io.vertikv.proof.run.Shape;
import io.vertikv.proof.workload.WorkloadKind;
import io.vertikv.tools.Main;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two cases of {@code vertikv trial sick} on three real nodes, with bounds that a loaded machine meets too. */
@Tag("slow")
class SickTrialTest {
  @TempDir
  private Path folder;

  @Test
  @Timeout(value = 15, unit = TimeUnit.MINUTES)
  void theClusterServesAndKeepsItsTimeWhileThePlacementLeadersDiskHangsOrItsClockSteps() throws Exception {
    TrialPlan plan = new TrialPlan(Shape.PRODUCTION, 3, Main.class, List.of("--sync", "always"),
        new LoadPlan(6, 200, WorkloadKind.BASIC, 5_000, 1, folder), RespSession.within(15_000, Credentials.APP), folder,
        "vertikv trial sick --only clock-step,hanging-disk --at leader");
    Duration generous = Duration.ofMinutes(1);
    assertTrue(SickTrial.run(plan, new SickLimits(Duration.ofSeconds(1), generous, generous, Duration.ZERO),
        List.of(new SickTrial.Step(SickCase.CLOCK_STEP, true, false),
            new SickTrial.Step(SickCase.HANGING_DISK, true, false),
            new SickTrial.Step(SickCase.HANGING_DISK, true, true)),
        new PrintWriter(System.out, true, StandardCharsets.UTF_8)));
  }
}
