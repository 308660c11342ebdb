package io.vertikv.transfer.copy;

import io.vertikv.redis.type.Header;
import io.vertikv.redis.type.RedisKeys;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/**
 * What a cluster remembers of its backups, as two checkpoints of REPLAY. Checkpoints are replicated, survive FLUSHALL, and are not part of a backup,
 * so a restored cluster has its own. Any thread; blocks.
 */
public final class BackupMarks {
  public static final String CLUSTER = "backup:cluster";
  private static final String LAST = "backup:last";

  private BackupMarks() {}

  /** Tells this cluster's backups from those of others. The first call chooses it. */
  public static String clusterId(ClusterLink link) throws IOException {
    if (link.checkpoint(CLUSTER).isEmpty())
      link.moveCheckpoint(CLUSTER, "", LeaseKeeper.newName("cluster", link.runtime()));
    return link.checkpoint(CLUSTER);
  }

  /** Records that a storage has everything up to the timestamp. The mark never goes back. */
  public static void backedUp(ClusterLink link, long ts) throws IOException {
    for (String last = link.checkpoint(LAST); timestamp(last) < ts; last = link.checkpoint(LAST))
      link.moveCheckpoint(LAST, last, Long.toString(ts));
  }

  /** What {@link #backedUp} has recorded; 0: nothing. */
  public static long lastBackupTs(ClusterLink link) throws IOException {
    return timestamp(link.checkpointIfAllowed(LAST));
  }

  /** The row that {@link #backedUp} writes. */
  public static byte[] lastBackupKey() {
    return RedisKeys.checkpoint(LAST.getBytes(StandardCharsets.UTF_8));
  }

  /** The timestamp in that row; 0 if the row is null. */
  public static long lastBackupTs(byte[] row) {
    return row == null ? 0 : timestamp(new String(Header.decode(row).body().sized(), StandardCharsets.UTF_8));
  }

  /** An administrator can write any text into a checkpoint. */
  private static long timestamp(String text) {
    return text.matches("[0-8]?\\d{1,18}") ? Long.parseLong(text) : 0;
  }
}
