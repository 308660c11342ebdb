package io.vertikv.search.vector;

import io.vertikv.search.hnsw.GraphLinks;
import java.io.IOException;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.hnsw.HnswGraphProvider;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsReader;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.util.hnsw.HnswGraph;

/**
 * Reads the files of release 1.1.0, which are Lucene's HNSW format under two names. Repeated vectors split such a graph
 * into islands, so {@link OutdatedGraphs} rewrites it.
 */
public abstract sealed class FirstGraphFormat extends KnnVectorsFormat {
  /** Vectors of floats. */
  public static final class Plain extends FirstGraphFormat {
    public Plain() {
      super("VertikvPlain1");
    }
  }

  /** Vectors of {@link ScaledBytes}. */
  public static final class Scaled extends FirstGraphFormat {
    public Scaled() {
      super("VertikvScaled1");
    }
  }

  private FirstGraphFormat(String name) {
    super(name);
  }

  @Override
  public KnnVectorsWriter fieldsWriter(SegmentWriteState state) {
    throw new UnsupportedOperationException(getName() + " is only read");
  }

  @Override
  public KnnVectorsReader fieldsReader(SegmentReadState state) throws IOException {
    return new Lucene99HnswVectorsReader(state, GroupedGraphFormat.VECTORS.fieldsReader(state));
  }

  @Override
  public int getMaxDimensions(String field) {
    return Integer.MAX_VALUE;
  }

  static GraphLinks linksOf(KnnVectorsReader reader, String field) throws IOException {
    return new Ungrouped(((HnswGraphProvider) reader).getGraph(field));
  }

  private record Ungrouped(HnswGraph graph) implements GraphLinks {
    @Override
    public int entry() throws IOException { return graph.size() == 0 ? NO_NODE : graph.entryNode(); }

    @Override
    public int levels() throws IOException { return graph.numLevels(); }

    @Override
    public int linksMax() { return 2 * graph.maxConn(); }

    @Override
    public int links(int level, int node, int[] into) throws IOException {
      graph.seek(level, node);
      int count = graph.neighborCount();
      for (int i = 0; i < count; i++) into[i] = graph.nextNeighbor();
      return count;
    }

    @Override
    public int groupSize(int node) { return 0; }

    @Override
    public int member(int node, int position) { throw new IndexOutOfBoundsException(position); }

    @Override
    public float radius(int node) { return 0; }
  }
}
