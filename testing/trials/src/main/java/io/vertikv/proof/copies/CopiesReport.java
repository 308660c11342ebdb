package io.vertikv.proof.copies;

import java.io.PrintWriter;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** Prints each step and figure at once, and all figures again at the end. */
final class CopiesReport {
  private final PrintWriter out;
  private final long beganNanos = System.nanoTime();
  private final Map<CopyFigure, Double> figures = new EnumMap<>(CopyFigure.class);

  CopiesReport(PrintWriter out) { this.out = out; }

  static double secondsSince(long nanos) { return (System.nanoTime() - nanos) / 1e9; }

  void say(String format, Object... values) {
    out.printf(Locale.ROOT, "%5.0f s  %s%n", secondsSince(beganNanos), String.format(Locale.ROOT, format, values));
    out.flush();
  }

  void judge(CopyFigure figure, double value) {
    figures.put(figure, value);
    out.println(figure.row(value));
    out.flush();
  }

  void repeatFigures() {
    if (!figures.isEmpty()) out.println("\n" + CopyFigure.HEAD);
    figures.forEach((figure, value) -> out.println(figure.row(value)));
  }
}
