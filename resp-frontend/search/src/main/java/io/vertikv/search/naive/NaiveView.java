package io.vertikv.search.naive;

import io.vertikv.redis.type.Key;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.index.SearchView;
import io.vertikv.search.index.WordCounts;
import io.vertikv.search.match.HeldDocuments;
import io.vertikv.search.match.NearestDocuments;
import io.vertikv.search.match.PatternHolders;
import io.vertikv.search.match.WordStatistics;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.Bytes;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** All documents of a naive index at one moment. */
record NaiveView(HeldDocuments documents) implements SearchView {
  @Override
  public WordCounts count(QueryScope scope, SearchQuery query) {
    return documents.count(scope, query.scoredWords(), new PatternHolders());
  }

  @Override
  public void search(QueryScope scope, SearchQuery query, Consumer<SearchMatch> visitor) {
    WordStatistics statistics = new WordStatistics(query, scope.round(), () -> count(scope, query));
    if (query.nearest() == null) {
      documents.search(scope, query, statistics, new PatternHolders(), visitor);
      return;
    }
    NearestDocuments nearest = new NearestDocuments(query.nearest().count(), scope.budget());
    documents.offer(scope, query, statistics, nearest);
    documents.visit(scope, query, statistics, nearest, visitor);
  }

  @Override
  public void tags(QueryScope scope, int field, Consumer<Bytes> visitor) { documents.tags(scope, field, visitor); }

  @Override
  public Figures figures(QueryScope scope) { return documents.figures(scope); }

  @Override
  public long fieldDeadlineMillis() { return documents.fieldDeadlineMillis(); }

  @Override
  public void withExpiredFields(long nowMillis, Consumer<Key> visitor) {
    documents.withExpiredFields(nowMillis, visitor);
  }

  /** It has no files. */
  @Override
  public void verify(BooleanSupplier isCancelled) {}

  @Override
  public void close() {}
}
