package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.cache.RouteCache;
import java.time.Duration;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The claims of two coordinators of one node on one unit. */
class ClaimTest {
  private static final Duration RACE_TIME_MAX = Duration.ofSeconds(30);
  private static final Bytes UNIT = Bytes.utf8("a");

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final UnitClaims claims = new UnitClaims();
  private final Coordinator first = coordinator();
  private final Coordinator second = coordinator();

  private Coordinator coordinator() {
    Coordinator made = new Coordinator(new Coordinator.Environment(loop, null, new RouteCache(), new SingleKeys(), null,
        new ReadTimestamps(), ClusterVersion.newest()), new SplittableRandom(1), 1, new TransactionCounters());
    made.shareClaims(claims);
    return made;
  }

  private static Claim taking(Coordinator owner) {
    Claim claim = new Claim(owner);
    claim.take(UNIT);
    return claim;
  }

  @Test
  void theUnitOfABlockedLoopGoesToAnotherBatchAndStaysThereWhenThatLoopGoesOn() {
    Claim blocked = taking(first);
    taking(second);
    assertSame(blocked, claims.byUnit.get(UNIT));
    assertTrue(blocked.keepsOut(second, loop.nanoTime()));

    loop.elapse(first.answers().stuckMillis() + 1);
    assertFalse(blocked.keepsOut(second, loop.nanoTime()));
    Claim next = taking(second);
    assertFalse(next.hasPredecessors());
    blocked.release();
    assertSame(next, claims.byUnit.get(UNIT));
  }

  @Test
  void aBatchThatHasTakenNothingOverStartsAtOnce() {
    int[] starts = {0};
    taking(first).afterEarlierBatches(() -> starts[0]++);
    assertEquals(1, starts[0]);
  }

  @Test
  void aBatchThatHasStoppedWaitingDoesNotStartAgainWhenTheEarlierOneEnds() {
    Claim slow = taking(first);
    Claim overdue = new Claim(second);
    overdue.takeOver(UNIT);
    int[] starts = {0};
    overdue.afterEarlierBatches(() -> starts[0]++);
    loop.elapse(1);
    assertEquals(0, starts[0]);
    loop.elapse(first.answers().stuckMillis());
    assertEquals(1, starts[0]);
    slow.startSuccessors();
    loop.elapse(1);
    assertEquals(1, starts[0]);
  }

  @Test
  void theTimesOfCommitsAreForgottenWhenTheyAreMany() {
    claims.committed(UNIT, 7);
    assertEquals(7, claims.nanosUntilLastCommit(UNIT, 0));
    for (int i = 0; i < 4_096; i++) claims.committed(Bytes.utf8("k" + i), 8);
    assertEquals(0, claims.nanosUntilLastCommit(UNIT, 0));
  }

  @Test
  void severalWaitsForProvisionalChangesShareOneSecond() {
    ProvisionalWait wait = new ProvisionalWait();
    wait.begin(loop, ended -> loop.schedule(600, ended), () -> {});
    loop.elapse(700);
    assertTrue(wait.isAllowed(loop));
    boolean[] over = {false};
    wait.begin(loop, _ -> {}, () -> over[0] = true);
    loop.elapse(301);
    assertTrue(over[0]);
    assertFalse(wait.isAllowed(loop));
  }

  private static void awaitBlocked(Thread racing) {
    long sinceNanos = System.nanoTime();
    while (racing.getState() != Thread.State.BLOCKED) {
      assertTrue(racing.isAlive() && System.nanoTime() - sinceNanos < RACE_TIME_MAX.toNanos(),
          "the race needs a table whose replace waits for a monitor that compute holds");
      Thread.onSpinWait();
    }
  }

  /** The table's own lock holds the other thread between its look at the unit and its replacement. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aBatchThatLosesTheRaceForAUnitLeavesItToTheWinner(boolean takesOver) throws InterruptedException {
    Claim earlier = taking(first);
    if (!takesOver) earlier.commit(Map.of());
    Claim loser = new Claim(first);
    Claim winner = new Claim(second);
    Thread racing = new Thread(takesOver ? () -> loser.takeOver(UNIT) : () -> loser.take(UNIT));
    claims.byUnit.compute(UNIT, (_, _) -> {
      racing.start();
      awaitBlocked(racing);
      return winner;
    });
    assertTrue(racing.join(RACE_TIME_MAX));

    assertSame(winner, claims.byUnit.get(UNIT));
    assertFalse(loser.hasPredecessors() || loser.hasTakenOver());
  }
}
