package io.vertikv.sql.execution;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.h2.BlockHost;
import io.vertikv.sql.plan.AccessPath;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.ChangePlan;
import io.vertikv.sql.plan.CommonTable;
import io.vertikv.sql.plan.GroupCall;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.Joined;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.plan.SortTerm;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.AggregateState;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.SystemTable;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.table.StoredRow;
import io.vertikv.sql.table.TableChanges;
import io.vertikv.sql.table.TableRows;
import io.vertikv.sql.type.RecordValue;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** One run of a plan. Each supplier gives row after row, and then null, after which it is not asked again. */
final class StatementRun implements BlockHost {
  private static final int WANTED_MAX = 10_000;

  final StatementScope scope;
  final TermEvaluator terms;

  private final StatementPlan plan;
  private final IdentityHashMap<AccessPath, PathReader> readers = new IdentityHashMap<>(2);
  private final Map<Long, TableRows> tables = new HashMap<>();
  private final Map<List<String>, List<Object[]>> systemRows = new HashMap<>();
  private final CombinedRows combined;
  private ChangeRun changes;
  /** Null unless the statement only returns rows that it locks. */
  private LockedRows lockedResult;

  StatementRun(StatementScope scope, StatementPlan plan, Object[] parameters) {
    this.scope = scope;
    this.plan = plan;
    terms = new TermEvaluator(scope, plan.analyzed.slots(), parameters, this::open);
    combined = new CombinedRows(this);
  }

  /** Runs a statement that changes rows to its end. */
  List<Object[]> change() {
    TableChanges all = new TableChanges(scope);
    changes = new ChangeRun(this, all);
    List<Object[]> rows = all(open(plan.analyzed.rows(), 0));
    for (CommonTable table : plan.analyzed.changes().reversed()) all(combined.shared(table));
    all.finish();
    return rows;
  }

  private List<Object[]> all(Supplier<Object[]> rows) {
    return Stream.generate(rows).takeWhile(Objects::nonNull).toList();
  }

  Supplier<Object[]> each(Iterator<Object[]> rows) {
    return () -> {
      scope.check();
      return rows.hasNext() ? rows.next() : null;
    };
  }

  /** @param wanted how many rows will probably be read; 0: not known */
  Supplier<Object[]> open(RowSource source, int wanted) {
    return switch (source) {
      case SelectBlock block -> block(block, wanted);
      case RowSource.Values values -> {
        Iterator<List<Term>> rows = values.rows().iterator();
        yield () -> rows.hasNext() ? terms.values(rows.next()) : null;
      }
      case ChangePlan change -> each(changes.run(change).iterator());
      case RowSource.Listed(_, Relation relation) ->
        each(systemRows.computeIfAbsent(List.of(relation.schema(), relation.name()),
            _ -> relation instanceof SystemTable table
                ? new HeldMemory(scope).hold(table.rows().apply(scope.ofSystemTables()))
                : List.<Object[]>of(TableRows.ofSequence(scope, relation)))
            .iterator());
      case RowSource.Calls calls -> calls(calls.calls());
      case RowSource.Locked locked -> {
        LockedRows rows = new LockedRows(this, locked, wanted);
        if (plan.analyzed.rows() instanceof SelectBlock top && locked.equals(top.lockedSource())
            && !Inputs.of(top.outputs()).hasSubquery())
          lockedResult = rows;
        yield rows;
      }
      case RowSource.Combined both -> combined.open(both);
      case RowSource.Shared(_, CommonTable table) ->
        table.isInline() ? open(table.rows(), wanted) : combined.shared(table);
      case RowSource.Recursive recursive -> combined.open(recursive);
      case RowSource.Working working -> combined.open(working);
      case RowSource.Stored _ -> throw new IllegalArgumentException("a table is read by a path");
    };
  }

  static Supplier<Object[]> filtered(Supplier<Object[]> rows, Predicate<Object[]> wanted) {
    return () -> {
      Object[] row = rows.get();
      while (row != null && !wanted.test(row)) row = rows.get();
      return row;
    };
  }

  private Supplier<Object[]> block(SelectBlock block, int wanted) {
    long offset = rowCount(block.arrangement().offset(), 0, SqlState.INVALID_ROW_COUNT_IN_RESULT_OFFSET_CLAUSE);
    long limit = Math.min(
        rowCount(block.arrangement().limit(), Long.MAX_VALUE, SqlState.INVALID_ROW_COUNT_IN_LIMIT_CLAUSE),
        Long.MAX_VALUE - offset);
    if (limit == 0) return () -> null;
    if (offset == 0 || block.outputs().stream().allMatch(output -> output.bare() instanceof Term.Variable))
      return block(block, offset, limit, wanted);
    // PostgreSQL computes the rows before the offset too, which shows in errors and in calls of nextval.
    long[] computed = {0};
    return filtered(block(block, 0, offset + limit, wanted), _ -> computed[0]++ >= offset);
  }

  private Supplier<Object[]> block(SelectBlock block, long offset, long limit, int wanted) {
    int rowsWanted = offset + limit < WANTED_MAX ? (int) (offset + limit) : wanted;
    StatementPlan.Planned planned = plan.planned(block);
    if (planned.engine() != null) return planned.engine().open(this, offset, limit, rowsWanted);
    Joined only = planned.input().sources().getFirst();
    AccessPath lookUp = planned.lookUp();
    long[] passed = {0};
    Supplier<Object[]> rows = filtered(
        lookUp != null ? read(lookUp, false, rowsWanted) : open(only.source(), rowsWanted), row -> {
          bind(lookUp != null ? lookUp.variables() : only.source().columns(), row);
          if (only.present() != null) bind(List.of(only.present()), new Object[]{true});
          for (Term condition : planned.input().where()) if (!terms.holds(condition)) return false;
          return passed[0]++ >= offset;
        });
    return () -> passed[0] - offset < limit && rows.get() != null ? terms.values(block.outputs()) : null;
  }

  private long rowCount(Term term, long byDefault, SqlState ifNegative) {
    long count = term != null && value(term) instanceof Long given ? given : byDefault;
    if (count < 0) throw ifNegative.error("LIMIT and OFFSET must not be negative");
    return count;
  }

  private Supplier<Object[]> calls(List<Term> calls) {
    List<Iterator<?>> sets = calls.stream().<Iterator<?>>map(this::results).toList();
    long[] number = {0};
    return () -> {
      scope.check();
      Object[] row = new Object[sets.size() + 1];
      boolean found = false;
      for (int i = 0; i < sets.size(); i++) {
        if (!sets.get(i).hasNext()) continue;
        Object value = sets.get(i).next();
        terms.results.made(calls.get(i), value);
        row[i] = value instanceof Object[] fields
            ? new RecordValue(calls.get(i).type().fields(), Arrays.asList(fields))
            : value;
        found = true;
      }
      row[sets.size()] = ++number[0];
      return found ? row : null;
    };
  }

  private Iterator<?> results(Term call) {
    if (!(call instanceof Applied set && set.function() != null && set.function().kind() == SqlFunction.Kind.SET))
      return Collections.singleton(value(call)).iterator();
    return terms.computed(set) instanceof Iterator<?> values ? values : Collections.emptyIterator();
  }

  /** See {@link Statements.Outcome#readInput}. */
  boolean readInput() {
    if (lockedResult != null) lockedResult.readInput();
    return lockedResult != null;
  }

  TableRows rowsOf(RowSource.Stored source) {
    return tables.computeIfAbsent(source.table().oid(), _ -> TableRows.of(scope, source.table()));
  }

  @Override
  public StatementScope scope() { return scope; }

  @Override
  public Object value(Term term) { return terms.value(term); }

  @Override
  public void bind(List<Term.Variable> variables, Object[] row) { terms.bind(variables, row); }

  @Override
  public Supplier<Object[]> read(AccessPath path, boolean backwards, int wanted) {
    return readers.computeIfAbsent(path, _ -> new PathReader(this, path)).read(backwards, wanted);
  }

  @Override
  public long count(RowSource.Stored table) { return rowsOf(table).count(); }

  @Override
  public Object[] end(RowSource.Stored table, IndexDefinition index, boolean first) {
    StoredRow row = rowsOf(table).end(index, first);
    int position = table.table().positionsOf(index).getFirst();
    if (row != null && CodePointOrder.safePart(row.values()[position]) != null) {
      List<Object> end = List.of(row.values()[position]);
      row = new CodePointOrder(scope, table.table(), index, 0, !first,
          rowsOf(table).range(index, first ? end : List.of(), first ? List.of() : end, !first, 0, null)).get();
    }
    return row == null ? null : row.values();
  }

  @Override
  public CallArguments arguments(GroupCall call) {
    List<Term> own = call.call().arguments();
    return new CallArguments(scope, call.call().argumentTypes(),
        terms.values(call.order().isEmpty()
            ? own
            : Stream.concat(own.stream(), call.order().stream().map(SortTerm::term)).toList()));
  }

  @Override
  public AggregateState newState(GroupCall call) { return new ArrangedAggregate(scope, call); }
}
