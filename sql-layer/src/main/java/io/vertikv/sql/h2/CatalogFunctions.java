package io.vertikv.sql.h2;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.ColumnType;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.h2.constraint.Constraint;
import org.h2.engine.DbObject;
import org.h2.index.Index;
import org.h2.schema.SchemaObject;
import org.h2.table.Table;
import org.h2.table.TableView;
import org.h2.util.HasSQL;
import org.h2.value.Value;
import org.h2.value.ValueArray;

/** SQL functions on the session and on pg_catalog. H2 calls each public method under its name with underscores. */
public final class CatalogFunctions {
  private static final int MILLIS_PER_SECOND = 1_000;

  private CatalogFunctions() {}

  private static SqlContext context() { return StatementScope.current().context; }

  private static PgCatalog catalog() { return StatementScope.current().database.pgCatalog(); }

  public static String version() { return "PostgreSQL " + SessionSettings.VERSION + " (VertiKV)"; }

  public static String getpgusername() { return context().user(); }

  public static int pgBackendPid() { return context().processId(); }

  public static String pgSleep(double seconds) {
    context().waits().sleep((long) (seconds * MILLIS_PER_SECOND));
    return "";
  }

  public static String currentSetting(String name) { return name == null ? null : context().settings().get(name); }

  public static String setConfig(String name, String value, boolean local) {
    if (name != null) context().settings().set(name, value, local);
    return currentSetting(name);
  }

  public static String[] currentSchemas(boolean withImplicit) {
    Stream<String> named = context().settings().searchPath().stream().filter(catalog()::hasSchema);
    return (withImplicit ? Stream.concat(Stream.of(H2Database.PG_CATALOG), named) : named).toArray(String[]::new);
  }

  public static Integer arrayUpper(Value array, int dimension) {
    return dimension == 1 && array instanceof ValueArray list && list.getList().length > 0
        ? list.getList().length
        : null;
  }

  /** A table, view, index or sequence by its name or OID; null if there is none. */
  static DbObject relation(String name) {
    if (name == null) return null;
    if (name.matches("\\d{1,10}")) return catalog().object((int) Long.parseLong(name));
    List<String> parts = Tokens.nameParts(name);
    List<String> schemas = parts.size() > 1 ? List.of(parts.get(parts.size() - 2)) : context().settings().searchPath();
    return schemas.stream().map(schema -> catalog().relation(schema, parts.getLast())).filter(Objects::nonNull)
        .findFirst().orElse(null);
  }

  public static Integer toRegclass(String name) {
    if (name != null && name.matches("(pg_catalog\\.)?pg_class")) return PgCatalog.CLASS_OID;
    DbObject found = relation(name);
    return found == null ? null : catalog().oid(found);
  }

  /** A cast of a name to regclass. */
  public static Integer regclass(String name) {
    Integer oid = toRegclass(name);
    if (oid == null && name != null) throw SqlState.UNDEFINED_TABLE.error("relation \"" + name + "\" does not exist");
    return oid;
  }

  /** A cast of an OID to regclass. */
  public static String regclassName(int oid) {
    if (!(catalog().object(oid) instanceof SchemaObject object)) return "-";
    return pgTableIsVisible(oid) ? PgDefinitions.name(object) : object.getSQL(HasSQL.QUOTE_ONLY_WHEN_REQUIRED);
  }

  public static boolean pgTableIsVisible(int oid) {
    DbObject object = catalog().object(oid);
    return object != null && relation(Tokens.quoted(object.getName())) == object;
  }

  /** All types are in pg_catalog. */
  public static boolean pgTypeIsVisible(int oid) {
    return ColumnType.ofOid(oid) != null;
  }

  /** There are no temporary schemas. */
  public static boolean pgIsOtherTempSchema(Value... unused) { return false; }

  /** No table is a partition. */
  public static int pgPartitionAncestors(int oid) { return oid; }

  /** Every user owns everything. */
  public static String pgGetUserbyid(int oid) {
    return oid == PgCatalog.OWNER_OID ? context().user() : null;
  }

  public static String formatType(int oid, Integer modifier) {
    return PgDefinitions.type(oid, modifier == null ? -1 : modifier);
  }

  /** The catalog holds expressions as their text. */
  public static String pgGetExpr(String expression, Value... unused) {
    return expression;
  }

  public static String pgGetConstraintdef(int oid, Value... unused) {
    return catalog().object(oid) instanceof Constraint constraint ? PgDefinitions.constraint(constraint) : null;
  }

  public static String pgGetViewdef(String view, Value... unused) {
    return relation(view) instanceof TableView found ? found.getQuerySQL() : null;
  }

  public static String pgGetIndexdef(int oid) { return pgGetIndexdef(oid, 0, false); }

  /** @param column from 1; 0: the whole statement */
  public static String pgGetIndexdef(int oid, int column, boolean unusedPretty) {
    if (!(catalog().object(oid) instanceof Index index) || column < 0 || column > index.getColumns().length)
      return null;
    return column == 0
        ? PgDefinitions.index(index)
        : index.getColumns()[column - 1].getSQL(HasSQL.QUOTE_ONLY_WHEN_REQUIRED);
  }

  public static String objDescription(int oid, Value... unused) {
    DbObject object = catalog().object(oid);
    return object == null ? null : object.getComment();
  }

  public static String colDescription(int oid, int column) {
    return catalog().object(oid) instanceof Table table && column > 0 && column <= table.getColumns().length
        ? table.getColumn(column - 1).getComment()
        : null;
  }
}
