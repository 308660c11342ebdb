package io.vertikv.server.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.vertikv.resp.replication.RedisReplication.LinkState;
import io.vertikv.resp.replication.RedisReplication.MasterLink;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The metrics of following a Redis. At a node that follows none, all are 0. Any thread. */
public final class FollowMetrics implements MultiCollector {
  private static final double MILLIS_PER_SECOND = 1e3;

  private final Supplier<List<MasterLink>> masters;

  public FollowMetrics(Supplier<List<MasterLink>> masters) { this.masters = masters; }

  @Override
  public MetricSnapshots collect() {
    List<MasterLink> links = masters.get();
    GaugeSnapshot.Builder states = GaugeSnapshot.builder().name("vertikv_follow_masters")
        .help("Masters that this node follows, by the state of the link.");
    for (LinkState state : LinkState.values())
      states
          .dataPoint(GaugeDataPointSnapshot.builder().labels(Labels.of("state", state.name().toLowerCase(Locale.ROOT)))
              .value((double) links.stream().filter(link -> link.state() == state).count()).build());
    return MetricSnapshots.of(states.build(),
        gauge("vertikv_follow_lag_bytes", "Writes that have arrived from the masters and are not committed yet.",
            (double) links.stream().mapToLong(link -> link.readOffset() - link.offset()).sum()),
        gauge("vertikv_follow_silence_seconds", "The longest time since a connected master has sent anything.",
            links.stream().mapToLong(MasterLink::silentMillis).max().orElse(0) / MILLIS_PER_SECOND),
        gauge("vertikv_follow_losses", "Writes and keys of the masters that were left out since the full copy began.",
            (double) links.stream().mapToLong(MasterLink::losses).sum()));
  }

  private static GaugeSnapshot gauge(String name, String help, double value) {
    return GaugeSnapshot.builder().name(name).help(help)
        .dataPoint(GaugeDataPointSnapshot.builder().value(value).build())
        .build();
  }
}
