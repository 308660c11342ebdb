package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.profile.Hardware;
import java.util.concurrent.TimeUnit;

/** The time of a machine's disk. It serves one sync of the log at a time. While the engine writes too, each of the two gets half of the disk. */
final class SimDisk {
  /** A flush and the compactions write each byte of the engine so many times. */
  private static final int WRITE_AMPLIFICATION = 3;

  private final SimScheduler time;
  private final Hardware hardware;
  private long syncEndNanos;
  private long engineEndNanos;

  SimDisk(SimScheduler time, Hardware hardware) {
    this.time = time;
    this.hardware = hardware;
  }

  /** Queues a sync of so many bytes, and returns the time until it ends. */
  long sync(long bytes) {
    long startNanos = Math.max(time.nowNanos(), syncEndNanos);
    long aloneNanos = hardware.syncNanos() + transferNanos(bytes);
    long sharedNanos = Math.clamp(engineEndNanos - startNanos, 0, aloneNanos);
    engineEndNanos += sharedNanos;
    syncEndNanos = startNanos + aloneNanos + sharedNanos;
    return syncEndNanos - time.nowNanos();
  }

  void writeEngine(long bytes) {
    long startNanos = Math.max(time.nowNanos(), Math.max(syncEndNanos, engineEndNanos));
    engineEndNanos = startNanos + transferNanos(bytes * WRITE_AMPLIFICATION);
  }

  /** The time until the engine's earlier writes are on the disk. An apply worker waits for that, which bounds the queue. */
  long engineWaitNanos() {
    return Math.max(0, engineEndNanos - time.nowNanos());
  }

  private long transferNanos(long bytes) {
    return hardware.isFinite() ? TimeUnit.SECONDS.toNanos(bytes) / hardware.diskBytesPerSecond() : 0;
  }
}
