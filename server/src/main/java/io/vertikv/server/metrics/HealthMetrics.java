package io.vertikv.server.metrics;

import static io.vertikv.server.metrics.MetricFamily.gauges;

import io.vertikv.store.health.StoreCondition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The metrics of a store that is half alive. */
final class HealthMetrics {
  static final List<MetricFamily<?>> ALL = List.of(
      gauges("vertikv_store_condition", "1 while this store has the condition.", "condition",
          HealthMetrics::conditions));

  private HealthMetrics() {}

  private static Map<String, Double> conditions(ServerReadings now) {
    Map<String, Double> all = new LinkedHashMap<>();
    for (StoreCondition each : StoreCondition.values())
      all.put(each.label(), now.store().conditions().contains(each) ? 1.0 : 0.0);
    return all;
  }
}
