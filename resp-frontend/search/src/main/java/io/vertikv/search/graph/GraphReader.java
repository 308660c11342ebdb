package io.vertikv.search.graph;

import io.vertikv.search.graph.StoredGraph.Coverage;
import io.vertikv.search.graph.StoredGraph.Hits;
import io.vertikv.search.hnsw.NearestNodes;
import io.vertikv.search.vector.SegmentGraph;
import io.vertikv.search.vector.VectorQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.stream.LongStream;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.LeafReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.NumericDocValues;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.util.Bits;

/** One commit of a {@link LuceneGraph}. Each document has a vector and its id. Any thread. */
record GraphReader(DirectoryReader documents, Coverage coverage) {
  static final String VECTOR = "vector";
  static final String ID = "id";
  /** By so many standard deviations, and vectors, a segment may exceed its share of the nearest before it is searched twice. */
  private static final int DEVIATIONS = 2;
  private static final int SPARE = 8;
  private static final Comparator<ScoreDoc> NEAREST_FIRST = (a, b) -> Float.compare(b.score, a.score);

  /**
   * Each segment is first asked only for about its share of the results, which keeps several segments cheap.
   *
   * @return null: too many vectors are alike
   */
  Hits nearest(VectorQuery target, int count) throws IOException {
    List<LeafReaderContext> segments = documents.leaves();
    List<ScoreDoc> best = new ArrayList<>();
    float[] lastOfShare = new float[segments.size()];
    for (LeafReaderContext segment : segments) {
      int share = shareOf(segment, count);
      ScoreDoc[] own = search(segment, target, share, count);
      if (!addBest(best, own, target, count)) return null;
      lastOfShare[segment.ord] = share == count || own.length < share ? Float.NEGATIVE_INFINITY : own[share - 1].score;
    }
    for (LeafReaderContext segment : segments) {
      if (lastOfShare[segment.ord] <= (best.size() < count ? Float.NEGATIVE_INFINITY : best.get(count - 1).score))
        continue;
      best.removeIf(hit -> hit.shardIndex == segment.ord);
      if (!addBest(best, search(segment, target, count, count), target, count)) return null;
    }
    return new Hits(idsOf(best), coverage);
  }

  private int shareOf(LeafReaderContext segment, int count) {
    double expected = (double) count * segment.reader().numDocs() / Math.max(1, documents.numDocs());
    return (int) Math.min(count, expected + DEVIATIONS * Math.sqrt(expected) + SPARE);
  }

  /** Null: too many vectors are alike. That limit and the effort bound the heap of the search. */
  private static ScoreDoc[] search(LeafReaderContext segment, VectorQuery target, int count, int effort)
      throws IOException {
    LeafReader reader = segment.reader();
    ScoreDoc[] hits = SegmentGraph.nearest(reader, VECTOR, target,
        new NearestNodes.Request(count, count, effort, reader.getLiveDocs(), reader.numDocs(), _ -> {}), _ -> {});
    if (hits != null) for (ScoreDoc hit : hits) hit.shardIndex = segment.ord;
    return hits;
  }

  /** Beyond the count, the list keeps all that only rounding may have put behind. False: those are too many. */
  private static boolean addBest(List<ScoreDoc> best, ScoreDoc[] hits, VectorQuery target, int count) {
    if (hits == null) return false;
    Collections.addAll(best, hits);
    best.sort(NEAREST_FIRST);
    if (best.size() <= count) return true;
    float last = best.get(count - 1).score;
    float least = last - target.margin(-last);
    while (best.size() > count && best.getLast().score <= least) best.removeLast();
    return best.size() - count <= NearestNodes.SURPLUS_MAX;
  }

  private long[] idsOf(List<ScoreDoc> hits) throws IOException {
    // Doc values can only be read forwards.
    long[] order = new long[hits.size()];
    for (int rank = 0; rank < order.length; rank++) order[rank] = (long) hits.get(rank).doc << Integer.SIZE | rank;
    Arrays.sort(order);
    NumericDocValues[] bySegment = new NumericDocValues[documents.leaves().size()];
    long[] ids = new long[order.length];
    for (long entry : order) {
      ScoreDoc hit = hits.get((int) entry);
      if (bySegment[hit.shardIndex] == null)
        bySegment[hit.shardIndex] = DocValues.getNumeric(documents.leaves().get(hit.shardIndex).reader(), ID);
      ids[(int) entry] = idOf(bySegment[hit.shardIndex], hit.doc);
    }
    return ids;
  }

  private static long idOf(NumericDocValues ids, int doc) throws IOException {
    if (!ids.advanceExact(doc)) throw new IOException("a vector has no id");
    return ids.longValue();
  }

  /** Reads one segment's ids at a time. */
  PrimitiveIterator.OfLong ids() {
    return documents.leaves().stream().flatMapToLong(segment -> LuceneGraph.attempt(() -> idsIn(segment.reader())))
        .iterator();
  }

  private static LongStream idsIn(LeafReader segment) throws IOException {
    NumericDocValues ids = DocValues.getNumeric(segment, ID);
    Bits live = segment.getLiveDocs();
    LongStream.Builder all = LongStream.builder();
    for (int doc = 0; doc < segment.maxDoc(); doc++) if (live == null || live.get(doc)) all.add(idOf(ids, doc));
    return all.build();
  }
}
