package io.vertikv.sql.schema;

/** What the catalog stores under a key of its own. Indexes and constraints are parts of their tables. */
public sealed interface CatalogObject permits DatabaseDefinition, SchemaDefinition, ExtensionDefinition,
    SequenceDefinition, TableDefinition, TypeDefinition, ViewDefinition {
  long oid();

  /** Of a schema, its own name. */
  String schema();

  String name();

  /** As statements and messages call it, in lower case. */
  default String kind() {
    return switch (this) {
      case DatabaseDefinition _ -> "database";
      case SchemaDefinition _ -> "schema";
      case ExtensionDefinition _ -> "extension";
      case SequenceDefinition _ -> "sequence";
      case TableDefinition _ -> "table";
      case TypeDefinition _ -> "type";
      case ViewDefinition _ -> "view";
    };
  }
}
