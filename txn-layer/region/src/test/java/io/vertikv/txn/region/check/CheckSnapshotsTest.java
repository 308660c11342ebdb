package io.vertikv.txn.region.check;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.background.BackgroundShare;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.health.StoreConditions;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.txn.region.FaultyEngine;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.apply.CheckedKeys;
import io.vertikv.txn.region.replica.RegionHost;
import io.vertikv.txn.region.replica.SafeQuarantine;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a store keeps the snapshot of a check, and when it lets go of it. */
class CheckSnapshotsTest {
  private static final CheckConfig ONLY_ON_REQUEST = CheckConfig.of(0, 1L << 30);

  private final List<Long> read = new ArrayList<>();
  private TestReplicas replicas;
  private ConsistencyChecks.Environment place;
  private RegionHost.Hosted replica;
  private CheckSnapshots snapshots;
  private FaultyEngine engine;
  private boolean engineWanted;

  @BeforeEach
  void elect(@TempDir Path folder) throws IOException {
    replicas = TestReplicas.single(folder);
    TestReplica store = replicas.leader();
    replica = store.host.region(TestReplicas.REGION);
    engine = new FaultyEngine(store.engine);
    place = new ConsistencyChecks.Environment(store.store, replicas.loop, null, engine, replicas.loop::execute,
        store.host, ONLY_ON_REQUEST, _ -> true, () -> engineWanted, ClusterVersion.newest(), new BackgroundShare(1));
    snapshots = new CheckSnapshots(place, new CheckRate(ONLY_ON_REQUEST), read::add);
  }

  private void take(long index) {
    snapshots.take(replica, index);
    replicas.loop.elapse(1);
  }

  private CheckAnswer ask(long index) {
    return snapshots.answer(replica, new CheckRequest.Read(TestReplicas.REGION, 1, index, false, CheckedKeys.ALL));
  }

  @Test
  void noSnapshotIsKeptWhileTheEngineWantsToDiscardATable() {
    take(1);
    engineWanted = true;
    snapshots.everySecond();
    assertEquals(CheckAnswer.BEHIND, ask(1));
    take(2);
    assertEquals(CheckAnswer.BEHIND, ask(2));
  }

  @Test
  void theSnapshotOfAReplicaThatHasLeftIsReleased() {
    take(1);
    place.host().remove(TestReplicas.REGION);
    snapshots.everySecond();
    assertEquals(CheckAnswer.BEHIND, ask(1));
  }

  @Test
  void theNumberOfSnapshotsIsLimited() {
    for (long index = 1; index <= 33; index++) {
      take(index);
      assertEquals(index <= 32 ? CheckAnswer.READING : CheckAnswer.BEHIND, ask(index));
    }
  }

  @Test
  void aStopEndsTheSnapshotsThatAreBeingTakenOrRead() {
    take(1);
    assertEquals(CheckAnswer.READING, ask(1));
    snapshots.take(replica, 2);
    snapshots.stop();
    replicas.loop.elapse(10);
    assertEquals(List.of(), read);
    assertEquals(CheckAnswer.BEHIND, ask(2));
  }

  @Test
  void aStoreWithoutAScheduleChecksOnRequestUntilItStops() {
    ConsistencyChecks checks = new ConsistencyChecks(place, new SafeQuarantine((_, _) -> false), new StoreConditions());
    List<CheckResult> results = new ArrayList<>();
    checks.check(99, results::add);
    checks.check(TestReplicas.REGION, results::add);
    replicas.loop.until(() -> results.size() == 2);
    assertEquals(CheckResult.Outcome.NOT_CHECKED, results.getFirst().outcome());
    assertTrue(results.getLast().detail().startsWith("the only replica read"), results.toString());

    checks.stop();
    long last = replica.group().status().lastIndex();
    checks.check(TestReplicas.REGION, results::add);
    replicas.loop.elapse(100);
    assertEquals(last, replica.group().status().lastIndex());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aSnapshotThatIsReadInSlicesIsReadToItsEndUnlessItIsDropped(boolean isDropped) {
    TestReplica store = replicas.leader();
    for (String key : List.of("a", "b", "c")) store.run(put(key, "v".repeat(3 << 20)));
    replicas.loop.elapse(100);
    take(1);
    assertEquals(CheckAnswer.READING, ask(1));
    engineWanted = isDropped;
    snapshots.everySecond();
    replicas.loop.elapse(1_000);
    assertEquals(isDropped ? List.of() : List.of(TestReplicas.REGION), read);
    assertThrows(IllegalStateException.class, () -> engine.lastSnapshot.get(Family.WRITE, bytes("a"), ReadTier.DISK),
        "the snapshot is released");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theScheduleChecksAnOnlyReplicaUntilTheScrubReadsItsFiles(boolean isUpgraded) {
    ClusterVersion version = isUpgraded ? place.version() : ClusterVersion.atFloor(place.version().node());
    ConsistencyChecks checks = new ConsistencyChecks(
        new ConsistencyChecks.Environment(place.store(), place.home(), null, place.engine(), place.workers(),
            place.host(), CheckConfig.of(1_000, 1L << 30), _ -> true, () -> false, version, place.background()),
        new SafeQuarantine((_, _) -> false), new StoreConditions());
    long last = replica.group().status().lastIndex();
    checks.everySecond();
    replicas.loop.step(2_000);
    checks.everySecond();
    replicas.loop.elapse(100);
    assertEquals(isUpgraded, replica.group().status().lastIndex() == last);
  }
}
