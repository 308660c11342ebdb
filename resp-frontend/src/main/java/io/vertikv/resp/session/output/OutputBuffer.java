package io.vertikv.resp.session.output;

import io.netty.buffer.ByteBuf;
import io.vertikv.resp.protocol.LongReply;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.pubsub.Message;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.session.Connection;
import io.vertikv.resp.session.Session;

/**
 * A session's replies as bytes on their way to the socket: encoded as they come, sent once a turn. When the client does not take
 * them, {@link #hasRoom} says so, and those that are behind wait as values.
 */
public final class OutputBuffer {
  /** Replies of one turn leave in parts of about this size: a buffer that grows further is copied again and again. */
  private static final int PART_BYTES = 64 << 10;
  /** Of a long reply, before the others of the loop have their turn: short items take a millisecond a part. */
  private static final int PARTS_AT_ONCE = 4;

  private final Session session;
  private final Connection connection;
  private final long unsentHigh;
  private ByteBuf out;
  private boolean inTurn;
  private boolean muted;
  private boolean full;
  /** Sent since the last flush: TLS counts them later. */
  private long unflushed;
  /** A long reply of which the client has not taken enough yet for the rest; null: none. */
  private LongReply unfinished;
  /** Messages that came meanwhile and do not wait for anything else; null: none. */
  private ByteBuf behind;
  private long sentBytes;
  private long takenBytes;
  private long lookedNanos;
  /** Of long replies that were written, what the client has not taken, as last looked at. */
  private long owed;

  public OutputBuffer(Session session, Connection connection, long unsentHigh) {
    this.session = session;
    this.connection = connection;
    this.unsentHigh = unsentHigh;
  }

  /** Not while one {@link #isUnfinished}. */
  void write(RespReply reply, int version) {
    if (muted) return;
    if (out == null) {
      out = connection.buffer();
      toSend();
    }
    RespEncoder.write(reply, version, out);
    if (out.readableBytes() >= PART_BYTES) sendPart();
  }

  /** One whose end may have to wait until the client takes more; not while another one {@link #isUnfinished}. */
  void writeLong(RespReply reply, int version) {
    if (muted) return;
    unfinished = new LongReply(reply, version);
    toSend();
    goOn();
  }

  boolean isUnfinished() { return unfinished != null; }

  private void goOn() {
    for (int parts = 0; parts < PARTS_AT_ONCE && unfinished != null && !full; parts++) {
      if (out == null) out = connection.buffer();
      if (unfinished.writeTo(out, PART_BYTES)) unfinished = null;
      if (out.readableBytes() >= PART_BYTES) sendPart();
    }
    if (unfinished != null || behind == null) return;
    if (out != null) sendPart();
    out = behind;
    behind = null;
    sendPart();
  }

  /** A long one is not copied: all who hear it send from the same memory. */
  void write(Message message, int version) {
    if (muted) return;
    if (unfinished != null) {
      if (behind == null) behind = connection.buffer();
      message.writeHead(version, behind);
      behind.writeBytes(message.body(), message.body().readerIndex(), message.body().readableBytes());
      return;
    }
    if (out == null) {
      out = connection.buffer();
      toSend();
    }
    message.writeHead(version, out);
    ByteBuf body = message.body();
    if (body.readableBytes() < PART_BYTES / 2) {
      out.writeBytes(body, body.readerIndex(), body.readableBytes());
    } else {
      sendPart();
      out = body.retainedSlice();
      sendPart();
    }
    if (out != null && out.readableBytes() >= PART_BYTES) sendPart();
  }

  private void sendPart() {
    int bytes = out.readableBytes();
    session.client().sent(bytes);
    session.frontLoop().statistics().written(bytes);
    connection.send(out);
    out = null;
    unflushed += bytes;
    sentBytes += bytes;
    full = Math.max(unflushed, connection.unsentBytes()) > unsentHigh;
  }

  /** A long reply was written. */
  void owes(long replyBytes) {
    if (muted) {
      session.taken(replyBytes);
      return;
    }
    if (owed == 0 && replyBytes != 0) lookAgain(session.loop().nanoTime());
    owed += replyBytes;
  }

  /** Asked now and then: whether the client owes it to others to take a long reply, and has taken nothing for so long. */
  boolean isStuck(long nanosMax, long nowNanos) {
    if (owed == 0) return false;
    if (sentBytes - connection.unsentBytes() != takenBytes) lookAgain(nowNanos);
    return nowNanos - lookedNanos > nanosMax;
  }

  private void lookAgain(long nowNanos) {
    takenBytes = sentBytes - connection.unsentBytes();
    lookedNanos = nowNanos;
  }

  /** Nobody says when the client takes the last of it, so that does not count. */
  private void settle() {
    long unsent = unsentBytes();
    long left = unfinished != null ? owed : unsent > unsentHigh ? Math.min(owed, unsent) : 0;
    long taken = owed - left;
    owed = left;
    session.taken(taken);
  }

  /** False: the client has to take what was sent before it gets more. */
  boolean hasRoom() {
    return !full && unfinished == null;
  }

  /** The client has taken something. */
  void taken() {
    full = !muted && connection.unsentBytes() > unsentHigh;
    if (!full && unfinished != null) toSend();
    if (owed != 0) settle();
  }

  /** The session takes part in the end of this turn. */
  void toSend() {
    if (inTurn) return;
    inTurn = true;
    session.frontLoop().turn().replying(session);
  }

  /** The end of the turn. */
  void flush() {
    inTurn = false;
    if (muted) return;
    if (unfinished != null) goOn();
    if (out != null) sendPart();
    connection.flush();
    unflushed = 0;
    if (full || owed != 0 || unfinished != null) taken();
  }

  /** Encoded and not yet taken by the kernel. */
  long unsentBytes() {
    return muted ? 0 : connection.unsentBytes() + bytesOf(out) + bytesOf(behind);
  }

  private static int bytesOf(ByteBuf buffer) { return buffer == null ? 0 : buffer.readableBytes(); }

  /** What has not left and what comes from here on is dropped. */
  void mute() {
    muted = true;
    full = false;
    if (out != null) out.release();
    out = null;
    if (behind != null) behind.release();
    behind = null;
    unfinished = null;
    if (owed != 0) settle();
  }
}
