package io.vertikv.transfer.backup;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.TimelinePosition;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * When a node's data folder was last copied. The folder has a record of its own {@link FolderIdentity}, which does not fit in a copy.
 * A moved folder is a copy too, so this alone never stops a backup. Any thread.
 *
 * <pre>
 * IDENTITY COPIED-TS      the cluster's timestamp at the first start from the copy; 0: the folder is no copy;
 *                         of a folder from before this record: when its files were made
 * </pre>
 */
public final class FolderOrigin {
  /** Replaces the record in the folder. Blocks. */
  @FunctionalInterface
  public interface Recorder {
    void write(String text) throws IOException;
  }

  private static final Logger LOG = LoggerFactory.getLogger(FolderOrigin.class);
  private static final String FIELD = "copiedTs";
  /** The folder is a copy, and the node has not got a timestamp yet. */
  private static final long UNDATED = Long.MAX_VALUE;
  private static final long DATE_NANOS_MAX = TimeUnit.SECONDS.toNanos(10);
  private static final long PAUSE_MILLIS = 100;

  private final FolderIdentity identity;
  private final Recorder recorder;
  private volatile long copiedTs;

  /** At the node's start. Blocks. @param recorded empty: the folder is new */
  public FolderOrigin(FolderIdentity identity, String recorded, Recorder recorder) {
    this(identity, recorded, 0, recorder);
  }

  /**
   * For a folder that may lack the record because an older program has run on it. Such a folder counts as copied when its files were
   * made: that is before the last backup for an original, and after it for a copy. Blocks.
   */
  public FolderOrigin(FolderIdentity identity, String recorded, long madeMillis, Recorder recorder) {
    this.identity = identity;
    this.recorder = recorder;
    String[] fields = recorded.strip().split(" ", -1);
    if (fields.length == 2 && fields[1].matches("[0-8]?\\d{1,18}"))
      copiedTs = identity.isSameAs(fields[0]) ? Long.parseLong(fields[1]) : UNDATED;
    else copiedTs = Timestamps.of(madeMillis, 0);
    if (!isUndated() && !recorded.equals(text())) record();
  }

  private String text() { return identity.text() + " " + copiedTs + "\n"; }

  /** A node must start on a full disk. Its next start comes to the same result. */
  private void record() {
    try {
      recorder.write(text());
    } catch (IOException failure) {
      LOG.warn("the identity of the data folder was not recorded: {}", failure.toString());
    }
  }

  public boolean isUndated() { return copiedTs == UNDATED; }

  public boolean isCopiedAfter(long wallMillis) { return Timestamps.millis(copiedTs) > wallMillis; }

  /** Blocks. The clock would not do, because the timestamp of the original's last backup may be ahead of it. */
  public void date(ClusterLink link) throws IOException {
    copiedTs = link.now();
    record();
    LOG.info("this node runs on a copy of its data folder");
  }

  /** Adds the node's own fields to its reply to JOB STATUS. The tools of cluster version 31 find a copy by the store's folder. */
  public JsonObject describe(long store, JsonObject status) {
    return status.put("store", store).put("folder", identity.text()).put(FIELD, copiedTs);
  }

  /** Of the node that the link reaches. 0 also for a gateway and a release up to 1.1.0. Blocks. */
  static long copiedTs(ClusterLink link) throws IOException {
    for (long beganNanos = link.runtime().nanoTime();; link.runtime().pause(PAUSE_MILLIS)) {
      long ts = ask(link);
      if (ts != UNDATED || link.runtime().nanoTime() - beganNanos >= DATE_NANOS_MAX) return ts;
    }
  }

  private static long ask(ClusterLink link) throws IOException {
    try {
      return new JsonObject(ReplyParts.text(link.call("JOB", "STATUS"))).getLong(FIELD, 0L);
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      return 0;
    }
  }

  /**
   * Whether the whole cluster may have been copied since a position of its timeline. A copy of all folders has a new branch, so within
   * one branch only a single folder has moved. Blocks.
   */
  static boolean isCopiedSince(TimelinePosition position, ClusterLink link) throws IOException {
    return copiedTs(link) > position.ts() && !TimelinePosition.now(link).timeline().equals(position.timeline());
  }
}
