package io.vertikv.search.graph;

import io.vertikv.search.graph.StoredGraph.Coverage;
import io.vertikv.search.graph.StoredGraph.Hits;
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
import org.apache.lucene.search.AcceptDocs;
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
  Hits nearest(byte[] target, int count) throws IOException {
    List<LeafReaderContext> segments = documents.leaves();
    ScoreDoc[][] found = new ScoreDoc[segments.size()][];
    for (LeafReaderContext segment : segments) found[segment.ord] = search(segment, target, shareOf(segment, count));
    List<ScoreDoc> best = best(found, count);
    float worst = best.size() < count ? -1 : best.getLast().score;
    boolean repeated = false;
    for (LeafReaderContext segment : segments) {
      ScoreDoc[] own = found[segment.ord];
      if (own.length == count || own.length < shareOf(segment, count) || own[own.length - 1].score <= worst) continue;
      found[segment.ord] = search(segment, target, count);
      repeated = true;
    }
    return new Hits(idsOf(repeated ? best(found, count) : best), coverage);
  }

  private int shareOf(LeafReaderContext segment, int count) {
    double expected = (double) count * segment.reader().numDocs() / Math.max(1, documents.numDocs());
    return (int) Math.min(count, expected + DEVIATIONS * Math.sqrt(expected) + SPARE);
  }

  private static ScoreDoc[] search(LeafReaderContext segment, byte[] target, int count) throws IOException {
    LeafReader reader = segment.reader();
    ScoreDoc[] hits = reader.searchNearestVectors(VECTOR, target, count,
        AcceptDocs.fromLiveDocs(reader.getLiveDocs(), reader.maxDoc()), Integer.MAX_VALUE).scoreDocs;
    for (ScoreDoc hit : hits) hit.shardIndex = segment.ord;
    return hits;
  }

  private static List<ScoreDoc> best(ScoreDoc[][] found, int count) {
    List<ScoreDoc> all = new ArrayList<>();
    for (ScoreDoc[] hits : found) Collections.addAll(all, hits);
    all.sort(NEAREST_FIRST);
    return all.subList(0, Math.min(count, all.size()));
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
