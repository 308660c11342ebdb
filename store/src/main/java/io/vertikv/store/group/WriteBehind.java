package io.vertikv.store.group;

/**
 * How long committed entries may gather before they are written to the engine. The log already holds them.
 *
 * <p>Under a heavy load of small rows the wait is <em>extended</em>, one delay at a time. A larger batch replaces more of its own rows, and
 * its sorted keys lie closer together in the memtable.
 *
 * @param bytesMax         of the entries of all groups of a loop
 * @param delayNanos       since the first one; 0: they do not wait
 * @param extendedBytesMax in place of {@code bytesMax}, while the wait may be extended
 * @param delaysMax        of an extended wait; 1: no wait is extended
 */
public record WriteBehind(long bytesMax, long delayNanos, long extendedBytesMax, int delaysMax) {
  public static final WriteBehind NONE = new WriteBehind(0, 0);
  /** The longest wait that {@link #within} allows. */
  public static final long EXTENDED_MILLIS_MAX = 2_000;
  private static final long BYTES_MAX = 4 << 20;
  /** A group that needs the engine waits for so much to be written, which takes about 200 ms. */
  private static final long EXTENDED_BYTES_MAX = 24 << 20;
  private static final long DELAY_MILLIS = 100;
  private static final long NANOS_PER_MILLI = 1_000_000;
  /** A load is heavy if one delay brings this part of {@code bytesMax}. */
  private static final int HEAVY_PART = 128;

  /** How much a group's state machine wants its committed entries in the engine. */
  public enum Urgency {
    NONE,
    /** The wait is not extended. */
    SOON,
    /** The wait ends. */
    NOW
  }

  public WriteBehind {
    if (bytesMax < 0 || delayNanos < 0)
      throw new IllegalArgumentException("bytesMax and delayNanos must not be negative");
    if (extendedBytesMax < bytesMax || delaysMax < 1)
      throw new IllegalArgumentException("an extended wait must not be shorter than the usual one");
  }

  /** No wait is extended. */
  public WriteBehind(long bytesMax, long delayNanos) {
    this(bytesMax, delayNanos, bytesMax, 1);
  }

  /**
   * Small enough for a region that may have so many bytes unapplied to go on while a batch is written. The extended waits of all loops
   * together hold half of that.
   */
  public static WriteBehind within(long unappliedBytesMax, int loops) {
    long bytes = Math.min(BYTES_MAX, unappliedBytesMax / 4);
    long extended = Math.clamp(unappliedBytesMax / Math.max(4, 2L * loops), bytes, EXTENDED_BYTES_MAX);
    return new WriteBehind(bytes, DELAY_MILLIS * NANOS_PER_MILLI, extended, (int) (EXTENDED_MILLIS_MAX / DELAY_MILLIS));
  }

  boolean isHeavy(long bytesInOneDelay) { return bytesInOneDelay > bytesMax / HEAVY_PART; }
}
