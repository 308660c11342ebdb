package io.vertikv.proof.benchmark;

import io.vertikv.proof.run.Median;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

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

  /** Each turn of the crowd has followed the turn of few clients with the same index. */
  void addPairs(List<Step> few, List<Step> crowd) {
    double[] shares = IntStream.range(0, few.size()).mapToDouble(i -> crowd.get(i).perSecond / few.get(i).perSecond)
        .sorted().toArray();
    out.println("Medians of " + shares.length + " pairs of turns: the crowd has "
        + BenchmarkTable.text("%.2f", Median.of(DoubleStream.of(shares)))
        + BenchmarkTable.text(" [%.2f", shares[0]) + BenchmarkTable.text(" to %.2f]", shares[shares.length - 1])
        + " of the best few clients. The p99 of GET and SET is " + medianMillis(crowd) + " beside the crowd, and "
        + medianMillis(few) + " beside the few.");
  }

  private static String medianMillis(List<Step> steps) {
    return millis(Median.of(steps.stream().mapToDouble(Step::getMillis))) + " and "
        + millis(Median.of(steps.stream().mapToDouble(Step::setMillis)));
  }

  private static String millis(double value) {
    return Double.isFinite(value) ? BenchmarkTable.text("%.0f ms", value) : "none";
  }
}
