package io.vertikv.proof.benchmark;

import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Prints the turns of a benchmark of ratios as they end, and at last its table and verdicts. */
final class RatioReport {
  static final Bounds QUERIES = new Bounds(0.5, 1.2);
  static final Bounds INSERTS = new Bounds(0.4, 1);
  static final Bounds ALTERNATING = new Bounds(0.25, 0.5);

  /** Of a ratio. */
  record Bounds(double floor, double goal) {}

  /** @param bounds null: the row is not judged */
  private record Result(String title, Bounds bounds, Figure ours, Figure baseline) {}

  private final PrintWriter out;
  private final List<String> notes = new ArrayList<>();
  private final List<Result> results = new ArrayList<>();

  RatioReport(PrintWriter out) {
    this.out = out;
  }

  void progress(String title, Figure turn) {
    out.printf(Locale.ROOT, "  %s, %s: %,.0f a second, %,.0f µs of CPU each%n", turn.name(), title, turn.value(),
        turn.cpuMicros());
  }

  /** A line for the table's preface. */
  void note(String line) {
    notes.add(line);
  }

  void judge(String title, Bounds bounds, Figure ours, Figure baseline) {
    results.add(new Result(title, bounds, ours, baseline));
  }

  void show(String title, Figure ours, Figure baseline) {
    results.add(new Result(title, null, ours, baseline));
  }

  /** Returns whether all floors are met. */
  boolean print() {
    out.println();
    BenchmarkTable table = new BenchmarkTable(out, String.join(System.lineSeparator(), notes));
    for (Result each : results)
      table.add(each.title, BenchmarkTable.Unit.PER_SECOND, List.of(each.ours, each.baseline));
    out.println();
    boolean met = true;
    for (Result each : results) {
      if (each.bounds == null) continue;
      double ratio = each.ours.value() / each.baseline.value();
      String verdict = ratio >= each.bounds.floor ? "floor met" : "MISSED";
      out.printf(Locale.ROOT, "%s: %.2f, with the floor %.2f and the goal %.2f: %s%n", each.title, ratio,
          each.bounds.floor,
          each.bounds.goal, ratio >= each.bounds.goal ? "goal met" : verdict);
      met &= ratio >= each.bounds.floor;
    }
    return met;
  }
}
