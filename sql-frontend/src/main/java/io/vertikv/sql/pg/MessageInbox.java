package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.Context;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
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
  /** Above this the socket is not read. A larger message needs room in the budget of the whole server. */
  private static final int WAITING_BYTES_MAX = 128 << 10;
  private static final int OVERHEAD_BYTES = 64;

  private final NetSocket socket;
  private final Context loop;
  private final Semaphore budget;
  private final MessageCutter cutter;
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
  /** Of the thread. */
  private PgMessage inUse;
  /** The messages of the present read. Of the loop. */
  private final List<PgMessage> arrived = new ArrayList<>();

  /**
   * @param budget in bytes
   * @param opens is given the messages that have no type, on the loop; true: that was the last of them
   */
  MessageInbox(NetSocket socket, Context loop, Semaphore budget, Predicate<PgMessage> opens) {
    this.socket = socket;
    this.loop = loop;
    this.budget = budget;
    cutter = new MessageCutter(this::admit, opens, arrived::add);
  }

  /** On the loop. @throws SqlError if the bytes are no messages; the rest of the stream is then of no use */
  void received(Buffer bytes) {
    try {
      for (int at = 0; at < bytes.length() && end == null;) at = cutter.take(bytes, at);
    } finally {
      if (!arrived.isEmpty()) {
        handOver();
        LockSupport.unpark(thread);
      }
    }
  }

  private void admit(int size) {
    if (size > WAITING_BYTES_MAX) reserve(size);
  }

  private synchronized void reserve(int size) {
    if (!budget.tryAcquire(size)) throw SqlState.OUT_OF_MEMORY.error("too many large messages at once (sql.memory)");
    reserved += size;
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

  void loggedIn() { cutter.loggedIn(); }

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
