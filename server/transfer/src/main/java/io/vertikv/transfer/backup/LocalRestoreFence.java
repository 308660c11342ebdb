package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.RestoreMark;
import io.vertikv.txn.fence.WriteFence;
import java.io.IOException;

/**
 * The {@link WriteFence} during a restore that is no job. The fence has the restore's random token, so the regions refuse a restore that
 * was taken for dead. Each change of the fence names the number of the settings that were read before the change was decided. So a
 * process that stalls between decision and change cannot take or release the fence of a later restore. Blocks; for one thread.
 */
final class LocalRestoreFence {
  /** Clients change the number too, with SWAPDB or FUNCTION LOAD. */
  private static final int TRIES_MAX = 100;
  private static final long PAUSE_MILLIS = 20;

  /** Decides from the present settings, and returns whether it has changed the fence. */
  @FunctionalInterface
  private interface Decision {
    boolean act(SharedSettings settings) throws IOException;
  }

  private final RespLink.Opener cluster;
  private final long token;

  private LocalRestoreFence(RespLink.Opener cluster, long token) {
    this.cluster = cluster;
    this.token = token;
  }

  /**
   * From here on clients get LOADING. A client that takes a restore for dead drops that restore's lease first.
   *
   * @param link of {@link CopyState#restoring}, as in all methods
   */
  static LocalRestoreFence take(RespLink.Opener cluster, ClusterLink link, LeaseKeeper lease) throws IOException {
    long token = cluster.runtime().random().nextLong(Long.MIN_VALUE, WriteFence.LOCAL_RESTORE_TOKEN_MAX);
    decide(link, settings -> {
      lease.confirm(link);
      return set(link, settings, token, RestoreMark.addedTo(CopyState.roleIn(settings)));
    });
    return new LocalRestoreFence(cluster, token);
  }

  static boolean isSupported(ClusterLink link) throws IOException {
    return NodeInfo.of(link).clusterVersion() >= Feature.LOCAL_RESTORE_TOKENS.since();
  }

  /**
   * Removes the token of a restore that has lost its lease. The clients stay shut out.
   *
   * @param ownLease empty: the caller has none
   */
  static void revoke(ClusterLink link, String ownLease) throws IOException {
    decide(link,
        settings -> WriteFence.isOfLocalRestore(WriteFence.writerOf(settings))
            && LeaseKeeper.all(link).keySet().stream().filter(Restore::isLease).allMatch(ownLease::equals)
            && set(link, settings, WriteFence.CLIENTS, CopyState.roleIn(settings)));
  }

  RespLink.Opener writer() { return CopyState.restoringAs(cluster, token); }

  /** Records that the data is whole, and lets the clients in. */
  void finish(ClusterLink link) throws IOException {
    try (ClusterLink writing = new ClusterLink(writer())) {
      CopyState.recordEndOfRestore(writing);
    }
    if (!release(link)) throw new IOException("the write fence has another token");
  }

  /** Lets the clients in, unless a restore is unfinished. False: the fence did not have this token. */
  boolean release(ClusterLink link) throws IOException {
    return decide(link, settings -> {
      if (WriteFence.writerOf(settings) != token) return false;
      String role = CopyState.roleIn(settings);
      if (CopyState.isRestoreUnfinished(link)) return set(link, settings, WriteFence.CLIENTS, role);
      set(link, settings, WriteFence.CLIENTS, RestoreMark.removedFrom(role));
      CopyState.awaitServing(link);
      return true;
    });
  }

  private static boolean set(ClusterLink link, SharedSettings read, long writer, String role) throws IOException {
    link.call("STANDBY", "SET", CopyState.roleIn(read), writer, role, read.number());
    return true;
  }

  private static boolean decide(ClusterLink link, Decision decision) throws IOException {
    for (int tries = 1;; tries++) {
      try {
        return decision.act(CopyState.settings(link));
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.ROLE_CHANGED) || tries == TRIES_MAX) throw refusal;
      }
      link.runtime().pause(PAUSE_MILLIS);
    }
  }
}
