package io.vertikv.sql.ddl;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.table.ExistingRows;
import io.vertikv.sql.table.StoredFields;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.type.ColumnType;
import java.util.List;
import java.util.Set;

/** CREATE INDEX, and the clauses that it shares with keys. */
final class IndexStatements {
  private static final int COLUMNS_MAX = 32;
  private static final Set<String> OF_ORDER = Set.of("asc", "desc", "nulls");
  private static final Set<String> OF_PATTERNS = Set.of("text_pattern_ops", "varchar_pattern_ops",
      "bpchar_pattern_ops");

  /** @param operatorClass empty for the default */
  record Part(String column, String operatorClass, boolean descending, boolean nullsLast) {}

  private IndexStatements() {}

  /** Reads what follows CREATE. H2 has NULLS DISTINCT and HASH before INDEX. */
  static void create(CatalogChange change, TokenReader in) {
    change.scope().transaction().tables().onlyAddsIndex(true);
    IndexLayout.Kind kind = nulls(in, in.skip("unique") ? IndexLayout.Kind.UNIQUE : IndexLayout.Kind.PLAIN);
    in.skip("hash");
    in.expect("index");
    in.skip("concurrently");
    boolean ifNotExists = in.skip("if", "not", "exists");
    String name = in.has("on") ? null : in.nameParts().getLast();
    in.expect("on");
    in.skip("only");
    TableDefinition table = ObjectNames.table(change, in.nameParts());
    change.requireOwner(table.oid());
    String method = in.skip("using") ? in.name() : "btree";
    if (!method.equals("btree") && !method.equals("hash")) throw SqlError.unsupported("the index method " + method);
    List<Part> parts = parts(in);
    kind = nulls(in, kind);
    skipStorage(in);
    if (in.has("where")) throw SqlError.unsupported("a partial index");
    if (method.equals("hash") && (kind != IndexLayout.Kind.PLAIN || parts.size() > 1))
      throw SqlError.unsupported("a hash index that is unique or has several columns");
    ExistingRows.requireNoDeferredChecks(change.scope(), table, "CREATE INDEX");
    IndexLayout layout = layout(table, kind, parts);
    if (name == null)
      name = ObjectNames.forRelation(change.catalog(), table, parts.stream().map(Part::column).toList(), "idx");
    if (ObjectNames.claim(change, table.schema(), name, ifNotExists))
      change.put(table.with(new IndexDefinition(change.newOid(table.schema()), name, layout, false, method,
          parts.stream().map(Part::operatorClass).toList())));
  }

  static IndexLayout.Kind nulls(TokenReader in, IndexLayout.Kind kind) {
    in.skip("nulls", "distinct");
    return in.skip("nulls", "not", "distinct") && kind == IndexLayout.Kind.UNIQUE
        ? IndexLayout.Kind.UNIQUE_WITH_NULLS
        : kind;
  }

  /** Passes what only tunes PostgreSQL's storage. */
  static void skipStorage(TokenReader in) {
    if (in.skip("with")) in.next(SqlToken::isGroup);
    in.skip("using", "index");
    in.skip("tablespace", "pg_default");
    SchemaStatements.refuse(in, "include", "tablespace");
  }

  static List<Part> parts(TokenReader in) { return in.inside(inner -> inner.list(IndexStatements::part)); }

  private static Part part(TokenReader in) {
    if (in.peek().isGroup() || in.peek(1).isGroup() || in.peek(1).is("."))
      throw SqlError.unsupported("an index on an expression");
    String column = in.name();
    ColumnClause.skipCollation(in);
    String operatorClass = in.peek().isName() && !in.peek().isOneOf(OF_ORDER) ? in.nameParts().getLast() : "";
    if (!operatorClass.isEmpty() && !OF_PATTERNS.contains(operatorClass))
      throw SqlError.unsupported("the operator class " + operatorClass);
    boolean descending = !in.skip("asc") && in.skip("desc");
    return new Part(column, operatorClass, descending,
        in.skip("nulls", "last") || (!in.skip("nulls", "first") && !descending));
  }

  /** It has no id yet. */
  static IndexLayout layout(TableDefinition table, IndexLayout.Kind kind, List<Part> parts) {
    if (parts.size() > COLUMNS_MAX)
      throw SqlState.TOO_MANY_COLUMNS.error("cannot use more than " + COLUMNS_MAX + " columns in an index");
    return new IndexLayout(0, kind, parts.stream().map(part -> {
      ColumnDefinition column = CatalogChange.column(table, part.column);
      requireIndexable(column.type(), part.operatorClass);
      return new IndexLayout.Part(column.number(), part.descending, part.nullsLast);
    }).toList());
  }

  static void requireIndexable(ColumnType type, String operatorClass) {
    StoredFields.requireIndexable(type);
    if (!operatorClass.isEmpty() && (type.array() || type.element().category() != 'S'))
      throw SqlState.DATATYPE_MISMATCH
          .error("operator class \"" + operatorClass + "\" does not accept data type " + type.sqlName());
  }
}
