package io.vertikv.txn.coordinate.joint;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.action.Prewrite;
import io.vertikv.txn.region.JointRegion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Starts the {@link JointCommit}s of a store. Each loop takes part in one vote at a time, and all loops take them in the same order, so none waits for
 * another in a circle. In a cluster a commit also waits until its regions have no undecided part; it waits here, where it stops no region. Any thread.
 */
public final class JointCommits {
  /** Then the transaction takes two phases. So commits of few regions cannot starve one of many, and a region in trouble delays each only so long. */
  private static final int WAIT_MILLIS_MAX = 100;

  /** A local replica. */
  public record Replica(Loop loop, JointRegion region) {}

  /**
   * A transaction that is to be committed.
   *
   * @param parts     the primary first; all {@link Prewrite#mayCommitJointly}
   * @param settings  the number of those by which the parts were made
   * @param announces {@link Listener#committed} runs an {@link io.vertikv.txn.Announcement}
   * @param caller    the coordinator's loop
   */
  public record Request(List<Prewrite> parts, long settings, boolean announces, Loop caller, Listener listener) {}

  /** Told one outcome, on the coordinator's loop. */
  public interface Listener {
    /**
     * All writes are durable, with this timestamp as their version.
     *
     * @param announced to be run when the transaction's announcements are delivered; the regions hold back later ones until then
     */
    void committed(long commitTs, Runnable announced);

    /** Nothing was done, because of this part's {@link Prewrite#verdict}. */
    void refused(Prewrite part);

    /** Nothing was done. A region could not take part at once, so the transaction needs two phases. */
    void declined();

    /** A single node's log has not confirmed the append in time. */
    void unknown();

    /** A replicated commit was given up. Each region will have a prepared record or nothing, as after prewrites whose answers are lost. */
    void inDoubt();
  }

  private final Function<byte[], Replica> replicas;
  /** Null on a single node. */
  private final BooleanSupplier replicasAreNear;
  private final Map<Loop, JointLine> lines = new HashMap<>();
  /** The replicated commit that a region takes part in, from its start until its verdict. */
  private final Map<JointRegion, JointCommit> taken = new HashMap<>();
  /** A coordinator has few batches at a time, which bounds the list. */
  private final List<JointCommit> waiting = new ArrayList<>();

  private JointCommits(Function<byte[], Replica> replicas, BooleanSupplier replicasAreNear) {
    this.replicas = replicas;
    this.replicasAreNear = replicasAreNear;
  }

  /** @param replicas by a key of the region; null: there is none here */
  public static JointCommits ofSingleNode(Function<byte[], Replica> replicas) {
    return new JointCommits(replicas, null);
  }

  /**
   * For a store of a cluster.
   *
   * @param leaders by a key of the region; null: this store does not lead it
   * @param replicasAreNear a region proposes nothing for a round trip behind a part, so far replicas commit in two phases
   */
  public static JointCommits ofCluster(Function<byte[], Replica> leaders, BooleanSupplier replicasAreNear) {
    return new JointCommits(leaders, replicasAreNear);
  }

  public boolean isReplicated() { return replicasAreNear != null; }

  public boolean areReplicasNear() { return replicasAreNear.getAsBoolean(); }

  /** On the caller's loop. False: nothing was started, and the transaction needs two phases. */
  public boolean start(Request request) {
    // A primary is forgotten after the other parts, so it needs some. A batch in one region is rare.
    if (isReplicated() && request.parts().size() == 1) return false;
    JointCommit commit = new JointCommit(request, isReplicated(), this::free);
    for (Prewrite part : request.parts()) {
      Replica replica = replicas.apply(part.key());
      if (replica == null) return false;
      commit.add(part, replica);
    }
    if (!startOrWait(commit)) request.caller().schedule(WAIT_MILLIS_MAX, () -> declineIfWaiting(commit));
    return true;
  }

  private synchronized boolean startOrWait(JointCommit commit) {
    if (tryStart(commit)) return true;
    waiting.add(commit);
    return false;
  }

  private boolean tryStart(JointCommit commit) {
    if (isReplicated()) {
      for (JointRegion region : commit.regions()) if (taken.containsKey(region)) return false;
      for (JointRegion region : commit.regions()) taken.put(region, commit);
    }
    for (JointCommit.Share share : commit.shares()) {
      JointLine line = lines.computeIfAbsent(share.loop, JointLine::new);
      share.loop.execute(() -> line.add(share));
    }
    return true;
  }

  private synchronized void free(JointCommit ended) {
    for (JointRegion region : ended.regions()) taken.remove(region, ended);
    for (int i = 0; i < waiting.size(); i++) if (tryStart(waiting.get(i))) waiting.remove(i--);
  }

  private void declineIfWaiting(JointCommit commit) {
    if (stopsWaiting(commit)) commit.decline();
  }

  private synchronized boolean stopsWaiting(JointCommit commit) { return waiting.remove(commit); }
}
