package io.vertikv.redis.type;

import io.vertikv.redis.reply.CommandError;

/** The removal of an expired key has its name up to five times in one log entry. If that did not fit, the region's later keys would never be removed. */
public final class ExpiringName {
  private static final int STORED_BYTES_MAX = 12 << 20;
  public static final CommandError TOO_LONG = new CommandError(
      "ERR the name of a key or field with a TTL may take " + STORED_BYTES_MAX + " bytes; a zero byte counts twice");

  private ExpiringName() {}

  /** Before the row with this key gets a deadline. @param deadlineMillis 0: none */
  public static void check(byte[] storedKey, long deadlineMillis) {
    if (deadlineMillis != 0 && isTooLong(storedKey)) throw TOO_LONG;
  }

  public static boolean isTooLong(byte[] storedKey) { return storedKey.length > STORED_BYTES_MAX; }
}
