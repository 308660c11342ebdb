package io.vertikv.store.admission;

import io.vertikv.store.loop.Loop;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * The connections of one loop that wait for room in an {@link AdmissionWindow}. Those that have used least go first, by start-time fair queueing (Goyal, Vin
 * and Cheng, 1996). On that loop.
 *
 * <p>Each connection has a <em>tag</em>, which grows by the bytes of its commands while any connection waits. The lowest tag is served next, and becomes the
 * queue's <em>virtual time</em>. The tag of a connection that rests falls behind that time by a limited credit. A connection with credit, and a new one for its
 * first command, passes the queue while the window's reserve lasts. A command counts once for each waiting connection of its user, so users get equal shares.
 *
 * <p>Among thousands of connections, an equal share is less than even a modest client needs. So a connection that has <em>paused</em> may send a little beyond
 * its share, as a sparse flow may in {@code fq_codel}. It passes the queue too, or else waits in a second one, which gets at most half of the bytes.
 * On a busy machine even the quickest clients often seem to pause, so the second queue prefers the connections that have paused most times in a row.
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
  /** A client that sends as fast as it can needs less than this to answer a reply. */
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
  /** A pause earns so much for each {@link #PAUSE_NANOS}, up to a turn's bytes. */
  private static final int BYTES_PER_PAUSE = 256;
  /** Connections with so many pauses in a row are served in the order of their arrival. */
  private static final int PAUSES_IN_ROW_MAX = 16;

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
    /** Null: unknown. */
    private String user;
    private long tag;
    private boolean isNew = true;
    /** When a command of the connection last asked, or ended. */
    private long activeNanos;
    /** What the last pause has earned, less the commands since. A new connection counts as having paused. */
    private long earnedBytes = BYTES_PER_PAUSE;
    /** Since the last command that no pause had earned. Does not change during a wait. */
    private int pausesInRow;
    /** The order in the queue: the tag when the wait began, and then the number of the wait. */
    private long waitingTag;
    private long arrival;

    private Place(Runnable onTurn, long nowNanos) {
      this.onTurn = onTurn;
      activeNanos = nowNanos;
    }

    /** Names the user with whose other connections this one shares. Not while the connection waits. */
    public void belongTo(String name) {
      user = name;
    }

    private void becomeActive(long nowNanos) {
      long pauses = (nowNanos - activeNanos) / PAUSE_NANOS;
      if (pauses > 0) {
        earnedBytes = Math.min(TURN_BYTES, pauses * BYTES_PER_PAUSE);
        pausesInRow = Math.min(PAUSES_IN_ROW_MAX, pausesInRow + 1);
      } else if (earnedBytes <= 0) {
        pausesInRow = 0;
      }
      activeNanos = nowNanos;
    }
  }

  private final Loop loop;
  private final Turns turns;
  private final AdmissionWindow window;
  private final TreeSet<Place> waiting = new TreeSet<>(
      Comparator.comparingLong((Place place) -> place.waitingTag).thenComparingLong(place -> place.arrival));
  /** The waiting connections that have earned bytes by a pause. */
  private final TreeSet<Place> waitingAfterPause = new TreeSet<>(
      Comparator.comparingInt((Place place) -> -place.pausesInRow).thenComparingLong(place -> place.arrival));
  private final Map<String, Integer> waitingOfUser = new HashMap<>();
  /** The earned bytes that were admitted, less the bytes of turns since. */
  private long earnedLeadBytes;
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

  /**
   * Pauses are not counted while the queue is open. So a connection whose earlier commands were rare counts as having paused after each, or it would
   * wait behind all connections of a sudden crowd.
   *
   * @param onTurn lets the connection go on after a wait
   * @param earlierCommands since the connection was opened
   */
  public Place newPlace(Runnable onTurn, long openedNanos, long earlierCommands) {
    Place place = new Place(onTurn, turns.nowNanos());
    if ((turns.nowNanos() - openedNanos) / PAUSE_NANOS >= earlierCommands)
      place.pausesInRow = (int) Math.min(PAUSES_IN_ROW_MAX, earlierCommands);
    return place;
  }

  /** Whether the connection's next command may enter. If not, the connection waits for its turn. */
  public boolean admits(Place place) {
    if (place == served && turnBytesLeft > 0) return true;
    long nowNanos = turns.nowNanos();
    place.becomeActive(nowNanos);
    window.advance(nowNanos);
    if (isOpen()) return true;
    place.tag = place.isNew
        ? virtualTime + NEWCOMER_BYTES * sharers(place)
        : Math.max(place.tag, virtualTime - CREDIT_BYTES * sharers(place));
    boolean isLight = place.tag < virtualTime || place.earnedBytes > 0;
    if (isLight && waitingAfterPause.isEmpty() && window.hasReserve()) return true;
    place.waitingTag = place.tag;
    place.arrival = ++arrivals;
    waiting.add(place);
    if (place.earnedBytes > 0) waitingAfterPause.add(place);
    waitingOfUser.merge(place.user, 1, Integer::sum);
    window.refused();
    turns.schedule();
    return false;
  }

  /** The connection, and the waiting ones of its user. */
  private long sharers(Place place) {
    return 1L + waitingOfUser.getOrDefault(place.user, 0);
  }

  /** Takes a connection out of the queue. */
  public void cancel(Place place) {
    if (!waiting.remove(place)) return;
    waitingAfterPause.remove(place);
    waitingOfUser.computeIfPresent(place.user, (_, count) -> count == 1 ? null : count - 1);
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
    if (place.earnedBytes > 0) {
      place.earnedBytes -= weight;
      if (place == served) earnedLeadBytes += weight;
    } else {
      place.tag += weight * sharers(place);
      if (place == served) earnedLeadBytes = Math.max(0, earnedLeadBytes - weight);
    }
    place.isNew = false;
    if (place == served) turnBytesLeft -= weight;
    else window.useReserve(weight);
  }

  /**
   * A command has its outcome.
   *
   * @param place null: the connection has never had to ask
   * @param beganNanos when the command first entered; earlier than {@code enteredNanos} if it was withdrawn and has entered again
   */
  public void finish(Place place, int weight, long beganNanos, long enteredNanos) {
    long nowNanos = turns.nowNanos();
    if (place != null) place.activeNanos = nowNanos;
    window.finished(weight, enteredNanos, nowNanos - beganNanos, nowNanos);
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
    while (!waiting.isEmpty() && window.hasRoom()) serveNext();
    // The reserve is new in each period, so with work that takes many periods it would leave the first queue no room.
    while (!waitingAfterPause.isEmpty() && window.hasReserve() && earnedLeadBytes < 2 * TURN_BYTES) {
      long earnedBytes = waitingAfterPause.getFirst().earnedBytes;
      serve(waitingAfterPause.getFirst(), earnedBytes);
      window.useReserve(earnedBytes - turnBytesLeft);
    }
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

  private void serveNext() {
    if (!waitingAfterPause.isEmpty() && earnedLeadBytes < TURN_BYTES) {
      serve(waitingAfterPause.getFirst(), waitingAfterPause.getFirst().earnedBytes);
      return;
    }
    Place first = waiting.getFirst();
    virtualTime = Math.max(virtualTime, first.waitingTag);
    first.earnedBytes = 0;
    serve(first, TURN_BYTES);
  }

  private void serve(Place place, long bytes) {
    cancel(place);
    place.activeNanos = turns.nowNanos();
    served = place;
    turnBytesLeft = bytes;
    try {
      place.onTurn.run();
    } finally {
      served = null;
    }
  }
}
