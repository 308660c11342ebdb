package io.vertikv.store.engine.rocks;

import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.MutableColumnFamilyOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sets the options of the clients' family that follow its data: memtables, levels and blob files. One thread at a time. */
final class RocksTuning {
  private static final Logger LOG = LoggerFactory.getLogger(RocksTuning.class);
  /**
   * A flush writes one blob file, which has a part of every region. With so many memtables in the data, a region's values lie in runs of
   * 64 KiB or more, and the number of files grows slowly.
   */
  private static final int MEMTABLES_IN_DATA = 4096;
  private static final int MEMTABLES_IN_FREE_SPACE = 32;
  /** With smaller rows on average, blob files save little, and sampling the tables costs more. */
  private static final int ROW_BYTES_FOR_BLOBS = 256;
  /** The first level below level 0 takes so many of level 0's compactions. */
  private static final int BASE_LEVEL_FACTOR = 6;
  private static final long LEVEL_BYTES_MIN = 8 << 20;
  /**
   * A memtable of large values has few keys, and becomes a small table. The write of a new key searches each table of level 0, so fewer
   * and larger ones are cheaper. Memtables grow by this factor when the data would fill {@link #MEMTABLES_IN_BLOBS} of the grown ones.
   */
  private static final int BLOB_MEMTABLE_FACTOR = 3;
  private static final int MEMTABLES_IN_BLOBS = 8;
  private static final int LEVEL_0_FILES_OF_GROWN_MEMTABLES = 4;

  /** @param collectedShare of the blob files, from the oldest on: what lives in them is copied. 0: none */
  private record Choice(long memtableBytes, long levelBytes, boolean blobs, double collectedShare) {}

  private final RocksDB db;
  private final ColumnFamilyHandle family;
  private final RocksConfig config;
  private final LongConsumer memtablesBytes;
  private final BlobCollection collection;
  private final BooleanSupplier mayCollect;
  private Choice choice;

  /**
   * @param blobs whether the family was opened with blob files on
   * @param memtablesBytes sets the limit for all memtables together
   */
  RocksTuning(RocksDB db, ColumnFamilyHandle family, RocksConfig config, boolean blobs, LongConsumer memtablesBytes,
      BooleanSupplier mayCollect) {
    this.mayCollect = mayCollect;
    this.db = db;
    this.family = family;
    this.config = config;
    this.memtablesBytes = memtablesBytes;
    collection = new BlobCollection(config);
    choice = new Choice(config.memtableBytes(), RocksOptions.levelBytes(config.memtableBytes()), blobs, 0);
  }

  /** About once a second, while the disk has room. */
  void look(TableList tables, long freeBytes) throws RocksDBException {
    long wanted = Math.max(memtableBytes(config, tables.sums().dataBytes(), freeBytes),
        blobMemtableBytes(config, tables.sums(), freeBytes));
    // The reserve on a full disk is made for the configured size.
    long memtable = wanted == config.memtableBytes() ? wanted : steady(choice.memtableBytes, wanted);
    boolean blobs = choice.blobs || wantsBlobs(tables.sums());
    if (blobs && !choice.blobs) LOG.info("the tables have outgrown the cache: large values go to blob files");
    take(new Choice(memtable, steady(choice.levelBytes, levelBytes(memtable, tables.sums())), blobs,
        mayCollect() ? collection.share(tables, freeBytes, choice.collectedShare) : 0));
  }

  /** False while {@link BlobRepair} has suspended the collection. */
  boolean mayCollect() {
    return mayCollect.getAsBoolean();
  }

  /** On a full disk, for the compactions that {@link RocksReclaimer} picks. */
  void collectBlobs(double share) throws RocksDBException {
    take(new Choice(choice.memtableBytes, choice.levelBytes, choice.blobs, share));
  }

  static long memtableBytes(RocksConfig config, long dataBytes, long freeBytes) {
    return bounded(dataBytes / MEMTABLES_IN_DATA, config, freeBytes);
  }

  private static long blobMemtableBytes(RocksConfig config, TableList.Sums sums, long freeBytes) {
    long grown = BLOB_MEMTABLE_FACTOR * config.memtableBytes();
    boolean mostlyBlobs = sums.blobBytes() > BLOB_MEMTABLE_FACTOR * sums.tableBytes();
    return bounded(mostlyBlobs && sums.dataBytes() >= MEMTABLES_IN_BLOBS * grown ? grown : 0, config, freeBytes);
  }

  private static long bounded(long memtableBytes, RocksConfig config, long freeBytes) {
    // While flushes lag, the full memtables and the open one must still fit into the cache.
    long inMemory = Math.min(config.growth().memtablesBytesMax() / 2,
        config.cacheBytes() / (WritePacer.MEMTABLES_SLOWEST + 1));
    long most = Math.min(inMemory, freeBytes / MEMTABLES_IN_FREE_SPACE);
    return Math.max(config.memtableBytes(), Math.min(memtableBytes, most));
  }

  /** The number of tables in level 0 that are compacted together. */
  private int level0Files(long memtableBytes) {
    return memtableBytes >= 2 * config.memtableBytes() ? LEVEL_0_FILES_OF_GROWN_MEMTABLES : RocksOptions.LEVEL_0_FILES;
  }

  /** RocksDB measures levels without their blobs. Each compaction of level 0 would rewrite a level that is twenty times too large. */
  private long levelBytes(long memtableBytes, TableList.Sums sums) {
    long plain = Math.max(RocksOptions.levelBytes(config.memtableBytes()), level0Files(memtableBytes) * memtableBytes);
    if (sums.blobBytes() == 0) return plain;
    double share = Math.min(1, (double) BASE_LEVEL_FACTOR * sums.tableBytes() / sums.dataBytes());
    return Math.max(LEVEL_BYTES_MIN, (long) (plain * share));
  }

  private boolean wantsBlobs(TableList.Sums sums) {
    return config.growth().blobBytesMin() > 0 && sums.dataBytes() >= config.growth().blobsFromBytes()
        && sums.dataBytes() >= ROW_BYTES_FOR_BLOBS * sums.entries();
  }

  /** Each change makes RocksDB write and sync its file of options, so a small one is not made. */
  private static long steady(long present, long wanted) {
    return 3 * wanted < 2 * present || 2 * wanted > 3 * present ? wanted : present;
  }

  private void take(Choice next) throws RocksDBException {
    if (next.equals(choice)) return;
    memtablesBytes.accept(Math.max(config.memtablesBytesMax(), 2 * next.memtableBytes));
    // With a threshold of 0, RocksDB compacts the tables that refer to the oldest blob file, again and again.
    RocksOptions.change(db, family,
        MutableColumnFamilyOptions.builder().setWriteBufferSize(next.memtableBytes)
            .setLevel0FileNumCompactionTrigger(level0Files(next.memtableBytes))
            .setMaxBytesForLevelBase(next.levelBytes).setEnableBlobFiles(next.blobs)
            .setEnableBlobGarbageCollection(next.collectedShare > 0)
            .setBlobGarbageCollectionAgeCutoff(next.collectedShare).setBlobGarbageCollectionForceThreshold(0).build());
    choice = next;
  }
}
