package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlError;
import io.vertx.core.buffer.Buffer;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** One object of the catalog. Its value is the tuple (format, definition, id, layout). Immutable. */
public final class CatalogEntry {
  private static final long FIRST_FORMAT = 1;
  private static final long FORMAT = 2;

  /** Only format 1 has entries for indexes and constraints. */
  public enum Kind {
    SCHEMA(0), SEQUENCE(1), TABLE(2), INDEX(3), UNIQUE_CONSTRAINT(4), CONSTRAINT(5), VIEW(6), EXTENSION(7), DATABASE(8),
    TYPE(9);

    private final int code;

    Kind(int code) { this.code = code; }
  }

  /** @param name empty for a schema */
  public record Place(Kind kind, String schema, String name) implements Comparable<Place> {
    private static final Comparator<Place> ORDER = Comparator.comparing(Place::kind).thenComparing(Place::schema)
        .thenComparing(Place::name);

    @Override
    public int compareTo(Place other) { return ORDER.compare(this, other); }

    Buffer key() { return SqlKeys.CATALOG.with(kind.code, schema, name).pack(); }
  }

  private final Place place;
  private final Object definition;
  private final long id;
  private final TableLayout layout;
  private final List<Long> ids;
  private final byte[] hashed;
  private final int bytes;

  /**
   * @param definition in format 1 a String, which is a statement of H2; in format 2 a Buffer
   * @param id of an index's keys or a sequence's counter; else 0
   * @param layout of a table; else null
   */
  public CatalogEntry(Place place, Object definition, long id, TableLayout layout) {
    this.place = place;
    this.definition = definition;
    this.id = id;
    this.layout = layout;
    ids = layout != null ? layout.all().stream().map(IndexLayout::id).toList() : id == 0 ? List.of() : List.of(id);
    byte[] whole = Tuple.of(place.key(), value()).toByteArray();
    bytes = whole.length;
    hashed = isOfFirstFormat() ? whole : StoredCatalog.sha256().digest(whole);
  }

  int bytes() { return bytes; }

  public Place place() { return place; }

  public Object definition() { return definition; }

  public long id() { return id; }

  public TableLayout layout() { return layout; }

  boolean isOfFirstFormat() { return definition instanceof String; }

  /** What it adds to the catalog's version. */
  byte[] hashed() { return hashed; }

  /** @param other may be null */
  public boolean isSameAs(CatalogEntry other) {
    return other != null && Arrays.equals(hashed, other.hashed);
  }

  /** Of all keys and counters that it uses. */
  List<Long> ids() { return ids; }

  Buffer value() {
    return Tuple.of(isOfFirstFormat() ? FIRST_FORMAT : FORMAT, definition, id, layout == null ? null : layout.pack())
        .pack();
  }

  static CatalogEntry read(KeyValue stored) {
    Tuple key = Tuple.unpack(stored.key());
    Tuple value = Tuple.unpack(stored.value());
    if (value.getLong(0) > FORMAT)
      throw SqlError.unsupported("format " + value.getLong(0) + " of the catalog, which a newer program has written,");
    return new CatalogEntry(new Place(Kind.values()[(int) key.getLong(2)], key.getString(3), key.getString(4)),
        value.get(1),
        value.getLong(2), value.get(3) == null ? null : TableLayout.unpack(value.getBytes(3)));
  }
}
