package io.vertikv.search.index;

import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.query.SearchQuery;

/** The document at which a search stands. Valid only during the call that gets it. A {@code field} is a position in {@link IndexSpec#fields}. */
public interface SearchMatch {
  /** The name of its key, in an array that is used again. */
  Slice name();

  /** The {@link RedisKeys#placeInDatabase} of its key. An index may have it without reading the name. */
  default long place() {
    Slice name = name();
    return RedisKeys.placeInDatabase(KeyHash.slot(name.array(), name.offset(), name.length()),
        KeyHash.position(name.array(), name.offset(), name.length()));
  }

  double score();

  /** @param which a position in {@link SearchQuery#distances} @return null: the document has none */
  Double distance(int which);

  /** The first value of a numeric field, without reading the key's rows; NaN: it has none. */
  double number(int field);

  /** The first value of a SORTABLE text, tag or geo field, in lower case unless UNF, without reading the key's rows; null: it has none. */
  byte[] sortText(int field);
}
