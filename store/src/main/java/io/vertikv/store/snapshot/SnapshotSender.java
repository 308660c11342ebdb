package io.vertikv.store.snapshot;

import io.vertikv.store.engine.Engine;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.LongPredicate;
import java.util.function.LongUnaryOperator;

/**
 * Makes snapshots of regions and sends them to other stores: a few at once, the others wait in line, all of them within the
 * named rates. Lives on one loop; all methods are called there, and all outcomes come there.
 */
public final class SnapshotSender {
  /** Where the sender lives. Workers may block; jobs of one snapshot run one after the other. */
  public record Environment(Loop loop, Executor workers, Transport transport, Engine engine, SnapshotStore store) {}

  final Environment place;
  final SnapshotConfig config;
  final OffLoop offLoop;
  final SnapshotBudget budget;
  private final Set<OutgoingSnapshot> running = new LinkedHashSet<>();
  private final ArrayDeque<OutgoingSnapshot> waiting = new ArrayDeque<>();

  public SnapshotSender(Environment place, SnapshotBudget budget) {
    this.place = place;
    this.budget = budget;
    config = budget.config;
    offLoop = new OffLoop(place.loop(), place.workers());
  }

  /** A snapshot that was asked for. */
  public interface Handle {
    /** Ends it as soon as a worker lets go of it; the outcome comes as usual. Too late is no error. */
    void cancel();
  }

  /** @param done hears the outcome exactly once, never within this call */
  public Handle send(SnapshotTask task, Consumer<SendOutcome> done) {
    OutgoingSnapshot sending = new OutgoingSnapshot(this, task, done);
    waiting.add(sending);
    budget.acquireSend(() -> place.loop().execute(this::startNext));
    return sending;
  }

  /** Cancels whatever is being sent of the region: leadership was lost, or its data is about to be replaced. */
  public void cancelRegion(long region) {
    cancelRegions(each -> each == region);
  }

  /** Cancels the transfers of all regions that pass the test. */
  public void cancelRegions(LongPredicate test) {
    for (OutgoingSnapshot sending : new ArrayList<>(running)) if (test.test(sending.task().region())) sending.cancel();
    for (OutgoingSnapshot sending : new ArrayList<>(waiting)) if (test.test(sending.task().region())) sending.cancel();
  }

  /**
   * Cancels the transfers of states from which the log no longer goes on, because their receivers would need another snapshot at once.
   *
   * @param compacted gives the last index that a region's log has given up
   */
  public void cancelOutdated(LongUnaryOperator compacted) {
    for (OutgoingSnapshot sending : new ArrayList<>(running))
      if (sending.holdsStateBefore(compacted.applyAsLong(sending.task().region()))) sending.cancel();
  }

  /**
   * The lowest index that a snapshot under way needs its region's log to go on from: entries above it must stay, or its
   * receiver will need another snapshot at once. A snapshot in line needs no entries, because it will hold a later state.
   */
  public OptionalLong pinnedIndex(long region) {
    long lowest = Long.MAX_VALUE;
    for (OutgoingSnapshot sending : running)
      if (sending.task().region() == region) lowest = Math.min(lowest, sending.index());
    return lowest == Long.MAX_VALUE ? OptionalLong.empty() : OptionalLong.of(lowest);
  }

  /** Snapshots that are being made or sent, and those in line. */
  public int underWay() {
    return running.size() + waiting.size();
  }

  /** Before the store stops; outcomes follow. */
  public void cancelAll() { cancelRegions(_ -> true); }

  /** It was cancelled before its turn. */
  void leftWaiting(OutgoingSnapshot sending) { waiting.remove(sending); }

  void ended(OutgoingSnapshot sending) {
    if (running.remove(sending)) budget.releaseSend();
  }

  private void startNext() {
    OutgoingSnapshot next = waiting.poll();
    if (next == null) {
      // It was cancelled while it waited.
      budget.releaseSend();
      return;
    }
    running.add(next);
    next.start();
  }
}
