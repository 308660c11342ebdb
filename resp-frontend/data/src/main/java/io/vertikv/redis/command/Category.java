package io.vertikv.redis.command;

import java.util.Locale;

/** Redis' ACL categories, in the order of ACL CAT. */
public enum Category {
  KEYSPACE, READ, WRITE, SET, SORTEDSET, LIST, HASH, STRING, BITMAP, HYPERLOGLOG, GEO, STREAM, PUBSUB, ADMIN, FAST,
  SLOW,
  BLOCKING, DANGEROUS, CONNECTION, TRANSACTION, SCRIPTING, BLOOM, CUCKOO, JSON, SEARCH, TIMESERIES, CMS, TOPK,
  TDIGEST;

  /** Without the {@code @}. */
  public String text() { return name().toLowerCase(Locale.ROOT); }
}
