package io.vertikv.sql.schema;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.store.StoredCatalog;

/** All objects of the database at one version. */
public final class SqlCatalog {
  public StoredCatalog stored() { throw SqlError.unsupported("SKELETON"); }

  public boolean hasSchema(String name) { throw SqlError.unsupported("SKELETON"); }

  /** A table, view or sequence; null if there is none. */
  public Relation relation(String schema, String name) { throw SqlError.unsupported("SKELETON"); }

  /** Null if there is none. */
  public Relation relation(long oid) { throw SqlError.unsupported("SKELETON"); }
}
