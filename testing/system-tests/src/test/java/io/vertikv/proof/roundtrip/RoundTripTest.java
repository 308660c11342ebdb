package io.vertikv.proof.roundtrip;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.roundtrip.RoundTripTrial.Plan;
import io.vertikv.proof.run.Program;
import io.vertikv.tools.Main;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code vertikv trial round-trip} with a fixed seed and moderate sizes. */
@Tag("slow")
@Timeout(900)
class RoundTripTest {
  private static final long SEED = 1;

  @TempDir
  private Path folder;

  private void assertHolds(Plan plan) throws IOException, InterruptedException {
    PrintWriter out = new PrintWriter(System.out, true, StandardCharsets.UTF_8);
    assertEquals(List.of(), RoundTripTrial.run(Program.own(Main.class), plan, folder, out));
  }

  @Test
  void everyWritingCommandOnEveryKindOfValueIsCopied() throws IOException, InterruptedException {
    assertHolds(new Plan(SEED, 192, 20, GrownValue.ALL, 1, 0, 0, 1));
  }

  @Test
  @Tag("long")
  void largeValuesOfEveryKindAreCopied() throws IOException, InterruptedException {
    assertHolds(new Plan(SEED, 192, 0, GrownValue.ALL, 1, 2, 0, 1));
  }

  @Test
  @Tag("long")
  void valuesAtTheLimitsAreCopied() throws IOException, InterruptedException {
    List<GrownValue> values = Stream.of("json-array", "wide-hash", "wide-stream").map(GrownValue::named).toList();
    assertHolds(new Plan(SEED, 375, 0, values, 1, 16, 0, 1));
  }

  @Test
  void aBlockAtTheLimitOfASmallHeapIsCopied() throws IOException, InterruptedException {
    assertHolds(new Plan(SEED, 160, 0, List.of(GrownValue.named("json-string")), 2, 0, 90, 1));
  }
}
