package io.vertikv.search.vector;

import io.vertikv.search.hnsw.GraphBuilder;
import io.vertikv.search.hnsw.GraphLinks;
import io.vertikv.search.hnsw.GraphMerge;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;
import org.apache.lucene.codecs.CodecUtil;
import org.apache.lucene.codecs.KnnFieldVectorsWriter;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.KnnVectorsWriter;
import org.apache.lucene.codecs.hnsw.FlatFieldVectorsWriter;
import org.apache.lucene.codecs.hnsw.FlatVectorsReader;
import org.apache.lucene.codecs.hnsw.FlatVectorsWriter;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.IndexFileNames;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.MergeState;
import org.apache.lucene.index.SegmentReadState;
import org.apache.lucene.index.SegmentWriteState;
import org.apache.lucene.index.Sorter;
import org.apache.lucene.store.IndexOutput;
import org.apache.lucene.util.IORunnable;

/** Writes the files of a {@link GroupedGraphFormat}: one field of one segment, in an index that is not sorted. */
final class GraphFieldWriter extends KnnVectorsWriter {
  /** Comparing fewer vectors is as fast as searching their graph. */
  private static final int GRAPH_VECTORS_MIN = 640;

  private final SegmentWriteState state;
  private final int links;
  private final int buildEffort;
  private final BooleanSupplier isCancelled;
  private final FlatVectorsWriter vectors;
  /** Null in a merge. */
  private GrowingField<?> growing;

  GraphFieldWriter(SegmentWriteState state, int links, int buildEffort, BooleanSupplier isCancelled)
      throws IOException {
    this.state = state;
    this.links = links;
    this.buildEffort = buildEffort;
    this.isCancelled = isCancelled;
    vectors = GroupedGraphFormat.VECTORS.fieldsWriter(state);
  }

  private GraphBuilder builder(KnnVectorValues values, FieldInfo field) {
    return new GraphBuilder(new VectorDistances.OfNodes(values, field.getVectorSimilarityFunction()), links,
        buildEffort);
  }

  /** Builds the graph while the vectors arrive, so that a flush, for which a query may wait, is short. */
  private final class GrowingField<T> extends KnnFieldVectorsWriter<T> {
    private final FlatFieldVectorsWriter<T> held;
    private final GraphBuilder builder;
    private int inGraph;

    GrowingField(FlatFieldVectorsWriter<T> held, FieldInfo field) throws IOException {
      this.held = held;
      builder = builder(held.asKnnVectorValues(field.getVectorEncoding(), field.getVectorDimension()), field);
    }

    @Override
    public void addValue(int doc, T vector) throws IOException {
      held.addValue(doc, vector);
      int size = held.getVectors().size();
      while (size >= GRAPH_VECTORS_MIN && inGraph < size) builder.add(inGraph++);
    }

    @Override
    public T copyValue(T vector) { return held.copyValue(vector); }

    @Override
    public long ramBytesUsed() { return held.ramBytesUsed() + builder.heapBytes(); }
  }

  @Override
  public KnnFieldVectorsWriter<?> addField(FieldInfo field) throws IOException {
    if (growing != null) throw new IllegalStateException("each field needs a format of its own");
    growing = new GrowingField<>(vectors.addField(field), field);
    return growing;
  }

  @Override
  public void flush(int documents, Sorter.DocMap order) throws IOException {
    vectors.flush(documents, order);
    vectors.finish();
    write(growing.builder.finish(), growing.inGraph);
  }

  /** The graph is built from the merged file of vectors. */
  @Override
  public IORunnable mergeOneField(FieldInfo field, MergeState merge) throws IOException {
    vectors.mergeOneFlatVectorField(field, merge);
    vectors.finish();
    vectors.close();
    return () -> {
      try (FlatVectorsReader merged = GroupedGraphFormat.VECTORS.fieldsReader(GraphFieldReader.forRandomReads(
          new SegmentReadState(state.directory, state.segmentInfo, state.fieldInfos, state.context,
              state.segmentSuffix)))) {
        KnnVectorValues values = SegmentGraph.vectorsOf(merged, field);
        GraphBuilder builder = builder(values, field);
        write(values.size() < GRAPH_VECTORS_MIN
            ? builder.finish()
            : GraphMerge.run(builder, values.size(), sources(field, merge), () -> {
              merge.checkAborted();
              if (isCancelled.getAsBoolean()) throw new CancellationException();
            }), values.size());
      }
    };
  }

  /** The merged file has the live vectors of one segment after the other. */
  private static List<GraphMerge.Source> sources(FieldInfo field, MergeState merge) throws IOException {
    List<GraphMerge.Source> sources = new ArrayList<>();
    int next = 0;
    for (int i = 0; i < merge.knnVectorsReaders.length; i++) {
      KnnVectorsReader reader = SegmentGraph.readerOf(merge.knnVectorsReaders[i], field.name);
      if (reader == null) continue;
      KnnVectorValues values = SegmentGraph.vectorsOf(reader, field);
      int[] nodes = new int[values.size()];
      for (int old = 0; old < nodes.length; old++)
        nodes[old] = merge.docMaps[i].get(values.ordToDoc(old)) < 0 ? GraphLinks.NO_NODE : next++;
      if (reader instanceof GraphFieldReader own && own.graph().entry() != GraphLinks.NO_NODE)
        sources.add(new GraphMerge.Source(own.graph(), nodes));
    }
    return sources;
  }

  private void write(GraphLinks.Mergeable graph, int size) throws IOException {
    try (IndexOutput out = state.directory.createOutput(
        IndexFileNames.segmentFileName(state.segmentInfo.name, state.segmentSuffix, GroupedGraphFormat.EXTENSION),
        state.context)) {
      CodecUtil.writeIndexHeader(out, GroupedGraphFormat.NAME, GroupedGraphFormat.VERSION, state.segmentInfo.getId(),
          state.segmentSuffix);
      GraphFile.write(graph, size, out);
      CodecUtil.writeFooter(out);
    }
  }

  /** A flush or a merge has completed the files. */
  @Override
  public void finish() {}

  @Override
  public long ramBytesUsed() { return growing == null ? 0 : growing.ramBytesUsed(); }

  @Override
  public void close() throws IOException {
    vectors.close();
  }
}
