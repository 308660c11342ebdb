package io.vertikv.resp.rdb;

import java.util.Locale;

/** How the TTLs of hash fields are written. Redis and Valkey each have a form that the other refuses; all other data has one form that all read. */
public enum RdbDialect {
  /** As {@link #REDIS74} in files and payloads; a replica gets what it announces that it can read. */
  AUTO,
  /** Redis 7.2 and Valkey 8 have no such TTLs. */
  REDIS72,
  /** Redis 7.4 and later. */
  REDIS74, VALKEY9;

  /** As in the settings. */
  public String label() { return name().toLowerCase(Locale.ROOT); }
}
