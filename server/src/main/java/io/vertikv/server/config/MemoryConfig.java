package io.vertikv.server.config;

import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import java.util.List;

/**
 * How memory is shared out. The launcher sizes heap and direct memory before Java starts; this is the rest, and the
 * parts of the heap that cache versions and run commands. Of the memory that the process may use, by default: a quarter heap, an eighth
 * direct, a quarter block cache, at most 64 MiB memtables; the remainder is the operating system's page cache.
 */
public record MemoryConfig(long blockCacheBytes, long memtableBytes, long versionCacheBytes, long workBytes) {
  private static final long MIB = 1 << 20;
  private static final long MOST = 1L << 42;

  static final Setting<Long> BLOCK_CACHE = Setting.of("memory.block-cache",
      SettingType.autoSize(8 * MIB, MOST, machine -> wholeMib(machine.memoryBytes() / 4)), "auto",
      "RocksDB's cache of blocks, outside of the heap. auto: a quarter of the memory of machine or container.");
  static final Setting<Long> MEMTABLES = Setting.of("memory.memtables",
      SettingType.autoSize(8 * MIB, 1L << 36,
          machine -> wholeMib(Math.clamp(machine.memoryBytes() / 16, 16 * MIB, 64 * MIB))),
      "auto",
      "Written data that is not in files yet, outside of the heap. auto: a sixteenth of the memory, at most 64MiB: larger ones insert more slowly.");
  static final Setting<Long> VERSION_CACHE = Setting.of("memory.version-cache",
      SettingType.autoSize(MIB, 1L << 40, machine -> wholeMib(machine.heapBytes() / 4)), "auto",
      "Newest versions of hot keys, on the heap. auto: a quarter of the heap.");
  static final Setting<Long> WORK = Setting.of("memory.work",
      SettingType.autoSize(MIB, 1L << 40, machine -> wholeMib(Math.max(machine.heapBytes() / 4, 32 * MIB))), "auto",
      "What running commands gather and write, on the heap; one that needs more is refused and does nothing.",
      "auto: a quarter of the heap, at least 32MiB.");
  static final List<Setting<?>> SETTINGS = List.of(BLOCK_CACHE, MEMTABLES, VERSION_CACHE, WORK);

  static MemoryConfig from(SettingValues values) {
    return new MemoryConfig(values.get(BLOCK_CACHE), values.get(MEMTABLES), values.get(VERSION_CACHE),
        values.get(WORK));
  }

  private static long wholeMib(long bytes) { return bytes / MIB * MIB; }
}
