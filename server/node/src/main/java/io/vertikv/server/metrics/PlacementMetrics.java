package io.vertikv.server.metrics;

import static io.vertikv.server.metrics.MetricFamily.counters;
import static io.vertikv.server.metrics.MetricFamily.gauges;

import io.vertikv.placement.cluster.SchedulerName;
import io.vertikv.placement.driver.ReplicaWarning;
import io.vertikv.placement.driver.StoreStatus;
import io.vertikv.placement.scheduler.Obstacle;
import io.vertikv.placement.scheduler.ObstacleCause;
import io.vertikv.placement.scheduler.PlacementTask;
import io.vertikv.placement.scheduler.SpreadCause;
import io.vertikv.placement.topology.StoreState;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The metrics of the whole cluster. Only the placement leader has series, because a 0 from another node would look like a healthy
 * cluster. Regions are counted and never labels, so the number of series does not depend on them.
 */
final class PlacementMetrics {
  private static final double MILLIS_PER_SECOND = 1e3;

  static final List<MetricFamily<?>> ALL = List.of(
      gauges("vertikv_placement_stores", "Stores in each state, without gateways.", "state",
          atLeader(now -> states(now, false))),
      gauges("vertikv_placement_gateways", "Gateways in each state.", "state", atLeader(now -> states(now, true))),
      gauges("vertikv_placement_store_silence_seconds",
          "Time since the store's last heartbeat, or since this leader's election.", "store",
          atLeader(now -> byStore(now, store -> store.silentMillis() / MILLIS_PER_SECOND))),
      gauges("vertikv_placement_store_draining", "1 if the store is drained of leaders.", "store",
          atLeader(now -> byStore(now, store -> store.record().draining() ? 1 : 0))),
      gauges("vertikv_placement_regions", "Regions that have reported to this leader.", "",
          atLeader(now -> Map.of("", (double) now.regions()))),
      gauges("vertikv_placement_regions_unavailable", "Regions whose leader, or half of whose voters, are gone.", "",
          atLeader(now -> Map.of("", (double) now.leaderless()))),
      gauges("vertikv_placement_unreported_ranges", "Ranges of keys that no region has reported to this leader.", "",
          atLeader(now -> Map.of("", (double) now.gaps()))),
      gauges("vertikv_placement_regions_in_state", "Regions in each state of ctl regions --state.", "state",
          atLeader(now -> byWord(now.conditions()))),
      gauges("vertikv_placement_replica_warning", "1 while data has too few copies in this way.", "kind",
          atLeader(now -> flags(ReplicaWarning.Kind.class, now.warnings().stream().map(ReplicaWarning::kind)))),
      gauges("vertikv_placement_blocked_task", "1 while placement wants to do such work and cannot.", "task",
          atLeader(now -> flags(PlacementTask.class, now.obstacles().stream().map(Obstacle::task)))),
      gauges("vertikv_placement_blocked_cause", "1 while this cause keeps placement from some work.", "cause",
          atLeader(now -> flags(ObstacleCause.class, now.obstacles().stream().map(Obstacle::cause)))),
      gauges("vertikv_placement_replica_removal_seconds",
          "Time until copies are deleted because the number of replicas was lowered.", "",
          atLeader(now -> Map.of("", now.removalLeftMillis() / MILLIS_PER_SECOND))),
      gauges("vertikv_placement_leading_store", "The store on which the leaders are gathered; 0 if they are spread.",
          "",
          atLeader(now -> Map.of("", (double) now.layout().plan().leading()))),
      gauges("vertikv_placement_successor_store", "The store that would take over the gathered leaders, or 0.", "",
          atLeader(now -> Map.of("", (double) now.layout().plan().successor()))),
      gauges("vertikv_placement_spread_cause", "1 while the leaders are spread, or about to spread, for this cause.",
          "cause", atLeader(now -> flags(SpreadCause.class, now.layout().cause().stream()))),
      gauges("vertikv_placement_layout_change_seconds",
          "Time until the leaders spread or gather if the load stays as it is; 0 if they would not.", "",
          atLeader(now -> Map.of("", now.layout().leftMillis().orElse(0) / MILLIS_PER_SECOND))),
      gauges("vertikv_placement_operators", "Running operators.", "kind", atLeader(now -> byWord(now.running()))),
      counters("vertikv_placement_operators_finished", "Operators that have ended under this leader.", "status",
          atLeader(now -> byWord(now.ended()))),
      gauges("vertikv_placement_scheduler_paused", "1 if the scheduler is paused.", "scheduler",
          atLeader(PlacementMetrics::paused)));

  private PlacementMetrics() {}

  private static Function<ServerReadings, Map<String, Double>> atLeader(
      Function<PlacementReadings, Map<String, Double>> read) {
    return now -> now.store().placement().map(read).orElse(Map.of());
  }

  private static Map<String, Double> states(PlacementReadings now, boolean gateways) {
    Map<StoreState, Integer> counts = new EnumMap<>(StoreState.class);
    for (StoreState state : StoreState.values()) if (state != StoreState.UNKNOWN) counts.put(state, 0);
    for (StoreStatus store : now.stores())
      if (store.record().gateway() == gateways) counts.merge(store.state(), 1, Integer::sum);
    return byWord(counts);
  }

  /** Removed stores stay on record, and are silent for ever. A silent gateway puts no data at risk. */
  private static Map<String, Double> byStore(PlacementReadings now, ToDoubleFunction<StoreStatus> figure) {
    Map<String, Double> all = new LinkedHashMap<>();
    for (StoreStatus store : now.stores())
      if (store.state() != StoreState.REMOVED && !store.record().gateway())
        all.put(Long.toString(store.record().id()), figure.applyAsDouble(store));
    return all;
  }

  /** 1 for the constants that are raised, and 0 for all others. */
  private static <E extends Enum<E>> Map<String, Double> flags(Class<E> type, Stream<E> raised) {
    Map<E, Integer> all = new EnumMap<>(type);
    for (E constant : type.getEnumConstants()) all.put(constant, 0);
    raised.forEach(constant -> all.put(constant, 1));
    return byWord(all);
  }

  private static Map<String, Double> paused(PlacementReadings now) {
    Map<SchedulerName, Integer> paused = new EnumMap<>(SchedulerName.class);
    for (SchedulerName name : SchedulerName.values()) paused.put(name, now.config().runs(name) ? 0 : 1);
    return byWord(paused);
  }

  /** The labels are spelt as {@code vertikv ctl} prints them. */
  private static Map<String, Double> byWord(Map<? extends Enum<?>, ? extends Number> figures) {
    Map<String, Double> all = new LinkedHashMap<>();
    figures.forEach(
        (constant, figure) -> all.put(constant.name().toLowerCase(Locale.ROOT).replace('_', '-'),
            figure.doubleValue()));
    return all;
  }
}
