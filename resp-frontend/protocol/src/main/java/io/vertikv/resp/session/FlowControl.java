package io.vertikv.resp.session;

import io.netty.buffer.ByteBuf;
import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.node.RespConfig;
import io.vertikv.resp.protocol.ProtocolError;
import io.vertikv.resp.protocol.RespDecoder;
import io.vertikv.resp.session.client.CloseReason;
import io.vertikv.resp.session.client.Connection;
import io.vertikv.resp.session.output.ReplyForecast;
import java.util.List;

/**
 * A session's flow control: when commands are taken from the input, and when the socket is read.
 *
 * <p>Commands are taken only while there is room for what they cause. Three things stop it: too many outstanding commands, too
 * many unsent bytes of replies, and a command that holds the connection (WATCH, a paused write, a user's limits, admission, an answer that comes later).
 * While it is stopped and enough input waits, the socket is not read, so that the client is stopped by TCP; {@link #proceed} is
 * called by whatever may have ended it. Half of each bound must be free again, so that the socket is not switched at every reply;
 * but for unsent bytes: the socket says that it has taken half of them only if they were too many.
 */
public final class FlowControl {
  private final Session session;
  private final FrontLoop frontLoop;
  private final Connection connection;
  private final ReplyWriter delivery;
  private final OutputBuffer output;
  private final RespConfig.Limits limits;
  private final RespDecoder decoder;
  private final PostponedReads postponed;
  private final ReplyForecast forecast = new ReplyForecast();

  /** Commands that are not answered. */
  private long outstandingBytes;
  /** Long replies that the client has not taken. */
  private long replyBytes;
  /** As counted in the loop's load. */
  private long inputBytes;
  private boolean countedAsSmall;
  /** Of the keys of a blocked command, or of a WATCH in flight. */
  private long waitBytes;
  /** A command that has had to wait for its user's limits or for admission, and is the next to run; null: none. */
  private Args delayed;
  /** What that command keeps in memory if it waits for admission; otherwise 0. */
  private long unadmittedBytes;
  /** Dispatches a command that was taken and has had to wait; null: there is none. */
  private Runnable deferred;
  private int holds;
  private boolean full;
  private boolean reading = true;
  private boolean proceeding;
  private boolean draining;

  FlowControl(Session session, Connection connection, ReplyWriter delivery, RespConfig.Limits limits) {
    this.session = session;
    this.connection = connection;
    this.delivery = delivery;
    this.limits = limits;
    output = delivery.output();
    frontLoop = session.frontLoop();
    postponed = new PostponedReads(session, limits.outputBytesHigh());
    decoder = new RespDecoder(new RespDecoder.Bounds(limits.bulkBytesMax(), limits.argumentsMax(),
        limits.inlineBytesMax(), limits.requestBytesMax(), limits.stranger()));
  }

  public RespDecoder decoder() { return decoder; }

  public ReplyForecast forecast() { return forecast; }

  public PostponedReads postponed() { return postponed; }

  /** Of long replies. */
  long untakenBytes() { return replyBytes; }

  /** False: there is more than may be kept, and nothing was taken. */
  boolean append(ByteBuf bytes, long nowNanos) {
    if (decoder.pendingBytes() > limits.inputBytesMax() && frontLoop.load().inputExhausted(inputBytes)) return false;
    countInput(bytes.readableBytes(), nowNanos);
    decoder.append(bytes);
    return true;
  }

  /** The client has the replies to all earlier commands, so nothing else waits in the input. Returns the bytes that were taken. */
  int append(List<Args> commands, long nowNanos) {
    try {
      decoder.append(commands);
    } catch (ProtocolError error) {
      refuse(error);
    }
    countInput(decoder.pendingBytes(), nowNanos);
    return decoder.pendingBytes();
  }

  private void countInput(int bytes, long nowNanos) {
    delivery.pace().received(frontLoop.statistics().commands, nowNanos);
    frontLoop.statistics().read(bytes);
    if (session.login().throttle() != null) session.login().throttle().received(bytes);
  }

  private void refuse(ProtocolError error) {
    frontLoop.statistics().protocolErrors++;
    frontLoop.statistics().error(error.text());
    session.turnAway(RespReply.error(error.text()), CloseReason.PROTOCOL_ERROR);
  }

  /** Takes commands from the input as long as nothing stops it. */
  void proceed() {
    if (proceeding) return;
    proceeding = true;
    try {
      if (deferred != null && holds == 0) dispatchDeferred();
      while (holds == 0 && !session.isClosing() && !session.isClosed() && (awaitsAdmission() || hasRoom())) {
        Throttle throttle = delayed == null ? session.login().throttle() : null;
        Args args = delayed != null ? delayed : decoder.next(session.db());
        delayed = null;
        if (throttle != null && !throttle.admits(args) || args != null && !isAdmitted(args)) {
          delayed = args;
          break;
        }
        if (args != null) session.accept(args);
        else if (draining) session.closeAfterReplies();
        else break;
      }
    } catch (ProtocolError error) {
      refuse(error);
    } finally {
      proceeding = false;
      if (delivery.pace().hasUnparsed()) delivery.pace().parsed(frontLoop.loop().nanoTime());
    }
    adjustReading();
    count();
  }

  /** A command that waits counts as outstanding, and not as input: it ends without its client, so it stops sockets instead of causing BUSY. */
  private boolean isAdmitted(Args args) {
    boolean admitted = session.admission().admits(args);
    countUnadmitted(admitted ? 0 : Math.max(args.totalBytes(), decoder.heldBytes() - limits.inputBytesMax()));
    return admitted;
  }

  private void countUnadmitted(long bytes) {
    long change = bytes - unadmittedBytes;
    unadmittedBytes = bytes;
    if (change != 0) outstanding(change);
  }

  private boolean hasRoom() {
    full |= delivery.outstanding() >= limits.outstandingMax() || outstandingBytes > limits.load().pipelineBytesMax()
        || output.unsentBytes() > output.window() || replyBytes > limits.outputBytesHigh()
        || forecast.isFull(output.window()) || !isModest() && !frontLoop.load().admits(session);
    return !full;
  }

  /** Even under overload everybody is served, one small command at a time: an operator must be able to look. */
  private boolean isModest() {
    return outstandingBytes == 0 && decoder.pendingBytes() <= limits.inputBytesMax();
  }

  /** Something was answered or sent: perhaps there is room again. */
  void madeRoom() {
    postponed.proceed();
    if (full && !session.isClosed() && delivery.outstanding() <= limits.outstandingMax() / 2
        && outstandingBytes <= limits.load().pipelineBytesMax() / 2 && !forecast.isFull(output.window())
        && output.unsentBytes() <= output.window() && replyBytes <= limits.outputBytesHigh() / 2) {
      full = false;
      if (!session.isClosing()) proceed();
    }
  }

  private void adjustReading() {
    boolean wanted = session.isClosing()
        || !draining && !full && (holds == 0 || decoder.pendingBytes() < limits.inputBytesMax());
    if (wanted == reading || session.isClosed() || session.isGone()) return;
    reading = wanted;
    connection.reading(wanted);
  }

  boolean isReading() { return reading; }

  /** No further command is taken until {@link #release}; calls nest. */
  public void hold() { holds++; }

  public void release() {
    holds--;
    if (holds == 0 && !session.isClosed()) proceed();
  }

  /**
   * Releases the hold of a command that was taken and not dispatched. The task runs before the next command, when no other hold is left: earlier reads
   * may have to run again, and must not see the command's writes.
   */
  void releaseWith(Runnable dispatch) {
    deferred = dispatch;
    release();
  }

  private void dispatchDeferred() {
    Runnable dispatch = deferred;
    deferred = null;
    if (!session.isClosing() && !session.isClosed()) dispatch.run();
  }

  /** Ends the hold of the {@link Throttle} or the {@link SessionAdmission}; the caller proceeds. */
  void endDelay() {
    holds--;
  }

  boolean awaitsUserLimits() { return delayed != null && !awaitsAdmission(); }

  boolean awaitsAdmission() { return unadmittedBytes > 0; }

  boolean isHeld() { return holds > 0; }

  /** There was no room when it was last looked for. */
  boolean isFull() { return full; }

  boolean isDraining() { return draining; }

  /** Takes the whole commands that were read, and nothing after them. */
  void drain() {
    draining = true;
    adjustReading();
    proceed();
  }

  /** A command came that keeps so much in memory until it is answered. */
  void outstanding(long bytes) {
    outstandingBytes += bytes;
    frontLoop.load().outstanding(bytes);
  }

  /** Long replies were made, or taken by the client. */
  public void made(long bytes) { replyBytes += bytes; }

  /** Also when the connection is gone. */
  public void settled(long bytes) {
    if (bytes != 0) outstanding(-bytes);
  }

  /** Tells the loop's load what this client has begun and not ended. */
  public void count() {
    if (session.isClosed()) countUnadmitted(0);
    long bytes = session.isClosed()
        ? 0
        : Math.max(0, heldBytes() - limits.inputBytesMax()) + session.state().bytes() + postponed.bytes()
            + waitBytes;
    if (bytes == inputBytes) return;
    countedAsSmall = frontLoop.load().input(inputBytes, countedAsSmall, bytes);
    inputBytes = bytes;
  }

  private long heldBytes() {
    if (delayed == null) return decoder.heldBytes();
    return awaitsAdmission() ? 0 : Math.max(decoder.heldBytes(), delayed.totalBytes());
  }

  /** True: other clients hold so much that this one may not add to its block or transaction. */
  public boolean isInputExhausted() {
    count();
    return frontLoop.load().inputExhausted(inputBytes);
  }

  /** Whether the client may keep so many bytes more until it lets go of them: watched keys, awaited keys, prefixes. */
  public boolean mayKeep(long bytes) {
    count();
    return frontLoop.load().inputFits(inputBytes, bytes);
  }

  /** The command that holds the connection keeps so much; 0: it is over. */
  public void waits(long bytes) {
    waitBytes = bytes;
    count();
  }
}
