package io.vertikv.store.snapshot;

import io.vertikv.store.background.BackgroundRate;
import io.vertikv.store.background.BackgroundShare;
import java.util.ArrayDeque;

/** The limits on snapshots that all loops of a store share: how many are in transfer, and how fast. Any thread. */
public final class SnapshotBudget {
  final SnapshotConfig config;
  final BackgroundRate exportRate;
  final BackgroundRate sendRate;
  final BackgroundRate receiveRate;
  /** One entry for each snapshot that waits to be sent. */
  private final ArrayDeque<Runnable> waitingSends = new ArrayDeque<>();
  private int sends;
  private int receives;

  /** A budget whose rates never fall. */
  public SnapshotBudget(SnapshotConfig config) {
    this(config, new BackgroundShare(1));
  }

  public SnapshotBudget(SnapshotConfig config, BackgroundShare background) {
    this.config = config;
    exportRate = new BackgroundRate(config.exportBytesPerSecond(), background::claim);
    sendRate = new BackgroundRate(config.transferBytesPerSecond(), background::claim);
    receiveRate = new BackgroundRate(config.transferBytesPerSecond(), background::claim);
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
