package io.vertikv.server.insight;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.admin.NodeQuestions;
import io.vertx.core.json.JsonObject;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StopTurnTest {
  private final SortedMap<Long, NodeQuestions.Absence> missing = new TreeMap<>(
      Map.of(3L, NodeQuestions.Absence.NOT_CONNECTED));
  private final Set<Long> unready = new HashSet<>();
  private List<Long> lagging = List.of();
  private final Map<Long, StopTurn> nodes = Map.of(1L, node(1), 2L, node(2), 3L, node(3));

  @Test
  void aNodeWaitsUntilAMissingStoreIsBackAndReady() {
    assertWaits(100);
    missing.clear();
    unready.add(3L);
    assertWaits(100);
    unready.clear();
    assertTrue(round(1, Set.of()));
  }

  @Test
  void aNodeWaitsForAReadyStoreWhoseVotersLagButNotForItself() {
    missing.clear();
    lagging = List.of(3L);
    assertWaits(100);
    assertFalse(round(2, Set.of()));
    assertTrue(round(3, Set.of()));
    lagging = List.of();
    assertTrue(round(1, Set.of()));
  }

  @Test
  void aGatewayNeitherWaitsNorIsWaitedFor() {
    assertTrue(round(1, Set.of(3L)));
    assertTrue(round(1, Set.of(1L)));
  }

  @Test
  void aWholeClusterStopsThoughAStoreIsMissing() {
    assertFalse(round(2, Set.of()));
    assertWaits(StopTurn.USELESS_ROUNDS - 1);
    assertTrue(round(1, Set.of()));
  }

  @Test
  void onlyANodeThatStaysUnreadyGivesUp() {
    for (int spell = 0; spell < 2; spell++) {
      unready.clear();
      assertWaits(1);
      unready.add(1L);
      assertWaits(StopTurn.USELESS_ROUNDS - 1);
    }
    assertTrue(round(1, Set.of()));
  }

  private StopTurn node(long store) {
    return new StopTurn(store, () -> !unready.contains(store), () -> store == 2 ? lagging : List.of());
  }

  private void assertWaits(int rounds) {
    for (int i = 0; i < rounds; i++) assertFalse(round(1, Set.of()));
  }

  private boolean round(long asking, Set<Long> withoutData) {
    SortedMap<Long, JsonObject> given = new TreeMap<>();
    nodes.forEach((store, node) -> given.put(store, node.answer()));
    given.keySet().removeAll(missing.keySet());
    return nodes.get(asking).hasCome(new NodeQuestions.Answers(given, missing), withoutData);
  }
}
