package io.vertikv.redis.json;

import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Slice;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The text of a large document, in numbered rows. They are <em>regular</em> if they are numbered in order and all but
 * the last are full. A change of length in the middle gives that up, so that it need not rewrite the rows after it. The
 * header then lists the rows in the order of the text.
 *
 * <pre>
 * the header's own part: nothing, for regular rows without array ends
 *                      | version u8 = 1 | count varint, 0: regular | (number varint | length varint)* | {@link ArrayEnds}
 * </pre>
 */
final class JsonRows {
  static final int ROW_BYTES_MAX = 16 << 10;
  /** Of all rows but the last, which bounds the list in the header. */
  private static final int ROW_BYTES_MIN = ROW_BYTES_MAX / 4;
  private static final int VERSION = 1;

  private record Row(int number, int length) {}

  /** The rows from {@code first} to before {@code end}, which hold the text from {@code from} to before {@code to}. */
  record Window(int first, int end, int from, int to) {}

  private final Tx tx;
  private final Key key;
  private final long generation;
  private final List<Row> rows;
  private final ArrayEnds ends;
  /** The position of each row in the text, and then the text's length. */
  private int[] starts;
  /** The row that was read last, and its position. */
  private byte[] cached = new byte[0];
  private int cachedAt;

  private JsonRows(Tx tx, Key key, long generation, List<Row> rows, ArrayEnds ends) {
    this.tx = tx;
    this.key = key;
    this.generation = generation;
    this.rows = rows;
    this.ends = ends;
    findStarts();
  }

  /** No text yet, under a new generation. */
  static JsonRows empty(Tx tx, Key key) {
    return new JsonRows(tx, key, tx.newGeneration(), new ArrayList<>(), ArrayEnds.NONE);
  }

  static JsonRows of(Tx tx, Key key, Header header) {
    ByteReader own = header.own();
    List<Row> rows = new ArrayList<>();
    ArrayEnds ends = ArrayEnds.NONE;
    if (own.remaining() > 0) {
      if (own.u8() != VERSION) throw new MalformedBytes("the rows of a JSON document are of an unknown version");
      for (long left = own.varint(); left > 0; left--) rows.add(new Row((int) own.varint(), (int) own.varint()));
      ends = ArrayEnds.readFrom(own);
      own.expectEnd();
    }
    return new JsonRows(tx, key, header.generation(), rows.isEmpty() ? regular((int) header.size()) : rows, ends);
  }

  private static List<Row> regular(int size) {
    List<Row> rows = new ArrayList<>();
    for (int at = 0; at < size; at += ROW_BYTES_MAX) rows.add(new Row(rows.size(), Math.min(ROW_BYTES_MAX, size - at)));
    return rows;
  }

  private void findStarts() {
    starts = new int[rows.size() + 1];
    for (int i = 0; i < rows.size(); i++) starts[i + 1] = starts[i] + rows.get(i).length;
  }

  Header header(long expireAtMillis, ArrayEnds nextEnds) {
    List<Row> listed = rows.equals(regular(size())) ? List.of() : rows;
    ByteWriter own = new ByteWriter();
    if (!listed.isEmpty() || !nextEnds.arrays().isEmpty()) {
      own.u8(VERSION).varint(listed.size());
      for (Row row : listed) own.varint(row.number).varint(row.length);
      nextEnds.writeTo(own);
    }
    return Header.ofParts(JsonDocument.TAG, Encoding.SEGMENTS, expireAtMillis, generation, size(), Slice.of(own));
  }

  /** As the stored header has them. */
  ArrayEnds ends() { return ends; }

  int size() { return starts[rows.size()]; }

  // ---- reading

  /** The whole text, with one scan. */
  byte[] readAll() {
    byte[] text = new byte[size()];
    List<Integer> byNumber = IntStream.range(0, rows.size()).boxed()
        .sorted(Comparator.comparingInt(index -> rows.get(index).number)).toList();
    try (Cursor stored = tx.scan(RedisKeys.elements(key, generation), Direction.FORWARD)) {
      for (int index : byNumber) {
        byte[] row = checked(index, stored.next() ? stored.value() : null);
        System.arraycopy(row, 0, text, starts[index], row.length);
      }
    }
    return text;
  }

  byte[] read(int from, int to) {
    byte[] text = new byte[to - from];
    for (int at = from; at < to; at = cachedAt + cached.length) {
      load(at);
      System.arraycopy(cached, at - cachedAt, text, at - from, Math.min(to, cachedAt + cached.length) - at);
    }
    return text;
  }

  /** Keeps one row, so a pass over the text reads each row once. */
  byte at(int position) {
    load(position);
    return cached[position - cachedAt];
  }

  private void load(int position) {
    if (position >= cachedAt && position < cachedAt + cached.length) return;
    int index = indexOf(position);
    cached = checked(index, tx.get(place(rows.get(index))));
    cachedAt = starts[index];
  }

  private byte[] checked(int index, byte[] row) {
    if (row != null && row.length == rows.get(index).length) return row;
    throw new MalformedBytes("row " + rows.get(index).number + " of a JSON document is missing or has a wrong length");
  }

  private int indexOf(int position) {
    int found = Arrays.binarySearch(starts, position);
    return found >= 0 ? found : -found - 2;
  }

  private byte[] place(Row row) { return RedisKeys.numbered(key, generation, row.number); }

  // ---- writing

  /** The rows to rewrite if the text from one position to before another is replaced, and grows by so many bytes. */
  Window window(int from, int to, int growth) {
    if (rows.isEmpty()) return new Window(0, 0, 0, 0);
    int first = indexOf(Math.min(from, size() - 1));
    int end = Math.max(first, indexOf(Math.max(0, to - 1))) + 1;
    if (end < rows.size() && starts[end] - starts[first] + growth < ROW_BYTES_MIN) end++;
    return new Window(first, end, starts[first], starts[end]);
  }

  /** Replaces the text of a window, and writes the rows that differ. */
  void replace(Window window, Slice before, Slice after) {
    List<Row> old = rows.subList(window.first, window.end);
    List<Row> next = before.length() == after.length() ? List.copyOf(old) : cut(window, after.length());
    BitSet written = new BitSet();
    for (int i = 0, at = 0; i < next.size(); at += next.get(i++).length) {
      Row row = next.get(i);
      Slice text = part(after, at, row.length);
      boolean same = i < old.size() && old.get(i).equals(row)
          && text.equals(part(before, starts[window.first + i] - window.from, row.length));
      if (!same) tx.put(place(row), text.toByteArray());
      written.set(row.number);
    }
    for (Row row : old) if (!written.get(row.number)) tx.delete(place(row));
    old.clear();
    rows.addAll(window.first, next);
    findStarts();
    cached = new byte[0];
  }

  /** At the end of the text rows are filled, to stay regular. Elsewhere they get equal shares, so that none is short. */
  private List<Row> cut(Window window, int length) {
    BitSet taken = new BitSet();
    for (int i = 0; i < rows.size(); i++) if (i < window.first || i >= window.end) taken.set(rows.get(i).number);
    List<Row> next = new ArrayList<>();
    for (int left = length, number = -1; left > 0; left -= next.getLast().length) {
      number = taken.nextClearBit(number + 1);
      int share = window.end == rows.size() ? Math.min(left, ROW_BYTES_MAX) : left / Math.ceilDiv(left, ROW_BYTES_MAX);
      next.add(new Row(number, share));
    }
    return next;
  }

  static Slice part(Slice text, int at, int length) { return new Slice(text.array(), text.offset() + at, length); }
}
