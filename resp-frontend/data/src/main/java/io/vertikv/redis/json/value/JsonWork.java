package io.vertikv.redis.json.value;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.txn.Execution;
import java.util.function.LongConsumer;

/**
 * Counts the time and memory of one command, and reports both to its {@link Execution}, which moves long work off the event loop.
 * A step takes some tens of nanoseconds. Each method is called before the work, and throws {@link CommandError} beyond a limit.
 */
public final class JsonWork {
  private static final long STEPS_MAX = 50_000_000;
  private static final long MEMORY_BYTES_MAX = 256 << 20;
  private static final int BYTES_PER_STEP = 16;
  private static final int STEPS_PER_ROW = 64;
  private static final int UNREPORTED_BYTES_MAX = 16 << 10;
  private static final CommandError TOO_SLOW = new CommandError(
      "ERR JSON command exceeds the limit of " + STEPS_MAX + " steps");
  private static final CommandError TOO_LARGE = new CommandError(
      "ERR JSON command exceeds the limit of " + MEMORY_BYTES_MAX + " bytes of memory");

  private final LongConsumer spend;
  private final LongConsumer keep;
  private long steps;
  private long keptBytes;
  private long reportedBytes;

  private JsonWork(LongConsumer spend, LongConsumer keep) {
    this.spend = spend;
    this.keep = keep;
  }

  public static JsonWork of(Execution execution) { return new JsonWork(execution::spend, execution::keep); }

  /** For work outside of a transaction. The limits still apply. */
  public static JsonWork unreported() {
    return new JsonWork(_ -> {}, _ -> {});
  }

  /** Reports to the same execution, and has limits of its own. For work that is linear in the command's arguments. */
  JsonWork apart() {
    return new JsonWork(spend, keep);
  }

  public void step(long count) {
    long rows = (steps + count) / STEPS_PER_ROW - steps / STEPS_PER_ROW;
    steps += count;
    if (steps > STEPS_MAX) throw TOO_SLOW;
    if (rows > 0) spend.accept(rows);
  }

  /** One pass over so many bytes. */
  public void scan(long bytes) { step(1 + bytes / BYTES_PER_STEP); }

  /** As {@link #scan}, for work that another limit bounds. It does not count towards this command's steps. */
  public void reportScan(long bytes) {
    apart().scan(bytes);
  }

  /** Memory that is filled, and held until the command ends. */
  public void keep(long bytes) {
    keptBytes += bytes;
    if (keptBytes > MEMORY_BYTES_MAX) throw TOO_LARGE;
    scan(bytes);
    report();
  }

  /** Fails as a command would that keeps so many bytes in all. Nothing is filled, so it takes no time. */
  public void requireRoom(long bytes) {
    keptBytes = Math.max(keptBytes, bytes);
    report();
  }

  private void report() {
    if (keptBytes - reportedBytes <= UNREPORTED_BYTES_MAX) return;
    keep.accept(keptBytes - reportedBytes);
    reportedBytes = keptBytes;
  }
}
