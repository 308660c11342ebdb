package io.vertikv.txn.named;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.store.health.MonotonicClocks;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.action.NamedLockStep;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionOperation.Mode;
import io.vertikv.txn.region.TestOperation;
import io.vertikv.txn.region.TestReplicas;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LeaseTimeTest {
  /** An older store would take a reading for a wall time in the far future, and accept every late commit. */
  @Test
  void aLeaseHasAWallTimeUntilAllStoresKnowMonotonicDeadlines(@TempDir Path folder) throws IOException {
    int since = Feature.MONOTONIC_DEADLINES.since();
    ClusterVersion version = new ClusterVersion(ClusterVersion.newest().node(), since - 1);
    TestReplicas replicas = new TestReplicas(folder, RegionConfig.defaults(), version);

    long wallMillis = leaseMillis(replicas, 1);
    assertEquals(replicas.loop.wallMillis(), wallMillis, 1_000);
    version.raise(since);
    assertTrue(MonotonicClocks.isReading(leaseMillis(replicas, 2)));
  }

  private static long leaseMillis(TestReplicas replicas, long owner) {
    NamedLockStep step = new NamedLockStep(new NamedLockRequest(owner, 1, 0, NamedLockRequest.Verb.LEASE, List.of()));
    replicas.leader().run(new TestOperation(Mode.READ, null, tx -> {
      step.run(tx);
      return null;
    }));
    assertEquals(NamedLockRequest.Status.GRANTED, step.response().status());
    return step.millis();
  }
}
