package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.time.Duration;

/**
 * The record of the data folders that a scheduled cluster runs on. A store with a new or copied folder files a claim, and any store
 * whose folder is on record accepts it. In a copy of the whole cluster no store can, so the claim stays. Blocks.
 *
 * <pre>
 * checkpoint backup:folder:STORE   the text of the store's {@link FolderIdentity}
 * checkpoint backup:folders        empty: nothing is on record | "recorded" | a claim: "STORE IDENTITY"
 * </pre>
 */
public record DataFolders(long store, FolderIdentity folder) {
  /** Each store looks for claims this often. */
  public static final int LOOK_SECONDS = 5;
  /** How long a claim may wait in a cluster that is no copy. */
  public static final Duration PATIENCE = Duration.ofSeconds(3 * LOOK_SECONDS);

  private static final String STATE = "backup:folders";
  private static final String OF_STORE = "backup:folder:";
  private static final String RECORDED = "recorded";
  private static final long PAUSE_MILLIS = 250;

  /** Files this store's claim, or accepts that of another. False: this store's folder is not on record. */
  public boolean look(ClusterLink link) throws IOException {
    String state = link.checkpoint(STATE);
    String recorded = link.checkpoint(OF_STORE + store);
    if (!state.isEmpty() && !folder.isSameAs(recorded)) {
      if (state.equals(RECORDED)) link.moveCheckpoint(STATE, state, store + " " + folder.text());
      return false;
    }
    if (!recorded.equals(folder.text())) link.moveCheckpoint(OF_STORE + store, recorded, folder.text());
    String[] claim = state.split(" ", 2);
    if (claim.length == 2 && !claim[0].equals(Long.toString(store))) put(link, OF_STORE + claim[0], claim[1]);
    if (!state.equals(RECORDED)) link.moveCheckpoint(STATE, state, RECORDED);
    return true;
  }

  /** Declares the cluster as it runs to be the original. The other stores follow by their claims. */
  public void accept(ClusterLink link) throws IOException {
    put(link, OF_STORE + store, folder.text());
    put(link, STATE, RECORDED);
  }

  private static void put(ClusterLink link, String name, String text) throws IOException {
    for (String old = link.checkpoint(name); !old.equals(text); old = link.checkpoint(name))
      link.moveCheckpoint(name, old, text);
  }

  /** @param patience for another store to accept this one's claim. @throws IOException the cluster runs on a copy */
  public void requireOriginal(ClusterLink link, Duration patience, Object storage) throws IOException {
    if (!holdsWithin(link, patience, () -> look(link))) throw isCopy(storage);
  }

  /** For any writer. A scheduled cluster that runs on a copy must not write where its original does. */
  static void requireOriginalOrOtherStorage(ClusterLink link, BackupStorage storage) throws IOException {
    String claim = link.checkpointIfAllowed(STATE);
    if (claim.isEmpty() || claim.equals(RECORDED) || !OwnBackups.hasRelated(link, storage)) return;
    // Without a schedule, no store accepts claims.
    if (new JsonObject(ReplyParts.text(link.call("JOB", "STATUS"))).getValue("schedule") == null) return;
    if (!holdsWithin(link, PATIENCE, () -> !link.checkpoint(STATE).equals(claim))) throw isCopy(storage);
  }

  private static boolean holdsWithin(ClusterLink link, Duration patience, ClusterLink.Attempt<Boolean> condition)
      throws IOException {
    for (long beganNanos = link.runtime().nanoTime(); !condition.run(); link.runtime().pause(PAUSE_MILLIS))
      if (link.runtime().nanoTime() - beganNanos >= patience.toNanos()) return false;
    return true;
  }

  private static IOException isCopy(Object storage) {
    return new IOException(
        "this cluster runs on a copy of another cluster's data folders, so it neither writes nor prunes "
            + storage
            + ". Run backup unschedule here; or, if this cluster replaces the original, backup schedule --force");
  }
}
