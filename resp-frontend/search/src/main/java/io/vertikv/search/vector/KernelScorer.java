package io.vertikv.search.vector;

import java.io.IOException;
import java.util.function.Function;
import org.apache.lucene.codecs.hnsw.FlatVectorsScorer;
import org.apache.lucene.codecs.lucene95.HasIndexSlice;
import org.apache.lucene.index.ByteVectorValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.VectorSimilarityFunction;
import org.apache.lucene.store.RandomAccessInput;
import org.apache.lucene.util.VectorUtil;
import org.apache.lucene.util.hnsw.RandomVectorScorer;
import org.apache.lucene.util.hnsw.RandomVectorScorerSupplier;
import org.apache.lucene.util.hnsw.UpdateableRandomVectorScorer;

/** Gives Lucene the scores of its similarity functions, computed by {@link Kernels}. */
final class KernelScorer implements FlatVectorsScorer {
  interface Score<V> {
    float of(V a, V b);
  }

  private final Function<VectorSimilarityFunction, Score<byte[]>> byteScores;

  KernelScorer(Function<VectorSimilarityFunction, Score<byte[]>> byteScores) {
    this.byteScores = byteScores;
  }

  static Score<float[]> ofFloats(VectorSimilarityFunction function) {
    return switch (function) {
      case EUCLIDEAN -> (a, b) -> 1 / (1 + Kernels.BEST.squareDistance(a, b));
      case DOT_PRODUCT -> (a, b) -> ofCosine(Kernels.BEST.dot(a, b));
      case COSINE -> (a, b) -> ofCosine(Kernels.BEST.dot(a, b), Kernels.BEST.dot(a, a), Kernels.BEST.dot(b, b));
      case MAXIMUM_INNER_PRODUCT -> (a, b) -> VectorUtil.scaleMaxInnerProductScore(Kernels.BEST.dot(a, b));
    };
  }

  static Score<byte[]> ofBytes(VectorSimilarityFunction function) {
    return switch (function) {
      case EUCLIDEAN -> (a, b) -> 1 / (1f + (dot(a, a) + dot(b, b) - 2 * dot(a, b)));
      case DOT_PRODUCT -> (a, b) -> 0.5f + dot(a, b) / (a.length * 32_768f);
      case COSINE -> (a, b) -> ofCosine(dot(a, b), dot(a, a), dot(b, b));
      case MAXIMUM_INNER_PRODUCT -> (a, b) -> VectorUtil.scaleMaxInnerProductScore((float) dot(a, b));
    };
  }

  private static long dot(byte[] a, byte[] b) {
    return Kernels.BEST.dot(a, b, a.length);
  }

  /** A vector of zeros is at a right angle to all others. */
  private static float ofCosine(double product, double squareA, double squareB) {
    return ofCosine(squareA == 0 || squareB == 0 ? 0 : (float) (product / Math.sqrt(squareA * squareB)));
  }

  static float ofCosine(float cosine) {
    return Math.max((1 + cosine) / 2, 0);
  }

  @Override
  public RandomVectorScorer getRandomVectorScorer(VectorSimilarityFunction function, KnnVectorValues values,
      float[] target) {
    FlatVectorsScorer.checkDimensions(target.length, values.dimension());
    return new FloatScorer((FloatVectorValues) values, ofFloats(function), target.clone());
  }

  @Override
  public RandomVectorScorer getRandomVectorScorer(VectorSimilarityFunction function, KnnVectorValues values,
      byte[] target) {
    FlatVectorsScorer.checkDimensions(target.length, values.dimension());
    return new ByteScorer((ByteVectorValues) values, byteScores.apply(function), target.clone());
  }

  @Override
  public RandomVectorScorerSupplier getRandomVectorScorerSupplier(VectorSimilarityFunction function,
      KnnVectorValues values) {
    return new RandomVectorScorerSupplier() {
      @Override
      public UpdateableRandomVectorScorer scorer() throws IOException {
        return switch (values.getEncoding()) {
          case FLOAT32 -> new FloatScorer(((FloatVectorValues) values).copy(), ofFloats(function),
              new float[values.dimension()]);
          case BYTE -> new ByteScorer(((ByteVectorValues) values).copy(), byteScores.apply(function),
              new byte[values.dimension()]);
        };
      }

      /** Each scorer reads through a copy of its own. */
      @Override
      public RandomVectorScorerSupplier copy() {
        return this;
      }
    };
  }

  /**
   * A search waits mostly for memory. So it first reads a little of all neighbors that it is about to score, and the
   * processor fetches them together.
   */
  private abstract static class BulkScorer extends UpdateableRandomVectorScorer.AbstractUpdateableRandomVectorScorer {
    private static final int STRIDE_BYTES = 64;
    /** The processor finds the rest by itself. */
    private static final int TOUCHED_BYTES_MAX = 1024;

    /** Null: the vectors are on the heap. */
    private final RandomAccessInput file;
    private final int vectorBytes;
    /** Keeps the compiler from dropping the reads. */
    @SuppressWarnings("UnusedVariable")
    int touched;

    BulkScorer(KnnVectorValues vectors) {
      super(vectors);
      file = vectors instanceof HasIndexSlice stored && stored.getSlice() instanceof RandomAccessInput slice
          ? slice
          : null;
      vectorBytes = vectors.getVectorByteLength();
    }

    /** Reads at an offset in bytes. */
    abstract int touchOnHeap(int node, int offset) throws IOException;

    @Override
    public float bulkScore(int[] nodes, float[] scores, int count) throws IOException {
      int sum = 0;
      for (int offset = 0; offset < Math.min(vectorBytes, TOUCHED_BYTES_MAX); offset += STRIDE_BYTES) {
        for (int i = 0; i < count; i++)
          sum += file == null ? touchOnHeap(nodes[i], offset) : file.readByte((long) nodes[i] * vectorBytes + offset);
      }
      touched = sum;
      return super.bulkScore(nodes, scores, count);
    }
  }

  private static final class FloatScorer extends BulkScorer {
    private final FloatVectorValues vectors;
    private final Score<float[]> score;
    private final float[] target;

    FloatScorer(FloatVectorValues vectors, Score<float[]> score, float[] target) {
      super(vectors);
      this.vectors = vectors;
      this.score = score;
      this.target = target;
    }

    @Override
    int touchOnHeap(int node, int offset) throws IOException {
      return Float.floatToRawIntBits(vectors.vectorValue(node)[offset / Float.BYTES]);
    }

    @Override
    public void setScoringOrdinal(int node) throws IOException {
      System.arraycopy(vectors.vectorValue(node), 0, target, 0, target.length);
    }

    @Override
    public float score(int node) throws IOException {
      return score.of(target, vectors.vectorValue(node));
    }
  }

  private static final class ByteScorer extends BulkScorer {
    private final ByteVectorValues vectors;
    private final Score<byte[]> score;
    private final byte[] target;

    ByteScorer(ByteVectorValues vectors, Score<byte[]> score, byte[] target) {
      super(vectors);
      this.vectors = vectors;
      this.score = score;
      this.target = target;
    }

    @Override
    int touchOnHeap(int node, int offset) throws IOException {
      return vectors.vectorValue(node)[offset];
    }

    @Override
    public void setScoringOrdinal(int node) throws IOException {
      System.arraycopy(vectors.vectorValue(node), 0, target, 0, target.length);
    }

    @Override
    public float score(int node) throws IOException {
      return score.of(target, vectors.vectorValue(node));
    }
  }
}
