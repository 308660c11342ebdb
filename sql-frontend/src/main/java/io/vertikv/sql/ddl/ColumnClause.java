package io.vertikv.sql.ddl;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.UserTypes;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.table.Sequences;
import io.vertikv.sql.table.StoredFields;
import io.vertikv.sql.text.Keywords;
import io.vertikv.sql.text.OperatorParser;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.text.TypeNames;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

/** Reads the definition of a new column, and adds it to its table. */
final class ColumnClause {
  private static final Map<String, PgType> SERIALS = Map.of("smallserial", PgType.INT2, "serial2", PgType.INT2,
      "serial", PgType.INT4, "serial4", PgType.INT4,
      "bigserial", PgType.INT8, "serial8", PgType.INT8);
  private static final Set<String> COLLATIONS = Set.of("default", "C", "POSIX");

  private final TableElements elements;
  private final CatalogChange change;
  private ColumnDefinition column;
  private SqlExpr expression;
  private SqlExpr onUpdate;
  private boolean saysNull;

  private ColumnClause(TableElements elements, ColumnDefinition column) {
    this.elements = elements;
    this.column = column;
    change = elements.change();
  }

  static void read(TableElements elements, TokenReader in) {
    String name = in.next(Keywords::isPlainName).text();
    PgType serial = SERIALS.containsKey(in.peek().text()) ? SERIALS.get(in.name()) : null;
    ColumnClause clause = new ColumnClause(elements,
        elements.addColumn(name,
            serial == null ? UserTypes.resolved(elements.change().scope(), TypeNames.read(in)) : serial.single()));
    if (serial != null) clause.serial();
    while (!in.atEnd() && !in.has(",")) clause.option(in);
    if (clause.saysNull && clause.column.notNull())
      throw SqlState.SYNTAX_ERROR.error("conflicting NULL/NOT NULL declarations for column \"" + name + "\"");
    elements.change().put(elements.table().with(clause.column));
    elements.later(TableElements.Phase.DEFAULTS, clause::finish);
  }

  private void serial() {
    long sequence = SequenceStatements.createFor(change, elements.table(), column, SequenceOptions.none()).oid();
    column = column.withNotNull(true);
    expression = OperatorParser.expression(new TokenReader(SqlLexer.tokens("nextval('" + sequence + "'::regclass)")));
  }

  private void option(TokenReader in) {
    String name = in.skip("constraint") ? in.name() : null;
    SchemaStatements.refuse(in, "compression");
    if (optionOfH2(in)) return;
    if ((in.has("default") || in.has("generated") || in.has("as")) && (expression != null || column.isIdentity()))
      throw SqlState.SYNTAX_ERROR.error("multiple default values specified for column \"" + column.name() + "\"");
    if (in.skip("not", "null")) column = column.withNotNull(true);
    else if (in.skip("null")) saysNull = true;
    else if (in.has("collate")) skipCollation(in);
    else if (in.skip("default")) expression = OperatorParser.restricted(in);
    else if (!in.peek(3).is("identity") && (in.skip("generated", "always", "as") || in.skip("as"))) {
      column = column.withGeneration(ColumnDefinition.Generation.STORED, 0);
      expression = OperatorParser.restricted(in);
      in.skip("stored");
    } else if (in.skip("generated")) column = identity(change, elements.table(), column, in);
    else elements.constraint(in, name, column.name());
  }

  private boolean optionOfH2(TokenReader in) {
    TableDefinition table = elements.table();
    if (in.skip("comment"))
      change.alterTraits(table.oid(),
          traits -> traits.withComment(column.number(), in.next(SqlToken::isString).text()));
    else if (in.skip("on", "update")) onUpdate = OperatorParser.restricted(in);
    else if (in.skip("default", "on", "null"))
      column = column.withOptions(new ColumnDefinition.H2Options(null, true, column.options().invisible()));
    else if (in.skip("invisible"))
      column = column.withOptions(new ColumnDefinition.H2Options(null, column.options().defaultOnNull(), true));
    else if (in.skip("selectivity")) in.next();
    else return in.skip("visible") || place(elements, table.columns().size() - 1, in);
    return true;
  }

  /** Moves the columns from a position on, if H2's FIRST, BEFORE or AFTER comes next. */
  static boolean place(TableElements elements, int firstNew, TokenReader in) {
    if (!in.has("first") && !in.has("before") && !in.has("after")) return false;
    TableDefinition table = elements.table();
    List<ColumnDefinition> columns = new ArrayList<>(table.columns());
    int position = in.skip("first")
        ? 0
        : (in.next().is("after") ? 1 : 0) + columns.indexOf(CatalogChange.column(table, in.name()));
    Collections.rotate(columns.subList(Math.min(position, firstNew), columns.size()), columns.size() - firstNew);
    elements.change().put(table.withColumns(columns, table.layout().missing()));
    return true;
  }

  static void skipCollation(TokenReader in) {
    String name = in.skip("collate") ? in.nameParts().getLast() : "default";
    if (!COLLATIONS.contains(name)) throw SqlError.unsupported("the collation " + name);
  }

  static ColumnDefinition.Generation identityKind(TokenReader in) {
    if (in.skip("always")) return ColumnDefinition.Generation.IDENTITY_ALWAYS;
    in.expect("by", "default");
    return ColumnDefinition.Generation.IDENTITY_BY_DEFAULT;
  }

  /** Reads what follows GENERATED, and makes the sequence. */
  static ColumnDefinition identity(CatalogChange change, TableDefinition table, ColumnDefinition column,
      TokenReader in) {
    ColumnDefinition.Generation kind = identityKind(in);
    in.expect("as", "identity");
    SequenceOptions options = in.peek().isGroup() ? in.inside(SequenceOptions::new) : SequenceOptions.none();
    return column.withNotNull(true).withGeneration(kind,
        SequenceStatements.createFor(change, table, column, options).oid());
  }

  private void finish() {
    if ((onUpdate != null && column.generation() != ColumnDefinition.Generation.NONE)
        || (column.options().defaultOnNull()
            && (column.isGenerated() || column.generation() == ColumnDefinition.Generation.IDENTITY_ALWAYS)))
      throw SqlError.unsupported("ON UPDATE or DEFAULT ON NULL on this generated column");
    if (onUpdate != null)
      column = column.withOnUpdate(Objects.requireNonNullElse(
          StoredExpressions.assign(change.scope(), elements.table(), column, onUpdate).expression(), "NULL"));
    if (expression != null) column = StoredExpressions.assign(change.scope(), elements.table(), column, expression);
    change.put(elements.table().with(column));
    if (!elements.isNewTable()) fillOldRows(change.scope(), elements.table());
  }

  /** A value that is the same for all is stored once, in the layout. */
  private void fillOldRows(StatementScope scope, TableDefinition table) {
    RowWork work = change.work(table.oid());
    if (column.isIdentity())
      work.compute(column.number(), _ -> Sequences.next(scope, scope.catalog().sequence(column.sequence())));
    else if (column.isGenerated()) work.compute(column.number(), _ -> null);
    else if (column.expression() != null) {
      Function<Object[], Object> value = scope.engine().formula(scope, table, column.expression(), column.type());
      Object[] anyRow = new Object[table.columns().size()];
      if (RowExpression.of(scope, table, expression, column.type()).volatility() == SqlFunction.Volatility.VOLATILE)
        work.compute(column.number(), _ -> value.apply(anyRow));
      else {
        List<Object> missing = new ArrayList<>(table.layout().missing());
        missing.set(column.number(), StoredFields.field(scope, table, column.type(), value.apply(anyRow)));
        change.put(table.withColumns(table.columns(), missing));
      }
    }
  }
}
