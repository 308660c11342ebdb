package io.vertikv.transfer.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.util.Map;

/**
 * Keeps two whole restores from mixing their data. Each restore renews a lease while it runs. A killed restore leaves its lease
 * behind, so a lease counts only if it is seen to be renewed. Blocks; for one thread.
 */
public record OtherRestores(ClusterLink link, Report report) {
  /** Four renewals, and longer than an election. A restore that was only stalled has then lost its lease and its token. */
  private static final long SILENT_SECONDS_MAX = 20;
  /** The lease's time is rounded, and is not measured by the oracle's clock. */
  private static final long CLOCK_ERROR_SECONDS = 3;
  private static final long LOOK_MILLIS = 500;

  /**
   * @param ownLease empty: the caller has none
   * @throws IOException another restore is running
   */
  public void requireNone(String ownLease) throws IOException {
    for (Map.Entry<String, Long> lease : LeaseKeeper.secondsLeft(link).entrySet()) {
      String name = lease.getKey();
      if (!Restore.isLease(name) || name.equals(ownLease)) continue;
      if (isRenewed(name, lease.getValue()))
        throw new IOException("a restore into this cluster is running, with the retention lease " + name
            + ". Nothing was done; wait for its end, or see backup jobs list");
      link.call("RETENTION", "DROP", name);
    }
    if (LocalRestoreFence.isSupported(link)) LocalRestoreFence.revoke(link, ownLease);
  }

  private boolean isRenewed(String name, long firstSecondsLeft) throws IOException {
    long beganMillis = Timestamps.millis(link.now());
    long silentAt = Math.max(firstSecondsLeft, LeaseKeeper.SHORT.toSeconds()) - SILENT_SECONDS_MAX;
    for (long secondsLeft = firstSecondsLeft; secondsLeft > silentAt;) {
      report.progress(() -> "waiting to see whether the restore with the lease " + name + " is still running");
      link.runtime().pause(LOOK_MILLIS);
      long passedSeconds = (Timestamps.millis(link.now()) - beganMillis) / 1_000;
      secondsLeft = LeaseKeeper.secondsLeft(link).getOrDefault(name, 0L);
      if (secondsLeft > silentAt && secondsLeft > firstSecondsLeft - passedSeconds + CLOCK_ERROR_SECONDS) return true;
    }
    return false;
  }
}
