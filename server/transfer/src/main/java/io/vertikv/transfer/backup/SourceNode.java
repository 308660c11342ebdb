package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;

/**
 * The node that the writer of a set was connected to. Without a schedule there are no {@link DataFolders}, and only this tells a
 * copy of the cluster from a restart.
 *
 * @param folder    the text of its {@link FolderIdentity}
 * @param scheduled its cluster had a backup schedule
 */
public record SourceNode(long store, String folder, boolean scheduled) {
  /** Also of releases up to 1.1.0, and of a gateway. */
  static final SourceNode UNKNOWN = new SourceNode(0, "", false);

  /** Adds a node's own fields to its reply to JOB STATUS. */
  public static JsonObject describe(long store, FolderIdentity folder, JsonObject status) {
    return status.put("store", store).put("folder", folder.text());
  }

  /** Blocks. */
  static SourceNode of(ClusterLink link) throws IOException {
    try {
      JsonObject status = new JsonObject(ReplyParts.text(link.call("JOB", "STATUS")));
      return new SourceNode(status.getLong("store", 0L), status.getString("folder", ""),
          status.getValue("schedule") != null);
    } catch (Refusal refusal) {
      if (refusal.isPassing()) throw refusal;
      return UNKNOWN;
    }
  }

  boolean isSameStoreAs(SourceNode other) {
    return !folder.isEmpty() && !other.folder.isEmpty() && store == other.store;
  }

  /** A schedule accepts a folder that was moved, and stops in a copy of the whole cluster. @param earlier of the same store */
  boolean runsOnCopyOf(SourceNode earlier) {
    return !(scheduled && earlier.scheduled) && !FolderIdentity.areSame(folder, earlier.folder);
  }

  void writeTo(JsonObject manifest) {
    if (!folder.isEmpty()) manifest.put("store", store).put("folder", folder).put("scheduled", scheduled);
  }

  static SourceNode readFrom(JsonObject manifest) {
    return new SourceNode(manifest.getLong("store", 0L), manifest.getString("folder", ""),
        manifest.getBoolean("scheduled", false));
  }
}
