package io.vertikv.txn.coordinate.gather;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.text;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.MapTx;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StageRecord;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.UnitCondition;
import io.vertikv.txn.Version;
import io.vertikv.txn.action.ReadUnits;
import io.vertikv.txn.action.RegionScan;
import io.vertikv.txn.region.CollectionKeys;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.SingleKeys;
import io.vertikv.txn.region.VirtualRegionLoop;
import io.vertikv.txn.stage.StageHost;
import io.vertikv.txn.stage.Stages;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a transaction makes of the readings that the test gives it. Its time is 1,000, and the value "!@5" is alive until the time 5. */
class GatheredReadsTest {
  private static final TransactionId ID = new TransactionId(1, 1);
  private static final SingleKeys SINGLE = new SingleKeys();
  private static final byte[] A = bytes("a");
  private static final byte[] ROW = SINGLE.record(A, bytes("row"));
  private static final KeyRange WALKABLE = new CollectionKeys().walkable();

  private final GatheredTx tx = begin();

  /** Makes no rows, and has a result. */
  private record EmptyCopy() implements StagedWrite {
    @Override
    public List<byte[]> sources() { return List.of(A); }

    @Override
    public byte[] recordKey(long id) { return bytes("record"); }

    @Override
    public Builder begin(long id, List<byte[]> values, Rows rows) { return () -> bytes("done"); }
  }

  private static GatheredTx begin() {
    GatheredTx fresh = new GatheredTx(new CollectionKeys(), SharedSettings.NONE, 1_000, 1, ClusterVersion.newest());
    fresh.begin();
    return fresh;
  }

  /** @param value null: the unit is absent */
  private static ReadUnits reading(byte[] unit, byte[] value, long commitTs) {
    ReadUnits reading = new ReadUnits(ID, List.of(ReadUnits.Wanted.first(unit)));
    ByteWriter outcome = new ByteWriter().u64(0).u64(0).u8(0).u8(value == null ? 0 : 1).u64(commitTs);
    reading.readOutcome(new ByteReader((value == null ? outcome : outcome.sized(value)).toByteArray()));
    return reading;
  }

  /** Of the unit "a" with its only row. */
  private static ReadUnits collection(String rowValue) {
    ReadUnits reading = new ReadUnits(ID, List.of(ReadUnits.Wanted.whole(A, SINGLE.endOf(A))));
    reading.readOutcome(new ByteReader(new ByteWriter().u64(0).u64(0).u8(0).u8(3).u64(7).sized(bytes("set")).varint(1)
        .sized(ROW).sized(bytes(rowValue)).toByteArray()));
    return reading;
  }

  private GatheredUnit learn(String unit, String value) {
    tx.known().learn(reading(bytes(unit), bytes(value), 7), true);
    return tx.known().get(Bytes.utf8(unit));
  }

  private void overfill() {
    tx.known().learn(reading(bytes("large"), new byte[(int) GatheredTx.CACHED_BYTES_MAX + 1], 7), true);
  }

  private void evict() {
    overfill();
    tx.evictIfFull();
  }

  private void share(Function<Bytes, GatheredUnit> carried) {
    tx.known().inherit(new RecentRows(), 0);
    tx.known().share(carried);
    tx.beginMember(1);
  }

  private void closeAllRegions() {
    tx.overlook();
    RegionScan scan = new RegionScan(null, ID, new RegionScan.Query(KeyRange.ALL, false, 0, false, 0));
    scan.readOutcome(new ByteReader(new ByteWriter().u64(7).u64(0).sized(KeyRange.ALL.start())
        .sized(KeyRange.ALL.end()).u64(0).sized(new byte[0]).varint(0).toByteArray()));
    tx.overview().learn(scan);
  }

  /** The first key of each wanted reading. */
  private List<String> wanted() {
    return tx.access().wanted().stream().map(each -> text(each.from())).toList();
  }

  @Test
  void anOperationThatHoldsMuchLeavesTheLoopOnlyIfItMay() {
    tx.place().runOnLoop(true, 0, 0);
    assertFalse(tx.leavesLoop());
    overfill();
    assertTrue(tx.leavesLoop());
    tx.place().runOnLoop(false, 0, 0);
    assertFalse(tx.leavesLoop());
  }

  @Test
  void anOperationThatSpendsTooManyRowsLeavesTheLoop() {
    tx.place().runOnLoop(true, 0, 0);
    tx.spend(16_384);
    assertThrows(NotInMemory.class, () -> tx.spend(1));
    assertTrue(tx.leavesLoop());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theTimeOfASnapshotStandsStill(boolean readsRanges) {
    if (readsRanges) tx.readRanges();
    tx.readAsOf(7, 500);
    tx.clock().advance(2_000);
    assertEquals(500, tx.nowMillis());
  }

  @Test
  void onlyTheRunOfAMemberIsProvisional() {
    assertFalse(tx.isProvisional());
    tx.beginMember(1);
    assertTrue(tx.isProvisional());
  }

  @Test
  void nothingIsStagedWithoutStagesOrInARangeThatTheCommitDeletes() {
    assertNull(tx.stage(new EmptyCopy()));
    Stages stages = new Stages();
    tx.stageIn(stages, 1);
    closeAllRegions();
    tx.deleteRange(WALKABLE);
    assertNull(tx.stage(new EmptyCopy()));
    assertFalse(stages.hasWanted());
  }

  @ParameterizedTest
  @ValueSource(strings = {"gone", "begun again", "complete"})
  void stagedRowsAreTakenOnlyWhileTheirRecordIsComplete(String state) {
    VirtualRegionLoop loop = new VirtualRegionLoop();
    MapTx region = new MapTx();
    region.put(A, bytes("set"));
    Stages stages = new Stages();
    stages.want(new EmptyCopy());
    List<RegionFailure> ends = new ArrayList<>();
    stages.prepare(new StageHost(loop, SINGLE, new SplittableRandom(1), ID, (step, then) -> loop.schedule(1, () -> {
      region.clock(loop.wallMillis());
      step.run(region);
      then.accept(null);
    }), 1_000), ends::add);
    loop.until(() -> !ends.isEmpty());
    assertNull(ends.getFirst());

    byte[] record = switch (state) {
      case "gone" -> null;
      case "begun again" -> new StageRecord(5_000, 1, 1, new byte[0]).encode();
      default -> region.get(bytes("record"));
    };
    tx.known().learn(reading(bytes("record"), record, 7), true);
    tx.known().learn(reading(A, bytes("set"), region.version(A).commitTs()), true);
    tx.stageIn(stages, 1);
    if (state.equals("complete")) assertEquals("done", text(tx.stage(new EmptyCopy()).result()));
    else assertThrows(NotInMemory.class, () -> tx.stage(new EmptyCopy()));
    assertEquals(!state.equals("complete"), stages.hasWanted());
  }

  @Test
  void whatNeedsAllRegionsIsRefusedToAnOperationThatMayNotCloseThem() {
    assertThrows(SpansUnits.class, () -> tx.due(0, A, 5_000));
    assertThrows(SpansUnits.class, () -> tx.counter(0));
    assertThrows(SpansUnits.class, () -> tx.deleteRange(WALKABLE));
  }

  @Test
  void aScanOfUnitsGoesForwardAndStaysAmongThem() {
    tx.overlook();
    assertThrows(SpansUnits.class, () -> tx.scan(WALKABLE, Direction.BACKWARD));
    assertThrows(SpansUnits.class, () -> tx.scan(new KeyRange(A, bytes("z")), Direction.FORWARD));
  }

  @Test
  void theVersionOfAGuessIsReadFirst() {
    share(_ -> null);
    assertThrows(NotInMemory.class, () -> tx.version(A));
    assertEquals(List.of("a"), wanted());
    learn("a", "1");
    assertEquals(7, tx.version(A).commitTs());
  }

  @Test
  void aVersionThatItsCommitHasNotToldYetIsReadFirst() {
    GatheredUnit earlier = new GatheredUnit(A);
    earlier.setValue(bytes("1"));
    earlier.setVersion(Version.UNDECIDED);
    share(_ -> earlier.carry());
    assertEquals("1", text(tx.get(A)));
    assertThrows(NotInMemory.class, () -> tx.version(A));
    assertEquals(List.of("a"), wanted());
  }

  @Test
  void aMemberGuessesNoLibraryAndOnlySoManyUnits() {
    share(_ -> null);
    assertThrows(NotInMemory.class, () -> tx.get(bytes("library")));
    for (int i = 0; i < 64; i++) assertNull(tx.get(bytes("k" + i)));
    assertThrows(NotInMemory.class, () -> tx.get(A));
    assertEquals(List.of("library", "a"), wanted());
  }

  @Test
  void anEvictedUnitIsReadAgainAndProvesNoSnapshot() {
    GatheredUnit unit = learn("a", "1");
    tx.access().want(A);
    assertEquals(List.of(), wanted());
    assertTrue(tx.known().areSnapshot(List.of(unit)));
    evict();
    tx.access().want(A);
    assertEquals(List.of("a"), wanted());
    assertFalse(tx.known().areSnapshot(List.of(unit)));
  }

  @Test
  void aUnitThatMayHaveExpiredProvesNoSnapshotAndAStableAbsenceDoes() {
    assertFalse(tx.known().areSnapshot(List.of(learn("a", "!@5"))));
    GatheredUnit absent = new GatheredUnit(bytes("b"));
    absent.stable = true;
    assertTrue(tx.known().areSnapshot(List.of(absent)));
  }

  @Test
  void firstRowsAreWantedOnlyOfAKnownCollectionThatHasNone() {
    tx.known().learn(collection("1"), true);
    learn("b", "set");
    learn("c", "plain");
    tx.known().learn(reading(bytes("d"), null, 0), true);
    for (String unit : List.of("a", "b", "c", "d", "e")) tx.access().wantFirstRows(Bytes.utf8(unit));
    assertEquals(List.of("b"), wanted());
  }

  @Test
  void aPrefetchAsksForAboutAMebibyteOfRowKeys() {
    learn("a", "set");
    List<byte[]> rows = IntStream.range(10, 30).mapToObj(i -> SINGLE.record(A, bytes(("" + i).repeat(64 << 10))))
        .toList();
    assertThrows(NotInMemory.class, () -> tx.prefetch(rows));
    assertEquals(8, tx.access().wantedCount());
  }

  @Test
  void aPrefetchAsksForNoRowThatIsKnown() {
    tx.known().learn(collection("1"), true);
    tx.prefetch(List.of(ROW));
    assertEquals(List.of(), wanted());
  }

  @Test
  void aPrefetchAsksForAnUnknownRowBesideKnownOnes() {
    GatheredUnit unit = learn("a", "set");
    unit.rows = new UnitRows();
    unit.rows.write(SINGLE.record(A, bytes("other")), bytes("1"));
    assertThrows(NotInMemory.class, () -> tx.prefetch(List.of(ROW)));
    assertEquals(List.of(text(ROW)), wanted());
  }

  @Test
  void aPrefetchAsksForNoRowOfAWrittenUnitOnceAnIdWasGivenOut() {
    learn("a", "set");
    tx.put(A, bytes("set"));
    assertThrows(NotInMemory.class, () -> tx.prefetch(List.of(ROW)));
    assertEquals(List.of(text(ROW)), wanted());
    assertTrue(tx.newGeneration() > 0);
    tx.prefetch(List.of(ROW));
    assertEquals(List.of(), wanted());
  }

  @Test
  void aRowOfAnUnknownUnitIsReadWithTheUnitsBeginning() {
    assertThrows(NotInMemory.class, () -> tx.get(ROW));
    assertEquals(List.of("a"), wanted());
    tx.known().learn(collection("1"), true);
    assertEquals("1", text(tx.get(ROW)));
  }

  @ParameterizedTest
  @CsvSource({"!@3000, false, 3001", "!@3000, true, 0", "!@500, false, 0", "1, false, 0"})
  void aWriteThatRemovesARunningTtlMustCommitBeforeItEnds(String row, boolean ignoresTtls, long deadlineMillis) {
    tx.known().learn(collection(row), true);
    tx.reliesOnTtl(A, 4_000);
    if (ignoresTtls) tx.ignoreTtls(true);
    tx.put(ROW, bytes("for ever"));
    tx.commitWithoutRevival();
    assertEquals(deadlineMillis, tx.clock().deadlineMillis());
  }

  @Test
  void theTtlOfAConditionCountsOnlyOnceTheUnitWasRead() {
    tx.known().assume(new UnitCondition(A, UnitCondition.Kind.EQUAL, bytes("!@3000"), 0));
    assertEquals("!@3000", text(tx.get(A)));
    assertEquals(GatheredClock.NEVER, tx.aliveUntilMillis());
    learn("a", "!@3000");
    assertEquals("!@3000", text(tx.get(A)));
    assertEquals(3_000, tx.aliveUntilMillis());
  }

  @Test
  void aRangeReadNotesNoTtlOfARowBehindAFirstKey() {
    UnitRows rows = new UnitRows();
    rows.write(ROW, bytes("!@2000"));
    rows.write(bytes("b"), bytes("!@3000"));
    try (Cursor range = tx.access().notingTtls(rows.cursor(WALKABLE, Direction.FORWARD))) {
      assertTrue(range.next());
      assertTrue(range.next());
    }
    assertEquals(3_000, tx.aliveUntilMillis());
  }

  @Test
  void runsAreRepeatedAfterAClockThatWasAheadIsSetBack() {
    tx.clock().distrust();
    tx.known().beginPass();
    assertTrue(tx.known().keepsEarlierRuns());
    tx.clock().advance(999);
    assertFalse(tx.known().keepsEarlierRuns());
  }

  @Test
  void aUnitThatChangesTwiceInAPassIsListedOnce() {
    GatheredUnit unit = learn("a", "1");
    for (long commitTs : List.of(8L, 9L)) assertFalse(tx.known().learn(reading(A, bytes("2"), commitTs), true));
    assertEquals(List.of(unit), tx.known().outdated());
  }

  @Test
  void aUnitRestsOnItsRegionOnlyIfThatIsClosedAndTheRunHasUsedIt() {
    GatheredUnit unit = learn("a", "1");
    tx.overlook();
    assertNull(tx.regionOf(unit));
    assertNull(tx.overview().unread(A, 7));
    closeAllRegions();
    assertNull(tx.regionOf(unit));
    assertEquals(0, tx.counter(0));
    assertEquals(KeyRange.ALL, tx.regionOf(unit).range);
  }

  @Test
  void aRunThatHasPassedOverAMissStagesNothingUntilThatIsRead() {
    Stages stages = new Stages();
    tx.stageIn(stages, 1);
    assertThrows(NotInMemory.class, () -> tx.get(A));
    assertThrows(NotInMemory.class, () -> tx.stage(new EmptyCopy()));
    assertFalse(stages.hasWanted());
  }

  @Test
  void aPrefetchAsksForARowTogetherWithItsUnknownUnit() {
    assertThrows(NotInMemory.class, () -> tx.prefetch(List.of(ROW)));
    assertEquals(List.of("a", text(ROW)), wanted());
  }

  /** Of the watched unit "a". @param value null: it is absent */
  private static ReadUnits watched(String value, long absentVersion) {
    ByteWriter outcome = new ByteWriter();
    reading(A, value == null ? null : bytes(value), 0).writeOutcome(outcome);
    ReadUnits reading = new ReadUnits(ID, List.of(ReadUnits.Wanted.first(A)));
    reading.watch(List.of(A));
    reading.readOutcome(new ByteReader(outcome.u64(absentVersion).toByteArray()));
    return reading;
  }

  @ParameterizedTest
  @CsvSource({", 5, true", ", 6, false", "1, 5, false"})
  void aRunRestsOnAnAbsentKeyOnlyUntilAReadingShowsThatItMayHaveCome(String value, long absentVersion, boolean same) {
    tx.known().learn(watched(null, 5), true);
    assertTrue(tx.stayedAbsent(List.of(A), new long[]{5}));

    assertEquals(same, tx.known().learn(watched(value, absentVersion), true));
    assertEquals(same, tx.known().get(Bytes.of(A)).mustStayAbsent);
  }

  /** The key would get its version only with the commit of the batch. */
  @Test
  void aMemberThatWatchesAKeyThatAnEarlierMemberHasWrittenNeedsABatchOfItsOwn() {
    share(_ -> null);
    tx.known().learn(watched(null, 5), true);
    tx.put(A, bytes("1"));
    tx.endMember();
    tx.beginMember(2);

    assertThrows(NotInMemory.class, () -> tx.absentVersions(List.of(A)));
    assertTrue(tx.needsOwnBatch());
  }
}
