package io.vertikv.sql.ddl;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.CatalogObject;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.text.Keywords;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Defaults, checks and generations. They are stored as text, in which each relation and type has its schema. */
final class StoredExpressions {
  private StoredExpressions() {}

  static Stream<String> of(TableDefinition table) {
    return Stream.concat(
        table.columns().stream().flatMap(column -> Stream.of(column.expression(), column.options().onUpdate()))
            .filter(Objects::nonNull),
        table.constraints(TableConstraint.Check.class).stream().map(TableConstraint.Check::expression));
  }

  static List<String> columnNames(Relation relation) {
    return relation.columns().stream().map(ColumnDefinition::name).toList();
  }

  static String text(SqlCatalog catalog, TableDefinition table, RowExpression expression) {
    return expression.text(columnNames(table), oid -> {
      CatalogObject holder = catalog.holder(oid);
      if (holder == null) return Long.toString(oid);
      return Keywords.quotedIfNeeded(holder.schema()) + "."
          + Keywords.quotedIfNeeded(holder.oid() == oid ? holder.name() : catalog.index(oid).index().name());
    }, false);
  }

  /** The column with this default or generation. */
  static ColumnDefinition assign(StatementScope scope, TableDefinition table, ColumnDefinition column,
      SqlExpr written) {
    RowExpression expression = RowExpression.of(scope, table, written, column.type());
    if (!column.isGenerated() && !expression.columns().isEmpty())
      throw SqlState.FEATURE_NOT_SUPPORTED.error("cannot use column reference in DEFAULT expression");
    for (int position : expression.columns()) {
      if (table.columns().get(position).isGenerated())
        throw SqlState.INVALID_OBJECT_DEFINITION.error("cannot use generated column \""
            + table.columns().get(position).name() + "\" in column generation expression");
    }
    if (column.isGenerated() && expression.volatility() != SqlFunction.Volatility.IMMUTABLE)
      throw SqlState.INVALID_OBJECT_DEFINITION.error("generation expression is not immutable");
    String text = text(scope.catalog(), table, expression);
    boolean isNull = text.matches("NULL(::[a-z \\[\\]]++)?")
        || (column.type().user() != null && text.equals("NULL::" + column.type().declaration()));
    return column.withExpression(
        !column.isGenerated() && column.type().modifier() < 0 && isNull ? null : text);
  }

  /** @param text may be null */
  static boolean usesColumn(StatementScope scope, TableDefinition table, String text, ColumnType type, String column) {
    if (text == null
        || Tokens.count(SqlLexer.tokens(text), token -> token.isName() && token.text().equals(column)) == 0)
      return false;
    return analyse(scope, table, text, type).map(expression -> expression.columns().contains(table.positionOf(column)))
        .orElse(true);
  }

  /** @param text may be null */
  static boolean usesRelation(StatementScope scope, TableDefinition table, String text, ColumnType type,
      Relation relation) {
    // The search of the text spares the analysis of nearly all expressions.
    return text != null && (text.contains(relation.name()) || text.contains("''") || text.contains("\"\""))
        && analyse(scope, table, text, type).filter(expression -> expression.relations().contains(relation.oid()))
            .isPresent();
  }

  /** Empty for an expression of format 1 that has no meaning here. It must not keep its table from being mended. */
  static Optional<RowExpression> analyse(StatementScope scope, TableDefinition table, String text,
      ColumnType type) {
    try {
      return Optional.of(RowExpression.of(scope, table, text, type));
    } catch (SqlError unreadable) {
      scope.check();
      return Optional.empty();
    }
  }

  /** Analyses the chosen expressions of a table now. Each of the returned steps writes one with the names that hold by then. */
  static List<Runnable> rewriting(CatalogChange change, TableDefinition table, BiPredicate<String, ColumnType> chosen) {
    List<Runnable> steps = new ArrayList<>();
    for (ColumnDefinition column : table.columns()) {
      if (chosen.test(column.expression(), column.type()))
        steps.add(step(change, table, column.expression(), column.type(),
            (now, text) -> now.with(now.column(column.number()).withExpression(text))));
      if (chosen.test(column.options().onUpdate(), column.type()))
        steps.add(step(change, table, column.options().onUpdate(), column.type(),
            (now, text) -> now.with(now.column(column.number()).withOnUpdate(text))));
    }
    for (TableConstraint constraint : table.constraints()) {
      if (constraint instanceof TableConstraint.Check check && chosen.test(check.expression(), PgType.BOOL.single()))
        steps.add(step(change, table, check.expression(), PgType.BOOL.single(),
            (now, text) -> now.with(new TableConstraint.Check(check.oid(), check.name(), text, check.validated()))));
    }
    return steps;
  }

  private static Runnable step(CatalogChange change, TableDefinition table, String text, ColumnType type,
      BiFunction<TableDefinition, String, TableDefinition> with) {
    RowExpression expression = RowExpression.of(change.scope(), table, text, type);
    return () -> change
        .put(with.apply(change.table(table.oid()), text(change.catalog(), change.table(table.oid()), expression)));
  }
}
