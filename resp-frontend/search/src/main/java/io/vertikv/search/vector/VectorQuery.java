package io.vertikv.search.vector;

import io.vertikv.redis.datatype.graph.VectorGraphs;
import io.vertikv.search.query.VectorBlobs;
import org.apache.lucene.index.VectorSimilarityFunction;

/**
 * A query's vector in the form of a graph's vectors, and how far the graph's distances may be from the true ones. Those
 * distances are the negative product for the inner product, and else squared: a cosine is the chord between two directions.
 */
public final class VectorQuery {
  /** Rounding gives a squared distance a standard deviation of at most about the step times the distance. */
  private static final int DEVIATIONS = 3;
  /** So many steps of distance are added, since vectors that differ by less than a step may be rounded alike. */
  private static final int STEPS_MIN = 2;
  /** Several times the relative error of a sum of floats. */
  private static final float SUM_ERROR = 1e-6f;

  private final VectorSimilarityFunction function;
  private final float[] floats;
  private final byte[] scaled;
  private final float length;
  /** The difference between two adjacent values of a component; 0: the graph has the vectors without loss. */
  private final float step;
  private final float marginMin;

  private VectorQuery(VectorSimilarityFunction function, float[] floats, byte[] scaled, float step,
      float marginMin) {
    this.function = function;
    this.floats = floats;
    this.scaled = scaled;
    this.step = step;
    this.marginMin = marginMin;
    length = scaled == null ? (float) Math.sqrt(VectorBlobs.squaredLength(floats)) : 1;
  }

  /** For a graph of {@link ScaledBytes}. */
  public static VectorQuery scaled(float[] direction) {
    byte[] scaled = ScaledBytes.of(direction);
    return new VectorQuery(VectorSimilarityFunction.COSINE, null, scaled, ScaledBytes.scale(scaled), 0);
  }

  /** The same for a vector set. As in Redis, its distances may ignore that rounding changes the length of a vector. */
  public static VectorQuery scaledForSet(float[] direction) {
    byte[] scaled = ScaledBytes.of(direction);
    float step = ScaledBytes.scale(scaled);
    return new VectorQuery(VectorSimilarityFunction.COSINE, null, scaled, step,
        (float) (2 * VectorGraphs.lengthMargin(Byte.MAX_VALUE * step)));
  }

  /** @param isRounded the true vectors have doubles */
  public static VectorQuery ofFloats(VectorSimilarityFunction function, float[] vector, boolean isRounded) {
    float largest = 0;
    for (int i = 0; isRounded && i < vector.length; i++) largest = Math.max(largest, Math.abs(vector[i]));
    float step = Math.ulp(function == VectorSimilarityFunction.COSINE ? 1 : largest);
    return new VectorQuery(function, vector, null, isRounded ? step : 0, 0);
  }

  VectorSimilarityFunction function() { return function; }

  float[] floats() { return floats; }

  byte[] scaledBytes() { return scaled; }

  float length() { return length; }

  boolean isRounded() { return step > 0; }

  /** By how much a vector's distance may exceed this distance, although that vector is truly nearer. */
  public float margin(float distance) {
    if (function == VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT)
      return step > 0 ? SUM_ERROR * Math.abs(distance) : 0;
    float rounding = step > 0 ? DEVIATIONS * step * ((float) Math.sqrt(distance) + STEPS_MIN * step) : 0;
    return function == VectorSimilarityFunction.COSINE ? Math.max(marginMin, rounding) + SUM_ERROR : rounding;
  }
}
