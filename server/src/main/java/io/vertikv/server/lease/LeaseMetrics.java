package io.vertikv.server.lease;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import io.vertikv.placement.tso.Timestamps;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/** The metrics of leases and backups. Names of leases are no labels: most are random, and each would leave a series behind. Any thread. */
public record LeaseMetrics(Supplier<LeaseReadings> readings, LongSupplier dropped) implements MultiCollector {
  private static final double MILLIS_PER_SECOND = 1e3;

  @Override
  public MetricSnapshots collect() {
    LeaseReadings now = readings.get();
    return MetricSnapshots.of(gauge("vertikv_leases", "Retention leases of the replicas here.", now.leases().size()),
        gauge("vertikv_lease_bytes", "What the largest of them keeps on this node's disk, estimated.",
            (double) now.largestBytes()),
        gauge("vertikv_lease_max_bytes", "The size at which this node drops a lease: disk.lease-max.",
            (double) now.bytesMax()),
        CounterSnapshot.builder().name("vertikv_leases_dropped")
            .help("Leases that this node has dropped for their size.")
            .dataPoint(CounterSnapshot.CounterDataPointSnapshot.builder().value((double) dropped.getAsLong()).build())
            .build(),
        gauge("vertikv_backup_last_timestamp_seconds",
            "The Unix time up to which a backup has the cluster's data; 0: there is none, or this node does not know.",
            Timestamps.millis(now.lastBackupTs()) / MILLIS_PER_SECOND));
  }

  private static MetricSnapshot gauge(String name, String help, double value) {
    return GaugeSnapshot.builder().name(name).help(help)
        .dataPoint(GaugeSnapshot.GaugeDataPointSnapshot.builder().value(value).build()).build();
  }
}
