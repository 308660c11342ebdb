package io.vertikv.proof.chaos;

import static io.vertikv.proof.chaos.LightTrials.assertHolds;
import static io.vertikv.proof.chaos.LightTrials.assertPasses;
import static io.vertikv.proof.chaos.LightTrials.assumeCommit;

import io.vertikv.proof.run.NodeLogs;
import io.vertikv.proof.story.ReopenCommand;
import io.vertikv.store.version.Release;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code trial rolling} and {@code trial upgrade} under a light load: no request may fail. */
@Tag("slow")
@Timeout(900)
class RestartsTest {
  @TempDir
  private Path folder;

  @Test
  void everyNodeIsRestartedInTurnAndLogsNoJavaObjectOrStackTrace() throws IOException {
    assertHolds(new RollingCommand(), folder.resolve("trial"));
    NodeLogs.assertClusterIsClean(folder.resolve("trial"));
  }

  @Test
  void aClusterOfTheOldestSupportedReleaseIsUpgradedNodeByNode() throws IOException, InterruptedException {
    assumeCommit(Release.FLOOR.commit());
    assertHolds(new UpgradeCommand(), folder.resolve("trial"), "--from", Release.FLOOR.commit());
  }

  /** Commit 2d0ae65 has cluster version 5: no cluster secret, no merges, and transactions without a timestamp. */
  @Test
  void theFoldersAndTheBackupOfAnOlderReleaseOpenWithTheSameContents() throws IOException, InterruptedException {
    assumeCommit("2d0ae65");
    assertPasses(new ReopenCommand(), "--from", "2d0ae65");
  }
}
