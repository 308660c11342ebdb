package io.vertikv.store.version;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import org.junit.jupiter.api.Test;

class NodeVersionTest {
  @Test
  void theReleaseThatReportsTheNumberBeforeItsOwnIsShownWithItsOwn() {
    NodeVersion reported = new NodeVersion("1.0.0", 30);
    assertEquals("VertiKV 1.1.0 (up to cluster version 30)", reported.toString());
    assertEquals("1.0.0", reported.program(), "records and handshakes keep what the node has reported");
    assertEquals("1.1.0", new NodeVersion("1.0.0", 22).release());
  }

  @Test
  void otherProgramsAreShownAsTheyReport() {
    assertEquals("1.0.0", new NodeVersion("1.0.0", 21).release());
    assertEquals("1.2.0", new NodeVersion("1.2.0", 30).release());
    assertEquals("", NodeVersion.UNTOLD.release());
  }

  @Test
  void theClustersVersionNeitherFallsNorRisesAboveThisProgram() {
    ClusterVersion version = ClusterVersion.newest();
    version.raise(Feature.FLOOR);
    assertThrows(IllegalArgumentException.class, () -> version.raise(Feature.NEWEST + 1));
    assertEquals(Feature.NEWEST, version.known());
  }
}
