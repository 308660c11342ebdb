package io.vertikv.proof.sim.mutation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.fail;

import io.vertikv.proof.sim.SimPlan;
import io.vertikv.proof.sim.SimResult;
import io.vertikv.proof.sim.SimRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Breaks the code in each named way and expects the simulator to notice: one that sees nothing proves nothing. */
class MutationTest {
  private static final int SEEDS_MAX = 150;

  /** Where to begin looking, so that the build need not repeat seeds that are known to see nothing. */
  @ParameterizedTest
  @Tag("slow")
  @CsvSource(textBlock = """
      HARD_STATE_NOT_WRITTEN, 1
      VOTE_NOT_WRITTEN, 11
      ACKNOWLEDGES_BEFORE_SYNC, 1
      OVERRULED_TAIL_KEPT, 89
      SYNC_DOES_NOTHING, 1
      SYNC_ERROR_IGNORED, 13
      OLD_TERMS_COMMITTED_BY_COUNTING, 11
      ANSWERS_BEFORE_COMMIT, 2
      READS_SKIP_THE_GATE, 1
      READS_WITHOUT_ASKING, 17
      LEASE_CHECKED_BEFORE_READING, 42
      FOLLOWER_READS_WITHOUT_ASKING, 2
      PENDING_LAYER_KEPT, 1
      REQUEST_IDS_IGNORED, 9
      REQUESTS_FORGOTTEN, 9
      SERVES_BEFORE_OPENING_ENTRY, 2
      LEASE_WITHOUT_DRIFT_MARGIN, 88
      APPLIED_INDEX_WRITTEN_LATER, 5
      WRITE_BEHIND_LOSES_NEWEST_ROW, 2
      LOG_CUT_BEFORE_FLUSH, 3
      LOG_RESET_BEFORE_SNAPSHOT_IS_DURABLE, 29
      MEMBERSHIP_FORGOTTEN, 5
      ROUTER_RETRIES_WITHOUT_NAMES, 2
      STALE_ANSWER_TAKEN, 2
      WATCHES_LEFT_BEHIND, 1
      REPLICA_SESSIONS_READ_STALE, 10
      ROUTED_IDS_IGNORED, 16
      SESSIONS_ANSWER_BEFORE_COMMIT, 9
      EVENTS_BEFORE_COMMIT, 9
      YOUNGEST_SERVED_FIRST, 14
      LIBRARIES_KEPT, 3
      DELIVERIES_NOT_PENDING, 6
      SMALL_CHANGES_NOT_LOGGED, 3
      HISTORY_NOT_AWAITED, 1
      OLDEST_SNAPSHOT_IGNORED, 1
      DEMANDS_LOST_IN_RESTART, 23
      COMMIT_TIMESTAMP_IGNORED, 1
      FORGOTTEN_VERSIONS_KEPT, 1
      COPY_OF_USERS_KEPT, 45
      STORED_CONFIG_NOT_SHARED, 2
      SCRIPT_RUN_TWICE, 16
      OWN_WRITES_NOT_STAGED, 2
      CACHES_NOT_WARNED_OF_NEW_LEADERS, 547
      SNAPSHOT_WITHOUT_REQUESTS, 6
      FLOORS_FORGOTTEN, 6
      DAMAGE_IGNORED, 14
      REGION_CLOCK_FORGOTTEN, 1
      CLOCKS_BEYOND_THE_BOUND, 88
      SLEEPERS_LEFT_ALONE, 12
      SPLIT_WITHOUT_REQUESTS, 6
      SPLIT_FORGOTTEN, 58
      MERGE_WITHOUT_ALL_REPLICAS, 15
      MERGE_ACROSS_STORES, 7
      THAW_WITHOUT_ANSWER, 2
      MERGED_REPLICA_LEFT_OPEN, 1
      MERGE_WITHOUT_REQUESTS, 6
      MERGE_WITHOUT_APPLIED_STATE, 1
      MERGED_LOG_DELETED_BEFORE_FLUSH, 3
      MERGED_REPLICAS_KEPT, 31
      SNAPSHOT_OVER_OPEN_REPLICAS, 2
      DEPARTED_NEVER_TOLD, 124
      NEW_PEERS_NEVER_MADE, 5
      ORACLE_WINDOW_IGNORED, 2
      ORACLE_LEASE_UNCHECKED, 55
      RELAYED_TIMESTAMP_KEPT, 5
      REPLICA_REMOVED_FIRST, 13
      EARLIER_PROGRAMS_OVERLOOKED, 1
      CLUSTER_VERSION_NOT_ASKED, 1
      CONFLICTS_IGNORED, 2
      UNITS_NOT_HELD, 11
      LOCKS_NOT_AWAITED, 10
      CLOSURES_IGNORED, 18
      READ_MARKS_IGNORED, 55
      HOLDS_FORGOTTEN, 1
      RANGES_NOT_CHECKED, 2
      READERS_RANGES_NOT_CHECKED, 2
      PLAIN_WRITES_NOT_WATCHED, 10
      COMMITS_AT_ONCE_NOT_WATCHED, 16
      OTHER_ERAS_CONFIRMED, 13
      SPLIT_RANGES_CONFIRMED, 9
      SECOND_READS_FIND_NO_CHANGE, 16
      RANGES_NOT_HELD, 31
      HELD_RANGES_FORGOTTEN, 45
      SNAPSHOT_SCANS_DO_NOT_WAIT, 27
      OVERWRITES_OVERLOOKED, 9
      RECENT_DELETES_FORGOTTEN, 123
      LOCKING_READS_DO_NOT_LOCK, 34
      SAVEPOINTS_KEEP_WRITES, 3
      SILENT_TRANSACTIONS_ROLLED_BACK, 6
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
