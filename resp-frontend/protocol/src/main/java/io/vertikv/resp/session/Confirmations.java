package io.vertikv.resp.session;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec.Trait;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.table.BoundCommand;

/**
 * A connection's replies to SUBSCRIBE, UNSUBSCRIBE and their variants, while they wait for the other nodes. Messages stay behind
 * them. Further commands of this kind run at once. Any other command waits: it may cause a message at another node, which has to
 * know the subscription by then. Only for the session's loop.
 */
public final class Confirmations {
  private final Session session;
  private int pending;
  /** The command that waits; null: none. */
  private Args deferred;

  Confirmations(Session session) { this.session = session; }

  /** Gives the reply its place in the line. Returns what the command has to return. */
  public RespReply add(RespReply notices) {
    SessionReply reply = session.enqueue(new SessionReply(session, null));
    long bytes = RespEncoder.lengthUpTo(notices, Long.MAX_VALUE);
    reply.weighs(bytes);
    session.intake().outstanding(bytes);
    session.delivery().keepMessagesBehind(reply);
    pending++;
    session.frontLoop().channels().whenKnown(() -> {
      pending--;
      reply.answer(notices);
      if (pending == 0 && deferred != null) resume();
    });
    return SessionCommand.IN_LINE;
  }

  /** True: the command has to wait, and will be dispatched again. */
  boolean defers(BoundCommand route, Args args) {
    if (pending == 0 || route.is(Trait.WHILE_SUBSCRIBED)) return false;
    deferred = args;
    session.intake().hold();
    return true;
  }

  boolean hasDeferred() { return deferred != null; }

  private void resume() {
    session.intake().releaseWith(() -> {
      Args args = deferred;
      deferred = null;
      session.frontLoop().dispatcher().dispatch(session, args);
    });
  }
}
