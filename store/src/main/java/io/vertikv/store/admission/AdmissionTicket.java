package io.vertikv.store.admission;

/** One piece of work that counts in a queue's window, from its creation to its end. On that queue's loop. */
public final class AdmissionTicket {
  private final AdmissionQueue queue;
  private final AdmissionQueue.Place place;
  private final int weight;
  private final long beganNanos;
  private long enteredNanos;
  private boolean ended;

  /** @param place of the connection, which is charged; null: it has never had to ask */
  public AdmissionTicket(AdmissionQueue queue, AdmissionQueue.Place place, int weight) {
    this(queue, place, weight, true);
  }

  /** @param charged false: the work has passed the queue. Its connection has not paused meanwhile, but keeps its share */
  public AdmissionTicket(AdmissionQueue queue, AdmissionQueue.Place place, int weight, boolean charged) {
    this.queue = queue;
    this.place = place;
    this.weight = weight;
    enteredNanos = queue.enter(charged ? place : null, weight);
    beganNanos = enteredNanos;
  }

  /** The work has its outcome. Does nothing after the ticket's end. */
  public void finish() {
    if (!ended) queue.finish(place, weight, beganNanos, enteredNanos);
    ended = true;
  }

  /** The work waits for something else, or is dropped, so its time says nothing about the load. Does nothing after the ticket's end. */
  public void withdraw() {
    if (!ended) queue.withdraw(weight, enteredNanos);
    ended = true;
  }

  boolean isOlderThan(long nanos, long nowNanos) { return nowNanos - beganNanos > nanos; }

  /** Counts the work as new, so that it does not leave the window by its age. */
  void renew() {
    queue.withdraw(weight, enteredNanos);
    enteredNanos = queue.enter(null, weight);
  }
}
