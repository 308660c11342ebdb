package io.vertikv.store.admission;

/** One piece of work that counts in a queue's window, from its creation to its end. On that queue's loop. */
public final class AdmissionTicket {
  private final AdmissionQueue queue;
  private final AdmissionQueue.Place place;
  private final int weight;
  private long enteredNanos;
  private boolean ended;

  /** @param place of the connection that is charged; null: none is */
  public AdmissionTicket(AdmissionQueue queue, AdmissionQueue.Place place, int weight) {
    this.queue = queue;
    this.place = place;
    this.weight = weight;
    enteredNanos = queue.enter(place, weight);
  }

  /** The work has its outcome. Does nothing after the ticket's end. */
  public void finish() {
    if (!ended) queue.finish(place, weight, enteredNanos);
    ended = true;
  }

  /** The work waits for something else, or is dropped, so its time says nothing about the load. Does nothing after the ticket's end. */
  public void withdraw() {
    if (!ended) queue.withdraw(weight, enteredNanos);
    ended = true;
  }

  /** Counts the work as new, so that it does not leave the window by its age. */
  void renew() {
    queue.withdraw(weight, enteredNanos);
    enteredNanos = queue.enter(null, weight);
  }
}
