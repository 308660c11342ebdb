package io.vertikv.search.match;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.KeyContents;
import io.vertikv.search.document.LoadedValue;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.query.FieldClauses;
import io.vertikv.search.query.SearchQuery;
import java.util.ArrayList;
import java.util.List;
import java.util.PriorityQueue;

/** Runs a query at one store, counts its hits, and keeps the first in an order. */
public final class BestHits {
  private static final int HEAP_BYTES = 200;
  /** Reading a key's rows takes about so many microseconds. */
  private static final int STEPS_PER_LOAD = 8;
  /** In this dialect the first value of an array stands for the array. */
  private static final int SORT_DIALECT = 3;

  private final IndexSpec index;
  private final QueryScope scope;
  private final SearchQuery query;
  private final HitOrder order;
  private final SearchHit after;
  private final long count;
  private final int sortDistance;
  private final int sortField;
  private final PriorityQueue<SearchHit> worstFirst;
  private long total;
  private double highestScore;

  private BestHits(IndexSpec index, QueryScope scope, SearchQuery query, HitOrder order, SearchHit after, long count) {
    this.index = index;
    this.scope = scope;
    this.query = query;
    this.order = order;
    this.after = after;
    this.count = count;
    sortDistance = order.sortBy() == null ? -1 : query.distanceNamed(order.sortBy());
    sortField = order.sortBy() == null ? -1 : FieldClauses.position(index, order.sortBy());
    worstFirst = new PriorityQueue<>(order.reversed());
  }

  /** @param count the most hits to keep */
  public static BestHits of(IndexSpec index, QueryScope scope, SearchQuery query, HitOrder order, long count) {
    return behind(null, index, scope, query, order, count);
  }

  /** @param after only hits behind this one are kept; null: any. Not with KNN. */
  public static BestHits behind(SearchHit after, IndexSpec index, QueryScope scope, SearchQuery query, HitOrder order,
      long count) {
    BestHits best = new BestHits(index, scope, query, order, after, count);
    scope.view().search(scope, query, best::add);
    return best;
  }

  /** All hits, also those that were not kept. */
  public long total() { return total; }

  /** Of all hits, if any was to be kept. */
  public double highestScore() { return highestScore; }

  /** In order. */
  public List<SearchHit> hits() { return worstFirst.stream().sorted(order).toList(); }

  private void add(SearchMatch match) {
    total++;
    if (count == 0) return;
    double score = match.score();
    highestScore = Math.max(highestScore, score);
    LoadedValue sortValue = order.sortBy() == null ? null : sortValue(match);
    if (after != null && !isBehind(after, match, score, sortValue)) return;
    boolean isFull = worstFirst.size() >= count;
    if (isFull && isBehind(worstFirst.element(), match, score, sortValue)) return;
    List<Double> distances = new ArrayList<>(query.distances().size());
    for (int i = 0; i < query.distances().size(); i++) distances.add(match.distance(i));
    SearchHit hit = new SearchHit(Slice.of(match.name().toByteArray()), score, distances, sortValue);
    scope.budget().keep(heapBytes(hit));
    worstFirst.add(hit);
    if (isFull) scope.budget().release(heapBytes(worstFirst.remove()));
  }

  /** Decides for most documents without reading their names. */
  private boolean isBehind(SearchHit hit, SearchMatch match, double score, LoadedValue sortValue) {
    int first = order.sortBy() == null ? Double.compare(hit.score(), score) : order.compare(sortValue, hit.sortValue());
    if (first != 0) return first > 0;
    return !order.hasNearest() && order.compareNames(match.name(), hit.name()) > 0;
  }

  private LoadedValue sortValue(SearchMatch match) {
    if (sortDistance >= 0) return match.distance(sortDistance) instanceof Double found ? LoadedValue.of(found) : null;
    IndexField field = index.fields().get(sortField);
    if (field.type() == IndexField.Type.NUMERIC) {
      double number = match.number(sortField);
      return Double.isNaN(number) ? null : LoadedValue.of(number);
    }
    if (field.is(IndexField.Flag.SORTABLE))
      return match.sortText(sortField) instanceof byte[] text ? LoadedValue.of(Slice.of(text)) : null;
    scope.budget().spend(STEPS_PER_LOAD);
    Key key = new Key(scope.db(), match.name().toByteArray());
    LoadedValue value = new KeyContents(index, scope.rows(), key, SORT_DIALECT).get(field.name());
    scope.rows().execution().dropKept();
    if (value != null && value.text() != null) return LoadedValue.of(Slice.of(value.text().toByteArray()));
    return value == null || value.number() == null ? null : LoadedValue.of(value.number());
  }

  private static long heapBytes(SearchHit hit) {
    boolean hasText = hit.sortValue() != null && hit.sortValue().text() != null;
    return HEAP_BYTES * (1L + hit.distances().size()) + hit.name().length()
        + (hasText ? hit.sortValue().text().length() : 0);
  }
}
