package io.vertikv.server.config;

import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.snapshot.SnapshotConfig;
import java.util.List;

/** How fast regions are copied between stores. */
public record SnapshotSettings(long bytesPerSecond, int transfers, int slowdownMax) {
  private static final long MIB = 1 << 20;

  static final Setting<Long> RATE = Setting.of("snapshot.rate",
      SettingType.autoSize(MIB, 1L << 40, machine -> Math.min(16 * MIB * machine.processors(), 1024 * MIB)), "auto",
      "Bytes of snapshots that a node sends each second, and that it receives.",
      "auto: 16MiB for each processor, at most 1GiB.");
  static final Setting<Integer> TRANSFERS = Setting.of("snapshot.transfers",
      SettingType.autoInteger(1, SnapshotConfig.TRANSFERS_MAX, machine -> Math.clamp(machine.processors(), 2, 32)),
      "auto",
      "Snapshots that a node sends at a time, and that it receives. Each takes its region's size on both disks.",
      "auto: one for each processor, from 2 to 32.");
  static final Setting<Integer> SLOWDOWN_MAX = Setting.of("snapshot.slowdown-max",
      SettingType.integer(1, BackgroundShare.SLOWDOWN_MAX), "8",
      "While clients or engines are slowed, a node divides the rates of its background work by up to this number.",
      "1: transfers, jobs, checks and index builds keep their rates, so a repair ends sooner.");

  static final List<Setting<?>> SETTINGS = List.of(RATE, TRANSFERS, SLOWDOWN_MAX);

  static SnapshotSettings from(SettingValues values) {
    return new SnapshotSettings(values.get(RATE), values.get(TRANSFERS), values.get(SLOWDOWN_MAX));
  }
}
