package io.vertikv.resp.session;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Errors;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.acl.CommandAudit;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.protocol.RespEncoder;
import io.vertikv.resp.replication.ReplicaConnection;
import io.vertikv.resp.session.client.BlockedCommand;
import io.vertikv.resp.session.client.Client;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.resp.session.client.Subscriptions;
import io.vertikv.resp.session.output.DeferredReply;
import io.vertikv.resp.session.output.ReplyPromise;
import io.vertikv.resp.table.BoundCommand;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.Tx;
import io.vertikv.txn.region.OpenTransaction;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionOperation.Mode;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One connection, on one loop. {@link FlowControl} takes commands from its input, the dispatcher says what happens to them,
 * {@link ReplyWriter} sends what comes of them in order, and {@link SessionState} is what they leave for the next ones. Here it is
 * held together: how a session command runs, how one waits, how a connection ends.
 */
public final class Session implements ReplicaConnection.Link {
  private final long id;
  private final FrontLoop frontLoop;
  private final Connection connection;
  private final RespConfig.Limits limits;
  private final Client client;
  private final SessionState state = new SessionState();
  private final ReplyWriter delivery;
  private final FlowControl intake;
  private final Login login;
  private final SessionAdmission admission;

  private boolean receiving;
  private boolean closing;
  /** The connection is gone; what it had brought may still be run. */
  private boolean gone;
  private boolean closed;
  private DeferredReply deferred;
  private boolean inExec;
  private Args pausedArgs;
  private BoundCommand pausedRoute;
  /** Null: no command that may wait is under way. */
  private BlockedCommand blocking;
  /** Null until it subscribes on a cluster. */
  private Confirmations confirmations;
  /** Null until it publishes. */
  private PublishWait publishWait;

  Session(long id, FrontLoop frontLoop, Connection connection) {
    this.id = id;
    this.frontLoop = frontLoop;
    this.connection = connection;
    RespConfig config = frontLoop.frontEnd().config();
    limits = config.limits();
    client = new Client(frontLoop.loop().nanoTime());
    delivery = new ReplyWriter(this, new OutputBuffer(this, connection, limits.outputBytesHigh()));
    intake = new FlowControl(this, connection, delivery, limits);
    login = new Login(this, frontLoop.frontEnd().access());
    admission = new SessionAdmission(this);
  }

  // What the connection says.

  /** Bytes came; they are copied. */
  public void received(ByteBuf bytes) {
    if (closing || closed) return;
    long nowNanos = frontLoop.loop().nanoTime();
    int length = bytes.readableBytes();
    if (!intake.append(bytes, nowNanos)) {
      overloaded();
      return;
    }
    client.active(nowNanos, length);
    takeCommands();
  }

  /** Commands came from a client in this process, which has the replies to all earlier ones. */
  public void received(List<Args> commands) {
    if (closing || closed) return;
    long nowNanos = frontLoop.loop().nanoTime();
    client.active(nowNanos, intake.append(commands, nowNanos));
    takeCommands();
  }

  /** The wait for the user's limits, or for admission, is over. It is not counted as a stage of the commands. */
  void turnCame() {
    if (closed) return;
    long nowNanos = loop().nanoTime();
    client.active(nowNanos, 0);
    delivery.pace().received(frontLoop.statistics().commands, nowNanos);
    intake.endDelay();
    takeCommands();
    // A client without a socket learns from the flush that nothing is held any more.
    delivery.output().toSend();
  }

  private void takeCommands() {
    receiving = true;
    try {
      intake.proceed();
    } finally {
      receiving = false;
    }
  }

  /** True while commands are taken that have just come. */
  public boolean isReceiving() { return receiving; }

  /** A request that cannot be finished cannot be skipped either. */
  private void overloaded() {
    frontLoop.statistics().error(Errors.OVERLOADED.text());
    turnAway(RespReply.error(Errors.OVERLOADED.text()), CloseReason.INPUT_MEMORY);
  }

  /** The kernel took bytes. */
  public void sent() {
    if (state.isToldUnasked()) frontLoop.backlog().progressed(this);
    if (delivery.output().isFlushingEarly()) return;
    delivery.taken();
    intake.madeRoom();
  }

  // Commands.

  void accept(Args args) {
    client.command();
    frontLoop.statistics().commands++;
    delivery.wish().nextCommand();
    frontLoop.dispatcher().dispatch(this, args);
  }

  /** Runs a session command; LATER: its answer is to be had by {@link #takeAnswer}. */
  public RespReply run(BoundCommand route, Args args) {
    long start = frontLoop.loop().nanoTime();
    CommandAudit audit = login.audit(route, inExec);
    RespReply reply;
    try {
      reply = frontEnd().code(route).run(this, args);
      // A block measures its replies together.
      if (!inExec && RespEncoder.lengthUpTo(reply, limits.outputBytesMax()) > limits.outputBytesMax())
        throw Errors.REPLY_TOO_LARGE;
    } catch (CommandError error) {
      reply = RespReply.error(error.text());
    }
    long nanos = frontLoop.loop().nanoTime() - start;
    if (reply == SessionCommand.LATER) {
      DeferredReply promise = deferred;
      frontLoop.show(this, route, args, false);
      promise.observe(given -> {
        if (audit != null) audit.ended(route, args, given);
        frontLoop.count(this, route, args, nanos + promise.workNanos(frontLoop.loop()), failureIn(given));
      });
    } else {
      if (audit != null) audit.ended(route, args, reply);
      frontLoop.executed(this, route, args, nanos, failureIn(reply));
    }
    return reply;
  }

  private static RespReply failureIn(RespReply reply) { return reply instanceof RespReply.Failure ? reply : null; }

  /**
   * For a session command that works elsewhere, once all that came before the command is answered. Returns LATER. Unlike with {@link #later}, the time
   * until the reply is no wait, and counts in SLOWLOG and INFO.
   */
  public RespReply workLater(Consumer<ReplyPromise> work) {
    DeferredReply promise = new DeferredReply();
    deferred = promise;
    whenAnswered(() -> {
      promise.beginWork(frontLoop.loop());
      work.accept(promise);
    });
    return SessionCommand.LATER;
  }

  /** For a session command that answers later: see {@link SessionCommand}. */
  public ReplyPromise later() {
    deferred = new DeferredReply();
    return deferred;
  }

  /** Asked by a session command: whether anything that came before it has no answer yet. */
  public boolean hasUnanswered() {
    return delivery.outstanding() > (inExec ? 1 : 0);
  }

  public boolean isInExec() { return inExec; }

  /** Asked by a command that has its place in the line of replies: whether any before it has no answer yet. */
  public boolean hasEarlier() {
    return delivery.outstanding() > 1;
  }

  /** Runs a session command of a block, while EXEC has its place in the line of replies. */
  public RespReply runInExec(BoundCommand route, Args args) {
    inExec = true;
    try {
      return run(route, args);
    } finally {
      inExec = false;
    }
  }

  /** For a session command that answers later: runs the task once all that came before the command is answered, perhaps now. */
  public void whenAnswered(Runnable task) {
    if (hasUnanswered()) delivery.whenFirst(task);
    else task.run();
  }

  public DeferredReply takeAnswer() {
    DeferredReply taken = deferred;
    if (taken == null) throw new IllegalStateException("a command answers later and has not taken an Answer");
    deferred = null;
    return taken;
  }

  /** For a session command: runs the work as one operation on the data and answers with its outcome. Returns LATER. */
  public RespReply transact(Mode mode, Function<Tx, RespReply> work) {
    return transact(mode, null, work);
  }

  /** The same for work on one Redis key. @param header of it; null: on none */
  public RespReply transact(Mode mode, byte[] header, Function<Tx, RespReply> work) {
    frontLoop.submit(new WorkOperation(state.lane(), mode, header, work, later()));
    return SessionCommand.LATER;
  }

  /** For a session command that has more to do than that: reads, then hands on the outcome, a failure too. */
  public void look(Function<Tx, RespReply> work, Consumer<RespReply> then) {
    frontLoop.submit(new WorkOperation(state.lane(), Mode.READ, null, work, then::accept));
  }

  /** As {@link #look}, but later commands of the session do not wait for it, and it does not wait for earlier ones. */
  public void lookOutOfTurn(Function<Tx, RespReply> work, Consumer<RespReply> then) {
    frontLoop.submit(new WorkOperation(null, Mode.READ, null, work, then::accept));
  }

  /** No further command is taken until {@link #resume}. */
  public void holdBack(Args args) {
    pausedArgs = args;
    intake.hold();
    frontLoop.frontEnd().clients().blocked(1);
  }

  /** @param start dispatches the command that was held back, unless the connection is closed */
  public void resume(Runnable start) {
    if (closed) return;
    pausedArgs = null;
    pausedRoute = null;
    frontLoop.frontEnd().clients().blocked(-1);
    start.run();
    intake.release();
  }

  public void pause(Args args, BoundCommand route) {
    pausedRoute = route;
    holdBack(args);
    frontLoop.pause(this, frontLoop.frontEnd().clients().pause());
  }

  void retryPaused() {
    if (closed) return;
    Args args = pausedArgs;
    BoundCommand route = pausedRoute;
    if (frontLoop.dispatcher().mustWait(this, route, args)) {
      frontLoop.pause(this, frontLoop.frontEnd().clients().pause());
      return;
    }
    resume(() -> frontLoop.dispatcher().admitted(this, route, args));
  }

  public boolean isPaused() { return pausedArgs != null; }

  /** No further command is taken until {@link #unblocked}. After a {@link #drain}, the command is released within this call. */
  public void blocks(BlockedCommand by) {
    blocking = by;
    intake.hold();
    // The socket is not read any more, so nothing else would end the wait.
    if (intake.isDraining()) by.release(BlockedCommand.Release.CLOSE);
  }

  public void unblocked() {
    blocking = null;
    intake.release();
  }

  /** Null: no command that may wait is under way. */
  public BlockedCommand blocking() {
    return blocking;
  }

  public boolean isBlocked() { return blocking != null && blocking.isBlocked(); }

  public void open(OpenTransaction begun) {
    state.open(begun);
    admission.transactionBegins();
    // It may have waited for its timestamp for longer than its client for it.
    if (closed) state.dropTransaction();
  }

  /**
   * For a session command that drops it. The answer waits for those of the transaction's commands: they have yet to read, and what comes next could
   * change that.
   */
  public RespReply dropTransaction(RespReply then) {
    boolean isFirst = state.transaction() == null || !hasUnanswered();
    state.dropTransaction();
    if (isFirst) return then;
    ReplyPromise answer = later();
    whenAnswered(() -> answer.reply(then));
    return SessionCommand.LATER;
  }

  /** To the regions, or to the transaction that is open. */
  public void submit(RegionOperation operation) {
    OpenTransaction transaction = state.transaction();
    if (transaction == null) {
      frontLoop.submit(operation);
    } else {
      if (operation.mode() != Mode.READ) state.lane().written().anywhere();
      transaction.submit(operation);
      transaction.flush();
    }
  }

  /** False: nothing can be sent to it that it has not asked for. */
  public boolean hearsMessages() {
    return connection.hearsMessages();
  }

  /** See {@link Connection#takesStreams}. */
  public boolean takesStreams() { return connection.takesStreams(); }

  /** Made when there are none. */
  public Subscriptions subscriptions() {
    if (state.subscriptions() == null) {
      state.subscriptions(new Subscriptions(frontLoop.channels(), delivery));
      frontEnd().channels().subscribers(1);
    }
    return state.subscriptions();
  }

  public Confirmations confirmations() {
    if (confirmations == null) confirmations = new Confirmations(this);
    return confirmations;
  }

  /** See {@link Confirmations#defers}. */
  public boolean defers(BoundCommand route, Args args) {
    return confirmations != null && confirmations.defers(route, args);
  }

  /** See {@link PublishWait#defers}. */
  public boolean defersPublishing(BoundCommand route, Args args) {
    if (publishWait == null) publishWait = new PublishWait(this);
    return publishWait.defers(route, args);
  }

  /** Asked by a PUBLISH: whether its message could overtake those of an earlier script or block of this connection. */
  public boolean takeFollowsTransaction() {
    return publishWait != null && publishWait.takeFollowsTransaction();
  }

  public void forgetEmptySubscriptions() {
    if (state.subscriptions() == null || !state.subscriptions().isEmpty()) return;
    state.subscriptions(null);
    frontEnd().channels().subscribers(-1);
  }

  /** RESET, or the end. */
  public void stopListening() {
    stopTracking();
    if (state.monitors()) frontLoop.monitors().remove(this);
    if (state.subscriptions() == null) return;
    state.subscriptions().clear();
    forgetEmptySubscriptions();
  }

  /** CLIENT TRACKING OFF. */
  public void stopTracking() {
    if (state.tracking() == null) return;
    state.tracking().end();
    state.tracking(null);
  }

  // Replies.

  /** Takes the next place in the line of replies. */
  public <T extends PendingReply> T enqueue(T pending) {
    delivery.enqueue(pending);
    return pending;
  }

  /** The same for a command that keeps so much in memory until it is answered. */
  public <T extends PendingReply> T enqueue(T pending, long bytes) {
    long expected = bytes + (pending.route.repliesWithData ? intake.forecast().next() : 0);
    pending.weighs(expected);
    intake.outstanding(expected);
    admission.enter(pending, bytes);
    if (state.tracking() != null) pending.follow(state.tracking());
    return enqueue(pending);
  }

  /** The reply of the command that is being dispatched. */
  public void reply(RespReply reply) { delivery.reply(reply); }

  /** The client has taken so much of long replies, or never will. */
  public void taken(long replyBytes) {
    if (replyBytes == 0) return;
    intake.made(-replyBytes);
    frontEnd().replyMemory().use(-replyBytes);
  }

  /** A place in the line has its reply, and what its command kept in memory is free. */
  public void answered(long bytes) {
    intake.settled(bytes);
    if (closed) return;
    delivery.sendAnswered();
    intake.madeRoom();
  }

  /** The end of the turn: everything written goes out. */
  void flush() {
    if (closed) return;
    delivery.flush();
    if (closed) return;
    if (closing && delivery.isEmpty()) {
      connection.closeAfterSending();
      return;
    }
    if (!delivery.isEmpty()) delivery.sendAnswered();
    if (state.isToldUnasked() || delivery.hasOverflowed()) frontLoop.backlog().look(this);
    intake.madeRoom();
  }

  static ByteBuf encoded(Connection connection, RespReply reply) {
    ByteBuf bytes = connection.buffer();
    RespEncoder.write(reply, 2, bytes);
    return bytes;
  }

  // End.

  /** Takes no further command; closes when the replies to the earlier ones have left. */
  @Override
  public void closeAfterReplies() {
    closing = true;
    stopListening();
    if (gone) end();
    else delivery.output().toSend();
  }

  /** The same when the client has not asked for it: the log says why. */
  public void closeAfterReplies(CloseReason reason) {
    if (!closing && !closed) frontLoop.closeLog().closed(peerAddress(), reason);
    closeAfterReplies();
  }

  /** Says why it is not served, and closes. */
  void turnAway(RespReply why, CloseReason reason) {
    reply(why);
    closeAfterReplies(reason);
  }

  /** The same from a session command whose own reply is not to be sent. */
  public void closeWithoutReply() {
    delivery.wish().turnOff();
    closeAfterReplies();
  }

  /**
   * Reads no more from the socket, but runs every whole command that was read, answers it, and closes then: the server stops,
   * or the client has said that it sends no more. A command that was read in part is dropped, and so is an open block; one
   * that CLIENT PAUSE holds back waits for the end of the pause.
   */
  public void drain() {
    if (closing || closed) return;
    intake.drain();
    if (blocking != null) blocking.release(BlockedCommand.Release.CLOSE);
  }

  /** Closes at once; replies that have not left are lost, and commands that have not begun are not run. */
  @Override
  public void close() {
    if (closed) return;
    closing = true;
    if (!gone) connection.close();
    end();
  }

  /** The same when the client has not asked for it: the log says why. */
  public void close(CloseReason reason) {
    if (!closed) frontLoop.closeLog().closed(peerAddress(), reason);
    close();
  }

  /**
   * Runs a step of a task that serves many sessions, so that the others get their turns after a defect. The loop logs the defect. The connection is
   * closed, because a command may lack its reply, and later replies would answer the wrong commands.
   */
  void closeOnDefect(Consumer<Session> step) {
    try {
      step.accept(this);
    } catch (RuntimeException defect) {
      OutcomeNotifier.throwLater(loop(), defect);
      close(CloseReason.DEFECT);
    }
  }

  /** More replies than the connection can hold: closes at once. */
  public void outputExceeded(CloseReason reason) {
    frontLoop.statistics().outputLimitCloses++;
    close(reason);
  }

  /** The client has closed the connection, or only its sending side. */
  public void inputEnded() {
    admission.inputEnded();
    drain();
  }

  /** Nobody hears the replies any more. */
  public void unheard() {
    delivery.mute();
    if (!delivery.output().isFlushingEarly()) intake.madeRoom();
  }

  /**
   * The connection is gone. Operations under way go on, and whole commands that had come are run, as if they had been a
   * moment earlier: the client sent them, and cannot know how far the server had come. Those that wait for their user's limits are dropped,
   * and under overload those that wait for admission.
   */
  public void disconnected() {
    if (closed || gone) return;
    gone = true;
    stopListening();
    delivery.mute();
    boolean ranAll = pausedArgs == null && !intake.awaitsAdmission() && intake.decoder().pendingBytes() == 0
        && (confirmations == null || !confirmations.hasDeferred())
        && (publishWait == null || !publishWait.isWaiting());
    if (closing || ranAll || isBlocked() || intake.awaitsUserLimits()) end();
    else drain();
    admission.dropIfGone();
  }

  private void end() {
    if (closed) return;
    closed = true;
    if (isPaused()) frontLoop.frontEnd().clients().blocked(-1);
    if (blocking != null) blocking.leave();
    login.standFor(null);
    login.limitBy(null);
    admission.end();
    frontLoop.closed(this);
    stopListening();
    delivery.end();
    state.end();
    intake.count();
  }

  // Who it is.

  public long id() { return id; }

  @Override
  public Loop loop() { return frontLoop.loop(); }

  public FrontEnd frontEnd() { return frontLoop.frontEnd(); }

  public FrontLoop frontLoop() { return frontLoop; }

  public Client client() { return client; }

  public SessionState state() { return state; }

  public FlowControl intake() { return intake; }

  public SessionAdmission admission() { return admission; }

  public ReplyWriter delivery() { return delivery; }

  /** The number that SELECT chose. */
  public int db() { return state.db(); }

  /** 2 or 3. */
  public int protocol() { return state.protocol(); }

  public void speak(int protocol) { state.speak(protocol); }

  public Login login() { return login; }

  /** See {@link Connection#logsInBlindly}. */
  public boolean logsInBlindly() { return connection.logsInBlindly(); }

  /** It is the node's own: no user stands behind it, and it writes while a Redis is followed. */
  public boolean isInternal() {
    return connection.isInternal();
  }

  /** See {@link Connection#isClusterClient}. */
  public boolean isClusterClient() {
    return connection.isClusterClient();
  }

  /** True if another node tells this client of the keys, see {@link ClusterClients}. Blocks always see all keys. */
  public boolean seesNoKeys() {
    return isClusterClient() && !inExec && !frontEnd().clusterClients().isSenior();
  }

  /** It has said PSYNC. */
  public boolean isReplica() { return state.replica() != null && state.replica().isFed(); }

  /** For a replica, which gets no replies any more. Returns how many bytes the kernel has yet to take. */
  @Override
  public long sendUnasked(byte[] bytes) {
    if (closing || closed) return -1;
    connection.send(Unpooled.wrappedBuffer(bytes));
    connection.flush();
    client.active(loop().nanoTime(), 0);
    return gone ? -1 : connection.unsentBytes();
  }

  /** See {@link Connection#isReplicaClient}. */
  public boolean isReplicaClient() {
    return connection.isReplicaClient();
  }

  /** See {@link Connection#unixSocket}. */
  public String unixSocket() { return connection.unixSocket(); }

  /** See {@link Connection#isOfSqlLayer}. */
  public boolean isOfSqlLayer() { return connection.isOfSqlLayer(); }

  public boolean usesTls() { return connection.usesTls(); }

  /** Its client is on this machine. */
  public boolean isLocal() { return connection.isLocal(); }

  public String name() { return client.name(); }

  /** As CLIENT SETINFO told it; empty: not told. */
  public String libraryName() { return client.libraryName(); }

  @Override
  public String peerAddress() { return connection.peerAddress(); }

  public String localAddress() { return connection.localAddress(); }

  /** Nothing under way. */
  boolean isIdle() {
    return delivery.outstanding() == 0 && !delivery.output().isUnfinished() && !intake.isHeld();
  }

  /** Every whole command that was received has been run and answered. */
  public boolean hasAnsweredAll() {
    return isIdle() && !intake.isFull();
  }

  /** Replies and messages that the client has not taken. */
  public long unsent() {
    return closed ? 0 : delivery.output().unsentBytes() + delivery.waitingBytes();
  }

  /** It takes no further command. */
  public boolean isClosing() { return closing; }

  /** The connection is gone; what it had brought may still be run. */
  boolean isGone() { return gone; }

  public boolean isClosed() { return closed; }
}
