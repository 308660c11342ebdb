package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.get;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.RegionKeys;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Store 3 makes room for a snapshot of the left region that covers its replica of the right one. */
class CoveredReplicasTest {
  private static final long LEFT = PeerStores.REGION;
  private static final long RIGHT = 10;

  private PeerStores stores;
  private PeerStore third;
  private ReplicaRestore restore;

  @BeforeEach
  void split(@TempDir Path folder) throws IOException {
    stores = new PeerStores(folder);
    third = stores.store(3);
    stores.lead(LEFT, 1);
    stores.split(LEFT, RIGHT, "m", Map.of(1L, 11L, 2L, 12L, 3L, 13L));
    stores.lead(RIGHT, 11);
    stores.run(RIGHT, put("x", "1"));
    stores.loop.until(() -> third.keys(Family.WRITE).contains("x"));
    restore = third.newRestore(LEFT);
  }

  private boolean makeRoom(long versionsAhead) {
    RegionEpoch now = third.replica(LEFT).region().epoch();
    List<Boolean> made = new ArrayList<>();
    restore.makeRoom(new RegionRecord(KeyRange.ALL, new RegionEpoch(now.version() + versionsAhead, now.confVersion())),
        made::add);
    stores.loop.until(() -> !made.isEmpty());
    return made.getFirst();
  }

  private void abandonTheSnapshot() {
    restore.suspend(restore::resume);
    stores.loop.until(third::isIdle);
  }

  @Test
  void aReplicaThatWasClosedForAnAbandonedSnapshotTakesPartAgain() {
    assertTrue(makeRoom(1));
    assertNull(third.replica(RIGHT));
    stores.run(RIGHT, put("y", "2"));
    abandonTheSnapshot();
    stores.lead(RIGHT, 13);
    assertEquals("1", stores.run(RIGHT, get("x")).result);
    assertEquals("2", stores.run(RIGHT, get("y")).result);
    assertFalse(third.tombstones().of(RIGHT));
  }

  @Test
  void aClosedReplicaThatCannotBeOpenedAgainIsQuarantined() {
    assertTrue(makeRoom(1));
    third.engine.write(new EngineBatch().put(Family.META, RegionKeys.appliedState(RIGHT), new byte[]{99}));
    abandonTheSnapshot();
    assertTrue(third.quarantine().holds(RIGHT, 13));
    assertNull(third.ended);
  }

  @Test
  void aSnapshotThatIsNotNewerThanTheReplicaGetsNoRoomAndLeavesNoClaim() {
    RegionHost.Hosted right = third.replica(RIGHT);
    assertFalse(makeRoom(0));
    assertSame(right, third.replica(RIGHT));
    assertFalse(right.group().isRetired());
    assertTrue(third.host().claims.claim(RIGHT, KeyRange.ALL));
    assertFalse(makeRoom(1), "another snapshot has claimed the range");
  }

  @Test
  void aSnapshotGivesUpOnAQuarantinedReplicaThatIsStillThere() {
    third.replica(RIGHT).guard().broke(new IllegalStateException("an impossible state"));
    assertFalse(makeRoom(1));
    assertEquals(List.of("x"), third.keys(Family.WRITE));
    assertTrue(third.isIdle());
  }

  @Test
  void aReplicaThatIsBeingDestroyedIsWaitedForAndNotOpenedAgain() {
    RegionHost.Hosted right = third.replica(RIGHT);
    stores.loop.execute(() -> third.destroyer().bury(right, () -> {}));
    assertTrue(makeRoom(1));
    assertTrue(third.tombstones().has(RIGHT, 13));
    abandonTheSnapshot();
    assertNull(third.replica(RIGHT));
    assertEquals(List.of(), third.keys(Family.WRITE));
  }

  @Test
  void aStartRemovesTheReplicaThatAnInstalledSnapshotCoversAndOnlyItsKeysBeyond() throws IOException {
    stores.run(RIGHT, put("n", "2"));
    stores.loop.until(() -> third.keys(Family.WRITE).contains("n"));
    RegionEpoch now = third.replica(LEFT).region().epoch();
    EngineBatch installed = new EngineBatch();
    new RegionRecord(new KeyRange(new byte[0], bytes("t")), new RegionEpoch(now.version() + 2, now.confVersion()))
        .put(LEFT, installed);
    third.engine.write(installed);
    third.engine.flush();
    third.crash();
    third.start();
    assertNull(third.replica(RIGHT));
    assertTrue(third.tombstones().of(RIGHT));
    assertFalse(third.hasLog(RIGHT));
    assertEquals(List.of("n"), third.keys(Family.WRITE));
  }
}
