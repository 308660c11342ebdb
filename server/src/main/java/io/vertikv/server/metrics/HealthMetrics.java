package io.vertikv.server.metrics;

import static io.vertikv.server.metrics.MetricFamily.gauge;
import static io.vertikv.server.metrics.MetricFamily.gauges;

import io.vertikv.store.health.StoreCondition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** The metrics of a store that is half alive. */
final class HealthMetrics {
  private static final double MILLIS_PER_SECOND = 1e3;
  private static final double NANOS_PER_SECOND = 1e9;

  static final List<MetricFamily<?>> ALL = List.of(
      gauges("vertikv_store_condition", "1 while this store has the condition.", "condition",
          HealthMetrics::conditions),
      gauge("vertikv_store_stalled_seconds",
          "The longest time for which this store's log, a loop or its timestamps have made no progress.",
          now -> now.store().health().pace().stalledSeconds()),
      gauge("vertikv_store_delay_seconds", "How long this store's work has lately waited for the disk or a processor.",
          now -> now.store().health().pace().delayMillis() / MILLIS_PER_SECOND),
      gauges("vertikv_peer_round_trip_seconds", "The round trip of probes over the direct link to each store.", "store",
          now -> byStore(now, store -> store.roundTripNanos() / NANOS_PER_SECOND)),
      gauges("vertikv_peer_clock_offset_seconds",
          "How far each store's wall clock is ahead of the time that this store uses.", "store",
          now -> byStore(now, store -> store.clockOffsetMillis() / MILLIS_PER_SECOND)));

  private HealthMetrics() {}

  private static Map<String, Double> conditions(ServerReadings now) {
    Map<String, Double> all = new LinkedHashMap<>();
    for (StoreCondition each : StoreCondition.values())
      all.put(each.label(), now.store().conditions().contains(each) ? 1.0 : 0.0);
    return all;
  }

  private static Map<String, Double> byStore(ServerReadings now, ToDoubleFunction<HealthReadings.OfStore> figure) {
    Map<String, Double> all = new LinkedHashMap<>();
    now.store().health().stores().forEach((id, store) -> all.put(id.toString(), figure.applyAsDouble(store)));
    return all;
  }
}
