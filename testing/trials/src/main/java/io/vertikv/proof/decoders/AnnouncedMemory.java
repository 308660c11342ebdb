package io.vertikv.proof.decoders;

import java.util.function.LongConsumer;

/**
 * A small limit for the memory that a decoder announces before it allocates. A node has such a limit too, so a decoder that announces a
 * large allocation is within its bound, and one that only makes it is not.
 */
final class AnnouncedMemory implements LongConsumer {
  static final int BYTES_MAX = 1 << 20;

  /** The limit is reached. */
  static final class Refused extends RuntimeException {
    private static final long serialVersionUID = 1L;

    Refused() { super("the announced memory exceeds the limit", null, false, false); }
  }

  private long leftBytes = BYTES_MAX;

  @Override
  public void accept(long bytes) {
    if (bytes < 0) throw new IllegalStateException("a decoder has announced " + bytes + " bytes");
    if (bytes > leftBytes) throw new Refused();
    leftBytes -= bytes;
  }
}
