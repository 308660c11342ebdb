package io.vertikv.sql.system;

import static io.vertikv.sql.text.Keywords.quotedIfNeeded;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.analysis.ViewText;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.FunctionTable;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.text.Keywords;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgType;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The functions that give objects as SQL. Frameworks match these texts with patterns, so they are PostgreSQL's to the letter. */
final class ObjectTexts {
  private ObjectTexts() {}

  static void register(FunctionTable table) {
    table.add("format_type(oid, int4) text nullable stable",
        call -> call.get(0) == null
            ? null
            : call.integer(0) == 0
                ? "-"
                : Objects.requireNonNullElse(TypeRows.shown(call.scope(), call.integer(0), call.get(1, Long.class)),
                    "???"));
    table.add("pg_get_expr(text, oid, pretty bool = false) text stable", ObjectTexts::expressionOf);
    table.add("pg_get_constraintdef(oid, pretty bool = false) text stable", ObjectTexts::constraintOf);
    table.add("pg_get_indexdef(oid) text stable", call -> indexOf(call, 0, false));
    table.add("pg_get_indexdef(oid, int4, bool) text stable", call -> indexOf(call, call.integer(1), call.truth(2)));
    for (String type : List.of("oid", "text"))
      table.add("pg_get_viewdef(" + type + ", pretty bool = false) text stable", ObjectTexts::viewOf);
    table.add("pg_get_serial_sequence(text, text) text stable", ObjectTexts::serialSequence);
    table.add("pg_get_ruledef(oid, pretty bool = false) text stable",
        _ -> { throw SqlError.unsupported("pg_get_ruledef"); });
    table.add("pg_relation_is_publishable(regclass) bool stable",
        call -> relation(call, 0) == null
            ? null
            : relation(call, 0) instanceof TableDefinition stored && !stored.isTemporary());
    table.addSet("pg_options_to_table(text[]) (option_name text, option_value text) stable",
        call -> call.list(0).stream()
            .map(option -> Arrays.copyOf(String.valueOf(option).split("=", 2), 2, Object[].class)).iterator());
    // There are no triggers, partitions or statistics objects that an OID could belong to.
    for (String each : List.of("triggerdef(oid, pretty bool = false)", "partkeydef(oid)",
        "partition_constraintdef(oid)", "statisticsobjdef(oid)", "statisticsobjdef_columns(oid)"))
      table.add("pg_get_" + each + " text stable", _ -> null);
    table.addSet("pg_partition_ancestors(regclass) (relid regclass) stable", _ -> Collections.emptyIterator());
  }

  /** The catalog, if the user may read the system's tables. */
  static SqlCatalog readable(CallArguments call) {
    StatementScope scope = call.scope();
    return scope.shared(List.of(ObjectTexts.class, scope.catalog()), () -> {
      scope.rights().requireAny();
      return scope.catalog();
    });
  }

  /** The one that an argument names; null if that is the OID of none. */
  static Relation relation(CallArguments call, int at) {
    return RelationNames.withOid(readable(call), switch (call.get(at)) {
      case String name -> OidNames.CLASS.existing(call.scope(), name);
      case NamedOid named -> named.oid();
      default -> call.integer(at);
    });
  }

  static ColumnDefinition column(Relation relation, String name) {
    int position = relation.positionOf(name);
    if (position < 0)
      throw SqlState.UNDEFINED_COLUMN
          .error("column \"" + name + "\" of relation \"" + relation.name() + "\" does not exist");
    return relation.columns().get(position);
  }

  private static String serialSequence(CallArguments call) {
    Relation table = relation(call, 0);
    int number = column(table, call.text(1)).number();
    Map<Long, List<SequenceDefinition>> byTable = call.scope().shared(
        List.of(SequenceDefinition.class, call.scope().catalog()),
        () -> call.scope().catalog().all(SequenceDefinition.class).stream()
            .collect(Collectors.groupingBy(SequenceDefinition::table)));
    return byTable.getOrDefault(table.oid(), List.of()).stream().filter(sequence -> sequence.column() == number)
        .map(RelationNames::qualified).findFirst().orElse(null);
  }

  /** The catalog has texts where PostgreSQL has trees. Only a text of the table itself is analyzed. */
  private static String expressionOf(CallArguments call) {
    String stored = call.text(0);
    if (!(relation(call, 1) instanceof TableDefinition table)) return call.integer(1) == 0 ? stored : null;
    for (ColumnDefinition column : table.columns())
      if (stored.equals(column.expression()))
        return expression(call.scope(), table, stored, column.type(), call.truth(2));
    for (TableConstraint.Check check : table.constraints(TableConstraint.Check.class))
      if (stored.equals(check.expression()))
        return expression(call.scope(), table, stored, PgType.BOOL.single(), call.truth(2));
    throw SqlError.unsupported("pg_get_expr of an expression that the table does not have");
  }

  static String expression(StatementScope scope, Relation table, String stored, ColumnType type, boolean pretty) {
    return analyzed(() -> RowExpression.of(scope, table, stored, type).shown(scope, pretty), stored);
  }

  /**
   * A text that an earlier release has stored may use what this one lacks. Its use fails, but the catalog must stay readable, so that
   * the user can see and replace it.
   */
  static <T> T analyzed(Supplier<T> analysis, T otherwise) {
    try {
      return analysis.get();
    } catch (SqlError failure) {
      if (failure.state() == SqlState.FEATURE_NOT_SUPPORTED || failure.state().code().startsWith("42"))
        return otherwise;
      throw failure;
    }
  }

  private static String viewOf(CallArguments call) {
    Relation relation = relation(call, 0);
    if (relation instanceof TableShape shape && shape.kind().equals("v"))
      throw SqlError.unsupported("the definition of a system view");
    return relation instanceof ViewDefinition view ? view(call.scope(), view, call.truth(1)) : null;
  }

  static String view(StatementScope scope, ViewDefinition view, boolean pretty) {
    return analyzed(() -> ViewText.of(scope, view, oid -> RelationNames.shown(scope, oid), pretty), view.query() + ";");
  }

  /** @param column from 1; 0: the whole statement */
  private static String indexOf(CallArguments call, long column, boolean pretty) {
    if (!(relation(call, 0) instanceof ListedIndex index)) return null;
    if (column == 0) return index(call.scope(), index, pretty);
    return column < 0 || column > index.columns().size()
        ? ""
        : quotedIfNeeded(index.columns().get((int) column - 1).name());
  }

  static String index(StatementScope scope, ListedIndex listed, boolean pretty) {
    IndexDefinition index = listed.index();
    StringJoiner columns = new StringJoiner(", ", " (", listed.hasEqualNulls() ? ") NULLS NOT DISTINCT" : ")");
    for (ColumnDefinition column : listed.columns()) {
      IndexLayout.Part part = index.layout().parts().get(column.number() - 1);
      String operators = index.operatorClasses().get(column.number() - 1);
      String nulls = part.descending() != part.nullsLast() ? "" : part.nullsLast() ? " NULLS LAST" : " NULLS FIRST";
      columns.add(quotedIfNeeded(column.name()) + (operators.isEmpty() ? "" : " " + operators)
          + (part.descending() ? " DESC" : "") + nulls);
    }
    String table = pretty ? RelationNames.shown(scope, listed.table().oid()) : RelationNames.qualified(listed.table());
    return (index.isUnique() ? "CREATE UNIQUE INDEX " : "CREATE INDEX ") + quotedIfNeeded(index.name()) + " ON " + table
        + " USING " + index.method() + columns;
  }

  private static String constraintOf(CallArguments call) {
    if (readable(call).holder(call.integer(0)) instanceof TableDefinition table)
      for (TableConstraint each : table.constraints())
        if (each.oid() == call.integer(0))
          return kind(table, each) + " " + clause(call.scope(), table, each, call.truth(1));
    return null;
  }

  static String kind(TableDefinition table, TableConstraint constraint) {
    return switch (constraint) {
      case TableConstraint.Key key -> table.isPrimary(key) ? "PRIMARY KEY" : "UNIQUE";
      case TableConstraint.Check _ -> "CHECK";
      case TableConstraint.ForeignKey _ -> "FOREIGN KEY";
    };
  }

  /** What follows the {@link #kind}. */
  static String clause(StatementScope scope, TableDefinition table, TableConstraint constraint, boolean pretty) {
    return switch (constraint) {
      case TableConstraint.Key key ->
        (new ListedIndex(table, table.index(key.index())).hasEqualNulls() ? "NULLS NOT DISTINCT " : "")
            + names(table, table.index(key.index()).columns());
      case TableConstraint.Check check ->
        "(" + expression(scope, table, check.expression(), PgType.BOOL.single(), pretty)
            + (check.validated() ? ")" : ") NOT VALID");
      case TableConstraint.ForeignKey key ->
        names(table, key.columns()) + " REFERENCES " + RelationNames.shown(scope, key.parent())
            + names(scope.catalog().table(key.parent()), key.parentColumns()) + options(key);
    };
  }

  private static String options(TableConstraint.ForeignKey key) {
    StringBuilder text = new StringBuilder();
    if (key.onUpdate() != TableConstraint.Action.NO_ACTION) text.append(" ON UPDATE ").append(action(key.onUpdate()));
    if (key.onDelete() != TableConstraint.Action.NO_ACTION) text.append(" ON DELETE ").append(action(key.onDelete()));
    if (key.timing() != TableConstraint.Timing.NOT_DEFERRABLE) text.append(" DEFERRABLE");
    if (key.timing() == TableConstraint.Timing.INITIALLY_DEFERRED) text.append(" INITIALLY DEFERRED");
    return text.append(key.validated() ? "" : " NOT VALID").toString();
  }

  static String action(TableConstraint.Action action) { return action.name().replace('_', ' '); }

  private static String names(TableDefinition table, List<Integer> columns) {
    return table.namesOf(columns).stream().map(Keywords::quotedIfNeeded).collect(Collectors.joining(", ", "(", ")"));
  }
}
