package io.vertikv.placement.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.host.LeaderChoice.Cause;
import io.vertikv.placement.host.LeaderChoice.Move;
import io.vertikv.store.health.ProbedStatus.Pace;
import io.vertikv.store.health.ProbedStatus;
import io.vertikv.store.health.RoundTrips;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Stores 1 to 3 vote; the arrays are by store. */
class LeaderChoiceTest {
  private static final Set<Long> VOTERS = Set.of(1L, 2L, 3L);
  private static final int CUT = -1;

  private final int[][] millis = new int[4][4];
  private final int[] leaders = {0, 3, 3, 2};
  private final Pace[] paces = {null, Pace.HEALTHY, Pace.HEALTHY, Pace.HEALTHY};
  private final Set<Long> drained = new HashSet<>();
  private Set<Long> zone = Set.of();
  private long onlyRegionLeader;
  private long gathersOn;
  private boolean probes = true;

  private Map<Long, ProbedStatus> probed() {
    Map<Long, ProbedStatus> probed = new TreeMap<>();
    for (int store = 1; probes && store <= 3; store++) {
      SortedMap<Long, Integer> micros = new TreeMap<>();
      for (int to = 1; to <= 3; to++)
        if (to != store && millis[store][to] != CUT) micros.put((long) to, millis[store][to] * 1000);
      probed.put((long) store,
          new ProbedStatus(null, paces[store], leaders[store], RoundTrips.of(micros, Integer::intValue)));
    }
    return probed;
  }

  private Optional<Move> at(long self) {
    List<Long> others = VOTERS.stream().filter(store -> store != self && !drained.contains(store)).sorted().toList();
    return new LeaderChoice(self, VOTERS, others, onlyRegionLeader, gathersOn, zone, probed()).move();
  }

  private void link(int one, int other, int roundTrip) {
    millis[one][other] = roundTrip;
    millis[other][one] = roundTrip;
  }

  private void distant(int store, int roundTrip) {
    for (int other = 1; other <= 3; other++) link(store, other, roundTrip);
  }

  private static Optional<Move> to(long store, Cause cause) { return Optional.of(new Move(store, cause)); }

  @Test
  void itFollowsTheLeaderOfTheOnlyRegionAlsoWithoutProbes() {
    onlyRegionLeader = 2;
    zone = Set.of(3L);
    assertEquals(to(2, Cause.ALL_REGIONS), at(1));
    assertEquals(Optional.empty(), at(2));
    probes = false;
    assertEquals(to(2, Cause.ALL_REGIONS), at(1));
  }

  @Test
  void itFollowsTheZoneAtEqualRoundTripsAndStaysInItAtAnyCost() {
    zone = Set.of(3L);
    assertEquals(to(3, Cause.ZONE), at(1));
    distant(3, 340);
    assertEquals(Optional.empty(), at(3));
    zone = Set.of(2L, 3L);
    assertEquals(to(2, Cause.COST), at(3));
  }

  @Test
  void itNeverGoesToASickOrDrainedStore() {
    zone = Set.of(2L);
    onlyRegionLeader = 2;
    for (Pace sick : List.of(new Pace(1, 0, 0, 0, false), new Pace(0, 0, 0, 0, true))) {
      paces[2] = sick;
      assertEquals(Optional.empty(), at(1));
    }
    paces[2] = Pace.HEALTHY;
    drained.add(2L);
    assertEquals(Optional.empty(), at(1));
  }

  @Test
  void aDistantStoreLosesItEvenWithMostLeaders() {
    distant(1, 340);
    leaders[1] = 10;
    assertEquals(to(2, Cause.COST), at(1));
    assertEquals(Optional.empty(), at(2));
  }

  @Test
  void aSmallGainMovesNothing() {
    distant(1, 20);
    assertEquals(Optional.empty(), at(1));
    distant(1, 230);
    link(2, 3, 200);
    assertEquals(Optional.empty(), at(1));
  }

  @Test
  void theLagOfABusyLoopIsNoDistance() {
    distant(1, 200);
    paces[1] = new Pace(0, 0, 0, 100, false);
    assertEquals(Optional.empty(), at(1));
  }

  @Test
  void itDoesNotGoBehindACutLink() {
    zone = Set.of(2L);
    link(2, 3, CUT);
    assertEquals(Optional.empty(), at(1));
  }

  @Test
  void itComesToRestWhateverTheDistances() {
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 500; i++) {
      for (int store = 1; store <= 3; store++) {
        leaders[store] = random.nextInt(10);
        link(store, store % 3 + 1, random.nextInt(10) == 0 ? CUT : random.nextInt(400));
      }
      zone = Set.copyOf(VOTERS.stream().sorted().filter(_ -> random.nextInt(3) == 0).toList());
      Set<Long> visited = new HashSet<>(Set.of(1L));
      for (Optional<Move> move = at(1); move.isPresent(); move = at(move.get().store()))
        assertTrue(visited.add(move.get().store()), () -> Arrays.deepToString(millis));
    }
  }

  @Test
  void itFollowsGatheredLeadersUnlessARuleWantsAnotherZone() {
    gathersOn = 2;
    assertEquals(to(2, Cause.ALL_REGIONS), at(1));
    assertEquals(Optional.empty(), at(2));
    zone = Set.of(3L);
    assertEquals(to(3, Cause.ZONE), at(2));
    assertEquals(Optional.empty(), at(3));
    zone = Set.of(2L, 3L);
    assertEquals(to(2, Cause.ALL_REGIONS), at(3));
  }

  @Test
  void aStoreIsDistantOnlyIfAnotherIsClearlyNearerToAMajority() {
    distant(1, 20);
    assertEquals(Set.of(), LeaderChoice.distant(VOTERS, probed()));
    distant(1, 230);
    assertEquals(Set.of(1L), LeaderChoice.distant(VOTERS, probed()));
    link(2, 3, 200);
    assertEquals(Set.of(), LeaderChoice.distant(VOTERS, probed()));
    distant(1, CUT);
    assertEquals(Set.of(), LeaderChoice.distant(VOTERS, probed()));
  }

  @Test
  void withoutProbesItFollowsTheZoneAndNoCost() {
    probes = false;
    assertEquals(Optional.empty(), at(1));
    zone = Set.of(2L, 3L);
    assertEquals(to(2, Cause.ZONE), at(1));
    assertEquals(Optional.empty(), at(3));
  }
}
