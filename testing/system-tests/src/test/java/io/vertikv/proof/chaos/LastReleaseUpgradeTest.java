package io.vertikv.proof.chaos;

import static io.vertikv.proof.chaos.LightTrials.assertHolds;
import static io.vertikv.proof.chaos.LightTrials.assumeCommit;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.version.Release;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** {@code trial upgrade} from its default, the last release, under a light load: no request may fail. */
@Tag("slow")
@Timeout(900)
class LastReleaseUpgradeTest {
  @TempDir
  private Path folder;

  @Test
  void aClusterOfTheLastReleaseIsUpgradedNodeByNode() throws IOException, InterruptedException {
    Release last = Release.last();
    assumeCommit(last.commit());
    Path build = OlderBuild.of(last.commit(), new PrintWriter(System.out, true, StandardCharsets.UTF_8));
    assertEquals(last.clusterVersion(), OlderBuild.clusterVersion(build), "the row of " + last.number() + " is wrong");
    assertHolds(new UpgradeCommand(), folder.resolve("trial"));
  }
}
