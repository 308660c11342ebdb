package io.vertikv.search.query;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.index.VectorOptions;
import io.vertikv.redis.reply.CommandError;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/** A query's vector for one field. Distances are those of Redis: the squared one for L2, and else 1 less the product or the cosine. Immutable. */
public final class VectorProbe {
  private final int field;
  private final VectorOptions options;
  private final byte[] blob;
  private final float[] floats;
  private final double length;
  private final boolean isRegular;

  /**
   * @param field a position in {@link IndexSpec#fields}, of a vector field
   * @throws CommandError the blob has the wrong size
   */
  public VectorProbe(IndexSpec index, int field, byte[] blob) {
    this.field = field;
    this.blob = blob;
    options = index.fields().get(field).vector();
    if (blob.length != options.blobBytes())
      throw new CommandError("Error parsing vector similarity query: query vector blob size (" + blob.length
          + ") does not match index's expected size (" + options.blobBytes() + ").");
    floats = new float[options.dimensions()];
    VectorBlobs.read(options.type(), blob, 0, floats);
    double squared = VectorBlobs.squaredLength(floats);
    length = Math.sqrt(squared);
    isRegular = VectorBlobs.isRegular(options.metric(), squared);
  }

  public int field() { return field; }

  public VectorOptions options() { return options; }

  /** See {@link VectorBlobs#isRegular}. */
  public boolean isRegular() { return isRegular; }

  /** Read only. */
  public float[] floats() { return floats; }

  /**
   * The distance to the nearest of the vectors that lie in a row; NaN if none has one.
   *
   * @param scratch as long as a vector
   */
  public double distanceTo(byte[] blobs, int from, int to, float[] scratch, VectorArithmetic arithmetic) {
    double least = Double.NaN;
    for (int at = from; at < to; at += blob.length) {
      double distance;
      if (options.type() == VectorOptions.NumberType.FLOAT64) {
        distance = distanceToDoubles(blobs, at);
      } else {
        VectorBlobs.read(options.type(), blobs, at, scratch);
        distance = distanceTo(scratch, arithmetic);
      }
      if (Double.compare(distance, least) < 0) least = distance;
    }
    return least;
  }

  public double distanceTo(float[] other, VectorArithmetic arithmetic) {
    return switch (options.metric()) {
      case L2 -> arithmetic.squareDistance(floats, other);
      case IP -> 1 - arithmetic.dotProduct(floats, other);
      case COSINE -> 1 - (float) cosine(other, arithmetic);
    };
  }

  private double cosine(float[] other, VectorArithmetic arithmetic) {
    float squared = arithmetic.dotProduct(other, other);
    if (isRegular && VectorBlobs.isRegular(options.metric(), squared))
      return arithmetic.dotProduct(floats, other) / (length * Math.sqrt(squared));
    // In floats the length of a tiny vector is 0, which would make it the nearest to half of all vectors.
    double product = 0;
    for (int i = 0; i < floats.length; i++) product += (double) floats[i] * other[i];
    return product / (length * Math.sqrt(VectorBlobs.squaredLength(other)));
  }

  private double distanceToDoubles(byte[] blobs, int at) {
    ByteBuffer own = ByteBuffer.wrap(blob).order(ByteOrder.LITTLE_ENDIAN);
    ByteBuffer other = ByteBuffer.wrap(blobs, at, blob.length).order(ByteOrder.LITTLE_ENDIAN);
    double product = 0;
    double squared = 0;
    double ownSquared = 0;
    double otherSquared = 0;
    while (own.hasRemaining()) {
      double x = own.getDouble();
      double y = other.getDouble();
      product += x * y;
      squared += (x - y) * (x - y);
      ownSquared += x * x;
      otherSquared += y * y;
    }
    return switch (options.metric()) {
      case L2 -> squared;
      case IP -> 1 - product;
      case COSINE -> 1 - product / Math.sqrt(ownSquared * otherSquared);
    };
  }
}
