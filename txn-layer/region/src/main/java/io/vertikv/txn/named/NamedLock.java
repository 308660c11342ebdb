package io.vertikv.txn.named;

/**
 * A name in one mode.
 *
 * @param name odd for an advisory lock
 * @param mode one of PostgreSQL's eight, from 0 (ACCESS SHARE) to 7 (ACCESS EXCLUSIVE)
 */
public record NamedLock(long name, int mode) {
  public static final int MODES = 8;
  /** What a SQL process holds while it has a lease on the schema. A conflicting mode of this name ends all such leases. */
  static final NamedLock SCHEMA_LEASE = new NamedLock(0, 4);
  /** For each mode, a bit for each mode that it excludes. */
  private static final int[] EXCLUDED = {0x80, 0xC0, 0xF0, 0xF8, 0xEC, 0xFC, 0xFE, 0xFF};

  boolean excludes(int otherMode) { return ((EXCLUDED[mode] >> otherMode) & 1) != 0; }

  boolean isAdvisory() { return (name & 1) != 0; }

  boolean endsSchemaLeases() { return name == SCHEMA_LEASE.name && excludes(SCHEMA_LEASE.mode); }

  /** True if a user who may only read may take it in the first region. */
  public boolean isForReaders() {
    return mode == 0 || isAdvisory() || equals(SCHEMA_LEASE);
  }
}
