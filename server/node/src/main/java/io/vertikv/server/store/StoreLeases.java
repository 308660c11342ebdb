package io.vertikv.server.store;

import io.vertikv.server.config.StorageConfig;
import io.vertikv.server.core.ReplicaObserver;
import io.vertikv.server.core.StoreLoop;
import io.vertikv.server.lease.LeaseReadings;
import io.vertikv.server.lease.LeaseSizes;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the {@link LeaseReadings} of a store from its own replicas, so it wakes no region and needs no leader. */
final class StoreLeases implements ReplicaObserver {
  private static final Logger LOG = LoggerFactory.getLogger(StoreLeases.class);

  private final StoreDisk disk;
  private final RegionHost host;
  private final StorageConfig config;
  private final LeaseSizes sizes;
  private final byte[] backupKey = BackupMarks.lastBackupKey();
  /** The regions whose replicas may have changed since they were measured. */
  private final Set<Long> changed = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean measuring = new AtomicBoolean();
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
    for (RegionHost.Hosted replica : replicas) changed.add(replica.id());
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
      for (long region : List.copyOf(changed)) {
        changed.remove(region);
        measure(region, nowMillis);
      }
      long spareBytes = disk.space().available() - config.freeBytesMin();
      readings = new LeaseReadings(sizes.usages(nowMillis), LeaseSizes.bytesMax(config.leaseBytesMax(), spareBytes),
          lastBackupTs());
      disk.explainFullWith(readings.diskFullHint());
    } finally {
      measuring.set(false);
    }
  }

  private void measure(long region, long nowMillis) {
    RegionHost.Hosted replica = host.region(region);
    RetentionLeases leases = replica == null
        ? RetentionLeases.NONE
        : replica.executor().applied().leases().at(nowMillis);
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
