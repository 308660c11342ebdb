package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.CannedCluster;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.ClusterLink;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.CopyRuntime;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.standby.Ancestry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The node of store 1 stands still while it follows, and wakes after the node of store 2 has ended following or has taken over. */
@Tag("slow")
@Timeout(60)
class StalledFollowerTest {
  private static final String ID = "a".repeat(40);
  private static final String EMPTY_FILE = "REDIS0009\u00ff" + "\0".repeat(8);
  private static final String NOTHING = "nothing";

  @TempDir
  private Path scratch;
  @AutoClose
  private final CannedServer master = new CannedServer().on("", "+OK").on("INFO", "-NOPERM no")
      .on("PSYNC", "+FULLRESYNC " + ID + " 0\r\n$" + EMPTY_FILE.length() + "\r\n" + EMPTY_FILE)
      .on("REPLCONF ACK", List.of("SET", "k", "v"));
  /** The monotonic clock, which only the pauses of the test's thread move far. */
  private final CopyRuntime time = master.runtime();
  private final AtomicLong clusterMillis = new AtomicLong(100_000);
  private final CannedCluster cluster = new CannedCluster("cccccccc");
  private final RespLink.Opener secondNode = node(_ -> {});
  private final ClusterLink link = new ClusterLink(secondNode);
  private final CompletableFuture<Void> stalled = new CompletableFuture<>();
  private final CompletableFuture<Void> woken = new CompletableFuture<>();
  private final CompletableFuture<String> lateWrite = new CompletableFuture<>();
  private Following following;
  private MasterFollower follower;

  /** @param before hears each request before the cluster does */
  private RespLink.Opener node(Consumer<String> before) {
    RespLink.Opener sessions = () -> {
      AtomicLong deadlineNanos = new AtomicLong(Long.MAX_VALUE);
      return new CannedServer(request -> {
        before.accept(String.join(" ", IntStream.range(0, request.words().size()).mapToObj(request::text).toList()));
        return run(request, deadlineNanos);
      }).on("CONFIG GET", List.of("", "100000")).on("RETENTION LIST", FollowGuardTest.LEASES).open();
    };
    return sessions.in(time);
  }

  private synchronized RespReply run(WriteCommand request, AtomicLong deadlineNanos) throws IOException {
    return switch (request.name()) {
      case "BEGIN" -> RespReply.integer(Timestamps.of(clusterMillis.get(), 0));
      case "REPLAY" -> cluster.answer(request);
      case "WRITE-DEADLINE" -> {
        deadlineNanos.set(time.nanoTime() + Duration.ofMillis(Long.parseLong(request.text(1))).toNanos());
        yield RespReply.OK;
      }
      case "FUNCTION", "FLUSHALL" -> time.nanoTime() < deadlineNanos.get()
          ? written(request.name(), RespReply.OK)
          : RespReply.error(ErrorKind.PAST_DEADLINE.text());
      default -> RespReply.OK;
    };
  }

  @BeforeEach
  void noteWindows() {
    cluster.answerWindows(request -> written(request.text(6), RespReply.EMPTY_ARRAY));
  }

  private RespReply written(String command, RespReply reply) {
    if (woken.isDone()) lateWrite.complete(command);
    return reply;
  }

  private ReplicationService.Host host(RespLink.Opener sessions, long store) {
    return CannedHosts.of(sessions, store, scratch);
  }

  private Following order(ReplicationService.Host node, MasterShard shard) throws IOException {
    return new Following(node, List.of(shard), UnaryOperator.identity(), FollowGuard.admit(link, node.store(), false),
        new OmissionWatch(shard::master, secondNode, Set.of()), Ancestry.NONE);
  }

  private MasterShard wholeMaster() throws IOException { return new MasterShard(master.listen(), null); }

  /** A master of a cluster, from whose stream the first node goes on without a full copy. */
  private MasterShard masterOfACluster() throws IOException {
    RedisServer server = master.listen();
    master.on("CLUSTER SLOTS", List.of(List.of(5, 5, List.of("", server.port())))).on("PSYNC", "+CONTINUE");
    BitSet slots = new BitSet();
    slots.set(5);
    MasterShard shard = new MasterShard(server, slots);
    link.call("REPLAY", shard.name(), "", "1 " + ID + " 100 0");
    return shard;
  }

  private ReplicationService.Host stallingHost(String request) {
    return host(node(line -> {
      if (!line.matches(request)) return;
      stalled.complete(null);
      woken.join();
    }), 1);
  }

  /** No heartbeat is started, and the record is old enough for a takeover when this returns. */
  private void stallBefore(String request, MasterShard shard) throws Exception {
    ReplicationService.Host node = stallingHost(request);
    following = order(node, shard);
    follower = new MasterFollower(node, following, shard, Ancestry.NONE);
    follower.start();
    stalled.get();
    clusterMillis.addAndGet(20_000);
  }

  /** Returns the first write that the cluster takes from the first node. */
  private String wake() throws Exception {
    woken.complete(null);
    CopyJob end = new CopyJob(time, "end", () -> {
      try {
        follower.join();
      } catch (InterruptedException _) {
        throw ClusterLink.interrupted();
      }
      lateWrite.complete(NOTHING);
    });
    String first = lateWrite.get();
    follower.interrupt();
    end.await();
    return first;
  }

  @AfterEach
  void stop() throws InterruptedException {
    woken.complete(null);
    follower.interrupt();
    follower.join();
    following.pause();
  }

  @ParameterizedTest
  @ValueSource(strings = {"WRITE-DEADLINE.*", "FUNCTION FLUSH", "FLUSHALL", "REPLAY .* SET k v"})
  void itWritesNothingAfterTheOperatorHasGivenUp(String request) throws Exception {
    stallBefore(request, wholeMaster());
    assertEquals(RespReply.OK, FollowGuard.stopIdle(link, 2, true));
    assertEquals(NOTHING, wake());
  }

  @Test
  void theStreamOfAMasterOfAClusterIsShutOutWithoutAWait() throws Exception {
    stallBefore("REPLAY .* SET k v", masterOfACluster());
    assertEquals(RespReply.OK, FollowGuard.stopIdle(link, 2, true));
    assertEquals(0, time.nanoTime());
    assertEquals(NOTHING, wake());
  }

  @ParameterizedTest
  @ValueSource(strings = {"WRITE-DEADLINE.*", "FLUSHALL"})
  void itFlushesNothingAfterAnotherNodeHasTakenOver(String request) throws Exception {
    MasterShard shard = wholeMaster();
    stallBefore(request, shard);
    order(host(secondNode, 2), shard).claim(link).leave();
    assertEquals(NOTHING, wake());
  }

  @ParameterizedTest
  @ValueSource(strings = {"FLUSHALL", "REPLAY .* SET k v"})
  void itWritesNothingAfterTheSwitchOfAnOrderThatHasReachedNoMaster(String request) throws Exception {
    MasterShard shard = wholeMaster();
    stallBefore(request, shard);
    assertTrue(order(host(secondNode, 2), shard).finish().startsWith("nothing was copied"));
    assertEquals(NOTHING, wake());
  }

  @Test
  void aSuccessorGoesOnFromACheckpointThatMovesWhileItTakesOver() throws Exception {
    MasterShard shard = masterOfACluster();
    stallBefore("REPLAY " + FollowRecord.NAME + " .+", shard);
    link.call("REPLAY", shard.name(), "1 " + ID + " 100 0", "1 " + ID + " 200 0");
    assertEquals("SET", wake());
  }

  @Test
  void aNodeThatStopsLeavesTheWaitForItsFlushToTheNextFollower() throws Exception {
    MasterShard shard = wholeMaster();
    ReplicationService.Host node = stallingHost("FLUSHALL");
    following = order(node, shard);
    follower = new MasterFollower(node, following, shard, Ancestry.NONE);
    following.start();
    stalled.get();

    following.stopWithNode();

    assertEquals(0, time.nanoTime());
    order(host(secondNode, 2), shard).claim(link).leave();
    assertEquals(Duration.ofMillis(11_250), Duration.ofNanos(time.nanoTime()));
  }

  @Test
  void aFullCopyThatHasEndedCostsNoWait() throws Exception {
    stallBefore("REPLAY .* SET k v", wholeMaster());
    assertEquals(RespReply.OK, FollowGuard.stopIdle(link, 2, true));
    assertEquals(0, time.nanoTime());
  }

  @Test
  void theWaitIsThatOfTheLongestDeadline() throws Exception {
    MasterShard shard = masterOfACluster();
    stallBefore("REPLAY .* SET k v", shard);
    try (FollowLoad load = following.beginLoad(shard)) {
      for (long waitMillis : List.of(11_250L, 45_000L, 11_250L)) load.confirm(waitMillis);
      assertEquals(RespReply.OK, FollowGuard.stopIdle(link, 2, true));
      assertEquals(Duration.ofSeconds(45), Duration.ofNanos(time.nanoTime()));
      assertFails("ended following", () -> load.confirm(11_250));
    }
  }

  @Test
  void aStopThatIsRepeatedWaitsForWhatTheFirstOneHasNot() throws Exception {
    stallBefore("FLUSHALL", wholeMaster());
    FollowRecord record = FollowRecord.read(link);
    assertTrue(record.replaceBy(record.switched(""), link));
    assertEquals(RespReply.OK, FollowGuard.stopIdle(link, 2, false));
    long waitedNanos = time.nanoTime();
    assertEquals(RespReply.OK, FollowGuard.stopIdle(link, 2, false));
    assertEquals(waitedNanos, time.nanoTime());
    assertEquals(NOTHING, wake());
  }
}
