package io.vertikv.server.store;

import io.vertikv.server.config.StorageConfig;
import io.vertikv.server.core.ReplicaObserver;
import io.vertikv.server.core.StoreLoop;
import io.vertikv.server.lease.LeaseReadings;
import io.vertikv.server.lease.LeaseSizes;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.txn.lease.LeaseRecord;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the {@link LeaseReadings} of a store from its replicas and its copy of the cluster's record, so it wakes no region and needs no leader. */
final class StoreLeases implements ReplicaObserver {
  private static final Logger LOG = LoggerFactory.getLogger(StoreLeases.class);

  /** While more replicas are written, each is measured only in one of {@link #LOOKS_PER_TURN} looks. */
  private static final int MEASURED_AT_ONCE_MAX = 128;
  private static final int LOOKS_PER_TURN = 8;

  private final StoreDisk disk;
  private final RegionHost host;
  private final StorageConfig config;
  private final LeaseSizes sizes;
  private final byte[] backupKey = BackupMarks.lastBackupKey();
  /** The regions that the next look must measure. */
  private final Set<Long> changed = ConcurrentHashMap.newKeySet();
  /** The regions whose replicas may have been written since they were measured. */
  private final Set<Long> written = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean measuring = new AtomicBoolean();
  /** The record by which the replicas were measured. Of the worker that measures. */
  private LeaseRecord record = LeaseRecord.NONE;
  private long looks;
  private volatile LeaseReadings readings = LeaseReadings.NONE;

  StoreLeases(StoreDisk disk, RegionHost host, StorageConfig config) {
    this.disk = disk;
    this.config = config;
    this.host = host;
    sizes = new LeaseSizes(disk::historyBytes);
    // The first measurement must be complete, because it says what a snapshot lease is not charged with.
    host.all().forEach(replica -> changed.add(replica.id()));
  }

  /** Any thread. */
  LeaseReadings readings() { return readings; }

  @Override
  public void visit(StoreLoop loop, List<RegionHost.Hosted> replicas) {
    for (RegionHost.Hosted replica : replicas) written.add(replica.id());
  }

  @Override
  public void gone(StoreLoop loop, RegionHost.Hosted replica) { changed.add(replica.id()); }

  /** On the home loop; a worker measures. Nothing is judged before the free space is known. */
  void look(long nowMillis) {
    if (disk.space().capacity() == 0 || !measuring.compareAndSet(false, true)) return;
    disk.workers().execute(() -> measure(nowMillis));
  }

  private void measure(long nowMillis) {
    try {
      follow(host.holds().leases().view().copy().record());
      takeWritten();
      for (long region : List.copyOf(changed)) {
        changed.remove(region);
        measure(region, nowMillis);
      }
      long spareBytes = disk.space().available() - config.freeBytesMin();
      readings = new LeaseReadings(record.exists() ? sizes.usages(record.leases()) : sizes.usages(nowMillis),
          LeaseSizes.bytesMax(config.leaseBytesMax(), spareBytes), lastBackupTs());
      disk.explainFullWith(readings.diskFullHint());
    } finally {
      measuring.set(false);
    }
  }

  private void takeWritten() {
    boolean few = written.size() <= MEASURED_AT_ONCE_MAX;
    looks++;
    for (long region : written)
      if ((few || (region + looks) % LOOKS_PER_TURN == 0) && written.remove(region)) changed.add(region);
  }

  /** Marks the replicas whose shares differ under this record: all for a new lease, and for a renewed one those that have its changes. */
  private void follow(LeaseRecord next) {
    if (next.generation() != record.generation()) {
      sizes.reset(next.registered().stream().filter(this::continues).map(each -> each.lease().name())
          .collect(Collectors.toSet()));
      if (!next.registered().isEmpty()) host.all().forEach(replica -> changed.add(replica.id()));
    }
    for (RetentionLease lease : next.leases().all()) {
      if (record.find(lease.name()).filter(before -> before.lease().fromTs() != lease.fromTs()).isPresent())
        changed.addAll(sizes.regionsWithChanges(lease.name()));
    }
    record = next;
  }

  /** False for a new lease that has the name of an earlier one. */
  private boolean continues(LeaseRecord.Registered lease) {
    return !record.exists()
        || record.find(lease.lease().name()).filter(before -> before.createdTs() == lease.createdTs()).isPresent();
  }

  private void measure(long region, long nowMillis) {
    RegionHost.Hosted replica = host.region(region);
    RetentionLeases leases = replica == null
        ? RetentionLeases.NONE
        : record.exists() ? record.leases() : replica.executor().applied().leases().at(nowMillis);
    if (leases.isEmpty()) sizes.remove(region);
    else
      sizes.put(region,
          new LeaseSizes.Replica(replica.region().range(), replica.executor().applied().changeLogs(), leases));
  }

  private long lastBackupTs() {
    try {
      return BackupMarks.lastBackupTs(MvccReader.newest(disk.engine(), backupKey, ReadTier.DISK).value());
    } catch (EngineFailure failure) {
      // The replica that owns the row deals with damage; a metric must not end the node.
      LOG.debug("the time of the last backup cannot be read: {}", failure.toString());
      return 0;
    }
  }
}
