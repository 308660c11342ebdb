package io.vertikv.transfer.job;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.txn.fence.RestoreMark;
import io.vertikv.txn.fence.WriteFence;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * The {@link WriteFence} during a restore job. Its token is that of the coordinator's claim, so the regions themselves refuse a late
 * write of an earlier coordinator or of its workers. The cluster takes a new token only from the holder of the claim. Blocks.
 */
final class RestoreFence {
  private RestoreFence() {}

  static RespLink.Opener writingAs(RespLink.Opener cluster, long token) {
    return CopyState.restoring(cluster).beginningWith(_ -> true, "STANDBY", "WRITER", token);
  }

  /** From here on clients get LOADING, and only connections with the token write. */
  static void take(RespLink.Opener cluster, long token) throws IOException {
    try (ClusterLink link = new ClusterLink(writingAs(cluster, token))) {
      String role = roleIn(WriteFence.of(CopyState.settings(link)));
      link.call("STANDBY", "SET", role, token, RestoreMark.addedTo(role));
    }
  }

  /**
   * Shuts out all tokens. If the data is incomplete, the mark stays for the code of a restore or for the operator. True: clients
   * still get LOADING.
   */
  static boolean release(RespLink.Opener cluster, long token) throws IOException {
    try (ClusterLink link = new ClusterLink(writingAs(cluster, token))) {
      WriteFence fence = WriteFence.of(CopyState.settings(link));
      String role = roleIn(fence);
      if (!RestoreMark.isIn(role) || fence.writer() == WriteFence.CLIENTS) return RestoreMark.isIn(role);
      // An earlier coordinator must not begin to write after the question below.
      link.call("STANDBY", "SET", role, token, role);
      boolean isUnfinished = CopyState.isRestoreUnfinished(link);
      link.call("STANDBY", "SET", role, WriteFence.CLIENTS, isUnfinished ? role : RestoreMark.removedFrom(role));
      return isUnfinished;
    }
  }

  private static String roleIn(WriteFence fence) { return new String(fence.record().array(), StandardCharsets.UTF_8); }
}
