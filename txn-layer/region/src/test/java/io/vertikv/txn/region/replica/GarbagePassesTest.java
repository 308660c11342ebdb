package io.vertikv.txn.region.replica;

import static io.vertikv.txn.region.TestOperation.bytes;
import static io.vertikv.txn.region.TestOperation.put;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Family;
import io.vertikv.txn.region.Rows;
import io.vertikv.txn.region.SplitOutcome;
import io.vertikv.txn.region.TestReplica;
import io.vertikv.txn.region.TestReplicas;
import io.vertikv.txn.region.split.SplitChild;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a restart has made the replicas forget does not stay on their disks. */
class GarbagePassesTest {
  private static final long MINUTE_MILLIS = TimeUnit.MINUTES.toMillis(1);
  private static final int RETENTION_MINUTES = 20;

  private static List<Integer> replaced(TestReplicas replicas) {
    return replicas.all().stream().map(each -> Rows.count(each.engine, Family.HISTORY, KeyRange.ALL)).toList();
  }

  private static void pass(TestReplicas replicas, List<GarbagePasses> passes, int minutes) {
    for (int i = 0; i < minutes; i++) {
      for (TestReplica each : replicas.all()) passes.get((int) each.store - 1).look(each.host.all());
      replicas.loop.elapse(MINUTE_MILLIS);
    }
  }

  @Test
  void everyReplicaFindsItOnceItMayGo(@TempDir Path folder) throws IOException {
    TestReplicas replicas = new TestReplicas(folder, RETENTION_MINUTES * MINUTE_MILLIS);
    replicas.leader().run(put("a", "1"), put("b", "1"));
    replicas.leader().run(put("a", "2"), put("b", "2"));
    replicas.loop.elapse(1000);
    for (TestReplica each : replicas.all()) {
      each.compact();
      each.crash();
    }
    for (TestReplica each : replicas.all()) each.start();
    replicas.leader();
    List<GarbagePasses> passes = replicas.all().stream().map(each -> new GarbagePasses(replicas.loop, each.host))
        .toList();

    pass(replicas, passes, RETENTION_MINUTES);
    assertEquals(List.of(2, 2, 2), replaced(replicas));
    pass(replicas, passes, 2);
    assertEquals(List.of(0, 0, 0), replaced(replicas));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 200})
  void versionsThatMustStayCostNeitherAWorkerNorTheApplyThread(int versions, @TempDir Path folder) throws IOException {
    TestReplicas replicas = new TestReplicas(folder, RETENTION_MINUTES * MINUTE_MILLIS);
    TestReplica leader = replicas.leader();
    for (int i = 0; i <= versions; i++) leader.run(put("a", "v" + i));
    replicas.loop.elapse(1000);
    List<GarbagePasses> passes = replicas.all().stream().map(each -> new GarbagePasses(replicas.loop, each.host))
        .toList();
    List<Runnable> jobs = new ArrayList<>();
    leader.holdWorkers(jobs);
    pass(replicas, passes, RETENTION_MINUTES / 2 + 2);
    assertEquals(List.of(), jobs);
    leader.disksPaused = true;
    leader.region.applied().collectGarbage();
    AtomicInteger quiet = new AtomicInteger();
    leader.region.suspend(quiet::incrementAndGet);
    replicas.loop.elapse(10);
    assertEquals(1, quiet.get(), "nothing waits for the paused disk");
    assertEquals(List.of(versions, versions, versions), replaced(replicas));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void replicasThatLeaveDoNotHoldUpTheOthers(boolean areForgotten, @TempDir Path folder) throws IOException {
    TestReplicas replicas = TestReplicas.single(folder);
    TestReplica store = replicas.leader();
    for (long child : List.of(12L, 11L, 10L)) {
      SplitOutcome outcome = new SplitOutcome();
      store.region.reconfiguration().split(store.region.region().epoch(),
          List.of(new SplitChild(child, bytes("m" + child), Map.of(1L, 10 * child))), outcome);
      replicas.loop.until(() -> outcome.told != null && replicas.serving(child) != null);
    }
    List<RegionHost.Hosted> inTurn = Stream.of(10L, 11L, 12L).map(store.host::region).toList();
    GarbagePasses passes = new GarbagePasses(replicas.loop, store.host);
    passes.look(inTurn);
    replicas.loop.elapse(10 * MINUTE_MILLIS);
    List<Runnable> jobs = new ArrayList<>();
    store.holdWorkers(jobs);
    passes.look(List.of());
    assertEquals(1, jobs.size());
    for (RegionHost.Hosted gone : inTurn.subList(0, 2)) {
      store.host.remove(gone.id());
      if (areForgotten) passes.forget(gone);
    }
    passes.look(List.of());
    assertEquals(2, jobs.size(), "the third replica's pass has begun");
    store.releaseWorkers();
    jobs.forEach(Runnable::run);
    replicas.loop.elapse(10);
    store.holdWorkers(jobs);
    passes.look(List.of());
    assertEquals(2, jobs.size(), "no pass is due");
  }
}
