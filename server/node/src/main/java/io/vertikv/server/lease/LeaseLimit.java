package io.vertikv.server.lease;

import io.vertikv.server.node.Service;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.RespLink;
import io.vertx.core.Future;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Drops a lease that keeps more on this node's disk than {@code disk.lease-max}, as PostgreSQL gives up a replication slot. Only a node knows its
 * disk, and a limit for each region would not bound it. The drop is an ordinary {@code RETENTION DROP}, so the lease ends in the whole
 * cluster, and its consumer gets TOOOLD instead of a gap. On a thread of its own.
 */
public final class LeaseLimit implements Service {
  private static final Logger LOG = LoggerFactory.getLogger(LeaseLimit.class);
  private static final long LOOK_MILLIS = 1_000;

  private final Supplier<LeaseReadings> readings;
  private final RespLink.Opener cluster;
  private final Thread thread = Thread.ofPlatform().daemon().name("lease limit").unstarted(this::run);
  /** The timestamps of dropped leases that the readings still show. A new lease of the same name must not be dropped for them. */
  private final Map<Bytes, Long> ended = new HashMap<>();
  private final AtomicLong dropped = new AtomicLong();

  public LeaseLimit(Supplier<LeaseReadings> readings, RespLink.Opener cluster) {
    this.readings = readings;
    this.cluster = cluster;
  }

  @Override
  public String name() { return "lease limit"; }

  @Override
  public Future<?> start() {
    thread.start();
    return Future.succeededFuture();
  }

  @Override
  public Future<?> stop() {
    thread.interrupt();
    return Future.succeededFuture();
  }

  /** How many leases this node has dropped. Any thread. */
  public long dropped() { return dropped.get(); }

  private void run() {
    while (!Thread.currentThread().isInterrupted()) {
      try {
        ClusterLink.pause(LOOK_MILLIS);
        look(readings.get());
      } catch (InterruptedIOException stopped) {
        return;
      } catch (IOException failure) {
        LOG.warn("a lease over its limit could not be dropped and will be retried: {}", failure.getMessage());
      }
    }
  }

  private void look(LeaseReadings now) throws IOException {
    ended.keySet().retainAll(now.leases().stream().map(LeaseReadings.Usage::name).toList());
    for (LeaseReadings.Usage lease : now.leases()) {
      if (lease.bytes() <= now.bytesMax() || ended.getOrDefault(lease.name(), -1L) == lease.fromTs()) continue;
      LOG.warn("{}, more than the {} MiB of disk.lease-max, and is dropped. Its consumer has to start over; "
          + "the next backup of its chain is a full one.", lease.describe(), now.bytesMax() >> 20);
      try (ClusterLink link = new ClusterLink(cluster)) {
        link.call("RETENTION", "DROP", lease.name().array());
      }
      ended.put(lease.name(), lease.fromTs());
      dropped.incrementAndGet();
    }
  }
}
