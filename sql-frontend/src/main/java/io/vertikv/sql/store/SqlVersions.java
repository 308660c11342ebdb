package io.vertikv.sql.store;

/** The cluster versions from which SQL has its features. The node's {@code Feature} lists them too, but SQL is only a client. */
public final class SqlVersions {
  /** Of the catalog. */
  public static final int SECOND_FORMAT = 20;
  static final int NAMED_LOCKS = 20;
  /** Leases on the schema, and locks in the rows' regions. */
  static final int LEASES = 28;
  public static final int ENUM_TYPES = LEASES;
  public static final int NOTIFICATIONS = LEASES;
  /** The newest version for whose confirmation a statement waits. Later ones only make statements faster. */
  static final int NEWEST_NEEDED = LEASES;
  /** A commit may state what its keys must hold, instead of reading them. */
  static final int EXPECTATIONS = 32;

  private SqlVersions() {}
}
