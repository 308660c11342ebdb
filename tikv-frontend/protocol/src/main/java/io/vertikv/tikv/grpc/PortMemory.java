package io.vertikv.tikv.grpc;

import io.vertikv.tikv.call.CallLimits;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What all connections of a node hold of one kind, in bytes. One connection gets half of it. A message is admitted while there is
 * any room, so a message that is larger than the limit can pass. Any thread.
 */
public final class PortMemory {
  /** So much more is given to a connection although the account or its share is full, so that small calls go on. */
  private static final int SMALL_BYTES = 256 << 10;

  private final long bytesMax;
  private final AtomicLong used = new AtomicLong();

  public PortMemory(long bytesMax) { this.bytesMax = bytesMax; }

  public long bytes() { return used.get(); }

  boolean isFull() { return bytes() >= bytesMax; }

  private boolean isOverrun() { return bytes() >= 2 * bytesMax + CallLimits.RESPONSE_BYTES_MAX; }

  /** One connection's part. For its loop. */
  public final class Holding {
    private long own;
    /** The part that was taken while there was room. */
    private long admitted;

    boolean take(long bytes) { return take(bytes, SMALL_BYTES); }

    /** Leaves some of the extra bytes to small calls. */
    boolean takeForLarge(long bytes) {
      return take(bytes, SMALL_BYTES / 2);
    }

    private boolean take(long bytes, int extraBytes) {
      if (own < share() && !isFull()) admitted = own + bytes;
      else if (own + bytes > admitted + extraBytes || isOverrun()) return false;
      add(bytes);
      return true;
    }

    /** For what cannot wait. */
    boolean takeNow(long bytes) {
      if (isOverrun()) return false;
      add(bytes);
      return true;
    }

    /** For what exists already; negative to give back. */
    void add(long bytes) {
      own += bytes;
      admitted = Math.min(admitted, own);
      used.addAndGet(bytes);
    }

    long share() { return bytesMax / 2; }

    boolean isAboveLimit() { return own >= bytesMax; }
  }
}
