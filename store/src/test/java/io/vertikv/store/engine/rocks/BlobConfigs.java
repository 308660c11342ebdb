package io.vertikv.store.engine.rocks;

/** Configurations for tests of blob files, which a node begins only when its data has grown. */
public final class BlobConfigs {
  private BlobConfigs() {}

  /** A copy with large values in blob files from the start. */
  public static RocksConfig of(RocksConfig plain) {
    return new RocksConfig(plain.cacheBytes(), plain.memtablesBytesMax(), plain.memtableBytes(), plain.blockBytes(),
        plain.bloomBitsPerKey(), plain.tableFileBytes(), plain.backgroundJobs(), plain.openFilesMax(),
        plain.writeBytesPerSecondMax(), plain.writers(),
        new RocksConfig.Growth(plain.growth().memtablesBytesMax(), RocksConfig.BLOB_BYTES, 0));
  }
}
