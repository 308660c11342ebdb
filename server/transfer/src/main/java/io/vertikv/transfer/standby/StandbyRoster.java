package io.vertikv.transfer.standby;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.resp.replication.RedisReplication.StandbyLink;
import io.vertikv.resp.replication.RedisReplication.StandbyLink.State;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.LeaseKeeper;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The standbys of this cluster, as a node last read them: one for each of the {@link FeedLeases}, with its {@link StandbyReport}.
 * A cluster without standbys is not asked. Any thread.
 */
public final class StandbyRoster {
  private static final Logger LOG = LoggerFactory.getLogger(StandbyRoster.class);
  private static final long LOOK_MILLIS = 1_000;
  /** An older report does not say that the standby still follows. */
  private static final long FRESH_MILLIS = 10_000;
  /** A node without replicas has to list the leases until it knows the cluster's record. Below version 25 that asks every region. */
  private static final int LOOKS_PER_LIST = 60;
  private static final int FIRST_LIST_LOOK = 5;

  /** @param keptFromTs the standby has at least the commits up to here, unless it is copying */
  private record Entry(String id, long keptFromTs, Optional<StandbyReport> report) {}

  private final StandbyNode node;
  private final Supplier<Optional<Map<String, Long>>> ofReplicas;
  private volatile List<Entry> entries = List.of();
  private CopyRuntime.Task thread;
  private boolean stopped;

  /** @param ofReplicas from when each lease that this node's store knows keeps, by name; empty: the store sees no leases */
  public StandbyRoster(StandbyNode node, Supplier<Optional<Map<String, Long>>> ofReplicas) {
    this.node = node;
    this.ofReplicas = ofReplicas;
  }

  /** Once the front end has started. */
  public synchronized void start() {
    if (!stopped) thread = node.runtime().start("standby roster", this::run);
  }

  public synchronized void stop() {
    stopped = true;
    if (thread != null) thread.interrupt();
  }

  /** Does not block. */
  public List<StandbyLink> standbys() {
    return entries.stream().map(entry -> link(entry.id, entry.keptFromTs, entry.report, node.wallMillis())).toList();
  }

  /** The lag of a standby that is silent grows with the time. */
  static StandbyLink link(String id, long keptFromTs, Optional<StandbyReport> reported, long nowMillis) {
    long keptMillis = Math.max(0, nowMillis - Timestamps.millis(keptFromTs));
    if (reported.isEmpty()) return new StandbyLink(id, "", State.UNKNOWN, keptMillis);
    StandbyReport report = reported.get();
    if (report.appliedTs() == 0) return new StandbyLink(id, report.address(), State.COPYING, keptMillis);
    boolean isFresh = nowMillis - Timestamps.millis(report.sentTs()) < FRESH_MILLIS;
    long lagMillis = (isFresh ? Timestamps.millis(report.sentTs()) : nowMillis) - Timestamps.millis(report.appliedTs());
    return new StandbyLink(id, report.address(), isFresh ? State.FOLLOWING : State.SILENT, Math.max(0, lagMillis));
  }

  private void run() {
    Map<String, Long> listed = Map.of();
    for (long looks = 0; !Thread.currentThread().isInterrupted(); looks++) {
      try (ClusterLink own = node.link()) {
        node.runtime().pause(LOOK_MILLIS);
        Optional<Map<String, Long>> known = ofReplicas.get();
        if (known.isEmpty() && looks % LOOKS_PER_LIST == FIRST_LIST_LOOK) listed = list(own);
        List<Entry> all = new ArrayList<>();
        for (Map.Entry<String, Long> lease : FeedLeases.standbys(known.orElse(listed)).entrySet())
          all.add(new Entry(lease.getKey(), lease.getValue(), StandbyReport.read(own, lease.getKey())));
        entries = all;
      } catch (IOException failure) {
        LOG.debug("the cluster's standbys are not known: {}", failure.toString());
      }
    }
  }

  /** A cluster gets its id from its first backup or standby. */
  private static Map<String, Long> list(ClusterLink own) throws IOException {
    return own.checkpointIfAllowed(BackupMarks.CLUSTER).isEmpty() ? Map.of() : LeaseKeeper.all(own);
  }
}
