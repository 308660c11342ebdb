package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/** Cuts the bytes of a client into messages, however the network has split them. For one thread, except {@link #loggedIn}. */
public final class MessageCutter {
  static final int MESSAGE_BYTES_MAX = 16 << 20;
  /** Until the client has logged in. */
  private static final int FIRST_BYTES_MAX = 10_000;
  private static final String TYPES = "QPBDECSHXdcfpF";

  private final IntConsumer reserve;
  private final Predicate<PgMessage> opens;
  private final Consumer<PgMessage> arrived;
  private final ByteBuffer header = ByteBuffer.allocate(1 + Integer.BYTES).put((byte) PgMessage.STARTUP);
  /** Null while a header is read. */
  private ByteBuffer body;
  private boolean started;
  private volatile int bytesMax = FIRST_BYTES_MAX;

  /**
   * @param reserve is told the size of each message before it is allocated; it may throw
   * @param opens is given the messages that have no type; true: that was the last of them
   * @param arrived is given the later messages
   */
  public MessageCutter(IntConsumer reserve, Predicate<PgMessage> opens, Consumer<PgMessage> arrived) {
    this.reserve = reserve;
    this.opens = opens;
    this.arrived = arrived;
  }

  /** Allows large messages. Any thread. */
  public void loggedIn() { bytesMax = MESSAGE_BYTES_MAX; }

  /**
   * Takes bytes from a position on, at most to the end of one message, and returns the next position.
   *
   * @throws SqlError if the bytes are no messages; the rest of the stream is then of no use
   */
  public int take(Buffer bytes, int at) {
    ByteBuffer target = body == null ? header : body;
    int count = Math.min(target.remaining(), bytes.length() - at);
    bytes.getBytes(at, at + count, target.array(), target.arrayOffset() + target.position());
    target.position(target.position() + count);
    if (body == null && !header.hasRemaining())
      body = ByteBuffer.allocate(admit((char) header.get(0), header.getInt(1)));
    if (body != null && !body.hasRemaining()) complete(at + count == bytes.length());
    return at + count;
  }

  private int admit(char type, int length) {
    if (started && TYPES.indexOf(type) < 0) throw PgMessage.violation("invalid frontend message type " + (type & 0xFF));
    int size = length - Integer.BYTES;
    if (length < Integer.BYTES) throw PgMessage.violation("invalid message length");
    if (size > bytesMax) throw PgMessage.violation("a message of " + size + " bytes is longer than " + bytesMax);
    reserve.accept(size);
    return size;
  }

  private void complete(boolean isLast) {
    PgMessage message = new PgMessage((char) header.get(0), body.array());
    body = null;
    if (started) arrived.accept(message);
    // What follows a request for TLS unencrypted could be anybody's.
    else if (!isLast && message.size() == Integer.BYTES)
      throw PgMessage.violation("received unencrypted data after SSL request");
    else started = opens.test(message);
    header.position(started ? 0 : 1);
  }
}
