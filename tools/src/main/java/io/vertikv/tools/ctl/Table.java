package io.vertikv.tools.ctl;

import io.vertikv.transfer.load.Report;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Rows under a head; every column is as wide as its widest cell. */
public final class Table {
  private static final String GAP = "  ";

  private final List<List<String>> rows = new ArrayList<>();

  public Table(String... head) { rows.add(new ArrayList<>(List.of(head))); }

  public void row(Object... cells) {
    List<String> row = new ArrayList<>();
    for (Object cell : cells) row.add(cell == null ? "" : cell.toString());
    rows.add(row);
  }

  /** Leaves out a column that is empty in all rows. */
  void dropIfEmpty(String head) {
    int column = rows.getFirst().indexOf(head);
    if (rows.stream().skip(1).allMatch(row -> row.get(column).isEmpty())) rows.forEach(row -> row.remove(column));
  }

  public void print(PrintWriter out) {
    int[] widths = new int[rows.getFirst().size()];
    for (List<String> row : rows)
      for (int i = 0; i < row.size(); i++) widths[i] = Math.max(widths[i], row.get(i).length());
    for (List<String> row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < row.size(); i++)
        line.append(row.get(i)).append(" ".repeat(widths[i] - row.get(i).length())).append(GAP);
      out.println(line.toString().stripTrailing());
    }
  }

  /** {@code 1.5 MiB/s}. */
  static String rate(long bytesPerSecond) {
    return Report.size(bytesPerSecond) + "/s";
  }
}
