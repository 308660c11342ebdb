package io.vertikv.txn.region.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.region.FaultyEngine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Store 2 has two regions, which meet at "m". Its replica of the right one is quarantined. */
class DamagedTablesTest {
  private static final long LEFT = PeerStores.REGION;
  private static final long RIGHT = 10;

  private PeerStores stores;
  private PeerStore second;
  private FaultyEngine engine;
  private DamagedTables tables;
  private boolean reachesOthers = true;

  @BeforeEach
  void quarantineTheRightReplica(@TempDir Path folder) throws IOException {
    stores = new PeerStores(folder);
    second = stores.store(2);
    stores.lead(LEFT, 1);
    stores.split(LEFT, RIGHT, "m", Map.of(1L, 11L, 2L, 12L, 3L, 13L));
    stores.lead(RIGHT, 11);
    stores.awaitSettled(RIGHT, 12, 2);
    engine = second.restartFaulty();
    tables = new DamagedTables(second.host(), second.quarantine(), new SafeQuarantine((_, _) -> reachesOthers));
    second.replica(RIGHT).guard().broke(new EngineFailure(EngineFailure.Kind.CORRUPTION, "a bad block", null));
    stores.loop.until(() -> second.replica(RIGHT) == null);
  }

  private void addDamagedTable(String name, Family family, String start, String end) {
    engine.addTable(name, family, start, end);
    engine.damaged.add(name);
  }

  private void passSeconds(int count) {
    for (int i = 0; i < count; i++) {
      tables.everySecond();
      stores.loop.elapse(1_000);
    }
  }

  private void remove(long region, long peer) {
    stores.remove(region, peer);
    stores.loop.until(() -> second.tombstones().has(region, peer));
  }

  @Test
  void aSharedTableIsDiscardedOnlyAfterAllItsReplicasWereRemoved() {
    addDamagedTable("shared", Family.WRITE, "a", "z");
    engine.addTable("intact", Family.WRITE, "n", "z");
    passSeconds(1);
    assertTrue(second.quarantine().holds(LEFT));
    remove(RIGHT, 12);
    passSeconds(2);
    assertEquals(List.of("shared", "intact"), engine.tableNames());
    assertTrue(second.quarantine().holds(RIGHT), "a new replica would read the damage");
    remove(LEFT, 2);
    passSeconds(3);
    assertEquals(List.of("intact"), engine.tableNames());
    assertEquals(List.of(), second.quarantine().all());
  }

  @Test
  void tablesOfTheStoreAndOfOtherRegionsStay() {
    addDamagedTable("own", Family.WRITE, "n", "z");
    addDamagedTable("left", Family.WRITE, "a", "m");
    addDamagedTable("meta", Family.META, "", "");
    passSeconds(3);
    assertEquals(List.of("own"), engine.verified, "a table is read once while its replica waits for the removal");
    remove(RIGHT, 12);
    passSeconds(3);
    assertEquals(List.of("left", "meta"), engine.tableNames());
    assertEquals(List.of(), second.quarantine().all());
    assertNotNull(second.replica(LEFT));
  }

  @Test
  void aNeighbourThatItsRegionNeedsKeepsTheTable() {
    stores.remove(LEFT, 3);
    stores.loop.until(() -> second.replica(LEFT).region().membership().voters().size() == 2);
    addDamagedTable("shared", Family.WRITE, "a", "z");
    remove(RIGHT, 12);
    passSeconds(2);
    assertEquals(List.of("shared"), engine.tableNames());
    assertFalse(second.quarantine().holds(LEFT));
    assertTrue(second.quarantine().holds(RIGHT));
  }

  @Test
  void snapshotsAreAskedToCloseAlsoWhileAnotherTableCannotGo() {
    reachesOthers = false;
    addDamagedTable("own", Family.WRITE, "n", "z");
    addDamagedTable("shared", Family.WRITE, "a", "z");
    engine.isInUse = true;
    remove(RIGHT, 12);
    passSeconds(1);
    assertTrue(tables.awaitsEngine());
    engine.isInUse = false;
    passSeconds(1);
    assertEquals(List.of("shared"), engine.tableNames());
    assertFalse(tables.awaitsEngine());
  }

  @Test
  void aFullDiskDelaysTheDiscardAndLetsSnapshotsOpenMeanwhile() {
    addDamagedTable("own", Family.WRITE, "n", "z");
    engine.isInUse = true;
    remove(RIGHT, 12);
    passSeconds(1);
    assertTrue(tables.awaitsEngine());
    engine.isInUse = false;
    engine.failing.put(FaultyEngine.Call.DISCARD, EngineFailure.Kind.DISK_FULL);
    passSeconds(1);
    assertFalse(tables.awaitsEngine());
    assertTrue(second.quarantine().holds(RIGHT));
    engine.failing.clear();
    passSeconds(2);
    assertEquals(List.of(), engine.tableNames());
    assertFalse(second.quarantine().holds(RIGHT));
  }

  @Test
  void aFailedDiskIsNotTakenForAnIntactTable() {
    addDamagedTable("own", Family.WRITE, "n", "z");
    engine.failing.put(FaultyEngine.Call.VERIFY, EngineFailure.Kind.IO);
    remove(RIGHT, 12);
    assertThrows(EngineFailure.class, () -> passSeconds(1));
    stores.loop.elapse(1_000);
    assertTrue(second.quarantine().holds(RIGHT));
  }

  @Test
  void aSecondPassDoesNotBeginBesideTheFirst() {
    addDamagedTable("own", Family.WRITE, "n", "z");
    remove(RIGHT, 12);
    engine.isInUse = true;
    tables.everySecond();
    engine.failing.put(FaultyEngine.Call.DISCARD, EngineFailure.Kind.IO);
    tables.everySecond();
    assertThrows(EngineFailure.class, () -> stores.loop.elapse(1));
    stores.loop.elapse(1);
    assertEquals(List.of("own"), engine.tableNames());
  }

  @Test
  void theOnlyVoterOfANeighbourKeepsTheTable() {
    stores.remove(LEFT, 3);
    stores.remove(LEFT, 1);
    stores.loop.until(() -> second.replica(LEFT).region().membership().voters().size() == 1);
    addDamagedTable("shared", Family.WRITE, "a", "z");
    remove(RIGHT, 12);
    passSeconds(2);
    assertEquals(List.of("shared"), engine.tableNames());
    assertFalse(second.quarantine().holds(LEFT));
  }
}
