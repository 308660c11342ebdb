package io.vertikv.resp.protocol;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A number of bytes with a unit, in a directive or in a rule of a user. */
public final class MemoryValue {
  private static final Pattern SIZE = Pattern.compile("(\\d{1,18})([kmg]?)(b?)", Pattern.CASE_INSENSITIVE);
  private static final List<String> UNITS = List.of("", "k", "m", "g");

  private MemoryValue() {}

  /** As Redis reads memory sizes: k is 1000, kb is 1024. Negative: it is none. */
  public static long bytes(String text) {
    Matcher parts = SIZE.matcher(text);
    if (!parts.matches()) return -1;
    long unit = parts.group(3).isEmpty() ? 1000 : 1024;
    long bytes = Long.parseLong(parts.group(1));
    for (int i = UNITS.indexOf(parts.group(2).toLowerCase(Locale.ROOT)); i > 0; i--)
      bytes = bytes > Long.MAX_VALUE / unit ? Long.MAX_VALUE : bytes * unit;
    return bytes;
  }
}
