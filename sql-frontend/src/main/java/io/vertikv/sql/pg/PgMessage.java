package io.vertikv.sql.pg;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.TextForm;
import java.nio.ByteBuffer;
import java.util.Arrays;

/** A message of a client, read from left to right. Reading beyond its end is a violation of the protocol. */
public final class PgMessage {
  /** The first message has no type. */
  static final char STARTUP = 0;

  private final char type;
  private final ByteBuffer body;

  PgMessage(char type, byte[] body) {
    this.type = type;
    this.body = ByteBuffer.wrap(body);
  }

  static SqlError violation(String what) { return SqlState.PROTOCOL_VIOLATION.error(what); }

  public char type() { return type; }

  int size() { return body.capacity(); }

  private ByteBuffer need(int bytes) {
    if (bytes < 0 || bytes > body.remaining()) throw violation("insufficient data left in message");
    return body;
  }

  public char code() { return (char) need(1).get(); }

  public int count() { return Short.toUnsignedInt(need(Short.BYTES).getShort()); }

  public int integer() { return need(Integer.BYTES).getInt(); }

  byte[] bytes(int length) {
    need(length);
    byte[] bytes = new byte[length];
    body.get(bytes);
    return bytes;
  }

  public String string() {
    int end = body.position();
    while (end < body.limit() && body.get(end) != 0) end++;
    byte[] bytes = bytes(end - body.position());
    code();
    return TextForm.utf8(bytes);
  }

  /** Whether it is an Execute of this portal. It reads nothing. */
  boolean executes(String portal) {
    byte[] name = (portal + '\0').getBytes(UTF_8);
    return type == 'E' && size() >= name.length && Arrays.equals(body.array(), 0, name.length, name, 0, name.length);
  }

  /** Whether it is a Describe of this portal. It reads nothing. */
  boolean describes(String portal) {
    return type == 'D' && Arrays.equals(body.array(), ('P' + portal + '\0').getBytes(UTF_8));
  }

  /** Whether it is a Bind of the statement without a name. It reads nothing. */
  boolean bindsUnnamed() {
    int end = 0;
    while (end < size() && body.get(end) != 0) end++;
    return type == 'B' && end + 1 < size() && body.get(end + 1) == 0;
  }

  public void end() {
    if (body.hasRemaining()) throw violation("invalid message format");
  }
}
