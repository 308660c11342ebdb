package io.vertikv.txn.route;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import io.vertikv.txn.route.wire.PortableOperation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A front-end loop's channel to the leader of one region, which is in this process or in another one, and may change at any time.
 *
 * <p>The channel chooses a <em>target</em>, the store that probably leads. The first refusal by the target ends that choice. The next
 * target is chosen at once if there is a hint, else after a pause that grows, or when the replica here learns of a leader. Three kinds
 * of operations share the target, the pause and the rule for what is {@linkplain #retries sent again}:
 * <ul>
 * <li>Commands keep their order, in the channel's {@link OrderedLine}.
 * <li>Steps of transactions are unordered, and each is sent again by itself. Their sender waits for an outcome before it asks for what
 * rests on it. In the line, a step that ends a transaction could stand behind commands that wait at the region for this very end.
 * <li>Waiting operations are unordered too, and are not sent again: their client looks at its keys first. So no change of leader and no
 * split waits for them.
 * </ul>
 *
 * <p><b>Once.</b> A write carries a {@link io.vertikv.txn.region.RequestId}, under which all replicas remember its outcome. So when it
 * was lost on the way it may be sent again, marked as such, and the leader either runs it or recalls what it did. Only when that fails
 * for good, or there are no names, is the outcome {@link RegionFailure.Unknown}.
 *
 * <p>Most commands of a large cluster open a channel, so opening one sends nothing, sets no timer and draws no random number. See
 * {@link OpenChannels} for how long it lives.
 */
public final class LeaderChannel {
  /** A leader that does not know what became of an earlier sending will hardly know later. */
  private static final int UNKNOWNS_MAX = 3;

  private final ChannelContext context;
  private final Loop loop;
  private final long serial;
  private final LeaderTracker tracker = new LeaderTracker();
  private final OrderedLine line;
  private RegionRoute route;
  /** Null: this store has no replica of the region. */
  private LocalReplica replica;
  private Runnable unlisten = () -> {};
  /** Attempts up to this number began before the target was chosen or the range changed, so their refusals say nothing new. */
  private long outdatedAttempt;
  /** The way of unordered operations to {@link #replica}; null until one takes it. */
  private LocalSender unorderedSender;
  /** Unordered operations that wait for a target. */
  private List<PendingOperation> returning = new ArrayList<>();
  /** Unordered and waiting operations that were sent and have not come back. */
  private int unorderedUnderWay;
  private Loop.Cancellable timer;
  private boolean retryScheduled;
  private boolean closed;
  /** For {@link OpenChannels}: the channel is among the candidates for closing. */
  boolean released;

  LeaderChannel(ChannelContext context, RegionRoute route, long serial) {
    this.context = context;
    this.loop = context.loop;
    this.route = route;
    this.serial = serial;
    this.line = new OrderedLine(context, this);
    seek(true);
  }

  /** True when the failure says nothing about the operation but that it was not run there, or that this is not known. */
  public static boolean bounces(RegionFailure failure) {
    return switch (failure) {
      case null -> false;
      case RegionFailure.NotLeader _, RegionFailure.Unavailable _, RegionFailure.Unknown _ -> true;
      case RegionFailure.EpochNotMatch _, RegionFailure.SeveralRegions _, RegionFailure.OtherSettings _,
          RegionFailure.Conflict _, RegionFailure.TooOld _, RegionFailure.LockTimeout _, RegionFailure.Deadlock _,
          RegionFailure.IdleTimeout _, RegionFailure.Busy _, RegionFailure.DiskFull _, RegionFailure.Defect _,
          RegionFailure.TooLarge _ ->
        false;
    };
  }

  /** True when the failure ends the operation's attempt. A store whose answer is not understood may well be the leader. */
  static boolean endsAttempt(RegionFailure failure) {
    return bounces(failure) && failure != RemoteSender.GARBLED;
  }

  OrderedLine line() { return line; }

  /** Null: this store has no replica of the region. */
  LocalReplica replica() { return replica; }

  /** 0: no leader is known. */
  long target() { return tracker.target(); }

  private boolean leadsHere() { return replica != null && replica.store() == target(); }

  /** Sends what was submitted to this channel for a replica in this process. */
  void flushLocal() {
    line.flushLocal();
    if (unorderedSender != null) unorderedSender.flush();
  }

  // ---- the search for the leader

  /** A channel with no target looks for one only while operations wait, so a new operation may have to begin the search. */
  boolean findsTarget() {
    if (target() == 0 && timer == null && !retryScheduled) seek(true);
    return target() != 0;
  }

  /** @param patient some time has passed since the last refusal, or there is news */
  private void seek(boolean patient) {
    findReplica();
    if (tracker.despairs(route)) context.events.doubted(route);
    tracker.set(patient, replica == null ? null : replica.leader(), route);
    outdatedAttempt = context.lastAttempt();
    line.resume();
  }

  /** Looks up this store's replica, since replicas come and go without notice to the channel. */
  void findReplica() {
    LocalReplica now = context.replicas.find(route.region());
    if (now == replica) return;
    // What has just been given to the old sender would stay there.
    if (unorderedSender != null) unorderedSender.flush();
    unorderedSender = null;
    unlisten.run();
    replica = now;
    // A refusal by the former replica says nothing about this one.
    if (now != null) tracker.forget();
    unlisten = now == null ? () -> {} : now.leader().listen(loop, this::leaderChanged);
  }

  /**
   * Turns to this store's replica if it leads. A replica that came after the last look tells the channel nothing, and what is refused
   * here never bounces: without this, a region that split off or moved here would not be swept.
   */
  void followOwnReplica() {
    findReplica();
    if (replica != null && replica.leads()) leaderChanged();
  }

  private void leaderChanged() {
    if (closed) return;
    if (replica != null && replica.leader().isRemoved()) dropReplica();
    tracker.forget();
    long leader = replica == null ? 0 : replica.leader().leaderStore();
    if (leader != 0) line.leaderIs(leader);
    if (target() == 0 || leader != 0 && leader != target()) seek(true);
    afterNews();
  }

  /** A channel whose target keeps answering never looks for its replica again, and would keep a removed one in memory. */
  private void dropReplica() {
    findReplica();
    line.renewAttempt();
  }

  /** A channel that is in use stays with its target until that refuses, since the route may come from a store that is behind. */
  private void routeLeaderChanged() {
    if (closed || target() != 0 && !isUnused()) return;
    findReplica();
    if (replica != null || route.leaderStore() == 0 || route.leaderStore() == target()) return;
    tracker.forget();
    tracker.hint(route.leaderStore());
    seek(true);
    afterNews();
  }

  private void afterNews() {
    if (target() != 0 && !returning.isEmpty()) retrySoon();
    context.events.released(this);
  }

  /** The operation has its outcome. */
  void succeeded(PendingOperation pending) {
    if (pending.attempt > outdatedAttempt) tracker.succeeded();
  }

  /**
   * Takes note of a failure that {@linkplain #endsAttempt ends an attempt}.
   *
   * @return whether the operation may be sent again; if not, the failure is its end
   */
  boolean retries(PendingOperation pending, RegionFailure failure) {
    refused(pending.attempt, failure);
    if (!(failure instanceof RegionFailure.Unknown)) return true;
    pending.uncertain |= !pending.reads();
    if (failure != RemoteSender.LOST && ++pending.unknowns >= UNKNOWNS_MAX) return false;
    return pending.reads() || pending.isNamed();
  }

  private void refused(long attempt, RegionFailure failure) {
    if (attempt <= outdatedAttempt || target() == 0) return;
    if (failure instanceof RegionFailure.NotLeader(long store)) tracker.hint(store);
    tracker.refused();
    tracker.attemptEnds();
    tracker.rest();
    retrySoon();
  }

  /** Never acts within the call of the region that has just refused: it may be in the middle of refusing more. */
  private void retrySoon() {
    if (retryScheduled) return;
    retryScheduled = true;
    loop.execute(() -> {
      retryScheduled = false;
      if (!closed && target() == 0) seek(false);
      if (closed || target() != 0) placeReturning();
      else rest();
    });
  }

  /** Sets the timer for the next look at the leader and at deadlines, if an operation waits for it. */
  void rest() {
    if (timer != null || closed || returning.isEmpty() && !line.isStopped()) return;
    timer = loop.schedule(tracker.restMillis(context.config.retryMillis()), this::tick);
  }

  private void tick() {
    timer = null;
    line.expire();
    // A merged region has no leader to wait for, and another loop may have learned that.
    if (target() == 0) context.events.learned(List.of());
    if (closed) return;
    if (target() == 0) seek(true);
    rest();
    placeReturning();
    line.flushLocal();
  }

  // ---- unordered operations

  void sendUnordered(PendingOperation pending) {
    if (!findsTarget()) {
      returning.add(pending);
      rest();
      return;
    }
    RegionFailure refused = leadsHere() ? null : context.intake.formLate(pending);
    if (refused != null) {
      loop.execute(() -> pending.fail(refused));
      return;
    }
    // A region forgets the names of a stream from its beginning on: one that was not done sets out under a new one.
    if (context.config.requestIds() && !pending.reads() && !pending.uncertain) context.nameUnordered(pending);
    pending.setsOut(context.nextAttempt());
    unorderedUnderWay++;
    if (leadsHere()) {
      if (unorderedSender == null)
        unorderedSender = new LocalSender(context, replica, back -> unorderedCameBack(back, back.failure));
      pending.enters(unorderedSender);
      unorderedSender.submit(pending);
    } else {
      context.remote.submit(pending, pending.head(route.region(), context.unorderedStream, 0),
          context.remote.windowOf(target()), loop.nanoTime() + context.config.answerWaitNanos(),
          this::unorderedCameBack);
    }
  }

  private void unorderedCameBack(PendingOperation pending, RegionFailure failure) {
    pending.lands();
    unorderedUnderWay--;
    context.events.released(this);
    if (failure == null) {
      succeeded(pending);
      pending.succeed();
      return;
    }
    if (failure instanceof RegionFailure.EpochNotMatch moved) {
      // If that is news, the refusal becomes outdated. If not, the store is behind, and is given time.
      context.events.learned(moved.current());
      refused(pending.attempt, failure);
    } else if (!endsAttempt(failure) || !retries(pending, failure)) {
      pending.fail(failure);
      return;
    }
    returning.add(pending);
    retrySoon();
  }

  private void placeReturning() {
    if (returning.isEmpty()) return;
    List<PendingOperation> all = returning;
    returning = new ArrayList<>();
    context.events.released(this);
    context.events.returned(all);
  }

  // ---- waiting operations

  /** Sends the operation to the target. A store that knows better sends it back. */
  WaitHandle await(WaitingOperation operation) {
    if (line.isLeaving() || !findsTarget()) return RefusedWait.of(loop, operation, new RegionFailure.NotLeader(0));
    if (!context.hasRoomForWait())
      return RefusedWait.of(loop, operation, new RegionFailure.Busy("too many clients wait for keys to be written"));
    if (operation.written() != null) operation.written().in(route);
    return leadsHere() ? awaitHere(operation) : awaitAway(operation);
  }

  private WaitHandle awaitHere(WaitingOperation operation) {
    boolean named = context.config.requestIds() && !operation.mayBeRepeated();
    LocalWait wait = new LocalWait(operation, loop, replica, named ? context.nameOf(operation) : null,
        beginWait(operation));
    wait.send();
    return wait;
  }

  private WaitHandle awaitAway(WaitingOperation operation) {
    if (!(operation instanceof PortableOperation portable))
      return RefusedWait.of(loop, operation, new RegionFailure.NotLeader(target()));
    ByteWriter out = new ByteWriter();
    portable.writeTo(out);
    byte[] form = out.finish();
    int bytesMax = context.config.limits().operationBytesMax();
    if (form.length > bytesMax)
      return RefusedWait.of(loop, operation, new RegionFailure.TooLarge(form.length, bytesMax));
    RemoteWait wait = new RemoteWait(context, operation, route.region(), target(), beginWait(operation));
    wait.send(form);
    return wait;
  }

  /** Returns what ends the wait. */
  private Consumer<RegionFailure> beginWait(WaitingOperation operation) {
    long attempt = context.nextAttempt();
    context.countWaits(1);
    unorderedUnderWay++;
    return failure -> {
      context.countWaits(-1);
      unorderedUnderWay--;
      context.events.released(this);
      learnFromWait(attempt, failure);
      if (failure == null) operation.completed();
      else operation.failed(failure);
    };
  }

  /**
   * Takes what a refusal says about routes, settings and the leader. A client that is blocked in several regions may send nothing but waits through this
   * router, because its looks may be handed over.
   */
  private void learnFromWait(long attempt, RegionFailure failure) {
    if (failure instanceof RegionFailure.EpochNotMatch(List<RegionRoute> current, SharedSettings settings)) {
      context.events.learned(settings);
      context.events.learned(current);
      refused(attempt, failure);
    } else if (failure instanceof RegionFailure.NotLeader) {
      refused(attempt, failure);
    }
  }

  // ---- from region to region

  RegionRoute route() { return route; }

  /** The channel's number among those of its router, which updates the older channels first. */
  long serial() {
    return serial;
  }

  /** Takes the region's new route. If the range has changed, the line must hold no operation that was placed by the old range. */
  void route(RegionRoute now) {
    if (now.epoch().version() != route.epoch().version()) outdatedAttempt = context.lastAttempt();
    if (now.leaderStore() != route.leaderStore()) loop.execute(this::routeLeaderChanged);
    route = now;
    context.events.released(this);
  }

  /** The region is not what it was. {@link ChannelEvents#left} follows, when all that the line has under way has come back. */
  void leave() {
    outdatedAttempt = context.lastAttempt();
    line.leave();
  }

  /** The line has left, and goes on with what the region is now. */
  void arrive(RegionRoute now) {
    route = now;
    seek(true);
  }

  boolean isUnused() { return line.isIdle() && !line.isLeaving() && unorderedUnderWay == 0 && returning.isEmpty(); }

  /** True when a new channel would begin at another store, and would have to search for the leader again. */
  boolean knowsMoreThanRoute() {
    LocalReplica now = context.replicas.find(route.region());
    return target() != (now == null ? route.leaderStore() : now.leader().leaderStore());
  }

  boolean isClosed() { return closed; }

  /** The line must be idle. Unordered operations are placed anew when they come back. */
  void close() {
    closed = true;
    unlisten.run();
    if (timer != null) timer.cancel();
    if (!returning.isEmpty()) retrySoon();
  }
}
