package io.vertikv.redis.sketch.tdigest;

import io.vertikv.redis.sketch.SketchImage;
import io.vertikv.redis.sketch.StoredSketch;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A whole digest in memory. */
final class TDigest {
  /** Of a centroid as an object in a list, and of its rank. */
  private static final int KEPT_BYTES = 48;
  /** Sorting so many centroids takes about as long as reading a row. */
  private static final int CENTROIDS_PER_ROW = 8;

  private DigestState state;
  private List<Centroid> centroids = new ArrayList<>();

  TDigest(DigestState state, byte[] array) {
    this.state = state;
    for (ByteReader in = new ByteReader(array); in.remaining() > 0;) centroids.add(Centroid.readFrom(in));
  }

  static TDigest empty(long compression) { return new TDigest(DigestState.empty(compression), new byte[0]); }

  static TDigest of(SketchImage image) { return new TDigest(DigestState.decode(image.state()), image.array()); }

  static TDigest load(Tx tx, StoredSketch sketch) {
    DigestState state = DigestState.decode(sketch.state());
    spend(tx, state.centroids());
    keep(tx, state.centroids());
    return new TDigest(state, sketch.wholeArray());
  }

  /** Declares the time for sorting so many centroids. */
  static void spend(Tx tx, long centroids) {
    tx.execution().spend(centroids / CENTROIDS_PER_ROW);
  }

  /** Declares the memory of so many centroids. */
  static void keep(Tx tx, long centroids) {
    tx.execution().keep(centroids * KEPT_BYTES);
  }

  DigestState state() { return state; }

  List<Centroid> centroids() { return centroids; }

  byte[] array() {
    ByteWriter out = new ByteWriter(centroids.size() * Centroid.BYTES);
    for (Centroid each : centroids) each.writeTo(out);
    return out.finish();
  }

  void add(Centroid next) {
    if (!state.hasRoomFor(1)) compress();
    state = state.plus(next);
    centroids.add(next);
  }

  /** Leaves both digests compressed. */
  void addAll(TDigest other) {
    other.compress();
    for (Centroid each : other.centroids) add(each);
    compress();
  }

  /** Sorts the centroids, and joins neighbours while their weight is small for their quantile q: in proportion to q (1 - q). */
  void compress() {
    if (state.unmerged() == 0) return;
    // Adding 0 makes -0 equal to 0.
    centroids.sort(Comparator.comparingDouble(each -> each.mean() + 0.0));
    double total = (double) state.weight();
    double scale = state.compression() / (2 * Math.PI * total * StrictMath.log(total));
    List<Centroid> joined = new ArrayList<>();
    Centroid open = centroids.getFirst();
    double before = 0;
    for (Centroid next : centroids.subList(1, centroids.size())) {
      double weight = (double) open.weight() + (double) next.weight();
      if (weight * scale <= Math.min(spread(before / total), spread((before + weight) / total))) {
        open = open.plus(next);
      } else {
        joined.add(open);
        before += (double) open.weight();
        open = next;
      }
    }
    joined.add(open);
    centroids = joined;
    state = state.settled(joined.size(), state.weight(), state.compressions() + 1);
  }

  private static double spread(double quantile) { return quantile * (1 - quantile); }
}
