package io.vertikv.redis.type;

import java.util.Arrays;

/** A bound between two sorted rows. A whole name may be as long as a request, and a bound is stored, or comes back in a cursor. */
public final class ShortBound {
  private ShortBound() {}

  /** The shortest start of {@code next} that lies behind {@code last}; all of {@code next} if the two are equal. */
  public static byte[] between(byte[] last, byte[] next) {
    int differs = Arrays.mismatch(last, next);
    return differs < 0 ? next : Arrays.copyOf(next, differs + 1);
  }
}
