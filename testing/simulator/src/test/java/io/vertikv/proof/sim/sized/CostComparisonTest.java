package io.vertikv.proof.sim.sized;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.sim.node.CostCounts;
import io.vertikv.proof.sim.node.TrafficKind;
import io.vertikv.proof.sim.node.VisitKind;
import io.vertikv.proof.sim.profile.ClusterSize;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CostComparisonTest {
  private static final ClusterSize LARGE = new ClusterSize(100, 20_000);
  private static final long SECOND_NANOS = 1_000_000_000;

  private final SizedCosts baseline = costs(LARGE.scaledTo(5), 10, 3, 8);

  @Test
  void theBaselineHasAsManyRegionsForEachStore() {
    assertEquals(new ClusterSize(5, 1_000), LARGE.scaledTo(5));
    assertEquals(new ClusterSize(5, 1), new ClusterSize(100, 1).scaledTo(5));
  }

  @Test
  void twiceTheMessagesAreAllowed() {
    CostComparison comparison = new CostComparison(baseline, costs(LARGE, 200, 6, 16));
    assertTrue(comparison.holds());
    assertEquals(
        "reads and writes: a request costs 16.00 messages with 100 stores, and 8.00 with 5: at most 2 times as many",
        comparison.lines().getLast());
  }

  @Test
  void moreMessagesInEitherPhaseFail() {
    assertFalse(new CostComparison(baseline, costs(LARGE, 200, 7, 8)).holds());
    CostComparison comparison = new CostComparison(baseline, costs(LARGE, 200, 3, 17));
    assertFalse(comparison.holds());
    assertTrue(comparison.lines().getLast().contains("VIOLATION"));
  }

  @Test
  void aRunThatServesNothingFails() {
    assertFalse(new CostComparison(baseline, costs(LARGE, 0, 3, 8)).holds());
    assertFalse(new CostComparison(costs(LARGE.scaledTo(5), 0, 3, 8), baseline).holds());
  }

  /** Each phase lasts a second, in which each store also probes each other store and reports to placement. */
  private static SizedCosts costs(ClusterSize size, long requests, long messagesOfRead, long messagesOfOthers) {
    List<PhaseCosts> phases = new ArrayList<>();
    for (SizedPhase phase : SizedPhase.values()) {
      long served = phase == SizedPhase.IDLE ? 0 : requests;
      Map<TrafficKind, Long> messages = new EnumMap<>(TrafficKind.class);
      for (TrafficKind kind : TrafficKind.values()) messages.put(kind, 0L);
      messages.put(TrafficKind.PROBES, 2L * size.stores() * (size.stores() - 1) + phase.ordinal());
      messages.put(TrafficKind.PLACEMENT, (long) size.stores());
      messages.put(TrafficKind.OPERATIONS,
          served * (phase == SizedPhase.READS_ALONE ? messagesOfRead : messagesOfOthers));
      Map<VisitKind, Long> visits = new EnumMap<>(VisitKind.class);
      for (VisitKind kind : VisitKind.values()) visits.put(kind, 0L);
      phases.add(new PhaseCosts(phase, SECOND_NANOS, served, 0, 0, new CostCounts(messages, 0, visits)));
    }
    return new SizedCosts(size, phases);
  }
}
