package io.vertikv.resp.session;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec.Flag;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.node.RegionFacts;
import io.vertikv.resp.pubsub.LoopChannels;
import io.vertikv.resp.pubsub.ReadBarrier;
import io.vertikv.resp.session.client.CloseLog;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.resp.session.stats.KeySampler;
import io.vertikv.resp.session.stats.LoopStatistics;
import io.vertikv.resp.session.stats.StageTimes;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.resp.table.BoundCommand.Kind;
import io.vertikv.resp.trace.LoopTracer;
import io.vertikv.resp.tracking.TrackingLoop;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.fence.IncompleteCopy;
import io.vertikv.txn.fence.WriteFence;
import io.vertikv.txn.region.DirectRead;
import io.vertikv.txn.region.Lane;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.ReplicationWaitHandle;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.WaitHandle;
import io.vertikv.txn.region.WaitingOperation;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** One event loop's part of the front end: its sessions, its door to the regions, its counters. Only for its loop. */
public final class FrontLoop {
  private static final long SWEEP_MILLIS = 1000;
  private static final long NANOS_PER_SECOND = 1_000_000_000L;
  private static final long STUCK_NANOS_MAX = 10 * NANOS_PER_SECOND;

  private final FrontEnd frontEnd;
  private final Loop loop;
  private final RegionGateway gateway;
  private final RegionFacts regions;
  private final LoopStatistics statistics;
  private final StageTimes stageTimes = new StageTimes();
  private final LoopTracer tracer;
  private final KeySampler keySampler = new KeySampler();
  private final Dispatch dispatcher;
  private final TurnBatcher turn;
  private final LoopLoad load;
  private final LoopAdmission admission;
  private final SubscriberBacklog backlog;
  private final CloseLog closeLog;
  private final Monitors monitors = new Monitors(this);
  private final LoopChannels channels;
  private final ReadBarrier barrier;
  private final TrackingLoop tracking;
  private final RoleWatch roleWatch;
  private final Map<Long, Session> sessions = new TreeMap<>();
  private List<Session> paused = new ArrayList<>();
  private Loop.Cancellable sweep;
  private Loop.Cancellable pauseEnd;
  /** Who waits for the end of the drain; null while new connections are welcome. */
  private IntConsumer drained;
  private Loop.Cancellable drainEnd;
  private int cutOff;
  private long replyRefusalsSeen;

  public FrontLoop(FrontEnd frontEnd, Loop loop, RegionGateway gateway, RegionFacts regions) {
    this.frontEnd = frontEnd;
    this.loop = loop;
    this.gateway = gateway;
    this.regions = regions;
    statistics = new LoopStatistics(frontEnd.routes().count());
    dispatcher = frontEnd.dispatchFor(this);
    load = new LoopLoad(frontEnd);
    tracer = new LoopTracer(frontEnd.traces());
    turn = new TurnBatcher(loop, gateway, stageTimes, tracer, () -> admission().admitWaiting());
    admission = new LoopAdmission(frontEnd.admission(), loop, turn);
    backlog = new SubscriberBacklog(frontEnd);
    closeLog = new CloseLog(loop);
    channels = new LoopChannels(frontEnd.channels(), loop, turn::leaving);
    barrier = new ReadBarrier(loop, () -> frontEnd.clients().loops().stream().map(FrontLoop::loop).toList());
    tracking = new TrackingLoop(frontEnd.tracking(), loop);
    roleWatch = new RoleWatch(loop, this::role);
  }

  /** A node that follows a master refuses writes too. The fence of a restore job makes no standby. */
  private String role() {
    SharedSettings settings = frontEnd.databases().settings();
    boolean isFenced = WriteFence.writerOf(settings) != WriteFence.CLIENTS && !IncompleteCopy.isRestoring(settings);
    return isFenced || frontEnd.replication().isFollowing() ? "standby" : "primary";
  }

  RoleWatch roleWatch() { return roleWatch; }

  /** From here on sessions may be opened. */
  public void start() {
    frontEnd.clients().add(this);
    sweep = loop.schedule(SWEEP_MILLIS, this::sweep);
  }

  /**
   * Ends in order: every session runs and answers what it has read, and closes. Those that have not come so far when the
   * drain time is over are cut off. {@code done} hears how many, once, on this loop, when no session is left.
   */
  public void drain(IntConsumer done) {
    drained = done;
    sweep.cancel();
    barrier.stop();
    drainEnd = loop.schedule(frontEnd.config().drainMillis(), this::cutOff);
    for (Session session : List.copyOf(sessions.values())) {
      // A user's limits must not delay the stop.
      session.login().limitBy(null);
      session.drain();
    }
    endDrainWhenEmpty();
  }

  private void cutOff() {
    cutOff = sessions.size();
    for (Session session : List.copyOf(sessions.values())) session.close(CloseReason.STOPPING);
  }

  private void endDrainWhenEmpty() {
    if (!sessions.isEmpty()) return;
    drainEnd.cancel();
    frontEnd.clients().remove(this);
    drained.accept(cutOff);
  }

  /** A connection was accepted. It was refused when null comes back: an error may be on its way, and it will be closed. */
  public Session open(Connection connection) {
    if (drained != null) {
      closeLog.closed(connection.peerAddress(), CloseReason.STOPPING);
      connection.close();
      return null;
    }
    statistics.connections++;
    // Clients must not shut out the node's own follower, standby and jobs.
    int connectionsMax = connection.isInternal() ? Integer.MAX_VALUE : frontEnd.config().limits().connectionsMax();
    if (!frontEnd.clients().admit(connectionsMax)) {
      closeLog.closed(connection.peerAddress(), CloseReason.TOO_MANY_CLIENTS);
      connection.send(Session.encoded(connection, RespReply.error(Errors.TOO_MANY_CLIENTS.text())));
      connection.flush();
      connection.closeAfterSending();
      return null;
    }
    Session session = new Session(frontEnd.clients().nextId(), this, connection);
    sessions.put(session.id(), session);
    session.login().begin();
    return session;
  }

  void closed(Session session) {
    if (sessions.remove(session.id()) == null) return;
    frontEnd.clients().left();
    load.left(session);
    backlog.forget(session);
    if (drained != null) endDrainWhenEmpty();
  }

  public FrontEnd frontEnd() { return frontEnd; }

  public Loop loop() { return loop; }

  public RegionFacts regions() { return regions; }

  public LoopStatistics statistics() { return statistics; }

  public StageTimes stageTimes() { return stageTimes; }

  public LoopTracer tracer() { return tracer; }

  public KeySampler keySampler() { return keySampler; }

  Dispatch dispatcher() { return dispatcher; }

  public TurnBatcher turn() { return turn; }

  public LoopLoad load() { return load; }

  LoopAdmission admission() { return admission; }

  public SubscriberBacklog backlog() { return backlog; }

  public CloseLog closeLog() { return closeLog; }

  public Monitors monitors() { return monitors; }

  public ReadBarrier barrier() { return barrier; }

  /** The subscribers of this loop. */
  public LoopChannels channels() {
    return channels;
  }

  /** The clients of this loop that cache what they read. */
  public TrackingLoop tracking() {
    return tracking;
  }

  /** Null: it is not one of this loop. */
  public Session session(long id) {
    return sessions.get(id);
  }

  /** In the order of their ids. */
  public Collection<Session> sessions() { return sessions.values(); }

  /** A transaction that stays open, over all regions. */
  public OpenTransaction begin() {
    return gateway.begin();
  }

  public void submit(RegionOperation operation) {
    gateway.submit(operation);
    turn.submitted();
  }

  /** See {@link RegionGateway#steps}. */
  public void submitStep(RegionOperation step) {
    loop.execute(() -> {
      gateway.steps().submit(step);
      gateway.steps().flush();
    });
  }

  /** See {@link RegionGateway#submitWalk}. */
  public void submitWalk(RegionOperation operation) {
    gateway.submitWalk(operation);
    turn.submitted();
  }

  /** See {@link RegionGateway#readNow}. */
  public boolean readNow(DirectRead read) { return gateway.readNow(read); }

  /** See {@link RegionGateway#readerForThread}. Any thread. */
  public Predicate<DirectRead> readerForThread(RandomGenerator random) {
    return gateway.readerForThread(random);
  }

  /** See {@link RegionGateway#runInBatch}. */
  public void runInBatch(List<? extends RegionOperation> operations, Consumer<BitSet> then,
      Consumer<RegionFailure> failed) {
    gateway.runInBatch(operations, then, failed);
    turn.submitted();
  }

  /** See {@link RegionGateway#ledHere}. */
  public KeyRange ledHere(byte[] key) { return gateway.ledHere(key); }

  /** See {@link RegionGateway#await}. */
  public WaitHandle await(WaitingOperation operation) {
    turn.submitted();
    return gateway.await(operation);
  }

  /** See {@link RegionGateway#awaitCopies}. */
  public ReplicationWaitHandle awaitCopies(Lane lane, int wanted, IntConsumer told) {
    turn.submitted();
    return gateway.awaitCopies(lane, wanted, told);
  }

  /** See {@link RegionGateway#awaitDisks}. */
  public ReplicationWaitHandle awaitDisks(Lane lane, int wanted, IntConsumer told) {
    turn.submitted();
    return gateway.awaitDisks(lane, wanted, told);
  }

  /** See {@link RegionGateway#submitAgain}. */
  public void submitAgain(RegionOperation operation, RequestId name) {
    gateway.submitAgain(operation, name);
    turn.submitted();
  }

  /** A command has run; failure is its error reply, or null. */
  public void executed(Session session, BoundCommand route, Args args, long nanos, RespReply failure) {
    show(session, route, args, failure != null);
    count(session, route, args, nanos, failure);
  }

  /** The first half of {@link #executed}, for a command that answers later. */
  void show(Session session, BoundCommand route, Args args, boolean failed) {
    keySampler.ran(route, args);
    // An EXEC that has begun is shown behind what it runs.
    if (frontEnd.clients().isMonitored() && (route.kind != Kind.EXEC || failed)) monitors.ran(session, route, args);
  }

  /** The second half, at the reply. */
  void count(Session session, BoundCommand route, Args args, long nanos, RespReply failure) {
    int index = route.index;
    statistics.ran(index, nanos);
    long slowMicros = frontEnd.config().slowMicros();
    if (slowMicros >= 0 && nanos / 1000 >= slowMicros && !route.is(Flag.SKIP_SLOWLOG)) {
      frontEnd.slowLog().add(args, nanos / 1000, loop.wallMillis(), session.peerAddress(), session.name());
    }
    frontEnd.latencyEvents().executed(route.command.is(Flag.FAST), loop, nanos);
    if (failure != null) {
      statistics.failed[index]++;
      RespReply.Failure error = (RespReply.Failure) failure;
      if (route.kind == Kind.SCRIPT) statistics.scriptError(error.text());
      else statistics.error(error);
    }
  }

  /** The session's command has to wait for the end of a pause. */
  void pause(Session session, ClientRegistry.Pause pause) {
    paused.add(session);
    if (pauseEnd != null) return;
    long millis = Math.max(0, (pause.untilNanos() - loop.nanoTime() + 999_999) / 1_000_000);
    pauseEnd = loop.schedule(millis, () -> {
      pauseEnd = null;
      resumeIfOver();
    });
  }

  private void resumeIfOver() {
    ClientRegistry.Pause pause = frontEnd.clients().pause();
    if (pause != null && pause.untilNanos() - loop.nanoTime() <= 0) {
      frontEnd.clients().pauseEnded(pause);
    } else {
      resumePaused();
    }
  }

  /** Each tries its command again; those that still have to wait come back. */
  void resumePaused() {
    if (pauseEnd != null) pauseEnd.cancel();
    pauseEnd = null;
    List<Session> waiting = paused;
    paused = new ArrayList<>();
    for (Session session : waiting) session.retryPaused();
  }

  /** The users have changed: also those who say nothing have to follow. */
  void followUsers() {
    for (Session session : List.copyOf(sessions.values())) if (!session.isClosing()) session.login().follow();
  }

  /** Unread replies fill their memory: a client that reads nothing keeps the others from theirs. */
  private void cutOffStuck() {
    long now = loop.nanoTime();
    for (Session session : List.copyOf(sessions.values())) {
      if (session.delivery().isStuck(STUCK_NANOS_MAX, now)) session.outputExceeded(CloseReason.UNREAD_REPLY);
    }
  }

  private void sweep() {
    // First, so that a sweep that fails is not the last one.
    sweep = loop.schedule(SWEEP_MILLIS, this::sweep);
    statistics.secondPassed();
    keySampler.secondPassed();
    closeLog.summarize();
    backlog.sweep();
    // A reply that was given up has left its room again, and would lack it again.
    long refusals = frontEnd.replyMemory().refusals();
    if (refusals != replyRefusalsSeen || !frontEnd.replyMemory().hasRoom() || load.socketsAreFull()) cutOffStuck();
    replyRefusalsSeen = refusals;
    int idleSeconds = frontEnd.config().idleSeconds();
    if (idleSeconds > 0) {
      long now = loop.nanoTime();
      for (Session session : List.copyOf(sessions.values())) {
        if (now - session.client().activeNanos() > idleSeconds * NANOS_PER_SECOND && session.isIdle()
            && !session.state().listens() && !session.login().isSqlSession())
          session.close(CloseReason.IDLE);
      }
    }
  }
}
