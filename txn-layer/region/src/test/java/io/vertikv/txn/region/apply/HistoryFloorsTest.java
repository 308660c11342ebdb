package io.vertikv.txn.region.apply;

import static io.vertikv.txn.region.TestOperation.bytes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.proof.doubles.engine.MemoryEngine;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.execute.tx.HistoricalTx;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which reads of the past a replica still answers after it has lost some versions. */
class HistoryFloorsTest {
  private static final long REGION = 2;
  private static final long TS = 100;
  private static final Bytes NAME = Bytes.utf8("backup");
  private static final RetentionLeases LEASES = RetentionLeases.NONE.with(new RetentionLease(NAME,
      Set.of(RetentionLease.Kind.CHANGES, RetentionLease.Kind.SNAPSHOT), 0, 0, Long.MAX_VALUE));

  private final MemoryEngine engine = new MemoryEngine();
  private final AppliedState state = new AppliedState();

  private HistoricalTx at(long ts) {
    return new HistoricalTx(engine, TestReplicas.whole(REGION), state, ts, 0, new SplittableRandom(1),
        ClusterVersion.newest());
  }

  private boolean isReadable(KeyRange range) {
    try (Cursor rows = at(TS - 1).scan(range, Direction.FORWARD)) {
      return !rows.next();
    } catch (HistoricalTx.Gone _) {
      return false;
    }
  }

  @ParameterizedTest
  @CsvSource({"ALL_ON_DEMAND, a, true", "ALL_ON_DEMAND, r, false", "RETAINED, a, false"})
  void rawKeysStayReadableOnlyIfTheyAreHeldAndAnotherRangeIsLost(KeptHistory kept, String lost, boolean readable) {
    VersionKeeper keeper = new VersionKeeper(state, new HistoryHolds(0), null, new HistoryWriter(engine), null);
    keeper.beginEntry(kept, LeaseNotice.NONE);
    keeper.loseRange(KeyRange.prefix(bytes(lost)), TS);
    assertFalse(isReadable(KeyRange.prefix(bytes("a"))));
    assertEquals(readable, isReadable(HistoryScope.RAW_KEYS));
    assertEquals(readable, isReadable(new KeyRange(bytes("a"), bytes("a"))), "an empty range");
  }

  @Test
  void aLeaseDoesNotLetAReadIgnoreLostVersions() {
    state.leases = LEASES;
    state.raiseFloors(TS);
    assertThrows(HistoricalTx.Gone.class, () -> at(TS - 1).ignoreDeletions(NAME));
    assertFalse(at(TS).ignoreDeletions(NAME));
  }

  @ParameterizedTest
  @CsvSource({"true, 0, 0", "false, 50, 60", "false, 200, 0"})
  void leasesAndTheFloorOfTheChangesOutlastARestart(boolean leased, long changesFloor, long lastChangeTs) {
    state.commitTs = TS;
    state.leases = leased ? LEASES : RetentionLeases.NONE;
    state.changesFloor = changesFloor;
    state.lastChangeTs = lastChangeTs;
    engine.write(new EngineBatch().put(Family.META, RegionKeys.appliedState(REGION), state.encode()));
    AppliedState read = AppliedState.read(engine, REGION, ReadTier.DISK);
    assertEquals(List.of(state.leases, changesFloor, lastChangeTs),
        List.of(read.leases, read.changesFloor, read.lastChangeTs));
  }
}
