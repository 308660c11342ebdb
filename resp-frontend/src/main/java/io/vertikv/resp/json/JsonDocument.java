package io.vertikv.resp.json;

import io.vertikv.resp.json.value.JsonValue;
import io.vertikv.resp.json.value.JsonWork;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.type.Encoding;
import io.vertikv.resp.type.EventKind;
import io.vertikv.resp.type.Header;
import io.vertikv.resp.type.Key;
import io.vertikv.resp.type.KeyEntry;
import io.vertikv.resp.type.RedisKeys;
import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.ValueType;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.nio.ByteBuffer;

/**
 * The document of one key. Its {@link CanonicalText} is the body of the header (INLINE), or lies in numbered rows of {@link #SEGMENT_BYTES}
 * (SEGMENTS). A command reads all rows, and writes those that differ.
 */
final class JsonDocument {
  static final ValueType TAG = ValueType.of(6);
  static final int SEGMENT_BYTES = 16 << 10;
  private static final CommandError WRONG_TYPE = new CommandError("Existing key has wrong Redis type");
  private static final CommandError ABSENT = new CommandError(
      "ERR could not perform this operation on a key that doesn't exist");

  private final Tx tx;
  private final KeyEntry entry;
  private final JsonWork work;
  /** Null: not read. */
  private Slice stored;
  private JsonValue root;

  /** @throws CommandError if the key is of another type */
  JsonDocument(Tx tx, KeyEntry entry, JsonWork work) {
    if (entry.exists() && entry.header().type() != TAG) throw WRONG_TYPE;
    this.tx = tx;
    this.entry = entry;
    this.work = work;
  }

  static Slice read(Tx tx, Key key, Header header, JsonWork work) {
    if (!header.encoding().hasParts()) return new Slice(header.bytes(), header.bodyOffset(), header.bodyLength());
    work.keep(header.size());
    ByteBuffer text = ByteBuffer.allocate((int) header.size());
    try (Cursor rows = tx.scan(RedisKeys.elements(key, header.generation()), Direction.FORWARD)) {
      while (text.hasRemaining() && rows.next()) text.put(rows.value());
    }
    if (text.hasRemaining()) throw new MalformedBytes("a JSON document lacks " + text.remaining() + " bytes");
    return Slice.of(text.array());
  }

  boolean exists() { return entry.exists(); }

  /** @throws CommandError if the key does not exist */
  JsonValue root() {
    if (root != null) return root;
    if (!exists()) throw ABSENT;
    stored = read(tx, entry.key(), entry.header(), work);
    root = new JsonValue(stored, work);
    return root;
  }

  /** Sets the root without reading the old one. */
  void replace(JsonValue value) {
    if (root == null) root = value;
    else root.set(value);
  }

  /** Writes the root with its changes, and keeps the TTL. At most once. */
  void save() {
    Slice text = root.text();
    if (text.length() <= SEGMENT_BYTES) {
      entry.write(Header.of(TAG, Encoding.INLINE, entry.expireAtMillis(), text.array(), text.offset(), text.length()));
      return;
    }
    boolean inPlace = stored != null && entry.header().encoding().hasParts();
    long generation = inPlace ? entry.header().generation() : tx.uniqueId();
    Slice old = inPlace ? stored : Slice.EMPTY;
    for (int at = 0; at < Math.max(text.length(), old.length()); at += SEGMENT_BYTES) {
      byte[] row = RedisKeys.numbered(entry.key(), generation, at / SEGMENT_BYTES);
      Slice segment = segment(text, at);
      if (segment.length() == 0) tx.delete(row);
      else if (!segment.equals(segment(old, at))) tx.put(row, segment.toByteArray());
    }
    entry.write(Header.ofParts(TAG, Encoding.SEGMENTS, entry.expireAtMillis(), generation, text.length(), Slice.EMPTY));
  }

  private static Slice segment(Slice text, int at) {
    if (at >= text.length()) return Slice.EMPTY;
    return new Slice(text.array(), text.offset() + at, Math.min(SEGMENT_BYTES, text.length() - at));
  }

  void remove() { entry.remove(); }

  /** Sends a keyspace notification. */
  void tell(String event) { EventKind.MODULE.tell(tx, event, entry.key()); }
}
