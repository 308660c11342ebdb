package io.vertikv.proof.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.QuietCluster.Pipeline;
import io.vertikv.proof.sim.node.SimStore;
import io.vertikv.proof.wire.WireReply;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** MSETs at the last store of a simulated cluster with spread leaders. */
class SpreadHandoversTest {
  private static final long LAST_STORE = QuietCluster.STORES;
  private static final int MANY_CLIENTS = 16;

  private final QuietCluster quiet = new QuietCluster(9);

  @AfterEach
  void closeStores() { quiet.close(); }

  /** Each client writes keys of its own. Returns the number of commands that were handed over. */
  private long handedOver(int clients, int keysEach) {
    List<Pipeline> sent = IntStream.range(0, clients).mapToObj(client -> mset(client, keysEach))
        .map(command -> quiet.send(LAST_STORE, List.of(command))).toList();
    for (Pipeline each : sent) assertEquals(List.of(new WireReply.Text("OK")), each.await());
    long handedOver = quiet.cluster().store(LAST_STORE).transactions().handedOver.sum();
    assertEquals(new WireReply.Number((long) clients * keysEach), quiet.ask(LAST_STORE, "DBSIZE"));
    return handedOver;
  }

  private static String mset(int client, int keys) {
    return IntStream.range(0, keys).mapToObj(key -> client + ":" + key + " 1")
        .collect(Collectors.joining(" ", "MSET ", ""));
  }

  /** Most of the narrow writes have no key at the collector. */
  @ParameterizedTest
  @ValueSource(ints = {2, 10})
  void theWritesOfManyClientsGoToTheCollector(int keysEach) {
    long handedOver = handedOver(MANY_CLIENTS, keysEach);
    assertTrue(handedOver >= MANY_CLIENTS / 2, handedOver + " were handed over");
    assertEquals(handedOver, quiet.cluster().store(1).transactions().committed.sum());
  }

  /** The connection breaks before, during or after the collector's batch. Most anchors are led by another store, which the sender must ask. */
  @ParameterizedTest
  @ValueSource(ints = {0, 100, 200, 400, 700, 1_000, 1_500, 2_000, 3_000})
  void aWriteWhoseAnswerFromTheCollectorIsLostRunsOnce(int breakMicros) {
    List<Pipeline> sent = IntStream.range(0, MANY_CLIENTS).mapToObj(client -> quiet.send(LAST_STORE, List.of(
        "EVAL return(redis.call('INCR',KEYS[1])+redis.call('INCR',KEYS[2])) 2 a:" + client + " b:" + client))).toList();
    SimStore sender = quiet.cluster().store(LAST_STORE);
    quiet.runUntil(() -> sender.transactions().handedOver.sum() > 0);
    quiet.passMicros(breakMicros);
    sender.connectionsBroke(1);

    for (Pipeline each : sent) assertEquals(List.of(new WireReply.Number(2)), each.await());
    quiet.pass(QuietCluster.SETTLING_MILLIS);
    for (int client = 0; client < MANY_CLIENTS; client++)
      assertEquals(new WireReply.Text("1"), quiet.ask(LAST_STORE, "GET b:" + client));
  }

  @Test
  void aLoneClientsWideWriteStays() { assertEquals(0, handedOver(1, 10)); }
}
