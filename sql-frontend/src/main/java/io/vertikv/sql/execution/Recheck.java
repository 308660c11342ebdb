package io.vertikv.sql.execution;

import io.vertikv.sql.plan.Joined;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.table.StoredRow;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Computes one row of a join again, after a lock has found a newer version of a table's row (PostgreSQL's EvalPlanQual). The rows of the
 * other sources stay as they are, and subqueries read the statement's snapshot.
 */
final class Recheck {
  private Recheck() {}

  /**
   * Returns the block's new row, or null if the conditions do not hold any more.
   *
   * @param row of the block, which passes on the handles of the tables and {@link io.vertikv.sql.plan.JoinedRows#rechecked}
   * @param newest for each table; null where an outer join has no row, or has lost it
   */
  static Object[] of(StatementRun run, SelectBlock block, Object[] row, List<RowSource.Stored> tables,
      List<StoredRow> newest) {
    TermEvaluator terms = run.terms;
    terms.bind(block.columns(), row);
    List<Term.Variable> changed = new ArrayList<>();
    for (int i = 0; i < tables.size(); i++) changed.addAll(rebind(terms, tables.get(i), newest.get(i)));
    for (Joined each : block.input().sources()) {
      // The row of a lateral query or of a nested join was selected by a value that has changed.
      if (each.source().inputs().usesAny(changed)
          || (!(each.source() instanceof RowSource.Stored)
              && changed.stream().anyMatch(each.source().columns()::contains)))
        throw run.scope.transaction().changed();
      if (each.on() == null || each.present() == null) continue;
      Term present = each.source() instanceof RowSource.Stored table && tables.contains(table)
          ? table.handle()
          : each.present();
      if (terms.value(present) == null || !each.on().stream().allMatch(terms::holds))
        terms.bind(each.variables(), null);
    }
    return block.input().where().stream().allMatch(terms::holds) ? terms.values(block.outputs()) : null;
  }

  /** Returns the columns whose values have changed. */
  private static List<Term.Variable> rebind(TermEvaluator terms, RowSource.Stored table, StoredRow newest) {
    List<Term.Variable> changed = new ArrayList<>();
    if (terms.value(table.handle()) instanceof StoredRow old)
      for (int i = 0; i < old.values().length; i++)
        if (newest == null || !Objects.deepEquals(old.values()[i], newest.values()[i]))
          changed.add(table.columns().get(i));
    terms.bind(table.columns(), newest == null ? null : newest.values());
    terms.bind(List.of(table.handle()), new Object[]{newest});
    return changed;
  }
}
