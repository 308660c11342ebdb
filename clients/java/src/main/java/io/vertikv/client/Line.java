package io.vertikv.client;

import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Handler;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** The way to the nodes: the event bus, or TCP. Any thread may call it. Its futures fail with {@link VertikvException}. */
interface Line extends RawLine {
  /** A subscription on one node. */
  interface Listening {
    Future<Void> end();
  }

  /**
   * Succeeds when the node has confirmed the subscription.
   *
   * @param context on which both handlers are called
   * @param lost is called at most once, and only after the future has succeeded
   */
  Future<Listening> listen(List<Buffer> command, Context context, Handler<List<Reply>> pushed,
      Handler<VertikvException> lost);

  boolean isClosed();

  Future<Void> close();

  static Future<Reply> outcome(Reply reply) {
    return reply instanceof Reply.Failure failure
        ? Future.failedFuture(failure.cause())
        : Future.succeededFuture(reply);
  }
}
