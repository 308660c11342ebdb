package io.vertikv.resp.session;

import io.vertikv.resp.reply.Reply;
import io.vertikv.txn.region.Lane;

/** A place in a session's line of replies; the link is its own, so that waiting costs no further object. */
abstract class PendingReply {
  final Session session;
  final Route route;
  /** The protocol version that was spoken when the command came. */
  private final byte protocol;
  private final boolean silent;
  /** Later messages stay behind it: see {@link Delivery}. */
  boolean keepsMessagesBack;
  PendingReply next;
  /** Null: its client does not cache, or has not asked for data. */
  TrackedOperation tracked;
  /** What the command keeps in memory until it is answered. */
  private long bytes;
  private Reply reply;

  PendingReply(Session session, Route route) {
    this.session = session;
    this.route = route;
    protocol = session.state().protocol();
    silent = session.delivery().wish().silent();
  }

  /** The commands that came with it have been taken from the input. */
  void parsed(long nowNanos) {}

  /** It leaves with this turn. */
  void leaves(Pace pace, StageTimes times) {}

  /** It has its answer. */
  void over() {}

  /** On the session's loop. */
  final void answer(Reply reply) {
    this.reply = reply;
    over();
    session.intake().postponed().answers(this);
    session.intake().made(longReplyBytes());
    if (session.isClosed()) session.taken(longReplyBytes());
    session.answered(bytes);
  }

  /** What its reply takes in memory until the client has taken it; 0: it is short. */
  long longReplyBytes() {
    return 0;
  }

  /** A connection's operations keep their order. */
  public final Lane lane() { return session.state().lane(); }

  final void weighs(long bytes) { this.bytes = bytes; }

  /** It waits for others: what it keeps in memory is no load that will pass. */
  final void lightens() {
    session.intake().settled(bytes);
    bytes = 0;
  }

  final Reply reply() { return reply; }

  boolean answered() { return reply != null; }

  /** Its turn has come. */
  void write(Output output) {
    if (longReplyBytes() == 0) output.write(reply, protocol);
    else output.writeLong(reply, protocol);
  }

  /** Nobody is there any more to hear it. */
  void dropped() {}

  final byte protocol() { return protocol; }

  boolean silent() { return silent; }
}
