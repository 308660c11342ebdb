package io.vertikv.redis.suggest;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.ValueType;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.List;

/**
 * A dictionary within a transaction. Each {@link Suggestion} is a row, and those of one prefix lie together.
 *
 * <pre>
 * header, SEGMENTS, whose size is the number of entries:  version u8 = 1 | restored parts varint
 * </pre>
 */
final class SuggestionRows {
  static final ValueType TAG = ValueType.of(10);
  private static final int VERSION = 1;

  private final Tx tx;
  private final KeyEntry entry;
  private final long generation;
  private long size;
  private long parts;

  private SuggestionRows(Tx tx, KeyEntry entry, long generation) {
    this.tx = tx;
    this.entry = entry;
    this.generation = generation;
  }

  /** Null: the key is absent. @throws CommandError it has another type */
  static SuggestionRows find(Tx tx, Key key) {
    KeyEntry entry = KeyEntry.of(tx, key, TAG);
    return entry.exists() ? stored(tx, entry) : null;
  }

  /** An absent key gives an empty dictionary, which {@link #save} creates. */
  static SuggestionRows open(Tx tx, Key key) {
    KeyEntry entry = KeyEntry.of(tx, key, TAG);
    return entry.exists() ? stored(tx, entry) : new SuggestionRows(tx, entry, tx.newGeneration());
  }

  private static SuggestionRows stored(Tx tx, KeyEntry entry) {
    SuggestionRows rows = new SuggestionRows(tx, entry, entry.header().generation());
    ByteReader own = entry.header().own();
    own.expectVersion(VERSION, "dictionary of suggestions");
    rows.parts = own.varint();
    own.expectEnd();
    rows.size = entry.header().size();
    return rows;
  }

  boolean exists() { return entry.exists(); }

  long size() { return size; }

  long parts() { return parts; }

  /** The key of the row at a place, or the bound of all rows that begin with these bytes. */
  private byte[] row(byte[] place) {
    return new ByteWriter().raw(RedisKeys.elements(entry.key(), generation).start()).raw(place).finish();
  }

  byte[] placeOf(byte[] row) { return RedisKeys.withinPart(entry.key(), row); }

  /** The rows whose places begin with the prefix, from a place on. */
  Cursor scan(byte[] prefix, byte[] from) {
    return tx.scan(KeyRange.prefix(row(prefix)).intersect(new KeyRange(row(from), new byte[0])), Direction.FORWARD);
  }

  /** Null: absent. */
  Suggestion get(byte[] text) {
    byte[] value = size == 0 ? null : tx.get(row(Suggestion.placeOf(text)));
    return value == null ? null : Suggestion.ofRow(text, value);
  }

  void put(Suggestion suggestion, boolean isNew) {
    tx.put(row(Suggestion.placeOf(suggestion.text())), suggestion.rowValue());
    if (isNew) size++;
  }

  void putPart(List<Suggestion> part) {
    if (size > 0) tx.prefetch(() -> part.stream().map(each -> row(Suggestion.placeOf(each.text()))).iterator());
    for (Suggestion each : part) put(each, get(each.text()) == null);
    parts++;
  }

  /** The text must be there. */
  void delete(byte[] text) {
    tx.delete(row(Suggestion.placeOf(text)));
    size--;
  }

  void removeKey() { entry.remove(); }

  void save() {
    entry.write(Header.ofParts(TAG, Encoding.SEGMENTS, entry.expireAtMillis(), generation, size,
        new ByteWriter().u8(VERSION).varint(parts).finish()));
  }
}
