package io.vertikv.store.group;

import io.vertikv.store.loop.SerialWork;
import io.vertikv.store.loop.SerialWorker;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * Runs the preparations of an {@link ApplyWorker}'s postponed entries. It runs one at a time, which bounds their memory. The queue has at most
 * one entry of each group.
 */
final class PreparationLane implements SerialWork {
  /** The preparation of a group's entry. */
  record Job(long group, long index, Postponement.Preparation preparation) {}

  private final Queue<Job> jobs = new ConcurrentLinkedQueue<>();
  private final ApplyMarks.Lane marks;
  private final BooleanSupplier isClosing;
  private final LongConsumer prepared;
  private SerialWorker lane;

  /** @param prepared gets the group of each job that has run to its end, on this lane */
  PreparationLane(ApplyMarks.Lane marks, BooleanSupplier isClosing, LongConsumer prepared) {
    this.marks = marks;
    this.isClosing = isClosing;
    this.prepared = prepared;
  }

  void start(SerialWorker.Factory lanes, String name, Consumer<Throwable> failed) {
    lane = lanes.start(name, this, failed);
  }

  void submit(Job job) {
    jobs.add(job);
    lane.wake();
  }

  /** Returns when the lane has ended. The worker must be closing. */
  void join() {
    lane.wake();
    lane.join();
  }

  @Override
  public long step() {
    if (isClosing.getAsBoolean()) return ENDED;
    Job job = jobs.poll();
    if (job == null) return NEVER;
    marks.mark(job.group(), job.index(), job.index());
    job.preparation().run(isClosing);
    marks.clear();
    if (!isClosing.getAsBoolean()) prepared.accept(job.group());
    return 0;
  }

  @Override
  public boolean hasWork() { return !jobs.isEmpty() || isClosing.getAsBoolean(); }
}
