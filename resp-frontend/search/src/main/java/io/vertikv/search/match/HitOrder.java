package io.vertikv.search.match;

import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.LoadedValue;
import java.util.Comparator;

/**
 * The order of a query's hits: by a value, or else by falling score and then, with KNN, by distance. Hits without the value come last.
 *
 * @param sortBy a field of the schema or a yielded distance; null: none
 */
public record HitOrder(String sortBy, boolean isDescending, boolean hasNearest) implements Comparator<SearchHit> {
  @Override
  public int compare(SearchHit one, SearchHit other) {
    int order = sortBy == null
        ? Double.compare(other.score(), one.score())
        : compare(one.sortValue(), other.sortValue());
    if (order != 0) return order;
    return sortBy == null && hasNearest
        ? SearchHit.NEAREST_FIRST.compare(one, other)
        : compareNames(one.name(), other.name());
  }

  /** As in Redis, DESC also reverses the order of equal hits. */
  int compareNames(Slice one, Slice other) {
    return isDescending ? SearchHit.compareNames(other, one) : SearchHit.compareNames(one, other);
  }

  int compare(LoadedValue one, LoadedValue other) {
    if (one == null || other == null) return Boolean.compare(one == null, other == null);
    int order;
    if (one.number() != null && other.number() != null)
      order = Double.compare(one.number() + 0.0, other.number() + 0.0);
    else if (one.text() != null && other.text() != null) order = one.text().compareTo(other.text());
    else order = one.number() != null ? -1 : 1;
    return isDescending ? -Integer.signum(order) : order;
  }
}
