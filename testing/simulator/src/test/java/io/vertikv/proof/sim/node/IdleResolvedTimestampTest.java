package io.vertikv.proof.sim.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.server.core.StoreRouting;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.tikv.resolved.ResolvedTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cost of TiDB's polls on an idle cluster. */
class IdleResolvedTimestampTest {
  private static final int POLLS = 5;
  private static final long POLL_MILLIS = 2_000;

  private final QuietCluster quiet = new QuietCluster(1);
  private final SimCluster cluster = quiet.cluster();

  @AfterEach
  void closeStores() { quiet.close(); }

  @ParameterizedTest
  @ValueSource(ints = {4, 40})
  void pollsAdvanceTheTimestampAndWakeNoRegion(int cuts) {
    quiet.beginSplit(
        IntStream.range(0, cuts).mapToObj(i -> TxnRows.KEYS.placeBefore(new byte[]{(byte) (i + 1)})).toList());
    quiet.pass(2 * QuietCluster.SETTLING_MILLIS);
    assertEquals(QuietCluster.STORES * (cuts + 1), cluster.replicas().size());
    StoreRouting routing = cluster.store(1).core().routing();
    SimLoop loop = cluster.store(1).front().loop();
    List<Long> answers = new ArrayList<>();
    cluster.costs().take();
    loop.execute(() -> poll(loop, routing.resolvedTimestamp(routing.tikvCalls(loop, _ -> false).sender()), answers));
    quiet.runUntil(() -> {
      assertTrue(cluster.replicas().stream().allMatch(each -> each.group().isIdle()), "a region is awake");
      return answers.size() == POLLS;
    });
    assertEquals(0, cluster.costs().take().messages().getOrDefault(TrafficKind.OPERATIONS, 0L));
    long ageMillis = loop.wallMillis() - Timestamps.millis(answers.getLast());
    assertTrue(ageMillis < POLL_MILLIS / 2, "the timestamp is " + ageMillis + " ms old");
    assertEquals(answers.stream().distinct().sorted().toList(), answers);
  }

  private static void poll(SimLoop loop, ResolvedTimestamp resolved, List<Long> answers) {
    resolved.poll(answers::add);
    loop.schedule(POLL_MILLIS, () -> poll(loop, resolved, answers));
  }
}
