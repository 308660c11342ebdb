package io.vertikv.redis.rdb;

import java.util.Locale;

/** Which server is to read what is written. They differ in the TTLs of hash fields, and in what streams and time series can hold. */
public enum RdbDialect {
  /** As {@link #REDIS88} in files and payloads; a replica gets what it announces that it can read. */
  AUTO,
  /** Redis 7.2 and Valkey 8 have no such TTLs. */
  REDIS72,
  /** Redis 7.4 to 8.6. */
  REDIS74,
  /** Redis 8.8 and later. */
  REDIS88, VALKEY9;

  /** Among them streams with idempotent producers and released entries, and time series with NaN. */
  public boolean hasFormatsOfRedis88() {
    return this == AUTO || this == REDIS88;
  }

  /** As in the settings. */
  public String label() { return name().toLowerCase(Locale.ROOT); }
}
