package io.vertikv.store.snapshot;

import java.util.ArrayDeque;

/** The limits on snapshots that all loops of a store share: how many are in transfer, and how fast. Any thread. */
public final class SnapshotBudget {
  final SnapshotConfig config;
  final ByteRate exportRate;
  final ByteRate sendRate;
  final ByteRate receiveRate;
  /** One entry for each snapshot that waits to be sent. */
  private final ArrayDeque<Runnable> waitingSends = new ArrayDeque<>();
  private int sends;
  private int receives;

  /** A budget whose rates never fall. */
  public SnapshotBudget(SnapshotConfig config) {
    this(config, new TransferThrottle(1));
  }

  public SnapshotBudget(SnapshotConfig config, TransferThrottle throttle) {
    this.config = config;
    exportRate = new ByteRate(config.exportBytesPerSecond(), throttle);
    sendRate = new ByteRate(config.transferBytesPerSecond(), throttle);
    receiveRate = new ByteRate(config.transferBytesPerSecond(), throttle);
  }

  /** @param granted runs on any thread, in the order of the requests, and must not block; {@link #releaseSend} must follow */
  synchronized void acquireSend(Runnable granted) {
    if (sends == config.sendsMax()) {
      waitingSends.add(granted);
      return;
    }
    sends++;
    granted.run();
  }

  synchronized void releaseSend() {
    if (waitingSends.isEmpty()) sends--;
    else waitingSends.remove().run();
  }

  synchronized boolean tryAcquireReceive() {
    if (receives == config.receivesMax()) return false;
    receives++;
    return true;
  }

  synchronized void releaseReceive() { receives--; }
}
