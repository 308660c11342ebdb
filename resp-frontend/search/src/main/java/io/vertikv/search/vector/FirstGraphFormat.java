package io.vertikv.search.vector;

import io.vertikv.search.hnsw.GraphLinks;
import java.io.IOException;
import org.apache.lucene.codecs.KnnVectorsFormat;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.hnsw.HnswGraphProvider;
import org.apache.lucene.codecs.lucene99.Lucene99HnswVectorsReader;
import org.apache.lucene.codecs.perfield.PerFieldKnnVectorsFormat;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.FieldInfos;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.util.hnsw.HnswGraph;

/**
 * Reads the graphs of vector sets that release 1.1.0 wrote: Lucene's HNSW format, with {@link ScaledBytes}. Repeated vectors
 * split such a graph into islands, so a store rewrites it.
 */
public final class FirstGraphFormat extends KnnVectorsFormat {
  static final String NAME = "VertikvScaled1";

  public FirstGraphFormat() {
    super(NAME);
  }

  /** Whether a segment with these fields has such a graph. */
  public static boolean isIn(FieldInfos fields) {
    for (FieldInfo field : fields)
      if (NAME.equals(field.getAttribute(PerFieldKnnVectorsFormat.PER_FIELD_FORMAT_KEY))) return true;
    return false;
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
