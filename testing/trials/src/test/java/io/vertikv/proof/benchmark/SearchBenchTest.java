package io.vertikv.proof.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SearchBenchTest {
  @Test
  void theTrueNeighboursAreNearestByAngleAndNotByLength() {
    byte[][] stored = new byte[30][];
    for (int i = 0; i < stored.length; i++) stored[i] = new byte[]{(byte) (i < 10 ? 20 : 200), (byte) (i < 10 ? 0 : i)};
    FashionImages images = new FashionImages(stored, new byte[][]{{(byte) 200, 0}});
    assertEquals(1, images.recall(0, IntStream.range(0, 10).mapToObj(i -> "images:" + i).toList()));
    assertEquals(0.2, images.recall(0, List.of("0", "0", "9", "10", "29")));
  }

  @Test
  void ofEquallyNearVectorsInAFileAnyCounts(@TempDir Path folder) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(31 * 8).order(ByteOrder.LITTLE_ENDIAN);
    for (int i = 0; i <= 30; i++) bytes.putInt(1).putFloat(i < 20 || i == 30 ? 1 : i);
    Path file = Files.write(folder.resolve("vectors"), bytes.array());
    VectorFile vectors = VectorFile.read(file, 1);
    List<String> found = List.of("0", "0", "18", "19", "25");
    assertEquals(0.3, vectors.recall(VectorFile.Metric.L2, vectors.queries().getFirst(), found));
    assertEquals(0.1, vectors.recall(VectorFile.Metric.IP, vectors.queries().getFirst(), found));
    Files.write(file, Arrays.copyOf(bytes.array(), bytes.capacity() - 1));
    assertThrows(TrialFailed.class, () -> VectorFile.read(file, 1));
  }

  @Test
  void aRatioBelowItsFloorFailsUnlessItsRowIsOnlyShown() {
    StringWriter printed = new StringWriter();
    RatioReport report = new RatioReport(new PrintWriter(printed));
    Figure redis = new Figure("Redis", 1000, 1);
    report.judge("VSIM", RatioReport.QUERIES, new Figure("VertiKV", 500, 1), redis);
    report.show("whole load", new Figure("VertiKV", 1, 1), redis);
    assertTrue(report.print());
    report.judge("VADD", RatioReport.INSERTS, new Figure("VertiKV", 390, 1), redis);
    assertFalse(report.print());
    assertTrue(printed.toString().contains("VADD: 0.39, with the floor 0.40 and the goal 1.00: MISSED"),
        printed::toString);
  }
}
