package io.vertikv.server.config;

import io.vertikv.server.config.setting.Machine;
import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import java.util.List;

/**
 * How memory is shared out. The launcher sizes heap and direct memory before Java starts; this is the rest, and the
 * parts of the heap that cache versions and run commands. Of the memory that the process may use, by default: a quarter heap, an eighth
 * direct, a quarter block cache, at most 64 MiB memtables; the remainder is the operating system's page cache.
 *
 * @param grownMemtableBytes the memtables' limit when the data is large
 */
public record MemoryConfig(long blockCacheBytes, long memtableBytes, long grownMemtableBytes, long versionCacheBytes,
    long workBytes, long scriptBytes, long socketBytes) {
  private static final long MIB = 1 << 20;
  private static final long MOST = 1L << 42;

  static final Setting<Long> BLOCK_CACHE = Setting.of("memory.block-cache",
      SettingType.autoSize(8 * MIB, MOST, machine -> wholeMib(forData(machine) / 4)), "auto",
      "RocksDB's block cache, outside the heap. auto: a quarter of the memory of the machine or container.",
      "On a gateway, auto is 16MiB here and for the memtables, and 1MiB for the version cache.");
  static final Setting<Long> MEMTABLES = Setting.of("memory.memtables",
      SettingType.autoSize(8 * MIB, 1L << 36,
          machine -> wholeMib(Math.clamp(forData(machine) / 16, 16 * MIB, 64 * MIB))),
      "auto",
      "RocksDB's memtables, outside the heap. auto: a sixteenth of the "
          + "memory, at most 64MiB, because inserts into larger ones are slower.");
  static final Setting<Long> MEMTABLES_MAX = Setting.of("memory.memtables-max",
      SettingType.autoSize(0, 1L << 36, machine -> wholeMib(forData(machine) / 8)), "auto",
      "The memtables grow to a 2,048th of the data, or to three times their size once most data is in blob files.",
      "They take the difference from the block cache, up to this size. auto: an eighth of the memory.");
  static final Setting<Long> VERSION_CACHE = Setting.of("memory.version-cache",
      SettingType.autoSize(MIB, 1L << 40, machine -> machine.budget().cache()), "auto",
      "Cache of hot keys, on the heap. auto: what the other limits leave, 15 to 25% of the heap.");
  static final Setting<Long> WORK = Setting.of("memory.work",
      SettingType.autoSize(MIB, 1L << 40, machine -> machine.budget().work()), "auto",
      "Data that running commands collect and write, on the heap. A command that needs more fails without effect.",
      "auto: a quarter of the heap, at least 32MiB.");
  static final Setting<Long> SCRIPTS = Setting.of("memory.scripts",
      SettingType.autoSize(MIB, 1L << 40, machine -> machine.budget().scripts()), "auto",
      "Texts of cached scripts, on the heap; the least recently used are evicted. auto: about 1% of the heap, at most 64MiB.");
  static final Setting<Long> SOCKETS = Setting.of("memory.sockets",
      SettingType.autoSize(MIB, 1L << 40, machine -> machine.budget().sockets()), "auto",
      "Socket output buffers, in direct memory. At the limit each client gets 8KiB instead of 1MiB.",
      "auto: an eighth of the direct memory.");
  static final List<Setting<?>> SETTINGS = List.of(BLOCK_CACHE, MEMTABLES, MEMTABLES_MAX, VERSION_CACHE, WORK, SCRIPTS,
      SOCKETS);

  public MemoryConfig {
    // RocksDB charges its memtables to its cache, and needs at least half of that for blocks.
    if (memtableBytes > blockCacheBytes)
      throw new IllegalArgumentException("memory.memtables = " + memtableBytes / MIB
          + "MiB: must not exceed memory.block-cache = " + blockCacheBytes / MIB + "MiB");
  }

  static MemoryConfig from(SettingValues values) {
    return new MemoryConfig(values.get(BLOCK_CACHE), values.get(MEMTABLES),
        Math.min(values.get(MEMTABLES_MAX), (values.get(BLOCK_CACHE) + values.get(MEMTABLES)) / 2),
        values.get(VERSION_CACHE),
        values.get(WORK), values.get(SCRIPTS), values.get(SOCKETS));
  }

  /** A gateway's engine holds only a few records of its own. */
  private static long forData(Machine machine) {
    return machine.gateway() ? 64 * MIB : machine.memoryBytes();
  }

  private static long wholeMib(long bytes) { return bytes / MIB * MIB; }
}
