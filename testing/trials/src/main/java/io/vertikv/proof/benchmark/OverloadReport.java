package io.vertikv.proof.benchmark;

import java.io.PrintWriter;
import java.util.Map;

/** Prints the steps of one load of {@code trial overload} as rows of a table, each with a bar for its throughput. */
final class OverloadReport {
  private static final String LINE = "| %-34s | %9s | %9s | %5s | %6s | %7s | %7s | %s";
  private static final int BAR_AT_BEST = 20;

  /**
   * What one size of the crowd has achieved.
   *
   * @param errors by their texts, those of the modest clients too
   */
  record Step(CrowdClients.Size size, double perSecond, Map<String, Long> errors, double getMillis, double setMillis) {
    long errorCount() { return errors.values().stream().mapToLong(Long::longValue).sum(); }
  }

  private final PrintWriter out;

  OverloadReport(PrintWriter out, String title) {
    this.out = out;
    out.println();
    out.println(title);
    out.println(
        LINE.formatted("connections x pipeline", "offered/s", "served/s", "share", "errors", "GET p99", "SET p99",
            "served |"));
    out.println(LINE.formatted("---", "--:", "--:", "--:", "--:", "--:", "--:", "--- |"));
  }

  /** @param bestPerSecond of fewer clients */
  void add(Step step, String remark, double bestPerSecond) {
    double share = step.perSecond / bestPerSecond;
    out.println(LINE.formatted(step.size.connections() + " x " + step.size.pipeline() + remark,
        BenchmarkTable.text("%,.0f", step.size.perSecond()), BenchmarkTable.text("%,.0f", step.perSecond),
        BenchmarkTable.text("%.2f", share), step.errorCount(), millis(step.getMillis), millis(step.setMillis),
        "#".repeat((int) Math.round(BAR_AT_BEST * share)) + " |"));
  }

  private static String millis(double value) {
    return Double.isFinite(value) ? BenchmarkTable.text("%.0f ms", value) : "none";
  }
}
