package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.wire.WireReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** More pipelined MSETs of random keys than one batch holds, in a simulated cluster with spread leaders. */
class CrowdedBatchesTest {
  private static final int CLIENTS = 60;
  private static final int PIPELINE = 8;
  private static final int KEYS_EACH = 10;

  private final QuietCluster quiet = new QuietCluster(9);
  private final Random random = new Random(1);

  @AfterEach
  void closeStores() { quiet.close(); }

  private String mset(int keys) {
    return random.ints(KEYS_EACH, 0, keys).mapToObj(key -> "key:" + key + " 1")
        .collect(Collectors.joining(" ", "MSET ", ""));
  }

  /** Returns the conflicts at all stores. */
  private long conflictsOf(int stores, int keys) {
    long before = conflicts();
    List<Pipeline> sent = new ArrayList<>();
    for (int client = 0; client < CLIENTS; client++)
      sent.add(quiet.send(1 + client % stores, Stream.generate(() -> mset(keys)).limit(PIPELINE).toList()));
    for (Pipeline each : sent) assertEquals(Collections.nCopies(PIPELINE, new WireReply.Text("OK")), each.await());
    return conflicts() - before;
  }

  private long conflicts() {
    return LongStream.rangeClosed(1, QuietCluster.STORES)
        .map(store -> quiet.cluster().store(store).transactions().conflicts.sum()).sum();
  }

  @ParameterizedTest
  @ValueSource(ints = {30, 2_000, 20_000})
  void theBatchesOfOneNodeDoNotConflict(int keys) {
    assertEquals(0, conflictsOf(1, keys));
  }

  @Test
  void nodesWhoseBatchesHaveConflictedShareOneCoordinator() {
    assertTrue(conflictsOf(QuietCluster.STORES, 20_000) > 0);
    assertEquals(0, conflictsOf(QuietCluster.STORES, 20_000));
  }
}
