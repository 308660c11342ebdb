package io.vertikv.placement.cluster;

import java.util.Locale;
import java.util.Optional;

/** Every number that can be changed while the cluster runs. The code is what is stored; it is never used again. */
public enum PlacementSetting {
  REPLICAS(1, 3, 1, 9, "voters per region, unless a placement rule applies"), //
  DISCONNECTED_AFTER_MILLIS(2, 20_000, 1_000, 3_600_000, "time without a heartbeat until a store is disconnected"), //
  DOWN_AFTER_MILLIS(3, 1_800_000, 2_000, 86_400_000, "time without a heartbeat until a store's replicas are replaced"), //
  PREPARING_MILLIS_MAX(4, 1_800_000, 0, 86_400_000, "time until a new store is serving, even if unbalanced"), //
  COLLECT_MILLIS_MAX(5, 300_000, 0, 3_600_000, "how long a new placement leader waits for region reports"), //
  REPLICA_OPERATORS_MAX(6, 256, 0, 100_000, "concurrent repairs"), //
  LEADER_OPERATORS_MAX(7, 64, 0, 100_000, "concurrent leader transfers for balancing; the same again for eviction"), //
  REGION_OPERATORS_MAX(8, 256, 0, 100_000, "concurrent replica moves for balancing"), //
  HOT_OPERATORS_MAX(9, 16, 0, 100_000, "concurrent moves and leader transfers of hot regions"), //
  SPLIT_OPERATORS_MAX(10, 32, 0, 100_000, "concurrent splits"), //
  MERGE_OPERATORS_MAX(11, 8, 0, 100_000, "concurrent merges, including the moves that prepare them"), //
  STORE_ADDS_PER_MINUTE(12, 600, 0, 100_000, "replicas added to a store per minute"), //
  STORE_REMOVES_PER_MINUTE(13, 600, 0, 100_000, "replicas removed from a store per minute for balancing"), //
  STORE_ADDING_MAX(14, 8, 1, 10_000,
      "replicas being added to one store at a time; unless set, at least two for each event loop"), //
  STORE_PENDING_PEERS_MAX(15, 64, 1, 100_000, "lagging replicas above which a store receives no more"), //
  LEADER_TOLERANCE_PERMILLE(16, 20, 0, 1_000, "tolerated difference in leaders, relative to the mean"), //
  REGION_TOLERANCE_PERMILLE(17, 20, 0, 1_000, "tolerated difference in size, relative to the mean"), //
  HOT_TOLERANCE_PERMILLE(18, 100, 0, 10_000, "tolerated excess load, relative to the mean"), //
  HOT_LOAD_MIN(19, 128 << 10, 1, 1L << 40, "minimum load of a hot region, in bytes per second"), //
  QUERY_COST_BYTES(20, 512, 0, 1 << 20, "load that one query counts as, in bytes"), //
  SPLIT_REGION_BYTES(21, 256 << 20, 1 << 10, 1L << 40, "size above which a region is split"), //
  SPLIT_REGION_KEYS(22, 2_560_000, 2, 1L << 40, "keys above which a region is split"), //
  SPLIT_LOAD(23, 64 << 20, 1, 1L << 40, "load above which a region is split, in bytes per second"), //
  SPLIT_LOAD_BALANCE_PERMILLE(24, 750, 500, 1_000, "largest share of the load that one half may keep"), //
  MERGE_REGION_BYTES(25, 20 << 20, 0, 1L << 40, "size below which a region is merged into a neighbour"), //
  MERGE_REGION_KEYS(26, 200_000, 0, 1L << 40, "keys below which a region is merged into a neighbour"), //
  MERGE_AFTER_MILLIS(27, 3_600_000, 0, 604_800_000,
      "time after a split or a placement failover before a region may merge"), //
  LOW_SPACE_PERMILLE(28, 200, 0, 900,
      "share of free disk space below which a store receives no replicas, unless it has under 100 and over 8 GiB free"), //
  SLOW_STORE_SCORE(29, 80, 2, 100, "slow score at which a store's leaders are evicted"), //
  SLOW_STORE_RECOVERED_SCORE(30, 10, 1, 99, "slow score at which a store receives leaders again"), //
  PATROL_MILLIS(31, 60_000, 1_000, 3_600_000, "interval in which every region that needs work is checked again"), //
  MOVE_STEP_MILLIS_MAX(32, 600_000, 1_000, 86_400_000,
      "how long a new replica may take to catch up, besides the transfer of its snapshot"), //
  QUICK_STEP_MILLIS_MAX(33, 30_000, 1_000, 3_600_000, "how long any other step of an operator may take"), //
  RESEND_MILLIS(34, 10_000, 500, 600_000, "time until an unconfirmed step is resent"), //
  OPERATORS_PER_TICK_MAX(35, 128, 1, 100_000, "operators that one scheduling round may start"), //
  REPLICA_REMOVAL_DELAY_MILLIS(36, 600_000, 0, 86_400_000,
      "time in which a lower number of replicas can be undone, before a copy is deleted"), //
  GATHER_LEADERS(37, 1, 0, 1, "1: one store leads all regions while it has the capacity; 0: leaders always spread"), //
  SPREAD_AFTER_MILLIS(38, 30_000, 1_000, 86_400_000, "how long the leading store is overloaded before leaders spread"), //
  GATHER_AFTER_MILLIS(39, 60_000, 1_000, 86_400_000, "how long the load is low before spread leaders gather again");

  private final int code;
  private final long standard;
  private final long least;
  private final long most;
  private final String meaning;

  PlacementSetting(int code, long standard, long least, long most, String meaning) {
    this.code = code;
    this.standard = standard;
    this.least = least;
    this.most = most;
    this.meaning = meaning;
  }

  int code() { return code; }

  /** Its value unless set. */
  public long standard() {
    return standard;
  }

  public long least() { return least; }

  public long most() { return most; }

  public String meaning() { return meaning; }

  /** True if its value is bytes, or bytes per second, and so may be written with a unit. */
  public boolean isSize() {
    return name().endsWith("_BYTES") || this == HOT_LOAD_MIN || this == SPLIT_LOAD;
  }

  /** True if it can be set only from {@link io.vertikv.store.version.Feature#GATHERED_LEADERS} on. */
  public boolean concernsGatheredLeaders() {
    return this == GATHER_LEADERS || this == SPREAD_AFTER_MILLIS || this == GATHER_AFTER_MILLIS;
  }

  /** {@code down-after-millis}. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  public static Optional<PlacementSetting> named(String label) {
    for (PlacementSetting setting : values()) if (setting.label().equals(label)) return Optional.of(setting);
    return Optional.empty();
  }
}
