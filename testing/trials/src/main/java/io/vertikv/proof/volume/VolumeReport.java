package io.vertikv.proof.volume;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;

/** The figures as Markdown tables, and their verdicts. The floors are set for 10 GB, so figures of less data are not judged. */
final class VolumeReport {
  static final long GB = 1_000_000_000;
  private static final long FULL_BYTES = 10 * GB;

  /** A goal above the floor means that more is better. @param judged the figure is of the size for which the floor is set */
  private record Requirement(String title, double value, int decimals, double floor, double goal, boolean judged) {
    boolean meets(double bound) { return goal > floor ? value >= bound : value <= bound; }

    boolean isMissed() { return judged && !Double.isNaN(value) && !meets(floor); }

    String verdict() {
      if (Double.isNaN(value)) return "not measured";
      if (!judged) return "not judged";
      if (meets(goal)) return "goal met";
      return meets(floor) ? "floor met" : "MISSED";
    }
  }

  private final VolumeResults own;
  private final VolumeResults baseline;

  /** @param baseline has no figures if the trial ran without a baseline */
  VolumeReport(VolumeResults own, VolumeResults baseline) {
    this.own = own;
    this.baseline = baseline;
  }

  boolean meetsFloors() { return requirements().stream().noneMatch(Requirement::isMissed); }

  List<String> lines() {
    List<String> lines = new ArrayList<>(loadTable(baseline));
    lines.addAll(loadTable(own));
    lines.addAll(probeTable());
    List<List<String>> rows = new ArrayList<>(List.of(List.of("must show", own.program(), "floor", "goal", "verdict")));
    for (Requirement each : requirements())
      rows.add(List.of(each.title(), number(each.value(), each.decimals()), plain(each.floor()), plain(each.goal()),
          each.verdict()));
    lines.addAll(table(rows));
    return lines;
  }

  /** Each size after the first is followed by the growth since the size before. */
  static List<String> loadTable(VolumeResults results) {
    NavigableMap<Long, Map<VolumeFigure, Double>> loads = results.loads();
    if (loads.isEmpty()) return List.of();
    List<String> head = new ArrayList<>(List.of(results.program() + ", loaded to"));
    for (long size : loads.keySet()) {
      head.add(gigabytes(size));
      if (size > loads.firstKey()) head.add("growth");
    }
    List<List<String>> rows = new ArrayList<>(List.of(head));
    for (VolumeFigure figure : loads.firstEntry().getValue().keySet()) {
      List<String> row = new ArrayList<>(List.of(figure.title()));
      for (long size : loads.keySet()) {
        double value = results.load(size, figure);
        row.add(number(value, figure.decimals()));
        if (size > loads.firstKey()) row.add(number(ratio(value, results.load(loads.lowerKey(size), figure)), 2));
      }
      rows.add(row);
    }
    return table(rows);
  }

  private List<String> probeTable() {
    List<VolumeResults> programs = baseline.loads().isEmpty() ? List.of(own) : List.of(baseline, own);
    List<String> head = new ArrayList<>(List.of("after the load"));
    for (VolumeResults each : programs) head.addAll(List.of(each.program(), "at"));
    List<List<String>> rows = new ArrayList<>(List.of(head));
    for (VolumeFigure figure : VolumeFigure.values()) {
      if (programs.stream().allMatch(each -> each.probedBytes(figure) == 0)) continue;
      List<String> row = new ArrayList<>(List.of(figure.title()));
      for (VolumeResults each : programs) {
        row.add(number(each.probe(figure), figure.decimals()));
        row.add(each.probedBytes(figure) == 0 ? "" : gigabytes(each.probedBytes(figure)));
      }
      rows.add(row);
    }
    return rows.size() == 1 ? List.of() : table(rows);
  }

  private List<Requirement> requirements() {
    NavigableMap<Long, Map<VolumeFigure, Double>> loads = own.loads();
    if (loads.isEmpty()) return List.of();
    boolean full = loads.containsKey(FULL_BYTES);
    long large = full ? FULL_BYTES : loads.lastKey();
    long small = large > GB && loads.containsKey(GB) ? GB : loads.firstKey();
    String at = " at " + gigabytes(large);
    double cpu = own.load(large, VolumeFigure.CPU);
    double growth = small == large ? Double.NaN : ratio(cpu, own.load(small, VolumeFigure.CPU));
    double refused = loads.values().stream().mapToDouble(step -> step.getOrDefault(VolumeFigure.REFUSED, 0.0)).sum();
    return List.of(
        new Requirement("CPU for a GB" + at + ", over that at " + gigabytes(small), growth, 2, 1.7, 1.3,
            full && small == GB),
        new Requirement("CPU for a GB" + at + ", over " + baseline.program(),
            ratio(cpu, baseline.load(large, VolumeFigure.CPU)), 2, 0.6, 0.4, full),
        new Requirement("bytes written for a byte" + at + ", with the log", own.load(large, VolumeFigure.WRITTEN), 2, 6,
            3.5, full),
        new Requirement("longest wait of a write during that load, s", own.load(large, VolumeFigure.LONGEST_WAIT), 2, 1,
            0.2, full),
        new Requirement("refused batches of writes", refused, 0, 0, 0, full),
        probed("read for a cold GET, with a cache of a 250th, KiB", VolumeFigure.GET_KIB, 32, 16),
        probed("reads at once on the slow disk", VolumeFigure.READS_AT_ONCE, 16, 64),
        probed("read by FLUSHALL, % of the data", VolumeFigure.FLUSH_READ, 5, 1),
        probed("read by SCAN for a key, bytes", VolumeFigure.SCAN_BYTES, 250, 100),
        probed("written to open the baseline's folder, % of the data", VolumeFigure.REOPEN_WRITTEN, 5, 5));
  }

  private Requirement probed(String title, VolumeFigure figure, double floor, double goal) {
    return new Requirement(title, own.probe(figure), figure.decimals(), floor, goal,
        own.probedBytes(figure) >= FULL_BYTES);
  }

  private static double ratio(double value, double base) { return base > 0 ? value / base : Double.NaN; }

  static String gigabytes(long bytes) { return plain((double) bytes / GB) + " GB"; }

  private static String plain(double value) { return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString(); }

  static String number(double value, int decimals) {
    if (Double.isNaN(value)) return "";
    String format = "%,." + decimals + "f";
    return Double.isInfinite(value) ? "not in time" : String.format(Locale.ROOT, format, value);
  }

  /** The first row is the head. The first column is aligned to the left, and the others to the right. */
  private static List<String> table(List<List<String>> rows) {
    List<List<String>> all = new ArrayList<>(rows);
    List<String> rule = new ArrayList<>(List.of("---"));
    while (rule.size() < rows.getFirst().size()) rule.add("--:");
    all.add(1, rule);
    int[] widths = new int[rule.size()];
    for (List<String> row : all) {
      for (int i = 0; i < widths.length; i++) widths[i] = Math.max(widths[i], row.get(i).length());
    }
    List<String> lines = new ArrayList<>(List.of(""));
    for (List<String> row : all) {
      StringBuilder line = new StringBuilder("|");
      for (int i = 0; i < widths.length; i++) {
        String padding = " ".repeat(widths[i] - row.get(i).length());
        line.append(' ').append(i == 0 ? row.get(i) + padding : padding + row.get(i)).append(" |");
      }
      lines.add(line.toString());
    }
    return lines;
  }
}
