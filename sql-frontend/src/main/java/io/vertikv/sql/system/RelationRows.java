package io.vertikv.sql.system;

import io.vertikv.sql.runtime.UserRights;
import io.vertikv.sql.schema.ColumnDefinition;
import io.vertikv.sql.schema.Privilege;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TableConstraint;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.store.StoredCounters;
import io.vertikv.sql.table.Sequences;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/** The tables of pg_catalog on schemas, relations and columns. */
final class RelationRows {
  private static final long HEAP = 2;
  /** PostgreSQL's system columns from number -1 downward, with the OIDs of their types. */
  private static final List<NamedOid> SYSTEM_COLUMNS = List.of(new NamedOid(27, "ctid"), new NamedOid(28, "xmin"),
      new NamedOid(29, "cmin"),
      new NamedOid(28, "xmax"), new NamedOid(29, "cmax"), new NamedOid(26, "tableoid"));

  /** A default or the expression of a generated column. */
  record ColumnDefault(long oid, TableDefinition table, ColumnDefinition column) {}

  private RelationRows() {}

  static Map<String, Consumer<SystemRows>> sources() {
    return Map.of("pg_namespace", RelationRows::schemas, "pg_class", RelationRows::classes, "pg_attribute",
        RelationRows::attributes,
        "pg_attrdef", RelationRows::defaults, "pg_sequence", RelationRows::sequences, "pg_sequences",
        RelationRows::sequenceStates,
        "pg_tables", RelationRows::tables, "pg_views", RelationRows::views, "pg_rewrite", RelationRows::rules);
  }

  private static void schemas(SystemRows rows) {
    SqlCatalog catalog = rows.catalog();
    for (SchemaDefinition schema : RelationNames.schemas(catalog))
      rows.add("oid nspname nspowner nspacl", schema.oid(), schema.name(), RoleRows.ownerOid(catalog, schema.oid()),
          AccessLists.of(catalog, schema.oid()));
  }

  private static void classes(SystemRows rows) {
    SqlCatalog catalog = rows.catalog();
    for (Relation relation : RelationNames.all(catalog)) {
      long oid = relation.oid();
      String kind = RelationNames.kind(relation);
      rows.add("oid relname relnamespace relkind", oid, relation.name(),
          RelationNames.schemaOid(catalog, relation.schema()), kind);
      if (relation.isTemporary()) rows.set("relpersistence", "t");
      rows.set("reltype relowner relacl relnatts", TypeRows.rowType(relation), RoleRows.ownerOid(catalog, oid),
          AccessLists.of(catalog, oid), width(relation));
      rows.set("relhasrules relfilenode relam", kind.equals("v"), kind.equals("v") ? 0 : oid,
          relation instanceof ListedIndex index ? index.method() : kind.equals("r") ? HEAP : 0);
      if (relation instanceof TableDefinition table)
        rows.set("relreplident relhasindex relchecks relhastriggers", "d", !table.visibleIndexes().isEmpty(),
            table.constraints(TableConstraint.Check.class).size(), hasTriggers(catalog, table));
    }
  }

  /** Clients ask for foreign keys only if a table has triggers, which is how PostgreSQL checks them. */
  private static boolean hasTriggers(SqlCatalog catalog, TableDefinition table) {
    return !table.foreignKeys().isEmpty() || !catalog.referrers(table.oid()).isEmpty();
  }

  /** With the dropped columns. */
  private static int width(Relation relation) {
    return relation instanceof TableDefinition table ? table.layout().missing().size() - 1 : relation.columns().size();
  }

  private static void attributes(SystemRows rows) {
    Map<Long, TypeRows.Storage> known = new HashMap<>();
    LongConsumer setType = oid -> {
      TypeRows.Storage type = known.computeIfAbsent(oid, TypeRows::storage);
      rows.set("atttypid attlen attbyval attalign attstorage attcollation", oid, type.length(), type.byValue(),
          type.alignment(), type.strategy(), type.collation());
    };
    for (Relation relation : RelationNames.all(rows.catalog())) {
      for (int i = relation instanceof TableDefinition ? SYSTEM_COLUMNS.size() : 0; i > 0; i--) {
        rows.add("attrelid attnum attname attnotnull attstattarget", relation.oid(), -i,
            SYSTEM_COLUMNS.get(i - 1).name(), true, 0);
        setType.accept(SYSTEM_COLUMNS.get(i - 1).oid());
      }
      ColumnDefinition[] byNumber = new ColumnDefinition[width(relation) + 1];
      for (ColumnDefinition column : relation.columns()) byNumber[column.number()] = column;
      for (int number = 1; number < byNumber.length; number++) {
        rows.add("attrelid attnum", relation.oid(), number);
        if (byNumber[number] == null) {
          rows.set("attname attisdropped attstattarget attalign attstorage",
              "........pg.dropped." + number + "........", true, 0, "i", "p");
        } else {
          boolean isHash = relation instanceof ListedIndex index && index.method() == ListedIndex.HASH;
          ColumnDefinition column = isHash ? byNumber[number].withType(PgType.INT4.single()) : byNumber[number];
          attribute(rows, column);
          setType.accept(column.type().oid());
          if (isHash) rows.set("attcollation", TypeRows.storage(byNumber[number].type().oid()).collation());
          // Only a declaration gives dimensions, and a view's columns have none.
          if (column.type().array() && !(relation instanceof ViewDefinition)) rows.set("attndims", 1);
        }
      }
    }
  }

  private static void attribute(SystemRows rows, ColumnDefinition column) {
    rows.set("attname atttypmod attnotnull atthasdef", column.name(), Math.max(-1, column.type().modifier()),
        column.notNull(), column.expression() != null);
    if (column.isGenerated()) rows.set("attgenerated", "s");
    if (column.isIdentity())
      rows.set("attidentity", column.generation() == ColumnDefinition.Generation.IDENTITY_ALWAYS ? "a" : "d");
  }

  static List<ColumnDefault> defaultsOf(SqlCatalog catalog) {
    List<ColumnDefault> all = new ArrayList<>();
    for (TableDefinition table : catalog.all(TableDefinition.class))
      for (ColumnDefinition column : table.columns())
        if (column.expression() != null) all.add(new ColumnDefault(DerivedOid.DEFAULT.of(all.size()), table, column));
    return all;
  }

  private static void defaults(SystemRows rows) {
    for (ColumnDefault each : defaultsOf(rows.catalog()))
      rows.add("oid adrelid adnum adbin", each.oid, each.table.oid(), each.column.number(), each.column.expression());
  }

  private static void sequences(SystemRows rows) {
    for (SequenceDefinition sequence : rows.catalog().all(SequenceDefinition.class)) {
      rows.add("seqrelid seqtypid seqcache", sequence.oid(), sequence.type().oid(), sequence.cache());
      rows.set("seqstart seqincrement seqmin seqmax seqcycle", options(sequence));
    }
  }

  /** The start, the step, the minimum, the maximum, and whether it cycles. */
  static Object[] options(SequenceDefinition sequence) {
    StoredCounters.Counter counter = sequence.counter();
    return new Object[]{counter.start(), counter.step(), counter.min(), counter.max(), counter.cycles()};
  }

  private static void sequenceStates(SystemRows rows) {
    UserRights rights = rows.scope().rights();
    for (SequenceDefinition sequence : rows.catalog().all(SequenceDefinition.class)) {
      rows.add("schemaname sequencename sequenceowner", sequence.schema(), sequence.name(),
          RoleRows.owner(rows.catalog(), sequence.oid()));
      rows.set("data_type cache_size", OidNames.TYPE.value(rows.scope(), sequence.type().oid()), sequence.cache());
      rows.set("start_value increment_by min_value max_value cycle", options(sequence));
      if (rights.has(Privilege.SELECT, sequence.oid()) || rights.has(Privilege.USAGE, sequence.oid()))
        rows.set("last_value", Sequences.lastValue(rows.scope(), sequence));
    }
  }

  private static void tables(SystemRows rows) {
    for (Relation relation : RelationNames.all(rows.catalog())) {
      if (!RelationNames.kind(relation).equals("r")) continue;
      rows.add("schemaname tablename tableowner", relation.schema(), relation.name(),
          RoleRows.owner(rows.catalog(), relation.oid()));
      if (relation instanceof TableDefinition table)
        rows.set("hasindexes hastriggers", !table.visibleIndexes().isEmpty(), hasTriggers(rows.catalog(), table));
    }
  }

  private static void views(SystemRows rows) {
    for (ViewDefinition view : rows.catalog().all(ViewDefinition.class))
      rows.add("schemaname viewname viewowner definition", view.schema(), view.name(),
          RoleRows.owner(rows.catalog(), view.oid()), ObjectTexts.view(rows.scope(), view, false));
  }

  private static void rules(SystemRows rows) {
    for (ViewDefinition view : rows.catalog().all(ViewDefinition.class))
      rows.add("oid ev_class", DerivedOid.RULE.of(view.oid()), view.oid());
  }
}
