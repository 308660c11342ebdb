package io.vertikv.txn.route;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.role.OperationTrait;
import java.util.ArrayList;
import java.util.List;

/**
 * The operations of a {@link LeaderChannel} that keep their order.
 *
 * <p>All operations stand in one {@link PendingQueue} until they have an outcome. While a leader is known they set out for it in
 * that order, all in one <em>attempt</em>. When one comes back because the leader is no longer one, or its connection broke, the
 * attempt is over: nothing more sets out until everything that could have been run has come back, and then all that has no
 * outcome sets out again in the same order, in the next attempt. A leader that has refused one operation of an attempt refuses
 * the later ones too (see {@code StreamOrder}, {@link LocalSender}), so no operation is overtaken. Reads are sent again unless they are
 * {@link OvertakenReads}.
 *
 * <pre>
 *   FLOWING ── one bounced, or another leader ──► DRAINING ── all are back ──► RESTING
 *      ▲                                                                          │
 *      └─────────────────────────── the channel has a target ◄────────────────────┘
 * </pre>
 *
 * <p>An attempt takes one way: the transport, or the direct one to the replica here. It also ends when the line is empty. So neither the
 * channel nor the leader has to remember an idle line.
 *
 * <p><b>When the region moves</b> ({@link RegionRouter}), everything leaves: what is under way comes back, and what has no outcome
 * then is placed anew, by its keys. Until then what belonged to the region goes on joining the line, so that it is not
 * overtaken by what is told of the news first.
 *
 * <p>What cannot travel runs at the replica of this process: reads by {@link LocalReads}, writes only where it leads.
 */
final class OrderedLine implements RemoteSender.Listener {
  private static final RegionFailure OVERTAKEN = new RegionFailure.Unavailable(
      "its reply was lost, and later commands may have changed the data");

  private enum State {
    FLOWING, DRAINING, RESTING
  }

  private final ChannelContext context;
  private final LeaderChannel channel;
  private final Loop loop;
  private final ReplicaReads replicaReads = new ReplicaReads();
  private final PendingQueue line = new PendingQueue();
  private final OvertakenReads overtaken = new OvertakenReads(line);
  /** The channel's target when the attempt began; 0 while the line rests. The channel may choose another one meanwhile. */
  private long target;
  /** The channel's replica when the attempt began, and the way to it; null: there is none. */
  private LocalReplica replica;
  private LocalSender sender;
  /** The first in the line that has not set out in this attempt; null: all have. */
  private PendingOperation next;
  private State state = State.RESTING;
  private boolean leaving;
  private long attempt;
  /** Counts the operations that this attempt has sent to another store. */
  private long position;
  private long number;
  private int flying;
  /** The encoded bytes of the operations that are at another store. */
  private long awayBytes;
  private boolean turning;

  OrderedLine(ChannelContext context, LeaderChannel channel) {
    this.context = context;
    this.channel = channel;
    this.loop = context.loop;
  }

  private boolean leadsHere() { return replica != null && target == replica.store(); }

  // ---- intake

  /** For what is only done where the region is led: elsewhere it is refused with {@link RegionFailure.NotLeader}. */
  void submitWhereLed(RegionOperation operation) {
    renewAttempt();
    if (!leadsHere()) {
      channel.followOwnReplica();
      renewAttempt();
    }
    if (!leadsHere()) {
      RegionFailure elsewhere = new RegionFailure.NotLeader(target);
      loop.execute(() -> operation.failed(elsewhere));
      return;
    }
    PendingOperation pending = context.intake.take(operation);
    if (pending == null) return;
    pending.ofOneLeader = true;
    take(pending);
  }

  /** One that is new, or comes from another region's line. */
  void take(PendingOperation pending) {
    if (!replicaReads.holds(pending)) admit(pending);
  }

  private void admit(PendingOperation pending) {
    boolean reads = pending.reads();
    if (!reads && pending.lane() != null) pending.lane().written().in(channel.route());
    if (leaving) enter(pending);
    else place(pending, reads);
  }

  private void place(PendingOperation pending, boolean reads) {
    renewAttempt();
    // A replica that came after the last look tells the channel nothing, and what is refused here never bounces.
    if (replica == null && !pending.travels()) lookForReplica();
    if (state == State.RESTING && !mayReadHere(pending)) channel.findsTarget();
    boolean readsHere = mayReadHere(pending);
    if (!leadsHere() && !pending.travels() && !readsHere) {
      refuse(pending, new RegionFailure.NotLeader(target));
      return;
    }
    if (context.config.requestIds() && !reads && pending.travels() && !pending.isNamed())
      pending.name(context.orderedStream, context.nextSequence());
    if (leadsHere()) {
      enter(pending);
    } else if (readsHere) {
      replicaReads.add(pending, pending.travels() ? 0 : number, line.first(), sender);
    } else {
      RegionFailure refused = context.intake.form(pending);
      if (refused == null) enter(pending);
      else refuse(pending, refused);
    }
  }

  /**
   * While this store had no replica, the attempt may have been sent to this store through the transport. The direct way to the new replica
   * would overtake those operations, so the attempt ends.
   */
  private void lookForReplica() {
    channel.findReplica();
    LocalReplica found = channel.replica();
    if (found != null && found.store() == target && line.count() > 0) {
      turnAway();
      afterLanding();
    }
    adoptReplica();
  }

  private boolean mayReadHere(PendingOperation pending) {
    return replica != null && pending.reads() && (!pending.travels() || pending.anyReplica() && !isCutOff());
  }

  /** The replica here neither gets entries nor can have a read confirmed. */
  private boolean isCutOff() {
    return replica != null && replica.leader().isRelayed();
  }

  private void enter(PendingOperation pending) {
    pending.enters(sender);
    pending.number = ++number;
    line.add(pending);
    if (next == null) next = pending;
    if (state != State.FLOWING) channel.rest();
  }

  /** In a task of its own: what the client submits then would overtake an operation that is being placed. */
  private void refuse(PendingOperation pending, RegionFailure failure) {
    loop.execute(() -> pending.fail(failure));
  }

  /** Sends what was submitted for the replica of this process. */
  void flushLocal() {
    if (sender != null) sender.flush();
  }

  // ---- on the way

  void pump() {
    if (next != null && !leadsHere()) pumpAway();
    if (state != State.FLOWING || !leadsHere()) return;
    for (; next != null; next = next.after) setOutHere(next);
  }

  private void pumpAway() {
    long answerBy = loop.nanoTime() + context.config.answerWaitNanos();
    // The replica here may refuse a read at once, and its client may then begin an attempt at another store.
    while (state == State.FLOWING && next != null && !leadsHere()) {
      RemoteSender.Window window = context.remote.windowOf(target);
      // A line that has to wait has operations under way, and goes on when one of them comes back.
      if (flying > 0 && !context.remote.hasRoom(window, awayBytes, next)) return;
      PendingOperation pending = next;
      next = pending.after;
      if (pending.travels()) setOutAway(pending, window, answerBy);
      else stayHere(pending);
    }
  }

  private void setOutHere(PendingOperation pending) {
    pending.setsOut(attempt);
    flying++;
    sender.submit(pending);
  }

  private void setOutAway(PendingOperation pending, RemoteSender.Window window, long answerBy) {
    RegionFailure refused = context.intake.formLate(pending);
    if (refused != null) {
      leaveLine(pending);
      refuse(pending, refused);
      return;
    }
    pending.setsOut(attempt);
    flying++;
    awayBytes += pending.formBytes();
    context.remote.submit(pending, pending.head(channel.route().region(), context.orderedStream, position++), window,
        pending.is(OperationTrait.MAY_RUN_LONG) ? Transport.NO_DEADLINE : answerBy, this);
  }

  /** The operation cannot be sent to another store, and the replica here has stopped leading since the operation was queued. */
  private void stayHere(PendingOperation pending) {
    if (!pending.reads() || replica == null) {
      leaveLine(pending);
      refuse(pending, new RegionFailure.NotLeader(target));
      return;
    }
    long after = pending.before == null ? 0 : pending.before.number;
    leaveLine(pending);
    replicaReads.add(pending, after, line.first(), sender);
  }

  @Override
  public void answered(PendingOperation pending, RegionFailure failure) {
    landed(pending);
    if (failure == null) complete(pending);
    else failed(pending, verdict(pending, failure));
    afterLanding();
  }

  private void landed(PendingOperation pending) {
    if (pending.flight != null) awayBytes -= pending.formBytes();
    pending.lands();
    flying--;
  }

  private void cameBack(PendingOperation pending) {
    if (pending.here) cameBackHere(pending, verdict(pending, pending.failure));
    else answered(pending, pending.failure);
  }

  /** A read that any replica may answer is over, or tries again: here, or wherever everything goes. */
  private void cameBackHere(PendingOperation pending, RegionFailure failure) {
    boolean again = LeaderChannel.bounces(failure);
    // A replica that waits for its snapshot may do so for long.
    boolean holdsNothing = (failure instanceof RegionFailure.Unavailable || isCutOff()) && pending.travels();
    pending.leaderOnly |= holdsNothing;
    boolean stays = !leaving && sender != null && !holdsNothing;
    if (again && stays && pending.deadlineNanos - loop.nanoTime() > 0) {
      loop.schedule(context.config.retryMillis(), () -> readAgain(pending));
      return;
    }
    Lane lane = pending.lane();
    replicaReads.release(pending);
    context.events.released(channel);
    if (failure == null) pending.succeed();
    else if (again && !stays) admit(pending);
    else if (again)
      pending.fail(new RegionFailure.Unavailable("no leader has confirmed that this replica is up to date"));
    else end(pending, failure);
    replicaReads.resume(lane, this::admit);
    afterLanding();
    pump();
    flushLocal();
    context.remote.flush();
    context.intake.turnEnds();
  }

  private void readAgain(PendingOperation pending) {
    if (leaving || sender == null) {
      cameBackHere(pending, new RegionFailure.NotLeader(0));
      return;
    }
    sender.submit(pending);
    sender.flush();
  }

  private void complete(PendingOperation pending) {
    channel.succeeded(pending);
    overtaken.by(pending);
    leaveLine(pending);
    pending.succeed();
  }

  private void failed(PendingOperation pending, RegionFailure failure) {
    if (LeaderChannel.endsAttempt(failure)) {
      boolean again = channel.retries(pending, failure);
      turnAway();
      if (again) return;
    }
    finish(pending, failure);
  }

  /** What a refusal by the region means for an operation of this line. */
  private RegionFailure verdict(PendingOperation pending, RegionFailure failure) {
    if (!(failure instanceof RegionFailure.EpochNotMatch(List<RegionRoute> current, SharedSettings settings)))
      return failure;
    context.events.learned(current);
    if (!leaving && settings.number() > pending.settings) context.events.settled(channel, settings);
    if (leaving) return new RegionFailure.NotLeader(0);
    RegionRoute route = channel.route();
    for (RegionRoute told : current) {
      boolean asPlaced = told.region() == route.region() && told.epoch().version() == route.epoch().version();
      if (!asPlaced) continue;
      // The operation was placed by its declared keys, and met an undeclared key (SORT BY) or a large value.
      boolean keepsOrder = pending.is(OperationTrait.MAY_NEED_OTHER_KEYS) ? pending.standsAlone : pending.reads();
      if (keepsOrder || pending.lane() == null || pending.lane().underWay() == 1)
        return new RegionFailure.SeveralRegions();
      // The later operations of the lane were sent back, and must be placed again to wait for this operation.
      pending.spreads = true;
      context.events.settled(channel, settings);
      break;
    }
    // The refusing store has not yet learned the epoch that is known here.
    return new RegionFailure.NotLeader(0);
  }

  private void finish(PendingOperation pending, RegionFailure failure) {
    if (failure instanceof RegionFailure.Unknown && !pending.reads()) overtaken.by(pending);
    leaveLine(pending);
    end(pending, failure);
  }

  private void end(PendingOperation pending, RegionFailure failure) {
    if (failure instanceof RegionFailure.SeveralRegions) context.events.spreads(pending);
    else pending.fail(failure);
  }

  private void leaveLine(PendingOperation pending) {
    if (next == pending) next = pending.after;
    line.remove(pending);
    overtaken.trim();
    if (line.count() == 0) context.events.released(channel);
    if (!leaving) replicaReads.settled(line.first(), sender);
  }

  // ---- from leader to leader

  /**
   * Ends this attempt. The line need not wait for reads that were sent to another store: running them twice does no harm, unless a write
   * was sent behind them.
   */
  private void turnAway() {
    if (state != State.FLOWING) return;
    state = State.DRAINING;
    if (!leadsHere()) {
      for (PendingOperation each = line.last(); each != null; each = each.before) {
        if (each.flying && !each.reads()) break;
        if (each.flying) landed(each);
      }
    }
    channel.rest();
  }

  /** Never acts within the call of the one that has just refused: it may be in the middle of refusing more. */
  private void afterLanding() {
    if (state == State.DRAINING && areAllBack() && !turning) {
      turning = true;
      loop.execute(this::turn);
    } else if (state == State.FLOWING && next != null && !leadsHere()) {
      pump();
      context.remote.flush();
    }
    flushLocal();
  }

  /** A line that leaves also waits for the reads of this store's replica, behind which operations of their lanes are kept. */
  private boolean areAllBack() {
    return flying == 0 && !(leaving && replicaReads.underWay() > 0);
  }

  private void turn() {
    turning = false;
    if (state != State.DRAINING || !areAllBack()) return;
    // A line that drains sends and refuses none of its operations, whatever their clients submit meanwhile.
    for (PendingOperation each : overtaken.find()) finish(each, OVERTAKEN);
    next = line.first();
    expire();
    // A client whose operation fails submits its next operation at once, and the router may then make this line leave.
    if (!areAllBack()) return;
    state = State.RESTING;
    target = 0;
    if (leaving) left();
    else resume();
  }

  /** Goes on with the channel's target, if the line rests and there is one. */
  void resume() {
    if (state != State.RESTING || channel.isClosed()) return;
    adoptReplica();
    // Stranded reads may have begun a search, which resumes the line.
    if (state == State.RESTING && channel.target() != 0) {
      state = State.FLOWING;
      beginAttempt();
    }
    if (next != null) {
      pump();
      context.remote.flush();
    }
    channel.rest();
    flushLocal();
  }

  /** An empty line has no order to keep, so its next operation begins an attempt, at the channel's latest target. */
  void renewAttempt() {
    if (state != State.FLOWING || line.count() > 0) return;
    beginAttempt();
    adoptReplica();
  }

  private void beginAttempt() {
    if (channel.target() != 0) target = channel.target();
    attempt = context.nextAttempt();
    position = 0;
  }

  /** Nothing of the line may be at the former replica. */
  private void adoptReplica() {
    if (channel.replica() == replica) return;
    // What has just been given to the old sender would stay there.
    flushLocal();
    replica = channel.replica();
    sender = replica == null ? null : new LocalSender(context, replica, this::cameBack);
    for (PendingOperation each = line.first(); each != null; each = each.after) each.enters(sender);
    if (replica == null) replicaReads.strand().forEach(this::take);
  }

  /** The replica here has learned who leads. */
  void leaderIs(long store) {
    if (state != State.FLOWING || store == target || line.count() == 0) return;
    turnAway();
    afterLanding();
  }

  /** True when operations wait in the line, and nothing sets out. */
  boolean isStopped() {
    return state != State.FLOWING && line.count() > 0;
  }

  /** Deadlines rise along the line; one that came from elsewhere may wait a little longer than it must. */
  void expire() {
    long now = loop.nanoTime();
    List<PendingOperation> expired = new ArrayList<>();
    for (PendingOperation each = line.first(); each != null && each.deadlineNanos - now <= 0; each = each.after)
      expired.add(each);
    for (PendingOperation each : expired) {
      // The client of an earlier one may have resumed the line, which then has sent or refused this one.
      if (line.contains(each) && !each.flying)
        finish(each, new RegionFailure.Unavailable("no leader was reached in time"));
    }
  }

  // ---- from region to region

  boolean isIdle() { return line.count() == 0 && replicaReads.isEmpty(); }

  boolean isLeaving() { return leaving; }

  /** See {@link LeaderChannel#leave}. */
  void leave() {
    leaving = true;
    turnAway();
    state = State.DRAINING;
    afterLanding();
  }

  private void left() {
    leaving = false;
    List<PendingOperation> all = replicaReads.leaveWith(line);
    // After a merge, the left region may have forgotten later names of the same stream, and would take an earlier one for forgotten too.
    for (PendingOperation each : all) if (!each.uncertain) each.dropName();
    line.clear();
    next = null;
    context.events.released(channel);
    context.events.left(channel, all);
  }
}
