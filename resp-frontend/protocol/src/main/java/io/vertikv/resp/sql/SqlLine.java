package io.vertikv.resp.sql;

import io.vertikv.client.ClientOptions;
import io.vertikv.client.RawLine;
import io.vertikv.client.Reply;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.RuleText;
import io.vertikv.resp.session.FrontLoop;
import io.vertikv.resp.session.operation.SqlThreadReads;
import io.vertikv.resp.session.output.ReplyMemory;
import io.vertikv.store.bytes.Bytes;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * How one SQL connection reaches its own node. A short read is answered on the connection's thread if possible. Any other command, and
 * each transaction, gets a session of its own on one loop. So an idle connection holds no session but the one that lists it.
 */
public final class SqlLine implements RawLine {
  private final FrontLoop frontLoop;
  private final ClientOptions login;
  private final Thread thread = Thread.currentThread();
  private final SqlThreadReads reads;

  /**
   * On the connection's thread.
   *
   * @param frontLoop runs the sessions
   * @param countingLoop counts the reads of the connection's thread, when it wakes next
   * @param login a user and the ticket of its SQL session
   * @param random belongs to the connection's thread
   */
  public SqlLine(FrontLoop frontLoop, FrontLoop countingLoop, ClientOptions login, RandomGenerator random) {
    this.frontLoop = frontLoop;
    this.login = login;
    reads = new SqlThreadReads(countingLoop, RuleText.of(Bytes.utf8(login.user()).array()),
        Bytes.utf8(login.password()).array(), random);
  }

  @Override
  public Future<Reply> ask(List<Buffer> command, Effect effect) {
    boolean mayBeStale = effect == Effect.STALE_READ;
    boolean mayReadHere = (effect == Effect.READ || mayBeStale) && Thread.currentThread() == thread
        && ClientForms.bytes(command) <= ReplyMemory.SHORT_BYTES;
    RespReply direct = mayReadHere ? reads.answer(ClientForms.args(command)) : null;
    if (direct != null) return Future.succeededFuture(ClientForms.reply(direct));
    return new SqlConversation(frontLoop, login, mayBeStale).exchange(List.of(command), true, false)
        .compose(replies -> replies.getFirst() instanceof Reply.Failure failure
            ? Future.failedFuture(failure.cause())
            : Future.succeededFuture(replies.getFirst()));
  }

  @Override
  public Link link() { return new SqlConversation(frontLoop, login, false); }
}
