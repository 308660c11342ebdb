package io.vertikv.placement.driver;

import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.report.PeerRole;
import io.vertikv.placement.report.RegionPeer;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.scheduler.ClusterView;
import io.vertikv.placement.scheduler.RegionNeeds;
import io.vertikv.placement.scheduler.RuleProgress;
import io.vertikv.placement.topology.RegionEntry;
import io.vertikv.placement.topology.ReportOutcome;
import io.vertikv.store.bytes.Bytes;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/**
 * Knows which regions are in which condition, which need work, and how far each rule is met. A region is assessed when it is
 * reported and when something changes that it depends on ({@link AffectedRegions}), so no question and no scheduler has to pass
 * over all regions.
 */
final class RegionCensus {
  /** The most regions that are assessed in one step after a change of the record or of a store. */
  static final int STEP_MAX = 5_000;
  private static final RegionCondition[] CONDITIONS = RegionCondition.values();

  /**
   * What a region contributes to the census.
   *
   * @param start the key under which the region is listed
   * @param conditions one bit for each {@link RegionCondition}
   * @param rule null if none counts for the region
   * @param wakeUp null unless the region needs work at a later time
   */
  private record Assessment(Bytes start, int conditions, RegionHealth health, boolean needy, RuleProgress rule,
      WakeUp wakeUp) {
    boolean isBlank() {
      return conditions == 0 && health == RegionHealth.GOOD && !needy && rule == null && wakeUp == null;
    }
  }

  private record WakeUp(long millis, long region) {}

  private final RollCalls rollCalls;
  private final AffectedRegions affected;
  /** Without the regions that contribute nothing. */
  private final Map<Long, Assessment> assessments = new HashMap<>();
  private final Map<RegionCondition, NavigableMap<Bytes, Long>> byCondition = new EnumMap<>(RegionCondition.class);
  /** The map of the good regions stays empty. */
  private final Map<RegionHealth, NavigableMap<Bytes, Long>> byHealth = new EnumMap<>(RegionHealth.class);
  private final NavigableMap<Bytes, Long> needy = new TreeMap<>();
  private final Map<String, RuleProgress> byRule = new HashMap<>();
  private final NavigableSet<WakeUp> wakeUps = new TreeSet<>(
      Comparator.comparingLong(WakeUp::millis).thenComparingLong(WakeUp::region));
  private ClusterView view;
  private RegionNeeds needs;

  RegionCensus(ClusterView view, RollCalls rollCalls) {
    this.rollCalls = rollCalls;
    affected = new AffectedRegions(view, rollCalls);
    for (RegionCondition condition : CONDITIONS) byCondition.put(condition, new TreeMap<>());
    for (RegionHealth health : RegionHealth.values()) byHealth.put(health, new TreeMap<>());
    adopt(view);
  }

  private void adopt(ClusterView next) {
    view = next;
    needs = new RegionNeeds(next);
    affected.compare(next);
  }

  /**
   * Takes a new view, and assesses the next of the regions that have been affected by changes.
   *
   * @param found receives the ids of those that need work
   */
  void advance(ClusterView next, LongConsumer found) {
    adopt(next);
    List<RegionEntry> batch = affected.next(STEP_MAX, view);
    for (WakeUp each : wakeUps) {
      if (each.millis > view.now() || batch.size() >= STEP_MAX) break;
      batch.add(view.regions().get(each.region));
    }
    for (RegionEntry region : batch) if (assess(region)) found.accept(region.id());
  }

  /** A report was accepted. Returns whether its region needs work. */
  boolean reported(ReportOutcome.Accepted report) {
    report.superseded().forEach(old -> replace(old.id(), null));
    RegionEntry region = report.entry();
    Assessment before = assessments.get(region.id());
    // New figures seldom end a need, and the patrol finds out if they have.
    boolean stillNeedy = !report.changed() && before != null && before.needy;
    boolean isNeedy = assess(region, stillNeedy ? view.now() : needs.dueMillis(region));
    if (view.config().runs(SchedulerName.MERGE))
      Stream.of(view.regions().before(region), view.regions().after(region)).filter(Objects::nonNull)
          .forEach(this::assess);
    return isNeedy;
  }

  /** Returns whether the region needs work now. */
  boolean assess(RegionEntry region) {
    return assess(region, needs.dueMillis(region));
  }

  private boolean assess(RegionEntry region, long dueMillis) {
    int demanded = view.replicasDemanded(region);
    int conditions = 0;
    for (RegionCondition condition : CONDITIONS)
      if (is(region, condition, demanded)) conditions |= 1 << condition.ordinal();
    boolean isNeedy = dueMillis <= view.now();
    WakeUp wakeUp = isNeedy || dueMillis == Long.MAX_VALUE ? null : new WakeUp(dueMillis, region.id());
    Assessment next = new Assessment(region.region().start(), conditions, health(region), isNeedy,
        RuleProgress.of(region, view), wakeUp);
    replace(region.id(), next.isBlank() ? null : next);
    return isNeedy;
  }

  /** @param region boxed once for all the maps that list it */
  private void replace(Long region, Assessment next) {
    Assessment before = next == null ? assessments.remove(region) : assessments.put(region, next);
    if (Objects.equals(before, next)) return;
    if (before != null) count(region, before, -1);
    if (next != null) count(region, next, 1);
  }

  private void count(Long region, Assessment assessment, int sign) {
    Consumer<Map<Bytes, Long>> list = sign > 0
        ? all -> all.put(assessment.start, region)
        : all -> all.remove(assessment.start);
    for (RegionCondition condition : CONDITIONS)
      if ((assessment.conditions & 1 << condition.ordinal()) != 0) list.accept(byCondition.get(condition));
    if (assessment.health != RegionHealth.GOOD) list.accept(byHealth.get(assessment.health));
    if (assessment.needy) list.accept(needy);
    if (assessment.wakeUp != null && sign > 0) wakeUps.add(assessment.wakeUp);
    if (assessment.wakeUp != null && sign < 0) wakeUps.remove(assessment.wakeUp);
    if (assessment.rule == null) return;
    String rule = assessment.rule.rule().id();
    if (byRule.merge(rule, assessment.rule, (sum, share) -> sum.plus(share, sign)).regions() == 0) byRule.remove(rule);
  }

  private boolean is(RegionEntry region, RegionCondition condition, int demanded) {
    return switch (condition) {
      case DOWN_PEER -> !region.health().down().isEmpty();
      case PENDING_PEER -> !region.health().pending().isEmpty();
      case MISSING_PEER -> region.peers().size() < demanded;
      case EXTRA_PEER -> region.peers().size() > demanded;
      case FEW_REPLICAS -> demanded < view.replicasAdvised();
      case SINGLE_COPY -> workingVoters(region) < 2;
      case LOST_STORE -> hasLostStore(region);
      case JOINT -> region.peers().isJoint();
      case OVERSIZED -> region.bytes() > view.get(PlacementSetting.SPLIT_REGION_BYTES)
          || region.keys() > view.get(PlacementSetting.SPLIT_REGION_KEYS);
      case LARGE_KEY -> region.holdsOneKey() && is(region, RegionCondition.OVERSIZED, demanded);
      case EMPTY -> region.isMeasured() && region.keys() == 0;
      case SILENT -> view.lostLongAgo(view.store(region.leader().store())) || rollCalls.isMissing(region);
    };
  }

  private RegionHealth health(RegionEntry region) {
    int voters = 0;
    int silentVoters = 0;
    boolean degraded = !region.health().down().isEmpty();
    for (RegionPeer peer : region.peers().list()) {
      boolean silent = !view.store(peer.store()).alive(view.config(), view.now());
      degraded |= silent;
      if (peer.role() == PeerRole.LEARNER) continue;
      voters++;
      if (silent) silentVoters++;
    }
    if (2 * silentVoters >= voters || rollCalls.isMissing(region)) return RegionHealth.LEADERLESS;
    if (degraded) return RegionHealth.DEGRADED;
    return region.health().good() ? RegionHealth.GOOD : RegionHealth.PENDING;
  }

  /** A store that is being removed, or was silent for a moment, still has its copy. */
  private int workingVoters(RegionEntry region) {
    int voters = 0;
    for (RegionPeer peer : region.peers().list()) {
      boolean works = !region.health().down().contains(peer.id()) && !view.lostLongAgo(view.store(peer.store()));
      if (works && peer.role() != PeerRole.LEARNER) voters++;
    }
    return voters;
  }

  private boolean hasLostStore(RegionEntry region) {
    for (RegionPeer peer : region.peers().list()) if (view.isLost(view.store(peer.store()))) return true;
    return false;
  }

  /** The ids of the regions in this condition, by their start keys. */
  NavigableMap<Bytes, Long> in(RegionCondition condition) {
    return Collections.unmodifiableNavigableMap(byCondition.get(condition));
  }

  /** The ids of the regions of this health, by their start keys. Good regions are not listed. */
  NavigableMap<Bytes, Long> of(RegionHealth health) {
    return Collections.unmodifiableNavigableMap(byHealth.get(health));
  }

  /** The ids of the regions that need work, by their start keys. */
  NavigableMap<Bytes, Long> needy() {
    return Collections.unmodifiableNavigableMap(needy);
  }

  RuleProgress progress(PlacementRule rule) { return RuleProgress.of(rule, byRule.get(rule.id()), view); }

  /** Whether some regions are still counted by earlier rules or settings. */
  boolean isRecounting() {
    return affected.hasRanges();
  }
}
