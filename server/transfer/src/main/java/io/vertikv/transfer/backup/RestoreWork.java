package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;

/** Moves the data of a {@link Restore}: in the restore's own process, or on the nodes. Blocks; for one thread. */
public interface RestoreWork {
  /** What a restore that goes on from another process must not do again. */
  enum RestoreStep {
    CHECKED,
    /** With the clients shut out, the cluster was emptied or found empty. */
    CLEARED,
    WRITTEN
  }

  CopyLeases leases();

  /** The name of the user who restores. */
  String user(ClusterLink link) throws IOException;

  boolean hasDone(RestoreStep step);

  void done(RestoreStep step) throws IOException;

  /** Reads and checks all files. */
  BackupContents contents() throws IOException;

  /** {@link MomentFiles#findVersions} in all files. */
  boolean findVersions() throws IOException;

  /** Makes the cluster answer its clients with LOADING. Returns the connections that may write until {@link #endWrites}. */
  RespLink.Opener beginWrites(RespLink.Opener cluster, ClusterLink link, LeaseKeeper lease) throws IOException;

  /**
   * Undoes {@link #beginWrites} after a failure. The clients stay shut out if this restore or an earlier one is unfinished.
   *
   * @return false: another restore or accept-restore has taken the fence from this restore
   */
  boolean cancelWrites(ClusterLink link) throws IOException;

  /** Loads the snapshot and repeats the changes. */
  void write(RespLink.Opener writer) throws IOException;

  /** Records that the data is whole, and lets the clients in. */
  void endWrites(ClusterLink link) throws IOException;

  /** For people: how much was written. */
  String written();
}
