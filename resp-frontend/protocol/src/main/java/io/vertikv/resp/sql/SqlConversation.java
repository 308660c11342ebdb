package io.vertikv.resp.sql;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.client.ClientOptions;
import io.vertikv.client.RawLine;
import io.vertikv.client.Reply;
import io.vertikv.client.VertikvException;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjLongConsumer;

/**
 * One session for a {@link SqlLine}, from its first commands to those that are marked as the last. The two methods of the link may be
 * called from any thread; all else runs on the session's loop.
 */
final class SqlConversation implements RawLine.Link, Connection {
  private static final String ADDRESS = "sql:0";
  /** Of the commands of one exchange, and of their replies. */
  private static final int EXCHANGE_BYTES_MAX = 64 << 20;
  /** A transaction that is silent for longer loses its snapshot and its locks at the regions. */
  private static final long SILENCE_MILLIS_MAX = 30_000;
  private static final String TOO_LARGE = "ERR the commands would take more than " + EXCHANGE_BYTES_MAX
      + " bytes at once. Nothing was done.";
  private static final String NO_SESSION = "BUSY The server accepts no more clients now. Nothing was done.";
  private static final String ENDED = "TRYAGAIN The server has ended the transaction. Nothing was done.";
  private static final String UNANSWERED = "UNKNOWN The session was closed before all was answered: the commands may or "
      + "may not have taken effect.";
  private static final String REPLIES_TOO_LARGE = "UNKNOWN The replies would take more than " + EXCHANGE_BYTES_MAX
      + " bytes; ask for less at once. What was written stays.";

  /** @param last the session ends with these commands */
  private record Exchange(List<Args> commands, boolean last, List<Reply> replies, Promise<List<Reply>> answer) {
    boolean isAnswered() { return replies.size() >= commands.size(); }
  }

  private final FrontLoop frontLoop;
  private final ClientOptions login;
  private final boolean readsStale;
  /** Null before the first exchange, and if the loop has refused it. */
  private Session session;
  /** Null: nobody waits for an answer. */
  private Exchange exchange;
  private long replyBytes;
  private boolean ended;
  private Loop.Cancellable timer = () -> {};

  /** @param readsStale as after CLIENT STALE-READS ON */
  SqlConversation(FrontLoop frontLoop, ClientOptions login, boolean readsStale) {
    this.readsStale = readsStale;
    this.frontLoop = frontLoop;
    this.login = login;
  }

  @Override
  public Future<List<Reply>> exchange(List<List<Buffer>> commands, boolean last, boolean allOrNothing) {
    long bytes = 0;
    for (List<Buffer> command : commands) bytes += ClientForms.bytes(command);
    if (bytes >= EXCHANGE_BYTES_MAX) return Future.failedFuture(VertikvException.of(TOO_LARGE));
    List<Args> parsed = new ArrayList<>(commands.size());
    for (List<Buffer> command : commands) parsed.add(ClientForms.args(command));
    Exchange asked = new Exchange(parsed, last, new ArrayList<>(parsed.size()), Promise.promise());
    frontLoop.loop().execute(() -> start(asked));
    return asked.answer.future();
  }

  @Override
  public void abandon() {
    frontLoop.loop().execute(() -> {
      ended = true;
      if (session != null) session.close();
    });
  }

  private void start(Exchange asked) {
    String refusal = ended ? ENDED : session == null ? open() : session.isClosing() ? ENDED : null;
    if (refusal != null) {
      asked.answer.fail(VertikvException.of(refusal));
      return;
    }
    exchange = asked;
    replyBytes = 0;
    closeAfter(login.timeoutMillis());
    session.received(asked.commands);
  }

  /** Returns the error if there is no session for the user, and else null. */
  private String open() {
    session = frontLoop.open(this);
    if (session == null) return NO_SESSION;
    if (readsStale) session.state().readsStale(Long.MAX_VALUE);
    try {
      session.login().authenticate(Bytes.utf8(login.user()).array(), Bytes.utf8(login.password()).array());
      return null;
    } catch (CommandError refused) {
      session.close();
      return refused.text();
    }
  }

  private void closeAfter(long millis) {
    timer.cancel();
    timer = frontLoop.loop().schedule(millis, () -> session.close(CloseReason.SQL_TIMEOUT));
  }

  @Override
  public ObjLongConsumer<RespReply> replyReceiver() { return this::received; }

  private void received(RespReply reply, long bytes) {
    // A session that is turned away says why, even if nothing was asked.
    if (exchange == null || exchange.isAnswered()) return;
    replyBytes += bytes;
    if (replyBytes > EXCHANGE_BYTES_MAX) session.outputExceeded(CloseReason.SQL_REPLIES);
    else exchange.replies.add(ClientForms.reply(reply));
  }

  @Override
  public void flush() {
    if (exchange == null || !exchange.isAnswered()) return;
    Exchange answered = exchange;
    exchange = null;
    if (answered.last) session.close();
    else closeAfter(SILENCE_MILLIS_MAX);
    answered.answer.complete(answered.replies);
  }

  /** A session that ends early, but in order, says why in its last reply, and has run no later command. */
  @Override
  public void closeAfterSending() {
    if (exchange != null && !exchange.replies.isEmpty() && exchange.replies.getLast() instanceof Reply.Failure why) {
      while (!exchange.isAnswered()) exchange.replies.add(why);
      flush();
    }
    if (session == null) close();
    else session.close();
  }

  @Override
  public void close() {
    ended = true;
    timer.cancel();
    Exchange open = exchange;
    exchange = null;
    if (open != null)
      open.answer.fail(VertikvException.of(replyBytes > EXCHANGE_BYTES_MAX ? REPLIES_TOO_LARGE : UNANSWERED));
  }

  @Override
  public ByteBuf buffer() { return Unpooled.buffer(); }

  /** The only bytes are the loop's refusal of a session, which {@link #open} reports. */
  @Override
  public void send(ByteBuf bytes) { bytes.release(); }

  /** The next commands come only after the replies to the last ones. */
  @Override
  public void reading(boolean on) {}

  @Override
  public long unsentBytes() { return 0; }

  @Override
  public boolean hearsMessages() { return false; }

  @Override
  public String peerAddress() { return ADDRESS; }

  @Override
  public String localAddress() { return ADDRESS; }
}
