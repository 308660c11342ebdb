package io.vertikv.store.loop;

/**
 * One thread of execution that never blocks. The only source of time and concurrency that a decision may use. What a task throws is logged, and the
 * loop goes on.
 */
public interface Loop {
  /** Runs the task later on this loop, after what is already queued; callable from any thread; never lost. */
  void execute(Runnable task);

  /** Runs the task on this loop not before {@code delayMillis} from now; call it on the loop. */
  Cancellable schedule(long delayMillis, Runnable task);

  /** Monotonic nanoseconds, which go on while the machine is suspended; for intervals and leases. */
  long nanoTime();

  /** The cluster's time as this node has it, in milliseconds since 1970; may jump, also back. */
  long wallMillis();

  /** Of {@link #wallMillis}. Read it first: the time is corrected before it is trusted. */
  default TimeTrust timeTrust() {
    return TimeTrust.CONFIRMED;
  }

  /** True when the caller runs on this loop. */
  boolean inLoop();

  /** A timer that may still be stopped. */
  interface Cancellable {
    /** After a call on the loop the timer's task does not start, even if the timer is already due. */
    void cancel();
  }

  /**
   * On the loop: as {@link #execute}, but sockets are read first, and later tasks may pass it. For work that goes on and on: tasks that follow each other
   * keep a loop from its sockets.
   */
  default void executeAfterIo(Runnable task) { execute(task); }

  /** As {@link #execute}, but a loop that sleeps may leave the task until something else wakes it. */
  default void executeWhenAwake(Runnable task) {
    execute(task);
  }
}
