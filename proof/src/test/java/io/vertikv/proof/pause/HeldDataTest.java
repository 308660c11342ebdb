package io.vertikv.proof.pause;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.Shape;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
class HeldDataTest {
  private static final int HEAP_MEGABYTES = 375;

  @ParameterizedTest
  @CsvSource({"GATHERED, 16", "COLD, 1", "COLD, 16", "SPREAD, 16"})
  @Timeout(480)
  void aNodeOutlivesCommandsOnMoreDataThanItsHeap(Scenario scenario, int regions, @TempDir Path folder)
      throws IOException, InterruptedException {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    assertTrue(
        new PauseTrial(regions == 1 ? Shape.ONE_REGION : Shape.PRODUCTION, folder, HEAP_MEGABYTES, out).run(scenario),
        "see above");
  }
}
