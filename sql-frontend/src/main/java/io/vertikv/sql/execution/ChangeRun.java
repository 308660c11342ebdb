package io.vertikv.sql.execution;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.ChangePlan;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.store.RowChange;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.table.StoredRow;
import io.vertikv.sql.table.TableChanges;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.SqlValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Applies the actions of INSERT, UPDATE, DELETE and MERGE to the rows of their queries. */
final class ChangeRun {
  private static final int BATCH_ROWS = 1_000;
  private static final long BATCH_BYTES = 1 << 20;

  /** What is to be done for one row of the input. @param values null for a deletion @param change null for an insertion */
  private record Decision(Object[] input, Object[] values, StoredRow old, RowChange change) {}

  private final StatementRun run;
  private final TermEvaluator terms;
  private final TableChanges changes;

  ChangeRun(StatementRun run, TableChanges changes) {
    this.run = run;
    terms = run.terms;
    this.changes = changes;
  }

  /** Returns the values of RETURNING, which may be none, for each changed row. */
  List<Object[]> run(ChangePlan plan) {
    List<Object[]> returned = new ArrayList<>();
    List<Object[]> offered = new ArrayList<>();
    HeldMemory memory = new HeldMemory(run.scope);
    Supplier<Object[]> input = run.open(plan.input(), 0);
    boolean locksRows = run.scope.transaction().locksRowByRow() && !plan.target().table().isTemporary();
    // RETURNING may depend on what SET has just done, as currval does.
    int batchRows = Inputs.of(plan.returning()).isVolatile() ? 1 : BATCH_ROWS;
    List<Decision> batch = new ArrayList<>();
    long bytes = 0;
    for (Object[] row = input.get(); row != null; row = input.get()) {
      terms.bind(plan.input().columns(), row);
      if (plan.upsert() != null) offered.add(memory.hold(values(plan, plan.actions().getFirst())));
      else if (decide(plan, row) instanceof Decision decision) {
        if (!locksRows || (decision.change == null && batch.isEmpty())) {
          apply(plan, decision, returned);
          continue;
        }
        batch.add(decision);
        bytes += SqlValues.bytes(row) + SqlValues.bytes(decision.values);
        if (batch.size() < batchRows && bytes < BATCH_BYTES) continue;
        lockAndApply(plan, batch, returned);
        bytes = 0;
      }
    }
    lockAndApply(plan, batch, returned);
    if (plan.upsert() == null) return returned;
    memory.release();
    BinaryOperator<Object[]> update = plan.upsert().action() == null ? null : (present, refused) -> {
      terms.bind(plan.target().columns(), present);
      terms.bind(plan.upsert().excluded(), refused);
      if (!terms.holds(plan.upsert().action().condition())) return null;
      Object[] values = values(plan, plan.upsert().action());
      changes.completeUpdate(plan.target().table(), values, present, plan.upsert().action().assigned());
      return values;
    };
    return changes.upsert(plan.target().table(), offered, plan.upsert().arbiters(), update).stream()
        .map(row -> returning(plan, row)).toList();
  }

  /** Returns null if nothing is to be done. @param input is bound */
  private Decision decide(ChangePlan plan, Object[] input) {
    ChangePlan.Action action = plan.actions().stream().filter(each -> terms.holds(each.condition())).findFirst()
        .orElse(null);
    if (action == null || action.kind() == ChangePlan.Kind.NOTHING) return null;
    Object[] values = action.kind() == ChangePlan.Kind.DELETE ? null : values(plan, action);
    if (action.kind() == ChangePlan.Kind.INSERT) return new Decision(input, values, null, null);
    StoredRow old = (StoredRow) terms.value(plan.target().handle());
    if (values != null) changes.completeUpdate(plan.target().table(), values, old.values(), action.assigned());
    return isRepeated(plan, old)
        ? null
        : new Decision(input, values, old, changes.prepare(plan.target().table(), old, values));
  }

  private boolean isRepeated(ChangePlan plan, StoredRow old) {
    if (!changes.hasChanged(plan.target().table(), old)) return false;
    if (plan.once()) throw SqlState.CARDINALITY_VIOLATION.error("MERGE command cannot affect row a second time");
    return true;
  }

  private void apply(ChangePlan plan, Decision decision, List<Object[]> returned) {
    if (decision.change == null) changes.insert(plan.target().table(), decision.values);
    else changes.add(plan.target().table(), decision.change);
    returned.add(returning(plan, decision.values == null ? decision.old.values() : decision.values));
  }

  /** Empties the batch. */
  private void lockAndApply(ChangePlan plan, List<Decision> batch, List<Object[]> returned) {
    lock(plan, batch, IntStream.range(0, batch.size()).boxed().toList());
    for (Decision decision : batch) {
      if (decision == null || (decision.change != null && isRepeated(plan, decision.old))) continue;
      terms.bind(plan.input().columns(), decision.input);
      apply(plan, decision, returned);
    }
    batch.clear();
  }

  /** Locks the rows at these positions of the batch, and decides again for those that another transaction has changed. */
  private void lock(ChangePlan plan, List<Decision> batch, List<Integer> positions) {
    List<Integer> rest = positions.stream().filter(i -> batch.get(i) != null && batch.get(i).change != null).toList();
    TableLayout layout = plan.target().table().layout();
    while (!rest.isEmpty()) {
      List<Decision> due = rest.stream().map(batch::get).toList();
      List<StoredRow> newest = run.rowsOf(plan.target()).lockSome(due.stream().map(Decision::old).toList(), due.stream()
          .map(each -> layout.changesKey(each.change) ? RowLock.Strength.UPDATE : RowLock.Strength.NO_KEY_UPDATE)
          .toList());
      List<Integer> decidedAgain = new ArrayList<>();
      for (int i = 0; i < newest.size(); i++) {
        if (newest.get(i) != null && newest.get(i).isVersion(due.get(i).old)) continue;
        batch.set(rest.get(i), decideAgain(plan, due.get(i), newest.get(i)));
        decidedAgain.add(rest.get(i));
      }
      // The new values may need a stronger lock.
      lock(plan, batch, decidedAgain);
      rest = rest.subList(newest.size(), rest.size());
    }
  }

  /** @param newest null if the row is gone. MERGE then takes its source's row as not matched */
  private Decision decideAgain(ChangePlan plan, Decision old, StoredRow newest) {
    if (newest == null && !plan.once()) return null;
    Object[] input = Recheck.of(run, (SelectBlock) plan.input(), old.input, List.of(plan.target()),
        Collections.singletonList(newest));
    return input == null ? null : decide(plan, input);
  }

  private Object[] values(ChangePlan plan, ChangePlan.Action action) {
    Object[] values = terms.values(action.values());
    for (int i = 0; i < values.length; i++)
      if (ChangePlan.DEFAULT.value().equals(values[i])) values[i] = changes.defaultValue(plan.target().table(), i);
    return values;
  }

  private Object[] returning(ChangePlan plan, Object[] row) {
    terms.bind(plan.target().columns(), row);
    Object[] values = terms.values(plan.returning());
    run.scope.hold(SqlValues.bytes(values));
    return values;
  }
}
