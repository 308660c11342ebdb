package io.vertikv.transfer.job;

import io.vertikv.transfer.backup.CopyLeases;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The retention leases of a job. The journal names each before it is created, so that any coordinator can renew and drop it. The code
 * of backups and restores never drops one, since its node may have been replaced by another that needs the lease. Blocks; for one thread.
 */
final class JobLeases implements CopyLeases {
  /** Outlasts a takeover, and a restart of the whole cluster. */
  private static final Duration LASTS_MIN = Duration.ofMinutes(15);

  private final RespLink.Opener cluster;
  private final JobJournal journal;
  private final Map<String, LeaseKeeper> renewed = new TreeMap<>();
  private final Set<String> dropped = new HashSet<>();

  JobLeases(RespLink.Opener cluster, JobJournal journal) {
    this.cluster = cluster;
    this.journal = journal;
  }

  @Override
  public LeaseKeeper hold(RespLink.Opener opener, String name, Duration lasts, RetentionLease.Kind... kinds)
      throws IOException {
    journal.append(new JournalEntry.LeaseNamed(name));
    renewed.put(name, LeaseKeeper.create(opener, name, lasts.compareTo(LASTS_MIN) < 0 ? LASTS_MIN : lasts, kinds));
    return renewed.get(name);
  }

  @Override
  public LeaseKeeper adopt(RespLink.Opener opener, String name) throws IOException {
    journal.append(new JournalEntry.LeaseNamed(name));
    renewed.put(name, LeaseKeeper.keep(opener, name, 0));
    return renewed.get(name);
  }

  @Override
  public void release(LeaseKeeper lease) { lease.leave(); }

  /** Renews those of the named leases that are the job's, and drops the job's other leases. */
  void keepOnly(Set<String> names) throws IOException {
    try (ClusterLink link = new ClusterLink(cluster)) {
      for (JournalEntry.LeaseNamed lease : journal.all(JournalEntry.LeaseNamed.class)) {
        String name = lease.name();
        if (names.contains(name)) {
          renewed.computeIfAbsent(name, _ -> LeaseKeeper.keep(cluster, name, 0));
        } else if (dropped.add(name)) {
          Optional.ofNullable(renewed.remove(name)).ifPresent(LeaseKeeper::leave);
          link.call("RETENTION", "DROP", name);
        }
      }
    }
  }

  /** Stops the renewals. */
  void leave() {
    renewed.values().forEach(LeaseKeeper::leave);
  }
}
