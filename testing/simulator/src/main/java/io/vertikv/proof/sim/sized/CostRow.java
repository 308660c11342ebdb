package io.vertikv.proof.sim.sized;

import io.vertikv.proof.sim.node.CostCounts;
import io.vertikv.proof.sim.node.TrafficKind;
import io.vertikv.proof.sim.node.VisitKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;

/** One cost that a table of a sized run shows. */
record CostRow(String name, ToLongFunction<CostCounts> cost) {
  static List<CostRow> all() {
    List<CostRow> rows = new ArrayList<>();
    for (TrafficKind kind : TrafficKind.values())
      rows.add(new CostRow(label(kind), counts -> counts.messages().get(kind)));
    rows.add(new CostRow("work messages", CostCounts::workMessages));
    rows.add(new CostRow("all messages", CostCounts::allMessages));
    rows.add(new CostRow("all bytes", CostCounts::allBytes));
    for (VisitKind kind : VisitKind.values()) rows.add(new CostRow(label(kind), counts -> counts.visits().get(kind)));
    return rows;
  }

  static String label(Enum<?> constant) { return constant.name().toLowerCase(Locale.ROOT).replace('_', ' '); }

  /** A dash stands for a quotient whose divisor is 0. */
  static String figure(String format, double value) {
    return Double.isFinite(value) ? String.format(Locale.ROOT, format, value) : "-";
  }
}
