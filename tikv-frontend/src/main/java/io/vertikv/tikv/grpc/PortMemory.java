package io.vertikv.tikv.grpc;

import io.vertikv.tikv.call.CallLimits;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What all connections of a node hold in one direction, in bytes. One connection gets half of it. A message is admitted while there is
 * any room, so a message that is larger than the limit can pass. Any thread.
 */
final class PortMemory {
  /** So much is given to a connection although others have filled the account. */
  private static final int SMALL_BYTES = 256 << 10;

  private final long bytesMax;
  private final AtomicLong used = new AtomicLong();

  PortMemory(long bytesMax) { this.bytesMax = bytesMax; }

  long bytes() { return used.get(); }

  boolean isFull() { return bytes() >= bytesMax; }

  /** One connection's part. For its loop. */
  final class Holding {
    private long own;

    boolean take(long bytes) {
      boolean fits = own + bytes <= SMALL_BYTES
          ? bytes() < 2 * bytesMax + CallLimits.RESPONSE_BYTES_MAX
          : own < bytesMax / 2 && !isFull();
      if (fits) add(bytes);
      return fits;
    }

    /** For what exists already; negative to give back. */
    void add(long bytes) {
      own += bytes;
      used.addAndGet(bytes);
    }

    boolean isAboveLimit() { return own >= bytesMax; }

    boolean isHalfFull() { return own >= bytesMax / 4; }
  }
}
