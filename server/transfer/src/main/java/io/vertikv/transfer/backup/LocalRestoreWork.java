package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.function.UnaryOperator;

/** Moves a restore's data through this process. */
final class LocalRestoreWork implements RestoreWork {
  private final BackupMoment moment;
  private final Report report;
  /** Null before {@link #beginWrites}, and if the cluster version has no tokens for such a restore. */
  private LocalRestoreFence fence;

  LocalRestoreWork(BackupMoment moment, Report report) {
    this.moment = moment;
    this.report = report;
  }

  @Override
  public CopyLeases leases() { return CopyLeases.OF_PROCESS; }

  @Override
  public String user(ClusterLink link) throws IOException { return ReplyParts.text(link.call("ACL", "WHOAMI")); }

  /** No other process goes on with this restore. */
  @Override
  public boolean hasDone(RestoreStep step) {
    return false;
  }

  @Override
  public void done(RestoreStep step) {}

  @Override
  public BackupContents contents() throws IOException {
    MomentFiles files = moment.files();
    return files.check(0, files.count(), _ -> {});
  }

  @Override
  public boolean findVersions() throws IOException {
    MomentFiles files = moment.files();
    return files.findVersions(0, files.count(), _ -> {});
  }

  @Override
  public RespLink.Opener beginWrites(RespLink.Opener cluster, ClusterLink link, LeaseKeeper lease) throws IOException {
    if (LocalRestoreFence.isSupported(link)) {
      fence = LocalRestoreFence.take(cluster, link, lease);
      return fence.writer();
    }
    CopyState.refuseClients(link).ifPresent(why -> report
        .warn("clients can read partial data until the restore ends, and must not write until then: " + why));
    return cluster;
  }

  @Override
  public boolean cancelWrites(ClusterLink link) throws IOException {
    if (fence != null) return fence.release(link);
    if (!CopyState.isRestoreUnfinished(link)) CopyState.admitClients(link);
    return true;
  }

  @Override
  public void write(RespLink.Opener writer) throws IOException { moment.writeTo(writer, UnaryOperator.identity()); }

  @Override
  public void endWrites(ClusterLink link) throws IOException {
    if (fence != null) fence.finish(link);
    else CopyState.endRestore(link);
  }

  @Override
  public String written() { return moment.progress(); }
}
