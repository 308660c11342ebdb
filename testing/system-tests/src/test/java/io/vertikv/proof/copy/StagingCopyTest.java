package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.run.Shape;
import io.vertikv.tools.backup.BackupCommand;
import io.vertikv.tools.folder.Folders;
import io.vertikv.transfer.backup.BackupHistories;
import io.vertikv.transfer.backup.BackupSet;
import io.vertikv.transfer.backup.FolderStorage;
import io.vertikv.transfer.backup.OwnBackups;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.job.JobClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A copy of a scheduled node's folder is started beside the original, and flushed. */
@Timeout(120)
@Tag("slow")
class StagingCopyTest {
  private static final Shape SHAPE = Shape.PRODUCTION.withoutLease();

  @TempDir
  private Path folder;

  private BackedUpNode node(String data) throws IOException {
    return new BackedUpNode(SHAPE, Map.of("data", folder.resolve(data).toString()));
  }

  private static ToolRun backup(BackedUpNode node, Object... words) {
    return ToolRun.of(new BackupCommand(), Stream.concat(Stream.of(words), node.address().stream()).toArray());
  }

  @Test
  void theBackupsOfTheOriginalStayAndTheCopySaysWhyItTakesNone() throws IOException {
    Path storage = folder.resolve("backups");
    try (BackedUpNode original = node("data")) {
      original.run("MSET a 1 b 2");
      backup(original, "schedule", storage, "--full-every", "10s", "--keep", 1).expect(0);
      MoveTrial.await(() -> backup(original, "jobs", "list").output().contains("full backups stay"));
    }
    Folders.copy(folder.resolve("data"), folder.resolve("copy"));
    try (BackedUpNode staging = node("copy"); BackedUpNode original = node("data")) {
      staging.run("FLUSHALL", "SET a staging");
      MoveTrial.await(() -> staging.ctl("status").output().contains("runs on a copy"));
      staging.backUp(storage).expect(1, "runs on a copy");
      original.backUp(storage).expect(0, "full backup");
      assertEquals(1, BackupHistories.in(new FolderStorage(storage)).restorable().size());
      backup(original, "unschedule").expect(0);
      original.restore(storage, "--replace").expect(0);
      assertEquals("[1, 2]", original.run("MGET a b"));
    }
  }

  /** Holds the folder at the cluster version of 1.1.0. */
  private BackedUpNode heldNode(String data) throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve(data)).resolve("VERSION"), "vertikv data 30\n");
    return new BackedUpNode(Shape.BARE, Map.of("data", folder.resolve(data).toString(), "cluster-version-max", "30"));
  }

  private BackedUpNode upgradedNode(String data) {
    return BackedUpNode.restarted(Map.of("data", folder.resolve(data).toString()));
  }

  private static boolean hasPrunedBesideOtherHistory(BackedUpNode node) throws IOException {
    try (ClusterLink link = node.newLink()) {
      return new JobClient(link).list().stream()
          .anyMatch(job -> !job.getBoolean("active") && job.encode().contains("which are never pruned"));
    }
  }

  @Test
  void aCopyOfAFolderOfTheLastReleaseBeginsAHistoryAndAnUpgradeInPlaceKeepsIt() throws IOException {
    Path storage = folder.resolve("backups");
    FolderStorage files = new FolderStorage(storage);
    try (BackedUpNode original = heldNode("data")) {
      original.run("MSET a 1 b 2");
      backup(original, "schedule", storage, "--full-every", "10s", "--keep", 1).expect(0);
      MoveTrial.await(() -> backup(original, "jobs", "list").output().contains("full backups stay"));
    }
    String history = BackupHistories.in(files).restorable().getFirst().name();
    List<BackupSet> full = OwnBackups.of(history, files).full();
    // Release 1.1.0 writes neither of these.
    Files.delete(folder.resolve("data/ORIGIN"));
    files.delete("schedule/heartbeat-" + history);
    Folders.copy(folder.resolve("data"), folder.resolve("copy"));
    try (BackedUpNode staging = upgradedNode("copy")) {
      staging.run("FLUSHALL");
      staging.backUp(storage).expect(0, "full backup");
      assertEquals(2, BackupHistories.in(files).restorable().size());
      MoveTrial.await(() -> hasPrunedBesideOtherHistory(staging));
    }
    assertEquals(full, OwnBackups.of(history, files).full());
    try (BackedUpNode _ = upgradedNode("data")) {
      MoveTrial.await(() -> OwnBackups.of(history, files).full().getLast().untilTs() > full.getLast().untilTs());
    }
    assertEquals(2, BackupHistories.in(files).restorable().size());
  }
}
