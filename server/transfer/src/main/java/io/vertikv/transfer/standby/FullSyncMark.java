package io.vertikv.transfer.standby;

import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.store.version.Feature;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.IncompleteSpans;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.standby.ClusterRole.Phase;
import io.vertikv.txn.fence.IncompleteCopy;
import java.io.IOException;

/**
 * Records in the cluster's role that REPLICAOF is replacing the keys ({@link IncompleteCopy#OF_MASTER}). The mark outlasts the node
 * that has set it. A node of an older release would never clear it, so it is set only when there is none. All methods block.
 *
 * <p>A node may stall while another one takes over. So each copy changes the role and the open span, even if it finds the mark set,
 * and a node asks for its {@link Right} after it has read them: its compare-and-set then fails if a later copy has begun.
 */
public final class FullSyncMark {
  /** Whether the caller is still the one that decides about the mark. */
  @FunctionalInterface
  public interface Right {
    boolean holds(ClusterLink own) throws IOException;
  }

  @FunctionalInterface
  private interface Change {
    void make(ClusterLink own) throws IOException;
  }

  /** A former follower has at most two writes under way: to the span and to the role. */
  private static final int TRIES_MAX = 3;

  private final StandbyNode node;

  public FullSyncMark(StandbyNode node) { this.node = node; }

  /**
   * Must precede the first deletion.
   *
   * @throws Refusal CHECKPOINT: the cluster has become a standby, or the caller has lost its right
   */
  public void set(Right right) throws IOException {
    change(own -> {
      ClusterRole role = node.role(own);
      if (role.phase() != Phase.PRIMARY) throw new Refusal(ErrorKind.CHECKPOINT, "this cluster has become a standby");
      // A master's copy would not replace the raw keys that the restore has left.
      if (role.isRestoring()) throw new Refusal(Errors.loading(IncompleteCopy.OF_BACKUP).text());
      if (!right.holds(own)) throw new Refusal(ErrorKind.CHECKPOINT, "another node has taken over or ended following");
      role.replaceBy(role.inFullSync(true), node);
      IncompleteSpans.beginOrTakeOver(own);
    });
  }

  /** The copy is complete, or the operator has accepted it. Does nothing if the caller has lost its right. */
  public void clear(Right right) throws IOException {
    change(own -> {
      ClusterRole role = node.role(own);
      if (role.phase() != Phase.PRIMARY || !role.isPartial()) return;
      String spans = IncompleteSpans.stored(own);
      if (!right.holds(own)) return;
      IncompleteSpans.end(own, spans);
      role.replaceBy(role.inFullSync(false).syncedAt(own.now()), node);
    });
  }

  /** Begins again if a write of another node has come in between. */
  private void change(Change change) throws IOException {
    if (!node.frontEnd().supports(Feature.FULL_SYNC_MARK)) return;
    for (int tries = 1;; tries++) {
      try (ClusterLink own = node.link()) {
        change.make(own);
        return;
      } catch (Refusal refusal) {
        if (!refusal.is(ErrorKind.CHECKPOINT) || tries == TRIES_MAX) throw refusal;
      }
    }
  }
}
