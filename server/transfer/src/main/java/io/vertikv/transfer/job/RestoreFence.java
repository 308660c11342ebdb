package io.vertikv.transfer.job;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.WriterToken;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.RestoreMark;
import io.vertikv.txn.fence.WriteFence;
import java.io.IOException;

/**
 * The {@link WriteFence} during a restore job. Its token is that of the coordinator's claim, so the regions themselves refuse a late
 * write of an earlier coordinator or of its workers. The cluster takes a new token only from the holder of the claim. Blocks.
 */
final class RestoreFence {
  private RestoreFence() {}

  /** From here on clients get LOADING, and only connections with the token write. */
  static void take(RespLink.Opener cluster, long token) throws IOException {
    try (ClusterLink link = new ClusterLink(CopyState.restoringAs(cluster, token))) {
      String role = CopyState.roleIn(CopyState.settings(link));
      link.call("STANDBY", "SET", role, token, RestoreMark.addedTo(role));
    }
  }

  /** The connections that write the data. */
  static RespLink.Opener writer(RespLink.Opener cluster, long token) {
    return CopyState.restoringUnder(cluster, WriterToken.ofJob(cluster.runtime(), token));
  }

  /** True if a coordinator of the present job has taken the fence, since each job releases it before it ends. */
  static boolean isHeldByJob(ClusterLink link) throws IOException {
    SharedSettings settings = CopyState.settings(link);
    long writer = WriteFence.writerOf(settings);
    return RestoreMark.isIn(CopyState.roleIn(settings)) && writer != WriteFence.CLIENTS
        && !WriteFence.isOfLocalRestore(writer);
  }

  /**
   * Shuts out all tokens. If the data is incomplete, the mark stays for the code of a restore or for the operator. True: clients
   * still get LOADING, although no restore is running.
   */
  static boolean release(RespLink.Opener cluster, long token) throws IOException {
    try (ClusterLink link = new ClusterLink(CopyState.restoringAs(cluster, token))) {
      SharedSettings settings = CopyState.settings(link);
      String role = CopyState.roleIn(settings);
      long writer = WriteFence.writerOf(settings);
      // The job may have failed because another restore is running.
      if (WriteFence.isOfLocalRestore(writer)) return false;
      if (!RestoreMark.isIn(role) || writer == WriteFence.CLIENTS) return RestoreMark.isIn(role);
      // An earlier coordinator must not begin to write after the question below.
      link.call("STANDBY", "SET", role, token, role);
      boolean isUnfinished = CopyState.isRestoreUnfinished(link);
      link.call("STANDBY", "SET", role, WriteFence.CLIENTS, isUnfinished ? role : RestoreMark.removedFrom(role));
      return isUnfinished;
    }
  }
}
