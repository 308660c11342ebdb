package io.vertikv.proof.sql;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.type.PgType;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/**
 * Plays a script of protocol messages, and writes each reply on a line. An exchange is one of:
 *
 * <pre>
 * &gt; QUERY
 * &gt; QUERY &lt;&lt; DATA       the data of COPY FROM: 0x and hex digits, or text with %0A for any byte
 * &gt;&gt; MESSAGE; MESSAGE   followed by Sync: Parse NAME QUERY, Bind NAME VALUES, Describe NAME, DescribePortal, Execute; "-" is no name
 * </pre>
 *
 * Bind makes the portal without a name. The message "Open PORTAL NAME" binds a named one.
 */
final class ProtocolScript implements AutoCloseable {
  private static final int FIRST_OID_OF_USERS = 16_384;

  private final PgWire wire;
  /** Finds the names of tables, whose OIDs differ between servers. It sees only committed tables. */
  private final Connection catalog;
  private final int pieceBytes;
  private boolean copiesBinary;

  /** @param pieceBytes of each message with the data of COPY */
  ProtocolScript(URI server, Connection catalog, int pieceBytes) throws IOException {
    wire = new PgWire(server);
    this.catalog = catalog;
    this.pieceBytes = pieceBytes;
  }

  List<String> play(List<String> script) throws IOException {
    List<String> played = new ArrayList<>();
    for (String line : script) {
      if (line.startsWith("#") || line.startsWith(">")) played.add(line);
      if (line.startsWith(">")) played.addAll(exchange(line));
    }
    return played;
  }

  List<String> exchange(String line) throws IOException {
    String[] parts = line.substring(line.indexOf(' ') + 1).split(" << ?", 2);
    if (line.startsWith(">>")) {
      for (String message : parts[0].split("; ", -1)) send(message.split(" ", 3));
      wire.send('S', Buffer.buffer());
    } else wire.send('Q', Buffer.buffer(parts[0] + "\0"));
    List<String> replies = new ArrayList<>();
    for (PgWire.Message reply; (reply = wire.receive()).kind() != 'Z';) {
      if (reply.kind() != 'S' && reply.kind() != 'N') replies.add(text(reply.kind(), reply.body()));
      if (reply.kind() != 'G') continue;
      copyIn(bytes(parts[1]));
      // A server ignores a Sync that arrives during COPY.
      if (line.startsWith(">>")) wire.send('S', Buffer.buffer());
    }
    return replies;
  }

  private void send(String[] words) throws IOException {
    String name = (words.length < 2 || words[1].equals("-") ? "" : words[1]) + "\0";
    switch (words[0]) {
      case "Parse" -> wire.send('P', Buffer.buffer(name + words[2] + "\0\0\0"));
      case "Describe" -> wire.send('D', Buffer.buffer("S" + name));
      case "DescribePortal" -> wire.send('D', Buffer.buffer("P\0"));
      case "Execute" -> wire.send('E', Buffer.buffer("\0").appendInt(0));
      case "Open" -> wire.send('B', Buffer.buffer(name + words[2] + "\0").appendBytes(new byte[3 * Short.BYTES]));
      case "Bind" -> {
        List<String> values = words.length < 3 ? List.of() : List.of(words[2].split(" "));
        Buffer body = Buffer.buffer("\0" + name + "\0\0").appendShort((short) values.size());
        for (String value : values) body.appendInt(value.getBytes(UTF_8).length).appendString(value);
        wire.send('B', body.appendShort((short) 0));
      }
      default -> throw new IllegalArgumentException("no message is called " + words[0]);
    }
  }

  private static byte[] bytes(String data) {
    return data.startsWith("0x")
        ? HexFormat.of().parseHex(data.substring(2).replace(" ", ""))
        : URLDecoder.decode(data.replace("+", "%2B"), ISO_8859_1).getBytes(ISO_8859_1);
  }

  private void copyIn(byte[] data) throws IOException {
    for (int at = 0; at < data.length; at += pieceBytes)
      wire.send('d', Buffer.buffer(Arrays.copyOfRange(data, at, Math.min(data.length, at + pieceBytes))));
    wire.send('c', Buffer.buffer());
  }

  private String text(char kind, ByteBuffer body) {
    return switch (kind) {
      case '1' -> "parsed";
      case '2' -> "bound";
      case 'n' -> "no rows";
      case 't' -> "parameters " + PgWire.fields(body, each -> Integer.toString(each.getInt()));
      case 'T' -> "(" + PgWire.fields(body, this::column) + ")";
      case 'D' -> PgWire.fields(body, PgWire::value);
      case 'C' -> PgWire.string(body);
      case 'E' -> error(body);
      case 'G', 'H' -> {
        copiesBinary = body.get() == 1;
        yield (copiesBinary ? "binary" : "text") + " formats " + PgWire.fields(body, each -> "" + each.getShort());
      }
      case 'd' -> {
        byte[] data = new byte[body.remaining()];
        body.get(data);
        yield "data " + (copiesBinary ? HexFormat.of().formatHex(data) : escaped(data));
      }
      case 'c' -> "done";
      default -> "message " + kind;
    };
  }

  private static String escaped(byte[] bytes) {
    StringBuilder text = new StringBuilder();
    for (byte next : bytes) text.append(next < ' ' || next == '%' ? "%%%02X".formatted(next) : (char) next);
    return text.toString();
  }

  private String column(ByteBuffer body) {
    String name = PgWire.string(body);
    int table = body.getInt();
    int number = body.getShort();
    int type = body.getInt();
    body.position(body.position() + Long.BYTES);
    return name + ":" + (type >= FIRST_OID_OF_USERS ? PgType.RECORD.oid() : type)
        + (table == 0 && number == 0
            ? ""
            : "=" + SqlNode.ask(catalog, "select " + table + "::regclass") + "." + number);
  }

  /** Drivers look at the routine only to recognize a statement that must be prepared again. */
  private static String error(ByteBuffer body) {
    Map<Character, String> fields = new HashMap<>();
    for (byte code = body.get(); code != 0; code = body.get()) fields.put((char) code, PgWire.string(body));
    return "ERROR " + fields.get('C')
        + ("RevalidateCachedQuery".equals(fields.get('R')) ? " " + fields.get('R') + ": " + fields.get('M') : "");
  }

  @Override
  public void close() throws IOException { wire.close(); }
}
