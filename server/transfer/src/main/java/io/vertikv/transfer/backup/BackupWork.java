package io.vertikv.transfer.backup;

import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.TimelinePosition;
import java.io.IOException;
import java.util.List;

/** Moves the data of a {@link BackupWriter}'s sets: in the writer's own process, or on the nodes. Blocks; for one thread. */
public interface BackupWork {
  /**
   * @param partial    see {@link BackupSnapshot#isPartial}
   * @param freeSeries a series of {@link PartFile} that no other file of the set has
   */
  record Scanned(List<BackupManifest.Part> parts, boolean partial, String freeSeries) {}

  /** The moment that a full backup restores, and the files that lead there from its snapshot. */
  record FullEnd(TimelinePosition position, List<BackupManifest.Part> catchUp) {}

  record StoredChanges(String id, TimelinePosition end, List<BackupManifest.Part> parts) {}

  CopyLeases leases();

  /** For what the writer reads itself. */
  CopyPace pace();

  /** Stores all keys of the snapshot in the set. */
  Scanned scan(ClusterLink link, String id, SnapshotPoint snapshot) throws IOException;

  /** Returns the end that {@code find} gives, or that it has given for this set before. */
  FullEnd decideEnd(String id, ClusterLink.Attempt<FullEnd> find) throws IOException;

  /** Completes a set. */
  void writeManifest(BackupManifest manifest) throws IOException;

  /** Stores the commits after a position and up to a timestamp. It may finish an unfinished set with the same start instead. */
  StoredChanges storeChanges(ClusterLink link, String id, TimelinePosition after, long untilTs) throws IOException;
}
