package io.vertikv.txn.region.execute;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Announcement;
import io.vertikv.txn.region.ForwardingOperation;
import io.vertikv.txn.region.JointRegion;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.batch.Batch;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Runs the {@linkplain io.vertikv.txn.Execution#afterCommit tasks} of a region's operations in the order of their runs, and completes an operation when
 * its {@link Announcement}s are delivered. A step of a transaction over several regions waits here for the earlier announcements, because its
 * coordinator announces next. The queue holds only operations in flight, and is empty while nothing is announced. Belongs to the region's loop.
 *
 * <pre>
 *   gate ─► waiting ── committed, and first ─► tasks run ─► delivering ── delivered, and first ─► completed
 * </pre>
 */
final class AfterCommitQueue implements JointRegion.Announcements {
  private final Loop loop;
  private final BatchQueue batches;
  private final OutcomeNotifier outcomes;
  private final Runnable emptied;
  private final ArrayDeque<Place> waiting = new ArrayDeque<>();
  private final ArrayDeque<Place> delivering = new ArrayDeque<>();
  /** How many places of both queues announce something. */
  private int announcing;

  /** @param emptied runs whenever the last operation has left */
  AfterCommitQueue(Loop loop, BatchQueue batches, OutcomeNotifier outcomes, Runnable emptied) {
    this.loop = loop;
    this.batches = batches;
    this.outcomes = outcomes;
    this.emptied = emptied;
  }

  boolean isEmpty() { return waiting.isEmpty() && delivering.isEmpty(); }

  @Override
  public boolean arePending() { return announcing > 0; }

  /**
   * Instead of {@link BatchQueue#gate}.
   *
   * @param wrote the tasks run at the commit even if the operation has been told before that its outcome is unknown
   */
  void gate(Batch gate, RegionOperation operation, List<Runnable> tasks, boolean wrote) {
    Place place = add(operation, tasks, Announcement.lastOf(tasks) != null);
    if (wrote) batches.gate(gate, new AfterCommitTask(List.of(place::runTasksIfFailed)));
    batches.gate(gate, new Gated(operation, place));
  }

  @Override
  public Runnable holdBack(boolean announces) { return add(null, List.of(), announces)::commit; }

  private Place add(RegionOperation operation, List<Runnable> tasks, boolean announces) {
    Place place = new Place(operation, tasks, announces);
    if (announces) announcing++;
    waiting.add(place);
    return place;
  }

  private void announceCommitted() {
    while (!waiting.isEmpty() && waiting.element().committed) {
      Place first = waiting.remove();
      delivering.add(first);
      first.runTasks();
      Announcement last = Announcement.lastOf(first.tasks);
      if (last == null) first.deliver();
      else last.whenDelivered(loop, first::deliver);
    }
  }

  private void completeDelivered() {
    while (!delivering.isEmpty() && delivering.element().delivered) {
      Place first = delivering.remove();
      if (first.announces) announcing--;
      if (first.operation != null) outcomes.completed(first.operation);
    }
    if (isEmpty()) emptied.run();
  }

  private final class Place {
    /** Null: the place of a joint commit, whose coordinator runs the tasks. */
    final RegionOperation operation;
    final List<Runnable> tasks;
    final boolean announces;
    boolean committed;
    boolean delivered;
    private boolean failed;

    Place(RegionOperation operation, List<Runnable> tasks, boolean announces) {
      this.operation = operation;
      this.tasks = tasks;
      this.announces = announces;
    }

    void commit() {
      committed = true;
      announceCommitted();
    }

    void deliver() {
      delivered = true;
      completeDelivered();
    }

    void fail() {
      failed = true;
      waiting.remove(this);
      if (announces) announcing--;
      announceCommitted();
      completeDelivered();
    }

    void runTasks() { if (!tasks.isEmpty()) outcomes.completed(new AfterCommitTask(tasks)); }

    void runTasksIfFailed() { if (failed) runTasks(); }
  }

  /** Waits for the commit in place of the operation. */
  private static final class Gated extends ForwardingOperation {
    private final Place place;

    Gated(RegionOperation operation, Place place) {
      super(operation);
      this.place = place;
    }

    @Override
    public void completed() { place.commit(); }

    @Override
    public void failed(RegionFailure failure) {
      place.fail();
      operation.failed(failure);
    }
  }
}
