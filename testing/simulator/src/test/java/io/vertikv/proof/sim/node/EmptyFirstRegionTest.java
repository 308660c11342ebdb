package io.vertikv.proof.sim.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.proof.sim.QuietCluster;
import io.vertikv.proof.wire.WireReply;
import io.vertikv.redis.type.RedisKeys;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An earlier release may have split the first region at the least key. */
class EmptyFirstRegionTest {
  private static final String LIBRARY = "#!lua\tname=lib\nredis.register_function('seven',function()return(7)end)";

  @Test
  void theRegionIsMergedAwaySoThatCommandsWithoutKeysSeeTheSettings() {
    try (QuietCluster quiet = new QuietCluster(1)) {
      quiet.beginSplit(List.of(RedisKeys.slot(0, 0).start(), RedisKeys.slot(0, 1).start()));
      quiet.runUntil(() -> regions(quiet) == 3);
      quiet.ask(1, "FUNCTION LOAD " + LIBRARY);
      quiet.pass(QuietCluster.SETTLING_MILLIS);
      assertEquals(7, WireReply.number(quiet.ask(2, "FCALL seven 0")));
      assertEquals(2, regions(quiet));
    }
  }

  private static long regions(QuietCluster quiet) {
    return quiet.cluster().replicas().stream().filter(each -> each.executor().serving()).count();
  }
}
