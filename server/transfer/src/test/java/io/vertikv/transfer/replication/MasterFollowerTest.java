package io.vertikv.transfer.replication;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.resp.replication.RedisReplication.LinkState;
import io.vertikv.resp.replication.RedisReplication.MasterLink;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.standby.Ancestry;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A follower that goes on from offset 100 of a master, which sends a write in reply to each acknowledgement. */
@Timeout(60)
class MasterFollowerTest {
  private static final String ID = "a".repeat(40);
  private static final String CHECKPOINT = "1 " + ID + " 100 0";

  @AutoClose
  private final CannedServer master = new CannedServer().on("", "+OK").on("INFO", "-NOPERM no")
      .on("PSYNC", "+CONTINUE").on("REPLCONF ACK", List.of("SET", "k", "v"));
  private final Map<String, String> checkpoints = new HashMap<>(Map.of("follow", CHECKPOINT, "identity", "cccccccc"));
  private Supplier<Object> replyToWrite = List::of;
  private final CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("BEGIN", 1)
      .on("RETENTION LIST", FollowGuardTest.LEASES).answering("REPLAY ", this::replay);
  private Following following;
  private MasterFollower follower;

  private Object replay(String line) {
    if (line.matches("REPLAY \\S+")) return checkpoints.getOrDefault(line.substring("REPLAY ".length()), "");
    return line.contains(" SET k v") ? replyToWrite.get() : List.of();
  }

  /** The follower is not one of those of {@link #following}, which therefore never ends a copy. */
  @BeforeEach
  void create(@TempDir Path scratch) throws IOException {
    MasterShard shard = new MasterShard(master.listen(), null);
    ReplicationService.Host node = new ReplicationService.Host(cluster, () -> 1, () -> 0, scratch, 1, Set.of(), null);
    following = new Following(node, List.of(shard), UnaryOperator.identity(), FollowRecord.NONE,
        new OmissionWatch(shard::master, cluster, Set.of()), Ancestry.NONE);
    follower = new MasterFollower(node, following, shard, Ancestry.NONE);
  }

  @AfterEach
  void stop() throws InterruptedException {
    follower.interrupt();
    follower.join();
    following.pause();
  }

  @ParameterizedTest
  @CsvSource({"false, false", "true, false", "false, true"})
  void aFullCopyIsAskedForIfTheLastFollowerHasLeftKeysUnrepaired(boolean stale, boolean failed) throws Exception {
    if (stale) checkpoints.put("follow", CHECKPOINT + FollowCheckpoint.STALE);
    if (failed) cluster.on("REPLAY follow " + CHECKPOINT, List.of(List.of(0, "WRONGTYPE no")));
    CompletableFuture<String> asked = new CompletableFuture<>();
    master.answering("PSYNC", line -> {
      asked.complete(line);
      return "-NOMASTERLINK wait";
    });
    follower.start();
    assertEquals(stale || failed ? "PSYNC ? -1" : "PSYNC " + ID + " 101", asked.get());
  }

  @Test
  void withoutAConnectionTheLastWritesOfAMasterThatTellsNoOffsetAreInDoubt() throws Exception {
    CountDownLatch written = new CountDownLatch(1);
    replyToWrite = () -> {
      written.countDown();
      return List.of();
    };
    follower.start();
    written.await();
    stop();
    assertTrue(follower.missing(follower.catchUp()).getFirst().contains("may be missing"));
  }

  @Test
  @Tag("slow")
  void aFollowerWhoseCheckpointAnotherHasMovedEndsForGood() throws Exception {
    replyToWrite = () -> "-CHECKPOINT moved";
    follower.start();
    follower.join();
    assertEquals(LinkState.FAILED, follower.status().state());
    assertEquals(new MasterFollower.Goal(100, false), follower.catchUp());
    assertEquals(1, master.heard("PSYNC").size());
  }

  @Test
  @Tag("slow")
  void aLinkThatIsStuckAtARefusedWriteIsNotShownAsConnectedBetweenItsTries() throws Exception {
    BlockingQueue<MasterLink> atWrites = new ArrayBlockingQueue<>(100);
    replyToWrite = () -> {
      atWrites.add(follower.status());
      return "-NOPERM no";
    };
    follower.start();
    assertEquals(LinkState.CONNECTED, atWrites.take().state());
    for (int tries = 0; tries < 2; tries++) {
      MasterLink again = atWrites.take();
      assertEquals(LinkState.CONNECTING, again.state());
      assertTrue(again.problem().contains("NOPERM"), again::problem);
    }
  }

  @Test
  @Tag("slow")
  void onlyATakeoverEndsTheHeartbeatAndItsFollowers() throws Exception {
    master.on("", CannedServer.HANG_UP);
    following.claim(cluster.link());
    CompletableFuture<Thread> heartbeat = new CompletableFuture<>();
    Deque<String> records = new ArrayDeque<>(List.of("unreadable", "-ERR broken", "1 FOLLOWING 3 u 5 up - - []"));
    cluster.answering("REPLAY " + FollowRecord.NAME, _ -> {
      heartbeat.complete(Thread.currentThread());
      return records.size() > 1 ? records.removeFirst() : records.getFirst();
    });
    following.start();
    heartbeat.get().join();
    MasterLink link = following.status().getFirst();
    assertEquals(LinkState.FAILED, link.state());
    assertTrue(link.problem().contains("the node of store 3 has taken over"), link::problem);
  }
}
