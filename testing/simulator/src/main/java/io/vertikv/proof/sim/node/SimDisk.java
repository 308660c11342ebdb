package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.profile.Hardware;
import java.util.concurrent.TimeUnit;

/** The queue of a machine's disk. The log's syncs and the engine's writes share its bandwidth, and are served one at a time. */
final class SimDisk {
  /** A flush and the compactions write each byte of the engine so many times. */
  private static final int WRITE_AMPLIFICATION = 3;

  private final SimScheduler time;
  private final Hardware hardware;
  private long freeNanos;
  private long engineWrittenNanos;

  SimDisk(SimScheduler time, Hardware hardware) {
    this.time = time;
    this.hardware = hardware;
  }

  /** Queues a sync of so many bytes, and returns the time until it ends. */
  long sync(long bytes) {
    return queue(bytes, hardware.syncNanos()) - time.nowNanos();
  }

  void writeEngine(long bytes) { engineWrittenNanos = queue(bytes * WRITE_AMPLIFICATION, 0); }

  /** The time until the engine's earlier writes are on the disk. The next write waits for that, which bounds the queue. */
  long engineWaitNanos() {
    return Math.max(0, engineWrittenNanos - time.nowNanos());
  }

  /** Returns the time at which the access ends. */
  private long queue(long bytes, long fixedNanos) {
    if (!hardware.isFinite()) return time.nowNanos();
    long transferNanos = TimeUnit.SECONDS.toNanos(bytes) / hardware.diskBytesPerSecond();
    freeNanos = Math.max(freeNanos, time.nowNanos()) + fixedNanos + transferNanos;
    return freeNanos;
  }
}
