package io.vertikv.proof.power.disk;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** The power of some disks, which fails once, for all of them at the same moment. Thread-safe. */
public final class PowerSupply {
  private final CountDownLatch failed = new CountDownLatch(1);
  private Set<DiskWork> watched = Set.of();
  private int syncsLeft;

  /**
   * Lets the power fail when the disks are asked for the last of so many syncs of this work. Most files are unsynced for only a
   * millisecond, which a cut at a random moment would seldom meet.
   */
  public synchronized void failBeforeSync(Set<DiskWork> work, int syncs) {
    watched = Set.copyOf(work);
    syncsLeft = syncs;
  }

  /** From here on the disks answer no request. */
  public void fail() { failed.countDown(); }

  /** Returns false if the power has not failed in this time. */
  public boolean awaitFailure(Duration timeout) throws InterruptedException {
    return failed.await(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  boolean hasFailed() { return failed.getCount() == 0; }

  synchronized void beforeSync(DiskWork work) {
    if (watched.contains(work) && --syncsLeft == 0) fail();
  }
}
