package io.vertikv.store.admission;

import io.vertikv.store.loop.Loop;
import java.util.LinkedHashSet;
import java.util.SequencedSet;

/** An {@link AdmissionQueue} for a protocol whose requests are objects that can wait, as TiKV's calls and SQL's statements are. For one loop. */
public final class AdmissionGate {
  /** A request that needs admission. */
  public interface Work {
    /** See {@link AdmissionQueue#weightOf}. */
    int weight();

    /** Begins the work, which must end the ticket. */
    void admitted(AdmissionTicket ticket);
  }

  private final Loop loop;
  private final AdmissionWaits waits;
  private final AdmissionQueue queue;
  private boolean scheduled;
  private volatile boolean open = true;

  public AdmissionGate(Loop loop, AdmissionPolicy policy) {
    this.loop = loop;
    waits = policy.waits();
    queue = policy.newQueue(loop, new AdmissionQueue.Turns() {
      @Override
      public long nowNanos() { return loop.nanoTime(); }

      @Override
      public void schedule() { admitSoon(); }
    });
  }

  private void admitSoon() {
    if (scheduled) return;
    scheduled = true;
    loop.execute(() -> {
      scheduled = false;
      queue.admitWaiting();
      publish();
    });
  }

  /** True if any work could enter when the loop last looked. Any thread. */
  public boolean wasOpen() { return open; }

  /** Lets {@link #wasOpen} see the end of a ticket. */
  public void publish() {
    open = queue.isOpen();
  }

  /** One connection's requests, which are admitted in their order. */
  public final class Line {
    private final String user;
    private final SequencedSet<Work> waiting = new LinkedHashSet<>();
    private final long openedNanos = loop.nanoTime();
    /** Those that were admitted while the queue was open. */
    private long requests;
    /** Null until the connection has found the queue closed. */
    private AdmissionQueue.Place place;
    private boolean awaitsTurn;
    private long waitsSinceNanos;

    public Line(String user) { this.user = user; }

    /** Counts work that does not wait. */
    public AdmissionTicket pass(int weight) {
      AdmissionTicket ticket = new AdmissionTicket(queue, place, weight, false);
      publish();
      return ticket;
    }

    /** Admits the work, perhaps within this call. */
    public void add(Work work) {
      if (waiting.isEmpty() && queue.isOpen()) {
        requests++;
        work.admitted(new AdmissionTicket(queue, place, work.weight()));
        publish();
        return;
      }
      if (place == null) {
        place = queue.newPlace(this::takeTurn, openedNanos, requests);
        place.belongTo(user);
      }
      waiting.add(work);
      proceed();
    }

    /** Drops work whose client has gone. False: it was not waiting. */
    public boolean remove(Work work) {
      boolean removed = waiting.remove(work);
      if (awaitsTurn && waiting.isEmpty()) {
        queue.cancel(place);
        endWait();
        publish();
      }
      return removed;
    }

    private void takeTurn() {
      endWait();
      proceed();
    }

    private void proceed() {
      while (!awaitsTurn && !waiting.isEmpty()) {
        if (queue.admits(place)) {
          Work next = waiting.removeFirst();
          next.admitted(new AdmissionTicket(queue, place, next.weight()));
        } else {
          awaitsTurn = true;
          waitsSinceNanos = loop.nanoTime();
          waits.begin(user);
        }
      }
      publish();
    }

    private void endWait() {
      awaitsTurn = false;
      waits.end(user, loop.nanoTime() - waitsSinceNanos);
    }
  }
}
