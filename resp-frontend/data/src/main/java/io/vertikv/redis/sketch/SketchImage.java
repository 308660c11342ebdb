package io.vertikv.redis.sketch;

import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/**
 * A whole sketch in memory. Equal sketches have equal encodings, which are their only part in a backup:
 *
 * <pre>
 * version u8 = 1 | state sized | length varint | count varint | (number varint | text sized)* | (offset varint | row)*
 * </pre>
 *
 * Rows of zeros are left out, and the last row ends with the array.
 */
public record SketchImage(byte[] state, byte[] array, SortedMap<Integer, byte[]> texts) {
  /** Of Redis' form. Only RESTORE gives a sketch to a Redis, so the form must fit into one argument. */
  public static final int BYTES_MAX = 16_000_000;
  public static final CommandError TOO_LARGE = new CommandError("ERR a sketch is limited to " + BYTES_MAX + " bytes");
  private static final int VERSION = 1;
  private static final byte[] ZEROS = new byte[SparseBytes.ROW_BYTES];

  public SketchImage(byte[] state, byte[] array) { this(state, array, Collections.emptySortedMap()); }

  /** @throws MalformedBytes if the condition does not hold */
  public static void require(boolean valid) {
    if (!valid) throw new MalformedBytes("a damaged sketch");
  }

  static SketchImage decode(byte[] part) { return decode(part, _ -> {}); }

  /** @param weigh is told the length of the array before that is allocated */
  static SketchImage decode(byte[] part, LongConsumer weigh) {
    ByteReader in = new ByteReader(part);
    in.expectVersion(VERSION, "a sketch");
    byte[] state = in.sized();
    long length = in.varint();
    require(length >= 0 && length <= BYTES_MAX);
    weigh.accept(length);
    SortedMap<Integer, byte[]> texts = new TreeMap<>();
    for (int left = in.count(); left > 0; left--) {
      long number = in.varint();
      // A type with texts has some bytes of the array for each.
      require(number >= 0 && number < length / Long.BYTES);
      texts.put((int) number, in.sized());
    }
    byte[] array = new byte[(int) length];
    while (in.remaining() > 0) {
      long offset = in.varint();
      require(offset >= 0 && offset < length);
      byte[] row = in.raw((int) Math.min(ZEROS.length, length - offset));
      System.arraycopy(row, 0, array, (int) offset, row.length);
    }
    return new SketchImage(state, array, texts);
  }

  public byte[] encode() {
    ByteWriter out = new ByteWriter().u8(VERSION).sized(state).varint(array.length).varint(texts.size());
    texts.forEach((number, text) -> out.varint(number).sized(text));
    for (int offset = 0; offset < array.length; offset += ZEROS.length) {
      int count = Math.min(ZEROS.length, array.length - offset);
      if (!Arrays.equals(array, offset, offset + count, ZEROS, 0, count)) out.varint(offset).raw(array, offset, count);
    }
    return out.finish();
  }

  public SketchImage withState(byte[] other) { return new SketchImage(other, array, texts); }
}
