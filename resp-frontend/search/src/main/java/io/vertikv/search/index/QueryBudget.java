package io.vertikv.search.index;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** The time and memory of one query on one thread. Each method may throw a {@link CommandError}, which ends the query: let it pass. */
public final class QueryBudget implements AutoCloseable {
  public static final CommandError TIMED_OUT = new CommandError("Timeout limit was reached");
  private static final CommandError TOO_LARGE = new CommandError(
      "ERR the query needs more than half of memory.work; ask for fewer rows or fields");
  public static final CommandError NO_ROOM = new CommandError(ErrorKind.BUSY,
      "The server is overloaded. Nothing was done. Running commands fill their memory limit (memory.work).");
  /** The clock is read once in so many steps. */
  private static final int STEPS_PER_CHECK = 256;
  /** The shared account is asked for at least so much at a time. */
  private static final long GRANT_BYTES = 64 << 10;

  private final SearchMemory memory;
  private final LongSupplier nanoTime;
  private final BooleanSupplier cancelled;
  private long deadlineNanos;
  private long steps;
  private long keptBytes;
  private long grantedBytes;

  public QueryBudget(SearchMemory memory, LongSupplier nanoTime, long deadlineNanos, BooleanSupplier cancelled) {
    this.memory = memory;
    this.nanoTime = nanoTime;
    this.deadlineNanos = deadlineNanos;
    this.cancelled = cancelled;
  }

  /** For a command's TIMEOUT, which leaves out the wait for a build, and cannot extend the node's limit. @param millis from now; 0: the node's limit */
  public void limitMillis(long millis) {
    long nowNanos = nanoTime.getAsLong();
    if (millis > 0 && TimeUnit.MILLISECONDS.toNanos(millis) < deadlineNanos - nowNanos)
      deadlineNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /** Call it for each document, term or row, with a step for about a microsecond of work. */
  public void spend(long moreSteps) {
    steps += moreSteps;
    if (steps < STEPS_PER_CHECK) return;
    steps = 0;
    if (isOver()) throw TIMED_OUT;
  }

  /** For a library that asks by itself. Does not throw. */
  public boolean isOver() {
    return nanoTime.getAsLong() - deadlineNanos > 0 || cancelled.getAsBoolean();
  }

  /** Call it before allocating what grows with the data or the arguments. */
  public void keep(long bytes) {
    if (bytes > memory.bytesMax() / 2 - keptBytes) throw TOO_LARGE;
    if (keptBytes + bytes > grantedBytes) {
      long more = Math.max(GRANT_BYTES, keptBytes + bytes - grantedBytes);
      if (!memory.take(more)) throw NO_ROOM;
      grantedBytes += more;
    }
    keptBytes += bytes;
  }

  /** Returns a part of what was kept. */
  public void release(long bytes) { keptBytes -= bytes; }

  @Override
  public void close() {
    memory.giveBack(grantedBytes);
    grantedBytes = 0;
  }
}
