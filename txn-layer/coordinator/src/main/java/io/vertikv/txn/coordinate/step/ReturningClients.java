package io.vertikv.txn.coordinate.step;

import io.vertikv.store.loop.Loop;
import java.util.concurrent.TimeUnit;

/**
 * Counts the next commands of the clients that a batch has answered. Without a wait for them, clients that send one command after the other fall into two
 * groups that take turns, and each pays for batches of its own. On the coordinator's loop.
 */
public final class ReturningClients {
  private static final int WAIT_ROUNDS = 2;
  private static final long CLUSTER_WAIT_MILLIS_MIN = 2;
  private static final long WAIT_MILLIS_MAX = 100;
  /** The last of so many clients is not awaited: its next command may lie in one region, and its transfer can overlap the batch's run. */
  private static final int UNAWAITED_PART = 8;
  /** A wait has failed if it ends without this part of the clients. */
  private static final int MISSING_PART = 4;
  /** After so many such waits in a row, no client is awaited for the time of {@link #PAUSE_WAITS}. */
  private static final int FAILED_WAITS_MAX = 2;
  private static final int PAUSE_WAITS = 32;

  private final Loop loop;
  private final RegionAnswers answers;
  private long waitMillisMin;
  private int answered;
  private int missing;
  private int failedWaits;
  private long pauseEndNanos;

  public ReturningClients(Loop loop, RegionAnswers answers) {
    this.loop = loop;
    this.answers = answers;
    pauseEndNanos = loop.nanoTime();
  }

  /** Begins a wait. Returns the milliseconds after which it is to be {@linkplain #timedOut ended}; 0: it is not worth it. */
  public long await(int clients) {
    long millis = loop.nanoTime() - pauseEndNanos < 0 ? 0 : waitMillis();
    answered = millis == 0 ? 0 : clients;
    missing = answered - answered / UNAWAITED_PART;
    return millis;
  }

  /** Clients of other nodes need longer than a fast round to return, and a replicated batch is worth that wait. */
  public void expectOtherNodes() {
    waitMillisMin = CLUSTER_WAIT_MILLIS_MIN;
  }

  public boolean areAwaited() { return missing > 0; }

  /** A client has sent a write. */
  public void arrived() {
    if (missing > 0 && --missing == 0) failedWaits = 0;
  }

  /** Ends the wait without an opinion on the clients. */
  public void cancel() { missing = 0; }

  public void timedOut() {
    if (missing == 0) return;
    failedWaits = missing * MISSING_PART > answered ? failedWaits + 1 : 0;
    missing = 0;
    if (failedWaits < FAILED_WAITS_MAX) return;
    failedWaits = 0;
    pauseEndNanos = loop.nanoTime() + TimeUnit.MILLISECONDS.toNanos(PAUSE_WAITS * waitMillis());
  }

  private long waitMillis() {
    long millis = TimeUnit.NANOSECONDS.toMillis(WAIT_ROUNDS * answers.roundNanos());
    return Math.clamp(millis, waitMillisMin, WAIT_MILLIS_MAX);
  }
}
