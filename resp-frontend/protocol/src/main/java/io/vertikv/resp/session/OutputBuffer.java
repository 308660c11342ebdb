package io.vertikv.resp.session;

import io.netty.buffer.ByteBuf;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.protocol.LongReply;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.pubsub.Message;
import io.vertikv.resp.session.client.Connection;
import java.util.ArrayDeque;
import java.util.function.ObjLongConsumer;

/**
 * A session's replies as bytes on their way to the socket: encoded as they come, sent once a turn. When the client does not take
 * them, {@link #hasRoom} says so, and those that are behind wait as values.
 *
 * <p>How much may be unsent is the connection's <em>window</em>. It narrows while all connections of the loop together have too much unsent, so that any
 * number of clients that do not read fit into the direct memory, and no write of another client fails for want of it.
 */
final class OutputBuffer {
  /** Replies of one turn leave in parts of about this size: a buffer that grows further is copied again and again. */
  private static final int PART_BYTES = 64 << 10;
  /** Of a long reply, before the others of the loop have their turn: short items take a millisecond a part. */
  private static final int PARTS_AT_ONCE = 4;
  /** A buffer begins as large as the last one became, up to this size: each step of growth is an allocation and a copy. */
  private static final int FIRST_BYTES_MAX = 4 << 10;
  private static final int NARROW_WINDOW_BYTES = 8 << 10;

  /** A long message that was sent from shared memory. The socket counts it as unsent until all of it has left. */
  private record Shared(Message message, long startBytes) {}

  private final Session session;
  private final Connection connection;
  /** See {@link Connection#replyReceiver}. */
  private final ObjLongConsumer<RespReply> receiver;
  private final LoopLoad load;
  private final int wideWindow;
  private int window;
  /** This connection's part of the loop's unsent bytes, as last looked at. */
  private long counted;
  /** Those that the kernel may not have taken, oldest first; null: there never was one. */
  private ArrayDeque<Shared> shared;
  private long sharedBytes;
  private boolean flushingEarly;
  private ByteBuf out;
  private int lastPartBytes;
  private boolean inTurn;
  private boolean muted;
  private boolean full;
  /** Sent since the last flush: TLS counts them later. */
  private long unflushed;
  /** A long reply of which the client has not taken enough yet for the rest; null: none. */
  private LongReply unfinished;
  /** About what is left of it, so that its buffers need not grow; 0: unknown. */
  private long unfinishedBytes;
  /** Asks for the next page of a streamed reply, once {@link #unfinished} is written; null: none is streamed. */
  private Runnable nextPage;
  /** Messages that came meanwhile and do not wait for anything else; null: none. */
  private ByteBuf behind;
  private long sentBytes;
  private long takenBytes;
  private long lookedNanos;
  /** Of long replies that were written, what the client has not taken, as last looked at. */
  private long owed;

  OutputBuffer(Session session, Connection connection, int window) {
    this.session = session;
    this.connection = connection;
    this.window = window;
    receiver = connection.replyReceiver();
    wideWindow = window;
    load = session.frontLoop().load();
  }

  /** Not while one {@link #isUnfinished}. */
  void write(RespReply reply, int version) {
    if (muted) return;
    if (receiver != null) {
      handOver(reply, RespEncoder.lengthUpTo(reply, Long.MAX_VALUE));
      return;
    }
    if (out == null) {
      out = connection.buffer(Math.min(lastPartBytes, FIRST_BYTES_MAX));
      toSend();
    }
    RespEncoder.write(reply, version, out);
    if (out.readableBytes() >= partBytes()) sendPart();
  }

  /** One whose end may have to wait until the client takes more; not while another one {@link #isUnfinished}. */
  void writeLong(RespReply reply, int version, long bytes) {
    if (muted) return;
    if (receiver != null) {
      handOver(reply, bytes);
      return;
    }
    if (out != null && out.writableBytes() < bytes) sendPart();
    unfinished = new LongReply(reply, version);
    unfinishedBytes = bytes;
    toSend();
    goOn();
  }

  private void handOver(RespReply reply, long bytes) {
    countSent(Math.clamp(bytes, 0, Integer.MAX_VALUE));
    toSend();
    receiver.accept(reply, bytes);
  }

  private void countSent(int bytes) {
    session.frontLoop().statistics().written(bytes);
    if (session.login().throttle() != null) session.login().throttle().sent(bytes);
  }

  /** See {@link ReplyWriter#writePage}. */
  void writePage(LongReply page, Runnable written) {
    nextPage = written;
    unfinished = page;
    lookAgain(session.loop().nanoTime());
    toSend();
    goOn();
  }

  void endPages() {
    nextPage = null;
    toSend();
    goOn();
  }

  boolean isMuted() { return muted; }

  /** The end of a long reply waits for the client. */
  boolean isUnfinished() {
    return unfinished != null || nextPage != null;
  }

  private void finish() {
    if (unfinished != null && nextPage != null) session.loop().execute(nextPage);
    unfinished = null;
    unfinishedBytes = 0;
  }

  private void goOn() {
    for (int parts = 0; parts < PARTS_AT_ONCE && unfinished != null && !full; parts++) {
      if (out == null) out = connection.buffer(Math.clamp(unfinishedBytes, 0, partBytes()));
      if (unfinished.writeTo(out, partBytes())) finish();
      else unfinishedBytes -= out.readableBytes();
      if (out.readableBytes() >= partBytes()) sendPart();
    }
    if (isUnfinished() || behind == null) return;
    if (out != null) sendPart();
    out = behind;
    behind = null;
    sendPart();
  }

  /** A long one is not copied: all who hear it send from the same memory. */
  void write(Message message, int version) {
    if (muted) return;
    if (isUnfinished()) {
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
      // One turn may copy messages for thousands of subscribers.
      count();
    } else {
      sendPart();
      share(message);
    }
    if (out != null && out.readableBytes() >= (load.socketsAreFull() ? NARROW_WINDOW_BYTES : partBytes())) sendPart();
  }

  /** The backlog counts it once for all subscribers. */
  private void share(Message message) {
    out = message.body().retainedSlice();
    if (shared == null) shared = new ArrayDeque<>();
    shared.add(new Shared(message, sentBytes));
    sharedBytes += out.readableBytes();
    session.frontLoop().backlog().keep(message);
    sendPart();
  }

  /** Unsent bytes that are in memory for this connection alone. Lets go of the shared messages that have left. */
  long copiedBytes() {
    while (sharedBytes != 0 && (muted || connection.unsentBytes() < sentBytes - shared.element().startBytes)) {
      Message left = shared.remove().message;
      sharedBytes -= left.body().readableBytes();
      session.frontLoop().backlog().drop(left);
    }
    return Math.max(0, unsentBytes() - sharedBytes);
  }

  private void count() {
    long now = copiedBytes();
    load.unsent(now - counted);
    counted = now;
  }

  int window() { return window; }

  private int partBytes() { return window == wideWindow ? PART_BYTES : window; }

  /** Only before a send: the socket compares what is unsent with the window then. */
  private void adjustWindow() {
    int wanted = load.socketsAreFull() ? Math.min(NARROW_WINDOW_BYTES, wideWindow) : wideWindow;
    if (wanted == window) return;
    window = wanted;
    connection.window(wanted);
  }

  /**
   * For a message that finds the window full of this turn's own: a client that reads makes room at once, and need not wait for the end of the turn with
   * a queue of its own.
   *
   * @return whether there is room now
   */
  boolean flushEarly() {
    if (unflushed == 0 || isUnfinished() || muted) return false;
    flushingEarly = true;
    try {
      connection.flush();
    } finally {
      flushingEarly = false;
    }
    unflushed = 0;
    full = !muted && connection.unsentBytes() > window;
    count();
    return !full;
  }

  /** A message is being delivered: what the socket says meanwhile must not start the client's next command. The end of the turn does. */
  boolean isFlushingEarly() {
    return flushingEarly;
  }

  private void sendPart() {
    adjustWindow();
    int bytes = out.readableBytes();
    lastPartBytes = bytes;
    countSent(bytes);
    // The connection owns it from here on, and may mute this buffer within the call.
    ByteBuf part = out;
    out = null;
    connection.send(part);
    unflushed += bytes;
    sentBytes += bytes;
    full = Math.max(unflushed, connection.unsentBytes()) > window;
    count();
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

  /** Asked now and then: whether the client holds a long reply or more than a narrow window, and has taken nothing for so long. */
  boolean isStuck(long nanosMax, long nowNanos) {
    count();
    boolean holdsReply = owed != 0 || unfinished != null;
    if (!holdsReply && (counted <= 2 * NARROW_WINDOW_BYTES || !load.socketsAreFull())) return false;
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
    long left = unfinished != null ? owed : unsent > window ? Math.min(owed, unsent) : 0;
    long taken = owed - left;
    owed = left;
    session.taken(taken);
  }

  /** False: the client has to take what was sent before it gets more. */
  boolean hasRoom() {
    return !full && !isUnfinished();
  }

  /** The client has taken something. */
  void taken() {
    full = !muted && connection.unsentBytes() > window;
    count();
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
    else count();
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
    finish();
    count();
    if (owed != 0) settle();
  }
}
