package io.vertikv.redis.suggest;

import io.vertikv.redis.rdb.PartBuilder;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.OrderedBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * One entry of a dictionary. Texts that differ in case are different entries, but are found by the same prefixes.
 *
 * <pre>
 * row, after the generation:  esc(text without case) | text
 * value of the row:           version u8 = 1 | score f32 | payload
 * in a part:                  text sized | score f32 | payload sized
 * </pre>
 *
 * @param payload empty: there is none
 */
record Suggestion(byte[] text, float score, byte[] payload) {
  private static final int VERSION = 1;
  /** Redis' limits of a text. */
  private static final int BYTES_MAX = 512;
  private static final int CHARACTERS_MAX = 255;

  /** Redis ignores other texts. */
  static boolean isStorable(byte[] text) {
    return text.length > 0 && text.length <= BYTES_MAX && characters(text).length <= CHARACTERS_MAX;
  }

  /** Bytes that are no UTF-8 become the replacement character. */
  static int[] characters(byte[] text) {
    return new String(text, StandardCharsets.UTF_8).codePoints().toArray();
  }

  /** Each character stays one character, as in Redis, which takes the first one of a longer folding. */
  static int[] withoutCase(byte[] text) {
    return Arrays.stream(characters(text)).map(Suggestion::withoutCase).toArray();
  }

  private static int withoutCase(int character) {
    if (character < Byte.MAX_VALUE) return Character.toLowerCase(character);
    return Character.toLowerCase(Character.toString(character).toUpperCase(Locale.ROOT).codePointAt(0));
  }

  /** The start of the places of all texts that begin with these characters. */
  static byte[] placePrefix(int[] withoutCase) {
    byte[] escaped = escaped(withoutCase);
    return Arrays.copyOf(escaped, escaped.length - OrderedBytes.TERMINATOR_BYTES);
  }

  /** What follows the generation in the row of this text. */
  static byte[] placeOf(byte[] text) {
    return new ByteWriter().raw(escaped(withoutCase(text))).raw(text).finish();
  }

  private static byte[] escaped(int[] characters) {
    return OrderedBytes.escape(new String(characters, 0, characters.length).getBytes(StandardCharsets.UTF_8));
  }

  static byte[] textAt(byte[] place) { return Arrays.copyOfRange(place, OrderedBytes.endOf(place, 0), place.length); }

  static Suggestion ofRow(byte[] text, byte[] value) {
    ByteReader in = open(value);
    return new Suggestion(text, Float.intBitsToFloat(in.u32()), in.rest());
  }

  /** Does not copy the payload. */
  static float scoreIn(byte[] value) {
    return Float.intBitsToFloat(open(value).u32());
  }

  private static ByteReader open(byte[] value) {
    ByteReader in = new ByteReader(value);
    in.expectVersion(VERSION, "suggestion");
    return in;
  }

  byte[] rowValue() { return new ByteWriter().u8(VERSION).u32(Float.floatToIntBits(score)).raw(payload).finish(); }

  void writeTo(ByteWriter part) { part.sized(text).u32(Float.floatToIntBits(score)).sized(payload); }

  static List<Suggestion> ofPart(byte[] part) {
    ByteReader in = new ByteReader(part);
    in.expectVersion(VERSION, "part of a dictionary");
    List<Suggestion> all = new ArrayList<>();
    while (in.remaining() > 0) {
      Suggestion next = new Suggestion(in.sized(), Float.intBitsToFloat(in.u32()), in.sized());
      if (!isStorable(next.text) || Float.isNaN(next.score) || all.size() == PartBuilder.ELEMENTS_MAX)
        throw new MalformedBytes("not a part of a dictionary");
      all.add(next);
    }
    return all;
  }

  /** Collects entries as {@code version u8 = 1 | entry*}. */
  static final class PartWriter {
    private final ByteWriter out = new ByteWriter().u8(VERSION);
    private int entries;

    boolean isFull() { return entries == PartBuilder.ELEMENTS_MAX || out.length() >= PartBuilder.BYTES_MAX; }

    void add(Suggestion entry) {
      entry.writeTo(out);
      entries++;
    }

    byte[] finish() { return out.finish(); }
  }
}
