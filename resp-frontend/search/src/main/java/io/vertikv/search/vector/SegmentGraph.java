package io.vertikv.search.vector;

import io.vertikv.search.hnsw.GraphLinks;
import io.vertikv.search.hnsw.MeasuredNodes;
import io.vertikv.search.hnsw.NearestNodes;
import java.io.IOException;
import java.util.Arrays;
import java.util.function.IntConsumer;
import org.apache.lucene.codecs.KnnVectorsReader;
import org.apache.lucene.codecs.perfield.PerFieldKnnVectorsFormat;
import org.apache.lucene.index.CodecReader;
import org.apache.lucene.index.FieldInfo;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.search.ScoreDoc;

/** Searches a segment's graph, in any of the formats. */
public final class SegmentGraph {
  private SegmentGraph() {}

  /**
   * Returns the nearest first, and beyond the wanted count all that may be truly nearer. A score is the negative of a
   * {@linkplain VectorQuery distance}.
   *
   * @param request its filter is of documents
   * @param spend   is told the number of comparisons
   * @return null: too many vectors are alike, so the caller should compare the true vectors
   */
  public static ScoreDoc[] nearest(LeafReader segment, String field, VectorQuery query, NearestNodes.Request request,
      IntConsumer spend) throws IOException {
    KnnVectorsReader reader = readerOf(((CodecReader) segment).getVectorReader(), field);
    if (reader == null) return new ScoreDoc[0];
    KnnVectorValues vectors = vectorsOf(reader, segment.getFieldInfos().fieldInfo(field));
    GraphLinks graph = reader instanceof GraphFieldReader own ? own.graph() : FirstGraphFormat.linksOf(reader, field);
    long[] entries = NearestNodes.find(graph, vectors.size(), new VectorDistances.OfQuery(vectors, query, spend),
        new NearestNodes.Request(request.count(), request.width(), request.effort(),
            vectors.getAcceptOrds(request.accepted()), request.acceptedCount(), request.keep()));
    if (entries == null) return null;
    ScoreDoc[] hits = new ScoreDoc[entries.length];
    Arrays.setAll(hits,
        i -> new ScoreDoc(vectors.ordToDoc(MeasuredNodes.node(entries[i])), -MeasuredNodes.distance(entries[i])));
    return hits;
  }

  /** Null: the segment has no vectors in this field. @param all null if it has none at all */
  static KnnVectorsReader readerOf(KnnVectorsReader all, String field) {
    return all == null ? null : ((PerFieldKnnVectorsFormat.FieldsReader) all).getFieldReader(field);
  }

  static KnnVectorValues vectorsOf(KnnVectorsReader reader, FieldInfo field) throws IOException {
    return switch (field.getVectorEncoding()) {
      case BYTE -> reader.getByteVectorValues(field.name);
      case FLOAT32 -> reader.getFloatVectorValues(field.name);
    };
  }
}
