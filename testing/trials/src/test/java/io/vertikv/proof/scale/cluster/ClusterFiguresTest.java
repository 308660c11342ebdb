package io.vertikv.proof.scale.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.run.TrialFailed;
import io.vertikv.proof.scale.cluster.ReplicaLayout.Region;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterFiguresTest {
  private static final double EXACT = 1e-9;
  private static final long SECOND = 1_000_000_000;

  @Test
  void aRoundDividesTheCpuTimeBetweenTwoReadingsByItsRequests() {
    CostRound round = new CostRound(12 * SECOND, 10 * SECOND, 25_000)
        .since(new CostRound(10 * SECOND, 7 * SECOND, 5_000));
    assertEquals(10_000, round.perSecond(), EXACT);
    assertEquals(1.5, round.processors(), EXACT);
    assertEquals(150, round.cpuMicros(), EXACT);
    assertEquals(100, round.cpuMicrosAbove(0.5), EXACT);
  }

  @Test
  void aRoundThatServedNothingIsTheMostExpensive() {
    CostRound failed = new CostRound(SECOND, 0, 0);
    CostRound cheap = new CostRound(SECOND, SECOND, 1_000);
    CostRound dear = new CostRound(SECOND, SECOND, 100);
    assertEquals(10_000, CostRound.median(List.of(failed, cheap, dear), CostRound::cpuMicros), EXACT);
    assertEquals(Double.POSITIVE_INFINITY, CostRound.median(List.of(failed, cheap, failed), CostRound::cpuMicros));
  }

  @Test
  void messagesAreRaftMessagesAndRequestsAndBothMustBeReported() {
    String raft = """
        # TYPE vertikv_wire_messages_sent_total counter
        vertikv_wire_messages_sent_total 1.25E7
        vertikv_wire_messages_received_total 9.0
        """;
    assertEquals(12_500_040, RegionScale.messagesSent(raft + "vertikv_wire_requests_sent_total 40.0\n"), EXACT);
    assertThrows(TrialFailed.class, () -> RegionScale.messagesSent(raft));
  }

  @Test
  void theWorstPairTakesMostRegionsButNotThePlacementGroup() {
    List<Region> regions = List.of(new Region(0, 9, Set.of(1L, 2L, 3L)), new Region(10, 19, Set.of(1L, 2L, 4L)),
        new Region(20, 29, Set.of(1L, 2L, 5L)), new Region(30, 39, Set.of(2L, 3L, 5L)));
    ReplicaLayout layout = new ReplicaLayout(Set.of(1L, 2L, 3L), regions);
    assertEquals(regions.subList(0, 3), layout.lostWithout(Set.of(1L, 2L)));
    assertEquals(Set.of(2L, 5L), layout.worstPair());
    assertEquals(regions.subList(2, 4), layout.lostWithout(layout.worstPair()));
  }

  @Test
  void onlyVotersCountForAMajority() {
    ReplicaLayout layout = ReplicaLayout.of(new JsonObject("""
        {"groups": [{"name": "data", "members": [{"store": 9, "votes": true}]},
          {"name": "placement", "members": [{"store": 1, "votes": true}, {"store": 2, "votes": false}]}]}"""),
        new JsonObject("""
            {"regions": [{"slots": "0-16383", "peers": [{"store": 1, "role": "voter"}, {"store": 2, "role": "voter"},
              {"store": 3, "role": "learner"}]}]}"""));
    assertEquals(new ReplicaLayout(Set.of(1L), List.of(new Region(0, 16_383, Set.of(1L, 2L)))), layout);
    assertEquals(layout.regions(), layout.lostWithout(Set.of(2L)));
  }
}
