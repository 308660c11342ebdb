package io.vertikv.proof.scale.cluster;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The costs at two sizes as a Markdown table, with their growth and a verdict on it. */
final class CostTable {
  private static final String LINE = "| %-40s | %15s | %15s | %8s | %5s | %4s | %-12s |";

  /** The figures of one size. They are entered one by one, so that a trial that fails can still show what it has measured. */
  static final class Column {
    private final String title;
    private final Map<ScaleCost, Double> figures = new EnumMap<>(ScaleCost.class);

    Column(String title) { this.title = title; }

    String title() { return title; }

    /** @param figure infinite for the cost of a request that was never served */
    void put(ScaleCost cost, double figure) {
      figures.put(cost, figure);
    }

    void add(ScaleCost cost, double more) { figures.merge(cost, more, Double::sum); }

    /** NaN: it was not measured. */
    double get(ScaleCost cost) { return figures.getOrDefault(cost, Double.NaN); }
  }

  private final List<ScaleCost> rows;
  private final Column small;
  private final Column large;

  CostTable(List<ScaleCost> rows, String smallTitle, String largeTitle) {
    this.rows = rows;
    small = new Column(smallTitle);
    large = new Column(largeTitle);
  }

  Column small() { return small; }

  Column large() { return large; }

  List<String> lines() {
    List<String> lines = new ArrayList<>();
    lines.add(LINE.formatted("cost", small.title, large.title, "ratio", "floor", "goal", "verdict"));
    lines.add(LINE.formatted("---", "--:", "--:", "--:", "--:", "--:", "---"));
    for (ScaleCost cost : rows) {
      ScaleCost.Limit limit = cost.limit();
      double ratio = ratio(small.get(cost), large.get(cost));
      lines.add(LINE.formatted(cost.title(), text(cost.format(), small.get(cost)), text(cost.format(), large.get(cost)),
          Double.isFinite(ratio) ? text("%,.2f", ratio) : "", limitText(limit.floor(), limit),
          limitText(limit.goal(), limit), verdict(limit, limit.ofFigure() ? large.get(cost) : ratio)));
    }
    return lines;
  }

  /** NaN unless the figures can be compared. A zero or infinite figure at the small size must not make any growth look small. */
  private static double ratio(double small, double large) {
    return small > 0 && Double.isFinite(small) && large >= 0 ? large / small : Double.NaN;
  }

  private static String verdict(ScaleCost.Limit limit, double value) {
    if (Double.isNaN(limit.floor())) return "";
    if (Double.isNaN(value)) return "not measured";
    if (value <= limit.goal()) return "goal met";
    return value <= limit.floor() ? "floor met" : "MISSED";
  }

  private static String limitText(double value, ScaleCost.Limit limit) {
    if (Double.isNaN(value)) return "";
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString() + limit.unit();
  }

  private static String text(String format, double figure) {
    if (Double.isNaN(figure)) return "";
    return Double.isInfinite(figure) ? "none served" : String.format(Locale.ROOT, format, figure);
  }
}
