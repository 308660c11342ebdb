package io.vertikv.txn.coordinate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.action.Lock;
import io.vertikv.txn.action.TransactionHeartbeat;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.route.ActionOperation;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The heartbeats of one transaction's closures. No route is known, so each place counts as a region. */
class RegionLocksTest implements RegionGateway {
  private static final int BRIEF_MAX = 1_024;

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final Coordinator home = new Coordinator(new Coordinator.Environment(loop, this, new RouteCache(),
      new SingleKeys(), _ -> {}, new ReadTimestamps(), ClusterVersion.newest()), new SplittableRandom(1), 1,
      new TransactionCounters());
  private final RegionLocks closures = new RegionLocks(home, new TransactionId(1, 2), () -> null, _ -> {});
  private final List<ActionOperation> unanswered = new ArrayList<>();
  private int heartbeats;
  private int openings;

  @Override
  public void submit(RegionOperation operation) {
    ActionOperation step = (ActionOperation) operation;
    if (step.action() instanceof Lock) openings++;
    else heartbeats++;
    unanswered.add(step);
  }

  @Override
  public void flush() {}

  private boolean close(int place, boolean mayLast) {
    return closures.add(new ByteWriter().u32(place).toByteArray(), mayLast);
  }

  /** Answers all steps, also those that the answers make room for. */
  private void answer(boolean known) {
    while (!unanswered.isEmpty()) {
      ActionOperation step = unanswered.removeLast();
      if (step.action() instanceof TransactionHeartbeat heartbeat)
        heartbeat.readOutcome(new ByteReader(new byte[]{(byte) (known ? 1 : 0), 0, 0}));
      step.completed();
    }
  }

  private void passSeconds(int seconds, boolean known) {
    for (int i = 0; i < seconds; i++) {
      loop.elapse(1_000);
      answer(known);
    }
  }

  @Test
  void closuresBeyondTheLimitAreLastingAndGetATenthOfTheHeartbeats() {
    for (int place = 0; place < BRIEF_MAX; place++) assertFalse(close(place, true));
    assertTrue(close(BRIEF_MAX, true));
    assertFalse(close(0, true));
    passSeconds(10, true);
    assertEquals(10 * BRIEF_MAX + 1, heartbeats);
  }

  @Test
  void anOpeningEndsTheHeartbeatsThatWaitForTheirTurnAndReachesAllRegions() {
    int count = BRIEF_MAX + 10;
    for (int place = 0; place < count; place++) assertFalse(close(place, false));
    loop.elapse(1_000);
    closures.open();
    passSeconds(3, true);
    assertEquals(BRIEF_MAX, heartbeats);
    assertEquals(count, openings);
  }

  @Test
  void aRegionGetsTheNextHeartbeatOnlyWhenTheLastOneHasEnded() {
    close(0, true);
    closures.prewritesBegin();
    loop.elapse(3_000);
    assertEquals(1, heartbeats);
    unanswered.removeLast().failed(new RegionFailure.NotLeader(0));
    loop.elapse(1_000);
    assertEquals(2, heartbeats);
  }

  @Test
  void aRegionThatDoesNotKnowTheClosureGetsHeartbeatsOnlyUntilThePrewritesBegin() {
    close(0, true);
    passSeconds(2, false);
    closures.prewritesBegin();
    passSeconds(3, false);
    assertEquals(3, heartbeats);
  }
}
