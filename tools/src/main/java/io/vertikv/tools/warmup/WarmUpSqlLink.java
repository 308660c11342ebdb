package io.vertikv.tools.warmup;

import io.vertikv.server.node.OpenPort;
import io.vertx.core.buffer.Buffer;
import java.util.function.IntFunction;
import java.util.Map;
import java.util.HashMap;
import java.nio.charset.StandardCharsets;
import java.net.Socket;
import java.io.IOException;
import java.io.DataOutputStream;
import java.io.DataInputStream;
import java.io.Closeable;
import java.io.BufferedOutputStream;
import java.io.BufferedInputStream;

/** As much of PostgreSQL's protocol as the training needs, in the messages that libpq sends. Blocks; for one thread. */
final class WarmUpSqlLink implements Closeable {
  private static final int PROTOCOL_3 = 3 << 16;
  private static final int TIMEOUT_MILLIS = 30_000;

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;
  /** The names of the prepared statements, by their texts. */
  private final Map<String, String> names = new HashMap<>();

  /** Logs in as the user {@code default}, who must have no password. */
  WarmUpSqlLink(OpenPort port) throws IOException {
    socket = new Socket(port.host(), port.port());
    try {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      write(Buffer.buffer().appendInt(PROTOCOL_3).appendString("user\0default\0database\0vertikv\0\0"));
      await('Z');
    } catch (IOException failed) {
      socket.close();
      throw failed;
    }
  }

  void run(String sql) throws IOException {
    send('Q', Buffer.buffer(sql + "\0"));
    await('Z');
  }

  /** Prepares the statement at its first use. */
  void runPrepared(String sql, int... parameters) throws IOException {
    if (!names.containsKey(sql)) {
      names.put(sql, "s" + names.size() + "\0");
      send('P', Buffer.buffer(names.get(sql) + sql + "\0").appendShort((short) 0));
      sync();
    }
    Buffer bind = Buffer.buffer("\0" + names.get(sql)).appendShort((short) 0).appendShort((short) parameters.length);
    for (int parameter : parameters) {
      String text = Integer.toString(parameter);
      bind.appendInt(text.length()).appendString(text);
    }
    send('B', bind.appendShort((short) 1).appendShort((short) 0));
    send('D', Buffer.buffer("P\0"));
    send('E', Buffer.buffer("\0").appendInt(0));
    sync();
  }

  /** @param line gives the line of each row, from 1 */
  void copy(String table, int rows, IntFunction<String> line) throws IOException {
    send('Q', Buffer.buffer("copy " + table + " from stdin\0"));
    await('G');
    for (int row = 1; row <= rows; row++) send('d', Buffer.buffer(line.apply(row) + "\n"));
    send('c', Buffer.buffer());
    await('Z');
  }

  private void sync() throws IOException {
    send('S', Buffer.buffer());
    await('Z');
  }

  private void send(char kind, Buffer body) throws IOException {
    out.write(kind);
    write(body);
  }

  private void write(Buffer body) throws IOException {
    out.writeInt(Integer.BYTES + body.length());
    out.write(body.getBytes());
  }

  /** @throws IOException also for an error of the server */
  private void await(char wanted) throws IOException {
    out.flush();
    for (int kind = 0; kind != wanted;) {
      kind = in.readByte();
      byte[] body = in.readNBytes(in.readInt() - Integer.BYTES);
      if (kind == 'E') throw new IOException(new String(body, StandardCharsets.UTF_8).replace('\0', ' '));
    }
  }

  @Override
  public void close() throws IOException { socket.close(); }
}
