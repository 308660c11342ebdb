package io.vertikv.sql.analysis;

import io.vertikv.sql.analysis.NameScope.Labelled;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.JoinedRows;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.SelectBlock;
import io.vertikv.sql.plan.SelectBlock.Arrangement;
import io.vertikv.sql.plan.SortTerm;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.type.PgType;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** One SELECT, with its order, limit and locks. */
final class SelectAnalyzer {
  private final NameScope outer;
  private final StatementAnalyzer analyzer;
  private final QuerySyntax.Select select;
  private final QuerySyntax.Ordered tail;
  private final NameScope names;
  private final QueryStages stages;
  private final TermAnalyzer terms;
  private final List<Labelled> targets;
  private final List<RowSource.Stored> locked;

  SelectAnalyzer(NameScope outer, QuerySyntax.Select select, QuerySyntax.Ordered tail) {
    this.outer = outer;
    analyzer = outer.analyzer;
    this.select = select;
    this.tail = tail;
    FromAnalyzer tables = new FromAnalyzer(outer, tail.locks());
    FromAnalyzer.Part from = tables.all(select.from());
    locked = tables.locked;
    names = from.within(outer);
    JoinedRows rows = select.from().isEmpty() ? new JoinedRows(RowSource.Values.ONE_ROW) : from.rows();
    stages = new QueryStages(names, rows, select.windows());
    terms = new TermAnalyzer(names, stages);
    targets = terms.targets(select.targets());
    analyzer.note(meanings -> List.of(select, tail).forEach(each -> meanings.targets.put(each, targets)));
  }

  /** Literals and parameters among the outputs may still lack a type. */
  RowSource rows() {
    Term where = new TermAnalyzer(names).condition(select.where(), "WHERE");
    names.outputs = targets;
    Term having = terms.condition(select.having(), "HAVING");
    Term qualify = terms.condition(select.qualify(), "QUALIFY");
    names.outputs = List.of();
    List<SortTerm> order = tail.order().stream()
        .map(key -> new SortTerm(key(key.expression(), false), key.descending(), key.nullsFirst())).toList();
    List<Term> distinct = distinct(order);
    if (select.distinct() != null && !select.distinct().isEmpty())
      order = QueryStages.both(order, distinct.stream().map(key -> new SortTerm(key, false, false)).toList());
    stages.groupBy(select.groupingSets().stream().map(set -> set.stream().map(key -> key(key, true)).toList()).toList(),
        select.having() != null);
    Arrangement arrangement = new Arrangement(distinct, order, count(tail.limit(), "LIMIT"), tail.withTies(),
        count(tail.offset(), "OFFSET")).withEach(stages::ofGroup);
    List<Term> outputs = targets.stream().map(target -> stages.ofGroup(target.term())).toList();
    Inputs needed = Inputs.of(outputs);
    qualify = stages.ofGroup(qualify);
    JoinedRows rows = stages.rows(where, having, needed.and(qualify.inputs()).and(Inputs.of(arrangement.keys())));
    if (select.qualify() != null) rows = rows.filtered(qualify);
    List<Term.Variable> columns = targets.stream().map(target -> analyzer.output(target.name(), target.term()))
        .toList();
    if (stages.hasSets() && select.distinct() != null && !select.distinct().isEmpty())
      throw SqlError.unsupported("DISTINCT ON with a function that returns a set");
    boolean isCostly = needed.isVolatile() || ((needed.hasSubquery() || stages.hasSets()) && arrangement.isLimited());
    if (tail.locks().isEmpty() && (order.isEmpty() || !isCostly)) return rows.select(columns, outputs, arrangement);
    return sortedFirst(rows, columns, outputs, arrangement);
  }

  private Term count(SqlExpr count, String clause) {
    return count == null ? null : analyzer.coercions.argument(new TermAnalyzer(outer).term(count), PgType.INT8, clause);
  }

  /** A position, the name of an output, or an expression. */
  private Term key(SqlExpr key, boolean prefersInput) {
    Term term = null;
    if (key instanceof SqlExpr.Literal(_, Long position)) {
      if (position < 1 || position > targets.size())
        throw SqlState.INVALID_COLUMN_REFERENCE.error("position " + position + " is not in select list");
      term = targets.get((int) (position - 1)).term();
    } else if (key instanceof SqlExpr.Name(List<String> parts) && parts.size() == 1) {
      if (!prefersInput || names.find(names.columns, parts.getFirst()) == null)
        term = names.find(targets, parts.getFirst());
    }
    Term typed = analyzer.coercions.comparable(term == null ? terms.term(key) : term);
    analyzer.note(meanings -> meanings.terms.put(key, typed));
    return typed;
  }

  private List<Term> distinct(List<SortTerm> order) {
    if (select.distinct() == null) return List.of();
    if (!select.distinct().isEmpty()) return select.distinct().stream().map(key -> key(key, false)).toList();
    targets.replaceAll(target -> new Labelled(target.name(), analyzer.coercions.comparable(target.term())));
    List<Term> all = targets.stream().map(Labelled::term).toList();
    if (order.stream().allMatch(key -> all.contains(key.term()) || all.containsAll(key.term().inputs().variables())))
      return all;
    throw SqlState.INVALID_COLUMN_REFERENCE
        .error("for SELECT DISTINCT, ORDER BY expressions must appear in select list");
  }

  /** Rows are locked, and costly outputs are computed, in their order and only up to the limit. */
  private RowSource sortedFirst(JoinedRows rows, List<Term.Variable> columns, List<Term> outputs,
      Arrangement arrangement) {
    Map<Term, Term.Variable> passed = new LinkedHashMap<>();
    for (Term key : arrangement.keys()) if (!(key instanceof Term.Variable)) passed.put(key, analyzer.columnFor(key));
    List<Term> later = outputs.stream().map(output -> passed.containsKey(output) ? passed.get(output) : output)
        .toList();
    rows.variablesOf(Inputs.of(later)).forEach(column -> passed.put(column, column));
    requireLockable();
    if (!locked.isEmpty())
      for (Term.Variable column : QueryStages.both(rows.rechecked(locked),
          rows.variablesOf(Inputs.of(arrangement.keys()))))
        passed.put(column, column);
    locked.forEach(table -> passed.put(table.handle(), table.handle()));
    // With a limit the engine's sort is not stable, and would mix the values of a set.
    boolean limitsLater = !locked.isEmpty() || (stages.hasSets() && !tail.withTies());
    // Volatile outputs are computed for the rows before the offset too.
    if (arrangement.offset() != null && Inputs.of(later).isVolatile()) {
      if (tail.withTies()) throw SqlError.unsupported("a volatile function in a query with OFFSET and WITH TIES");
      limitsLater = true;
    }
    SelectBlock sorted = rows.select(List.copyOf(passed.values()), List.copyOf(passed.keySet()),
        !limitsLater ? arrangement : new Arrangement(arrangement.distinct(), arrangement.order(), null, false, null));
    if (!limitsLater) return new JoinedRows(sorted).select(columns, later);
    return new JoinedRows(locked.isEmpty() ? sorted : new RowSource.Locked(sorted, locked)).select(columns, later,
        new Arrangement(List.of(), List.of(), arrangement.limit(), false, arrangement.offset()));
  }

  private void requireLockable() {
    for (QuerySyntax.Locking lock : tail.locks()) {
      if (!stages.isEmpty() || select.distinct() != null || tail.withTies())
        throw SqlError.unsupported("FOR UPDATE with groups, windows, sets, DISTINCT or ties");
      for (String table : lock.tables())
        if (names.ranges.stream().noneMatch(range -> range.name().equals(table)))
          throw SqlState.UNDEFINED_TABLE
              .error("relation \"" + table + "\" in FOR UPDATE clause not found in FROM clause");
    }
  }
}
