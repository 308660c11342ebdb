package io.vertikv.store.group.catchup;

import io.vertikv.store.group.catchup.Backlogs.Backlog;
import io.vertikv.store.group.catchup.Backlogs.Piece;
import io.vertikv.store.loop.Loop;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * Lets the groups of one loop take turns at sending old entries to one store. A piece counts against the window from its load until the peer
 * accepts it. So thousands of groups hold no more memory than a few, and do not overflow the link, whose losses Raft would send again.
 *
 * <p>A piece for which a commit may be waiting is <em>urgent</em>: it goes first, and is not limited by the rate. Used only on that loop.
 */
public final class CatchUpLane {
  /** The workers also serve clients' reads. */
  private static final int LOADS_MAX = 2;
  /** However small the window is, one piece is loaded while another is on its way. */
  private static final int PIECES_MIN = 2;
  private static final long NANOS_PER_MILLI = 1_000_000;

  private final Loop loop;
  private final CatchUpBudget budget;
  private final long store;
  private final SequencedSet<Backlog> urgent = new LinkedHashSet<>();
  private final SequencedSet<Backlog> paced = new LinkedHashSet<>();
  /** The oldest first. */
  private final SequencedSet<Piece> underWay = new LinkedHashSet<>();
  private long bytesUnderWay;
  private int loads;
  private boolean resting;

  public CatchUpLane(Loop loop, CatchUpBudget budget, long store) {
    this.loop = loop;
    this.budget = budget;
    this.store = store;
  }

  /** A backlog that waits already keeps its place. */
  void request(Backlog backlog, boolean isUrgent) {
    (isUrgent ? paced : urgent).remove(backlog);
    (isUrgent ? urgent : paced).add(backlog);
    advance();
  }

  boolean has(Backlog backlog) { return paced.contains(backlog) || urgent.contains(backlog); }

  void cancel(Backlog backlog) {
    urgent.remove(backlog);
    paced.remove(backlog);
  }

  /** Call {@link #advance} afterwards. */
  void loaded() { loads--; }

  /** Call {@link #advance} afterwards. */
  void release(Piece piece) {
    underWay.remove(piece);
    bytesUnderWay -= piece.bytes;
    if (piece.isLoading()) loads--;
  }

  /** Begins the loads that the window and the rate allow. Groups that wait call this at each heartbeat, so lost pieces need no timer. */
  void advance() {
    long nowNanos = loop.nanoTime();
    if (!underWay.isEmpty() && underWay.getFirst().isOverdue(nowNanos))
      for (Piece piece : List.copyOf(underWay)) if (piece.isOverdue(nowNanos)) piece.forget();
    while (loads < LOADS_MAX && (underWay.size() < PIECES_MIN || bytesUnderWay < budget.windowBytes(store))) {
      boolean isPaced = urgent.isEmpty();
      if (isPaced && (resting || paced.isEmpty())) return;
      Backlog next = (isPaced ? paced : urgent).removeFirst();
      Piece piece = next.load();
      if (piece == null) continue;
      underWay.add(piece);
      bytesUnderWay += piece.bytes;
      loads++;
      if (isPaced) rest(budget.takeNanos(store, next.gain(piece.bytes), nowNanos));
    }
  }

  private void rest(long nanos) {
    if (nanos == 0) return;
    resting = true;
    loop.schedule(Math.ceilDiv(nanos, NANOS_PER_MILLI), () -> {
      resting = false;
      advance();
    });
  }
}
