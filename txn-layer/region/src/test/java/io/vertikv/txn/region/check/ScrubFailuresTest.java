package io.vertikv.txn.region.check;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.CountedReads;
import io.vertikv.txn.region.FaultyEngine;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.VirtualRegionLoop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The scrub with faults that real files do not readily have. The replica only gives its range, which has all keys. */
class ScrubFailuresTest {
  private static final long DAY = 86_400_000;
  private static final CheckConfig CONFIG = CheckConfig.of(DAY, 1L << 30);
  private static final String TABLE = "1.sst";
  private static final String BLOBS = "2.blob";

  private final VirtualRegionLoop loop = new VirtualRegionLoop();
  private final FaultyEngine engine = new FaultyEngine(new MemoryEngine());
  private final CountedReads reads = new CountedReads();
  private final List<String> quarantined = new ArrayList<>();
  private TestReplicas replicas;
  private FileScrub scrub;
  private boolean isNeeded;

  @BeforeEach
  void open(@TempDir Path folder) throws IOException {
    replicas = TestReplicas.single(folder);
    scrub = new FileScrub(new ConsistencyChecks.Environment(1, loop, null, reads.of(engine), Runnable::run,
        replicas.replica(1).host, CONFIG, _ -> true, () -> false, ClusterVersion.newest(), new BackgroundShare(1)),
        new CheckRate(CONFIG), (_, reason) -> !isNeeded && quarantined.add(reason), () -> {});
  }

  private void passDays(int count) {
    for (int hour = 0; hour < 24 * count; hour++) {
      scrub.everySecond();
      loop.elapse(DAY / 24);
      replicas.loop.elapse(1);
    }
  }

  @Test
  void damageInTheStoresOwnRecordsIsReportedAndCostsNoReplica() {
    engine.addTable(TABLE, Family.META, "", "");
    engine.damaged.add(TABLE);
    passDays(2);
    assertTrue(scrub.fault().orElseThrow().contains(TABLE));
    assertEquals(List.of(), quarantined);
  }

  @Test
  void rowsThatCannotBeReadForAnotherReasonThanDamageCostNoReplica() {
    engine.addBlobFile(BLOBS);
    engine.damaged.add(BLOBS);
    engine.failing.put(FaultyEngine.Call.SNAPSHOT, EngineFailure.Kind.IO);
    passDays(2);
    assertTrue(scrub.fault().orElseThrow().contains(BLOBS));
    engine.failing.clear();
    passDays(1);
    assertEquals(Optional.empty(), scrub.fault());
    assertEquals(List.of(), quarantined);
  }

  @Test
  void aDamagedBlobIsReportedUntilItsReplicaCanBeQuarantined() {
    engine.addBlobFile(BLOBS);
    engine.damaged.add(BLOBS);
    engine.failing.put(FaultyEngine.Call.SNAPSHOT, EngineFailure.Kind.CORRUPTION);
    isNeeded = true;
    passDays(2);
    assertTrue(scrub.fault().orElseThrow().contains(BLOBS));
    isNeeded = false;
    passDays(1);
    assertEquals(1, quarantined.size());
    assertEquals(Optional.empty(), scrub.fault());
  }

  @Test
  void theValuesOfADamagedBlobFileAreEachReadOnceOverSeveralSlices() {
    int valueBytes = 2 << 20;
    for (String key : List.of("a", "b", "c"))
      engine.write(new EngineBatch().put(Family.WRITE, bytes(key), new byte[valueBytes]));
    engine.addBlobFile(BLOBS);
    engine.damaged.add(BLOBS);
    passDays(2);
    assertEquals(3, reads.bytes / valueBytes);
    assertEquals(Optional.empty(), scrub.fault());
  }

  @Test
  void aFullDiskDoesNotStopTheScrubButAFailedOneIsThrown() {
    engine.addTable(TABLE, Family.WRITE, "", "");
    engine.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.DISK_FULL);
    passDays(2);
    assertEquals(List.of(TABLE), engine.verified);
    engine.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.IO);
    assertThrows(EngineFailure.class, () -> passDays(7));
  }

  @Test
  void aStoppedScrubNeitherReadsNorWrites() {
    engine.addTable(TABLE, Family.META, "", "");
    engine.addTable("3.sst", Family.META, "", "");
    engine.damaged.add(TABLE);
    while (engine.verified.isEmpty()) {
      loop.step(DAY);
      scrub.everySecond();
      loop.turns(1);
    }
    scrub.stop();
    engine.failing.put(FaultyEngine.Call.WRITE, EngineFailure.Kind.IO);
    passDays(8);
    assertEquals(List.of(TABLE), engine.verified);
  }

  @Test
  void aTableThatCannotBeVerifiedIsReportedAndCostsNoReplica() {
    engine.addTable(TABLE, Family.WRITE, "", "");
    engine.failing.put(FaultyEngine.Call.VERIFY, EngineFailure.Kind.CORRUPTION);
    passDays(2);
    assertTrue(scrub.fault().orElseThrow().contains(TABLE));
    assertEquals(List.of(), quarantined);
  }

  @Test
  void aScheduleOfAnUnknownVersionIsRefused() {
    CheckRecords records = new CheckRecords(engine, Runnable::run);
    new CheckSchedule(records, DAY, _ -> ComparedRegions.Need.CHANGED).next(loop.wallMillis(), Set::of, _ -> true);
    try (EngineCursor stored = engine.cursor(Family.META, KeyRange.ALL, ReadTier.DISK)) {
      assertTrue(stored.next());
      engine.write(new EngineBatch().put(Family.META, stored.key(), new ByteWriter().u8(2).u64(1).toByteArray()));
    }
    assertThrows(MalformedBytes.class, () -> new CheckSchedule(records, DAY, _ -> ComparedRegions.Need.CHANGED));
  }

  @Test
  void aCheckOnRequestHasARateAlsoWithoutASchedule() {
    CheckRate rate = new CheckRate(CheckConfig.of(0, 0));
    rate.storeHas(1L << 40);
    assertEquals(16 << 20, rate.ofComparisons());
  }
}
