package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.search.label.LabelIndex;
import io.vertikv.search.store.LocalIndex;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The index of labels in a simulated cluster that has no other clients. */
@Tag("slow")
class LabelRunTest {
  private final QuietCluster quiet = new QuietCluster(4);
  private final SimCluster cluster = quiet.cluster();

  @AfterEach
  void closeStores() { quiet.close(); }

  private List<LocalIndex> indexes() {
    return cluster.nodes().stream().flatMap(node -> node.store().front().search().indexes().stream()).toList();
  }

  private List<String> names() {
    return WireReply.items(quiet.ask(1, "TS.QUERYINDEX a=b")).stream().map(WireReply::text).toList();
  }

  @Test
  void storesBeginTheIndexWithTheFirstLabelsAndNoOtherWriteIsListed() {
    quiet.ask(1, "TS.ADD plain 1 1");
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    assertEquals(List.of(), indexes());
    quiet.ask(1, "TS.CREATE s LABELS a b");
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    assertEquals(QuietCluster.STORES, indexes().size());

    QuietCluster.Pipeline writes = quiet.send(2, IntStream.range(0, 300).boxed()
        .flatMap(time -> Stream.of("TS.ADD s " + time + " " + Math.sqrt(time) + " LABELS a b", "SET k " + time))
        .toList());

    quiet.runUntil(() -> {
      for (LocalIndex index : indexes()) assertEquals(0, index.status().backlog());
      return writes.isAnswered();
    });
    assertEquals(List.of("s"), names());
  }

  @Test
  void lostFilesAreBuiltAgain() {
    for (int i = 0; i < 8; i++) quiet.ask(1, "TS.CREATE s" + i + " LABELS a b");
    List<String> all = names();
    quiet.pass(2 * QuietCluster.SETTLING_MILLIS);

    for (SimNode node : cluster.nodes()) {
      cluster.crash(node, false);
      node.indexes().commits().discard(LabelIndex.id(0));
      cluster.restart(node);
      quiet.pass(QuietCluster.SETTLING_MILLIS);
    }

    assertEquals(8, all.size());
    assertEquals(all, names());
  }
}
