package io.vertikv.proof.copies;

import java.util.Locale;

/** The figures that the trial judges, with the highest value that is acceptable and the highest that is wanted. NaN: there is no goal. */
enum CopyFigure {
  BACKUP_CLIENT("backup: bytes through the client, %", 1, Double.NaN),
  BACKUP_NODE("backup: bytes through the busiest node, %", 45, Double.NaN),
  RESTORE_CLIENT("restore: bytes through the client, %", 1, Double.NaN),
  RESTORE_NODE("restore: bytes through the busiest node, %", 45, Double.NaN),
  RESTORE_CPU("restore: CPU of all processes, over the baseline's", 0.5, 0.25),
  IMPORT_CPU("import: CPU of all processes, over the baseline's", 0.5, 0.25),
  MILLION_BARE("a million keys into one region: time over Redis' load", 2.5, 1),
  MILLION_SHAPED("a million keys into the trial's shape: time over Redis' load", 2.5, 1),
  STANDBY_CPU("standby: CPU for a SET, over the primary's", 0.7, 0.4),
  PEAK_LAG("standby: lag after the primary's peak, s", 3, 1),
  DISTANT_LAG("standby: longest lag at 80 ms and half of the peak, s", 2, Double.NaN),
  IDLE_ENTRIES("lease and consumer: Raft entries, many regions over 16", 2, 1),
  IDLE_MESSAGES("lease and consumer: messages, many regions over 16", 2, 1),
  BACKUP_P99("p99 of SET during a backup, over that without one", 2, 1.3);

  private static final String LINE = "| %-60s | %8s | %5s | %5s | %-12s |";
  static final String HEAD = LINE.formatted("figure", "value", "floor", "goal", "verdict") + "\n"
      + LINE.formatted("---", "--:", "--:", "--:", "---");

  private final String title;
  private final double floor;
  private final double goal;

  CopyFigure(String title, double floor, double goal) {
    this.title = title;
    this.floor = floor;
    this.goal = goal;
  }

  /** A row of a Markdown table. A value that is not finite was not measured. */
  String row(double value) {
    return LINE.formatted(title, text(value), text(floor), text(goal), verdict(value));
  }

  private String verdict(double value) {
    if (!Double.isFinite(value)) return "not measured";
    if (value <= goal) return "goal met";
    return value <= floor ? "floor met" : "MISSED";
  }

  private static String text(double value) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, "%.2f", value) : "";
  }
}
