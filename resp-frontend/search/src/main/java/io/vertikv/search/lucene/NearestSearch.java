package io.vertikv.search.lucene;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.search.match.NearestDocuments;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.query.VectorProbe;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.FixedBitSet;

/**
 * KNN over the segments. Each graph proposes candidates. All that may be among the nearest, given the graph's rounding,
 * get their true distances. Where a filter leaves few documents, all of their vectors are compared.
 */
final class NearestSearch {
  /** For each neighbour that it is asked for, a search of a graph looks at about so many nodes that pass the filter. */
  private static final int VISITS_PER_NEIGHBOUR = 4;
  private static final int CANDIDATE_BYTES = 32;

  private final IndexSpec index;
  private final List<SegmentSearch> segments;
  private final SearchQuery query;
  private final VectorProbe probe;
  private final NearestDocuments nearest;

  NearestSearch(IndexSpec index, List<SegmentSearch> segments, SearchQuery query, NearestDocuments nearest) {
    this.index = index;
    this.segments = segments;
    this.query = query;
    this.nearest = nearest;
    probe = query.nearest().probe();
  }

  void run() throws IOException {
    List<ScoreDoc[]> proposed = new ArrayList<>();
    for (int i = 0; i < segments.size(); i++) {
      proposed.add(propose(i));
      segments.get(i).endPass();
      segments.get(i).budget().keep((long) CANDIDATE_BYTES * proposed.getLast().length);
    }
    double least = leastScore(proposed);
    for (int i = 0; i < segments.size(); i++) {
      ScoreDoc[] candidates = proposed.get(i);
      if (candidates.length == 0 || candidates[0].score < least) continue;
      Arrays.sort(candidates, Comparator.comparingInt(candidate -> candidate.doc));
      Offers offers = new Offers(i);
      for (ScoreDoc candidate : candidates) if (candidate.score >= least) offers.offer(candidate.doc);
      segments.get(i).endPass();
    }
  }

  private double leastScore(List<ScoreDoc[]> proposed) {
    float[] scores = new float[proposed.stream().mapToInt(candidates -> candidates.length).sum()];
    if (scores.length <= query.nearest().count()) return Double.NEGATIVE_INFINITY;
    int count = 0;
    for (ScoreDoc[] candidates : proposed) for (ScoreDoc candidate : candidates) scores[count++] = candidate.score;
    Arrays.sort(scores);
    float last = scores[count - query.nearest().count()];
    return last - segments.getFirst().forGraph(probe).margin(-last);
  }

  /** Returns the candidates of the segment's graph, the nearest first. Other documents are offered at once. */
  private ScoreDoc[] propose(int position) throws IOException {
    SegmentSearch segment = segments.get(position);
    FixedBitSet filtered = query.clause() instanceof Clause.Everything ? null : filtered(segment);
    Bits accepted = filtered == null ? segment.visible() : filtered;
    int count = filtered == null ? segment.visible().estimate() : filtered.cardinality();
    SegmentVectors vectors = new SegmentVectors(segment, probe);
    long effort = Math.max(query.nearest().effort(), query.nearest().count());
    boolean usesGraph = query.nearest().effort() > 0 && vectors.canUseGraph()
        && (double) count * count > (double) VISITS_PER_NEIGHBOUR * effort * segment.documents();
    ScoreDoc[] near = usesGraph ? vectors.neighbours(query.nearest().count(), (int) effort, accepted, count) : null;
    DocIdSetIterator compared = near != null
        ? vectors.outsideGraph()
        : filtered == null ? DocIdSetIterator.all(segment.documents()) : new BitSetIterator(filtered, count);
    Offers offers = null;
    for (int doc = compared.nextDoc(); doc != DocCursor.END; doc = compared.nextDoc()) {
      if (offers == null) offers = new Offers(position);
      if (accepted.get(doc)) offers.offer(doc);
    }
    return near != null ? near : new ScoreDoc[0];
  }

  private FixedBitSet filtered(SegmentSearch segment) throws IOException {
    segment.keepBits();
    FixedBitSet filtered = new FixedBitSet(segment.documents());
    if (!(segment.cursor(query.clause()) instanceof DocCursor cursor)) return filtered;
    for (int doc = cursor.advance(0); doc != DocCursor.END; doc = cursor.advance(doc + 1)) {
      segment.budget().spend(1);
      if (segment.visible().get(doc)) filtered.set(doc);
    }
    return filtered;
  }

  /** Offers documents of one segment, in rising order, with their true distances. */
  private final class Offers {
    private final int position;
    private final SegmentVectors vectors;
    private final SegmentMatch match;

    Offers(int position) {
      this.position = position;
      vectors = new SegmentVectors(segments.get(position), probe);
      match = new SegmentMatch(index, segments.get(position), query, null);
    }

    void offer(int doc) throws IOException {
      if (vectors.distance(doc) instanceof Double distance) nearest.offer(distance, position, doc, match.at(doc)::name);
    }
  }
}
