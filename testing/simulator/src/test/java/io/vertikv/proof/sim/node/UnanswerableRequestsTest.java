package io.vertikv.proof.sim.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.store.rpc.ReplyCallbacks;
import io.vertikv.store.rpc.RequestKind;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A trial that promises service must not begin behind requests that an earlier fault has left to their deadlines. */
class UnanswerableRequestsTest {
  private static final long DEADLINE_NANOS = 60_000 * SimScheduler.MILLI;

  private final QuietCluster quiet = new QuietCluster(1);
  private final SimCluster cluster = quiet.cluster();
  private final List<String> outcomes = new ArrayList<>();

  @AfterEach
  void closeStores() { quiet.close(); }

  @Test
  void aRequestToAnEndedProcessFails() {
    cluster.crash(cluster.node(2), false);
    quiet.pass(1_000);
    askStoreTwo();
    cluster.restart(cluster.node(2));
    assertEquals(List.of("LOST"), outcomesAfterTheFaults());
  }

  @Test
  void aRequestThatWasDroppedFails() {
    cluster.network().cut(1, 2);
    askStoreTwo();
    cluster.network().heal();
    assertEquals(List.of("LOST"), outcomesAfterTheFaults());
  }

  @Test
  void aRequestAtARunningStoreKeepsWaiting() {
    cluster.store(2).pause(5_000 * SimScheduler.MILLI);
    askStoreTwo();
    assertEquals(List.of(), outcomesAfterTheFaults());
  }

  private void askStoreTwo() {
    SimLoop loop = cluster.store(1).loop();
    loop.execute(() -> cluster.store(1).transport(loop).request(2, new byte[]{(byte) RequestKind.SYNCED.code()},
        loop.nanoTime() + DEADLINE_NANOS,
        new ReplyCallbacks(_ -> outcomes.add("answer"), failure -> outcomes.add(failure.name()))));
    quiet.pass(100);
    assertEquals(List.of(), outcomes);
  }

  private List<String> outcomesAfterTheFaults() {
    cluster.node(1).endLingeringFaults();
    quiet.pass(100);
    return outcomes;
  }
}
