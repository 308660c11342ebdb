package io.vertikv.transfer.job;

import io.vertikv.transfer.job.WorkDivision.Piece;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The pieces of a phase that no store works on. Each waits for its home, unless its home does not work, or has far more than its share. For one thread. */
final class PendingPieces {
  /** The bounds of a unit's ranges are keys, which may be long. */
  private static final int UNIT_KEY_BYTES_MAX = 64 << 10;
  /** A store gets no further piece of those without a home while it has had this much more than the average. */
  private static final double LOAD_OVER_MEAN_MAX = 1.15;

  private final WorkDivision division;
  private final Deque<Piece> homeless = new ArrayDeque<>();
  /** Of the stores that work. */
  private final Map<Long, Deque<Piece>> byHome = new TreeMap<>();
  /** The weight that each store of {@link #byHome} was given. */
  private final Map<Long, Long> loads = new HashMap<>();
  private long loadSum;
  private long weight;

  PendingPieces(WorkDivision division) { this.division = division; }

  boolean isEmpty() { return weight == 0; }

  long weight() { return weight; }

  void add(Piece piece) {
    weight += piece.weight();
    queueOf(piece).addLast(piece);
  }

  /** For what a store has left of a unit: it comes next, so that the files of a backup follow the order of the keys. */
  void putBack(long store, List<Piece> pieces) {
    for (Piece piece : pieces.reversed()) {
      weight += piece.weight();
      if (loads.containsKey(store)) count(store, -Math.min(piece.weight(), loads.get(store)));
      queueOf(piece).addFirst(piece);
    }
  }

  private Deque<Piece> queueOf(Piece piece) { return byHome.getOrDefault(division.home(piece.range()), homeless); }

  /** The store begins with the average load, because the others would otherwise wait until it has caught up. */
  void join(long store) {
    long mean = loads.isEmpty() ? 0 : loadSum / loads.size();
    byHome.put(store, new ArrayDeque<>());
    loads.put(store, mean);
    loadSum += mean;
  }

  void leave(long store) {
    if (!byHome.containsKey(store)) return;
    homeless.addAll(byHome.remove(store));
    loadSum -= loads.remove(store);
  }

  /** The next unit for a store that has joined; empty: there is none at the moment. */
  List<Piece> take(long store) {
    List<Piece> unit = new ArrayList<>();
    Deque<Piece> own = byHome.get(store);
    for (int keyBytes = 0; unit.size() < division.piecesPerUnitMax() && keyBytes < UNIT_KEY_BYTES_MAX;) {
      Piece piece = own.isEmpty() && isFairTo(store) ? homeless.poll() : own.poll();
      boolean relieves = piece == null;
      if (relieves) piece = ofOverloadedStore(store);
      if (piece == null) break;
      // Leaders move while a job runs.
      long home = division.home(piece.range());
      if (!relieves && home != store && byHome.containsKey(home)) {
        byHome.get(home).addLast(piece);
        continue;
      }
      unit.add(piece);
      keyBytes += piece.range().start().length + piece.range().end().length;
      weight -= piece.weight();
      count(store, piece.weight());
    }
    return unit;
  }

  private void count(long store, long load) {
    loads.merge(store, load, Long::sum);
    loadSum += load;
  }

  /** For a store that leads few regions, as after its restart; null: none. The piece's data then crosses the network. */
  private Piece ofOverloadedStore(long idle) {
    double fairLoad = (double) (loadSum + weight) / loads.size();
    if (loads.get(idle) + 1 > fairLoad) return null;
    long busiest = Collections.max(byHome.keySet(), Comparator.comparingLong(this::finalLoad));
    return finalLoad(busiest) > Math.ceil(LOAD_OVER_MEAN_MAX * fairLoad) ? byHome.get(busiest).poll() : null;
  }

  /** Pieces with a home are regions, and weigh 1 each. */
  private long finalLoad(long store) {
    return loads.get(store) + byHome.get(store).size();
  }

  private boolean isFairTo(long store) { return loads.get(store) <= LOAD_OVER_MEAN_MAX * loadSum / loads.size(); }
}
