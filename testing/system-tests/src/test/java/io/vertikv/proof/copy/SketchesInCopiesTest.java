package io.vertikv.proof.copy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sketches at a standby and in an incremental backup, with keys in many regions. Their parts must have the same bytes. */
@Tag("slow")
class SketchesInCopiesTest {
  private final Random random = new Random(87);

  @TempDir
  Path folder;

  private void write(BackedUpNode node) throws IOException {
    for (int i = 0; i < 40; i++) {
      List<Integer> numbers = random.ints(12, 0, 60).boxed().toList();
      node.call(0, "TOPK.ADD", "top", numbers);
      node.call(0, "TDIGEST.ADD", "digest", numbers);
      node.call(0, "CMS.INCRBY", "counts", numbers);
    }
  }

  @Test
  void copiesStayEqualUnderWritesMergesAndRenames() throws IOException {
    try (BackedUpNode primary = new BackedUpNode();
        BackedUpNode standby = new BackedUpNode();
        BackedUpNode restored = new BackedUpNode()) {
      primary.run("TOPK.RESERVE top 5 6 2 0.9", "TDIGEST.CREATE digest COMPRESSION 10", "CMS.INITBYDIM counts 900 3",
          "CMS.INITBYDIM sum 900 3", "EXPIRE top 9000", "EXPIRE sum 9000");
      write(primary);
      primary.backUp(folder, "--incremental").expect(0);
      standby.ctl("follow", primary.server(), "--standby", "--wait", "--seconds", 60, "--master-user",
          BackedUpNode.OPERATOR).expect(0);
      write(primary);
      primary.run("CMS.MERGE sum 2 counts counts WEIGHTS 3 -1", "TDIGEST.MERGE merged 2 digest digest");
      for (String key : List.of("top", "digest", "counts")) primary.run("RENAME " + key + " x", "COPY x " + key);
      write(primary);
      primary.run("CMS.INITBYDIM large 70000 4", "CMS.INITBYDIM total 70000 4");
      primary.call(0, "CMS.INCRBY", "large", IntStream.range(0, 2_000).boxed().toList());
      primary.run("CMS.MERGE total 2 large total", "RENAME large moved", "SET mark done");

      MoveTrial.await(() -> standby.run("GET mark").equals("done"));
      List<String> wanted = primary.contents();
      assertEquals(List.of(), ExactComparison.of(primary.server(), standby.server()).differences());
      primary.backUp(folder, "--incremental").expect(0);
      restored.restore(folder).expect(0);
      assertEquals(wanted, restored.contents());
      standby.ctl("switchover").expect(0);
      assertEquals(wanted, standby.contents());
    }
  }
}
