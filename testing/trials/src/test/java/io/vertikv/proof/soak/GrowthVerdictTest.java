package io.vertikv.proof.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class GrowthVerdictTest {
  private static final String SHORTFALL = "GROWTH WAS NOT JUDGED for node 3: a process must live for 20 minutes and 12 rounds";

  /** Both nodes have a level sample each minute. Node 1 is never restarted. */
  private static GrowthVerdict after(int minutes, int lifeMinutesOfNode3) {
    GrowthVerdict verdict = new GrowthVerdict(List.of("node 1", "node 3"), Duration.ofMinutes(minutes));
    Map<NodeMeasure, Long> values = Stream.of(NodeMeasure.values()).collect(Collectors.toMap(each -> each, _ -> 7L));
    for (int minute = 0; minute < minutes; minute++) {
      verdict.add("node 1", new NodeSample(Duration.ofMinutes(minute), 1, values));
      verdict.add("node 3", new NodeSample(Duration.ofMinutes(minute), minute / lifeMinutesOfNode3, values));
    }
    return verdict;
  }

  @Test
  void aShortRunNamesTheNodesThatItHasNotJudged() {
    assertEquals(List.of(), after(30, 15).problems());
    assertEquals("the histories, the copies and the service held, but " + SHORTFALL, after(30, 15).passed());
  }

  @Test
  void aFullRunFailsUnlessItHasJudgedEveryLongLivedNode() {
    assertEquals(List.of(SHORTFALL), after(60, 15).problems());
    assertEquals(List.of(), after(60, 45).problems());
    assertTrue(after(60, 45).passed().startsWith("everything held"));
  }
}
