package io.vertikv.redis.vector;

import io.vertikv.redis.datatype.graph.GraphedValue;
import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.redis.datatype.graph.VectorGraphs.Candidates;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Tx;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * One search for the elements that are nearest to a vector. Every result is read from the transaction and scored by its
 * row. A graph only says which of the older rows are worth reading, so a lagging graph costs time, but hides no write.
 */
final class NearestElements {
  static final int DEFAULT_EFFORT = 100;
  /** A graph compares rounded vectors, so a few more than the wanted candidates are scored. */
  private static final int SPARE_SHARE = 8;
  /** Several times the usual error of a rounded cosine, over the largest component and the sine of the angle. */
  private static final double ROUNDING = 0.03;
  /** The error that remains at an angle of zero. */
  private static final double ROUNDING_MIN = 1e-4;
  /** So many steps of a byte are added to the sine, since vectors that differ by less may be rounded alike. */
  private static final int STEPS_MIN = 2;
  private static final long TOO_MANY = -1;
  private static final int EFFORT_GROWTH = 4;
  /** Reading more than this share of a set by ids takes longer than a scan. */
  private static final int SCAN_SHARE = 4;
  private static final int CANDIDATE_BYTES = 48;
  private static final int MATCH_BYTES = 128;
  /** Ties go by name, so that all copies of a set answer alike. */
  private static final Comparator<Match> NEAREST_FIRST = Comparator.comparingDouble(Match::distance)
      .thenComparing(match -> match.element().name());

  record Match(VectorElement element, float distance) {
    /** From 1 for the same direction to 0 for the opposite. */
    double score() {
      return 1 - distance / 2.0;
    }
  }

  private final Tx tx;
  private final VectorSet set;
  private final Embedding query;
  private final int count;
  private final Predicate<VectorElement> filter;
  private final PriorityQueue<Match> best = new PriorityQueue<>(NEAREST_FIRST.reversed());
  private long heldBytes;
  private long keptBytes;

  NearestElements(Tx tx, VectorSet set, Embedding query, long count, Predicate<VectorElement> filter) {
    this.tx = tx;
    this.set = set;
    this.query = query;
    this.count = Math.clamp(count, 1, Math.clamp(set.size(), 1, Integer.MAX_VALUE));
    this.filter = filter;
  }

  /** Compares all elements. */
  List<Match> exactly() {
    scanAfter(0);
    return results();
  }

  /**
   * Is exact where the set has no graph.
   *
   * @param effort        how many candidates the graph collects at first
   * @param candidatesMax it may then end with too few results, instead of looking at more candidates
   */
  List<Match> approximately(VectorGraphs graphs, int effort, long candidatesMax) {
    GraphedValue value = set.outline();
    if (!graphs.has(value)) return exactly();
    tx.execution().takeTime();
    if (!tx.execution().hasTime()) return exactly();
    float[] direction = set.shape().direction(query);
    double largest = largestShare(direction);
    long enough = (long) count + count / SPARE_SHARE + 1;
    for (long asked = Math.max(effort, enough);; asked *= EFFORT_GROWTH) {
      if (asked > Math.min(set.size() / SCAN_SHARE, VectorShape.EFFORT_MAX)) return exactly();
      tx.execution().keep(asked * CANDIDATE_BYTES);
      Candidates found = graphs.nearest(value, direction, (int) asked);
      if (found == null) return exactly();
      tx.execution().keep(Math.max(0, found.ids().length - asked) * CANDIDATE_BYTES);
      long passed = offerCandidates(found, enough, largest);
      if (passed != TOO_MANY && (passed >= count || asked >= candidatesMax)) {
        offerOwnWrites(found);
        if (found.lastId() < value.lastId()) scanAfter(found.lastId());
        return results();
      }
      best.clear();
      heldBytes = 0;
      if (passed == TOO_MANY) return exactly();
    }
  }

  /** The largest component of the vector with this direction and length 1. */
  private static double largestShare(float[] direction) {
    double largest = 0;
    double squares = 0;
    for (float component : direction) {
      largest = Math.max(largest, Math.abs(component));
      squares += component * component;
    }
    return largest == 0 ? 0 : largest / Math.sqrt(squares);
  }

  /**
   * Returns how many exist and pass the filter. Ends when those are enough, and a candidate lies so far behind the
   * results that rounding cannot have put a nearer one after it. Returns {@link #TOO_MANY} if that takes more
   * rows than a scan is worth.
   */
  private long offerCandidates(Candidates found, long enough, double largest) {
    long passed = 0;
    for (int from = 0, step = (int) enough; from < found.ids().length; from += step) {
      if (from > set.size() / SCAN_SHARE) return TOO_MANY;
      if (passed >= enough) step = Math.max(1, from / SPARE_SHARE);
      List<byte[]> keys = Arrays.stream(found.ids(), from, Math.min(found.ids().length, from + step))
          .mapToObj(set.rows()::ofVector).toList();
      tx.prefetch(keys);
      for (byte[] key : keys) {
        byte[] row = tx.get(key);
        if (row == null) continue;
        Match match = match(row);
        if (filter.test(match.element())) {
          passed++;
          add(match);
        }
        if (passed >= enough && isFarBehind(match.distance(), largest)) return passed;
      }
    }
    return passed;
  }

  private boolean isFarBehind(double distance, double largest) {
    double sine = Math.sqrt(Math.max(0, distance * (2 - distance)));
    // The graph has the bytes of Q8 without loss, but with the length that they really have.
    double rounding = set.shape().quantization() == Quantization.Q8
        ? VectorGraphs.lengthMargin(largest)
        : ROUNDING * largest * (sine + STEPS_MIN * largest / Quantization.STEPS);
    return distance - best.element().distance() > ROUNDING_MIN + rounding;
  }

  /** Since an open transaction wrote them, others may have committed greater ids, which the graph then has. */
  private void offerOwnWrites(Candidates found) {
    KeyRange covered = new KeyRange(set.rows().ofVector(0), set.rows().ofVector(found.lastId() + 1));
    List<OverlayCursor.Entry> written = tx.execution().writtenIn(covered);
    if (written.isEmpty()) return;
    Set<Slice> have = best.stream().map(match -> match.element().name()).collect(Collectors.toSet());
    for (OverlayCursor.Entry row : written) {
      Match match = row.value() == null ? null : match(row.value());
      if (match != null && !have.contains(match.element().name())) offer(match);
    }
  }

  private void scanAfter(long id) {
    try (Cursor rows = tx.scan(set.rows().vectorsAfter(id), Direction.FORWARD)) {
      while (rows.next()) offer(match(rows.value()));
    }
  }

  private Match match(byte[] row) {
    VectorShape shape = set.shape();
    tx.execution().spend(shape.dimensions() / VectorArgument.DIMENSIONS_PER_ROW);
    VectorElement element = VectorRows.decode(row, shape);
    return new Match(element, shape.quantization().distance(query, element.vector(), shape.dimensions()));
  }

  /** The filter costs more than the distance, so it runs last. */
  private void offer(Match match) {
    if (best.size() == count && NEAREST_FIRST.compare(match, best.element()) >= 0) return;
    if (filter.test(match.element())) add(match);
  }

  private void add(Match match) {
    heldBytes += MATCH_BYTES + match.element().sizeBytes();
    if (heldBytes > keptBytes) tx.execution().keep(heldBytes - keptBytes);
    keptBytes = Math.max(keptBytes, heldBytes);
    best.add(match);
    if (best.size() > count) heldBytes -= MATCH_BYTES + best.remove().element().sizeBytes();
  }

  private List<Match> results() {
    return best.stream().sorted(NEAREST_FIRST).toList();
  }
}
