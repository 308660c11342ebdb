package io.vertikv.sql.table;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.text.CopyEncodings;
import io.vertikv.sql.text.CopyFormat;

/** Cuts the data of COPY FROM into lines of text or CSV. All lines must end as the first one does, with LF, CR or both. */
final class CopyLineReader {
  private static final String BYTE_ORDER_MARK = new String("\uFEFF".getBytes(UTF_8), ISO_8859_1);

  private final CopyBytes bytes;
  private final CopyFormat format;
  /** Null until the first line has ended. */
  private String lineEnd;
  private boolean ended;
  private long number;

  CopyLineReader(CopyBytes bytes, CopyFormat format) {
    this.bytes = bytes;
    this.format = format;
  }

  /** Of the line that was read last, from 1. */
  long number() { return number; }

  /** Without its end. Null after the last line. */
  String next() {
    if (ended) return null;
    number++;
    byte[] plain = !format.isCsv() && "\n".equals(lineEnd) ? bytes.nextPlainLine() : null;
    if (plain != null) return CopyEncodings.decode(plain, format.encoding());
    // Each character stands for a byte.
    StringBuilder line = new StringBuilder();
    ended = !(format.isCsv() ? readCsv(line) : readText(line));
    if (ended) bytes.skip(Long.MAX_VALUE);
    if (number == 1 && format.encoding().equals(UTF_8) && line.indexOf(BYTE_ORDER_MARK) == 0)
      line.delete(0, BYTE_ORDER_MARK.length());
    return ended && line.isEmpty()
        ? null
        : CopyEncodings.decode(line.toString().getBytes(ISO_8859_1), format.encoding());
  }

  /** False if the data has ended. In the text format, the end marker may also follow the fields of the last line. */
  private boolean readText(StringBuilder line) {
    for (int next; (next = bytes.next()) >= 0;) {
      if (isLineEnd(next)) return endLine(next);
      if (next == '\\' && bytes.peek() == '.') {
        bytes.next();
        if (!isLineEnd(bytes.peek())) throw CopyBytes.malformed("end-of-copy marker corrupt");
        endLine(bytes.next());
        return false;
      }
      // A backslash at the end of the data escapes nothing, and is dropped.
      if (next == '\\' && bytes.peek() < 0) return false;
      append(line, next);
      if (next == '\\') append(line, bytes.next());
    }
    return false;
  }

  /** False if the data has ended. In CSV, the end marker is a line of its own. */
  private boolean readCsv(StringBuilder line) {
    boolean inQuotes = false;
    boolean escaped = false;
    for (int next; (next = bytes.next()) >= 0; append(line, next)) {
      if (isLineEnd(next) && !inQuotes) {
        endLine(next);
        if (!"\\.".contentEquals(line)) return true;
        line.setLength(0);
        return false;
      }
      if (next == format.quote() && !escaped) inQuotes = !inQuotes;
      escaped = !escaped && inQuotes && next == format.escape() && next != format.quote();
    }
    return false;
  }

  private static boolean isLineEnd(int next) { return next == '\n' || next == '\r'; }

  /** Passes the rest of a line's end, and returns true. */
  private boolean endLine(int first) {
    boolean hasBoth = first == '\r' && (lineEnd == null || lineEnd.equals("\r\n")) && bytes.peek() == '\n';
    if (hasBoth) bytes.next();
    String found = hasBoth ? "\r\n" : first == '\n' ? "\n" : "\r";
    if (lineEnd == null) lineEnd = found;
    if (found.equals(lineEnd)) return true;
    String name = first == '\n' ? "newline" : "carriage return";
    String remedy = format.isCsv() ? "quoted CSV field" : first == '\n' ? "\"\\n\"" : "\"\\r\"";
    throw CopyBytes.malformed((format.isCsv() ? "unquoted " : "literal ") + name + " found in data").with('H',
        "Use " + remedy + " to represent " + name + ".");
  }

  private static void append(StringBuilder line, int next) {
    if (line.length() == CopyBytes.ROW_BYTES_MAX)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("a line is longer than " + CopyBytes.ROW_BYTES_MAX + " bytes");
    RunningWork.scratch(CopyBytes.ROW_COPIES * line.length());
    line.append((char) next);
  }
}
