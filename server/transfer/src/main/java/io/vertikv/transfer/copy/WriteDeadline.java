package io.vertikv.transfer.copy;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.health.MonotonicClocks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The deadline of the writes of one {@link ClusterLink} (WRITE-DEADLINE). The cluster refuses a write that would run after it, so a try of unknown
 * outcome is harmless once the link has waited so long. The node counts from its own answer, so only the rates of clocks matter. For one thread.
 *
 * <p>Tries may keep missing the deadline, because the network is slow, or a leader does not know the clock of the link's node. The deadline then
 * doubles, up to the longest that the cluster grants. If they go on missing that one, the load fails.
 */
final class WriteDeadline {
  /** One round trip on the link's connection. */
  @FunctionalInterface
  interface Exchange {
    List<RespReply> run(List<WriteCommand> commands) throws IOException;
  }

  private static final long MILLIS_MIN = 10_000;
  private static final long MILLIS_MAX = MonotonicClocks.HORIZON_MILLIS;
  private static final long RENEWAL_MILLIS = 1_000;
  /** After so long without a miss the deadline is short again. */
  private static final long RECOVERY_MILLIS = 300_000;
  /** The node's clock may be 10 % slower than ours, so we wait longer by this part. */
  private static final int DRIFT_PART = 8;

  private final CopyRuntime runtime;
  private final WritePermit permit;
  private long wantedMillis = MILLIS_MIN;
  /** The length of the connection's deadline; 0: it has none. */
  private long grantedMillis;
  /** When the last renewal had its answer. */
  private long answeredNanos;
  /** The permit was confirmed after that answer. */
  private boolean isConfirmed;
  /** The node is too old, or the user lacks the permission. */
  private boolean isDenied;
  private boolean isMissing;
  /** When the first of the tries began that have missed the deadline in a row. */
  private long missingSinceNanos;

  WriteDeadline(CopyRuntime runtime, WritePermit permit) {
    this.runtime = runtime;
    this.permit = permit;
  }

  void connected() {
    grantedMillis = 0;
    isConfirmed = false;
    isDenied = false;
  }

  /** Before each try, when no reply is outstanding. False: the connection has a deadline that cannot be renewed, and must be replaced. */
  boolean renew(Exchange connection) throws IOException {
    if (!isMissing && millisSince(missingSinceNanos) > RECOVERY_MILLIS) wantedMillis = MILLIS_MIN;
    if (isConfirmed && millisSince(answeredNanos) < RENEWAL_MILLIS) return true;
    isConfirmed = false;
    if (!isDenied && !ask(connection) && grantedMillis > 0) return false;
    answeredNanos = runtime.nanoTime();
    permit.confirm(waitMillis());
    isConfirmed = true;
    return true;
  }

  /** False: the node has set no new deadline. */
  private boolean ask(Exchange connection) throws IOException {
    RespReply reply = connection
        .run(List.of(WriteCommand.of(WriteCommand.NO_DATABASE, "WRITE-DEADLINE", wantedMillis))).getFirst();
    if (Refusal.isPassing(reply)) Refusal.unless(reply);
    if (reply instanceof RespReply.Failure) {
      // The cluster version may rise.
      isDenied = !reply.is(ErrorKind.UNKNOWN_TO_SOME);
      return false;
    }
    grantedMillis = wantedMillis;
    return true;
  }

  /** After each try that has its replies. */
  void answered(long beganNanos, List<RespReply> replies) {
    boolean missed = hasMiss(replies);
    if (missed && !isMissing) missingSinceNanos = beganNanos;
    isMissing = missed;
    if (missed && millisSince(missingSinceNanos) > wantedMillis / 2)
      wantedMillis = Math.min(2 * wantedMillis, MILLIS_MAX);
  }

  /** After {@link #answered}. @throws Unmet tries have missed for so long, the last one even the longest deadline */
  void checkMisses(Duration patience) throws Unmet {
    if (isMissing && grantedMillis == MILLIS_MAX && millisSince(missingSinceNanos) > patience.toMillis())
      throw new Unmet();
  }

  /** A block has the refusal among its replies. */
  private static boolean hasMiss(List<RespReply> replies) {
    for (RespReply reply : replies)
      if (reply.is(ErrorKind.PAST_DEADLINE) || reply.is(ErrorKind.PARTLY_PAST_DEADLINE)
          || reply instanceof RespReply.Array(List<RespReply> items) && hasMiss(items))
        return true;
    return false;
  }

  /** Returns when no try so far can run any more, also if the thread is interrupted. False: it has not waited, because the connection had no deadline. */
  boolean awaitEnd() {
    if (grantedMillis == 0) return false;
    Uninterruptible.await(() -> {
      long leftMillis = waitMillis() - millisSince(answeredNanos);
      if (leftMillis > 0) runtime.pause(leftMillis);
    });
    return true;
  }

  private long waitMillis() { return grantedMillis + grantedMillis / DRIFT_PART; }

  private long millisSince(long nanos) { return TimeUnit.NANOSECONDS.toMillis(runtime.nanoTime() - nanos); }

  /** Ends the load. It is no {@link Refusal}, which a load may blame on one value and go on. */
  static final class Unmet extends IOException {
    private static final long serialVersionUID = 1L;

    Unmet() {
      super("the writes keep missing their deadline of " + Duration.ofMillis(MILLIS_MAX).toSeconds()
          + " s: the network or the cluster is too slow, or a leader has no direct link to the connection's node");
    }
  }
}
