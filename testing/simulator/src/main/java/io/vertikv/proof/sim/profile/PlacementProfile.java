package io.vertikv.proof.sim.profile;

import io.vertikv.placement.cluster.ClusterCommand;
import io.vertikv.placement.cluster.PlacementConfig;
import io.vertikv.placement.cluster.PlacementSetting;
import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.rule.Demand;
import io.vertikv.placement.rule.LabelConstraint;
import io.vertikv.placement.rule.PlacementRule;
import io.vertikv.placement.rule.StoreLabels;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.Feature;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/**
 * The part of the {@link FaultProfile} that placement has to do with: how the placement group is set up, and
 * what troubles it. Milliseconds are placement's
 * ({@code PlacementLoop}).
 */
public final class PlacementProfile {
  /** The cost of a run grows with the square of its regions, so few runs have many. */
  private static final int RUNS_PER_LARGE_RUN = 20;
  private static final int MANY_REGIONS = 60;
  private static final long NO_SPLIT = 1L << 30;

  private final boolean present;
  private final boolean alone;
  private final boolean losesAStore;
  private final boolean returnsIt;
  private final double transfer;
  private final double joins;
  private final double commands;
  private final int zones;
  private final int regionsMax;
  private final Map<PlacementSetting, Long> layoutSettings = new EnumMap<>(PlacementSetting.class);
  /** See {@link #isOverloaded}; 0: never. */
  private long overloadRounds;
  private final Map<PlacementSetting, Long> settings = new EnumMap<>(PlacementSetting.class);
  private final Set<SchedulerName> schedulers = EnumSet.noneOf(SchedulerName.class);

  /** @param sized the regions and their leaders stay where they are, and the other settings are the defaults */
  PlacementProfile(RandomGenerator random, Swarm swarm, boolean sized) {
    present = swarm.has(SimFeature.PLACEMENT);
    losesAStore = swarm.has(SimFeature.LOST_STORE);
    // The nemesis would move replicas to a gateway or a lost store, or against a rule.
    alone = random.nextInt(3) == 0 || swarm.focused() || losesAStore || swarm.has(SimFeature.GATEWAY)
        || swarm.has(SimFeature.PLACEMENT_RULE) || swarm.has(SimFeature.GROWTH) || swarm.lowersReplicas();
    returnsIt = random.nextBoolean();
    transfer = swarm.rate(SimFeature.ORACLE_OUTAGES, 0.02);
    joins = random.nextBoolean() ? 0 : random.nextDouble() * 0.02;
    commands = swarm.rate(SimFeature.DRAINS, 0.02);
    if (sized) {
      zones = ClusterSize.ZONES;
      schedulers
          .addAll(List.of(SchedulerName.REPLICA_REPAIR, SchedulerName.EVICT_LEADERS, SchedulerName.EVICT_SLOW_STORE));
      regionsMax = 0;
      return;
    }
    zones = 1 + random.nextInt(4);
    for (SchedulerName each : SchedulerName.values()) if (random.nextBoolean()) schedulers.add(each);
    if (alone || random.nextBoolean()) schedulers.add(SchedulerName.REPLICA_REPAIR);
    if (swarm.has(SimFeature.SERVICE_CHECK)) schedulers.add(SchedulerName.EVICT_SLOW_STORE);
    if (swarm.has(SimFeature.RECOVERY)) schedulers.add(SchedulerName.BALANCE_LEADERS);
    if (swarm.has(SimFeature.GROWTH)) schedulers.add(SchedulerName.SPLIT);
    set(random);
    // At a copy site only the nemesis splits regions.
    regionsMax = swarm.isCopySite()
        ? 0
        : random.nextInt(RUNS_PER_LARGE_RUN) == 0 ? MANY_REGIONS : 4 + random.nextInt(12);
    setLayout(random);
  }

  private void setLayout(RandomGenerator random) {
    layoutSettings.put(PlacementSetting.GATHER_LEADERS, (long) random.nextInt(2));
    layoutSettings.put(PlacementSetting.SPREAD_AFTER_MILLIS, 1_000L + random.nextInt(3_000));
    layoutSettings.put(PlacementSetting.GATHER_AFTER_MILLIS, 1_000L + random.nextInt(3_000));
    overloadRounds = random.nextBoolean() ? 0 : 5 + random.nextInt(25);
  }

  /** Whether the run has drawn 1 for {@code gather-leaders}. A sized run draws nothing. */
  public boolean gathersLeaders() {
    return layoutSettings.getOrDefault(PlacementSetting.GATHER_LEADERS, 0L) == 1;
  }

  public boolean balancesLeaders() { return present && schedulers.contains(SchedulerName.BALANCE_LEADERS); }

  public boolean evictsLeaders() { return present && schedulers.contains(SchedulerName.EVICT_LEADERS); }

  public boolean merges() { return present && schedulers.contains(SchedulerName.MERGE); }

  /** Whether the stores report, at this time of the faults, a load that is too high for one store. */
  public boolean isOverloaded(long nowNanos) {
    return overloadRounds > 0 && nowNanos / FaultProfile.ROUND_NANOS / overloadRounds % 2 == 1;
  }

  private void set(RandomGenerator random) {
    long disconnected = 12_000 + random.nextInt(20_000);
    // A backup leaves a default out, and the target's own value might then be above the restored DOWN_AFTER_MILLIS.
    if (disconnected == PlacementSetting.DISCONNECTED_AFTER_MILLIS.standard()) disconnected++;
    settings.put(PlacementSetting.DISCONNECTED_AFTER_MILLIS, disconnected);
    settings.put(PlacementSetting.DOWN_AFTER_MILLIS, disconnected + 1 + random.nextInt(40_000));
    settings.put(PlacementSetting.PREPARING_MILLIS_MAX, (long) random.nextInt(60_000));
    settings.put(PlacementSetting.COLLECT_MILLIS_MAX, (long) random.nextInt(100_000));
    settings.put(PlacementSetting.STORE_ADDS_PER_MINUTE, 30L + random.nextInt(1_000));
    settings.put(PlacementSetting.STORE_REMOVES_PER_MINUTE, 30L + random.nextInt(1_000));
    settings.put(PlacementSetting.STORE_ADDING_MAX, 1L + random.nextInt(8));
    settings.put(PlacementSetting.PATROL_MILLIS, 1_000L + random.nextInt(20_000));
    settings.put(PlacementSetting.MOVE_STEP_MILLIS_MAX, 10_000L + random.nextInt(100_000));
    settings.put(PlacementSetting.QUICK_STEP_MILLIS_MAX, 5_000L + random.nextInt(30_000));
    settings.put(PlacementSetting.RESEND_MILLIS, 500L + random.nextInt(10_000));
    settings.put(PlacementSetting.SPLIT_REGION_KEYS, 2L + random.nextInt(40));
    settings.put(PlacementSetting.SPLIT_REGION_BYTES, 1_024L + random.nextInt(4_000));
    settings.put(PlacementSetting.SPLIT_LOAD, 2_000L + random.nextInt(100_000));
    settings.put(PlacementSetting.HOT_LOAD_MIN, 1L + random.nextInt(5_000));
    settings.put(PlacementSetting.MERGE_REGION_BYTES, settings.get(PlacementSetting.SPLIT_REGION_BYTES) / 2);
    settings.put(PlacementSetting.MERGE_REGION_KEYS, settings.get(PlacementSetting.SPLIT_REGION_KEYS) / 2);
    settings.put(PlacementSetting.MERGE_AFTER_MILLIS, 1_000L + random.nextInt(20_000));
  }

  /** Timestamps come from the placement group, and its driver runs. */
  public boolean present() {
    return present;
  }

  /** Nobody else splits regions or changes who takes part in them. */
  public boolean alone() {
    return present && alone;
  }

  /** Every region gets back the replicas that it shall have. */
  public boolean repairs() {
    return present && schedulers.contains(SchedulerName.REPLICA_REPAIR);
  }

  /** A store dies for good, and others take its place. */
  public boolean losesAStore() {
    return present && losesAStore;
  }

  /** The one that was lost comes back after others have taken its place. */
  public boolean returnsIt() {
    return returnsIt;
  }

  /** The chance that the placement group gets another leader. */
  public double transfer() {
    return transfer;
  }

  /** The chance that the placement group gets one more replica. */
  public double joins() {
    return joins;
  }

  /** The chance that an operator drains or removes a store, or thinks better of it. */
  public double commands() {
    return commands;
  }

  /** Replicas are to be as far apart as there are zones for. */
  public StoreLabels labels(long store) {
    return zones == 1 ? StoreLabels.NONE : StoreLabels.of("zone", "z" + store % zones);
  }

  /**
   * A rule for three or four replicas, perhaps with the leaders in one zone.
   *
   * @param slots the keys are Redis keys, so the rule can be for some slots, if regions split
   */
  public PlacementRule rule(RandomGenerator random, int stores, boolean slots) {
    int replicas = stores - (losesAStore ? 1 : 0) > 3 ? 3 + random.nextInt(2) : 3;
    List<LabelConstraint> leader = zones == 1 ? List.of() : List.of(LabelConstraint.in("zone", "z1"));
    List<Demand> demands = PlacementRule.demands(replicas, List.of(), leader, List.of("zone"));
    if (!slots || !schedulers.contains(SchedulerName.SPLIT))
      return new PlacementRule("all", Bytes.EMPTY, Bytes.EMPTY, 0, demands);
    int first = 1 + random.nextInt(KeyHash.SLOTS - 1);
    int behind = first + 1 + random.nextInt(KeyHash.SLOTS - first);
    return new PlacementRule("slots", Bytes.of(RedisKeys.slot(0, first).start()),
        Bytes.of(RedisKeys.slot(0, behind).start()), 1, demands);
  }

  /** What is to be said next so that the record becomes what it shall be; empty: it is. */
  public Optional<ClusterCommand> next(PlacementConfig now, int clusterVersion, int regions, boolean healed) {
    Map<PlacementSetting, Long> wanted = new EnumMap<>(settings);
    if (clusterVersion >= Feature.GATHERED_LEADERS.since()) wanted.putAll(layoutSettings);
    // Without limits regions merge, and with them they split again. Like any other fault, that must end.
    boolean staysUnlimited = healed && now.get(PlacementSetting.SPLIT_REGION_KEYS) == NO_SPLIT;
    if (regions >= regionsMax || staysUnlimited) {
      wanted.put(PlacementSetting.SPLIT_REGION_KEYS, NO_SPLIT);
      wanted.put(PlacementSetting.SPLIT_REGION_BYTES, NO_SPLIT);
      wanted.put(PlacementSetting.SPLIT_LOAD, NO_SPLIT);
    }
    if (!now.set().entrySet().containsAll(wanted.entrySet()))
      return Optional.of(new ClusterCommand.Configure(0, wanted));
    for (SchedulerName each : SchedulerName.values()) {
      boolean runs = schedulers.contains(each);
      if (now.runs(each) != runs) return Optional.of(new ClusterCommand.SwitchScheduler(each, runs));
    }
    return Optional.empty();
  }
}
