package io.vertikv.sql.store;

import io.vertikv.client.VertikvException;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.Future;
import io.vertx.core.Promise;

/** Where the thread of a connection waits, and how other threads stop its statement. */
public final class Waits {
  private final ThreadScheduler scheduler;
  private volatile Thread waiter;
  private volatile SqlError stop;
  private boolean forGood;
  private int retries;
  private volatile Runnable onStop = () -> {};

  public Waits(ThreadScheduler scheduler) { this.scheduler = scheduler; }

  ThreadScheduler scheduler() { return scheduler; }

  /** Any thread. The first reason counts, until {@link #resume}. */
  public void stop(SqlError why) {
    if (stop == null) stop = why;
    onStop.run();
    scheduler.unpark(waiter);
  }

  /** @param action stops a computation; any thread runs it */
  public void onStop(Runnable action) { onStop = action; }

  /** As {@link #stop}, for all later statements too. */
  public synchronized void stopForGood(SqlError why) {
    forGood = true;
    stop = why;
    stop(why);
  }

  public synchronized void resume() {
    if (!forGood) stop = null;
  }

  public void check() {
    SqlError why = stop;
    if (why != null) throw why;
  }

  /** The statement runs again after a conflict. */
  public void retried() { retries++; }

  /** Since the last call. */
  public int takeRetries() {
    int taken = retries;
    retries = 0;
    return taken;
  }

  public void sleep(long millis) {
    awaitFor(Promise.promise().future(), Math.max(1, millis));
  }

  /** Returns when the future is complete, or after this time. @throws SqlError if the statement is stopped */
  void awaitFor(Future<?> future, long millis) {
    Promise<Void> over = Promise.promise();
    Runnable cancel = scheduler.after(millis, over::tryComplete);
    future.onComplete(_ -> over.tryComplete());
    try {
      await(over.future());
    } finally {
      cancel.run();
    }
  }

  /** @throws SqlError if the future fails, or the statement is stopped */
  public <T> T await(Future<T> future) {
    return await(future, true);
  }

  /** For a commit, whose outcome the client must learn. */
  public <T> T awaitToTheEnd(Future<T> future) {
    return await(future, false);
  }

  private <T> T await(Future<T> future, boolean stoppable) {
    Thread thread = Thread.currentThread();
    waiter = thread;
    if (!future.isComplete()) future.onComplete(_ -> scheduler.unpark(thread));
    while (!future.isComplete()) {
      if (stoppable) check();
      scheduler.park();
    }
    if (future.succeeded()) return future.result();
    if (future.cause() instanceof SqlError failure) throw failure;
    if (future.cause() instanceof VertikvException failure) throw translate(failure, !stoppable);
    throw new SqlError(SqlState.CONNECTION_FAILURE, "the connection is lost", future.cause());
  }

  private static SqlError translate(VertikvException failure, boolean commits) {
    String text = failure.getMessage();
    SqlState state = switch (failure.code()) {
      case CONFLICT, TOO_OLD, TRY_AGAIN, BUSY -> SqlState.SERIALIZATION_FAILURE;
      case UNKNOWN -> commits ? SqlState.STATEMENT_COMPLETION_UNKNOWN : SqlState.SERIALIZATION_FAILURE;
      case DEADLOCK -> SqlState.DEADLOCK_DETECTED;
      case LOCK_TIMEOUT -> SqlState.LOCK_NOT_AVAILABLE;
      case NO_SERVER -> SqlState.CANNOT_CONNECT_NOW;
      case NO_ROOM -> SqlState.DISK_FULL;
      case NOT_AUTHENTICATED -> SqlState.INVALID_PASSWORD;
      case WRONG_TYPE, ABORTED, ERROR -> switch (failure.kind()) {
        case NO_PERMISSION -> SqlState.INSUFFICIENT_PRIVILEGE;
        case READ_ONLY -> SqlState.READ_ONLY_SQL_TRANSACTION;
        case LOADING -> SqlState.CANNOT_CONNECT_NOW;
        case USER_CONNECTIONS -> SqlState.TOO_MANY_CONNECTIONS;
        case TOO_LARGE -> SqlState.PROGRAM_LIMIT_EXCEEDED;
        default -> SqlState.SYSTEM_ERROR;
      };
    };
    return new SqlError(state, state == SqlState.SERIALIZATION_FAILURE ? "could not serialize access: " + text : text,
        failure);
  }
}
