package io.vertikv.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.vertikv.raft.ready.RoleName;
import org.junit.jupiter.api.Test;

class ResignTest {
  @Test
  void aLeaderThatHasResignedCampaignsOnlyAfterTheOthersCould() {
    Bench bench = new Bench(3, 1);
    bench.lead(1);
    bench.node().resign();
    bench.pass(299);
    assertEquals(RoleName.FOLLOWER, bench.node().status().soft().role());
    bench.pass(101);
    assertEquals(RoleName.PRE_CANDIDATE, bench.node().status().soft().role());
  }
}
