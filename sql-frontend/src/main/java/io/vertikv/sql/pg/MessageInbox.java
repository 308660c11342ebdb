package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Cuts what a socket receives into messages on its event loop, and hands them to the connection's thread. The thread is woken once for
 * each read of the socket, and outside of the monitor, for which it would otherwise wait at once.
 */
final class MessageInbox {
  static final int MESSAGE_BYTES_MAX = 16 << 20;
  /** Until the client has logged in. */
  private static final int FIRST_BYTES_MAX = 10_000;
  /** Above this the socket is not read. A larger message needs room in the budget of the whole server. */
  private static final int WAITING_BYTES_MAX = 128 << 10;
  private static final int OVERHEAD_BYTES = 64;
  private static final String TYPES = "QPBDECSHXdcfpF";

  private final NetSocket socket;
  private final Context loop;
  private final Semaphore budget;
  private final Predicate<PgMessage> opens;
  /** Guarded by this, as the next three. */
  private final Deque<PgMessage> waiting = new ArrayDeque<>();
  private int waitingBytes;
  private int reserved;
  private boolean paused;
  /** Guarded by this. */
  private boolean woken;
  /** Written under the monitor. */
  private volatile SqlError end;
  /** Null until the thread has waited. */
  private volatile Thread thread;
  private volatile int bytesMax = FIRST_BYTES_MAX;
  /** Of the thread. */
  private PgMessage inUse;
  /** These belong to the loop. The body is null while a header is read. */
  private final ByteBuffer header = ByteBuffer.allocate(1 + Integer.BYTES).put((byte) PgMessage.STARTUP);
  private ByteBuffer body;
  private boolean started;
  /** The messages of the present read. */
  private final List<PgMessage> arrived = new ArrayList<>();

  /**
   * @param budget in bytes
   * @param opens is given the messages that have no type, on the loop; true: that was the last of them
   */
  MessageInbox(NetSocket socket, Context loop, Semaphore budget, Predicate<PgMessage> opens) {
    this.socket = socket;
    this.loop = loop;
    this.budget = budget;
    this.opens = opens;
  }

  /** On the loop. @throws SqlError if the bytes are no messages; the rest of the stream is then of no use */
  void received(Buffer bytes) {
    try {
      cut(bytes);
    } finally {
      if (!arrived.isEmpty()) {
        handOver();
        LockSupport.unpark(thread);
      }
    }
  }

  private void cut(Buffer bytes) {
    for (int at = 0; at < bytes.length() && end == null;) {
      ByteBuffer target = body == null ? header : body;
      int count = Math.min(target.remaining(), bytes.length() - at);
      bytes.getBytes(at, at + count, target.array(), target.arrayOffset() + target.position());
      target.position(target.position() + count);
      at += count;
      if (body == null && !header.hasRemaining())
        body = ByteBuffer.allocate(admit((char) header.get(0), header.getInt(1)));
      if (body != null && !body.hasRemaining()) complete(at == bytes.length());
    }
  }

  private int admit(char type, int length) {
    if (started && TYPES.indexOf(type) < 0) throw PgMessage.violation("invalid frontend message type " + (type & 0xFF));
    int size = length - Integer.BYTES;
    if (length < Integer.BYTES) throw PgMessage.violation("invalid message length");
    if (size > bytesMax) throw PgMessage.violation("a message of " + size + " bytes is longer than " + bytesMax);
    if (size > WAITING_BYTES_MAX) reserve(size);
    return size;
  }

  private synchronized void reserve(int size) {
    if (!budget.tryAcquire(size)) throw SqlState.OUT_OF_MEMORY.error("too many large messages at once (sql.memory)");
    reserved += size;
  }

  private void complete(boolean isLast) {
    PgMessage message = new PgMessage((char) header.get(0), body.array());
    body = null;
    if (started) arrived.add(message);
    // What follows a request for TLS unencrypted could be anybody's.
    else if (!isLast && message.size() == Integer.BYTES)
      throw PgMessage.violation("received unencrypted data after SSL request");
    else started = opens.test(message);
    header.position(started ? 0 : 1);
  }

  private synchronized void handOver() {
    waiting.addAll(arrived);
    for (PgMessage message : arrived) waitingBytes += message.size() + OVERHEAD_BYTES;
    arrived.clear();
    if (waitingBytes > WAITING_BYTES_MAX && !paused) {
      paused = true;
      socket.pause();
    }
  }

  void loggedIn() { bytesMax = MESSAGE_BYTES_MAX; }

  /** Any thread. Messages that wait are still handed over. */
  synchronized void end(SqlError why) {
    if (end == null) end = why;
    LockSupport.unpark(thread);
  }

  /** Waits for the next message and leaves it there. Null if there will be none. */
  PgMessage peek() {
    return await(false);
  }

  /** Any thread. Ends the present or the next {@link #awaitWake}. */
  synchronized void wake() {
    woken = true;
    LockSupport.unpark(thread);
  }

  /** Waits for {@link #wake}. False if a message or the end has come. */
  boolean awaitWake() {
    return await(true) == null && end == null;
  }

  /** Returns the next message, or null if there is none. */
  private PgMessage await(boolean untilWoken) {
    if (thread == null) thread = Thread.currentThread();
    while (true) {
      synchronized (this) {
        if (!waiting.isEmpty() || end != null || (untilWoken && woken)) {
          if (untilWoken) woken = false;
          return waiting.peek();
        }
      }
      LockSupport.park();
      if (thread.isInterrupted()) end(SqlState.ADMIN_SHUTDOWN.error("the thread of the connection was interrupted"));
    }
  }

  /** @throws ConnectionEnded if there will be none */
  PgMessage take() {
    if (inUse != null && inUse.size() > WAITING_BYTES_MAX) giveBack(inUse.size());
    inUse = null;
    if (peek() == null) throw new ConnectionEnded(end);
    return removeFirst();
  }

  private synchronized void giveBack(int size) {
    reserved -= size;
    budget.release(size);
  }

  private synchronized PgMessage removeFirst() {
    inUse = waiting.remove();
    waitingBytes -= inUse.size() + OVERHEAD_BYTES;
    if (paused && waitingBytes <= WAITING_BYTES_MAX / 2) {
      paused = false;
      loop.runOnContext(_ -> socket.resume());
    }
    return inUse;
  }

  /** After {@link #end}, when nothing is taken any more. */
  synchronized void release() { giveBack(reserved); }
}
