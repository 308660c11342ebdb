package io.vertikv.resp.session;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.output.ReplyMode;
import io.vertikv.resp.session.stats.StageTimes;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.store.admission.AdmissionTicket;
import io.vertikv.txn.region.Lane;

/** A place in a session's line of replies; the link is its own, so that waiting costs no further object. */
public abstract class PendingReply {
  public final Session session;
  public final BoundCommand route;
  /** The protocol version that was spoken when the command came. */
  private final byte protocol;
  private boolean silent;
  /** Later messages stay behind it: see {@link ReplyWriter}. */
  boolean keepsMessagesBack;
  public PendingReply next;
  /** Null: its client does not cache, or has not asked for data. */
  public TrackedOperation tracked;
  /** What the command keeps in memory until it is answered. */
  private long bytes;
  /** Null: the command does not count in its loop's admission. */
  private AdmissionTicket ticket;
  private RespReply reply;

  public PendingReply(Session session, BoundCommand route) {
    this.session = session;
    this.route = route;
    protocol = session.state().protocol();
    silent = session.delivery().wish().silent();
  }

  /** The commands that came with it have been taken from the input. */
  public void parsed(long nowNanos) {}

  /** It leaves with this turn. */
  public void leaves(SessionClock pace, StageTimes times) {}

  /** Its client caches what it reads. */
  protected void follow(SessionTracking tracking) {}

  /** It has its answer. */
  public void over() {}

  /** On the session's loop. */
  public final void answer(RespReply reply) {
    RespReply pushes = silent ? ReplyMode.pushesOf(reply, route != null && route.kind == Kind.EXEC) : null;
    if (pushes != null) silent = false;
    this.reply = pushes == null ? reply : pushes;
    over();
    // Commands that have timed out behind one lock or region would look like a long queue, and slow all others.
    if (ticket != null && reply instanceof RespReply.Failure) ticket.withdraw();
    else if (ticket != null) ticket.finish();
    session.intake().postponed().answers(this);
    session.intake().made(longReplyBytes());
    if (session.isClosed()) session.taken(longReplyBytes());
    session.answered(bytes);
  }

  /** What its reply takes in memory until the client has taken it; 0: it is short. */
  public long longReplyBytes() {
    return 0;
  }

  /** A connection's operations keep their order. */
  public final Lane lane() { return session.state().lane(); }

  public final void weighs(long bytes) { this.bytes = bytes; }

  /** It waits for others: what it keeps in memory is no load that will pass. */
  public final void lightens() {
    session.intake().settled(bytes);
    bytes = 0;
    if (ticket != null) ticket.withdraw();
  }

  final void admitted(AdmissionTicket admitted) { ticket = admitted; }

  public final RespReply reply() { return reply; }

  public boolean answered() { return reply != null; }

  /** Its turn has come. */
  void write(OutputBuffer output) {
    if (longReplyBytes() == 0) output.write(reply, protocol);
    else output.writeLong(reply, protocol, longReplyBytes());
  }

  /** Nobody is there any more to hear it. */
  void dropped() {}

  public final byte protocol() { return protocol; }

  public boolean silent() { return silent; }
}
