package io.vertikv.resp.eval;

import io.vertikv.resp.reply.CommandError;
import io.vertikv.txn.Tx;
import java.util.function.LongSupplier;

/**
 * What a script may use. While others wait for its event loop that is little; then it is run again from its start where it has time ({@link Tx#takeTime}), or, where that cannot
 * be, it is ended. Whatever is ended leaves nothing: a script is one transaction.
 */
final class ScriptBudget {
  /** What Lua may hold: a worker, an event loop. */
  static final long BYTES_MAX = 128L << 20;
  static final long LOOP_BYTES_MAX = 24L << 20;
  /** About ten milliseconds. */
  static final long LOOP_INSTRUCTIONS = 1_000_000;
  private static final long LOOP_NANOS = 10_000_000;
  /** Over several regions it runs on the client's loop, which has others. */
  static final long WIDE_INSTRUCTIONS = 20_000_000;
  private static final long WIDE_NANOS = 250_000_000;
  /** Its region waits as long, and nobody else may kill it once it has written. */
  static final long NANOS_MAX = 60_000_000_000L;

  private static final long PUBLISHED_BYTES_MAX = 32L << 20;
  private static final int MESSAGE_BYTES = 128;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final long LIBRARY_NANOS_MAX = 500_000_000;

  private static final CommandError LIBRARY_TOO_LONG = new CommandError(
      "ERR Error registering functions: ERR FUNCTION LOAD timeout");
  private static final CommandError TOO_LONG = new CommandError(
      "ERR The script was ended because it took too long. Nothing was done.");
  static final CommandError TOO_LARGE = new CommandError(
      "ERR The script was ended because it needed more memory than a script may have. Nothing was done.");

  private final Tx tx;
  private final boolean hasTime;
  private final LongSupplier nanoTime;
  private final long startedNanos;
  private final long nanosMax;
  private long ranNanos;
  private long publishedBytes;
  private final CommandError tooLong;

  ScriptBudget(Tx tx, LongSupplier nanoTime) { this(tx, nanoTime, NANOS_MAX, TOO_LONG); }

  private ScriptBudget(Tx tx, LongSupplier nanoTime, long nanosMax, CommandError tooLong) {
    this.tx = tx;
    this.nanoTime = nanoTime;
    this.nanosMax = nanosMax;
    this.tooLong = tooLong;
    hasTime = tx.hasTime();
    startedNanos = nanoTime.getAsLong();
  }

  /** It only registers functions. */
  static ScriptBudget ofLibrary(Tx tx, LongSupplier nanoTime) {
    return new ScriptBudget(tx, nanoTime, LIBRARY_NANOS_MAX, LIBRARY_TOO_LONG);
  }

  long bytesMax() { return hasTime ? BYTES_MAX : LOOP_BYTES_MAX; }

  /** Where it does not hold up an event loop: it has run for longer than this. @param millis 0: it never has */
  boolean isOver(long millis) {
    return hasTime && millis > 0 && ranNanos > millis * NANOS_PER_MILLI;
  }

  long startedNanos() { return startedNanos; }

  /** Throws when it has run for too long. */
  void ran(long instructions) {
    long nanos = nanoTime.getAsLong() - startedNanos;
    ranNanos = nanos;
    if (hasTime) {
      if (nanos > nanosMax) throw tooLong;
      return;
    }
    if (instructions <= LOOP_INSTRUCTIONS && nanos <= LOOP_NANOS) return;
    tx.takeTime();
    if (instructions > WIDE_INSTRUCTIONS || nanos > WIDE_NANOS) throw tooLong;
  }

  /** A message waits in the heap for the commit. Throws when there are too many. */
  void publishes(long bytes) {
    publishedBytes += MESSAGE_BYTES + bytes;
    if (publishedBytes > PUBLISHED_BYTES_MAX) throw memoryIsFull();
  }

  /** Lua was refused memory. Always throws. */
  CommandError memoryIsFull() {
    if (!hasTime) tx.takeTime();
    throw TOO_LARGE;
  }
}
