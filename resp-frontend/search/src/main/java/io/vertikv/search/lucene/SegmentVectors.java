package io.vertikv.search.lucene;

import io.vertikv.redis.index.VectorOptions;
import io.vertikv.search.hnsw.NearestNodes;
import io.vertikv.search.query.VectorArithmetic;
import io.vertikv.search.query.VectorProbe;
import io.vertikv.search.vector.Kernels;
import io.vertikv.search.vector.ScaledBytes;
import io.vertikv.search.vector.SegmentGraph;
import io.vertikv.search.vector.VectorQuery;
import java.io.IOException;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;

/** One vector field of a segment, as one probe sees it. */
final class SegmentVectors {
  static final VectorArithmetic ARITHMETIC = new VectorArithmetic() {
    @Override
    public float dotProduct(float[] one, float[] other) { return Kernels.BEST.dot(one, other); }

    @Override
    public float squareDistance(float[] one, float[] other) { return Kernels.BEST.squareDistance(one, other); }
  };

  /** Shorter vectors gain little from bytes, and their rounding errors do not cancel out. */
  private static final int SCALED_DIMENSIONS_MIN = 128;
  /** In a smaller index, comparing all vectors takes under a millisecond. */
  private static final int GRAPH_DOCUMENTS_MIN = 1000;
  private static final int DIMENSIONS_PER_STEP = 1024;
  /** A search of a graph has queues of its effort's length, and a bit for each node. */
  private static final int HEAP_BYTES_PER_NEIGHBOUR = 24;

  private final SegmentSearch search;
  private final LeafReader reader;
  private final VectorProbe probe;
  private final String graph;
  private BinaryDocValues blobs;
  private FloatVectorValues floats;
  private KnnVectorValues.DocIndexIterator nodes;
  private float[] scratch;
  private int measured = -1;
  private Double distance;

  SegmentVectors(SegmentSearch search, VectorProbe probe) {
    this.search = search;
    this.probe = probe;
    reader = search.reader();
    graph = LuceneLayout.Part.GRAPH.of(probe.field());
  }

  /** Whether the graph holds {@link ScaledBytes}, which are compared several times as fast. They only choose the candidates. */
  static boolean isScaled(VectorOptions options) {
    return options.metric() == VectorOptions.Metric.COSINE && options.dimensions() >= SCALED_DIMENSIONS_MIN;
  }

  static VectorQuery forGraph(VectorProbe probe) {
    VectorOptions options = probe.options();
    return isScaled(options)
        ? VectorQuery.scaled(probe.floats())
        : VectorQuery.ofFloats(LuceneLayout.similarity(options), probe.floats(),
            options.type() == VectorOptions.NumberType.FLOAT64);
  }

  /** The least that a document with a vector in the graph takes on the disk. */
  static long storedBytes(VectorOptions options) {
    int idAndLinks = 32;
    return idAndLinks
        + (isScaled(options) ? options.blobBytes() + options.dimensions() : (long) Float.BYTES * options.dimensions());
  }

  /** Null: the document has no vector. The documents of the calls must not decrease. */
  Double distance(int doc) throws IOException {
    if (blobs == null) open();
    if (doc == measured) return distance;
    measured = doc;
    search.budget().spend(1 + scratch.length / DIMENSIONS_PER_STEP);
    if (blobs.advanceExact(doc)) {
      BytesRef stored = blobs.binaryValue();
      distance = probe.distanceTo(stored.bytes, stored.offset, stored.offset + stored.length, scratch, ARITHMETIC);
    } else if (nodes != null && DocCursor.Listed.from(nodes, doc) == doc) {
      distance = probe.distanceTo(floats.vectorValue(nodes.index()), ARITHMETIC);
    } else {
      distance = null;
    }
    return distance;
  }

  private void open() throws IOException {
    search.keep(3L * Float.BYTES * probe.floats().length);
    scratch = new float[probe.floats().length];
    blobs = DocValues.getBinary(reader, LuceneLayout.Part.VECTORS.of(probe.field()));
    floats = reader.getFloatVectorValues(graph);
    nodes = floats == null ? null : floats.iterator();
  }

  boolean canUseGraph() {
    return search.indexDocuments() >= GRAPH_DOCUMENTS_MIN && reader.getFieldInfos().fieldInfo(graph) != null
        && probe.isRegular();
  }

  /** The documents with vectors that the graph lacks. */
  DocIdSetIterator outsideGraph() throws IOException {
    PostingsEnum listed = reader.postings(new Term(LuceneLayout.OUTSIDE_GRAPH, LuceneLayout.mark(probe.field())),
        PostingsEnum.NONE);
    return listed == null ? DocIdSetIterator.empty() : listed;
  }

  /**
   * See {@link SegmentGraph#nearest}.
   *
   * @param effort   at least the count
   * @param accepted an estimate of the documents that the filter accepts
   */
  ScoreDoc[] neighbours(int count, int effort, Bits filter, int accepted) throws IOException {
    search.keep((long) HEAP_BYTES_PER_NEIGHBOUR * effort + search.documents() / Byte.SIZE);
    return SegmentGraph.nearest(reader, graph, search.forGraph(probe),
        new NearestNodes.Request(count, effort, effort, filter, accepted, search::keep), search.budget()::spend);
  }
}
