package io.vertikv.redis.sketch.tdigest;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/** Neighbouring observations, which Redis calls a node. Stored as {@code mean f64 | weight u64}. */
record Centroid(double mean, long weight) {
  static final int BYTES = 16;

  static Centroid readFrom(ByteReader in) { return new Centroid(Double.longBitsToDouble(in.u64()), in.u64()); }

  void writeTo(ByteWriter out) { out.u64(Double.doubleToLongBits(mean)).u64(weight); }

  boolean isSingle() { return weight == 1; }

  /** @param next has no lower mean */
  Centroid plus(Centroid next) {
    long sum = weight + next.weight;
    double joined = mean + (next.mean - mean) * (double) next.weight / (double) sum;
    if (Double.isFinite(joined)) return new Centroid(joined, sum);
    // Near the limits of a double, the distance overflows.
    double share = (double) next.weight / (double) sum;
    return new Centroid(Math.min(Math.max(mean * (1 - share) + next.mean * share, mean), next.mean), sum);
  }
}
