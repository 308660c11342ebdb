package io.vertikv.server.config;

import io.vertikv.server.config.choice.SyncSetting;
import io.vertikv.server.config.setting.Quantities;
import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import java.nio.file.Path;
import java.util.List;

/** Where data lies and when it is safe there. */
public record StorageConfig(Path data, SyncSetting sync, long syncIntervalMillis, long logSegmentBytes,
    long logTotalBytes, long logRetentionBytes, long catchUpBytesPerSecond, long freeBytesMin, long leaseBytesMax,
    long stallMillisMax) {
  static final Setting<Path> DATA = Setting.of("data", SettingType.folder(), "./data",
      "Data folder. It is created if it does not exist. Only one process at a time may use it.");
  static final Setting<SyncSetting> SYNC = Setting.of("sync", SettingType.choice(SyncSetting.class), "always",
      "When a write is fsynced. always: before its reply, so no acknowledged write is lost.",
      "interval: every log.sync-interval; a power failure may lose the writes of that interval.",
      "never: the operating system decides; a crash of the process alone loses nothing.",
      "With interval and never, a reply of the change feed, as for a standby, waits for an fsync.");
  static final Setting<Long> SYNC_INTERVAL = Setting.of("log.sync-interval", SettingType.time(1, 60_000), "1s",
      "How often the log is fsynced with sync = interval.");
  static final Setting<Long> SEGMENT_SIZE = Setting.of("log.segment-size", SettingType.size(1 << 20, 1L << 30), "64MiB",
      "Size of one file of the Raft log. Disk space is freed one file at a time.");
  static final Setting<Long> TOTAL_SIZE = Setting.of("log.total-size", SettingType.size(4 << 20, 1L << 40), "1GiB",
      "When the log has grown by this size, the engine is flushed so that old segments can be deleted.",
      "A larger value means fewer flushes and a longer replay after a crash.");
  static final Setting<Long> RETENTION_SIZE = Setting.of("log.retention-size",
      SettingType.autoSize(0, 1L << 40, _ -> 0),
      "auto",
      "How far the log may exceed log.total-size to keep what an absent node has missed. Beyond that, the node gets",
      "whole regions. The log also gives way when the disk fills up. A restart reads the whole log.",
      "auto or 0: a tenth of the disk, and at most 32GiB.");
  static final Setting<Long> CATCH_UP_RATE = Setting.of("log.catch-up-rate",
      SettingType.autoSize(0, 1L << 40, machine -> machine.processors() * (8L << 20)), "auto",
      "Bytes a second by which a node that is behind gains on the logs of all other nodes; new writes come on top.",
      "The sending nodes apply it, except in regions whose writes wait for that node.",
      "auto: 8MiB for each processor. 0: no limit.");
  static final Setting<Long> FREE_MIN = Setting.of("disk.free-min", SettingType.size(16 << 20, 1L << 40), "256MiB",
      "With less free space on the data folder's disk, commands that may add data get MISCONF; reads and deletes",
      "still work. The remaining space is for deletes, the log and compactions.");
  static final Setting<Long> LEASE_MAX = Setting.of("disk.lease-max", SettingType.autoSize(0, 1L << 50, _ -> 0), "auto",
      "A retention lease that retains more on this node, such as the lease of a stopped backup job, is dropped.",
      "auto or 0: the free space above disk.free-min, and at least 64MiB.");
  static final Setting<Long> STALL_MAX = Setting.of("disk.stall-max", SettingType.time(0, 86_400_000), "60s",
      "The node exits if a write or fsync of the Raft log takes this long. 0: never.",
      "It turns unready and hands over its leaders after a few seconds in any case.");
  static final List<Setting<?>> TOP = List.of(DATA, SYNC);
  static final List<Setting<?>> DISK = List.of(FREE_MIN, LEASE_MAX, STALL_MAX);
  static final List<Setting<?>> LOG = List.of(SYNC_INTERVAL, SEGMENT_SIZE, TOTAL_SIZE, RETENTION_SIZE, CATCH_UP_RATE);

  public StorageConfig {
    if (logTotalBytes < 2 * logSegmentBytes)
      throw new IllegalArgumentException("log.total-size = %s: must be at least twice log.segment-size, which is %s"
          .formatted(Quantities.size(logTotalBytes), Quantities.size(logSegmentBytes)));
  }

  static StorageConfig from(SettingValues values) {
    return new StorageConfig(values.get(DATA), values.get(SYNC), values.get(SYNC_INTERVAL), values.get(SEGMENT_SIZE),
        values.get(TOTAL_SIZE), values.get(RETENTION_SIZE), values.get(CATCH_UP_RATE),
        values.get(FREE_MIN), values.get(LEASE_MAX), values.get(STALL_MAX));
  }
}
