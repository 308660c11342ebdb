package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ClusterLink;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a node decides from the record of an earlier or another follower. The cluster's time stands at 100 seconds. */
class FollowGuardTest {
  static final List<Object> LEASES = List.of(List.of("name", Following.LEASE, "kinds", "", "from", 1));
  private static final String READ = "REPLAY " + FollowRecord.NAME;

  private final CannedServer cluster = new CannedServer().on("", "+OK").on("REPLAY", "")
      .on("BEGIN", Timestamps.of(100_000, 0)).on("RETENTION LIST", List.of());
  private final ClusterLink link = cluster.link();

  private static String followedBy(long store, long heartbeatMillis, String missing) {
    return "1 FOLLOWING " + store + " t " + heartbeatMillis + " up - - [" + missing + "]";
  }

  private String stop() throws IOException {
    return FollowGuard.stopIdle(link, 1, false) instanceof RespReply.Failure(String text) ? text : "OK";
  }

  @Test
  void aClusterThatClientsMayHaveWrittenToFollowsAgainOnlyByForce() throws IOException {
    cluster.on(READ, "1 SWITCHED 1 t 0 down - - []", followedBy(2, 0, ""));
    assertFails("SWITCHED", () -> FollowGuard.admit(link, 1, false));
    assertFails("SWITCHED", () -> FollowGuard.admit(link, 1, false));
    assertEquals(2, FollowGuard.admit(link, 1, true).store());
    cluster.on("RETENTION LIST", LEASES);
    assertEquals(2, FollowGuard.admit(link, 1, false).store());
  }

  @Test
  void aNodeThatStillRenewsItsRecordIsNotReplaced() {
    cluster.on(READ, followedBy(2, 99_000, ""), followedBy(2, 99_000, ""), followedBy(2, 100_000, ""));
    assertFails("the node of store 2 is following", () -> FollowGuard.admit(link, 1, true));
  }

  @Test
  void aStopAtAnIdleNodeNamesWhatIsMissing() throws IOException {
    cluster.on(READ, followedBy(2, 0, ""), followedBy(2, 0, "k"), followedBy(2, 0, ""), followedBy(2, 0, "k"));
    assertTrue(stop().matches("INCOMPLETE .* without a switch, .* may be missing"));
    assertTrue(stop().endsWith("may be missing; k"));
    cluster.on("RETENTION LIST", LEASES);
    assertTrue(stop().matches("ERR .* another node does or did.* FORCE"));
    assertTrue(stop().endsWith("FORCE. So far k"));
  }

  @Test
  void theLeaseIsGivenUpOnlyIfNoNodeHasBegunToFollowMeanwhile() throws IOException {
    assertEquals(RespReply.OK, FollowGuard.stopIdle(link, 1, true));
    cluster.on(READ, followedBy(2, 0, "k")).on(READ + " ", "-CHECKPOINT moved", List.of());
    assertFails("another node has begun", () -> FollowGuard.stopIdle(link, 1, true));
    assertEquals(List.of(), cluster.heard("RETENTION DROP"));
    assertEquals(RespReply.OK, FollowGuard.stopIdle(link, 1, true));
    assertTrue(cluster.heard(READ + " ").getLast().endsWith("1 SWITCHED 2 t 0 down - - []"));
    assertEquals(List.of("RETENTION DROP " + Following.LEASE), cluster.heard("RETENTION DROP"));
  }

  @Test
  void aRecordOfAnotherFormatIsNotTakenForNone() {
    cluster.on(READ, "2 FOLLOWING");
    assertThrows(ProtocolException.class, () -> FollowGuard.admit(link, 1, true));
  }

  @Test
  void aLeaseThatAnOlderProgramHasLeftWithoutARecordIsGivenUpToo() throws IOException {
    cluster.on("RETENTION LIST", LEASES);
    assertEquals(RespReply.OK, FollowGuard.stopIdle(link, 1, true));
    assertEquals(List.of("RETENTION DROP " + Following.LEASE), cluster.heard("RETENTION DROP"));
    assertTrue(cluster.heard(READ + " ").getLast().contains("SWITCHED"));
  }

  @Test
  void aSilentNodeIsReplacedAfterTenSecondsThoughTheClustersTimeStandsStill() throws IOException {
    cluster.on(READ, followedBy(2, 100_000, ""));
    assertEquals(2, FollowGuard.admit(link, 1, true).store());
    assertEquals(Duration.ofSeconds(10).toNanos(), cluster.runtime().nanoTime());
  }
}
