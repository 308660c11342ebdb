package io.vertikv.search.lucene;

import io.vertikv.redis.index.VectorOptions;
import io.vertikv.search.query.Clause;
import java.io.IOException;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.util.BitSetIterator;
import org.apache.lucene.util.FixedBitSet;

/** The documents of a VECTOR_RANGE. If it leads and there is a graph, it asks that for more and more neighbours until some are outside. */
final class BallCursor extends DocCursor.Scanning {
  private static final int FIRST_EFFORT = 64;
  private static final int GROWTH = 4;
  /** A graph is slower than a scan for more than this share of its vectors. */
  private static final int EFFORT_SHARE = 16;

  private final SegmentSearch search;
  private final Clause.Ball ball;
  private final SegmentVectors vectors;
  private DocIdSetIterator candidates;

  BallCursor(SegmentSearch search, Clause.Ball ball) throws IOException {
    super(search.documents(), search.budget());
    this.search = search;
    this.ball = ball;
    vectors = new SegmentVectors(search, ball.probe());
  }

  @Override
  int seek(int target) throws IOException {
    if (candidates == null) candidates = candidates();
    int doc = Listed.from(candidates, target);
    while (doc != END && !test(doc)) doc = candidates.nextDoc();
    return doc;
  }

  private DocIdSetIterator candidates() throws IOException {
    boolean usesGraph = ball.probe().options().algorithm() == VectorOptions.Algorithm.HNSW && vectors.canUseGraph();
    for (int effort = FIRST_EFFORT; usesGraph && effort < search.documents() / EFFORT_SHARE; effort *= GROWTH) {
      ScoreDoc[] near = vectors.neighbours(effort, effort, search.visible(), search.visible().estimate());
      if (near == null || near.length < effort) break;
      Double furthest = new SegmentVectors(search, ball.probe()).distance(near[effort / 2].doc);
      if (furthest <= ball.radius() * (1 + ball.epsilon())) continue;
      search.keepBits();
      FixedBitSet found = new FixedBitSet(search.documents());
      for (ScoreDoc neighbour : near) found.set(neighbour.doc);
      found.or(vectors.outsideGraph());
      return new BitSetIterator(found, near.length);
    }
    return DocIdSetIterator.all(search.documents());
  }

  @Override
  boolean test(int doc) throws IOException {
    return search.visible().get(doc) && vectors.distance(doc) instanceof Double distance && distance <= ball.radius();
  }
}
