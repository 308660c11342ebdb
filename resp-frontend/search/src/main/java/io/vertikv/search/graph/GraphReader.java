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

  /** Each segment is first asked only for about its share of the results, which keeps several segments cheap. */
  Hits nearest(VectorQuery target, int count) throws IOException {
    List<LeafReaderContext> segments = documents.leaves();
    ScoreDoc[][] found = new ScoreDoc[segments.size()][];
    for (LeafReaderContext segment : segments)
      found[segment.ord] = search(segment, target, shareOf(segment, count), count);
    List<ScoreDoc> best = best(found, target, count);
    float worst = best.size() < count ? Float.NEGATIVE_INFINITY : best.get(count - 1).score;
    boolean repeated = false;
    for (LeafReaderContext segment : segments) {
      ScoreDoc[] own = found[segment.ord];
      int share = shareOf(segment, count);
      if (share == count || own.length < share || own[share - 1].score <= worst) continue;
      found[segment.ord] = search(segment, target, count, count);
      repeated = true;
    }
    return new Hits(idsOf(repeated ? best(found, target, count) : best), coverage);
  }

  private int shareOf(LeafReaderContext segment, int count) {
    double expected = (double) count * segment.reader().numDocs() / Math.max(1, documents.numDocs());
    return (int) Math.min(count, expected + DEVIATIONS * Math.sqrt(expected) + SPARE);
  }

  /** A segment's size bounds the heap of its search. */
  private static ScoreDoc[] search(LeafReaderContext segment, VectorQuery target, int count, int effort)
      throws IOException {
    LeafReader reader = segment.reader();
    ScoreDoc[] hits = SegmentGraph.nearest(reader, VECTOR, target,
        new NearestNodes.Request(count, count, effort, reader.getLiveDocs(), reader.numDocs(), _ -> {}), _ -> {});
    for (ScoreDoc hit : hits) hit.shardIndex = segment.ord;
    return hits;
  }

  /** Beyond the count, there are all that only rounding may have put behind. */
  private static List<ScoreDoc> best(ScoreDoc[][] found, VectorQuery target, int count) {
    List<ScoreDoc> all = new ArrayList<>();
    for (ScoreDoc[] hits : found) Collections.addAll(all, hits);
    all.sort(NEAREST_FIRST);
    if (all.size() <= count) return all;
    float last = all.get(count - 1).score;
    float least = last - target.margin(-last);
    int length = count;
    while (length < all.size() && all.get(length).score > least) length++;
    return all.subList(0, length);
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
