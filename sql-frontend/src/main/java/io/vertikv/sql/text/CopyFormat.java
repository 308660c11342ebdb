package io.vertikv.sql.text;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.nio.charset.Charset;
import java.util.List;

/**
 * The options of COPY.
 *
 * @param freezes the table must be new in this transaction; the rows are stored as any others
 */
public record CopyFormat(Kind kind, Header header, char delimiter, String nullText, char quote, char escape,
    Forced forced, Charset encoding, boolean freezes) {
  public enum Kind { TEXT, CSV, BINARY }

  public enum Header { NONE, PRESENT, MATCH }

  /** The columns of FORCE_QUOTE, FORCE_NOT_NULL and FORCE_NULL. */
  public record Forced(boolean quotesAll, List<String> quoted, List<String> notNull, List<String> toNull) {}

  /** With these bytes the binary format begins. */
  public static byte[] signature() {
    return "PGCOPY\n\377\r\n\0".getBytes(ISO_8859_1);
  }

  public boolean isCsv() { return kind == Kind.CSV; }

  public boolean isBinary() { return kind == Kind.BINARY; }
}
