package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.raft.message.HeartbeatReply;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.rpc.NoTransport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.store.version.NodeVersion;
import io.vertikv.txn.region.RegionKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Store 1 leads a region, and moves its replica while something else happens to it. */
class ReplicaMoverTest {
  private static final long REGION = PeerStores.REGION;

  private PeerStores stores;
  private PeerStore first;
  private ReplicaMover mover;
  private RegionHost.Hosted before;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    stores = new PeerStores(folder);
    stores.lead(REGION, 1);
    stores.run(REGION, put("a", "1"));
    stores.loop.elapse(100);
    first = stores.store(1);
    mover = first.newMover();
    before = first.replica(REGION);
  }

  @Test
  void aReplicaWhosePeerIsRemovedMeanwhileIsDestroyedWhenItIsOpened() {
    first.move(mover, REGION);
    stores.loop.until(before.group()::isRetired);
    first.destroyer().exclude(REGION, 1, stores.loop, () -> {});
    stores.loop.until(mover::isIdle);
    stores.awaitGone(REGION, 1);
    assertEquals(List.of(), first.keys(Family.WRITE));
    assertEquals("1", stores.run(REGION, get("a")).result);
  }

  @Test
  void aReplicaThatCannotBeOpenedAgainIsQuarantined() {
    first.move(mover, REGION);
    stores.loop.until(() -> first.replica(REGION) == null);
    assertFalse(mover.isIdle());
    first.engine.write(new EngineBatch().put(Family.META, RegionKeys.appliedState(REGION), new byte[]{99}));
    stores.loop.until(mover::isIdle);
    assertTrue(first.quarantine().holds(REGION, 1));
    assertEquals("1", stores.run(REGION, get("a")).result);
  }

  @Test
  void aReplicaThatIsBeingDestroyedIsNotMoved() {
    first.move(mover, REGION);
    first.destroyer().bury(before, () -> {});
    stores.loop.until(() -> first.replica(REGION) != before || !mover.isIdle());
    assertTrue(mover.isIdle());
    stores.awaitGone(REGION, 1);
    assertEquals(List.of(), first.keys(Family.WRITE));
  }

  @Test
  void aReplicaThatHasStoppedLeadingIsNotMoved() {
    first.move(mover, REGION);
    before.group().resign();
    before.group().pump();
    stores.loop.elapse(1_000);
    assertSame(before, first.replica(REGION));
    stores.lead(REGION, 1);
    assertEquals("1", stores.run(REGION, get("a")).result);
  }

  @Test
  void aLeaderThatHasJustHeardOfALaterTermIsNotMoved() {
    first.move(mover, REGION);
    before.group().step(2, new HeartbeatReply(2, before.group().term() + 1, 0, 0));
    stores.loop.elapse(100);
    assertSame(before, first.replica(REGION));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTransferWaitsForNoPreloadAfterItsDeadlineOrInAnOlderCluster(boolean isOlder) {
    ClusterVersion version = isOlder
        ? new ClusterVersion(new NodeVersion("", Feature.NEWEST), Feature.PRELOADED_TRANSFERS.since() - 1)
        : ClusterVersion.newest();
    List<Long> targets = new ArrayList<>();
    assertTrue(new PreloadedTransfers(new NoTransport(stores.loop), version).begin(before, 2,
        stores.loop.nanoTime() + (isOlder ? 1 : 0), targets::add));
    assertEquals(List.of(2L), targets);
  }
}
