package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.search.index.SearchIndex;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Indexes in a simulated cluster that has no other clients. */
@Tag("slow")
class SearchRunTest {
  private static final long HOUR_MILLIS = 3_600_000;

  private final QuietCluster quiet = new QuietCluster(4);
  private final SimCluster cluster = quiet.cluster();

  @AfterEach
  void closeStores() { quiet.close(); }

  private long count(String query) {
    return WireReply.number(WireReply.items(quiet.ask(1, "FT.SEARCH i " + query + " NOCONTENT")).getFirst());
  }

  private void createAndFill(int keys) {
    quiet.ask(2, "FT.CREATE i SCHEMA c TAG");
    quiet.send(3, IntStream.range(0, keys).mapToObj(key -> "HSET k" + key + " c red").toList()).await();
    assertEquals(keys, count("*"));
  }

  private void assertNoIndex() {
    assertEquals(List.of(new WireReply.Failure("Unknown Index name")), quiet.send(1, List.of("FT.SEARCH i *")).await());
  }

  @Test
  void aNodeLearnsAtOnceThatAnotherHasSwappedFlushedOrDroppedItsIndex() {
    createAndFill(20);
    quiet.ask(2, "SWAPDB 0 1");
    assertNoIndex();
    createAndFill(5);
    quiet.ask(3, "SWAPDB 0 1");
    assertEquals(20, count("*"));
    quiet.ask(2, "FLUSHDB");
    assertNoIndex();
    createAndFill(3);
    quiet.ask(3, "FT.DROPINDEX i DD");
    assertNoIndex();
    assertEquals(new WireReply.Number(0), quiet.ask(1, "DBSIZE"));
  }

  @Test
  void anIndexWhoseCommitCannotBeReadIsClosedAndBuiltAgain() {
    createAndFill(20);
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    SimNode node = cluster.node(3);
    IndexSpec definition = node.store().front().search().indexes().getFirst().keys().spec();
    cluster.crash(node, false);
    try (SearchIndex files = node.indexes().commits().open(definition)) {
      files.commit(new byte[]{Byte.MAX_VALUE});
    }

    cluster.restart(node);

    quiet.runUntil(() -> !node.store().front().search().indexes().getFirst().builds());
    assertEquals(20, count("*"));
  }

  private void shiftClocks(long millis) {
    cluster.trueTime().majorityIsWrong();
    cluster.nodes().forEach(node -> node.clock().set(millis));
    quiet.pass(QuietCluster.SETTLING_MILLIS);
  }

  @Test
  void aFieldThatSeemedExpiredIsFoundAgainWhenTheClocksAreCorrected() {
    quiet.ask(1, "FT.CREATE i SCHEMA c TAG");
    quiet.ask(1, "HSET k c red other 1");
    quiet.ask(1, "HEXPIRE k 1800 FIELDS 1 c");
    // No leader removes the field meanwhile.
    quiet.ask(1, "CLIENT PAUSE 60000 WRITE");
    shiftClocks(HOUR_MILLIS);
    assertEquals(0, count("@c:{red}"));

    shiftClocks(-HOUR_MILLIS);

    assertEquals(new WireReply.Text("red"), quiet.ask(1, "HGET k c"));
    assertEquals(1, count("@c:{red}"));
  }
}
