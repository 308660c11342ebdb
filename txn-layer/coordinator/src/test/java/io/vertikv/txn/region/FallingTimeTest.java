package io.vertikv.txn.region;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.action.Decision;
import io.vertikv.txn.action.EndedRecords;
import io.vertikv.txn.coordinate.TransactionCleaner;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.route.ActionOperation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cluster's clocks were an hour ahead and have been corrected. The timestamps stay ahead. */
class FallingTimeTest {
  private static final long HOUR = 3_600_000;

  @TempDir
  Path folder;
  private DividedRegion regions;
  private TestReplicas replicas;
  private VirtualRegionLoop loop;

  @BeforeEach
  void elect() throws IOException {
    regions = new DividedRegion(folder);
    replicas = regions.replicas;
    loop = replicas.loop;
  }

  @Test
  void theTimeOfARegionFallsBack() {
    goAheadAndBack(HOUR);
    assertIsNow(run(Mode.READ, Tx::nowMillis));
  }

  @Test
  void itAlsoFallsBackFromWhatIsStored() throws IOException {
    goAheadAndBack(HOUR);
    restartAll();
    assertIsNow(run(Mode.READ, Tx::nowMillis));
  }

  @Test
  void itDoesNotFallByASmallDifferenceAtAFailover() {
    loop.step(ExpiryTime.FALL_MILLIS_MIN);
    long ahead = write(Tx::nowMillis);
    loop.step(-ExpiryTime.FALL_MILLIS_MIN);
    transfer();
    assertEquals(ahead, run(Mode.READ, Tx::nowMillis));
  }

  @Test
  void itDoesNotFallToATimeThatNoMajorityHasConfirmed() {
    long before = write(Tx::nowMillis);
    loop.trust = TimeTrust.UNCONFIRMED;
    loop.step(-HOUR);
    assertEquals(before, run(Mode.READ, Tx::nowMillis));
  }

  @Test
  void aLeaderServesOnlyOnceItsNodeKnowsTheTime() throws IOException {
    loop.trust = TimeTrust.UNKNOWN;
    replicas.all().forEach(TestReplica::crash);
    for (TestReplica each : replicas.all()) each.start();
    loop.until(() -> replicas.all().stream().anyMatch(each -> each.region.leading()));
    loop.elapse(1_000);
    assertNull(replicas.serving(TestReplicas.REGION));
    loop.trust = TimeTrust.CONFIRMED;
    assertTrue(replicas.leader().serves());
  }

  @Test
  void uniqueIdsRiseAcrossFailoversRestartsAndSplitsWhileTimestampsStandStill() throws IOException {
    goAheadAndBack(HOUR);
    long last = 0;
    for (int reign = 0; reign < 4; reign++) {
      assertTrue(write(Tx::uniqueId) > last, "reign " + reign);
      last = write(tx -> {
        for (int i = 0; i < 1000; i++) tx.uniqueId();
        return tx.uniqueId();
      });
      if (reign % 2 == 0) transfer();
      else restartAll();
    }
    regions.split("m");
    TestOperation inChild = new TestOperation(Mode.READ, null, Tx::uniqueId);
    regions.submitTo(bytes("z"), inChild);
    loop.until(inChild::isDone);
    assertTrue((long) inChild.result > last);
  }

  @Test
  void aSnapshotHasTheTimeOfTheClockAndItsLeaseHolds() {
    goAheadAndBack(HOUR);
    long from = replicas.clock.next();
    write(tx -> {
      LeaderDuties.of(tx).retain(new RetentionLeases(List.of(new RetentionLease(Bytes.utf8("backup"),
          Set.of(RetentionLease.Kind.SNAPSHOT), from, 60_000, tx.nowMillis() + 60_000))));
      return 0L;
    });
    long ts = replicas.clock.next();
    regions.leader.run(put("a", "later"));
    loop.elapse(500);
    TestOperation look = new TestOperation(Mode.READ, null, tx -> {
      assertEquals("1", TestOperation.text(tx.get(bytes("a"))));
      return tx.expiryMillis();
    }) {
      @Override
      public long asOf() { return ts; }
    };
    regions.leader.run(look);
    assertNull(look.failure);
    assertIsNow((long) look.result);
  }

  @Test
  void aCoordinatorThatDoesNotKnowTheTimeTakesThatOfTheRegions() {
    regions.splitKnown("m");
    TestOperation read = new TestOperation(Mode.READ, null, tx -> {
      tx.get(bytes("a"));
      tx.get(bytes("z"));
      return tx.nowMillis();
    }) {
      @Override
      public void keys(Consumer<byte[]> each) { List.of(bytes("a"), bytes("z")).forEach(each); }
    };
    boolean[] ended = {false};
    loop.trust = TimeTrust.UNKNOWN;
    loop.step(HOUR);
    regions.coordinator.run(read, _ -> ended[0] = true);
    regions.delay("ReadUnits");
    loop.step(-HOUR);
    loop.trust = TimeTrust.CONFIRMED;
    regions.deliverDelayed();
    loop.until(() -> ended[0]);
    assertIsNow((long) read.result);
  }

  @Test
  void aRollbackIsNotForgottenBecauseOfAStepButTwoMinutesLater() {
    TransactionCleaner cleaner = new TransactionCleaner(regions.coordinator);
    loop.elapse(EndedRecords.KEPT_MILLIS);
    byte[] record = new ByteWriter().u8('a').u8(1).raw(new TransactionId(loop.wallMillis(), 1).toByteArray())
        .toByteArray();
    regions.submitTo(record, new ActionOperation(new Decision(Decision.Intent.ROLLBACK, record), _ -> {}));
    loop.elapse(100);
    loop.step(HOUR);
    assertTrue(isKeptAfterCleaning(cleaner, record));
    loop.elapse(EndedRecords.KEPT_MILLIS);
    assertFalse(isKeptAfterCleaning(cleaner, record));
  }

  private boolean isKeptAfterCleaning(TransactionCleaner cleaner, byte[] record) {
    cleaner.clean(regions.leader.region);
    loop.elapse(500);
    return run(Mode.READ, tx -> tx.get(record) == null ? 0L : 1L) == 1;
  }

  private void goAheadAndBack(long millis) {
    loop.step(millis);
    write(Tx::nowMillis);
    loop.step(-millis);
  }

  private void transfer() {
    TestReplica next = replicas.others(regions.leader).getFirst();
    assertTrue(regions.leader.region.reconfiguration().transferLeader(next.store));
    regions.leader = replicas.leader(List.of(next));
  }

  private void restartAll() throws IOException {
    loop.elapse(500);
    for (TestReplica each : replicas.all()) {
      each.compact();
      loop.elapse(10);
    }
    replicas.all().forEach(TestReplica::crash);
    for (TestReplica each : replicas.all()) each.start();
    regions.leader = replicas.leader();
  }

  private long write(Function<Tx, Long> body) {
    return run(Mode.WRITE, tx -> {
      tx.put(bytes("a"), bytes("1"));
      return body.apply(tx);
    });
  }

  private long run(Mode mode, Function<Tx, Long> body) {
    TestOperation operation = new TestOperation(mode, null, body::apply);
    regions.leader.run(operation);
    assertNotNull(operation.result, String.valueOf(operation.failure));
    return (long) operation.result;
  }

  private void assertIsNow(long millis) { assertEquals((double) loop.wallMillis(), (double) millis, 100); }
}
