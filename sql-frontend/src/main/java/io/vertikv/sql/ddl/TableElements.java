package io.vertikv.sql.ddl;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.store.IndexLayout;
import io.vertikv.sql.table.StoredFields;
import io.vertikv.sql.text.OperatorParser;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.TokenReader;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Adds the columns and constraints of one statement to a table. Each may name those that are written after it, so they are added in phases. */
final class TableElements {
  private static final int COLUMNS_MAX = 1_600;
  private static final Set<String> OF_CONSTRAINTS = Set.of("constraint", "primary", "unique", "check", "foreign");
  private static final Set<String> SYSTEM_COLUMNS = Set.of("ctid", "xmin", "xmax", "cmin", "cmax", "tableoid");

  enum Phase { DEFAULTS, CHECKS, PRIMARY_KEY, UNIQUE_KEYS, FOREIGN_KEYS }

  private record Attributes(TableConstraint.Timing timing, boolean validated) {}

  private final CatalogChange change;
  private final long oid;
  private final Map<Phase, List<Runnable>> steps = new EnumMap<>(Phase.class);
  /** The OIDs of the indexes of keys that have no name in the statement. */
  private final Set<Long> unnamed = new HashSet<>();

  TableElements(CatalogChange change, long oid) {
    this.change = change;
    this.oid = oid;
  }

  CatalogChange change() { return change; }

  TableDefinition table() { return change.table(oid); }

  boolean isNewTable() { return change.old().table(oid) == null; }

  void later(Phase phase, Runnable step) { steps.computeIfAbsent(phase, _ -> new ArrayList<>()).add(step); }

  /** Takes the steps of all phases up to this one. */
  void finish(Phase last) {
    for (Phase phase : EnumSet.range(Phase.DEFAULTS, last))
      if (steps.containsKey(phase)) steps.remove(phase).forEach(Runnable::run);
  }

  static boolean isConstraint(TokenReader in) {
    return in.peek().isOneOf(OF_CONSTRAINTS) || in.has("exclude", "using")
        || (in.has("exclude") && in.peek(1).isGroup());
  }

  /** The columns and constraints within the parentheses that come next. */
  void readAll(TokenReader outer) {
    TokenReader in = new TokenReader(outer.next(SqlToken::isGroup).inner());
    if (in.atEnd()) return;
    do
      read(in);
    while (in.skip(","));
    in.expectEnd();
  }

  void read(TokenReader in) {
    if (isNewTable() && in.skip("like")) TableStatements.like(this, in);
    else if (!isConstraint(in)) ColumnClause.read(this, in);
    else if (!in.skip("constraint")) constraint(in, null, null);
    else if (in.skip("if", "not", "exists") && table().constraint(in.peek().text()) != null) in.until(",");
    else constraint(in, in.nameParts().getLast(), null);
  }

  ColumnDefinition addColumn(String name, ColumnType type) {
    TableDefinition table = table();
    StoredFields.requireStorable(type);
    // The column of a temporary table outlasts a type that another session drops.
    if (type.user() != null && change.catalog().type(type.user().oid()) == null)
      throw SqlState.UNDEFINED_OBJECT.error("type \"" + type.sqlName() + "\" does not exist");
    requireFreeColumn(table, name);
    List<Object> missing = new ArrayList<>(table.layout().missing());
    if (missing.size() > COLUMNS_MAX)
      throw SqlState.TOO_MANY_COLUMNS.error("tables can have at most " + COLUMNS_MAX + " columns");
    ColumnDefinition column = ColumnDefinition.of(missing.size(), name, type);
    missing.add(null);
    change.put(table.withColumns(Stream.concat(table.columns().stream(), Stream.of(column)).toList(), missing));
    return column;
  }

  static void requireFreeColumn(Relation relation, String name) {
    if (relation.positionOf(name) >= 0 || (relation instanceof TableDefinition && SYSTEM_COLUMNS.contains(name)))
      throw SqlState.DUPLICATE_COLUMN.error(CatalogChange.describe("column", name, relation) + " already exists");
  }

  static String freeConstraint(TableDefinition table, String name) {
    if (table.constraint(name) == null) return name;
    throw SqlState.DUPLICATE_OBJECT
        .error("constraint \"" + name + "\" for relation \"" + table.name() + "\" already exists");
  }

  /** @param name null if it is to be chosen @param column null for a constraint of the table */
  void constraint(TokenReader in, String name, String column) {
    if (in.has("exclude")) throw SqlError.unsupported("EXCLUDE");
    if (in.skip("check")) {
      SqlExpr condition = in.peek().isGroup() ? in.inside(OperatorParser::expression) : OperatorParser.expression(in);
      boolean validated = immediate(in).validated;
      later(Phase.CHECKS,
          () -> addCheck(name, RowExpression.of(change.scope(), table(), condition, PgType.BOOL.single()), validated));
    } else if (in.skip("primary", "key")) key(in, name, column, IndexLayout.Kind.PRIMARY);
    else if (in.skip("unique")) key(in, name, column, IndexStatements.nulls(in, IndexLayout.Kind.UNIQUE));
    else {
      if (column == null) in.expect("foreign", "key");
      ForeignKeyClause clause = ForeignKeyClause.read(column == null ? in.names() : List.of(column), in);
      Attributes attributes = attributes(in);
      later(Phase.FOREIGN_KEYS, () -> add(clause.define(change, table(), nameOf(name, clause.columns(), "fkey"),
          attributes.timing, attributes.validated)));
    }
  }

  private Attributes attributes(TokenReader in) {
    boolean notValid = in.skip("not", "valid");
    TableConstraint.Timing timing = ForeignKeyClause.timing(in);
    SchemaStatements.refuse(in, "no inherit", "nocheck");
    return new Attributes(timing, !(notValid || in.skip("not", "valid")) || isNewTable());
  }

  private Attributes immediate(TokenReader in) {
    Attributes attributes = attributes(in);
    if (attributes.timing != TableConstraint.Timing.NOT_DEFERRABLE)
      throw SqlError.unsupported("a deferrable constraint other than a foreign key");
    return attributes;
  }

  private String nameOf(String given, List<String> columns, String suffix) {
    return given == null
        ? ObjectNames.forConstraint(change.catalog(), table(), columns, suffix)
        : freeConstraint(table(), given);
  }

  private void add(TableConstraint constraint) {
    change.put(table().with(constraint));
    change.work(oid).check(constraint.oid());
  }

  void addCheck(String name, RowExpression condition, boolean validated) {
    List<String> used = condition.columns().stream().map(position -> table().columns().get(position).name()).toList();
    add(new TableConstraint.Check(change.newOid(table().schema()),
        nameOf(name, used.size() == 1 ? used : List.of(), "check"),
        StoredExpressions.text(change.catalog(), table(), condition), validated));
  }

  private void key(TokenReader in, String name, String column, IndexLayout.Kind kind) {
    Phase phase = kind == IndexLayout.Kind.PRIMARY ? Phase.PRIMARY_KEY : Phase.UNIQUE_KEYS;
    in.skip("hash");
    if (column == null && in.skip("using", "index")) {
      String index = in.name();
      later(phase, () -> adopt(name == null ? index : name,
          ObjectNames.find(change, "index", List.of(table().schema(), index), false), kind));
    } else {
      List<IndexStatements.Part> parts = column == null
          ? IndexStatements.parts(in)
          : List.of(new IndexStatements.Part(column, "", false, true));
      IndexStatements.skipStorage(in);
      later(phase, () -> addKey(name, IndexStatements.layout(table(), kind, parts)));
    }
    if (!immediate(in).validated) throw SqlError.unsupported("NOT VALID on a primary key or a unique constraint");
  }

  /** @param name null if it is to be chosen */
  void addKey(String name, IndexLayout layout) {
    List<String> columns = table().namesOf(layout.parts().stream().map(IndexLayout.Part::field).toList());
    if (Set.copyOf(columns).size() < columns.size())
      throw SqlState.DUPLICATE_COLUMN.error("a column appears twice in a primary key or unique constraint");
    boolean primary = layout.kind() == IndexLayout.Kind.PRIMARY;
    for (IndexDefinition same : table().indexes()) {
      // CREATE TABLE makes one key of those that say the same.
      if (primary || !isNewTable() || !same.layout().parts().equals(layout.parts())
          || layout.kind() != (same.isPrimary() ? IndexLayout.Kind.UNIQUE : same.layout().kind()))
        continue;
      if (name != null && unnamed.remove(same.oid()) && !name.equals(same.name()))
        Renames.index(change, same.oid(), name);
      return;
    }
    IndexDefinition index = new IndexDefinition(change.newOid(table().schema()),
        name != null
            ? name
            : ObjectNames.forRelation(change.catalog(), table(), primary ? List.of() : columns,
                primary ? "pkey" : "key"),
        layout);
    if (name == null) unnamed.add(index.oid());
    addKey(index);
  }

  private void addKey(IndexDefinition index) {
    TableDefinition table = table();
    if (index.isPrimary()) {
      if (table.primaryKey() != null)
        throw SqlState.INVALID_TABLE_DEFINITION
            .error("multiple primary keys for table \"" + table.name() + "\" are not allowed");
      for (int number : index.columns()) table = table.with(table.column(number).withNotNull(true));
    }
    if (change.catalog().oidOf(table.schema(), index.name()) != index.oid())
      ObjectNames.claim(change, table.schema(), index.name(), false);
    change.put(table.with(index)
        .with(
            new TableConstraint.Key(change.newOid(table.schema()), freeConstraint(table, index.name()), index.oid())));
  }

  private void adopt(String name, long indexOid, IndexLayout.Kind kind) {
    IndexDefinition index = table().index(indexOid);
    if (index == null || table().keyOf(index) != null)
      throw SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error("the index belongs to another table or to a constraint");
    if (!index.isUnique() || index.layout().parts().stream().anyMatch(part -> part.descending() || !part.nullsLast()))
      throw SqlState.WRONG_OBJECT_TYPE.error("\"" + index.name() + "\" is not a unique index with the default order");
    addKey(index.named(name).withLayout(
        kind == IndexLayout.Kind.PRIMARY ? new IndexLayout(0, kind, index.layout().parts()) : index.layout()));
  }
}
