package io.vertikv.redis.sketch.tdigest;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.sketch.SketchImage;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;

/**
 * The parameter and counts of a digest. Its array has the merged centroids in order, then the unmerged ones as they came.
 * A stored unmerged centroid is one observation, so that TDIGEST.ADD can give it to a copy.
 *
 * <pre>
 * compression varint | min f64 | max f64 | merged varint | unmerged varint | weight varint | compressions varint
 * </pre>
 *
 * @param weight the number of all observations
 */
record DigestState(int compression, double min, double max, int merged, int unmerged, long weight, long compressions) {
  /** A full array of this compression is within {@link SketchImage#BYTES_MAX}. */
  static final int COMPRESSION_MAX = 100_000;
  static final CommandError OVERFLOW = new CommandError("ERR T-Digest: overflow detected");
  private static final CommandError TOO_FINE = new CommandError(
      "ERR the compression of a t-digest is limited to " + COMPRESSION_MAX);

  static DigestState empty(long compression) {
    SketchImage.require(compression > 0);
    if (compression > COMPRESSION_MAX) throw TOO_FINE;
    return new DigestState((int) compression, Double.MAX_VALUE, -Double.MAX_VALUE, 0, 0, 0, 0);
  }

  static DigestState decode(byte[] state) {
    ByteReader in = new ByteReader(state);
    DigestState decoded = new DigestState(empty(in.varint()).compression, Double.longBitsToDouble(in.u64()),
        Double.longBitsToDouble(in.u64()), (int) in.varint(), (int) in.varint(), in.varint(), in.varint());
    in.expectEnd();
    return decoded;
  }

  byte[] encode() {
    return new ByteWriter().varint(compression).u64(Double.doubleToLongBits(min)).u64(Double.doubleToLongBits(max))
        .varint(merged).varint(unmerged).varint(weight).varint(compressions).finish();
  }

  int capacity() { return 6 * compression + 10; }

  int centroids() { return merged + unmerged; }

  /** Whether so many centroids can be appended without a compression. */
  boolean hasRoomFor(int more) {
    return more < capacity() - centroids();
  }

  DigestState plus(Centroid next) {
    if (centroids() >= capacity() || next.weight() > Long.MAX_VALUE - weight) throw OVERFLOW;
    return new DigestState(compression, next.mean() < min ? next.mean() : min, next.mean() > max ? next.mean() : max,
        merged, unmerged + 1, weight + next.weight(), compressions);
  }

  /** With only merged centroids. */
  DigestState settled(int centroids, long newWeight, long newCompressions) {
    return new DigestState(compression, min, max, centroids, 0, newWeight, newCompressions);
  }
}
