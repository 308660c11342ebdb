package io.vertikv.resp.session;

import io.vertikv.redis.command.Args;
import io.vertikv.resp.pubsub.ReadBarrier;

/**
 * Holds a connection's command that may publish at the {@link ReadBarrier}. One wait covers all input that the connection has received
 * when it begins, so a pipeline waits once for each read. Only for the session's loop.
 */
final class PublishWait {
  private final Session session;
  /** Commands that end within this many bytes of the connection's input have passed the barrier. */
  private long passedBytes;
  private boolean waiting;

  PublishWait(Session session) { this.session = session; }

  /** True: the command has to wait, and will be dispatched again. */
  boolean defers(Args args) {
    long received = session.client().inputBytes();
    if (received - session.intake().decoder().undecodedBytes() <= passedBytes) return false;
    waiting = true;
    session.intake().hold();
    session.frontLoop().barrier().await(() -> resume(args, received));
    return true;
  }

  boolean isWaiting() { return waiting; }

  private void resume(Args args, long received) {
    waiting = false;
    passedBytes = received;
    if (!session.isClosing() && !session.isClosed()) session.frontLoop().dispatcher().dispatch(session, args);
    session.intake().release();
  }
}
