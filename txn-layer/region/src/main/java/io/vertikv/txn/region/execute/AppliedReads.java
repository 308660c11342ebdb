package io.vertikv.txn.region.execute;

import io.vertikv.store.group.GroupRead;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.Freshness;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Reads of what this replica has applied, whether it leads or not. They run on workers over a snapshot of the engine, those
 * that may run in the same turn of the loop a few at a time over one. Belongs to the region's loop.
 */
public final class AppliedReads {
  /** Operations that one worker runs over one snapshot. */
  private static final int CHUNK = 32;
  /** For so long after a read, another one is expected. */
  private static final long READS_EXPECTED_NANOS = 5_000_000_000L;

  private final Loop loop;
  private final DetachedRuns detached;
  private final OutcomeNotifier outcomes;
  private RaftGroup group;
  private ArrayList<RegionOperation> readable = new ArrayList<>();
  /** The reads of the past that wait for the group. */
  private final Set<Waiting> waitingPast = new LinkedHashSet<>();
  private boolean running;
  private boolean pumping;
  private boolean suspended;
  private boolean frozen;
  /** What this replica has is no older than this; of use once {@link #proven}. */
  private long provenNanos;
  private boolean proven;
  /** When reads last ran; of use while {@link #ranLately}. */
  private long ranNanos;
  private boolean ranLately;

  AppliedReads(Loop loop, DetachedRuns detached, OutcomeNotifier outcomes) {
    this.loop = loop;
    this.detached = detached;
    this.outcomes = outcomes;
  }

  void bind(RaftGroup raft) { group = raft; }

  /** While the engine's state is being replaced there is nothing to be read. */
  void suspend(boolean replacing) {
    suspended = replacing;
  }

  boolean isSuspended() { return suspended; }

  /** A frozen replica may not know yet that another region has its keys, and has changed them. */
  void freeze(boolean now) {
    frozen = now;
  }

  /**
   * A read whose answer may be so old. A read of {@link Freshness#LINEARIZABLE} proves when it was asked for that this replica
   * misses nothing older; for as long as that is recent enough, later ones need no proof of their own.
   *
   * @param staleNanosMax 0: not old at all; Long.MAX_VALUE: however old
   */
  public void read(RegionOperation operation, long staleNanosMax) {
    boolean recent = staleNanosMax == Long.MAX_VALUE
        || staleNanosMax > 0 && proven && loop.nanoTime() - provenNanos <= staleNanosMax;
    read(operation, recent ? Freshness.STALE : Freshness.LINEARIZABLE);
  }

  /** Fails with {@link RegionFailure.NotLeader} when no leader could be asked: try again, or elsewhere. */
  public void read(RegionOperation operation, Freshness freshness) {
    if (operation.mode() != RegionOperation.Mode.READ) {
      throw new IllegalArgumentException("only the leader runs " + operation);
    }
    switch (freshness) {
      case LINEARIZABLE -> {
        Waiting waiting = new Waiting(operation);
        if (operation.asOf() != 0) waitingPast.add(waiting);
        group.read(waiting);
        pump();
      }
      case STALE -> ready(operation);
    }
  }

  /** A read of the past fails in a later term anyway. With a hanging disk this replica would never get that far, and the sender would wait on. */
  void leadershipEnded() {
    List.copyOf(waitingPast).forEach(Waiting::failed);
  }

  /** True while the engine should stay close to the log, because a stale read sees only the engine. */
  boolean hasRunLately() {
    if (ranLately) ranLately = loop.nanoTime() - ranNanos < READS_EXPECTED_NANOS;
    return ranLately;
  }

  /** Once for all that ask in this turn. */
  private void pump() {
    if (pumping) return;
    pumping = true;
    loop.execute(() -> {
      pumping = false;
      group.pump();
    });
  }

  private void ready(RegionOperation operation) {
    readable.add(operation);
    if (running) return;
    running = true;
    loop.execute(this::run);
  }

  private void run() {
    running = false;
    ranLately = true;
    ranNanos = loop.nanoTime();
    List<RegionOperation> all = readable;
    readable = new ArrayList<>();
    if (suspended || frozen) {
      String reason = frozen ? "the region is being merged" : "the replica is taking a snapshot";
      for (RegionOperation operation : all) outcomes.failed(operation, new RegionFailure.Unavailable(reason));
      return;
    }
    for (int from = 0; from < all.size(); from += CHUNK) {
      detached.readApplied(List.copyOf(all.subList(from, Math.min(all.size(), from + CHUNK))));
    }
  }

  private final class Waiting implements GroupRead {
    private final RegionOperation operation;
    private final long askedNanos;
    private final long askedTerm;

    Waiting(RegionOperation operation) {
      this.operation = operation;
      this.askedNanos = loop.nanoTime();
      this.askedTerm = group.term();
    }

    /** False: the read has failed already, with the leadership. */
    private boolean end() {
      return operation.asOf() == 0 || waitingPast.remove(this);
    }

    @Override
    public void readable() {
      // A read of the past has met no prepared transaction at its leader. In a later term, the last part of a joint commit may have become one.
      if (operation.asOf() != 0 && group.term() != askedTerm) {
        failed();
        return;
      }
      if (!end()) return;
      if (!proven || askedNanos - provenNanos > 0) provenNanos = askedNanos;
      proven = true;
      ready(operation);
    }

    @Override
    public void failed() {
      if (!end()) return;
      // Trying again here would be in vain for good.
      outcomes.failed(operation, group.isRetired()
          ? new RegionFailure.Unavailable("the replica takes no part any more")
          : new RegionFailure.NotLeader(group.leaderStore()));
    }
  }
}
