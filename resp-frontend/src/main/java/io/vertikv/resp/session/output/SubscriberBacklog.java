package io.vertikv.resp.session.output;

import io.vertikv.resp.pubsub.Message;
import io.vertikv.resp.session.FrontEnd;
import io.vertikv.resp.session.RespConfig;
import io.vertikv.resp.session.Session;
import io.vertikv.resp.session.client.CloseReason;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * What the subscribers of a loop have not taken of what was published. Each may be behind as far as client-output-buffer-limit
 * says. All together may take no more than a part of the memory: then who is the furthest behind is cut off. What waits in their
 * lines is shared, and counted once.
 */
public final class SubscriberBacklog {
  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private static final class Debt {
    /** As last measured: on its way to the socket, and no longer shared. */
    long copiedBytes;
    boolean overSoft;
    long overSoftSinceNanos;
  }

  private final FrontEnd frontEnd;
  private final Map<Session, Debt> behind = new HashMap<>();
  private long keptBytes;
  private long copiedBytes;

  public SubscriberBacklog(FrontEnd frontEnd) { this.frontEnd = frontEnd; }

  void keep(Message message) {
    if (message.keep()) keptBytes += message.weight();
  }

  void drop(Message message) {
    if (message.drop()) keptBytes -= message.weight();
  }

  /** A subscriber was sent what there was. */
  public void look(Session session) {
    long owed = session.unsent();
    if (owed == 0) {
      forget(session);
      return;
    }
    Debt debt = behind.computeIfAbsent(session, any -> new Debt());
    measure(session, debt);
    if (isTooSlow(debt, owed, session.loop().nanoTime())) session.outputExceeded(CloseReason.SLOW_SUBSCRIBER);
    else if (keptBytes + copiedBytes > part()) shrink();
  }

  private void measure(Session session, Debt debt) {
    long copied = session.delivery().copiedBytes();
    copiedBytes += copied - debt.copiedBytes;
    debt.copiedBytes = copied;
  }

  private boolean isTooSlow(Debt debt, long owed, long nowNanos) {
    RespConfig.Subscribers limits = frontEnd.config().limits().subscribers();
    if (limits.hardBytes() > 0 && owed > limits.hardBytes()) return true;
    boolean over = limits.softBytes() > 0 && owed > limits.softBytes();
    if (over && !debt.overSoft) debt.overSoftSinceNanos = nowNanos;
    debt.overSoft = over;
    return over && nowNanos - debt.overSoftSinceNanos > limits.softSeconds() * NANOS_PER_SECOND;
  }

  /** Some may have taken much since they were measured. */
  private void shrink() {
    behind.forEach(this::measure);
    while (keptBytes + copiedBytes > part() && !behind.isEmpty())
      furthest().outputExceeded(CloseReason.SUBSCRIBER_MEMORY);
  }

  private Session furthest() {
    Session furthest = null;
    for (Session each : behind.keySet()) if (furthest == null || each.unsent() > furthest.unsent()) furthest = each;
    return furthest;
  }

  /** Once a second: also who is sent nothing more has only so much time. */
  public void sweep() {
    for (Session each : List.copyOf(behind.keySet())) look(each);
  }

  /** It owes nothing any more. */
  public void forget(Session session) {
    Debt debt = behind.remove(session);
    if (debt != null) copiedBytes -= debt.copiedBytes;
  }

  private long part() { return frontEnd.config().limits().subscribers().totalBytes() / Math.max(1, frontEnd.loops()); }
}
