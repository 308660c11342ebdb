package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.HANG_UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.replication.RedisReplication;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.standby.Ancestry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What following reports before any master has been reached. No follower is started. */
class FollowingTest {
  private static final Ancestry ANCESTRY = Ancestry.parse("aaaaaaaa");

  private final CannedServer cluster = new CannedServer().on("", "+OK").on("REPLAY", "").on("BEGIN", 1);
  private final ReplicationService.Host node = new ReplicationService.Host(cluster, null, null, null, 1, Set.of(),
      null);
  @AutoClose
  private final CannedServer first = new CannedServer().on("", HANG_UP);
  @AutoClose
  private final CannedServer second = new CannedServer().on("", HANG_UP);

  private Following following(MasterShard... shards) {
    return new Following(node, List.of(shards), UnaryOperator.identity(), FollowRecord.NONE,
        new OmissionWatch(shards[0]::master, first, Set.of()), ANCESTRY);
  }

  private static MasterShard shard(RedisServer master, int slot) {
    BitSet slots = new BitSet();
    slots.set(slot);
    return new MasterShard(master, slots);
  }

  @Test
  void theSuccessorOfASilentMasterIsAskedForAtTheOtherMasters() throws IOException {
    MasterShard silent = shard(first.listen(), 0);
    Following following = following(silent, shard(second.listen(), 1));
    assertFalse(assertThrows(IOException.class, () -> following.locate(silent)) instanceof Refusal);
    second.on("CLUSTER SLOTS", List.of(List.of(0, 0, List.of("successor", 7000))));
    assertEquals("successor:7000", following.locate(silent).master().toString());
  }

  @Test
  void onlyTheSameHostAndPortAreFollowedAlready() throws IOException {
    RedisServer master = first.listen();
    Following following = following(new MasterShard(master, null));
    assertTrue(following.follows(master.host(), master.port()));
    assertFalse(following.follows("other", master.port()));
    assertFalse(following.follows(master.host(), master.port() + 1));
  }

  @Test
  void anAbandonedFollowerNamesTheCauseAndNoAncestors() throws IOException {
    RedisServer master = first.listen();
    MasterFollower follower = new MasterFollower(node, null, new MasterShard(master, null), ANCESTRY);
    assertFalse(follower.hasWholeCopy());
    assertEquals(List.of("nothing was copied from " + master), follower.missing(follower.catchUp()));
    assertEquals(ANCESTRY, follower.ancestry());

    follower.abandon("another node has taken over");

    assertEquals(RedisReplication.LinkState.FAILED, follower.status().state());
    assertEquals("another node has taken over", follower.status().problem());
    assertEquals(Ancestry.NONE, follower.ancestry());
    assertEquals(List.of("another node has taken over"), follower.missing(follower.catchUp()));
  }

  @Test
  void aSupersededNodeLeavesTheAnnouncedAncestryToTheOneThatFollows() throws Exception {
    Following following = following(new MasterShard(first.listen(), null));
    following.announce(cluster.link());
    assertEquals(1, cluster.heard("REPLAY ancestry-follower ").size());
    cluster.on("REPLAY " + FollowRecord.NAME, "1 FOLLOWING 3 u 5 up - - []")
        .on("REPLAY ancestry-follower", "60000 bbbbbbbb");

    following(new MasterShard(second.listen(), null)).announce(cluster.link());
    assertTrue(following.finish().startsWith("nothing was copied"));
    following.pause();

    assertEquals(1, cluster.heard("REPLAY ancestry-follower ").size());
  }

  @Test
  void aFollowerThatIsStoppedWhileItAsksForTheAncestrySendsNoPsync(@TempDir Path scratch) throws Exception {
    CannedServer own = CannedServer.cluster(1_000, 10_000).on("REPLAY", "").on("REPLAY identity", "cccccccc")
        .on("RETENTION LIST", List.of());
    MasterShard shard = new MasterShard(first.listen(), null);
    MasterFollower follower = new MasterFollower(
        new ReplicationService.Host(own, null, null, scratch, 1, Set.of(), null), following(shard), shard, ANCESTRY);
    first.answering("", _ -> {
      follower.interrupt();
      return "-ERR unknown command";
    });
    follower.start();
    follower.join();
    assertEquals("", follower.status().problem());
    assertEquals(List.of(), first.heard("PSYNC"));
  }
}
