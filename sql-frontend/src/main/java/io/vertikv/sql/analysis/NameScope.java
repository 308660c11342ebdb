package io.vertikv.sql.analysis;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.Joined;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** The names that one level of a query sees, within those of the levels around it. */
final class NameScope {
  record Labelled(String name, Term term) {}

  /** A table under its alias. @param joined null for a join and for EXCLUDED @param relation null unless it is one */
  record Range(String name, List<Labelled> columns, Joined joined, Relation relation) {}

  final StatementAnalyzer analyzer;
  /** Whose query this is; may be null. */
  final ViewDefinition view;
  final List<Range> ranges;
  /** Those that need no table's name. */
  final List<Labelled> columns;
  /** Each call is one more reference. */
  final Map<String, Supplier<RowSource>> commonTables = new HashMap<>();

  /** H2 lets HAVING and QUALIFY name the outputs. */
  List<Labelled> outputs = List.of();
  private final NameScope outer;

  NameScope(StatementAnalyzer analyzer, ViewDefinition view) { this(analyzer, view, null, List.of(), List.of()); }

  private NameScope(StatementAnalyzer analyzer, ViewDefinition view, NameScope outer, List<Range> ranges,
      List<Labelled> columns) {
    this.analyzer = analyzer;
    this.view = view;
    this.outer = outer;
    this.ranges = ranges;
    this.columns = columns;
  }

  NameScope inner(List<Range> innerRanges, List<Labelled> innerColumns) {
    return new NameScope(analyzer, view, this, innerRanges, innerColumns);
  }

  static List<Labelled> labelled(List<Term.Variable> columns) {
    return columns.stream().map(column -> new Labelled(column.name(), column)).toList();
  }

  /** Null if there is none. */
  RowSource commonTable(String name) {
    if (commonTables.containsKey(name)) return commonTables.get(name).get();
    return outer == null ? null : outer.commonTable(name);
  }

  /** Of this level or one around it; null if there is none. */
  Term column(String name) {
    Term found = find(columns, name);
    return found != null || outer == null ? found : outer.column(name);
  }

  Term resolve(List<String> name) {
    List<String> table = name.subList(0, name.size() - 1);
    Term found = table.isEmpty() ? column(name.getLast()) : find(existingRange(table).columns, name.getLast());
    if (found != null) return found;
    if (range(name) != null) return wholeRow(name);
    Range range = !table.isEmpty()
        ? range(table)
        : ranges.stream().filter(each -> each.relation != null).findFirst().orElse(null);
    if (range != null && range.relation != null && name.getLast().equals("tableoid"))
      return analyzer.origins.marked(ifPresent(range, new Term.Constant(PgType.OID.single(), range.relation.oid())),
          range.relation, ColumnOrigins.TABLEOID);
    if (name.getLast().matches("ctid|[xc]m(in|ax)")) throw SqlError.unsupported("the system column " + name.getLast());
    if (table.isEmpty() && find(outputs, name.getLast()) instanceof Term output) return output;
    List<Range> unstored = (table.isEmpty() ? ranges : List.of(existingRange(table))).stream()
        .filter(each -> each.relation == null).toList();
    if (H2Leniency.column(name, unstored.size() == 1 ? unstored.getFirst().columns : List.of()) instanceof Term own)
      return own;
    throw SqlState.UNDEFINED_COLUMN.error(
        "column " + (table.isEmpty() ? Tokens.quoted(name.getLast()) : String.join(".", name)) + " does not exist");
  }

  /** Null if there is none. */
  Term find(List<Labelled> among, String name) {
    Term found = null;
    for (Labelled column : among) {
      if (!column.name.equals(name)) continue;
      if (found != null && !found.equals(column.term))
        throw SqlState.AMBIGUOUS_COLUMN.error("column reference \"" + name + "\" is ambiguous");
      found = column.term;
    }
    if (found != null) use(found);
    return found;
  }

  private void use(Term column) {
    // A system table has no type for a column whose values only PostgreSQL knows.
    if (column instanceof Term.Variable(ColumnType type, _, String name) && type.is(PgType.UNKNOWN))
      throw SqlError.unsupported("the catalog's column " + name);
    analyzer.used.addAll(column.inputs().variables());
  }

  private Range range(List<String> name) {
    // In a view, the table may have moved to another schema.
    List<Range> found = ranges.stream().filter(range -> range.name.equals(name.getLast())).toList();
    if (name.size() > 1 && (view == null || found.size() > 1))
      found = found.stream()
          .filter(range -> range.relation != null
              && range.relation.schema().equals(analyzer.scope.catalog().resolveSchema(name.get(name.size() - 2))))
          .toList();
    if (found.size() > 1)
      throw SqlState.DUPLICATE_ALIAS.error("table name \"" + name.getLast() + "\" specified more than once");
    if (!found.isEmpty()) return found.getFirst();
    return outer == null ? null : outer.range(name);
  }

  private Range existingRange(List<String> name) {
    Range range = range(name);
    if (range == null && name.getLast().matches("SYSTEM_RANGE|UNNEST"))
      range = range(List.of(name.getLast().toLowerCase(Locale.ROOT)));
    if (range == null)
      throw SqlState.UNDEFINED_TABLE.error("missing FROM-clause entry for table \"" + name.getLast() + "\"");
    return range;
  }

  List<Labelled> star(List<String> table) {
    if (table.isEmpty() && ranges.isEmpty())
      throw SqlState.SYNTAX_ERROR.error("SELECT * with no tables specified is not valid");
    List<Labelled> all = (table.isEmpty() ? columns : existingRange(table).columns).stream()
        .filter(column -> !(column.term instanceof Term.Variable variable && analyzer.invisible.contains(variable)))
        .toList();
    for (Labelled column : all) {
      analyzer.step();
      use(column.term);
    }
    return all;
  }

  boolean areOuter(Inputs inputs) {
    return !inputs.variables().isEmpty() && ranges.stream().flatMap(range -> range.columns.stream())
        .noneMatch(column -> inputs.usesAny(column.term.inputs().variables()));
  }

  Term wholeRow(List<String> table) {
    Range range = existingRange(table);
    List<Labelled> fields = new ArrayList<>(star(table));
    // The row has the relation's type, which aliases of columns do not change.
    if (range.relation != null && range.relation.columns().size() == fields.size())
      for (int i = 0; i < fields.size(); i++)
        fields.set(i, new Labelled(range.relation.columns().get(i).name(), fields.get(i).term));
    boolean isFunction = range.joined != null && range.joined.source() instanceof RowSource.Calls;
    return isFunction && range.columns.size() == 1
        ? range.columns.getFirst().term
        : analyzer.origins.marked(ifPresent(range, Composites.row(fields)), range.relation, ColumnOrigins.WHOLE_ROW);
  }

  private static Term ifPresent(Range range, Term value) {
    if (range.joined == null || range.joined.present() == null) return value;
    return Applied.of(Applied.Form.CASE, value.type(),
        List.of(range.joined.present(), value, new Term.Constant(value.type(), null)));
  }
}
