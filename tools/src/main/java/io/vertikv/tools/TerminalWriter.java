package io.vertikv.tools;

import io.vertikv.store.bytes.Printable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;

/** Commands print names of keys and errors of servers. This keeps such text from steering the operator's terminal. */
final class TerminalWriter extends Writer {
  private final Writer out;

  private TerminalWriter(Writer out) { this.out = out; }

  /** Flushed after each line. */
  static PrintWriter around(Writer out) {
    return new PrintWriter(new TerminalWriter(out), true);
  }

  @Override
  public void write(char[] text, int offset, int length) throws IOException {
    out.write(Printable.lines(new String(text, offset, length)));
  }

  @Override
  public void flush() throws IOException { out.flush(); }

  @Override
  public void close() throws IOException { out.close(); }
}
