package io.vertikv.store.engine.rocks;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.os.PosixLocale;
import java.lang.foreign.FunctionDescriptor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Properties;
import org.rocksdb.AbstractNativeReference;
import org.rocksdb.BlockBasedTableConfig;
import org.rocksdb.BloomFilter;
import org.rocksdb.Cache;
import org.rocksdb.ColumnFamilyDescriptor;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.ColumnFamilyOptions;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.CompressionType;
import org.rocksdb.DBOptions;
import org.rocksdb.Env;
import org.rocksdb.HyperClockCache;
import org.rocksdb.IndexType;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.Options;
import org.rocksdb.RateLimiter;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileManager;
import org.rocksdb.Statistics;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteBufferManager;
import org.rocksdb.WriteOptions;

/** Every RocksDB setting with its reason, and the native objects behind them; closed after the database. */
final class RocksOptions implements AutoCloseable {
  private static final long MIB = 1 << 20;
  /** Block sizes differ too much for one estimate: 0 lets the cache grow its table as needed. */
  private static final long ENTRY_CHARGE_UNKNOWN = 0;
  private static final int SHARDS_BY_SIZE = -1;
  static final int LEVEL_0_FILES = 8;
  private static final double MEMTABLE_BLOOM_SHARE = 0.02;
  /** Up to the kind of a region's record: its keys follow each other behind it. */
  private static final String RECORD_KIND = "rocksdb.FixedPrefix.10";
  private static final String FIRST_BYTE = "rocksdb.FixedPrefix.1";
  private static final long REFILL_MICROS = 100_000;
  private static final int FAIRNESS = 10;
  /** RocksDB's kExceptHistogramOrTimers, which its Java API lacks: counters cost next to nothing, unlike timers. */
  private static final int ONLY_COUNTERS = 1;
  private static final int JOBS_PER_SUBCOMPACTION = 4;
  private static final long BLOB_READAHEAD_BYTES = 256 << 10;
  /** The newest that every release reads. Nodes of an older one receive tables in an upgrade, and open the engine after a rollback. */
  private static final int TABLE_FORMAT = 7;

  private final Deque<AbstractNativeReference> owned = new ArrayDeque<>();
  private final RocksConfig config;
  private final Cache cache;
  private final Statistics statistics;
  private final SstFileManager files;
  private final WriteBufferManager memtables;
  private final RateLimiter background;
  private final boolean blobs;
  private final Options sampling;
  private final DBOptions database;
  private final WriteOptions write;
  private final WriteOptions durable;
  private final List<ColumnFamilyDescriptor> families = new ArrayList<>();
  private final WriteOptions probe;
  private final WriteBatch nothing;
  private final CompactRangeOptions compaction;
  private final List<Options> tables = new ArrayList<>();

  /**
   * @param compacting whether the engine compacts by itself from the first moment on
   * @param hasBlobFiles whether the database has some already
   */
  RocksOptions(RocksConfig config, boolean compacting, boolean hasBlobFiles) {
    this.config = config;
    blobs = config.growth().blobBytesMin() > 0 && (hasBlobFiles || config.growth().blobsFromBytes() == 0);
    cache = own(new HyperClockCache(config.cacheBytes(), ENTRY_CHARGE_UNKNOWN, SHARDS_BY_SIZE, false));
    statistics = own(counters());
    memtables = own(new WriteBufferManager(config.memtablesBytesMax(), cache, false));
    background = own(
        new RateLimiter(WritePacer.limited(WritePacer.BACKGROUND_RATE_MIN, config), REFILL_MICROS, FAIRNESS));
    sampling = own(new Options().setTableFormatConfig(new BlockBasedTableConfig().setNoBlockCache(true)));
    files = own(files());
    database = databaseOptions();
    // Rows bypass the write-ahead log: the Raft log is the log, and replay starts at the applied index of the last flush.
    // Not setMemtableInsertHintPerBatch: RocksDB then shares one hint between rows and deleted ranges, which corrupts the memtable.
    write = own(new WriteOptions().setDisableWAL(true));
    durable = own(new WriteOptions().setSync(true));
    for (Family family : Family.values()) {
      ColumnFamilyOptions settings = settings(family).setDisableAutoCompactions(!compacting);
      families.add(new ColumnFamilyDescriptor(family.label().getBytes(StandardCharsets.UTF_8), settings));
      tables.add(own(new Options(database, settings)));
    }
    probe = own(new WriteOptions().setDisableWAL(true).setNoSlowdown(true));
    nothing = own(new WriteBatch());
    // Only a compaction that begins with the flag in place can be cancelled.
    compaction = own(new CompactRangeOptions().setExclusiveManualCompaction(false).setCanceled(false));
    // By itself it moves a file that overlaps nothing to the last level as it is, deletes and all.
    compaction.setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
  }

  DBOptions database() { return database; }

  WriteOptions write() { return write; }

  /** The only writes that go to RocksDB's own log. */
  WriteOptions durable() { return durable; }

  /** Does not wait where writes are held back. */
  WriteOptions probe() { return probe; }

  WriteBatch nothing() { return nothing; }

  CompactRangeOptions compaction() { return compaction; }

  Cache cache() { return cache; }

  Statistics statistics() { return statistics; }

  RocksConfig config() { return config; }

  /** Limits what flushes and compactions write. */
  RateLimiter background() { return background; }

  /** Whether the clients' family is opened with blob files on. */
  boolean blobs() { return blobs; }

  /** For reading a table once, outside of the database and its cache. */
  Options sampling() { return sampling; }

  /** Without the C API the limit stays, and memtables are flushed before they have grown. */
  void limitMemtables(long bytes) {
    if (!RocksC.AVAILABLE) return;
    RocksC.function("write_buffer_manager_set_buffer_size", FunctionDescriptor.ofVoid(ADDRESS, JAVA_LONG))
        .call(RocksC.struct(memtables), bytes);
  }

  /** Changes options of an open family. */
  static void change(RocksDB db, ColumnFamilyHandle family, MutableColumnFamilyOptions changes)
      throws RocksDBException {
    // RocksDB reads the values by the locale: with a decimal comma, 0.25 would be 0.
    try (PosixLocale _ = PosixLocale.use()) {
      db.setOptions(family, changes);
    } catch (RocksDBException e) {
      // The options are in force before RocksDB writes its OPTIONS file, and no start reads that file.
      if (RocksFailures.kind(e.getStatus()) != EngineFailure.Kind.DISK_FULL) throw e;
    }
  }

  /** The next opening begins no compaction until they are enabled. */
  void disableCompactionsAtOpening() {
    for (ColumnFamilyDescriptor family : families) family.getOptions().setDisableAutoCompactions(true);
  }

  ColumnFamilyDescriptor family(Family family) { return families.get(family.ordinal()); }

  /** What an ordinary compaction may read, and so write: level 0 and the first level below. */
  static long compactionBytes(RocksConfig config) {
    return 2 * levelBytes(config.memtableBytes());
  }

  static long levelBytes(long memtableBytes) {
    return Math.max(LEVEL_0_FILES * memtableBytes, 64 * MIB);
  }

  /** For tables of the family that are written or read outside of the database. */
  Options table(Family family) {
    return tables.get(family.ordinal());
  }

  @Override
  public void close() {
    while (!owned.isEmpty()) owned.pop().close();
  }

  private static SstFileManager files() {
    try {
      SstFileManager files = new SstFileManager(Env.getDefault());
      // Once the disk was full, a compaction must leave so much free: by default it is a memtable's size.
      files.setCompactionBufferSize(MIB);
      return files;
    } catch (RocksDBException e) {
      throw RocksFailures.of("watch over files", e);
    }
  }

  private static Statistics counters() {
    Statistics statistics = new Statistics();
    if (!RocksC.AVAILABLE) return statistics;
    try (Options holder = new Options().setStatistics(statistics)) {
      RocksC.function("options_set_statistics_level", FunctionDescriptor.ofVoid(ADDRESS, JAVA_INT))
          .call(RocksC.struct(holder), ONLY_COUNTERS);
    }
    return statistics;
  }

  private DBOptions databaseOptions() {
    DBOptions options = own(new DBOptions()).setCreateIfMissing(true);
    // All families stand at one batch on disk: data and applied index never part.
    options.setAtomicFlush(true);
    // Few batches are logged, and RocksDB would reserve a memtable's size on the disk for them.
    options.setMaxTotalWalSize(4 * MIB);
    // A clean stop calls flush(); close alone must be quick and must not pretend.
    options.setAvoidFlushDuringShutdown(true);
    // For one writer, the plain insert into the memtable is cheaper than the concurrent one.
    options.setAllowConcurrentMemtableWrite(config.writers() > 1).setEnableWriteThreadAdaptiveYield(false);
    // Event loops close cursors: files are removed by background threads.
    options.setAvoidUnnecessaryBlockingIO(true);
    options.setMaxBackgroundJobs(config.backgroundJobs()).setMaxOpenFiles(config.openFilesMax());
    options.setMaxSubcompactions(Math.max(1, config.backgroundJobs() / JOBS_PER_SUBCOMPACTION));
    // RocksDB reads blobs one by one also in a scan. Without this advice the kernel notices the runs in each file, and reads ahead.
    options.setAdviseRandomOnOpen(false);
    options.setBytesPerSync(MIB).setMaxManifestFileSize(64 * MIB);
    options.setInfoLogLevel(InfoLogLevel.INFO_LEVEL).setMaxLogFileSize(16 * MIB).setKeepLogFileNum(4);
    options.setWriteBufferManager(memtables);
    // A failed flush stays failed: the store stops and replays its log; silent repair would hide a dying disk.
    options.setMaxBgErrorResumeCount(0);
    // But for want of room: then this one looks every 5 s whether there is some again, and lets the flush be repeated.
    options.setSstFileManager(files);
    return options.setStatistics(statistics).setRateLimiter(background);
  }

  private ColumnFamilyOptions settings(Family family) {
    ColumnFamilyOptions options = own(withInsertHints(family == Family.META ? RECORD_KIND : FIRST_BYTE));
    options.setWriteBufferSize(config.memtableBytes());
    // RocksDB's own stalls begin where WritePacer has reached its lowest rate.
    options.setMaxWriteBufferNumber(WritePacer.MEMTABLES_SLOWEST + 1);
    options.setLevel0SlowdownWritesTrigger(WritePacer.LEVEL_0_FILES_SLOWEST);
    options.setLevel0StopWritesTrigger(WritePacer.LEVEL_0_FILES_SLOWEST + LEVEL_0_FILES);
    options.setSoftPendingCompactionBytesLimit(WritePacer.DEBT_BYTES_SLOWEST);
    options.setHardPendingCompactionBytesLimit(2 * WritePacer.DEBT_BYTES_SLOWEST);
    options.setLevelCompactionDynamicLevelBytes(true).setTargetFileSizeBase(config.tableFileBytes());
    // Counted from the first level that is in use, so only a large store has large tables.
    options.setTargetFileSizeMultiplier(2);
    // Memtables are small: eight flushed ones go down together, or every compaction would rewrite the whole level below for
    // little. A read passes them by with their filters.
    options.setLevel0FileNumCompactionTrigger(LEVEL_0_FILES);
    options.setMaxBytesForLevelBase(levelBytes(config.memtableBytes()));
    // Everywhere: ZSTD at the bottom saves little space and takes 2.5 times the CPU of an export, more of a compaction.
    options.setCompressionType(CompressionType.LZ4_COMPRESSION);
    if (readByExactKey(family) && config.bloomBitsPerKey() > 0) {
      options.setMemtableWholeKeyFiltering(true).setMemtablePrefixBloomSizeRatio(MEMTABLE_BLOOM_SHARE);
    }
    options.setTableFormatConfig(tables(family));
    return family == Family.WRITE ? withBlobs(options) : options;
  }

  /** Only the clients' newest rows live long enough for blob files. {@link RocksTuning} turns them and their collection on. */
  private ColumnFamilyOptions withBlobs(ColumnFamilyOptions options) {
    options.setEnableBlobFiles(blobs).setMinBlobSize(config.growth().blobBytesMin());
    options.setBlobFileSize(config.blobFileBytes()).setBlobCompressionType(CompressionType.LZ4_COMPRESSION);
    options.setBlobCompactionReadaheadSize(BLOB_READAHEAD_BYTES);
    if (!RocksC.AVAILABLE) return options;
    // Blobs share the block cache, so that there is one bound on memory.
    try (Options holder = new Options(database, options)) {
      RocksC.function("options_set_blob_cache", FunctionDescriptor.ofVoid(ADDRESS, ADDRESS)).call(RocksC.struct(holder),
          RocksC.struct(cache));
      return own(new ColumnFamilyOptions(holder));
    }
  }

  /**
   * The memtable remembers where it put the last key with each prefix, and begins its next search there: 1.1 instead of 2.4 µs for two
   * records of a hundred regions. RocksDB's Java API has no other way to say so.
   */
  private static ColumnFamilyOptions withInsertHints(String prefix) {
    Properties said = new Properties();
    said.setProperty("memtable_insert_with_hint_prefix_extractor", prefix);
    ColumnFamilyOptions options = ColumnFamilyOptions.getColumnFamilyOptionsFromProps(said);
    if (options == null) throw new IllegalStateException("this RocksDB does not know " + said);
    return options;
  }

  /** Families that are only ever scanned have no use for a filter on whole keys. */
  private static boolean readByExactKey(Family family) {
    return switch (family) {
      case META, WRITE -> true;
      case HISTORY, TTL -> false;
    };
  }

  private BlockBasedTableConfig tables(Family family) {
    BlockBasedTableConfig tables = new BlockBasedTableConfig().setBlockCache(cache).setBlockSize(config.blockBytes());
    tables.setFormatVersion(TABLE_FORMAT);
    // Indexes and filters live in the cache, so that memory is bounded. They are up to 1.8 % of the data, which no cache of a large
    // store holds: so they are partitioned, and a miss reads one block of them instead of a table's whole index or filter.
    tables.setIndexType(IndexType.kTwoLevelIndexSearch).setPartitionFilters(true)
        .setMetadataBlockSize(config.blockBytes());
    tables.setPinTopLevelIndexAndFilter(true);
    tables.setCacheIndexAndFilterBlocks(true).setCacheIndexAndFilterBlocksWithHighPriority(true);
    tables.setPinL0FilterAndIndexBlocksInCache(true);
    tables.setOptimizeFiltersForMemory(true);
    if (readByExactKey(family) && config.bloomBitsPerKey() > 0) {
      tables.setFilterPolicy(own(new BloomFilter(config.bloomBitsPerKey())));
    }
    return tables;
  }

  private <T extends AbstractNativeReference> T own(T reference) {
    owned.push(reference);
    return reference;
  }
}
