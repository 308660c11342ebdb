package io.vertikv.txn.region.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.raft.membership.Membership;
import io.vertikv.raft.membership.MembershipPayload;
import io.vertikv.raft.quorum.PeerSet;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.group.member.PeerAddresses;
import io.vertikv.store.group.member.ReplicaRecord;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.Rows;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RecordScanTest {
  private static final int REGIONS = 60;
  private static final long FIRST_ID = 100;

  private final MemoryEngine engine = new MemoryEngine();
  @TempDir
  private Path folder;

  @Test
  void openingReadsNoSingleRecordAndSeeksOnceForEachRegion() throws IOException {
    // The one cursor of a region looks for its transactions, which are ordered by key and not by region.
    assertEquals(Map.of("cursor META", 1 + 4, "cursor TTL", 1 + 16), readsOfOpening(16));
    assertEquals(Map.of("cursor META", 1 + 4 * 4, "cursor TTL", 1 + 1_024), readsOfOpening(1_024));
  }

  @Test
  void aScanAnswersAsTheEngineDoes() {
    fillAtRandom();
    try (RecordScan scan = new RecordScan(engine, REGIONS)) {
      for (long region = 2; region <= REGIONS; region += 2) {
        scan.advanceTo(region);
        assertSameRecords(scan, region);
        assertSameRecords(scan, region + 1);
      }
    }
  }

  @Test
  void aClosedScanSeesLaterWrites() {
    RecordScan scan = new RecordScan(engine, 1);
    scan.advanceTo(1);
    scan.close();
    engine.write(new EngineBatch().put(Family.META, RegionKeys.floors(1), new byte[]{1}));
    assertNotNull(scan.get(Family.META, RegionKeys.floors(1), ReadTier.DISK));
  }

  @Test
  void damageThatTheScanMeetsDoesNotFailARegionWhoseRecordsCanBeRead() {
    fillAtRandom();
    try (RecordScan scan = new RecordScan(failingOnce(EngineFailure.Kind.CORRUPTION), REGIONS)) {
      for (long region = 1; region <= REGIONS; region++) {
        scan.advanceTo(region);
        assertSameRecords(scan, region);
      }
    }
  }

  @Test
  void aFailedDiskFailsTheScan() {
    try (RecordScan scan = new RecordScan(failingOnce(EngineFailure.Kind.IO), REGIONS)) {
      assertThrows(EngineFailure.class, () -> scan.advanceTo(1));
    }
  }

  private Map<String, Integer> readsOfOpening(int regions) throws IOException {
    PeerStore store = new PeerStores(folder.resolve("of-" + regions)).store(PeerStores.COUNT);
    store.crash();
    MembershipPayload members = new MembershipPayload(Membership.of(PeerSet.of(1, 2, 4)),
        PeerAddresses.of(Map.of(1L, 1L, 2L, 2L, 4L, 4L)).attachment());
    EngineBatch batch = new EngineBatch();
    for (int i = 0; i < regions; i++) {
      GroupRecord.put(FIRST_ID + i, members, batch);
      new RegionRecord(new KeyRange(border(i), border(i + 1)), RegionEpoch.FIRST).put(FIRST_ID + i, batch);
    }
    store.engine.write(batch);
    Map<String, Integer> reads = new TreeMap<>();
    store.engineOfHost = own -> watched(own, (call, family) -> reads.merge(call + " " + family, 1, Integer::sum));
    store.start();
    assertFalse(store.replica(FIRST_ID + regions - 1).group().isEmpty());
    return reads;
  }

  private static byte[] border(int number) { return new ByteWriter().u8('k').u64(number).toByteArray(); }

  /** Fails the third cursor, when two kinds of records are copied already. */
  private EngineReader failingOnce(EngineFailure.Kind kind) {
    List<String> calls = new ArrayList<>();
    return watched(engine, (call, _) -> {
      calls.add(call);
      if (calls.size() == 3) throw new EngineFailure(kind, "injected", null);
    });
  }

  private static Engine watched(Engine engine, BiConsumer<String, Family> beforeRead) {
    return (Engine) Proxy.newProxyInstance(Engine.class.getClassLoader(), new Class<?>[]{Engine.class},
        (_, method, arguments) -> {
          if (method.getDeclaringClass() == EngineReader.class)
            beforeRead.accept(method.getName(), (Family) arguments[0]);
          return method.invoke(engine, arguments);
        });
  }

  private void fillAtRandom() {
    SplittableRandom random = new SplittableRandom(1);
    EngineBatch batch = new EngineBatch();
    for (long region = 1; region <= REGIONS; region++)
      for (byte[] key : keysOf(region))
        if (random.nextBoolean()) batch.put(Family.META, key, new ByteWriter().u64(random.nextLong()).toByteArray());
    engine.write(batch);
  }

  private static List<byte[]> keysOf(long region) {
    return List.of(GroupRecord.records(region).start(), ReplicaRecord.record(region).start(),
        LostPeers.record(region).start(), RegionKeys.appliedState(region), RegionKeys.requests(region, 5),
        RegionKeys.requests(region, 9), RegionKeys.inheritedLogs(region));
  }

  private void assertSameRecords(EngineReader scan, long region) {
    for (byte[] key : keysOf(region))
      for (Family family : List.of(Family.META, Family.WRITE))
        assertArrayEquals(engine.get(family, key, ReadTier.DISK), scan.get(family, key, ReadTier.DISK));
    for (KeyRange range : List.of(RegionKeys.requests(region), RegionKeys.records(region), KeyRange.ALL))
      assertEquals(walk(engine, range, region), walk(scan, range, region));
  }

  private static List<Bytes> walk(EngineReader reader, KeyRange range, long region) {
    List<Bytes> seen = new ArrayList<>();
    byte[] middle = RegionKeys.requests(region, 7);
    try (EngineCursor cursor = reader.cursor(Family.META, range, ReadTier.DISK)) {
      while (cursor.next()) seen.addAll(List.of(Bytes.of(cursor.key()), Bytes.of(cursor.value())));
      for (boolean found = cursor.seekBack(middle); found; found = cursor.previous()) seen.add(Bytes.of(cursor.key()));
      for (boolean found = cursor.seek(middle); found; found = cursor.next()) seen.add(Bytes.of(cursor.key()));
    }
    return seen;
  }

  @Test
  void aCursorThatHasFoundNothingStaysThereAndAnEmptyRangeHasNoRecord() {
    engine.write(new EngineBatch().put(Family.META, RegionKeys.requests(1, 5), new byte[]{1}));
    try (RecordScan scan = new RecordScan(engine, 1)) {
      scan.advanceTo(1);
      try (EngineCursor cursor = scan.cursor(Family.META, RegionKeys.requests(1), ReadTier.DISK)) {
        assertFalse(cursor.seek(RegionKeys.requests(1, 6)) || cursor.next() || cursor.previous());
      }
      assertEquals(0,
          Rows.count(scan, Family.META, new KeyRange(RegionKeys.requests(1, 6), RegionKeys.requests(1, 4))));
    }
  }

  @Test
  void aReadOfTheEnginesMemoryIsNotAnsweredFromTheCopy() {
    try (RecordScan scan = new RecordScan(new MemoryEngine((_, _) -> true), 1)) {
      scan.advanceTo(1);
      assertThrows(NotInMemory.class, () -> scan.get(Family.META, RegionKeys.floors(1), ReadTier.MEMORY));
    }
  }
}
