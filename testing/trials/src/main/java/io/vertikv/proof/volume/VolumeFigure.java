package io.vertikv.proof.volume;

/** What the trial measures, in the order of its tables. */
enum VolumeFigure {
  LOAD_RATE("MB/s", 1),
  SETTLE_SECONDS("seconds until compactions ended", 1),
  CPU("CPU seconds for a GB", 1),
  CPU_ROCKSDB("  RocksDB", 1),
  CPU_LOOPS("  loops", 1),
  CPU_APPLY("  apply", 1),
  CPU_WORKERS("  workers", 1),
  CPU_LOG("  log", 1),
  CPU_GC("  GC", 1),
  CPU_COMPILERS("  compilers", 1),
  CPU_OTHER("  other", 1),
  CPU_CLIENT("the same of the trial itself", 1),
  WRITTEN("bytes written for a byte, with the log", 2),
  READ("bytes read for a byte", 2),
  LONGEST_WAIT("longest wait of a batch, s", 2),
  REFUSED("batches that were refused and sent again", 0),
  RESIDENT("peak resident MiB", 0),
  DISK("disk GB", 2),
  ENGINE_DISK("  tables and blob files", 2),
  TABLES("tables", 0),
  BLOB_FILES("blob files", 0),
  REGIONS("regions", 0),

  KEYS("keys", 0),
  KEYS_BEFORE("placement's count of keys before a restart", 0),
  KEYS_AFTER("placement's count of keys after it", 0),
  FIRST_REPLY("first reply after kill -9, s", 1),
  SCAN_BYTES("SCAN with MATCH: bytes read for a key", 0),
  DELETES("keys deleted before one SCAN 0", 0),
  SCAN_AFTER_DELETES("  that SCAN, ms", 1),
  SMALL_CACHE("small cache: MiB", 0),
  CACHE_SHARE("  the data over that cache", 0),
  GET_KIB("cold GET: KiB read", 1),
  GET_READS("  reads", 2),
  GET_CPU("  microseconds of CPU", 0),
  READS_AT_ONCE("slow disk: reads at once, on average", 1),
  READS_AT_ONCE_MAX("  at most", 0),
  SLOW_GETS("  GETs a second", 0),
  READ_BACK("keys read back", 0),
  READ_BACK_RATE("  MB/s", 1),
  FLUSH_REPLY("FLUSHALL: reply, s", 2),
  FLUSH_SECONDS("  space back, s", 1),
  FLUSH_READ("  read until then, % of the data", 2),
  REOPEN_SECONDS("the baseline's folder: first reply, s", 1),
  REOPEN_MB("  MB written until then", 1),
  REOPEN_WRITTEN("  the same, % of the data", 2),
  REOPEN_READ_BACK("  keys read back", 0);

  private final String title;
  private final int decimals;

  VolumeFigure(String title, int decimals) {
    this.title = title;
    this.decimals = decimals;
  }

  String title() { return title; }

  int decimals() { return decimals; }
}
