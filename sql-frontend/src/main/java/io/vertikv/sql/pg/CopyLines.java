package io.vertikv.sql.pg;

import io.vertikv.sql.text.Backslashes;
import io.vertikv.sql.text.CopyFormat;

/** Writes the fields in the lines of COPY TO. */
public final class CopyLines {
  private CopyLines() {}

  /** @param field null for NULL @param forcesQuotes in CSV @param isAlone the line has no other field */
  public static String field(String field, CopyFormat format, boolean forcesQuotes, boolean isAlone) {
    if (field == null) return format.nullText();
    if (!format.isCsv()) return Backslashes.escape(field, format.delimiter());
    // A reader would take this line for the end of the data.
    return csv(field, format, forcesQuotes || (isAlone && field.equals("\\.")));
  }

  private static String csv(String field, CopyFormat format, boolean forcesQuotes) {
    boolean plain = !forcesQuotes && !field.equals(format.nullText()) && field.chars()
        .noneMatch(next -> next == format.delimiter() || next == format.quote() || next == '\n' || next == '\r');
    if (plain) return field;
    StringBuilder quoted = new StringBuilder().append(format.quote());
    for (char next : field.toCharArray()) {
      if (next == format.quote() || next == format.escape()) quoted.append(format.escape());
      quoted.append(next);
    }
    return quoted.append(format.quote()).toString();
  }
}
