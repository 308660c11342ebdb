package io.vertikv.sql.schema;

/** A schema other than pg_catalog and information_schema. */
public record SchemaDefinition(long oid, String name) implements CatalogObject {
  public static final SchemaDefinition PUBLIC = new SchemaDefinition(2200, "public");
  /** The schema of a session's temporary objects. No session sees that of another, so all have the same name and OID. */
  public static final SchemaDefinition TEMPORARY = new SchemaDefinition(SqlCatalog.FIRST_TEMPORARY_OID, "pg_temp_1");
  /** What statements and the search path call that schema. */
  public static final String TEMPORARY_ALIAS = "pg_temp";

  @Override
  public String schema() { return name; }
}
