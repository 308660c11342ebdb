package io.vertikv.tools.warmup;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import org.junit.jupiter.api.Test;

class WarmUpPartTest {
  @Test
  void onlyAFailedPartPrintsALineForTheBuildAndTheTrainingContinues() {
    StringWriter printed = new StringWriter();
    PrintWriter out = new PrintWriter(new BufferedWriter(printed));
    WarmUpPart.attempt("the import", out, () -> {});
    WarmUpPart.attempt("the single node", out, () -> { throw new IOException("no split"); });
    assertEquals(List.of(WarmUpPart.FAILED + "the single node has failed: no split"),
        printed.toString().lines().toList());
  }
}
