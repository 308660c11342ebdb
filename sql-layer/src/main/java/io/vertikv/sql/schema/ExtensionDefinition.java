package io.vertikv.sql.schema;

/** An extension other than plpgsql. Its functions are built in, so it is only listed. */
public record ExtensionDefinition(long oid, String schema, String name, String version) implements CatalogObject {}
