package io.vertikv.sql.ddl;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.execution.Statements;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.OnCommit;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.table.ExistingRows;
import io.vertikv.sql.table.TableLoad;
import io.vertikv.sql.text.DataStatements;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** CREATE TABLE and TRUNCATE. */
final class TableStatements {
  private static final Set<String> LIKE_OPTIONS = Set.of("comments", "compression", "constraints", "defaults",
      "generated", "identity", "indexes", "statistics", "storage");
  private static final BoundParameters NO_PARAMETERS = BoundParameters.of(List.of(), List.of());

  /** @param table has no columns yet @param onCommit null if the statement has no ON COMMIT */
  private record NewTable(TableDefinition table, OnCommit onCommit) {
    /** Adds the table to the catalog. */
    TableElements create(CatalogChange change) {
      change.create(table);
      if (onCommit != null) change.alterTraits(table.oid(), traits -> traits.withOnCommit(onCommit));
      return new TableElements(change, table.oid());
    }
  }

  private TableStatements() {}

  /** Returns the tag. */
  static String create(CatalogChange change, Statements statements, TokenReader outer, Persistence persistence) {
    boolean ifNotExists = outer.skip("if", "not", "exists");
    List<String> name = outer.nameParts();
    TokenReader in = new TokenReader(outer.until("as"));
    List<SqlToken> query = outer.skip("as") ? outer.rest() : null;
    SchemaStatements.refuse(in, "of", "partition of");
    List<SqlToken> group = query == null || in.peek().isGroup() ? List.of(in.next(SqlToken::isGroup)) : List.of();
    OnCommit onCommit = options(in);
    String schema = ObjectNames.schemaFor(change, name, persistence);
    if (onCommit != null && !CatalogChange.isTemporary(schema))
      throw SqlState.INVALID_TABLE_DEFINITION.error("ON COMMIT can only be used on temporary tables");
    if (!ObjectNames.claim(change, schema, name.getLast(), ifNotExists))
      return query == null ? "CREATE TABLE" : "CREATE TABLE AS";
    TableDefinition table = new TableDefinition(change.newOid(schema), schema, name.getLast(), List.of(), List.of(),
        List.of(), TableLayout.empty(0));
    if (query != null) return createAs(change, statements, new NewTable(table, onCommit), group, query);
    define(change, new NewTable(table, onCommit), group);
    return "CREATE TABLE";
  }

  /** Returns what ON COMMIT says, or null. The other options have no effect. */
  private static OnCommit options(TokenReader in) {
    in.skip("using", "heap");
    in.skip("without", "oids");
    IndexStatements.skipStorage(in);
    OnCommit onCommit = in.skip("on", "commit") ? onCommit(in) : null;
    if (onCommit != null) IndexStatements.skipStorage(in);
    if (in.has("engine")) throw SqlError.forbidden("ENGINE");
    SchemaStatements.refuse(in, "inherits", "partition by", "using");
    in.expectEnd();
    return onCommit;
  }

  private static OnCommit onCommit(TokenReader in) {
    if (in.skip("drop")) return OnCommit.DROP;
    if (in.skip("delete", "rows")) return OnCommit.DELETE_ROWS;
    in.expect("preserve", "rows");
    return OnCommit.PRESERVE_ROWS;
  }

  private static void define(CatalogChange change, NewTable created, List<SqlToken> group) {
    TableElements elements = created.create(change);
    elements.readAll(new TokenReader(group));
    elements.finish(TableElements.Phase.FOREIGN_KEYS);
  }

  private static String createAs(CatalogChange change, Statements statements, NewTable created,
      List<SqlToken> group, List<SqlToken> rest) {
    StatementScope scope = change.scope();
    boolean empty = Tokens.has(rest, rest.size() - 3, "with", "no", "data");
    List<SqlToken> tokens = rest.subList(0,
        rest.size() - (empty ? 3 : Tokens.has(rest, rest.size() - 2, "with", "data") ? 2 : 0));
    SqlStatement.Data query = ViewStatements.query(tokens);
    // H2 allows whole definitions of columns here.
    if (!group.isEmpty() && Tokens.at(group.getFirst().inner(), 1).isName()) {
      define(change, created, group);
      change.settle();
      TableDefinition table = created.table;
      List<SqlToken> name = SqlLexer.tokens(Tokens.quoted(table.schema()) + "." + Tokens.quoted(table.name()));
      if (!empty)
        statements.run(scope, DataStatements.parse(Tokens.template("insert into $1 $2", name, tokens)), NO_PARAMETERS);
      return "CREATE TABLE";
    }
    Statements.Outcome outcome = empty ? null : statements.run(scope, query, NO_PARAMETERS);
    List<ResultColumn> columns = empty
        ? statements.describe(scope, query, Preparation.withoutTypes()).columns()
        : outcome.columns();
    TableElements elements = created.create(change);
    for (ColumnDefinition column : ViewStatements.columns(columns,
        group.isEmpty() ? List.of() : new TokenReader(group).names()))
      elements.addColumn(column.name(), column.type());
    change.settle();
    return empty ? "CREATE TABLE AS" : "SELECT " + TableLoad.fill(scope, elements.table(), outcome.rows());
  }

  /** Reads what follows LIKE. */
  static void like(TableElements elements, TokenReader in) {
    CatalogChange change = elements.change();
    // The new table must not hide its source, as in CREATE TEMP TABLE t (LIKE t).
    SqlCatalog withNewTable = change.catalog();
    change.scope().use(change.old());
    Relation source = change.scope().existingRelation(in.nameParts());
    change.scope().use(withNewTable);
    change.scope().require(Privilege.SELECT, source, null);
    Set<String> included = new HashSet<>();
    while (in.has("including") || in.has("excluding")) {
      boolean includes = in.next().is("including");
      Set<String> options = in.skip("all") ? LIKE_OPTIONS : Set.of(in.next(word -> word.isOneOf(LIKE_OPTIONS)).text());
      if (includes) included.addAll(options);
      else included.removeAll(options);
    }
    for (ColumnDefinition column : source.columns()) {
      ColumnDefinition copy = elements.addColumn(column.name(), column.type()).withNotNull(column.notNull());
      if (included.contains(column.isIdentity() ? "identity" : column.isGenerated() ? "generated" : "defaults")) {
        long sequence = column.isIdentity()
            ? SequenceStatements.createFor(change, elements.table(), copy,
                SequenceOptions.like(change.catalog().sequence(column.sequence()))).oid()
            : 0;
        copy = copy.withGeneration(column.generation(), sequence).withExpression(column.expression());
      }
      change.put(elements.table().with(copy));
      if (included.contains("comments"))
        comment(elements, copy.number(), change.catalog().comment(source.oid(), column.number()));
    }
    if (source instanceof TableDefinition table)
      elements.later(TableElements.Phase.UNIQUE_KEYS, () -> copyParts(elements, table, included));
  }

  private static void comment(TableElements elements, long subject, String text) {
    elements.change().alterTraits(elements.table().oid(), traits -> traits.withComment(subject, text));
  }

  private static void copyParts(TableElements elements, TableDefinition source, Set<String> included) {
    CatalogChange change = elements.change();
    for (TableConstraint.Check check : included.contains("constraints")
        ? source.constraints(TableConstraint.Check.class)
        : List.<TableConstraint.Check>of()) {
      elements.addCheck(check.name(),
          RowExpression.of(change.scope(), elements.table(), check.expression(), PgType.BOOL.single()), true);
      if (included.contains("comments"))
        comment(elements, elements.table().constraints().getLast().oid(), change.catalog().comment(check.oid(), 0));
    }
    if (!included.contains("indexes")) return;
    for (IndexDefinition index : source.visibleIndexes()) {
      TableDefinition table = elements.table();
      IndexLayout layout = IndexStatements.layout(table,
          index.isPrimary() ? IndexLayout.Kind.PRIMARY : index.layout().kind(), index.layout().parts().stream()
              .map(part -> new IndexStatements.Part(source.column(part.field()).name(), "", part.descending(),
                  part.nullsLast()))
              .toList());
      if (source.keyOf(index) != null) elements.addKey(null, layout);
      else {
        change.put(table.with(new IndexDefinition(change.newOid(table.schema()),
            ObjectNames.forRelation(change.catalog(), table, source.namesOf(index.columns()), "idx"), layout, false,
            index.method(), index.operatorClasses())));
      }
      if (included.contains("comments"))
        comment(elements, elements.table().indexes().getLast().oid(), change.catalog().comment(index.oid(), 0));
    }
  }

  /** The tables get new ids, and the old keys become garbage. */
  static void truncate(CatalogChange change, TokenReader in) {
    in.skip("table");
    List<Long> tables = new ArrayList<>(in.list(_ -> ObjectNames.find(change, "table", nameWithOnly(in), false)));
    boolean restarts = !in.skip("continue", "identity") && in.skip("restart", "identity");
    boolean cascades = Drops.cascades(in);
    for (int i = 0; i < tables.size(); i++) {
      TableDefinition table = change.table(tables.get(i));
      change.scope().require(Privilege.TRUNCATE, table, null);
      ExistingRows.requireNoDeferredChecks(change.scope(), table, "TRUNCATE");
      for (SqlCatalog.Referrer child : change.catalog().referrers(table.oid())) {
        if (tables.contains(child.table().oid())) continue;
        if (!cascades) {
          throw SqlState.FEATURE_NOT_SUPPORTED
              .error("cannot truncate a table referenced in a foreign key constraint\nTable \"" + child.table().name()
                  + "\" references \"" + table.name() + "\".");
        }
        change.notice(SqlState.SUCCESSFUL_COMPLETION, "truncate cascades to table \"" + child.table().name() + "\"");
        tables.add(child.table().oid());
      }
      change.work(table.oid()).discardRows();
      if (!restarts) continue;
      for (SequenceDefinition sequence : change.catalog().sequencesOf(table.oid())) {
        change.requireOwner(sequence.oid());
        change.put(SequenceStatements.withNewCounter(change, sequence));
      }
    }
  }

  /** No table has descendants, so ONLY and the star mean nothing. */
  static List<String> nameWithOnly(TokenReader in) {
    in.skip("only");
    List<String> name = in.nameParts();
    in.skip("*");
    return name;
  }
}
