package io.vertikv.proof.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.EnumMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class VolumeReportTest {
  private static final long GB = VolumeReport.GB;

  private final VolumeResults own = new VolumeResults("this build");
  private final VolumeResults baseline = new VolumeResults("old");
  private final VolumeReport report = new VolumeReport(own, baseline);

  private static void load(VolumeResults results, long sizeBytes, double cpu, double written) {
    results.loads().put(sizeBytes, new EnumMap<>(Map.of(VolumeFigure.CPU, cpu, VolumeFigure.WRITTEN, written)));
  }

  /** The cells after this title, in the last row that has it. */
  private String row(String title) {
    String line = report.lines().stream().filter(each -> each.startsWith("| " + title)).toList().getLast();
    return line.substring(line.indexOf('|', 1) + 1, line.length() - 1).strip().replaceAll(" +", " ");
  }

  @Test
  void theLoadIsJudgedAtTenGigabytesEvenIfItGoesOn() {
    load(baseline, 10 * GB, 150, 8.9);
    load(own, GB, 40, 3);
    load(own, 10 * GB, 60, 3.3);
    load(own, 30 * GB, 120, 6.6);
    assertEquals("40.0 | 60.0 | 1.50 | 120.0 | 2.00", row("CPU seconds for a GB"));
    assertEquals("1.50 | 1.7 | 1.3 | floor met", row("CPU for a GB at 10 GB, over that at 1 GB"));
    assertEquals("0.40 | 0.6 | 0.4 | goal met", row("CPU for a GB at 10 GB, over old"));
    assertEquals("| 32 | 16 | not measured", row("read for a cold GET"));
    assertTrue(report.meetsFloors());

    load(own, 10 * GB, 60, 6.1);
    assertEquals("6.10 | 6 | 3.5 | MISSED", row("bytes written for a byte at 10 GB"));
    assertFalse(report.meetsFloors());
  }

  @Test
  void figuresOfLessDataAreNotJudged() {
    load(own, GB / 10, 40, 9);
    load(own, GB, 400, 9);
    own.putProbe(GB, VolumeFigure.SCAN_BYTES, 700);
    assertEquals("10.00 | 1.7 | 1.3 | not judged", row("CPU for a GB at 1 GB, over that at 0.1 GB"));
    assertEquals("700 | 250 | 100 | not judged", row("read by SCAN"));
    assertTrue(report.meetsFloors());
  }

  @Test
  void moreReadsAtOnceAreBetter() {
    load(own, 10 * GB, 60, 3);
    Map.of(4.0, "MISSED", 16.0, "floor met", 100.0, "goal met").forEach((reads, verdict) -> {
      own.putProbe(10 * GB, VolumeFigure.READS_AT_ONCE, reads);
      assertEquals(reads + " | 16 | 64 | " + verdict, row("reads at once"));
    });
  }

  @Test
  void spaceThatNeverComesBackMissesTheFloor() {
    load(own, 10 * GB, 60, 3);
    own.putProbe(10 * GB, VolumeFigure.FLUSH_READ, Double.POSITIVE_INFINITY);
    assertEquals("not in time | 5 | 1 | MISSED", row("read by FLUSHALL"));
    assertFalse(report.meetsFloors());
  }
}
