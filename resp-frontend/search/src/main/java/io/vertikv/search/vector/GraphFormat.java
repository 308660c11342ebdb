package io.vertikv.search.vector;

import java.io.IOException;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.hnsw.FlatVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99FlatVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsFormat;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsReader;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsWriter;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;

/**
 * The files of Lucene's HNSW format with a {@link KernelScorer}. Each segment records the name of its format, and Lucene
 * finds the subclasses under those names through {@code META-INF/services}.
 */
public abstract sealed class GraphFormat extends KnnVectorsFormat {
  /** Which segments get no graph, as the number of results for which comparing all of their vectors is as fast. */
  static final int SMALL_SEGMENTS = Lucene99HnswVectorsFormat.HNSW_GRAPH_THRESHOLD;
  static final int ALL_SEGMENTS = Integer.MAX_VALUE;
  private static final int LINKS_MIN = 2;

  private final FlatVectorsFormat vectors;
  private final int links;
  private final int buildEffort;
  private final int withoutGraph;

  private GraphFormat(String name, KernelScorer scorer, int links, int buildEffort, int withoutGraph) {
    super(name);
    this.vectors = new Lucene99FlatVectorsFormat(scorer);
    this.links = Math.clamp(links, LINKS_MIN, Lucene99HnswVectorsFormat.MAXIMUM_MAX_CONN);
    this.buildEffort = Math.clamp(buildEffort, this.links, Lucene99HnswVectorsFormat.MAXIMUM_BEAM_WIDTH);
    this.withoutGraph = withoutGraph;
  }

  /** Vectors of floats or bytes, with the scores of Lucene's similarity functions. */
  public static final class Plain extends GraphFormat {
    /** For reading, which needs no parameters. */
    public Plain() {
      this(1, 1, ALL_SEGMENTS);
    }

    Plain(int links, int buildEffort, int withoutGraph) {
      super("VertikvPlain1", new KernelScorer(KernelScorer::ofBytes), links, buildEffort, withoutGraph);
    }
  }

  /** Vectors of {@link ScaledBytes}. */
  public static final class Scaled extends GraphFormat {
    /** For reading, which needs no parameters. */
    public Scaled() {
      this(1, 1, () -> false);
    }

    Scaled(int links, int buildEffort, BooleanSupplier isCancelled) {
      super("VertikvScaled1", new KernelScorer(_ -> (a, b) -> {
        if (isCancelled.getAsBoolean()) throw new CancellationException();
        return ScaledBytes.score(a, b);
      }), links, buildEffort, SMALL_SEGMENTS);
    }
  }

  @Override
  public KnnVectorsWriter fieldsWriter(SegmentWriteState state) throws IOException {
    return new Lucene99HnswVectorsWriter(state, links, buildEffort, vectors, vectors.fieldsWriter(state), 1, null,
        withoutGraph);
  }

  @Override
  public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
    return new Lucene99HnswVectorsReader(state, vectors.fieldsReader(state));
  }

  /** The commands check the length of vectors. */
  @Override
  public int getMaxDimensions(String field) {
    return Integer.MAX_VALUE;
  }
}
