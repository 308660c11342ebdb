package io.vertikv.store.admission;

import io.vertikv.store.loop.Loop;
import java.util.Comparator;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The connections of one loop that wait for room in an {@link AdmissionWindow}. Those that have used least go first, by start-time fair queueing (Goyal, Vin
 * and Cheng, 1996). On that loop.
 *
 * <p>Each connection has a <em>tag</em>, which grows by the bytes of its commands while any connection waits. The lowest tag is served next, and becomes the
 * queue's <em>virtual time</em>. The tag of a connection that rests falls behind that time by a limited credit. A connection with credit, and a new one for its
 * first command, passes the queue while the window's reserve lasts.
 */
public final class AdmissionQueue {
  /** A command counts as at most this large, so that a window holds several large values. */
  private static final int COMMAND_BYTES_MAX = 8 << 10;
  /** A connection may send so much in its turn. One command at a time would cost a pipeline a write to its socket for each reply. */
  private static final int TURN_BYTES = 8 << 10;
  /** The virtual time advances by whole turns, so a smaller credit would keep a connection from its share. */
  private static final int CREDIT_BYTES = 2 * TURN_BYTES;
  /** A new connection begins so far ahead of the virtual time, or clients that always reconnect would keep that time from advancing. */
  private static final int NEWCOMER_BYTES = 256;

  /** What the queue needs of its loop. */
  public interface Turns {
    /** The time, which may be that of the start of the loop's turn. */
    long nowNanos();

    /** Asks for a call of {@link AdmissionQueue#admitWaiting} at the end of the loop's turn. */
    void schedule();
  }

  /** One connection's place in the order. */
  public static final class Place {
    private final Runnable onTurn;
    private long tag;
    private boolean isNew = true;
    /** The order in the queue: the tag when the wait began, and then the number of the wait. */
    private long waitingTag;
    private long arrival;

    private Place(Runnable onTurn, long tag) {
      this.onTurn = onTurn;
      this.tag = tag;
    }
  }

  private final Loop loop;
  private final Turns turns;
  private final AdmissionWindow window;
  private final TreeSet<Place> waiting = new TreeSet<>(
      Comparator.comparingLong((Place place) -> place.waitingTag).thenComparingLong(place -> place.arrival));
  private long virtualTime;
  private long arrivals;
  /** The connection whose turn it is; null between turns. */
  private Place served;
  private long turnBytesLeft;
  private boolean hasTimer;

  /** @param replicationMillis how long a command may take by distance and disks alone */
  public AdmissionQueue(Loop loop, Turns turns, Supplier<AdmissionLimits> limits, LongSupplier replicationMillis) {
    this.loop = loop;
    this.turns = turns;
    window = new AdmissionWindow(limits, replicationMillis, loop.nanoTime());
  }

  /** True if any command may enter, and no connection needs a {@link Place}. */
  public boolean isOpen() {
    return waiting.isEmpty() && window.hasRoom();
  }

  /** True if commands have been slow, and not just many. */
  public boolean isOverloaded() {
    return window.isOverloaded();
  }

  /** @param onTurn lets the connection go on after a wait */
  public Place newPlace(Runnable onTurn) {
    return new Place(onTurn, virtualTime + NEWCOMER_BYTES);
  }

  /** Whether the connection's next command may enter. If not, the connection waits for its turn. */
  public boolean admits(Place place) {
    if (place == served && turnBytesLeft > 0) return true;
    window.advance(turns.nowNanos());
    if (isOpen()) return true;
    place.tag = Math.max(place.tag, virtualTime - CREDIT_BYTES);
    if ((place.isNew || place.tag < virtualTime) && window.hasReserve()) return true;
    place.waitingTag = place.tag;
    place.arrival = ++arrivals;
    waiting.add(place);
    window.refused();
    turns.schedule();
    return false;
  }

  /** Takes a connection out of the queue. */
  public void cancel(Place place) {
    waiting.remove(place);
  }

  /** What a command of this size counts as. */
  public static int weightOf(long commandBytes) {
    return (int) Math.min(commandBytes, COMMAND_BYTES_MAX);
  }

  /**
   * A command enters. Returns the time.
   *
   * @param place null: the connection has never had to ask
   */
  public long enter(Place place, int weight) {
    if (place != null && (place == served || !isOpen())) charge(place, weight);
    long nowNanos = turns.nowNanos();
    window.admitted(weight, nowNanos);
    return nowNanos;
  }

  private void charge(Place place, int weight) {
    place.tag += weight;
    place.isNew = false;
    if (place == served) turnBytesLeft -= weight;
    else window.useReserve(weight);
  }

  /** A command has its outcome. */
  public void finish(int weight, long enteredNanos) {
    window.finished(weight, enteredNanos, turns.nowNanos());
    if (!waiting.isEmpty()) turns.schedule();
  }

  /** A command begins to wait for other clients. */
  public void withdraw(int weight, long enteredNanos) {
    window.withdrawn(weight, enteredNanos);
    if (!waiting.isEmpty()) turns.schedule();
  }

  /** Gives connections their turns while the window has room. */
  public void admitWaiting() {
    if (waiting.isEmpty()) return;
    window.advance(turns.nowNanos());
    while (!waiting.isEmpty() && window.hasRoom()) serve(waiting.removeFirst());
    if (waiting.isEmpty()) return;
    window.refused();
    if (hasTimer) return;
    // If no command ends, only time makes room.
    hasTimer = true;
    loop.schedule(window.periodMillis(), () -> {
      hasTimer = false;
      turns.schedule();
    });
  }

  private void serve(Place place) {
    virtualTime = Math.max(virtualTime, place.waitingTag);
    served = place;
    turnBytesLeft = TURN_BYTES;
    try {
      place.onTurn.run();
    } finally {
      served = null;
    }
  }
}
