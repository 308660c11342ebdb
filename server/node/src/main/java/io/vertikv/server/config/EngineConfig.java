package io.vertikv.server.config;

import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import io.vertikv.store.engine.rocks.RocksConfig;
import java.util.List;

/** How RocksDB lays out its files. The defaults follow the machine and the data. */
public record EngineConfig(long tableBytes, int blobBytesMin, long blobsFromBytes, long writeBytesPerSecondMax,
    int readDepth) {
  private static final long MIB = 1 << 20;
  private static final int READ_DEPTH_MAX = 1024;

  static final Setting<Long> TABLE_SIZE = Setting.of("engine.table-size",
      SettingType.size(RocksConfig.TABLE_BYTES_MIN, 1L << 30), "32MiB",
      "Size of a table file in the upper levels; it doubles with each lower level. A blob file has up to twice this size.");
  static final Setting<Long> BLOB_MIN = Setting.of("engine.blob-min", SettingType.size(0, 1L << 30),
      Integer.toString(RocksConfig.BLOB_BYTES),
      "A value of this size or more is kept in a blob file, which compactions do not rewrite. Scans of such values are slower.",
      "At least 128. 0: no blob files; existing ones are merged back into the tables.");
  static final Setting<Long> BLOBS_FROM = Setting.of("engine.blobs-from",
      SettingType.autoSize(0, 1L << 50, machine -> Math.max(256 * MIB, machine.memoryBytes() / 4 / MIB * MIB)), "auto",
      "Blob files are begun when the tables have this size and rows have 256 bytes on average. 0: at once.",
      "auto: a quarter of the memory, at least 256MiB.");
  static final Setting<Long> WRITE_RATE = Setting.of("engine.write-rate", SettingType.autoSize(0, 1L << 40, _ -> 0),
      "auto",
      "Bytes that flushes and compactions may write each second, at least 1MiB. Writers are slowed if that is too little.",
      "auto or 0: 256MiB, and more while clients write much or compactions are behind.");
  static final Setting<Integer> READ_DEPTH = Setting.of("engine.read-depth",
      SettingType.autoInteger(1, READ_DEPTH_MAX, EngineConfig::autoReadDepth), "auto",
      "The most keys that are read from the disk at once, each by a thread. A fast disk gets only a few threads.",
      "auto: 16 for each processor and at least 128, but at most one for each 8MiB of memory.");
  static final List<Setting<?>> SETTINGS = List.of(TABLE_SIZE, BLOB_MIN, BLOBS_FROM, WRITE_RATE, READ_DEPTH);

  public EngineConfig {
    if (blobBytesMin > 0 && blobBytesMin < RocksConfig.BLOB_BYTES_MIN)
      throw new IllegalArgumentException(
          "engine.blob-min = " + blobBytesMin + ": must be 0 or at least " + RocksConfig.BLOB_BYTES_MIN);
    if (writeBytesPerSecondMax > 0 && writeBytesPerSecondMax < MIB)
      throw new IllegalArgumentException(
          "engine.write-rate = " + writeBytesPerSecondMax + ": must be auto, 0 or at least 1MiB");
  }

  private static int autoReadDepth(Machine machine) {
    long wanted = Math.max(128, 16L * machine.processors());
    return Math.clamp(Math.min(wanted, machine.memoryBytes() / (8 * MIB)), 1, READ_DEPTH_MAX);
  }

  static EngineConfig from(SettingValues values) {
    return new EngineConfig(values.get(TABLE_SIZE), values.get(BLOB_MIN).intValue(), values.get(BLOBS_FROM),
        values.get(WRITE_RATE), values.get(READ_DEPTH));
  }
}
