package io.vertikv.server.lease;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.vertikv.placement.time.Timestamps;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The metrics of leases and backups. Names of leases are no labels: most are random, and each would leave a series behind. Any thread. */
public record LeaseMetrics(Supplier<LeaseReadings> readings, LongSupplier dropped) implements MultiCollector {
  private static final double MILLIS_PER_SECOND = 1e3;

  @Override
  public MetricSnapshots collect() {
    LeaseReadings now = readings.get();
    return MetricSnapshots.of(gauge("vertikv_leases", "Retention leases of this node's replicas.", now.leases().size()),
        gauge("vertikv_lease_bytes", "Estimated disk space that the largest lease retains on this node.",
            (double) now.largestBytes()),
        gauge("vertikv_lease_max_bytes", "The size at which this node drops a lease: disk.lease-max.",
            (double) now.bytesMax()),
        CounterSnapshot.builder().name("vertikv_leases_dropped")
            .help("Leases that this node has dropped for their size.")
            .dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder().value((double) dropped.getAsLong()).build())
            .build(),
        gauge("vertikv_backup_last_timestamp_seconds",
            "Unix time up to which the data is backed up; 0: no backup is known to this node.",
            Timestamps.millis(now.lastBackupTs()) / MILLIS_PER_SECOND));
  }

  private static MetricSnapshot gauge(String name, String help, double value) {
    return GaugeSnapshot.builder().name(name).help(help)
        .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder().value(value).build()).build();
  }
}
