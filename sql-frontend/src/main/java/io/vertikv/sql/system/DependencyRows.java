package io.vertikv.sql.system;

import io.vertikv.sql.analysis.RowExpression;
import io.vertikv.sql.analysis.ViewText;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.ExtensionDefinition;
import io.vertikv.sql.schema.IndexDefinition;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.TypeDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/** pg_depend, by which pg_dump orders its statements, and frameworks find the sequence of a column. */
final class DependencyRows {
  private static final String CLASS = "pg_class";
  private static final String CONSTRAINT = "pg_constraint";
  private static final String NORMAL = "n";
  private static final String AUTOMATIC = "a";
  private static final String INTERNAL = "i";

  /** An object that needs others. @param table the system table that lists it */
  private record Dependent(SystemRows rows, String table, long oid) {
    void needs(String otherTable, long other, String type) {
      rows.add("classid objid refclassid refobjid deptype", TableShapes.named(table).oid(), oid,
          TableShapes.named(otherTable).oid(), other, type);
    }

    /** The columns that an expression reads, and the relations and types that it names, such as the sequence of a default. */
    void needsNamed(TableDefinition owner, String expression, ColumnType type) {
      List<Integer> columns = ConstraintRows.usedColumns(rows.scope(), owner, expression, type);
      if (!columns.isEmpty()) needsColumns(owner.oid(), columns, NORMAL);
      for (long named : ObjectTexts.analyzed(() -> RowExpression.of(rows.scope(), owner, expression, type).relations(),
          Set.<Long>of()))
        needs(CLASS, named, NORMAL);
      for (ColumnType named : ObjectTexts.analyzed(
          () -> RowExpression.of(rows.scope(), owner, expression, type).types(),
          Set.<ColumnType>of()))
        needs("pg_type", named.oid(), NORMAL);
    }

    /** Without columns, the whole relation. */
    void needsColumns(long relation, Collection<Integer> columns, String type) {
      if (columns.isEmpty()) needs(CLASS, relation, type);
      for (int column : new TreeSet<>(columns)) {
        needs(CLASS, relation, type);
        rows.set("refobjsubid", column);
      }
    }
  }

  private DependencyRows() {}

  static Map<String, Consumer<SystemRows>> sources() { return Map.of("pg_depend", DependencyRows::all); }

  private static void all(SystemRows rows) {
    SqlCatalog catalog = rows.catalog();
    for (ExtensionDefinition extension : catalog.all(ExtensionDefinition.class))
      new Dependent(rows, "pg_extension", extension.oid()).needs("pg_namespace",
          RelationNames.schemaOid(catalog, extension.schema()), NORMAL);
    for (TypeDefinition type : catalog.all(TypeDefinition.class)) {
      new Dependent(rows, "pg_type", type.oid()).needs("pg_namespace", RelationNames.schemaOid(catalog, type.schema()),
          NORMAL);
      new Dependent(rows, "pg_type", DerivedOid.ARRAY_TYPE.of(type.oid())).needs("pg_type", type.oid(), INTERNAL);
    }
    for (Relation relation : catalog.all(Relation.class)) {
      Dependent self = new Dependent(rows, CLASS, relation.oid());
      self.needs("pg_namespace", RelationNames.schemaOid(catalog, relation.schema()), NORMAL);
      if (relation instanceof SequenceDefinition sequence && sequence.table() != 0)
        self.needsColumns(sequence.table(), List.of(sequence.column()),
            isOfIdentity(catalog, sequence) ? INTERNAL : AUTOMATIC);
      for (ColumnDefinition column : relation.columns()) {
        if (column.type().user() == null) continue;
        self.needs("pg_type", column.type().oid(), NORMAL);
        rows.set("objsubid", column.number());
      }
      if (relation instanceof TableDefinition table) ofTable(rows, table);
      if (relation instanceof ViewDefinition view) ofView(rows, view);
      long type = TypeRows.rowType(relation);
      if (type == 0) continue;
      new Dependent(rows, "pg_type", type).needs(CLASS, relation.oid(), INTERNAL);
      new Dependent(rows, "pg_type", DerivedOid.ARRAY_TYPE.of(relation.oid())).needs("pg_type", type, INTERNAL);
    }
    for (RelationRows.ColumnDefault each : RelationRows.defaultsOf(catalog))
      ofDefault(new Dependent(rows, "pg_attrdef", each.oid()), each.table(), each.column());
  }

  static boolean isOfIdentity(SqlCatalog catalog, SequenceDefinition sequence) {
    return sequence.table() != 0
        && catalog.table(sequence.table()).column(sequence.column()).sequence() == sequence.oid();
  }

  private static void ofDefault(Dependent self, TableDefinition table, ColumnDefinition column) {
    self.needsColumns(table.oid(), List.of(column.number()), column.isGenerated() ? INTERNAL : AUTOMATIC);
    self.needsNamed(table, column.expression(), column.type());
  }

  private static void ofTable(SystemRows rows, TableDefinition table) {
    for (IndexDefinition index : table.visibleIndexes()) {
      Dependent self = new Dependent(rows, CLASS, index.oid());
      TableConstraint.Key key = table.keyOf(index);
      if (key == null) self.needsColumns(table.oid(), index.columns(), AUTOMATIC);
      else self.needs(CONSTRAINT, key.oid(), INTERNAL);
    }
    for (TableConstraint constraint : table.constraints()) {
      Dependent self = new Dependent(rows, CONSTRAINT, constraint.oid());
      self.needsColumns(table.oid(), ConstraintRows.columns(rows.scope(), table, constraint), AUTOMATIC);
      if (constraint instanceof TableConstraint.Check check)
        self.needsNamed(table, check.expression(), PgType.BOOL.single());
      if (constraint instanceof TableConstraint.ForeignKey key) {
        self.needsColumns(key.parent(), key.parentColumns(), NORMAL);
        self.needs(CLASS, key.parentIndex(), NORMAL);
      }
    }
  }

  private static void ofView(SystemRows rows, ViewDefinition view) {
    Dependent rule = new Dependent(rows, "pg_rewrite", DerivedOid.RULE.of(view.oid()));
    for (String type : List.of(INTERNAL, NORMAL)) rule.needs(CLASS, view.oid(), type);
    view.uses().stream().map(ViewDefinition.Use::oid).distinct().filter(oid -> rows.catalog().type(oid) != null)
        .forEach(oid -> rule.needs("pg_type", oid, NORMAL));
    usedColumns(rows.catalog(), view).forEach((relation, columns) -> rule.needsColumns(relation, columns, NORMAL));
    for (TableDefinition table : ObjectTexts.analyzed(() -> ViewText.groupedByKey(rows.scope(), view),
        List.<TableDefinition>of()))
      rule.needs(CONSTRAINT, table.keyOf(table.primaryKey()).oid(), NORMAL);
  }

  /** Their numbers, by the OID of their relation. */
  static Map<Long, Set<Integer>> usedColumns(SqlCatalog catalog, ViewDefinition view) {
    Map<Long, Set<Integer>> used = new TreeMap<>();
    for (ViewDefinition.Use use : view.uses())
      if (use.oid() >= SqlCatalog.FIRST_OID && catalog.type(use.oid()) == null)
        used.computeIfAbsent(use.oid(), _ -> new TreeSet<>()).addAll(use.used());
    return used;
  }
}
