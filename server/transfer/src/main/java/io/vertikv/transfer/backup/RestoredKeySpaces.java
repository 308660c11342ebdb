package io.vertikv.transfer.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Prepares the ordered key spaces of a cluster for a restore. Blocks; for one thread. */
final class RestoredKeySpaces {
  /** An oracle runs some seconds ahead of its clock after a failover. Much more than that is a wrong clock. */
  private static final long CLOCK_WAIT_MILLIS_MAX = 60_000;
  private static final long PAUSE_MILLIS = 100;

  private final ClusterLink link;
  private final Report report;
  private final Set<OrderedKeySpace> namedAsHidden = new HashSet<>();

  RestoredKeySpaces(ClusterLink link, Report report) {
    this.link = link;
    this.report = report;
  }

  boolean areEmpty() throws IOException {
    for (OrderedKeySpace space : KeySpaces.ORDERED) if (hasRows(space)) return false;
    return true;
  }

  /** An optional key space without rows is left out, so that its deletion needs no permission and no cluster version. */
  List<OrderedKeySpace> toClear() throws IOException {
    List<OrderedKeySpace> spaces = new ArrayList<>();
    for (OrderedKeySpace space : KeySpaces.ORDERED) if (!space.isOptional() || hasRows(space)) spaces.add(space);
    return spaces;
  }

  /** A key space with versions that the user may not read. Restored rows could mix with those that it has. */
  Optional<OrderedKeySpace> hiddenVersions() throws IOException {
    for (OrderedKeySpace space : KeySpaces.ORDERED)
      if (space.keepsVersions() && link.hides(space)) return Optional.of(space);
    return Optional.empty();
  }

  /** Locks and deleted keys count, since their rows would mix with the restored ones. */
  private boolean hasRows(OrderedKeySpace space) throws IOException {
    if (link.hides(space)) {
      if (namedAsHidden.add(space))
        report.warn(
            "if the cluster has " + space.title() + ", they stay: the user may not run " + space.command("SCAN"));
      return false;
    }
    return link.hasRows(space);
  }

  /**
   * Returns when the cluster's timestamps have passed the millisecond of this one: until then, new transactions would not see the
   * restored versions. The oracle is not moved, because it would then stand still, and no lock would expire.
   *
   * @throws IOException that would take too long
   */
  void awaitOracle(long ts) throws IOException {
    for (long lagMillis; (lagMillis = Timestamps.millis(ts) - Timestamps.millis(link.now())) >= 0;) {
      if (lagMillis > CLOCK_WAIT_MILLIS_MAX)
        throw new IOException("the backup has versions of transactions up to " + BackupSet.time(ts) + ", which is "
            + lagMillis / 1000 + " s ahead of the cluster's clock, so clients would not see them. Nothing was done; "
            + "correct the clock, or restore after that time");
      report.progress(() -> "waiting for the cluster's clock to pass " + BackupSet.time(ts));
      link.runtime().pause(PAUSE_MILLIS);
    }
  }
}
