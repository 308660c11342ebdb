package io.vertikv.resp.session;

import io.vertikv.redis.command.Args;
import io.vertikv.resp.pubsub.LoopChannels;
import io.vertikv.resp.pubsub.ReadBarrier;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;

/**
 * Holds a connection's command that may publish at the {@link ReadBarrier}. One wait covers all input that the connection has received
 * when it begins, so a pipeline waits once for each read. Only for the session's loop.
 */
final class PublishWait {
  private final Session session;
  /** Commands that end within this many bytes of the connection's input have passed the barrier. */
  private long passedBytes;
  private boolean waiting;
  /** The command that is dispatched again has waited for the delivery of earlier messages. */
  private boolean delivered;
  /** The last command that may publish was a transaction, whose messages leave from the publishing loop. */
  private boolean afterTransaction;
  private boolean followsTransaction;

  PublishWait(Session session) { this.session = session; }

  /** True: the command has to wait, and will be dispatched again. */
  boolean defers(BoundCommand route, Args args) {
    long received = session.client().inputBytes();
    if (received - session.intake().decoder().undecodedBytes() > passedBytes) {
      hold();
      session.frontLoop().barrier().await(() -> resume(args, received));
    } else if (!delivered && mayOvertakeMessages(route)) {
      hold();
      delivered = true;
      session.frontLoop().channels().whenDelivered(session.loop(), () -> resume(args, passedBytes));
    } else {
      delivered = false;
      followsTransaction = afterTransaction;
      afterTransaction = isTransaction(route);
    }
    return waiting;
  }

  /** A transaction publishes at the node where it runs, which may be nearer to a subscriber than this one. */
  private boolean mayOvertakeMessages(BoundCommand route) {
    LoopChannels channels = session.frontLoop().channels();
    return isTransaction(route) && channels.isShared() && !channels.isDelivered();
  }

  private boolean isTransaction(BoundCommand route) {
    return route.kind == Kind.SCRIPT || route.kind == Kind.EXEC && session.state().block().hasData();
  }

  /** Asked by each message of the command that has passed last. True for the first one, if the previous command was a transaction that may publish. */
  boolean takeFollowsTransaction() {
    boolean follows = followsTransaction;
    followsTransaction = false;
    return follows;
  }

  private void hold() {
    waiting = true;
    session.intake().hold();
  }

  boolean isWaiting() { return waiting; }

  private void resume(Args args, long received) {
    passedBytes = received;
    session.intake().releaseWith(() -> {
      waiting = false;
      session.frontLoop().dispatcher().dispatch(session, args);
    });
  }
}
