package io.vertikv.proof.sim.profile;

import io.vertikv.proof.sim.kernel.SimScheduler;
import java.util.random.RandomGenerator;

/**
 * The processor and the disk that each machine of a run has.
 *
 * @param slowdown  work takes so many times as long as on a server
 * @param syncNanos the time of a sync, without that of its bytes
 */
public record Hardware(int cores, int slowdown, long diskBytesPerSecond, long syncNanos) {
  /** Work takes no virtual time, and no access to the disk waits for another. */
  public static final Hardware UNLIMITED = new Hardware(0, 0, 0, 0);

  private static final int CORES_MAX = 3;
  private static final int SLOWDOWN_MAX = 4;
  private static final long DISK_BYTES_PER_SECOND_MIN = 8 << 20;
  private static final int DISK_DOUBLINGS = 4;
  private static final long SYNC_NANOS_MIN = 50 * SimScheduler.MICRO;
  private static final long SYNC_NANOS_MAX = SimScheduler.MILLI;

  static Hardware draw(RandomGenerator random) {
    return new Hardware(1 + random.nextInt(CORES_MAX), 1 + random.nextInt(SLOWDOWN_MAX),
        DISK_BYTES_PER_SECOND_MIN << random.nextInt(DISK_DOUBLINGS), random.nextLong(SYNC_NANOS_MIN, SYNC_NANOS_MAX));
  }

  public boolean isFinite() { return cores > 0; }
}
