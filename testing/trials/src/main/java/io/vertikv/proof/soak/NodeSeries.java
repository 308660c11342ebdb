package io.vertikv.proof.soak;

import io.vertikv.proof.run.LeakRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The samples of one node, and their verdicts. The disk is judged over the whole run, and the other measures over each process life. */
final class NodeSeries {
  /** In a shorter life, Java still compiles code and the caches still fill after the warm-up. */
  static final Duration SPAN_MIN = Duration.ofMinutes(20);
  private static final String ROW = "  %-12s %-11s %7s %9s %9s  %s";

  /** One measure over one stretch of samples. */
  private record Row(NodeMeasure measure, List<NodeSample> samples) {
    List<Long> values() { return samples.stream().map(sample -> sample.of(measure)).toList(); }

    LeakRule.Trend trend() { return LeakRule.judge(values(), measure.slack()); }

    boolean keepsGrowing() { return isLongEnough(samples) && trend().keepsGrowing(); }

    String verdict() {
      if (!isLongEnough(samples)) return "too short to judge";
      return (keepsGrowing() ? "KEEPS GROWING: " : "level: ") + trend();
    }

    String seconds() { return samples.getFirst().at().toSeconds() + "-" + samples.getLast().at().toSeconds(); }
  }

  private final String name;
  private final List<List<NodeSample>> lives = new ArrayList<>();

  NodeSeries(String name) { this.name = name; }

  void add(NodeSample sample) {
    if (lives.isEmpty() || lives.getLast().getLast().pid() != sample.pid()) lives.add(new ArrayList<>());
    lives.getLast().add(sample);
  }

  /** True if a process has lived long enough for a verdict. */
  boolean hasJudgedLife() {
    return lives.stream().anyMatch(NodeSeries::isLongEnough);
  }

  private static boolean isLongEnough(List<NodeSample> samples) {
    return samples.size() >= LeakRule.SAMPLES_MIN
        && samples.getLast().at().minus(samples.getFirst().at()).compareTo(SPAN_MIN) >= 0;
  }

  List<String> problems() {
    return rows().stream().filter(Row::keepsGrowing).map(row -> "%s keeps growing in the seconds %s: %s has the %s"
        .formatted(name, row.seconds(), row.measure().title(), row.trend())).toList();
  }

  /** Shows the lives that were judged, or else the longest life. */
  List<String> table() {
    List<String> lines = new ArrayList<>();
    lines.add(String.format(Locale.ROOT, "%s: %d of %d sampled process lives were long enough to judge", name,
        lives.stream().filter(NodeSeries::isLongEnough).count(), lives.size()));
    lines.add(ROW.formatted("measure", "seconds", "samples", "first", "last", "verdict"));
    for (Row row : rows())
      lines.add(ROW.formatted(row.measure().title(), row.seconds(), row.samples().size(), row.values().getFirst(),
          row.values().getLast(), row.verdict()));
    return lines;
  }

  private List<Row> rows() {
    if (lives.isEmpty()) return List.of();
    List<List<NodeSample>> shown = hasJudgedLife()
        ? lives.stream().filter(NodeSeries::isLongEnough).toList()
        : List.of(Collections.max(lives, Comparator.comparingInt(List::size)));
    List<Row> rows = new ArrayList<>();
    for (List<NodeSample> life : shown)
      for (NodeMeasure measure : NodeMeasure.values())
        if (measure != NodeMeasure.DISK) rows.add(new Row(measure, life));
    rows.add(new Row(NodeMeasure.DISK, lives.stream().flatMap(List::stream).toList()));
    return rows;
  }
}
