package io.vertikv.redis.sketch;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.datatype.sparse.EditJournal;
import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.type.Encoding;
import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.ValueType;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * A sketch under its key, for one command. Changes are stored by {@code save}. The header's size is the length of the array.
 *
 * <pre>
 * own part of the header  version u8 = 1 | edits varint | state
 * row 2^32 + number       version u8 = 1 | text
 * </pre>
 */
public final class StoredSketch {
  private static final int VERSION = 1;
  private static final long FIRST_TEXT_ROW = 1L << 32;
  private static final int KEPT_TEXT_BYTES = 96;

  private final Tx tx;
  private final KeyEntry entry;
  private final ValueType tag;
  private final long generation;
  private final SparseBytes array;
  /** A null value: the text is removed. */
  private final Map<Integer, byte[]> changedTexts = new TreeMap<>();
  private byte[] state = new byte[0];
  private long length;
  private long edits;
  private long expireAtMillis;

  /** @param entry absent, or of this type */
  StoredSketch(Tx tx, KeyEntry entry, ValueType tag) {
    this.tx = tx;
    this.entry = entry;
    this.tag = tag;
    generation = entry.exists() ? entry.header().generation() : tx.newGeneration();
    array = new SparseBytes(tx, entry.key(), generation, !entry.exists());
    expireAtMillis = entry.expireAtMillis();
    if (!entry.exists()) return;
    ByteReader in = ownPart(entry.header());
    edits = in.varint();
    state = in.rest();
    length = entry.header().size();
  }

  private static ByteReader ownPart(Header header) {
    ByteReader in = header.own();
    in.expectVersion(VERSION, "a sketch");
    return in;
  }

  /** As {@link #state}. */
  public static byte[] stateOf(Header header) {
    ByteReader in = ownPart(header);
    in.varint(); // edits
    return in.rest();
  }

  public boolean exists() { return entry.exists(); }

  /** The parameters and counts, in the type's own form. */
  public byte[] state() { return state; }

  public SparseBytes array() { return array; }

  /** How often the sketch was saved. */
  long edits() { return edits; }

  /** Null if there is none. */
  public byte[] text(int number) {
    if (changedTexts.containsKey(number)) return changedTexts.get(number);
    byte[] row = tx.get(textRow(number));
    return row == null ? null : textOf(row);
  }

  /** @param text null removes the text */
  public void setText(int number, byte[] text) {
    if (!changedTexts.containsKey(number)) tx.execution().keep(KEPT_TEXT_BYTES + (text == null ? 0L : text.length));
    changedTexts.put(number, text);
  }

  /** All texts as they were last saved. */
  public SortedMap<Integer, byte[]> texts() {
    SortedMap<Integer, byte[]> texts = new TreeMap<>();
    try (Cursor rows = tx.scan(new KeyRange(textRow(0), textRow(Integer.MAX_VALUE)), Direction.FORWARD)) {
      while (rows.next()) {
        tx.execution().keep((long) KEPT_TEXT_BYTES + rows.value().length);
        texts.put((int) (RedisKeys.numberOf(entry.key(), rows.key()) - FIRST_TEXT_ROW), textOf(rows.value()));
      }
    }
    return texts;
  }

  public byte[] wholeArray() {
    tx.execution().spend(length / SparseBytes.ROW_BYTES);
    return length == 0 ? new byte[0] : array.read(0, (int) length);
  }

  SketchImage image() { return new SketchImage(state, wholeArray(), texts()); }

  /** A new array has zeros. A shorter one needs {@link #replaceArray}. */
  public void growArray(long newLength) {
    length = newLength;
  }

  public void replaceArray(byte[] bytes) {
    array.replace(length, bytes);
    length = bytes.length;
  }

  public void persist() { expireAtMillis = 0; }

  /** @param command has made the changes, and makes the same ones in an equal copy */
  public void save(byte[] newState, Args command) {
    EditJournal.record(tx, entry.key(), generation, edits, length, () -> List.of(withoutKey(command)));
    save(newState);
  }

  /** For changes that no command on this key alone repeats. The change feed gets the whole sketch. */
  public void save(byte[] newState) {
    array.flush();
    changedTexts.forEach((number, text) -> {
      if (text == null) tx.delete(textRow(number));
      else tx.put(textRow(number), new ByteWriter(1 + text.length).u8(VERSION).raw(text).finish());
    });
    changedTexts.clear();
    state = newState;
    ByteWriter own = new ByteWriter().u8(VERSION).varint(++edits).raw(state);
    entry.write(Header.ofParts(tag, Encoding.SEGMENTS, expireAtMillis, generation, length, Slice.of(own)));
  }

  private static WriteCommand withoutKey(Args command) {
    return new WriteCommand(WriteCommand.NO_DATABASE,
        IntStream.range(0, command.count()).filter(at -> at != 1).mapToObj(command::bytes).toList());
  }

  private byte[] textOf(byte[] row) {
    array.spend(row.length / Long.BYTES);
    ByteReader in = new ByteReader(row);
    in.expectVersion(VERSION, "a text of a sketch");
    return in.rest();
  }

  private byte[] textRow(int number) { return RedisKeys.numbered(entry.key(), generation, FIRST_TEXT_ROW + number); }
}
