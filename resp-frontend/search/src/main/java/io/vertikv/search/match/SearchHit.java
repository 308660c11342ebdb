package io.vertikv.search.match;

import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.LoadedValue;
import io.vertikv.search.query.SearchQuery;
import java.util.Comparator;
import java.util.List;

/**
 * A document that a query has found.
 *
 * @param name      of its key
 * @param distances as {@link SearchQuery#distances}; null for one that it lacks
 * @param sortValue a text or number; null: the document has none, or the hits are not sorted by a value
 */
public record SearchHit(Slice name, double score, List<Double> distances, LoadedValue sortValue) {
  /** The order of KNN. A merge keeps the first {@link SearchQuery.Nearest#count} of all stores. */
  public static final Comparator<SearchHit> NEAREST_FIRST = Comparator
      .<SearchHit>comparingDouble(hit -> hit.distances.getFirst())
      .thenComparing(SearchHit::name, SearchHit::compareNames);

  /** Decides between equal hits, at every store alike. Shorter names come first, so that numbered keys are in order. */
  public static int compareNames(Slice one, Slice other) {
    return one.length() != other.length() ? one.length() - other.length() : one.compareTo(other);
  }

  public Key key(int db) { return new Key(db, name.toByteArray()); }
}
