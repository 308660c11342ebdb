package io.vertikv.server.config;

import io.vertikv.server.config.setting.Setting;
import io.vertikv.server.config.setting.SettingType;
import io.vertikv.server.config.setting.SettingValues;
import java.util.List;

/** The consistency check, which compares the replicas of each region. */
public record CheckSettings(long intervalMillis, long bytesPerSecond) {
  private static final long INTERVAL_MILLIS_MAX = 365 * 86_400_000L;
  private static final long RATE_MIN = 64 << 10;

  static final Setting<Long> INTERVAL = Setting.of("check.interval", SettingType.time(0, INTERVAL_MILLIS_MAX), "1d",
      "How often replicas read the newly written parts of their region from disk and compare them, in the background.",
      "Each file is read for damage once in 7 such intervals, and each region is compared whole once in 28.",
      "0s: only by `vertikv ctl check`.");
  static final Setting<Long> RATE = Setting.of("check.rate", SettingType.autoSize(0, 1L << 40, _ -> 0), "auto",
      "How much a node reads per second for checks, at least 64KiB. `vertikv ctl check` reads the data twice.",
      "auto or 0: twice as much as check.interval needs for the node's data, and at least 16MiB.");

  static final List<Setting<?>> SETTINGS = List.of(INTERVAL, RATE);

  public CheckSettings {
    if (bytesPerSecond > 0 && bytesPerSecond < RATE_MIN)
      throw new IllegalArgumentException("check.rate must be auto or at least 64KiB");
  }

  static CheckSettings from(SettingValues values) { return new CheckSettings(values.get(INTERVAL), values.get(RATE)); }
}
