package io.vertikv.sql.ddl;

import io.vertikv.sql.analysis.StatementAnalyzer;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.text.DataStatements;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.ResultColumn;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** CREATE VIEW, and what it shares with CREATE TABLE AS. */
final class ViewStatements {
  private static final Set<String> OF_QUERIES = Set.of("select", "with", "values", "table");

  private ViewStatements() {}

  static void create(CatalogChange change, TokenReader in, Persistence persistence, boolean replaces) {
    boolean ifNotExists = in.skip("if", "not", "exists");
    List<String> name = in.nameParts();
    List<String> columns = in.peek().isGroup() ? in.names() : List.of();
    if (in.has("with")) throw SqlError.unsupported("an option of a view");
    in.expect("as");
    List<SqlToken> query = in.rest();
    if (Tokens.has(query, query.size() - 2, "check", "option")) throw SqlError.unsupported("WITH CHECK OPTION");
    if (query(query).changes()) throw SqlError.unsupported("a view that changes rows");
    boolean readsTemporary = persistence == Persistence.DEFAULT && readsTemporary(change.scope(), query);
    if (readsTemporary)
      change.notice(SqlState.SUCCESSFUL_COMPLETION, "view \"" + name.getLast() + "\" will be a temporary view");
    String schema = ObjectNames.schemaFor(change, name, readsTemporary ? Persistence.TEMPORARY : persistence);
    boolean isNew = !replaces || change.catalog().oidOf(schema, name.getLast()) == 0;
    if (isNew && !ObjectNames.claim(change, schema, name.getLast(), ifNotExists)) return;
    long oid = isNew
        ? change.newOid(schema)
        : ObjectNames.find(change, "view", List.of(schema, name.getLast()), false);
    ViewDefinition view = define(change.scope(), oid, schema, name.getLast(), columns, query, false);
    if (isNew) change.create(view);
    else replace(change, view);
  }

  /** A relation that only a literal names does not count. */
  private static boolean readsTemporary(StatementScope scope, List<SqlToken> query) {
    return scope.catalog().hasTemporarySchema() && StatementAnalyzer.view(scope, query, false).uses().stream()
        .anyMatch(use -> SqlCatalog.isTemporary(use.oid()) && !use.written().getFirst().isEmpty());
  }

  static SqlStatement.Data query(List<SqlToken> tokens) {
    TokenReader in = new TokenReader(tokens);
    SchemaStatements.refuse(in, "execute");
    in.next(first -> first.isGroup() || first.isOneOf(OF_QUERIES));
    SqlStatement.Data query = DataStatements.parse(tokens);
    if (!query.verb().equals("SELECT")) throw SqlState.SYNTAX_ERROR.error("syntax error: a query must follow AS");
    if (query.parameters() > 0) throw SqlError.unsupported("a parameter in a definition");
    return query;
  }

  static ViewDefinition define(StatementScope scope, long oid, String schema, String name, List<String> columns,
      List<SqlToken> query, boolean stored) {
    StatementAnalyzer.View analysed = StatementAnalyzer.view(scope, query, stored);
    String text = analysed.readsZone() && !stored
        ? ViewDefinition.inZone(Tokens.sql(query), scope.zone())
        : Tokens.sql(query);
    return new ViewDefinition(oid, schema, name, columns(analysed.columns(), columns), text,
        List.copyOf(analysed.uses()));
  }

  /** @param names of the first ones */
  static List<ColumnDefinition> columns(List<ResultColumn> results, List<String> names) {
    if (names.size() > results.size()) throw SqlState.SYNTAX_ERROR.error("too many column names were specified");
    Map<String, ColumnDefinition> columns = new LinkedHashMap<>();
    for (ResultColumn result : results) {
      String name = columns.size() < names.size() ? names.get(columns.size()) : result.name();
      if (result.type().element().category() == 'P')
        throw SqlError.unsupported("a column of type " + result.type().sqlName());
      if (columns.put(name,
          ColumnDefinition.of(columns.size() + 1, name,
              result.type().is(PgType.UNKNOWN) ? PgType.TEXT.single() : result.type())) != null)
        throw SqlState.DUPLICATE_COLUMN.error("column \"" + name + "\" specified more than once");
    }
    return List.copyOf(columns.values());
  }

  private static void replace(CatalogChange change, ViewDefinition view) {
    change.requireOwner(view.oid());
    List<ColumnDefinition> old = change.catalog().relation(view.oid()).columns();
    if (view.columns().size() < old.size())
      throw SqlState.INVALID_TABLE_DEFINITION.error("cannot drop columns from view");
    for (ColumnDefinition column : old) {
      if (!view.columns().contains(column))
        throw SqlState.INVALID_TABLE_DEFINITION
            .error("cannot change name or data type of view column \"" + column.name() + "\"");
    }
    if (reads(change.catalog(), view, view.oid(), new HashSet<>()))
      throw SqlError.unsupported("a view that reads itself");
    change.put(view);
    // A view reads with its owner's rights, which another user's query must not get.
    if (!change.scope().rights().mayGrant(view.oid()))
      change.alterTraits(view.oid(), traits -> traits.withOwner(change.scope().context().user()));
  }

  private static boolean reads(SqlCatalog catalog, ViewDefinition view, long oid, Set<Long> seen) {
    return view.uses().stream().anyMatch(use -> use.oid() == oid
        || (seen.add(use.oid()) && catalog.relation(use.oid()) instanceof ViewDefinition inner
            && reads(catalog, inner, oid, seen)));
  }
}
