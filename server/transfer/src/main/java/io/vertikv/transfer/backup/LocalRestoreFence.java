package io.vertikv.transfer.backup;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyState;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.copy.WriterToken;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.RestoreMark;
import io.vertikv.txn.fence.WriteFence;
import java.io.IOException;
import java.util.List;

/**
 * The {@link WriteFence} during a restore that is no job. The fence has the restore's random token, so the regions refuse a restore that
 * was taken for dead. Each change of the fence names the number of the settings that were read before the change was decided. So a
 * process that stalls between decision and change cannot take or release the fence of a later restore. Blocks; for one thread,
 * but any of the restore's connections may renew the token.
 */
final class LocalRestoreFence {
  /** Clients change the number too, with SWAPDB or FUNCTION LOAD. */
  private static final int TRIES_MAX = 100;
  private static final long PAUSE_MILLIS = 20;
  private static final String OTHER_TOKEN = "the write fence has another token";

  /** Decides from the present settings, and returns whether it has changed the fence. */
  @FunctionalInterface
  private interface Decision {
    boolean act(SharedSettings settings) throws IOException;
  }

  private final RespLink.Opener cluster;
  private final WriterToken token;
  /** The latest token, and before it the one that the fence keeps if the renewal fails. */
  private volatile List<Long> own;

  private LocalRestoreFence(RespLink.Opener cluster, long first) {
    this.cluster = cluster;
    token = new WriterToken(cluster.runtime(), first, this::renew);
    own = List.of(first);
  }

  private static long newToken(RespLink.Opener cluster) {
    return cluster.runtime().random().nextLong(Long.MIN_VALUE, WriteFence.LOCAL_RESTORE_TOKEN_MAX);
  }

  private boolean isOwn(SharedSettings settings) { return own.contains(WriteFence.writerOf(settings)); }

  private long renew() throws IOException {
    long next = newToken(cluster);
    own = List.of(own.getLast(), next);
    try (ClusterLink link = new ClusterLink(cluster)) {
      decide(link, settings -> {
        if (!isOwn(settings)) throw new IOException(OTHER_TOKEN);
        return set(link, settings, next, CopyState.roleIn(settings));
      });
    }
    return next;
  }

  /**
   * From here on clients get LOADING. A client that takes a restore for dead drops that restore's lease first.
   *
   * @param link of {@link CopyState#restoring}, as in all methods
   */
  static LocalRestoreFence take(RespLink.Opener cluster, ClusterLink link, LeaseKeeper lease) throws IOException {
    long token = newToken(cluster);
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
    decide(link, settings -> {
      boolean isAbandoned = WriteFence.isOfLocalRestore(WriteFence.writerOf(settings))
          && LeaseKeeper.all(link).keySet().stream().filter(Restore::isLease).allMatch(ownLease::equals);
      if (isAbandoned) set(link, settings, WriteFence.CLIENTS, CopyState.roleIn(settings));
      return isAbandoned;
    });
  }

  RespLink.Opener writer() { return CopyState.restoringUnder(cluster, token); }

  /** Records that the data is whole, and lets the clients in. */
  void finish(ClusterLink link) throws IOException {
    try (ClusterLink writing = new ClusterLink(writer())) {
      CopyState.recordEndOfRestore(writing);
    }
    if (!release(link)) throw new IOException(OTHER_TOKEN);
  }

  /** Lets the clients in, unless a restore is unfinished. False: the fence did not have this token. */
  boolean release(ClusterLink link) throws IOException {
    return decide(link, settings -> {
      if (!isOwn(settings)) return false;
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
