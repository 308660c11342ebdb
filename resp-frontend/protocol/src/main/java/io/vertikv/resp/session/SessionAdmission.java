package io.vertikv.resp.session;

import io.vertikv.redis.command.Args;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.store.admission.AdmissionLimits;
import io.vertikv.store.admission.AdmissionQueue;
import io.vertikv.store.admission.AdmissionQueue.Place;
import io.vertikv.store.admission.AdmissionTicket;
import io.vertikv.store.admission.AdmissionWaits;
import io.vertikv.store.admission.TransactionPass;
import io.vertikv.store.admission.TransactionPass.Entry;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * One connection's part in the {@link LoopAdmission}. Commands wait before any check of the dispatcher, and so before their deadlines begin.
 *
 * <p>A transaction waits at its first command on data, and then has a {@link TransactionPass}. BEGIN itself takes no room, so if transactions
 * waited there, all would enter as soon as one could.
 */
public final class SessionAdmission {
  /** What a command of a transaction counts as at least, because it joins no batch. */
  private static final int STEP_BYTES = 1 << 10;
  /** The shortest timeout of a client that is recognized as one. A pause of this process between two reads of a socket must not pass for it. */
  private static final long TIMEOUT_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(500);

  private final Session session;
  private final LoopAdmission admission;
  private final AdmissionWaits waits;
  private final TransactionPass pass = new TransactionPass();
  /** In the queues that the connection has found closed. */
  private Map<AdmissionQueue, Place> places = Map.of();
  /** The queue in which a command waits; null: none does. */
  private AdmissionQueue waiting;
  private String waitingUser;
  private long waitsSinceNanos;
  private boolean hasGivenUp;
  /** Of the session command that holds the connection; null: none counts. */
  private AdmissionTicket ticket;

  SessionAdmission(Session session) {
    this.session = session;
    admission = session.frontLoop().admission();
    waits = session.frontEnd().admission().waits();
  }

  /** False: the connection is held until its turn, or is closed. */
  boolean admits(Args args) {
    if (admission.isOpen() || isExempt()) return true;
    BoundCommand route = session.frontEnd().routes().resolve(args);
    if (route == null || !isNewWork(route)) return true;
    AdmissionQueue queue = queueOf(route);
    if (queue.isOpen() || queue.admits(placeIn(queue))) return true;
    waiting = queue;
    waitsSinceNanos = session.frontLoop().turn().nowNanos();
    waitingUser = session.login().user().shownName();
    waits.begin(waitingUser);
    session.intake().hold();
    dropIfGone();
    return false;
  }

  /** A session of SQL may hold locks, and its statements have waited in its own process. */
  private boolean isExempt() {
    return !admission.isEnabled() || session.isInternal() || session.isOfSqlLayer() || session.login().worksForSql();
  }

  private boolean isNewWork(BoundCommand route) {
    if (!session.login().isAuthenticated()) return false;
    if (isInTransaction()) return (route.handler != null || isLock(route)) && nextStep() == Entry.WAITS;
    if (session.state().block() != null) return route.kind == Kind.EXEC;
    return route.handler != null || route.queriesIndex;
  }

  private static boolean isLock(BoundCommand route) { return route.name.equals("lock"); }

  private boolean isInTransaction() { return session.state().transaction() != null; }

  private Entry nextStep() { return pass.next(pass.hasBegun() && session.state().mayHoldLocks()); }

  /** The cost of a transaction is in its commit, also if it begins with a read. */
  private AdmissionQueue queueOf(BoundCommand route) {
    if (!isInTransaction()) return admission.queueOf(route);
    return session.state().transaction().onlyReads() ? admission.reads : admission.writes;
  }

  private Place placeIn(AdmissionQueue queue) {
    if (places.isEmpty()) places = new HashMap<>();
    Place place = places.computeIfAbsent(queue,
        _ -> queue.newPlace(this::takeTurn, session.client().connectedNanos(), session.client().commands()));
    place.belongTo(session.login().user().name());
    return place;
  }

  /** Null: the connection has never had to ask there. */
  private Place knownPlace(AdmissionQueue queue) {
    return places.isEmpty() ? null : places.get(queue);
  }

  private void takeTurn() {
    endWait();
    session.closeOnDefect(Session::turnCame);
  }

  private void endWait() {
    waiting = null;
    waits.end(waitingUser, session.frontLoop().turn().nowNanos() - waitsSinceNanos);
  }

  /** Under overload, the commands of a client that has given up would delay the clients that are still there, and its own next attempt. */
  void dropIfGone() {
    if (waiting != null && (hasGivenUp || session.delivery().isMuted()) && waiting.isOverloaded())
      session.close(CloseReason.WAITING_AND_GONE);
  }

  /**
   * TCP does not tell a client that has timed out from one that closes only its sending side, and still reads. But the second kind closes right after its
   * last command.
   */
  void inputEnded() {
    hasGivenUp = waiting != null && session.loop().nanoTime() - session.client().activeNanos() >= TIMEOUT_NANOS_MIN;
    dropIfGone();
  }

  void transactionBegins() { pass.reset(); }

  /** Counts a command on data as work in flight. */
  void enter(PendingReply pending, long commandBytes) {
    if (isExempt()) return;
    AdmissionQueue queue = queueOf(pending.route);
    pending.admitted(isInTransaction()
        ? enterStep(queue, nextStep(), commandBytes)
        : new AdmissionTicket(queue, knownPlace(queue), AdmissionQueue.weightOf(commandBytes)));
  }

  /** Null: the step does not count. One that passes is not charged, since it would use up the reserve for light connections. */
  private AdmissionTicket enterStep(AdmissionQueue queue, Entry entry, long commandBytes) {
    pass.count();
    if (entry == Entry.UNCOUNTED) return null;
    int weight = AdmissionQueue.weightOf(Math.max(STEP_BYTES, commandBytes));
    return new AdmissionTicket(queue, knownPlace(queue), weight, entry == Entry.WAITS);
  }

  /** Counts a query, a LOCK or a COMMIT as work in flight, until {@link #answered}. Call it before any session command runs. */
  public void enter(BoundCommand route) {
    if (isInTransaction()) {
      if (isLock(route) && !isExempt()) ticket = enterStep(queueOf(route), nextStep(), 0);
      else if (route.name.equals("commit") && !isExempt()) ticket = enterStep(queueOf(route), pass.next(true), 0);
    } else if (route.queriesIndex && !isExempt()) {
      ticket = new AdmissionTicket(admission.queries, knownPlace(admission.queries), AdmissionLimits.COSTLY_WORK_BYTES);
      admission.longQueries.add(ticket, () -> true);
    }
  }

  /** The session command has its reply. */
  public void answered(BoundCommand route) {
    if (ticket == null) return;
    if (route.queriesIndex) admission.longQueries.finish(ticket);
    else ticket.finish();
    ticket = null;
  }

  /** The connection has ended. */
  void end() {
    if (ticket != null) admission.longQueries.finish(ticket);
    ticket = null;
    if (waiting == null) return;
    waiting.cancel(places.get(waiting));
    endWait();
  }
}
