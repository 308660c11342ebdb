package io.vertikv.proof.sim.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.placement.operator.SplitBy;
import io.vertikv.placement.operator.Step;
import io.vertikv.placement.report.RegionPeers;
import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.server.core.SplitRunner;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A placement leader of an earlier release may order a split anywhere. */
class OrderedSplitTest {
  @ParameterizedTest
  @CsvSource({"0, 1", "1, 2"})
  void aLeaderKeepsAPlaceForKeysInTheFirstRegion(int slot, int regions) {
    try (QuietCluster quiet = new QuietCluster(1)) {
      SimCluster cluster = quiet.cluster();
      SimReplica leader = quiet.leaderOf(RedisKeys.first());
      Step.Part child = new Step.Part(cluster.nextId(), List.of(cluster.nextId(), cluster.nextId(), cluster.nextId()));
      Step.Split order = new Step.Split(SplitBy.LOAD, List.of(Bytes.of(RedisKeys.slot(0, slot).start())),
          List.of(child));
      SplitRunner runner = new SplitRunner(leader.loop(), Runnable::run, leader.store().engine(), KeySpaces.UNITS,
          new AtomicBoolean(), _ -> false);
      leader.loop().execute(() -> runner.of(leader.hosted()).split(order,
          RegionPeers.of(leader.group().membership(), leader.group().addresses())));
      quiet.pass(1_000);
      assertEquals(regions, leader.store().replicas().all().size());
    }
  }
}
