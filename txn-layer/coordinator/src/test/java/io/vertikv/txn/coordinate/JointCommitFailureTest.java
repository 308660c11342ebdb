package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertikv.txn.region.TestOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A replicated joint commit that one region gives up between the last vote and the proposal of the other. */
class JointCommitFailureTest {
  @Test
  void aLoopThatComesAfterTheCommitWasGivenUpProposesNothing(@TempDir Path folder) throws IOException {
    JointCluster cluster = new JointCluster(folder);
    cluster.second.busy = true;
    TestOperation both = cluster.start(List.of("a", "z"), tx -> {
      for (String key : List.of("a", "z")) TestOperation.append(key, "+").run(tx);
      return "OK";
    });
    cluster.loop.until(() -> !cluster.second.waiting.isEmpty());
    // The second loop votes first, and is busy when it should propose.
    cluster.second.waiting.removeFirst().run();
    cluster.loop.until(() -> cluster.counters.inDoubt.sum() == 1);
    cluster.second.goOn();
    cluster.loop.elapse(0);

    assertEquals("Part", cluster.kinds(JointCluster.FIRST).getFirst());
    assertFalse(cluster.kinds(JointCluster.SECOND).contains("Part"));
    assertEquals("OK", cluster.result(both));
    assertEquals("0+", cluster.result(cluster.submit(JointCluster.FIRST, TestOperation.get("a"))));
    assertEquals("0+", cluster.result(cluster.submit(JointCluster.SECOND, TestOperation.get("z"))));
  }
}
