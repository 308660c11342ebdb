package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryRanges;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.execute.RegionExecutor;
import io.vertikv.txn.region.role.OperationTrait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The left region has stopped its intake for a merge, and waits for a script. */
class MergeFenceTest {
  private static final long LEFT = PeerStores.REGION;
  private static final long RIGHT = 10;

  private static PeerStores fenced(Path folder) throws IOException {
    PeerStores stores = new PeerStores(folder);
    stores.lead(LEFT, 1);
    stores.split(LEFT, RIGHT, "m", Map.of(1L, 11L, 2L, 12L, 3L, 13L));
    stores.lead(RIGHT, 12);
    stores.loop.elapse(200);
    RegionExecutor left = stores.leader(LEFT).executor();
    RegionExecutor right = stores.leader(RIGHT).executor();
    left.submit(new TestOperation(Mode.EXCLUSIVE, null, _ -> "OK") {
      @Override
      public boolean is(OperationTrait trait) { return trait == OperationTrait.MAY_RUN_LONG; }
    });
    left.flush();
    assertNull(right.merges().mergeInto(LEFT));
    stores.loop.until(left.merges()::isMerging);
    return stores;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDemandForHistoryDuringTheWaitCancelsTheMerge(boolean demands, @TempDir Path folder) throws IOException {
    PeerStores stores = fenced(folder);
    PeerStore first = stores.store(1);
    RegionExecutor left = stores.leader(LEFT).executor();
    if (demands)
      first.holds().put(
          HistoryHold.ofSnapshots(HistoryScope.NONE, HistoryRanges.of(List.of(KeyRange.prefix(bytes("x")))), 1));
    first.scriptJobs.removeFirst().run();
    stores.loop.elapse(200);
    assertEquals(!demands, left.region().range().unbounded());
    stores.run(LEFT, put("a", "1"));
    stores.run(demands ? RIGHT : LEFT, put("x", "2"));
  }

  @Test
  void aLeftRegionWhoseLogRefusesTheTakeOverServesAndIsAskedAgain(@TempDir Path folder) throws IOException {
    PeerStores stores = fenced(folder);
    RegionHost.Hosted left = stores.leader(LEFT);
    assertTrue(left.group().reserveLog());
    stores.store(1).scriptJobs.removeFirst().run();
    stores.run(LEFT, get("a"));
    stores.loop.elapse(20);
    assertFalse(left.executor().merges().isMerging());
    assertFalse(left.region().range().unbounded());
    left.group().releaseLog();
    stores.loop.until(() -> left.region().range().unbounded());
  }
}
