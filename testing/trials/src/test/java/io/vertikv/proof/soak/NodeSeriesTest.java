package io.vertikv.proof.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.List;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class NodeSeriesTest {
  private final NodeSeries series = new NodeSeries("node 1");
  private int minute;

  /** Adds a sample each minute, in which only one measure is not 0. */
  private void live(long pid, int minutes, NodeMeasure changing, IntToLongFunction byMinute) {
    for (int end = minute + minutes; minute < end; minute++) {
      long value = byMinute.applyAsLong(minute);
      series.add(new NodeSample(Duration.ofMinutes(minute), pid, Stream.of(NodeMeasure.values())
          .collect(Collectors.toMap(measure -> measure, measure -> measure == changing ? value : 0))));
    }
  }

  @Test
  void aRestartDoesNotHideTheLeakOfAnEarlierLife() {
    live(1, 24, NodeMeasure.THREADS, at -> 50 + at);
    live(2, 30, NodeMeasure.THREADS, _ -> 50);
    assertEquals(List.of("node 1 keeps growing in the seconds 0-1380: threads has the floors 58 62 66 70, slack 2"),
        series.problems());
  }

  @Test
  void aLifeIsJudgedFromTwentyMinutesOn() {
    live(1, 20, NodeMeasure.HEAP, at -> 1_000L * at);
    assertEquals(List.of(), series.problems());
    live(1, 1, NodeMeasure.HEAP, at -> 1_000L * at);
    assertEquals(1, series.problems().size());
  }

  @Test
  void shortLivesAreNotJudgedButTheirDiskIs() {
    for (int pid = 1; pid <= 6; pid++) live(pid, 4, NodeMeasure.DISK, at -> 1_000L * at);
    assertFalse(series.hasJudgedLife());
    assertEquals(NodeMeasure.values().length - 1,
        series.table().stream().filter(line -> line.endsWith("too short to judge")).count());
    assertEquals(
        List.of(
            "node 1 keeps growing in the seconds 0-1380: disk, KiB has the floors 8000 12000 16000 20000, slack 2048"),
        series.problems());
  }
}
