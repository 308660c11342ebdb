package io.vertikv.search.lucene;

import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.match.HeldDocuments;
import io.vertikv.search.match.NearestDocuments;
import io.vertikv.search.match.PatternHolders;
import io.vertikv.search.match.WordStatistics;
import io.vertikv.search.query.Clause;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.query.VectorProbe;
import io.vertikv.search.vector.VectorQuery;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** One query's work on a view: on each segment in turn, and on the documents in the heap. For one thread. */
final class IndexSearch {
  /** Beyond so much, patterns are expanded for their counts, and again in each segment's turn. */
  private static final int UNION_BYTES_MAX = 1 << 20;

  private final HeldDocuments.Schema schema;
  private final RefreshedReader files;
  private final HeldDocuments held;
  private final QueryScope scope;
  private final SearchQuery query;
  private final List<SegmentSearch> segments = new ArrayList<>();
  private final Map<VectorProbe, VectorQuery> vectors = new HashMap<>();
  private final PatternHolders holders = new PatternHolders();
  private WordStatistics statistics;
  /** None if the query only counts. */
  private long unionBytesLeft;

  /** @param visible for each segment of the files */
  IndexSearch(HeldDocuments.Schema schema, RefreshedReader files, List<VisibleDocuments> visible, HeldDocuments held,
      QueryScope scope, SearchQuery query) {
    this.schema = schema;
    this.files = files;
    this.held = held;
    this.scope = scope;
    this.query = query;
    for (int i = 0; i < visible.size(); i++) segments.add(new SegmentSearch(this, i, visible.get(i)));
  }

  HeldDocuments.Schema schema() { return schema; }

  RefreshedReader files() { return files; }

  QueryBudget budget() { return scope.budget(); }

  WordStatistics statistics() { return statistics; }

  VectorQuery forGraph(VectorProbe probe) { return vectors.computeIfAbsent(probe, SegmentVectors::forGraph); }

  /** Whether the documents of a further pattern are kept from its count until the search. */
  boolean keepsUnions() {
    return unionBytesLeft > 0;
  }

  void keepUnion(long bytes) {
    budget().keep(bytes);
    unionBytesLeft -= bytes;
  }

  WordCounts count() {
    try {
      List<Clause> words = query.scoredWords();
      WordCounts sum = held.count(scope, words, holders);
      for (SegmentSearch segment : segments) sum = sum.plus(segment.visible().counted().count(segment, words));
      return sum;
    } catch (IOException failure) {
      throw LuceneFailures.of(failure);
    }
  }

  void run(Consumer<SearchMatch> visitor) throws IOException {
    unionBytesLeft = UNION_BYTES_MAX;
    statistics = new WordStatistics(query, scope.round(), this::count);
    if (query.nearest() != null) {
      visitNearest(visitor);
      return;
    }
    for (SegmentSearch segment : segments) {
      if (segment.cursor(query.clause()) instanceof DocCursor cursor) visitAll(segment, cursor, visitor);
      segment.endPass();
    }
    held.search(scope, query, statistics, holders, visitor);
  }

  private void visitAll(SegmentSearch segment, DocCursor cursor, Consumer<SearchMatch> visitor) throws IOException {
    SegmentMatch match = new SegmentMatch(schema.index(), segment, query, cursor);
    VisibleDocuments visible = segment.visible();
    QueryBudget budget = budget();
    for (int doc = cursor.advance(0); doc != DocCursor.END; doc = cursor.advance(doc + 1)) {
      budget.spend(1);
      if (visible.get(doc)) visitor.accept(match.at(doc));
    }
  }

  private void visitNearest(Consumer<SearchMatch> visitor) throws IOException {
    if (query.nearest().count() == 0) return;
    NearestDocuments nearest = new NearestDocuments(query.nearest().count(), budget());
    new NearestSearch(schema.index(), segments, query, nearest).run();
    held.offer(scope, query, statistics, nearest);
    for (int i = 0; i < segments.size(); i++) {
      SegmentSearch segment = segments.get(i);
      int[] documents = nearest.of(i);
      if (documents.length == 0) continue;
      DocCursor cursor = query.formula().countsWords() ? segment.cursor(query.clause()) : null;
      SegmentMatch match = new SegmentMatch(schema.index(), segment, query, cursor);
      for (int doc : documents) visitor.accept(match.at(doc));
      segment.endPass();
    }
    held.visit(scope, query, statistics, nearest, visitor);
  }
}
