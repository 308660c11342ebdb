package io.vertikv.search.text;

import io.vertikv.store.bytes.ByteWriter;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.function.IntFunction;

/** Characters in text that is meant to be UTF-8, but may be any bytes. */
public final class Letters {
  /** A byte that is no part of a character counts as this plus its value, which is no code point. */
  private static final int STRAY = Character.MAX_CODE_POINT + 1;

  private static final int CAPITAL_DOTTED_I = 0x130;
  private static final int SMALL_DOTLESS_I = 0x131;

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
      if (text[at] < 0) return converted(text, from, to, Letters::lower);
      lower[at - from] = text[at] >= 'A' && text[at] <= 'Z' ? (byte) (text[at] + 'a' - 'A') : text[at];
    }
    return lower;
  }

  public static byte[] lower(byte[] text) { return lower(text, 0, text.length); }

  /** Unicode's full mapping, which is longer for this one letter. */
  private static String lower(int letter) {
    return letter == CAPITAL_DOTTED_I ? "i\u0307" : Character.toString(Character.toLowerCase(letter));
  }

  /** A copy with Unicode's full case folding, by which Redis sorts and groups: ß becomes ss. */
  public static byte[] folded(byte[] text) {
    for (byte each : text) if (each < 0) return converted(text, 0, text.length, Letters::folded);
    return lower(text);
  }

  /** Java has no folding. The way through upper case gives the same, but for these two exceptions of the standard. */
  private static String folded(int letter) {
    if (letter == SMALL_DOTLESS_I) return Character.toString(letter);
    String upper = lower(letter).toUpperCase(Locale.ROOT);
    return Character.UnicodeScript.of(letter) == Character.UnicodeScript.CHEROKEE
        ? upper
        : upper.toLowerCase(Locale.ROOT);
  }

  private static byte[] converted(byte[] text, int from, int to, IntFunction<String> conversion) {
    ByteWriter out = new ByteWriter(to - from);
    for (int at = from; at < to;) {
      int length = lengthAt(text, at, to);
      int letter = at(text, at, length);
      if (text[at] >= 0) out.u8(Character.toLowerCase(letter));
      else if (hasCase(letter, length)) out.raw(conversion.apply(letter).getBytes(StandardCharsets.UTF_8));
      else out.raw(text, at, length);
      at += length;
    }
    return out.toByteArray();
  }

  /** Bytes that only look like a character, such as too long a form of one, stay as they are. */
  private static boolean hasCase(int letter, int length) {
    return length == (letter < 0x800 ? 2 : letter < 0x10000 ? 3 : 4)
        && (Character.isLowerCase(letter) || Character.isUpperCase(letter) || Character.isTitleCase(letter));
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
