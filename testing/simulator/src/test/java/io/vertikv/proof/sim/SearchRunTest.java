package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.wire.WireReply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Indexes in a simulated cluster that has no other clients. */
class SearchRunTest {
  private static final long HOUR_MILLIS = 3_600_000;

  private final QuietCluster quiet = new QuietCluster(1);
  private final SimCluster cluster = quiet.cluster();

  @AfterEach
  void closeStores() { quiet.close(); }

  private long count(String query) {
    return WireReply.number(WireReply.items(quiet.ask(1, "FT.SEARCH i " + query + " NOCONTENT")).getFirst());
  }

  private void shiftClocks(long millis) {
    cluster.trueTime().majorityIsWrong();
    cluster.nodes().forEach(node -> node.clock().set(millis));
    quiet.pass(QuietCluster.SETTLING_MILLIS);
  }

  @Test
  @Tag("slow")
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
