package io.vertikv.resp.session;

import io.vertikv.redis.command.Args;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.stats.LoopStatistics;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.store.admission.AdmissionQueue;
import io.vertikv.store.admission.AdmissionQueue.Place;

/** One connection's part in the {@link LoopAdmission}. Commands wait before any check of the dispatcher, and so before their deadlines begin. */
final class SessionAdmission {
  private final Session session;
  private final LoopAdmission admission;
  private final LoopStatistics statistics;
  /** Null until a read, or a write, has found its queue closed. */
  private Place ofReads;
  private Place ofWrites;
  /** The command that waits; null: none does. */
  private BoundCommand waiting;
  private long waitsSinceNanos;

  SessionAdmission(Session session) {
    this.session = session;
    admission = session.frontLoop().admission();
    statistics = session.frontLoop().statistics();
  }

  /** False: the connection is held until its turn, or is closed. */
  boolean admits(Args args) {
    if (admission.isOpen() || isExempt()) return true;
    BoundCommand route = session.frontEnd().routes().find(args);
    if (route != null && !route.subcommands.isEmpty() && args.count() > 1) route = route.subcommand(args);
    if (route == null || !reachesData(route)) return true;
    AdmissionQueue queue = admission.queueOf(route);
    if (queue.isOpen() || queue.admits(placeIn(queue, route))) return true;
    waiting = route;
    waitsSinceNanos = session.frontLoop().turn().nowNanos();
    statistics.awaitingAdmission++;
    session.intake().hold();
    dropIfGone();
    return false;
  }

  /** An open transaction may hold locks for which admitted commands wait, and so may a session of SQL. */
  private boolean isExempt() {
    return !admission.isEnabled() || session.state().transaction() != null || session.isInternal()
        || session.isOfSqlLayer() || session.login().sql() != null;
  }

  private boolean reachesData(BoundCommand route) {
    boolean inBlock = session.state().block() != null;
    return session.login().isAuthenticated() && (route.kind == Kind.EXEC ? inBlock : !inBlock && route.handler != null);
  }

  private Place placeOf(BoundCommand route) { return LoopAdmission.isRead(route) ? ofReads : ofWrites; }

  private Place placeIn(AdmissionQueue queue, BoundCommand route) {
    if (placeOf(route) == null) {
      if (LoopAdmission.isRead(route)) ofReads = queue.newPlace(this::takeTurn);
      else ofWrites = queue.newPlace(this::takeTurn);
    }
    placeOf(route).belongTo(session.login().user().name());
    return placeOf(route);
  }

  /** After a defect the command has no reply, and later replies would answer the wrong commands. The loop logs the defect. */
  private void takeTurn() {
    endWait();
    try {
      session.turnCame();
    } catch (RuntimeException defect) {
      session.loop().execute(() -> {
        throw defect;
      });
      session.close(CloseReason.DEFECT);
    }
  }

  private void endWait() {
    waiting = null;
    statistics.awaitingAdmission--;
    statistics.admissionWaits++;
    statistics.admissionWaitNanos += session.frontLoop().turn().nowNanos() - waitsSinceNanos;
  }

  /** Under overload, the commands of a client that has given up would delay the clients that are still there, and its own next attempt. */
  void dropIfGone() {
    if (waiting != null && session.delivery().isMuted() && admission.queueOf(waiting).isOverloaded())
      session.close(CloseReason.WAITING_AND_GONE);
  }

  /** Counts a command as work in flight. */
  void enter(PendingReply pending, long commandBytes) {
    if (isExempt()) return;
    int weight = AdmissionQueue.weightOf(commandBytes);
    pending.admitted(weight, admission.queueOf(pending.route).enter(placeOf(pending.route), weight));
  }

  void finish(BoundCommand route, int weight, long enteredNanos) {
    admission.queueOf(route).finish(placeOf(route), weight, enteredNanos);
  }

  /** The connection has ended. */
  void end() {
    if (waiting == null) return;
    admission.queueOf(waiting).cancel(placeOf(waiting));
    endWait();
  }
}
