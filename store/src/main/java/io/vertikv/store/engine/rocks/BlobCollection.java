package io.vertikv.store.engine.rocks;

/**
 * Decides when the garbage in blob files is collected. RocksDB can only copy what lives in the oldest files, and left to itself it does so
 * in every compaction, also where there is no garbage. Here it runs only while the garbage is a good part of the files, so its work is in
 * proportion to what was overwritten and deleted.
 */
final class BlobCollection {
  private static final double START_SHARE = 0.25;
  private static final double STOP_SHARE = 0.18;
  /** Where the garbage exceeds the free space. */
  private static final double START_SHARE_IF_SHORT = 0.05;
  static final double STOP_SHARE_IF_SHORT = 0.02;
  /** Of the files, in one pass over the tables. A pass frees nothing until it ends, so its copies need room. */
  private static final double PASS_SHARE_MAX = 0.25;
  private static final int ROOM_FACTOR = 3;
  /** A store that is written slowly gets a small blob file with each flush. Above these counts, a file counts as garbage of a size. */
  private static final int FILES_FREE = 1024;
  private static final int FILES_FREE_PER_TABLE = 16;
  private static final int FILE_COST_PART = 16;
  /** A list is incomplete for a moment when a table is compacted away, and for good when one is damaged. */
  private static final int INCOMPLETE_LOOKS_MAX = 60;

  private final RocksConfig config;
  private int incompleteLooks;

  BlobCollection(RocksConfig config) { this.config = config; }

  /**
   * The share of the blob files that is to be collected; 0: none.
   *
   * @param present the share that is in force
   */
  double share(TableList tables, long freeBytes, double present) {
    if (tables.blobFiles() == 0) return 0;
    incompleteLooks = tables.isComplete() ? 0 : Math.min(incompleteLooks + 1, INCOMPLETE_LOOKS_MAX);
    if (incompleteLooks > 0) return incompleteLooks < INCOMPLETE_LOOKS_MAX ? present : 0;
    // Without blob files for new tables, a collection puts the values back into the tables.
    boolean wanted = config.growth().blobBytesMin() == 0 || isWorthIt(tables, freeBytes, present > 0);
    if (!wanted) return 0;
    double least = shareOfOneFile(tables);
    double fitting = shareThatFits(tables, freeBytes);
    // The copies of a pass lower the free space, which is no reason to change the pass.
    return present >= least && present <= 2 * fitting && fitting <= 2 * present ? present : fitting;
  }

  private boolean isWorthIt(TableList tables, long freeBytes, boolean running) {
    long garbage = tables.blobGarbageBytes();
    long surplusFiles = Math.max(0,
        tables.blobFiles() - FILES_FREE - (long) FILES_FREE_PER_TABLE * tables.all().size());
    long waste = garbage + surplusFiles * config.blobFileBytes() / FILE_COST_PART;
    if (waste < config.tableFileBytes() / 2) return false;
    if (garbage > freeBytes)
      return garbage >= tables.blobFileBytes() * (running ? STOP_SHARE_IF_SHORT : START_SHARE_IF_SHORT);
    return waste >= tables.blobFileBytes() * (running ? STOP_SHARE : START_SHARE);
  }

  /** At least one file. There must be blob files. */
  static double shareThatFits(TableList tables, long freeBytes) {
    double fits = (double) freeBytes / ROOM_FACTOR / Math.max(1, tables.blobFileBytes());
    return Math.max(Math.min(PASS_SHARE_MAX, fits), Math.min(1, 1.5 * shareOfOneFile(tables)));
  }

  /** RocksDB rounds the number of files down. */
  private static double shareOfOneFile(TableList tables) {
    return Math.min(1, 1.01 / tables.blobFiles());
  }
}
