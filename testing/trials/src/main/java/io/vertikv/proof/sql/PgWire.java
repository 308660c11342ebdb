package io.vertikv.proof.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.type.PgType;
import io.vertx.core.buffer.Buffer;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;

/** A client of PostgreSQL's protocol that, unlike a driver, changes neither statements nor values. The user must need no password. */
final class PgWire implements AutoCloseable {
  private static final int PROTOCOL_3 = 3 << 16;
  private static final int FIRST_OID_OF_USERS = 16_384;
  private static final int TIMEOUT_MILLIS = 60_000;

  /** @param lines of each statement that has succeeded: its columns, rows and tag @param state the SQLSTATE, or null */
  record Response(List<String> lines, String state, String message) {}

  record Message(char kind, ByteBuffer body) {}

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;

  PgWire(URI url) throws IOException {
    socket = new Socket(url.getHost(), url.getPort());
    try {
      socket.setSoTimeout(TIMEOUT_MILLIS);
      socket.setTcpNoDelay(true);
      in = new DataInputStream(new BufferedInputStream(socket.getInputStream()));
      out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
      write(Buffer.buffer().appendInt(PROTOCOL_3)
          .appendString("user\0" + url.getUserInfo() + "\0database\0" + url.getPath().substring(1) + "\0\0"));
      expectSuccess("the login");
    } catch (IOException | RuntimeException failure) {
      socket.close();
      throw failure;
    }
  }

  void run(String sql) throws IOException {
    send('Q', sql + "\0");
    expectSuccess(sql);
  }

  /** Sends one query, and keeps the order of its first statement's rows. */
  Response ask(String sql) throws IOException {
    send('Q', sql + "\0");
    out.flush();
    return read(BitSet.valueOf(new long[]{1}));
  }

  /** Does not wait, so that two servers can work at once. */
  void begin(DiffCase test) throws IOException {
    send('Q', "begin\0");
    if (test.parameters().isEmpty()) send('Q', test.sql() + "\0");
    else {
      send('P', "\0" + test.sql() + "\0\0\0");
      Buffer bind = Buffer.buffer().appendInt(0).appendShort((short) test.parameters().size());
      for (String each : test.parameters())
        bind.appendInt(each == null ? -1 : each.getBytes(UTF_8).length).appendString(each == null ? "" : each);
      out.write('B');
      write(bind.appendShort((short) 0));
      send('D', "P\0");
      send('E', "\0\0\0\0\0");
      send('S', "");
    }
    send('Q', "rollback\0");
    out.flush();
  }

  Response finish(DiffCase test) throws IOException {
    expectSuccess("BEGIN");
    Response response = read(test.ordered());
    expectSuccess("ROLLBACK");
    return response;
  }

  private void send(char kind, String body) throws IOException { send(kind, Buffer.buffer(body)); }

  /** The message leaves with the next {@link #receive}. */
  void send(char kind, Buffer body) throws IOException {
    out.write(kind);
    write(body);
  }

  Message receive() throws IOException {
    out.flush();
    return new Message((char) in.readByte(), ByteBuffer.wrap(in.readNBytes(in.readInt() - Integer.BYTES)));
  }

  private void write(Buffer body) throws IOException {
    out.writeInt(Integer.BYTES + body.length());
    out.write(body.getBytes());
  }

  private void expectSuccess(String what) throws IOException {
    out.flush();
    Response response = read(new BitSet());
    if (response.state != null)
      throw new IOException("port " + socket.getPort() + " answers \"" + response.message + "\" to " + what);
  }

  private Response read(BitSet ordered) throws IOException {
    List<String> lines = new ArrayList<>();
    List<String> rows = new ArrayList<>();
    int completeLines = 0;
    Map<Character, String> error = new HashMap<>();
    for (int statement = 0;;) {
      Message message = receive();
      char kind = message.kind;
      ByteBuffer body = message.body;
      switch (kind) {
        case 'R' -> {
          if (body.getInt() != 0) throw new IOException("port " + socket.getPort() + " asks for a password");
        }
        case 'T' -> lines.add(fields(body, PgWire::column));
        case 'D' -> rows.add(fields(body, PgWire::value));
        case 'C' -> {
          if (!ordered.get(statement++)) rows.sort(null);
          lines.addAll(rows);
          rows.clear();
          lines.add(string(body));
          completeLines = lines.size();
        }
        case 'E' -> {
          for (byte code = body.get(); code != 0; code = body.get()) error.put((char) code, string(body));
        }
        default -> {}
      }
      if (kind == 'Z' || "FATAL".equals(error.get('S')))
        return new Response(lines.subList(0, completeLines), error.get('C'), error.get('M'));
    }
  }

  static String fields(ByteBuffer body, Function<ByteBuffer, String> field) {
    StringJoiner line = new StringJoiner(" ");
    for (int left = body.getShort(); left > 0; left--) line.add(field.apply(body));
    return line.toString();
  }

  /** Its name and the OID of its type. Each server numbers its enum types and the types of its tables' rows itself, so they all count as record. */
  private static String column(ByteBuffer body) {
    String name = string(body);
    int type = body.position(body.position() + Integer.BYTES + Short.BYTES).getInt();
    body.position(body.position() + Long.BYTES);
    return name + ":" + (type >= FIRST_OID_OF_USERS ? PgType.RECORD.oid() : type);
  }

  static String value(ByteBuffer body) {
    int length = body.getInt();
    if (length < 0) return "null";
    byte[] bytes = new byte[length];
    body.get(bytes);
    return DiffGrammar.quoted(new String(bytes, UTF_8));
  }

  static String string(ByteBuffer body) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (byte next = body.get(); next != 0; next = body.get()) bytes.write(next);
    return bytes.toString(UTF_8);
  }

  @Override
  public void close() throws IOException { socket.close(); }
}
