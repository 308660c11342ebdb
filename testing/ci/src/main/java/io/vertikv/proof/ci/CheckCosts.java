package io.vertikv.proof.ci;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The CPU seconds that a check is expected to take. A measurement on this machine wins over the table {@code .ci/costs}. The table's
 * figures are raised on a machine whose quick tier took more than the table says, so that a first run there keeps the budget too.
 */
final class CheckCosts {
  private static final String TABLE = ".ci/costs";
  /** About a test with three nodes. */
  private static final double UNKNOWN_SECONDS = 20;
  private static final double FILE_SECONDS = 0.3;
  private static final double SECONDS_MIN = 0.1;

  private final Map<CiCheck, Double> table;
  private final PassHistory history;

  CheckCosts(Map<CiCheck, Double> table, PassHistory history) {
    this.table = table;
    this.history = history;
  }

  static CheckCosts read(Path root, PassHistory history) throws IOException {
    Map<CiCheck, Double> table = new HashMap<>();
    for (String line : Files.readAllLines(root.resolve(TABLE))) {
      if (line.isBlank() || line.startsWith("#")) continue;
      String[] fields = line.strip().split("\\s+");
      if (fields.length != 2 || !fields[1].matches("[1-9]\\d*"))
        throw new SelectionRefused(TABLE + " has a line that is not a check and its seconds: " + line);
      table.put(CiCheck.parse(fields[0]), Double.valueOf(fields[1]));
    }
    return new CheckCosts(table, history);
  }

  double of(CiCheck check) {
    if (check.is(CiCheck.Kind.LINT) && check.name().endsWith(".java")) return FILE_SECONDS;
    return Math.max(SECONDS_MIN, history.cpuSeconds(check).orElseGet(() -> inTable(check) * slowness()));
  }

  double of(Collection<CiCheck> checks) { return checks.stream().mapToDouble(this::of).sum(); }

  private double inTable(CiCheck check) { return table.getOrDefault(check, UNKNOWN_SECONDS); }

  /** At least 1: a quick tier that took less may only have found its classes compiled. */
  private double slowness() {
    return Math.max(1, history.cpuSeconds(CiCheck.QUICK_TIER).orElse(0.0) / inTable(CiCheck.QUICK_TIER));
  }

  /** Replaces the table by the present figures. */
  void write(Path root, Collection<CiCheck> checks) throws IOException {
    List<String> lines = new ArrayList<>(
        List.of(
            "# CPU seconds of each check, for a machine that has not measured them. Written by .ci/run --write-costs."));
    for (CiCheck check : checks) lines.add(check + " " + Math.max(1, Math.round(of(check))));
    Files.write(root.resolve(TABLE), lines);
  }
}
