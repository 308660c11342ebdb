package io.vertikv.proof.sim.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.proof.sim.SimPlan;
import io.vertikv.proof.sim.SimResult;
import io.vertikv.proof.sim.SimRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Breaks the code in each named way and expects the simulator to notice: one that sees nothing proves nothing. */
class MutationTest {
  private static final int SEEDS_MAX = 150;

  /** Where to begin looking, so that the build need not repeat seeds that are known to see nothing. */
  @ParameterizedTest
  @CsvSource(textBlock = """
      HARD_STATE_NOT_WRITTEN, 1
      VOTE_NOT_WRITTEN, 10
      ACKNOWLEDGES_BEFORE_SYNC, 3
      OVERRULED_TAIL_KEPT, 64
      SYNC_DOES_NOTHING, 1
      SYNC_ERROR_IGNORED, 9
      OLD_TERMS_COMMITTED_BY_COUNTING, 74
      ANSWERS_BEFORE_COMMIT, 1
      READS_SKIP_THE_GATE, 4
      READS_WITHOUT_ASKING, 19
      LEASE_CHECKED_BEFORE_READING, 61
      FOLLOWER_READS_WITHOUT_ASKING, 2
      PENDING_LAYER_KEPT, 5
      REQUEST_IDS_IGNORED, 6
      REQUESTS_FORGOTTEN, 16
      SERVES_BEFORE_OPENING_ENTRY, 4
      LEASE_WITHOUT_DRIFT_MARGIN, 42
      APPLIED_INDEX_WRITTEN_LATER, 3
      LOG_CUT_BEFORE_FLUSH, 1
      LOG_RESET_BEFORE_SNAPSHOT_IS_DURABLE, 26
      MEMBERSHIP_FORGOTTEN, 11
      ROUTER_RETRIES_WITHOUT_NAMES, 4
      STALE_ANSWER_TAKEN, 2
      WATCHES_LEFT_BEHIND, 4
      REPLICA_SESSIONS_READ_STALE, 7
      ROUTED_IDS_IGNORED, 16
      SESSIONS_ANSWER_BEFORE_COMMIT, 11
      EVENTS_BEFORE_COMMIT, 4
      YOUNGEST_SERVED_FIRST, 2
      LIBRARIES_KEPT, 2
      DELIVERIES_NOT_PENDING, 2
      SMALL_CHANGES_NOT_LOGGED, 1
      COPY_OF_USERS_KEPT, 6
      SCRIPT_RUN_TWICE, 16
      CACHES_NOT_WARNED_OF_NEW_LEADERS, 25
      SNAPSHOT_WITHOUT_REQUESTS, 6
      FLOORS_FORGOTTEN, 6
      DAMAGE_IGNORED, 28
      REGION_CLOCK_FORGOTTEN, 7
      CLOCKS_BEYOND_THE_BOUND, 42
      SLEEPERS_LEFT_ALONE, 38
      SPLIT_WITHOUT_REQUESTS, 6
      SPLIT_FORGOTTEN, 557
      DEPARTED_NEVER_TOLD, 222
      NEW_PEERS_NEVER_MADE, 5
      ORACLE_WINDOW_IGNORED, 2
      ORACLE_LEASE_UNCHECKED, 48
      RELAYED_TIMESTAMP_KEPT, 1
      REPLICA_REMOVED_FIRST, 13
      EARLIER_PROGRAMS_OVERLOOKED, 1
      CLUSTER_VERSION_NOT_ASKED, 1
      CONFLICTS_IGNORED, 1
      UNITS_NOT_HELD, 1
      LOCKS_NOT_AWAITED, 1
      CLOSURES_IGNORED, 126
      HOLDS_FORGOTTEN, 1
      SILENT_TRANSACTIONS_ROLLED_BACK, 1
      """)
  void theSimulatorNotices(Mutation mutation, long firstSeed) {
    for (long seed = firstSeed; seed < firstSeed + SEEDS_MAX; seed++) {
      SimResult result = SimRun.run(new SimPlan(seed, SimPlan.STEPS, mutation, false));
      if (result.held()) continue;
      System.out.printf("%s: noticed by seed %d: %s%n", mutation.option(), seed,
          result.violation().lines().findFirst().orElse(""));
      return;
    }
    fail("nothing was noticed in " + SEEDS_MAX + " seeds of " + mutation.option());
  }

  @Test
  void everyMutationIsLookedFor() throws NoSuchMethodException {
    CsvSource looked = MutationTest.class.getDeclaredMethod("theSimulatorNotices", Mutation.class, long.class)
        .getAnnotation(CsvSource.class);
    assertEquals(Mutation.values().length - 1, looked.textBlock().lines().count());
  }
}
