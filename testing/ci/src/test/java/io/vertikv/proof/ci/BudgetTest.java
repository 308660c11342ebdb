package io.vertikv.proof.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.ci.CiCheck.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BudgetTest {
  private final List<CiCheck> checks = IntStream.range(0, 100).mapToObj(i -> Kind.SLOW.of("T" + i)).toList();
  private final Map<CiCheck, Double> table = new HashMap<>(Map.of(CiCheck.QUICK_TIER, 500.0));
  private final PassHistory history = new PassHistory();
  private final CheckCosts costs = new CheckCosts(table, history);

  BudgetTest() { checks.forEach(check -> table.put(check, 50.0)); }

  private Set<CiCheck> fill(String commit, List<CiCheck> related) {
    return new Budget(checks, costs, history, commit).fill(List.of(CiCheck.QUICK_TIER), related);
  }

  @Test
  void theChecksThatWaitedLongestFillWhatTheRequiredOnesLeave() {
    for (CiCheck check : checks) history.passed(List.of(check));
    assertEquals(Set.copyOf(checks.subList(0, (Budget.CPU_SECONDS - 500) / 50)), fill("c", List.of()));
  }

  @Test
  void relatedChecksComeBeforeOlderOnesButNotBeforeTheOldestShare() {
    for (CiCheck check : checks) history.passed(List.of(check));
    Set<CiCheck> added = fill("c", checks.subList(50, 100));
    assertEquals(Set.copyOf(checks.subList(0, 12)),
        Set.copyOf(checks.subList(0, 50).stream().filter(added::contains).toList()));
    assertEquals(Budget.CPU_SECONDS - 500, costs.of(added));
  }

  @Test
  void tenRunsSelectEveryCheckHoweverLittleRoomTheyHave() {
    Random random = new Random(1);
    for (int round = 0; round < 50; round++) {
      table.put(CiCheck.QUICK_TIER, 1.0 + random.nextInt(2 * Budget.CPU_SECONDS));
      checks.forEach(check -> table.put(check, 1.0 + random.nextInt(random.nextInt(20) == 0 ? 3_000 : 100)));
      Set<CiCheck> waiting = new TreeSet<>(checks);
      for (int run = 0; run < Budget.RUNS_MAX; run++) {
        Set<CiCheck> added = fill("c" + random.nextInt(), checks.subList(0, 40));
        history.passed(added);
        waiting.removeAll(added);
      }
      assertEquals(Set.of(), waiting);
    }
  }

  @Test
  void withoutAHistoryTheCommitDecides() {
    assertEquals(fill("c1", List.of()), fill("c1", List.of()));
    assertNotEquals(fill("c1", List.of()), fill("c2", List.of()));
  }

  @Test
  void aSlowMachineRaisesTheCostsThatItHasNotMeasured() {
    history.measured(CiCheck.QUICK_TIER, 1_000);
    history.measured(checks.getFirst(), 30);
    assertEquals(List.of(30.0, 100.0), List.of(costs.of(checks.getFirst()), costs.of(checks.getLast())));
    assertTrue(costs.of(fill("c", List.of())) < 1_300);
  }
}
