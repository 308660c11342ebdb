package io.vertikv.search.vector;

import static org.apache.lucene.index.VectorSimilarityFunction.MAXIMUM_INNER_PRODUCT;

import io.vertikv.search.hnsw.Distances;
import java.io.IOException;
import java.util.function.IntConsumer;
import org.apache.lucene.codecs.lucene95.HasIndexSlice;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.store.RandomAccessInput;

/**
 * The distances of {@link VectorQuery}, computed by {@link Kernels}. Vectors of bytes are {@link ScaledBytes}. Lucene's
 * scores would not do: near 1, a float cannot tell small distances apart.
 */
abstract sealed class VectorDistances implements Distances {
  private static final int STRIDE_BYTES = 64;
  /** The processor finds the rest by itself. */
  private static final int TOUCHED_BYTES_MAX = 1024;

  final VectorSimilarityFunction function;
  /** One of the two is null. */
  final FloatVectorValues floats;
  final ByteVectorValues bytes;
  float[] target;
  float targetSquare;
  byte[] scaledTarget;
  /** Keeps the compiler from dropping the reads. */
  @SuppressWarnings("UnusedVariable")
  int touched;
  /** Null: the vectors are on the heap. */
  private final RandomAccessInput file;
  private final int vectorBytes;

  private VectorDistances(KnnVectorValues vectors, VectorSimilarityFunction function) {
    this.function = function;
    floats = vectors instanceof FloatVectorValues values ? values : null;
    bytes = vectors instanceof ByteVectorValues values ? values : null;
    file = vectors instanceof HasIndexSlice stored && stored.getSlice() instanceof RandomAccessInput slice
        ? slice
        : null;
    vectorBytes = vectors.getVectorByteLength();
  }

  abstract float ofInnerProduct(float[] other);

  final float distanceTo(int node) throws IOException {
    if (bytes != null) return ScaledBytes.squaredChord(scaledTarget, bytes.vectorValue(node));
    float[] other = floats.vectorValue(node);
    return switch (function) {
      case EUCLIDEAN -> Kernels.BEST.squareDistance(target, other);
      case MAXIMUM_INNER_PRODUCT -> ofInnerProduct(other);
      case COSINE, DOT_PRODUCT -> (float) Math.max(0,
          2 - 2 * (Kernels.BEST.dot(target, other) / Math.sqrt((double) targetSquare * square(other))));
    };
  }

  static float square(float[] vector) { return Kernels.BEST.dot(vector, vector); }

  /**
   * A search waits mostly for memory. So it first reads a little of all nodes that it is about to compare, and the
   * processor fetches them together.
   */
  @Override
  public void measure(int[] nodes, int count, float[] into) throws IOException {
    int sum = 0;
    for (int offset = 0; offset < Math.min(vectorBytes, TOUCHED_BYTES_MAX); offset += STRIDE_BYTES)
      for (int i = 0; i < count; i++) sum += touch(nodes[i], offset);
    touched = sum;
    for (int i = 0; i < count; i++) into[i] = distanceTo(nodes[i]);
  }

  private int touch(int node, int offset) throws IOException {
    if (file != null) return file.readByte((long) node * vectorBytes + offset);
    return bytes != null
        ? bytes.vectorValue(node)[offset]
        : Float.floatToRawIntBits(floats.vectorValue(node)[offset / Float.BYTES]);
  }

  /** For building a graph. */
  static final class OfNodes extends VectorDistances implements Distances.BetweenNodes {
    OfNodes(KnnVectorValues vectors, VectorSimilarityFunction function) {
      super(vectors, function);
      if (bytes != null) scaledTarget = new byte[vectors.dimension()];
      else target = new float[vectors.dimension()];
    }

    @Override
    public void aimAt(int node) throws IOException {
      if (bytes != null) {
        System.arraycopy(bytes.vectorValue(node), 0, scaledTarget, 0, scaledTarget.length);
        return;
      }
      System.arraycopy(floats.vectorValue(node), 0, target, 0, target.length);
      if (function != VectorSimilarityFunction.EUCLIDEAN) targetSquare = square(target);
    }

    @Override
    public float to(int node) throws IOException { return distanceTo(node); }

    /**
     * A product is no metric. So the graph is that of the vectors after an inversion at the unit sphere, which brings the
     * long vectors of all directions together. They have the greatest products.
     */
    @Override
    float ofInnerProduct(float[] other) {
      double squares = (double) Math.max(targetSquare, Float.MIN_NORMAL) * Math.max(square(other), Float.MIN_NORMAL);
      return (float) Math.min(Kernels.BEST.squareDistance(target, other) / squares, Float.MAX_VALUE);
    }

    @Override
    public float separation(int node) throws IOException {
      return (float) Math.sqrt(function == MAXIMUM_INNER_PRODUCT
          ? Kernels.BEST.squareDistance(target, floats.vectorValue(node))
          : distanceTo(node));
    }
  }

  /** For searching a graph. */
  static final class OfQuery extends VectorDistances implements Distances.FromQuery {
    private static final int LENGTH_SAMPLES = 16;
    private static final int LENGTH_WEIGHT = 2;

    private final VectorQuery query;
    private final IntConsumer spend;
    private float usualLength = Float.NaN;

    /** @param spend is told the number of comparisons */
    OfQuery(KnnVectorValues vectors, VectorQuery query, IntConsumer spend) {
      super(vectors, query.function());
      this.query = query;
      this.spend = spend;
      scaledTarget = query.scaledBytes();
      target = query.floats();
      targetSquare = target == null ? 1 : square(target);
    }

    @Override
    public float to(int node) throws IOException {
      spend.accept(1);
      return distanceTo(node);
    }

    @Override
    public void measure(int[] nodes, int count, float[] into) throws IOException {
      spend.accept(count);
      super.measure(nodes, count, into);
    }

    @Override
    float ofInnerProduct(float[] other) { return -Kernels.BEST.dot(target, other); }

    @Override
    public boolean isRounded() { return query.isRounded(); }

    @Override
    public float margin(float distance) { return query.margin(distance); }

    /**
     * For the inner product, a perfect match has the node's length and the query's direction. But where all directions are
     * alike, the best nodes are those of unusual lengths, and such nodes are seldom linked with each other.
     */
    @Override
    public float excess(int node, float distance) throws IOException {
      if (function != MAXIMUM_INNER_PRODUCT) return distance;
      if (Float.isNaN(usualLength)) usualLength = usualLength();
      float length = lengthOf(node);
      return Math.max(distance + query.length() * length,
          LENGTH_WEIGHT * query.length() * Math.abs(length - usualLength));
    }

    private float usualLength() throws IOException {
      float sum = 0;
      for (long i = 0; i < LENGTH_SAMPLES; i++) sum += lengthOf((int) (i * floats.size() / LENGTH_SAMPLES));
      return sum / LENGTH_SAMPLES;
    }

    private float lengthOf(int node) throws IOException { return (float) Math.sqrt(square(floats.vectorValue(node))); }

    @Override
    public float least(float distance, float radius) {
      if (function == MAXIMUM_INNER_PRODUCT) return distance - query.length() * radius;
      float least = Math.max(0, (float) Math.sqrt(distance) - radius);
      return least * least;
    }
  }
}
