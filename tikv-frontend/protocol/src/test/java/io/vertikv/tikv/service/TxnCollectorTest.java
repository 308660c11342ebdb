package io.vertikv.tikv.service;

import static io.vertikv.tikv.service.MemoryRegion.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.proto.ProtoWriter;
import io.vertikv.tikv.call.CallResult;
import io.vertikv.tikv.gc.SafePointMethods;
import io.vertikv.tikv.gc.TxnCollector;
import io.vertikv.tikv.mvcc.TxnRows;
import io.vertikv.txn.region.RegionFailure;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TxnCollectorTest {
  private static final long LIFE_MILLIS = 3_600_000;
  private final MemoryRegion region = new MemoryRegion();
  private final TxnCollector collector = new TxnCollector(region.calls.sender(), LIFE_MILLIS);
  private final long base = region.now();

  @BeforeEach
  void startCollector() {
    collector.start();
    // The oracle passes the timestamps that the tests count from the base.
    region.loop.elapse(1);
  }

  private void passLifeTime() { region.loop.elapse(2 * LIFE_MILLIS); }

  private CallResult pd(String method, ProtoWriter request) {
    List<CallResult> results = new ArrayList<>();
    SafePointMethods.call(region.calls.sender(), method, request.toMessage(), results::add);
    region.loop.until(() -> !results.isEmpty());
    return results.getFirst();
  }

  private void assertOnlyHeadsStay(int keys) {
    assertEquals(keys, region.tx.data().tailMap(TxnRows.safePoints(), false).size());
    assertEquals(Map.of(), region.tx.reminders());
    assertEquals(List.of(), region.tx.orphans());
  }

  @Test
  void onlyTheNewestValuesStayAlsoIfStepsFail() {
    for (int i = 0; i < 2500; i++) region.write("Put", "hot", base + 2L * i);
    for (int i = 0; i < 1100; i++) region.rollBack("k" + i, base);
    region.write("Put", "deleted", base);
    region.write("Del", "deleted", base + 2);
    region.failures = () -> region.operations % 7 == 0 ? new RegionFailure.Unknown("lost") : null;
    region.loop.elapse(6 * LIFE_MILLIS);
    region.failures = () -> null;
    assertOnlyHeadsStay(1);
    assertEquals(3600, collector.collectedRows());
    assertEquals("value: '" + (base + 4998) + "'", region.get("hot", region.now()));
    assertHas("GC safe point", region.get("deleted", base + 1));
    assertHas("GC safe point", region.prewrite("k1", "k1", base, ""));
    assertHas("GC safe point", region.lock("k1", base, ""));
    assertHas("Undetermined", region.commit("hot", base, base + 1));
  }

  @Test
  void locksOfDeadClientsFollowTheirPrimariesBeforeThoseAreCollected() {
    region.prewrite("committed", "primary", base, "");
    region.write("Put", "primary", base);
    region.write("Del", "primary", base + 2);
    region.prewrite("orphan", "missing", base + 4, "");
    region.lock("pessimistic", base + 5, "");
    region.prewrite("async", "async", base + 6, "use_async_commit: true secondaries: 'async2'");
    region.prewrite("async2", "async", base + 6, "use_async_commit: true");
    region.prewrite("fallen", "fallen", base + 8, "use_async_commit: true secondaries: 'fallen2'");
    region.prewrite("fallen2", "fallen", base + 8, "");
    passLifeTime();
    assertEquals("pairs { key: 'async' } pairs { key: 'async2' } pairs { key: 'committed' }",
        region.call("KvScan", "limit: 9 key_only: true version: " + region.now()));
    assertOnlyHeadsStay(3);
  }

  @Test
  void roundsGoOnWhileTheTimeOfExpiryStandsStill() {
    region.leastMillis = region.loop.wallMillis() + 10 * LIFE_MILLIS;
    for (long i = 0; i < 3; i++) region.write("Put", "a", base + 10 * i);
    passLifeTime();
    assertEquals(2, collector.collectedRows());
  }

  @Test
  void aLiveLockKeepsItsSnapshotForADay() {
    region.lock("a", base, "lock_ttl: " + Long.MAX_VALUE);
    passLifeTime();
    assertEquals(base, collector.safePoint());
    region.loop.elapse(TimeUnit.DAYS.toMillis(1));
    assertOnlyHeadsStay(0);
  }

  @Test
  void aServiceKeepsItsSnapshotUntilItsTtlEnds() {
    for (long i = 0; i < 3; i++) region.write("Put", "a", base + 10 * i);
    ProtoWriter hold = new ProtoWriter().text(2, "export").number(3, 3 * LIFE_MILLIS / 1000).number(4, base + 15);
    pd("UpdateServiceGCSafePoint", hold);
    passLifeTime();
    assertEquals("value: '" + (base + 10) + "'", region.get("a", base + 15));
    assertEquals(1, collector.collectedRows());
    passLifeTime();
    assertOnlyHeadsStay(1);
    assertEquals(collector.safePoint(), pd("UpdateServiceGCSafePoint", hold).message().number(4));
  }

  @ParameterizedTest
  @ValueSource(ints = {10, 3_000})
  void whileTheSafePointIsHeldARoundReadsNothingThatIsRetained(int keys) {
    for (long i = 0; i < 2L * keys; i++) region.write("Put", "k" + i / 2, base + 10 + 2 * i);
    pd("UpdateServiceGCSafePoint", new ProtoWriter().text(2, "export").number(3, LIFE_MILLIS).number(4, base));
    passLifeTime();
    long before = region.operations;
    region.loop.elapse(LIFE_MILLIS / 2);
    assertEquals(5, region.operations - before, "those that choose the safe point, and no page of garbage");
  }

  @Test
  void aClientThatCollectsSetsThePaceUntilItStops() {
    assertEquals(base, pd("UpdateGCSafePoint", new ProtoWriter().number(2, base)).message().number(2));
    passLifeTime();
    assertEquals(base, collector.safePoint());
    region.loop.elapse(TimeUnit.DAYS.toMillis(1));
    assertTrue(collector.safePoint() > base);
  }

  @Test
  void onlyTidbAdvancesTheSafePointOfItsData() {
    region.write("Put", "mNextGlob\\377alID\\0\\0\\0\\0\\373\\0\\0\\0\\0\\0\\0\\0s", base);
    for (long i = 0; i < 3; i++) region.write("Put", "a", base + 10 * i);
    passLifeTime();
    assertEquals("value: '" + base + "'", region.get("a", base + 5));
    pd("AdvanceTxnSafePoint", new ProtoWriter().number(3, base + 15));
    region.loop.elapse(TimeUnit.DAYS.toMillis(3));
    assertEquals(base + 15, collector.safePoint());
    assertEquals(1, collector.collectedRows());
  }

  @Test
  void aSafePointInTheFutureIsRefused() {
    for (long ts : List.of(base + Timestamps.of(1000, 0), -1L))
      assertHas("in the future", pd("UpdateGCSafePoint", new ProtoWriter().number(2, ts)).reason());
    assertEquals(0, pd("GetGCSafePoint", new ProtoWriter()).message().number(2));
  }

  @Test
  void theRemindersOfADeletedRangeGoToo() {
    region.write("Del", "a", base);
    region.lock("b", base, "");
    region.write("Put", "c", base);
    assertEquals("", region.call("KvDeleteRange", "end_key: 'c'"));
    region.write("Put", "a", base + 5);
    passLifeTime();
    assertOnlyHeadsStay(2);
  }

  @Test
  void theBytesOfTheSafePointsAreThese() {
    pd("SetGCBarrier", new ProtoWriter().text(3, "a").number(4, 5).number(5, Long.MAX_VALUE));
    assertEquals("01" + "00".repeat(24) + "01" + "0161" + "0000000000000005" + "7fffffffffffffff",
        HexFormat.of().formatHex(region.tx.get(TxnRows.safePoints())));
  }
}
