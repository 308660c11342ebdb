package io.vertikv.search.pipeline;

import io.vertikv.redis.type.Key;
import io.vertikv.search.document.KeyContents;
import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.SearchMatch;

/**
 * A property that comes from the document.
 *
 * @param path  of {@link KeyContents#get}; null for the sources ALL and TERMS
 * @param field the position in the schema, for the sources that are in the index
 */
record DocumentColumn(int slot, Source source, String path, int field) {
  enum Source {
    KEY,
    /** A numeric field, from the index. */
    NUMBER,
    /** A sortable field that was not loaded, from the index. As in Redis, it is in lower case unless it is UNF. */
    SORT_TEXT,
    /** From the key's rows. */
    FIELD,
    /** LOAD *, from the key's rows, as one list of names and values in turn. */
    ALL,
    /** The list for the function matched_terms, from the key's rows. */
    TERMS
  }

  boolean readsRows() { return source == Source.FIELD || source == Source.ALL || source == Source.TERMS; }

  /** For a column that does not read rows. Null: the document has no value. */
  RowValue valueIn(Key key, SearchMatch match) {
    return switch (source) {
      case KEY -> RowValue.of(key.name());
      case NUMBER -> {
        double number = match.number(field);
        yield Double.isNaN(number) ? null : RowValue.of(number);
      }
      case SORT_TEXT -> match.sortText(field) instanceof byte[] text ? RowValue.of(text) : null;
      case FIELD, ALL, TERMS -> throw new IllegalStateException("not in the index: " + this);
    };
  }
}
