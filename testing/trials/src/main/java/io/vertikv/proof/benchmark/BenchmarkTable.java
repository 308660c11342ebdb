package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.TrialFailed;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The results as a Markdown table. Each line is printed when it is added. */
final class BenchmarkTable {
  /** Where a page has the table of this command. */
  record Place(String command) {
    static final Place WHOLE = new Place("trial compare");
    static final Place PRODUCTION = new Place("trial compare --only " + BenchmarkParts.PRODUCTION);

    String begin() { return "<!-- " + command + ": begin -->"; }

    String end() { return "<!-- " + command + ": end -->"; }

    boolean isIn(String page) { return page.contains(begin()) && page.indexOf(end()) > page.indexOf(begin()); }
  }

  /**
   * A competitor that has a column of its own, and so is never the baseline.
   *
   * @param isPublished false: the column is printed, but left out of a page
   */
  record Column(String name, boolean isPublished) {}

  private static final String FURTHER_CELL = " %18s |";
  private static final String LINE = "| %-52s | %10s | %10s | %5s | %7s | %13s | %-14s |";

  enum Unit {
    PER_SECOND("%,.0f"),
    MICROS("%.1f µs"),
    MILLIS("%.2f ms"),
    SECONDS("%.1f s"),
    MEBIBYTES("%.0f MiB"),
    ROUND_TRIPS("%.1f"),
    SHARE("%.2f"),
    COUNT("%,.0f");

    private final String format;

    Unit(String format) { this.format = format; }

    private boolean isHigherBetter() { return this == PER_SECOND || this == SHARE; }
  }

  /** @param baseline empty if nothing ran beside this build */
  record Row(String section, String title, Unit unit, Figure ours, Optional<Figure> baseline) {
    double ratio() { return baseline.map(ours::ratioTo).orElse(Double.NaN); }
  }

  private final PrintWriter out;
  private final List<Column> columns;
  private final List<String> lines = new ArrayList<>();
  private final List<Row> rows = new ArrayList<>();
  private String section = "";

  /** @param preface says how the figures were measured */
  BenchmarkTable(PrintWriter out, String preface) {
    this(out, preface, List.of());
  }

  BenchmarkTable(PrintWriter out, String preface, List<Column> columns) {
    this.out = out;
    this.columns = columns;
    lines.addAll(List.of(preface, ""));
    lines.forEach(out::println);
    print(LINE.formatted("case", "VertiKV", "baseline", "ratio", "our µs", "baseline's µs", "baseline is"),
        Column::name);
    print(LINE.formatted("---", "--:", "--:", "--:", "--:", "--:", "---"), _ -> "--:");
  }

  /** The heading of the following rows. */
  void section(String title) {
    if (!title.equals(section)) print("| **" + title + "** | | | | | | |", _ -> "");
    section = title;
  }

  /** @param figures first this build's; the best of those without a column becomes the baseline */
  void add(String title, Unit unit, List<Figure> figures) {
    Comparator<Figure> byValue = Comparator.comparingDouble(Figure::value);
    Row row = new Row(section, title, unit, figures.getFirst(),
        figures.stream().skip(1).filter(figure -> columns.stream().map(Column::name).noneMatch(figure.name()::equals))
            .max(unit.isHigherBetter() ? byValue : byValue.reversed()));
    rows.add(row);
    Figure baseline = row.baseline().orElse(new Figure("", Double.NaN, Double.NaN));
    print(LINE.formatted(title, text(unit.format, row.ours().value()), text(unit.format, baseline.value()),
        ratioText(row.ours(), baseline), text("%.1f", row.ours().cpuMicros()), text("%.1f", baseline.cpuMicros()),
        baseline.name()),
        column -> figures.stream().filter(figure -> figure.name().equals(column.name())).findFirst()
            .map(figure -> withRatio(row, figure)).orElse(""));
  }

  private static String withRatio(Row row, Figure figure) {
    String ratio = ratioText(row.ours(), figure);
    return text(row.unit().format, figure.value()) + (ratio.isEmpty() ? "" : " (" + ratio + ")");
  }

  /** Of paired turns, also the lowest and the highest ratio. */
  private static String ratioText(Figure ours, Figure other) {
    List<Double> ratios = ours.ratiosTo(other);
    String median = text("%.2f", ours.ratioTo(other));
    if (ratios.size() == 1 || median.isEmpty()) return median;
    return median + " [" + text("%.2f", ratios.getFirst()) + " to " + text("%.2f", ratios.getLast()) + "]";
  }

  List<Row> rows() { return rows; }

  /** The page with this table between its markers. */
  String into(String page, Place place) {
    if (!place.isIn(page)) throw new TrialFailed("the page lacks " + place.begin() + " or " + place.end());
    return page.substring(0, page.indexOf(place.begin())) + place.begin() + "\n\n"
        + String.join("\n", lines).replaceAll(" +", " ") + "\n\n" + page.substring(page.indexOf(place.end()));
  }

  static String text(String format, double value) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, format, value) : "";
  }

  private void print(String start, Function<Column, String> cell) {
    StringBuilder printed = new StringBuilder(start);
    StringBuilder published = new StringBuilder(start);
    for (Column column : columns) {
      String text = FURTHER_CELL.formatted(cell.apply(column));
      printed.append(text);
      if (column.isPublished()) published.append(text);
    }
    lines.add(published.toString());
    out.println(printed);
  }
}
