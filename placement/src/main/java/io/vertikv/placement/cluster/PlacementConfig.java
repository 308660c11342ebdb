package io.vertikv.placement.cluster;

import io.vertikv.placement.rule.Demand;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The settings in force. Only what was set is kept, so that a cluster which never touched a setting follows its default into
 * the next version. Every change raises the version; one that names an older version was made in ignorance and is refused.
 */
public final class PlacementConfig {
  public static final PlacementConfig STANDARD = new PlacementConfig(1, Map.of(), List.of("zone", "rack", "host"),
      EnumSet.of(SchedulerName.MERGE));
  /** All is watched, nothing is scheduled until somebody says so. */
  static final PlacementConfig PAUSED = new PlacementConfig(1, Map.of(), STANDARD.labelLevels,
      EnumSet.allOf(SchedulerName.class));

  private static final int FIVE = 5;

  private final long version;
  private final Map<PlacementSetting, Long> set;
  private final List<String> labelLevels;
  private final Set<SchedulerName> paused;
  private final long[] values = new long[PlacementSetting.values().length];

  /**
   * @param labelLevels names of the labels that tell locations apart, the most distant first
   * @throws IllegalArgumentException when a value is out of its bounds or contradicts another
   */
  public PlacementConfig(long version, Map<PlacementSetting, Long> set, List<String> labelLevels,
      Set<SchedulerName> paused) {
    Map<PlacementSetting, Long> mine = new EnumMap<>(PlacementSetting.class);
    mine.putAll(set);
    this.version = version;
    this.set = Collections.unmodifiableMap(mine);
    this.labelLevels = List.copyOf(labelLevels);
    Set<SchedulerName> off = EnumSet.noneOf(SchedulerName.class);
    off.addAll(paused);
    this.paused = Collections.unmodifiableSet(off);
    for (PlacementSetting setting : PlacementSetting.values())
      values[setting.ordinal()] = mine.getOrDefault(setting, setting.standard());
    Demand.requireLevels(labelLevels);
    mine.forEach(PlacementConfig::requireBounds);
    requireLess(PlacementSetting.DISCONNECTED_AFTER_MILLIS, PlacementSetting.DOWN_AFTER_MILLIS);
    requireLess(PlacementSetting.SLOW_STORE_RECOVERED_SCORE, PlacementSetting.SLOW_STORE_SCORE);
    requireLess(PlacementSetting.MERGE_REGION_BYTES, PlacementSetting.SPLIT_REGION_BYTES);
    requireLess(PlacementSetting.MERGE_REGION_KEYS, PlacementSetting.SPLIT_REGION_KEYS);
  }

  /** Of a new cluster: of three founders any one may die, of five any two. */
  static PlacementConfig founded(int stores) {
    long replicas = stores >= FIVE ? FIVE : Math.min(stores, PlacementSetting.REPLICAS.standard());
    return replicas == PlacementSetting.REPLICAS.standard()
        ? STANDARD
        : new PlacementConfig(1, Map.of(PlacementSetting.REPLICAS, replicas), STANDARD.labelLevels, STANDARD.paused);
  }

  /** True if one or two founders have set the number of replicas. After any change, an operator may have chosen it. */
  boolean hasReplicasOfFewFounders() {
    return version == 1 && get(PlacementSetting.REPLICAS) < PlacementSetting.REPLICAS.standard();
  }

  private static void requireBounds(PlacementSetting setting, long value) {
    if (value < setting.least() || value > setting.most()) {
      throw new IllegalArgumentException(
          setting.label() + " must be from " + setting.least() + " to " + setting.most() + ": " + value);
    }
  }

  private void requireLess(PlacementSetting less, PlacementSetting more) {
    if (get(less) >= get(more)) {
      throw new IllegalArgumentException(
          less.label() + " (" + get(less) + ") must be less than " + more.label() + " (" + get(more) + ")");
    }
  }

  public long get(PlacementSetting setting) { return values[setting.ordinal()]; }

  public long version() { return version; }

  /** What was set, as opposed to what is so by default. */
  public Map<PlacementSetting, Long> set() {
    return set;
  }

  public List<String> labelLevels() { return labelLevels; }

  public Set<SchedulerName> paused() { return paused; }

  public boolean runs(SchedulerName scheduler) { return !paused.contains(scheduler); }

  /** False: all schedulers are paused. */
  public boolean runsAny() {
    return paused.size() < SchedulerName.values().length;
  }

  /** The version after, with these changed. */
  public PlacementConfig with(Map<PlacementSetting, Long> changes) {
    Map<PlacementSetting, Long> more = new EnumMap<>(PlacementSetting.class);
    more.putAll(set);
    more.putAll(changes);
    return new PlacementConfig(version + 1, more, labelLevels, paused);
  }

  public PlacementConfig with(PlacementSetting setting, long value) { return with(Map.of(setting, value)); }

  public PlacementConfig withLevels(List<String> levels) {
    return new PlacementConfig(version + 1, set, levels, paused);
  }

  public PlacementConfig with(SchedulerName scheduler, boolean runs) {
    Set<SchedulerName> off = EnumSet.noneOf(SchedulerName.class);
    off.addAll(paused);
    if (runs) off.remove(scheduler);
    else off.add(scheduler);
    return new PlacementConfig(version + 1, set, labelLevels, off);
  }

  /** With the scheduler merge running. The version stays, because nobody has changed anything. */
  PlacementConfig merging() {
    return new PlacementConfig(version, set, labelLevels, with(SchedulerName.MERGE, true).paused);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PlacementConfig that && version == that.version && set.equals(that.set)
        && labelLevels.equals(that.labelLevels) && paused.equals(that.paused);
  }

  @Override
  public int hashCode() { return Long.hashCode(version); }

  @Override
  public String toString() { return "version " + version + " " + set + " levels " + labelLevels + " paused " + paused; }
}
