package io.vertikv.server.config;

import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import io.vertikv.store.engine.rocks.RocksConfig;
import java.util.List;

/** How RocksDB lays out its files. The defaults follow the machine and the data. */
public record EngineConfig(long tableBytes, int blobBytesMin, long blobsFromBytes, long writeBytesPerSecondMax) {
  private static final long MIB = 1 << 20;

  static final Setting<Long> TABLE_SIZE = Setting.of("engine.table-size",
      SettingType.size(RocksConfig.TABLE_BYTES_MIN, 1L << 30), "32MiB",
      "Size of a table file in the upper levels; it doubles with each lower level. A blob file has up to twice this size.");
  static final Setting<Long> BLOB_MIN = Setting.of("engine.blob-min", SettingType.size(0, 1L << 30),
      Integer.toString(RocksConfig.BLOB_BYTES),
      "A value of this size or more is kept in a blob file, which compactions do not rewrite. Scans of such values are slower.",
      "0: no blob files; existing ones are merged back into the tables.");
  static final Setting<Long> BLOBS_FROM = Setting.of("engine.blobs-from",
      SettingType.autoSize(0, 1L << 50, machine -> Math.max(256 * MIB, machine.memoryBytes() / 4 / MIB * MIB)), "auto",
      "Blob files are begun when the tables have this size and rows have 256 bytes on average. 0: at once.",
      "auto: a quarter of the memory, at least 256MiB.");
  static final Setting<Long> WRITE_RATE = Setting.of("engine.write-rate", SettingType.autoSize(0, 1L << 40, _ -> 0), "auto",
      "Bytes that flushes and compactions may write each second, at least 1MiB. Writers are slowed if that is too little.",
      "auto or 0: 256MiB, and more while clients write much or compactions are behind.");
  static final List<Setting<?>> SETTINGS = List.of(TABLE_SIZE, BLOB_MIN, BLOBS_FROM, WRITE_RATE);

  public EngineConfig {
    if (writeBytesPerSecondMax > 0 && writeBytesPerSecondMax < MIB)
      throw new IllegalArgumentException(
          "engine.write-rate = " + writeBytesPerSecondMax + ": must be auto, 0 or at least 1MiB");
  }

  static EngineConfig from(SettingValues values) {
    return new EngineConfig(values.get(TABLE_SIZE), values.get(BLOB_MIN).intValue(), values.get(BLOBS_FROM),
        values.get(WRITE_RATE));
  }
}
