package io.vertikv.search.text;

import io.vertikv.store.bytes.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Characters in text that is meant to be UTF-8, but may be any bytes. */
public final class Letters {
  /** A byte that is no part of a character counts as this plus its value, which is no code point. */
  private static final int STRAY = Character.MAX_CODE_POINT + 1;

  private Letters() {}

  public static boolean isSpace(int b) { return b == ' ' || b >= '\t' && b <= '\r'; }

  public static boolean isControl(int b) { return b >= 0 && b < ' ' || b == 0x7F; }

  public static boolean isDigit(int b) { return b >= '0' && b <= '9'; }

  public static boolean isPunctuation(int b) { return b > ' ' && b < 0x7F && !Character.isLetterOrDigit(b); }

  /** The bytes of the character at this offset; 1 if none begins there. */
  public static int lengthAt(byte[] text, int at, int end) {
    int first = text[at] & 0xFF;
    int length = first < 0xC2 ? 1 : first < 0xE0 ? 2 : first < 0xF0 ? 3 : first < 0xF5 ? 4 : 1;
    if (at + length > end) return 1;
    for (int i = 1; i < length; i++) if ((text[at + i] & 0xC0) != 0x80) return 1;
    return length;
  }

  /** @param length what {@link #lengthAt} says */
  public static int at(byte[] text, int at, int length) {
    if (length == 1) return text[at] >= 0 ? text[at] : STRAY + (text[at] & 0xFF);
    int letter = text[at] & 0xFF >> length + 1;
    for (int i = 1; i < length; i++) letter = letter << 6 | text[at + i] & 0x3F;
    return letter;
  }

  public static int[] of(byte[] text) {
    int[] letters = new int[text.length];
    int count = 0;
    for (int at = 0; at < text.length;) {
      int length = lengthAt(text, at, text.length);
      letters[count++] = at(text, at, length);
      at += length;
    }
    return Arrays.copyOf(letters, count);
  }

  /** A copy in lower case. Each character is converted by itself, whatever the language is. */
  public static byte[] lower(byte[] text, int from, int to) {
    byte[] lower = new byte[to - from];
    for (int at = from; at < to; at++) {
      if (text[at] < 0) return lowerBeyondAscii(text, from, to);
      lower[at - from] = text[at] >= 'A' && text[at] <= 'Z' ? (byte) (text[at] + 'a' - 'A') : text[at];
    }
    return lower;
  }

  public static byte[] lower(byte[] text) { return lower(text, 0, text.length); }

  private static byte[] lowerBeyondAscii(byte[] text, int from, int to) {
    ByteWriter out = new ByteWriter(to - from);
    for (int at = from; at < to;) {
      int length = lengthAt(text, at, to);
      int letter = at(text, at, length);
      int lower = Character.toLowerCase(letter);
      if (lower == letter) out.raw(text, at, length);
      else if (lower < 0x80) out.u8(lower);
      else out.raw(Character.toString(lower).getBytes(StandardCharsets.UTF_8));
      at += length;
    }
    return out.toByteArray();
  }

  /** Drops each backslash that precedes punctuation or white space, as in a query. */
  public static byte[] unescaped(byte[] text) {
    ByteWriter out = new ByteWriter(text.length);
    for (int at = 0; at < text.length; at++) {
      if (isEscape(text, at)) at++;
      out.u8(text[at] & 0xFF);
    }
    return out.toByteArray();
  }

  public static boolean isEscape(byte[] text, int at) {
    return text[at] == '\\' && at + 1 < text.length && (isPunctuation(text[at + 1]) || isSpace(text[at + 1]));
  }

  /** Redis reads text only up to its first NUL. */
  public static int endOf(byte[] text) {
    for (int at = 0; at < text.length; at++) if (text[at] == 0) return at;
    return text.length;
  }

  /** A client's text, fit for an error message. */
  public static String shown(byte[] text) {
    int bytesMax = 128;
    return new String(text, 0, Math.min(endOf(text), bytesMax), StandardCharsets.UTF_8).replace('\r', ' ')
        .replace('\n', ' ');
  }

  public static String shown(String text) { return shown(text.getBytes(StandardCharsets.UTF_8)); }
}
