package io.vertikv.server.insight;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.vertx.core.json.JsonArray;
import io.vertx.core.json.JsonObject;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The pulse of a node at which no console is open. */
class UnwatchedPulseTest {
  private static final int COMMANDS_PER_SECOND = 50;

  private final MadeCluster cluster = new MadeCluster(1);
  private long commands;

  @ParameterizedTest
  @ValueSource(ints = {5, 100})
  void aRoundAsksAsManyNodesAtAnySizeAndTheLoadIsStillThatOfAll(int stores) {
    Set<Long> others = new TreeSet<>();
    for (long store = 2; store <= stores; store++) others.add(store);
    ClusterPulse pulse = round(stores, Set.of());
    for (int i = 0; i < Math.ceilDiv(others.size(), ClusterPulse.UNWATCHED_NODES_MAX); i++) {
      Set<Long> skipped = pulse.skippable(others);
      assertEquals(ClusterPulse.UNWATCHED_NODES_MAX, others.size() - skipped.size());
      pulse = round(stores, skipped);
    }
    assertEquals(stores, pulse.answering().size());
    assertEquals(stores * COMMANDS_PER_SECOND, pulse.rates().at(Rates.Counter.COMMANDS, 0), 0.1);

    others.remove(5L);
    assertFalse(pulse.skippable(others).contains(5L), "a lost node is missed at once");
  }

  private ClusterPulse round(int stores, Set<Long> skipped) {
    commands += COMMANDS_PER_SECOND * ClusterPulse.INTERVAL_MILLIS / 1000;
    for (long store = 1; store <= stores; store++)
      cluster.nodes.put(store, JsonObject.of("commands", JsonArray.of(commands)));
    return cluster.pulse(skipped);
  }
}
