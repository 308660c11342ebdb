package io.vertikv.transfer.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.transfer.copy.BackupMarks;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertikv.transfer.load.Report;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Shows in the storage that the cluster of a history runs. A scheduled cluster regularly writes a fresh position of its timeline. A copy
 * of the cluster lacks every position after the copying, however the folders were copied. So a cluster that has just started waits for
 * the next heartbeat, and continues the history only if none comes. Blocks.
 *
 * <pre>
 * schedule/heartbeat-HISTORY   TS TIMELINE SECONDS      never encrypted
 * checkpoint backup:history    the history whose heartbeat the cluster has last written
 * </pre>
 *
 * @param seconds until the next heartbeat
 */
public record HistoryHeartbeat(TimelinePosition position, long seconds) {
  /** The cluster runs on copied folders, and its original is running. */
  public static final class OriginalRuns extends IOException {
    private static final long serialVersionUID = 1;

    private OriginalRuns(BackupStorage storage) {
      super("this cluster runs on a copy of the data folders of a running cluster, so it neither writes nor prunes "
          + storage + ". Run backup unschedule here, or choose another storage. "
          + "With backup schedule --force, it begins a history of its own there");
    }
  }

  private static final String HISTORY = "backup:history";
  private static final Pattern TEXT = Pattern.compile("([0-8]?\\d{1,18}) (\\p{XDigit}{1,16}) (\\d{1,4})\\s*");
  /** For a failover of the writer, and for clocks that differ. */
  private static final long SLACK_SECONDS = 15;
  private static final long PAUSE_MILLIS = 1_000;

  private static String file(String history) {
    return StorageOwner.FOLDER + "/heartbeat-" + StorageOwner.inName(history);
  }

  /** Empty: there is none, or it is damaged. */
  static Optional<HistoryHeartbeat> of(String history, BackupStorage storage) throws IOException {
    if (history.isEmpty()) return Optional.empty();
    return storage.plain().find(file(history)).map(bytes -> TEXT.matcher(new String(bytes, StandardCharsets.US_ASCII)))
        .filter(Matcher::matches).map(text -> new HistoryHeartbeat(
            new TimelinePosition(Long.parseLong(text.group(1)), text.group(2)), Long.parseLong(text.group(3))));
  }

  private static HistoryHeartbeat put(ClusterLink link, BackupStorage storage, String history, long seconds)
      throws IOException {
    TimelinePosition now = TimelinePosition.now(link);
    storage.plain().put(file(history),
        (now.ts() + " " + now.timeline() + " " + seconds + "\n").getBytes(StandardCharsets.US_ASCII));
    return new HistoryHeartbeat(now, seconds);
  }

  private long ageMillis(TimelinePosition now) {
    return Math.abs(Timestamps.millis(now.ts()) - Timestamps.millis(position.ts()));
  }

  /** Writes the heartbeat of the history that the cluster continues. @param history its name */
  public static HistoryHeartbeat write(ClusterLink link, BackupStorage storage, String history, long seconds)
      throws IOException {
    // The checkpoint comes first, so that every copy that has the position also knows where to look for the next one.
    remember(link, history);
    return put(link, storage, history, seconds);
  }

  private static void remember(ClusterLink link, String history) throws IOException {
    for (String old = link.checkpoint(HISTORY); !old.equals(history); old = link.checkpoint(HISTORY))
      link.moveCheckpoint(HISTORY, old, history);
  }

  /**
   * Ends the refusal {@link OriginalRuns}, and may be called only after it. The storage then has a position that is not on this cluster's
   * timeline, so the next backup begins a fork.
   */
  public static void leaveOriginal(ClusterLink link) throws IOException {
    remember(link, "");
  }

  /**
   * Writes the next heartbeat, unless another node has written one since the last call. It lists the storage only if the heartbeat
   * there is not this cluster's.
   *
   * @param seen what the last call has returned; null: it writes also after another node
   * @return null: the cluster continues no history of the storage
   */
  public static HistoryHeartbeat renew(ClusterLink link, BackupStorage storage, long seconds, HistoryHeartbeat seen)
      throws IOException {
    String history = link.checkpoint(HISTORY);
    HistoryHeartbeat last = of(history, storage).orElse(null);
    if (last != null && last.position.isInHistory(link) && !FolderOrigin.isCopiedSince(last.position, link))
      return seen == null || seen.equals(last) || last.seconds != seconds ? put(link, storage, history, seconds) : last;
    BackupHistory own = BackupHistories.in(storage).ownOf(link, BackupMarks.clusterId(link)).orElse(null);
    return own == null ? null : write(link, storage, own.name(), seconds);
  }

  /** As {@link #await(ClusterLink, BackupStorage, Runnable)}, and tells the operator of the wait. */
  public static void await(ClusterLink link, BackupStorage storage, Report report) throws IOException {
    await(link, storage, () -> report.progress(() -> "waiting to see whether another cluster continues these backups"));
  }

  /**
   * Before a cluster writes or prunes. Returns when the last heartbeat shows whether the cluster may continue its history: that
   * heartbeat is of the present branch, of another cluster, or so old that no other cluster writes any.
   *
   * @param waiting runs before each pause
   * @throws OriginalRuns instead of a fork, where the folders show which cluster is the copy
   */
  public static void await(ClusterLink link, BackupStorage storage, Runnable waiting) throws IOException {
    String history = link.checkpointIfAllowed(HISTORY);
    HistoryHeartbeat foreign = null;
    for (long beganNanos = link.runtime().nanoTime();; link.runtime().pause(PAUSE_MILLIS)) {
      HistoryHeartbeat last = of(history, storage).orElse(null);
      if (last == null) return;
      TimelinePosition now = TimelinePosition.now(link);
      if (last.position.timeline().equals(now.timeline())) return;
      boolean isCopy = FolderOrigin.copiedTs(link) > BackupMarks.lastBackupTs(link);
      if (!last.position.isInHistory(link)) {
        // Without a sign in the folders, either cluster may be the original, so both go on taking backups.
        if (!isCopy) return;
        if (foreign != null && !foreign.equals(last)) throw new OriginalRuns(storage);
        foreign = last;
      }
      long waitedMillis = TimeUnit.NANOSECONDS.toMillis(link.runtime().nanoTime() - beganNanos);
      // A copy waits longer, so that an original that starts at the same time comes first.
      if (Math.max(last.ageMillis(now), waitedMillis) >= (isCopy ? 2 : 1) * last.silenceMillis()) return;
      waiting.run();
    }
  }

  /** A cluster that runs leaves no gap of this length. After the loss of the writing node, another writes at its second look. */
  private long silenceMillis() {
    return TimeUnit.SECONDS.toMillis(2 * seconds + SLACK_SECONDS);
  }
}
