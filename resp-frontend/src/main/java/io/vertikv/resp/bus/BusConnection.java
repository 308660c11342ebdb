package io.vertikv.resp.bus;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.client.bus.Answer;
import io.vertikv.client.bus.BusMessage;
import io.vertikv.client.bus.Request;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.store.loop.Loop;
import io.vertx.core.buffer.Buffer;

/**
 * A session's connection on the event bus: what one request brings is answered by one message, when the last of its commands
 * has its reply. One without commands listens: it is answered when there are messages of channels, or after a while without. A bus tells nobody who
 * has gone, so a conversation ends when nothing was heard for too long.
 */
final class BusConnection implements Connection {
  /** Between an answer and the next request. */
  private static final long SILENCE_MILLIS_MAX = 30_000;
  /** So long a request listens. */
  private static final long LISTENING_MILLIS_MAX = 10_000;
  /** So long nobody waits for an answer. */
  private static final long REQUEST_MILLIS_MAX = 600_000;
  private static final int FIRST_BUFFER_BYTES = 256;
  private static final String NO_SOCKET = "event-bus:0";

  private final BusLoop home;
  private final long name;
  private Session session;
  /** Null: nobody waits for an answer. */
  private BusCaller asker;
  private boolean last;
  /** Who asks waits for messages, and not for replies. */
  private boolean listens;
  /** Null: empty. */
  private ByteBuf replies;
  private Loop.Cancellable timer = () -> {};

  BusConnection(BusLoop home, long name) {
    this.home = home;
    this.name = name;
  }

  /** False: no session is to be had. */
  boolean open() {
    session = home.loop().open(this);
    if (session == null) release();
    else session.speak(3);
    return session != null;
  }

  void ask(Request request, BusCaller by) {
    // Whoever wants something else need not wait until there is a message.
    if (listens) answer();
    if (asker != null) {
      by.refuse("BUSY The conversation still has a request in progress. Nothing was done.");
      return;
    }
    asker = by;
    last = request.last();
    listens = !last && request.commands().length() == 0;
    if (listens) {
      in(LISTENING_MILLIS_MAX, this::answer);
      flush();
      return;
    }
    in(REQUEST_MILLIS_MAX, this::timeOut);
    session.received(Unpooled.wrappedBuffer(request.commands().getBytes()));
    if (last) session.drain();
  }

  private void in(long millis, Runnable task) {
    timer.cancel();
    timer = home.loop().loop().schedule(millis, task);
  }

  private void timeOut() { session.close(CloseReason.BUS_TIMEOUT); }

  private void answer() {
    boolean listened = listens;
    listens = false;
    answer(new Answer(home.address(), name, collected()));
    in(SILENCE_MILLIS_MAX, this::timeOut);
    // There is room for messages that wait.
    if (listened) session.sent();
  }

  private void answer(Answer answer) {
    asker.answer(answer);
    asker = null;
  }

  private Buffer collected() {
    byte[] bytes = new byte[replies == null ? 0 : replies.readableBytes()];
    if (replies != null) replies.readBytes(bytes);
    release();
    return Buffer.buffer(bytes);
  }

  private void release() {
    if (replies != null) replies.release();
    replies = null;
  }

  // What the session asks of its connection.

  @Override
  public ByteBuf buffer() { return Unpooled.buffer(FIRST_BUFFER_BYTES); }

  @Override
  public void send(ByteBuf bytes) {
    if (replies == null) {
      replies = bytes;
    } else {
      replies.writeBytes(bytes);
      bytes.release();
    }
    if (isTooMuch()) session.outputExceeded(CloseReason.BUS_REPLIES);
  }

  private boolean isTooMuch() { return replies != null && replies.readableBytes() > BusMessage.BYTES_MAX; }

  @Override
  public void flush() {
    if (asker == null || last || session == null) return;
    if (listens ? replies != null : session.hasAnsweredAll()) answer();
  }

  /** There is no socket: requests come one by one. */
  @Override
  public void reading(boolean on) {}

  /**
   * What is collected for one answer keeps nobody from going on, up to what a message may hold. Messages that nobody has asked for yet are a slow
   * subscriber's.
   */
  @Override
  public long unsentBytes() {
    return asker == null && replies != null ? replies.readableBytes() : 0;
  }

  @Override
  public void closeAfterSending() {
    if (session == null) return;
    if (asker != null) answer(Answer.last(collected()));
    session.close();
  }

  @Override
  public void close() {
    if (session == null) return;
    timer.cancel();
    home.ended(name);
    if (asker != null)
      asker.refuse(!isTooMuch()
          ? "UNKNOWN The session was closed before all was answered: the commands may or may not have taken effect."
          : "UNKNOWN The replies would take more than " + BusMessage.BYTES_MAX
              + " bytes; ask for less at once. What was written stays.");
    asker = null;
    release();
  }

  /** With the last request nobody is there any more to hear them. */
  @Override
  public boolean hearsMessages() {
    return !last;
  }

  @Override
  public boolean isLocal() { return home.isLocal(); }

  @Override
  public boolean logsInBlindly() { return true; }

  @Override
  public String peerAddress() { return NO_SOCKET; }

  @Override
  public String localAddress() { return NO_SOCKET; }
}
