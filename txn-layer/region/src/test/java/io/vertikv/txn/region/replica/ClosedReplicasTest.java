package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.engine.Family;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.raftlog.GroupLog;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.store.rpc.RequestKind;
import io.vertikv.txn.region.CountedReplica;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.apply.RegionChange;
import io.vertikv.txn.region.merge.MergeState;
import io.vertikv.txn.region.split.RegionSplit;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas that have no state yet, or are closed. Store 3 follows both halves of a split. */
class ClosedReplicasTest {
  private static final long LEFT = PeerStores.REGION;
  private static final long RIGHT = 10;

  private PeerStores stores;
  private PeerStore third;

  @BeforeEach
  void split(@TempDir Path folder) throws IOException {
    stores = new PeerStores(folder);
    third = stores.store(3);
    stores.lead(LEFT, 1);
    stores.split(LEFT, RIGHT, "m", Map.of(1L, 11L, 2L, 12L, 3L, 13L));
    stores.run(RIGHT, TestOperation.increment("x", null));
    stores.loop.elapse(1_000);
  }

  @Test
  void anEmptyOrAClosedReplicaReportsNoCounters() {
    CountedReplica closed = third.replica(RIGHT).executor().newCounters();
    assertArrayEquals(new long[]{1}, closed.lastKnownCounters(3, Set.of(3L)));
    third.close(RIGHT);
    assertNull(closed.lastKnownCounters(3, Set.of(3L)));

    stores.holdsRequests = kind -> kind == RequestKind.SNAPSHOT;
    stores.join(RIGHT, 14, 4);
    stores.loop.until(() -> stores.store(4).replica(RIGHT) != null);
    assertNull(stores.store(4).replica(RIGHT).executor().newCounters().lastKnownCounters(4, Set.of(4L)));
  }

  @Test
  void aReplicaThatIsRemovedAgainLeavesTheOthers() {
    third.close(RIGHT);
    third.host().remove(RIGHT);
    assertEquals(List.of(third.replica(LEFT)), List.copyOf(third.host().all()));
  }

  @Test
  void aChildThatSplitsOffAgainKeepsALogThatBeginsBehindTheSplit() {
    long splitIndex = third.host().shared.log().group(RIGHT).firstIndex() - 1;
    RaftGroup group = third.replica(RIGHT).group();
    RegionSplit.Child child = new RegionSplit.Child(RIGHT, bytes("m"), group.membership(), group.addresses(),
        Collections.emptySortedMap());
    third.compact(RIGHT);
    stores.loop.elapse(100);
    third.close(RIGHT);
    GroupLog log = third.host().shared.log().group(RIGHT);
    long firstIndex = log.firstIndex();
    assertTrue(firstIndex - 1 > splitIndex);

    RegionChange.NewRegion born = new RegionChange.NewRegion(child,
        RegionRecord.read(third.engine, RIGHT).orElseThrow());
    third.newChildOpener().born(new RegionChange(splitIndex, RegionRecord.read(third.engine, LEFT).orElseThrow(),
        List.of(born), MergeState.NONE, null), false);
    stores.loop.until(() -> third.replica(RIGHT) != null);
    assertEquals(firstIndex, third.host().shared.log().group(RIGHT).firstIndex());
    stores.run(RIGHT, put("y", "later"));
    stores.loop.until(() -> third.keys(Family.WRITE).equals(List.of("x", "y")));
  }
}
