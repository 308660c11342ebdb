package io.vertikv.store.bytes;

import java.util.HexFormat;

/**
 * Escapes the characters that would start a new line or steer a terminal. Writers of logs, reports and labels apply it to all their text, since
 * any part may come from a client. The escapes are those of JSON, so encoded JSON stays valid, and a second pass changes nothing.
 */
public final class Printable {
  private Printable() {}

  /** The text as one line; the same instance if nothing needs an escape. */
  public static String line(String text) {
    return escaped(text, "");
  }

  /** The same, but line feeds and tabs stay. */
  public static String lines(String text) {
    return escaped(text, "\n\t");
  }

  private static String escaped(String text, String kept) {
    StringBuilder out = null;
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (isControl(each) && kept.indexOf(each) < 0) {
        if (out == null) out = new StringBuilder().append(text, 0, i);
        out.append(escape(each));
      } else if (out != null) {
        out.append(each);
      }
    }
    return out == null ? text : out.toString();
  }

  /** Beside C0 and C1: Unicode's line and paragraph separators, and its overrides of the writing direction. */
  private static boolean isControl(char each) {
    return Character.isISOControl(each) || each >= 0x2028 && each <= 0x202e || each >= 0x2066 && each <= 0x2069;
  }

  private static String escape(char control) {
    return switch (control) {
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      default -> "\\u" + HexFormat.of().toHexDigits(control);
    };
  }
}
