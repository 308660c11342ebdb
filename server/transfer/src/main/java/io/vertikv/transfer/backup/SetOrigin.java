package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.CopyState;
import io.vertx.core.json.JsonObject;

/**
 * What a manifest says about the place of its set among the {@link BackupHistories} of a storage.
 *
 * @param fork       of a full backup
 * @param tookOverTs when a switchover has made the cluster the primary; 0: none has
 * @param standby    the cluster was a standby at the set's end
 */
public record SetOrigin(Fork fork, long tookOverTs, boolean standby) {
  public static final SetOrigin UNKNOWN = new SetOrigin(Fork.NONE, 0, false);

  /**
   * How a history has left an earlier one of the same cluster.
   *
   * @param sharedTs the end of the last set that both have
   * @param foundTs  how far the earlier history had come when the fork was found
   */
  public record Fork(long sharedTs, long foundTs) {
    public static final Fork NONE = new Fork(0, 0);
  }

  static SetOrigin of(Fork fork, CopyState state) {
    return new SetOrigin(fork, BackupHandover.in(state).map(BackupHandover::ts).orElse(0L),
        BackupHandover.isStandby(state));
  }

  void writeTo(JsonObject manifest) {
    if (!fork.equals(Fork.NONE)) manifest.put("forkShared", fork.sharedTs).put("forkFound", fork.foundTs);
    if (tookOverTs != 0) manifest.put("tookOver", tookOverTs);
    if (standby) manifest.put("standby", true);
  }

  static SetOrigin readFrom(JsonObject manifest) {
    return new SetOrigin(new Fork(manifest.getLong("forkShared", 0L), manifest.getLong("forkFound", 0L)),
        manifest.getLong("tookOver", 0L), manifest.getBoolean("standby", false));
  }
}
