package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlError;
import io.vertx.core.buffer.Buffer;

/**
 * One object of the catalog. Its value is the tuple (1, statement, id, layout).
 *
 * @param sql makes it, in the engine's dialect
 * @param id of an index's keys or a sequence's counter; else 0
 * @param layout of a table; else null
 */
public record CatalogEntry(Kind kind, String schema, String name, String sql, long id, TableLayout layout) {
  private static final long FORMAT = 1;

  /** In the order in which they are made. The positions are stored. */
  public enum Kind {
    SCHEMA, SEQUENCE, TABLE, INDEX, UNIQUE_CONSTRAINT, CONSTRAINT, VIEW
  }

  Buffer key() { return SqlKeys.CATALOG.with(kind.ordinal(), schema, name).pack(); }

  Buffer value() { return Tuple.of(FORMAT, sql, id, layout == null ? null : layout.pack()).pack(); }

  static CatalogEntry read(KeyValue stored) {
    Tuple key = Tuple.unpack(stored.key());
    Tuple value = Tuple.unpack(stored.value());
    if (value.getLong(0) != FORMAT)
      throw SqlError.unsupported("format " + value.getLong(0) + " of the catalog, which a newer program has written,");
    return new CatalogEntry(Kind.values()[(int) key.getLong(2)], key.getString(3), key.getString(4), value.getString(1),
        value.getLong(2), value.get(3) == null ? null : TableLayout.unpack(value.getBytes(3)));
  }
}
