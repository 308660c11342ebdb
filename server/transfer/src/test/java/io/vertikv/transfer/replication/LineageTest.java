package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.standby.Ancestry;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Finding the origin of a master's data, and refusing replicas that would close a loop. The cluster's time stands at 100 seconds. */
class LineageTest {
  private static final String SOURCE = "aaaaaaaa";
  private static final String CUT_ID = SOURCE + "11111111" + "22222222" + "33333333" + "000000ff";
  private static final Ancestry NAMED = Lineage.namedIn(CUT_ID);

  @AutoClose
  private final CannedServer cluster = new CannedServer().on("ROLLBACK", "+OK").on("BEGIN", Timestamps.of(100_000, 0))
      .on("REPLAY", "").on("REPLAY identity", SOURCE).on("RETENTION LIST", FollowGuardTest.LEASES)
      .on("INFO", "raft_store:1\r\nvertikv_lineage:44444444");
  @AutoClose
  private final CannedServer replica = new CannedServer();

  private static String replicaOf(RedisServer master, String id) {
    return "master_replid:" + id + "\r\nmaster_host:" + master.host() + "\r\nmaster_port:" + master.port();
  }

  private void follows(long heartbeatMillis, String link) {
    cluster.on("REPLAY " + FollowRecord.NAME,
        "1 FOLLOWING 2 t " + heartbeatMillis + " " + link + " - " + CUT_ID + " []");
  }

  @Test
  void anIdThatNamesOnlySomeAncestorsIsFollowedToItsCluster() throws IOException {
    replica.on("INFO", replicaOf(cluster.listen(), CUT_ID));
    RedisServer start = replica.listen();
    assertEquals(NAMED.then(Ancestry.parse("44444444")), Lineage.through(start, false));
    cluster.on("REPLAY identity", "bbbbbbbb");
    assertEquals(NAMED, Lineage.through(start, false), "another cluster answers at that address");
    cluster.on("INFO", "master_replid:" + "c".repeat(40));
    assertEquals(NAMED, Lineage.through(start, false), "another Redis answers at that address");
    cluster.on("INFO", "master_replid:" + CUT_ID);
    assertEquals(NAMED, Lineage.through(start, false), "a promoted replica answers at that address");
  }

  @Test
  void theSearchThroughACircleOfReplicasEnds() throws IOException {
    RedisServer start = replica.listen();
    replica.on("INFO", replicaOf(start, CUT_ID));
    assertEquals(NAMED, Lineage.through(start, false));
    assertEquals(17, replica.heard("INFO").size());
  }

  @Test
  void anIdOfAnotherFormIsRecordedAsItsHash() {
    assertEquals("a9993e364706816aba3e25717850c26c9cd0d89d", Lineage.upstream("abc"));
  }

  @Test
  void theSourceOfTheDataIsRefusedAsAReplica() throws IOException {
    follows(100_000, "up");
    assertFails("REPLICAOF NO ONE at store 2", () -> Lineage.feedId(cluster.link(), CUT_ID));
    assertTrue(Lineage.feedId(cluster.link(), "c".repeat(40)).text().endsWith("ff"));
  }

  @Test
  void noFeedBeginsWhileTheLinkToTheMasterIsDownOrBeingMade() {
    cluster.on("REPLAY ancestry-order", "200000 55555555");
    assertFails("not connected with my master", () -> Lineage.feedId(cluster.link(), null));
    follows(100_000, "down");
    assertFails("not connected with my master", () -> Lineage.feedId(cluster.link(), null));
    follows(1, "up");
    assertFails("not connected with my master", () -> Lineage.feedId(cluster.link(), null));
  }

  @Test
  void aFeedEndsWhenTheClusterHasANewMaster() throws IOException {
    Lineage.FeedId id = Lineage.feedId(cluster.link(), null);
    follows(1, "up");
    Lineage.checkFeed(cluster.link(), id);
    follows(100_000, "up");
    assertFails("follows another master", () -> Lineage.checkFeed(cluster.link(), id));
  }

  @Test
  void aClusterThatTellsNothingOfItselfIsNotTakenForTheSourceOfAReplica() throws IOException {
    cluster.on("REPLAY", "-NOPERM no").on("INFO", "raft_store:1");
    replica.on("INFO", replicaOf(cluster.listen(), CUT_ID));
    assertEquals(NAMED, Lineage.through(replica.listen(), false));
  }

  @Test
  void aClusterWhoseFollowingHasLapsedFeedsItsFormerMaster() throws IOException {
    follows(1, "down");
    cluster.on("RETENTION LIST", List.of()).on("REPLAY identity", "bbbbbbbb");
    assertEquals(Ancestry.NONE, Lineage.feedId(cluster.link(), CUT_ID).ancestry());
  }
}
