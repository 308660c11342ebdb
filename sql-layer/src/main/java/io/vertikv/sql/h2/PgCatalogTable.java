package io.vertikv.sql.h2;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import org.h2.engine.SessionLocal;
import org.h2.index.MetaIndex;
import org.h2.result.Row;
import org.h2.result.SearchRow;
import org.h2.schema.Schema;
import org.h2.table.Column;
import org.h2.table.IndexColumn;
import org.h2.table.MetaTable;
import org.h2.value.TypeInfo;
import org.h2.value.Value;
import org.h2.value.ValueToObjectConverter;

/** A table of pg_catalog, with the columns that psql and JDBC ask for. Its first column has an index. */
final class PgCatalogTable extends MetaTable {
  /** Each table's name and columns. A column is text unless it has a default that is a number, a boolean or {}. */
  private static final String TABLES = """
      pg_namespace oid=0 nspname nspowner=10 nspacl;
      pg_class oid=0 relname relnamespace=0 relkind relowner=10 relam=0 relchecks=0 relhasindex=false relhasrules=false
        relhastriggers=false relrowsecurity=false relforcerowsecurity=false relispartition=false relhassubclass=false reltablespace=0
        reloftype=0 relpersistence=p relreplident=d reltoastrelid=0 reltuples=-1 relpages=0 relacl reloptions;
      pg_attribute attrelid=0 attname attnum=0 atttypid=0 atttypmod=-1 attlen=0 attnotnull=false atthasdef=false attisdropped=false
        attidentity= attgenerated= attcollation=0 attacl attstorage=p attcompression= attstattarget=-1;
      pg_attrdef adrelid=0 adnum=0 adbin;
      pg_type oid=0 typname typnamespace=11 typlen=0 typtype=b typelem=0 typarray=0 typinput typdelim=, typrelid=0 typnotnull=false
        typbasetype=0 typtypmod=-1 typcollation=0 typowner=10;
      pg_index indrelid=0 indexrelid=0 indnatts=0 indnkeyatts=0 indisunique=false indisprimary=false indnullsnotdistinct=false
        indisclustered=false indisvalid=true indimmediate=true indisreplident=false indkey={} indoption={} indpred indexprs;
      pg_constraint conrelid=0 oid=0 conname connamespace=0 contype conindid=0 conkey={} confrelid=0 confkey={} confupdtype confdeltype
        condeferrable=false condeferred=false convalidated=true conparentid=0;
      pg_description objoid=0 objsubid=0 classoid=1259 description;
      pg_am oid=0 amname;
      pg_collation oid=0 collname;
      pg_enum oid=0 enumtypid=0 enumlabel;
      pg_get_keywords word;
      pg_database oid=1 datname datdba=10 encoding=6 datcollate=C datctype=C datlocprovider=c daticulocale datallowconn=true
        datistemplate=false datacl;
      pg_tables tablename schemaname;
      pg_views viewname schemaname definition;
      pg_indexes tablename schemaname indexname indexdef;
      pg_roles rolname oid=10;
      pg_settings name setting""";

  private final Map<String, Object> defaults = new LinkedHashMap<>();

  private PgCatalogTable(Schema schema, String[] words) {
    super(schema, schema.getDatabase().allocateObjectId(), 0);
    setObjectName(words[0]);
    Column[] all = new Column[words.length - 1];
    for (int i = 0; i < all.length; i++) {
      String[] column = words[i + 1].split("=", -1);
      Object byDefault = column.length == 1 ? null : parse(column[1]);
      defaults.put(column[0], byDefault);
      all[i] = new Column(column[0], switch (byDefault) {
        case Integer _ -> TypeInfo.TYPE_INTEGER;
        case Boolean _ -> TypeInfo.TYPE_BOOLEAN;
        case Integer[] _ -> TypeInfo.getTypeInfo(Value.ARRAY, -1, 0, TypeInfo.TYPE_INTEGER);
        case null, default -> TypeInfo.TYPE_VARCHAR;
      });
    }
    setColumns(all);
    metaIndex = new MetaIndex(this, IndexColumn.wrap(new Column[]{all[0]}), false);
    setIndexes();
  }

  private static Object parse(String text) {
    if (text.equals("true") || text.equals("false")) return Boolean.valueOf(text);
    if (text.equals("{}")) return new Integer[0];
    return text.matches("-?\\d+") ? Integer.valueOf(text) : text;
  }

  static void addAll(Schema schema) {
    for (String table : TABLES.split(";")) schema.add(new PgCatalogTable(schema, table.strip().split("\\s+")));
  }

  @Override
  public ArrayList<Row> generateRows(SessionLocal session, SearchRow first, SearchRow last) {
    StatementScope scope = StatementScope.current();
    Value key = first == null || last == null ? null : first.getValue(0);
    boolean isLookup = key != null && key.equals(last.getValue(0))
        && key.getValueType() == columns[0].getType().getValueType();
    ArrayList<Row> rows = new ArrayList<>();
    for (Map<String, Object> known : scope.database.pgCatalog().rows(getName(), isLookup ? key.getString() : null,
        scope.context)) {
      Value[] values = defaults.entrySet().stream()
          .map(column -> known.getOrDefault(column.getKey(), column.getValue()))
          .map(value -> ValueToObjectConverter.objectToValue(session, value, Value.UNKNOWN)).toArray(Value[]::new);
      rows.add(Row.get(values, 1, scope.nextRow()));
    }
    return rows;
  }

  @Override
  public long getMaxDataModificationId() { return 0; }
}
