package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.txn.lease.RetentionLease;
import java.io.IOException;
import java.time.Duration;

/** Makes and ends the retention leases of a backup or a restore. Those of a job outlast the node that has made them. Blocks. */
public interface CopyLeases {
  /** The leases of a process that does all the work itself. */
  CopyLeases OF_PROCESS = new CopyLeases() {};

  /** Creates the lease, and renews it from then on. */
  default LeaseKeeper hold(RespLink.Opener cluster, String name, Duration lasts, RetentionLease.Kind... kinds)
      throws IOException {
    return LeaseKeeper.create(cluster, name, lasts, kinds);
  }

  /** Renews a lease that another process has left for this work. */
  default LeaseKeeper adopt(RespLink.Opener cluster, String name) throws IOException {
    return LeaseKeeper.keep(cluster, name, 0);
  }

  /** This process does not need the lease any more. */
  default void release(LeaseKeeper lease) {
    lease.close();
  }
}
