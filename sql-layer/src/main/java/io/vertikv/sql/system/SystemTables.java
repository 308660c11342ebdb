package io.vertikv.sql.system;

import io.vertikv.sql.runtime.SystemTable;

/** The tables of pg_catalog and information_schema. */
public final class SystemTables {
  private SystemTables() {}

  /** Null if there is none. */
  public static SystemTable named(String schema, String name) { return null; } // SKELETON
}
