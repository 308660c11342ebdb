package io.vertikv.server.core;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicaTurnsTest {
  private final ReplicaTurns<Integer> turns = new ReplicaTurns<>();

  private List<Runnable> add(int count) { return IntStream.range(0, count).mapToObj(turns::add).toList(); }

  @ParameterizedTest
  @ValueSource(ints = {16, 10_000})
  void onlyNewAndChangedReplicasAreTakenAndEachOnce(int count) {
    List<Runnable> marks = add(count);
    assertEquals(count, turns.takeChanged(Integer.MAX_VALUE).size());
    assertEquals(List.of(), turns.takeChanged(Integer.MAX_VALUE));
    for (int replica : new int[]{7, 3, 7}) marks.get(replica).run();
    assertEquals(List.of(7, 3), turns.takeChanged(Integer.MAX_VALUE));
  }

  @Test
  void aReplicaThatChangesAllTheTimeDoesNotKeepOthersWaiting() {
    add(3);
    assertEquals(List.of(0, 1), turns.takeChanged(2));
    turns.repeat(0);
    turns.repeat(1);
    assertEquals(List.of(2, 0), turns.takeChanged(2));
  }

  @Test
  void allReplicasHaveTheirTurnAndRemovedOnesNone() {
    List<Runnable> marks = add(4);
    turns.remove(1);
    marks.get(1).run();
    turns.repeat(1);
    assertEquals(List.of(0, 2, 3), turns.takeChanged(10));
    assertEquals(List.of(0, 2), turns.rotate(2));
    assertEquals(List.of(3, 0, 2), turns.rotate(10));
  }
}
