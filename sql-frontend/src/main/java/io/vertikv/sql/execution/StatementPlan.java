package io.vertikv.sql.execution;

import io.vertikv.sql.analysis.StatementAnalyzer;
import io.vertikv.sql.h2.H2Block;
import io.vertikv.sql.h2.H2Session;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.plan.AccessPath;
import io.vertikv.sql.plan.ChangePlan;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.Joined;
import io.vertikv.sql.plan.JoinedRows;
import io.vertikv.sql.plan.Pushdown;
import io.vertikv.sql.plan.Restriction;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.type.Description;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** An analysed statement, with H2's plans for those of its blocks that have run. */
final class StatementPlan {
  /** @param engine null if the block only passes on the rows of one query, or of a look-up @param lookUp else null */
  record Planned(JoinedRows input, H2Block engine, AccessPath lookUp) {}

  /** With their index entries, more rows would probably exceed the limits of a commit that carries expectations. */
  private static final int GUESSED_ROWS_MAX = 16;

  final StatementAnalyzer.Analyzed analyzed;
  final Description description;

  /** An estimate. */
  long heapBytes;
  private final H2Session session;
  private final Map<SelectBlock, Planned> blocks = new HashMap<>();

  StatementPlan(H2Session session, StatementAnalyzer.Analyzed analyzed, boolean explains) {
    this.session = session;
    this.analyzed = analyzed;
    List<ResultColumn> columns = explains
        ? List.of(new ResultColumn("QUERY PLAN", PgType.TEXT.single()))
        : analyzed.columns();
    description = new Description(analyzed.parameters(),
        columns.isEmpty() && analyzed.rows() instanceof ChangePlan ? null : columns);
  }

  /** By which the literals are read if the statement is analysed in this scope; null if no literal depends on it. */
  Preparation.Moment moment(StatementScope scope) {
    if (analyzed.readsClock()) return new Preparation.Moment(scope.zone(), scope.transactionStart());
    return analyzed.readsZone() ? new Preparation.Moment(scope.zone(), null) : null;
  }

  /** The settings and definitions after whose change PostgreSQL analyses a prepared statement again. */
  Object dependencies(StatementScope scope) {
    Set<Object> all = new HashSet<>(Set.of(scope.context().settings().searchPath()));
    for (StatementAnalyzer.Right right : analyzed.rights()) {
      Relation relation = right.relation();
      all.add(List.of(relation.oid(), relation.name(), scope.catalog().traits(relation.oid()).grants(),
          relation instanceof TableDefinition table
              ? List.of(table.columns(), table.constraints(), table.layout().all())
              : relation));
    }
    return all;
  }

  /** Whether the statement only inserts a short list of values, or changes one row that its primary key selects. */
  boolean changesRowsByKey() {
    if (!(analyzed.rows() instanceof ChangePlan change) || !analyzed.changes().isEmpty() || analyzed.sources() > 1)
      return false;
    return change.input() instanceof SelectBlock block
        ? planned(block).lookUp != null
        : change.input() instanceof RowSource.Values values && values.rows().size() <= GUESSED_ROWS_MAX;
  }

  Planned planned(SelectBlock block) {
    return blocks.computeIfAbsent(block, _ -> {
      JoinedRows input = Pushdown.of(block);
      boolean isPlain = input.sources().size() == 1 && !block.isGrouped() && block.calls().isEmpty()
          && block.arrangement().keys().isEmpty()
          && Inputs.of(input.where()).without(input.variables()).variables().isEmpty();
      AccessPath lookUp = isPlain ? lookUp(block, input) : null;
      boolean passes = isPlain
          && (lookUp != null || !(input.sources().getFirst().source() instanceof RowSource.Stored));
      long bytes = passes ? 0 : H2Block.heapBytes(block, input);
      RunningWork.hold(bytes);
      heapBytes += bytes;
      return new Planned(input, passes ? null : new H2Block(session, block, input), lookUp);
    });
  }

  /** Null unless the conditions fix the primary key. No plan is better then, and making one costs as much as the rest of the query. */
  private static AccessPath lookUp(SelectBlock block, JoinedRows input) {
    Joined only = input.sources().getFirst();
    if (!(only.source() instanceof RowSource.Stored stored)) return null;
    List<Restriction> known = new ArrayList<>();
    for (Term condition : input.where()) {
      // The engine checks such a condition before it reads.
      if (condition.inputs().variables().isEmpty()) return null;
      known.addAll(Restriction.of(condition, only));
    }
    AccessPath path = AccessPath.of(only, stored.table().primaryKey(), known, block.used(), true, List.of());
    return path.isUnique() && path.prefix().stream().noneMatch(Restriction::isList) ? path : null;
  }

  /** Before it waits for its next run. */
  void close() {
    for (Planned each : blocks.values()) if (each.engine != null) each.engine.close();
  }
}
