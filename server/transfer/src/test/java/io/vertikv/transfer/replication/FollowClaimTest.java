package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.transfer.copy.CannedServer;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An order that has not reached its master yet, beside other nodes that write the record. */
class FollowClaimTest {
  private static final String READ = "REPLAY " + FollowRecord.NAME;
  private static final String EARLIER = "1 FOLLOWING 2 t 0 down - - [k]";

  private final CannedServer cluster = new CannedServer().on("ROLLBACK", "+OK").on("BEGIN", 1).on(READ, EARLIER)
      .on(READ + " ", List.of());

  private static FollowClaim claim() throws IOException { return new FollowClaim(1, "s", FollowRecord.parse(EARLIER)); }

  /** The record that has replaced the earlier one. */
  private FollowRecord written() throws IOException {
    return FollowRecord.parse(cluster.heard(READ + " ").getFirst().substring((READ + " " + EARLIER + " ").length()));
  }

  @Test
  void theLossesOfAnEarlierOrderGoIntoTheSwitch() throws IOException {
    FollowClaim claim = claim();
    claim.release(cluster.link(), "");
    assertEquals(List.of(), cluster.heard(""));
    cluster.on(READ + " ", "-CHECKPOINT moved", List.of());
    assertTrue(claim.switchOver(cluster.link(), claim.inheritedLosses()));
    assertEquals(Collections.nCopies(2, READ + " " + EARLIER + " 1 SWITCHED 2 t 0 down - - [k]"),
        cluster.heard(READ + " "));
  }

  @Test
  void aNodeThatHasWrittenTheRecordSinceTheOrderHasPrecedence() throws IOException {
    cluster.on(READ, "1 FOLLOWING 3 u 5 up - - []");
    assertFails("the node of store 3 has taken over", () -> claim().renew(cluster.link(), true, "-", null));
    assertFalse(claim().switchOver(cluster.link(), ""));
    assertEquals(List.of(), cluster.heard(READ + " "));
  }

  @Test
  void aHeartbeatDoesNotUndoThatTheOperatorHasGivenUpForTheStalledNode() throws IOException {
    FollowClaim claim = claim();
    claim.renew(cluster.link(), true, "-", null);
    cluster.on(READ, written().switched("").text());
    assertFails("ended following", () -> claim.renew(cluster.link(), true, "-", null));
    assertEquals(1, cluster.heard(READ + " ").size());
    assertTrue(claim.switchOver(cluster.link(), "k"));
  }

  @Test
  void anOrderIsOnRecordFromItsFirstHeartbeatUntilItIsEnded() throws IOException {
    FollowClaim claim = claim();
    assertFalse(claim.isOnRecord(cluster.link()));
    claim.renew(cluster.link(), true, "-", null);
    cluster.on(READ, written().text(), written().switched("").text());
    assertTrue(claim.isOnRecord(cluster.link()));
    assertFalse(claim.isOnRecord(cluster.link()));
  }
}
