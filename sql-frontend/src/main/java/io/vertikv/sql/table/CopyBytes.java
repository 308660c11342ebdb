package io.vertikv.sql.table;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.RunningWork;
import java.util.Arrays;
import java.util.function.Supplier;

/** The data of COPY FROM as one stream. A client may cut it into messages anywhere. */
final class CopyBytes {
  /** Of a line, or of the fields of a binary row together. */
  static final int ROW_BYTES_MAX = 16 << 20;
  /** Of a row while it is read: its bytes, its text, its fields and their values. */
  static final long ROW_COPIES = 5;

  private final Supplier<byte[]> pieces;
  /** Null after the last. */
  private byte[] piece = {};
  private int at;

  /** @param pieces gives the messages, and then null */
  CopyBytes(Supplier<byte[]> pieces) { this.pieces = pieces; }

  /** The next byte; -1 at the end. */
  int peek() {
    while (piece != null && at == piece.length) {
      piece = pieces.get();
      at = 0;
    }
    return piece == null ? -1 : piece[at] & 0xFF;
  }

  /** As {@link #peek}, and passes the byte. */
  int next() {
    int next = peek();
    if (next >= 0) at++;
    return next;
  }

  /**
   * Passes a line of the text format and its LF, and returns the line. Null, and nothing is passed, unless the line lies in one message
   * and has no backslash and no CR.
   */
  byte[] nextPlainLine() {
    if (peek() < 0) return null;
    int end = at;
    while (end < piece.length && piece[end] != '\n' && piece[end] != '\r' && piece[end] != '\\') end++;
    if (end == piece.length || piece[end] != '\n') return null;
    RunningWork.scratch(ROW_COPIES * (end - at));
    byte[] line = Arrays.copyOfRange(piece, at, end);
    at = end + 1;
    return line;
  }

  /** Null if the data ends before so many bytes. */
  byte[] next(int length) {
    byte[] bytes = new byte[length];
    for (int filled = 0, count; filled < length; filled += count, at += count) {
      if (peek() < 0) return null;
      count = Math.min(length - filled, piece.length - at);
      System.arraycopy(piece, at, bytes, filled, count);
    }
    return bytes;
  }

  /** Passes so many bytes; false if the data ends before. */
  boolean skip(long length) {
    long left = length;
    while (left > 0 && peek() >= 0) {
      int count = (int) Math.min(left, piece.length - at);
      at += count;
      left -= count;
    }
    return left == 0;
  }

  static SqlError malformed(String message) { return SqlState.BAD_COPY_FILE_FORMAT.error(message); }
}
