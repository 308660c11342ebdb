package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.notify.Notification;
import io.vertikv.sql.store.Waits;
import io.vertikv.sql.type.BinaryForm;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.ResultColumn;
import io.vertikv.sql.type.SqlValues;
import io.vertikv.sql.type.TextForm;
import io.vertikv.sql.type.TextStyle;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.function.Consumer;

/** Writes messages to a client. Its thread waits while the client does not read. */
final class MessageOutbox {
  private static final int FLUSH_BYTES = 64 << 10;
  private static final int HEADER_BYTES = 1 + Integer.BYTES;
  private static final int ROW_BYTES_MAX = 64 << 20;
  private static final int ERROR_LENGTH_MAX = 4_096;

  private final NetSocket socket;
  private final Waits waits;
  private final ConnectionMemory memory;
  private final MemoryLease unsent;
  /** How much of the buffer the socket has taken. */
  private int sent;
  private long flushedBytes;
  private Buffer out = Buffer.buffer();
  private Future<Void> written = Future.succeededFuture();

  MessageOutbox(NetSocket socket, Waits waits, ConnectionMemory memory) {
    this.memory = memory;
    unsent = memory.newLease();
    this.socket = socket;
    this.waits = waits;
  }

  void send(char type) { send(type, _ -> {}); }

  /** If the body fails, nothing of the message is sent. */
  void send(char type, Consumer<Buffer> body) {
    int start = out.length();
    try {
      body.accept(out.appendByte((byte) type).appendInt(0));
    } catch (RuntimeException | StackOverflowError failure) {
      out = out.getBuffer(0, start);
      throw failure;
    }
    out.setInt(start + 1, out.length() - start - 1);
    memory.endScratch();
    if (out.length() >= FLUSH_BYTES) flush();
  }

  static Buffer string(Buffer out, String text) { return out.appendString(text).appendByte((byte) 0); }

  /** Since the start of the connection. */
  long flushedBytes() { return flushedBytes; }

  /** A position for {@link #takeBack}. The acknowledgements of Parse and Bind fit behind it without a flush. */
  long mark() {
    if (out.length() + 2 * HEADER_BYTES >= FLUSH_BYTES) flush();
    return flushedBytes + out.length();
  }

  /** Drops the messages after the mark, unless they are on their way to the client. */
  void takeBack(long mark) {
    if (mark >= flushedBytes + sent) out = out.getBuffer(0, (int) (mark - flushedBytes));
  }

  void flush() {
    if (out.length() == 0) return;
    // The socket copies what it is given into direct memory, of which the node has little.
    while (sent < out.length()) {
      waits.await(written);
      int end = Math.min(out.length(), sent + 2 * FLUSH_BYTES);
      written = socket.write(end - sent == out.length() ? out : out.getBuffer(sent, end));
      sent = end;
    }
    flushedBytes += sent;
    out = Buffer.buffer();
    sent = 0;
    unsent.close();
  }

  /** Before the value is added to a message. The buffer is copied when it grows, and the value when it is encoded. */
  void makeRoom(Object value) {
    long bytes = SqlValues.bytes(value) * (value instanceof byte[] ? 2 : 1);
    if (bytes + out.length() < 2 * FLUSH_BYTES) return;
    if (out.length() > ROW_BYTES_MAX + FLUSH_BYTES)
      throw SqlState.PROGRAM_LIMIT_EXCEEDED.error("a row of the result is longer than " + ROW_BYTES_MAX + " bytes");
    unsent.resize(out.length() + bytes);
    RunningWork.scratch(out.length() + 2 * bytes);
  }

  /** Sends the reason after all else, unless that is long, without waiting for the client. Any thread, once no other writes. */
  Future<Void> last(SqlError reason) {
    if (out.length() - sent > 2 * FLUSH_BYTES) return Future.succeededFuture();
    return socket.write(out.getBuffer(sent, out.length()).appendBuffer(report('E', "FATAL", reason)));
  }

  void error(SqlError error) { out.appendBuffer(report('E', "ERROR", error)); }

  void notice(String severity, SqlError notice) {
    out.appendBuffer(report('N', severity, notice));
    if (out.length() >= FLUSH_BYTES) flush();
  }

  /** What follows the first line of the message is its detail. */
  private static Buffer report(char type, String severity, SqlError error) {
    String text = error.getMessage().replace('\0', ' ');
    String[] parts = text.substring(0, Math.min(text.length(), ERROR_LENGTH_MAX)).split("\n", 2);
    Buffer body = Buffer.buffer();
    for (String field : List.of("S" + severity, "V" + severity, "C" + error.state().code(), "M" + parts[0]))
      string(body, field);
    if (parts.length > 1) string(body, "D" + parts[1]);
    error.fields().forEach((code, value) -> string(body, code + value));
    // pgjdbc prepares a statement anew only if the error names this routine of PostgreSQL.
    if (text.equals(SqlError.RESULT_TYPE_CHANGED)) string(body, "RRevalidateCachedQuery");
    return Buffer.buffer().appendByte((byte) type).appendInt(Integer.BYTES + body.length() + 1).appendBuffer(body)
        .appendByte((byte) 0);
  }

  /** @param columns null: there are no rows */
  void rowDescription(List<ResultColumn> columns, Formats formats) {
    if (columns == null) {
      send('n');
      return;
    }
    formats.requireFor(columns.size());
    send('T', body -> {
      body.appendShort((short) columns.size());
      for (int i = 0; i < columns.size(); i++) {
        ColumnType type = columns.get(i).type();
        ResultColumn.Origin origin = columns.get(i).origin();
        string(body, columns.get(i).name()).appendInt((int) origin.relation()).appendShort((short) origin.number())
            .appendInt(type.oid()).appendShort((short) type.length())
            .appendInt(Math.max(-1, type.modifier())).appendShort((short) (formats.isBinary(i) ? 1 : 0));
      }
    });
  }

  void row(Object[] row, List<ResultColumn> columns, Formats formats, TextStyle style) {
    send('D', body -> appendRow(body, row, columns, formats, style));
  }

  /** DataRow and the binary format of COPY have the same form of a row. */
  void appendRow(Buffer body, Object[] row, List<ResultColumn> columns, Formats formats, TextStyle style) {
    body.appendShort((short) row.length);
    for (int i = 0; i < row.length; i++) {
      int start = body.appendInt(-1).length();
      if (row[i] == null) continue;
      makeRoom(row[i]);
      if (formats.isBinary(i)) BinaryForm.write(columns.get(i).type(), row[i], body);
      else body.appendString(TextForm.write(columns.get(i).type(), row[i], style));
      body.setInt(start - Integer.BYTES, body.length() - start);
    }
  }

  void notification(int processId, Notification notification) {
    send('A', body -> string(string(body.appendInt(processId), notification.channel()), notification.payload()));
  }

  /** @param tag null for an empty query */
  void complete(String tag) {
    if (tag == null) send('I');
    else send('C', body -> string(body, tag));
  }
}
