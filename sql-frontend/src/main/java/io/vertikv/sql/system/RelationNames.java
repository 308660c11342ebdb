package io.vertikv.sql.system;

import static io.vertikv.sql.text.Keywords.quotedIfNeeded;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.runtime.SystemTable;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.SchemaDefinition;
import io.vertikv.sql.schema.SequenceDefinition;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.ViewDefinition;
import io.vertikv.sql.setting.SessionSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Finds schemas and the relations of pg_class, and names them as the search path requires. */
final class RelationNames {
  static final SchemaDefinition PG_CATALOG = new SchemaDefinition(11, StatementScope.PG_CATALOG);
  private static final List<SchemaDefinition> SYSTEM = List.of(PG_CATALOG,
      new SchemaDefinition(13_207, TableShape.INFORMATION_SCHEMA));

  private RelationNames() {}

  static List<SchemaDefinition> schemas(SqlCatalog catalog) {
    return Stream.concat(SYSTEM.stream(), catalog.all(SchemaDefinition.class).stream()).toList();
  }

  /** 0 if there is none. */
  static long schemaOid(SqlCatalog catalog, String name) {
    for (SchemaDefinition schema : SYSTEM) if (schema.name().equals(name)) return schema.oid();
    return catalog.hasSchema(name) ? catalog.schema(name).oid() : 0;
  }

  /** Null if there is none. */
  static String schemaName(SqlCatalog catalog, long oid) {
    for (SchemaDefinition schema : SYSTEM) if (schema.oid() == oid) return schema.name();
    return catalog.object(oid) instanceof SchemaDefinition schema ? schema.name() : null;
  }

  static List<Relation> all(SqlCatalog catalog) {
    List<Relation> all = new ArrayList<>(catalog.all(Relation.class));
    all.addAll(ListedIndex.all(catalog));
    TableShapes.all().stream().filter(shape -> !shape.kind().equals(TableShape.UNLISTED)).forEach(all::add);
    return all;
  }

  /** Null if there is none. */
  static Relation withOid(SqlCatalog catalog, long oid) {
    if (oid < SqlCatalog.FIRST_OID) return TableShapes.withOid(oid);
    SqlCatalog.TableIndex found = catalog.index(oid);
    return found == null || found.index().hidden()
        ? catalog.relation(oid)
        : new ListedIndex(found.table(), found.index());
  }

  /** As pg_class.relkind. */
  static String kind(Relation relation) {
    return switch (relation) {
      case TableShape shape -> shape.kind();
      case ListedIndex _ -> "i";
      case SequenceDefinition _ -> "S";
      case ViewDefinition _ -> "v";
      default -> "r";
    };
  }

  static boolean isTableOrView(Relation relation) {
    return !(relation instanceof ListedIndex || relation instanceof SequenceDefinition);
  }

  /** 0 if there is none. */
  static long oid(StatementScope scope, List<String> name) {
    if (name.size() > 3)
      throw SqlState.SYNTAX_ERROR.error("improper relation name (too many dotted names): " + String.join(".", name));
    if (name.size() == 3 && !name.getFirst().equals(SessionSettings.DATABASE))
      throw SqlError.unsupported("a reference to another database");
    for (String schema : name.size() > 1 ? List.of(name.get(name.size() - 2)) : scope.searchPath(true)) {
      SystemTable system = SystemTables.named(schema, name.getLast());
      long oid = system != null ? system.oid() : scope.catalog().oidOf(schema, name.getLast());
      if (oid != 0) return oid;
    }
    return 0;
  }

  static boolean isVisible(StatementScope scope, Relation relation) {
    for (String schema : scope.searchPath(true)) {
      if (schema.equals(relation.schema())) return true;
      if (scope.catalog().oidOf(schema, relation.name()) != 0) return false;
      if (schema.equals(TableShape.schemaOf(relation.name()))
          && (TableShapes.named(relation.name()) != null || TableShapes.lacks(relation.name())))
        return false;
    }
    return false;
  }

  static String qualified(Relation relation) {
    return (relation.isTemporary() ? SchemaDefinition.TEMPORARY_ALIAS : quotedIfNeeded(relation.schema())) + "."
        + quotedIfNeeded(relation.name());
  }

  /** With its schema only if that is needed; null if there is no such relation. */
  static String shown(StatementScope scope, long oid) {
    Relation relation = withOid(scope.catalog(), oid);
    return relation == null ? null : isVisible(scope, relation) ? quotedIfNeeded(relation.name()) : qualified(relation);
  }
}
