package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.HANG_UP;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.replication.RedisReplication.LinkState;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.transfer.copy.CannedCluster;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.RespLink;
import io.vertikv.transfer.standby.Ancestry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A follower that goes on from offset 100, and whose connection, copies of keys or claim fail. A write to the key "bad" cannot be repeated. */
@Timeout(60)
class DisturbedFollowerTest {
  private static final String ID = "a".repeat(40);
  private static final String OF_ANOTHER_NODE = "1 FOLLOWING 3 u 5 up - - []";
  private static final String BAD = "SET bad v";
  /** The first question of a copy of keys. */
  private static final String COPY = "INFO server";

  @AutoClose
  private final CannedServer master = new CannedServer().on("", "+OK").on("INFO", "-NOPERM no")
      .on("REPLCONF ACK", List.of("PING"));
  private final CannedCluster cluster = new CannedCluster("cccccccc");
  private final BlockingQueue<String> windows = new LinkedBlockingQueue<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private volatile Runnable atWindow = () -> {};
  private Following following;
  /** Not a follower of {@link #following}, so it runs without a heartbeat. */
  private MasterFollower follower;

  @BeforeEach
  void create(@TempDir Path scratch) throws IOException {
    cluster.server.on("RETENTION LIST", FollowGuardTest.LEASES);
    cluster.store(MasterShard.OF_ALL_KEYS, "1 " + ID + " 100 0");
    cluster.answerWindows(this::commit);
    MasterShard shard = new MasterShard(master.listen(), null);
    ReplicationService.Host node = CannedHosts.of(cluster.server, 1, scratch);
    following = new Following(node, List.of(shard), UnaryOperator.identity(), FollowRecord.NONE,
        new OmissionWatch(shard::master, cluster.server, Set.of()), Ancestry.NONE);
    follower = new MasterFollower(node, following, shard, Ancestry.NONE);
  }

  private RespReply commit(WriteCommand replay) {
    String window = IntStream.range(4, replay.words().size()).mapToObj(replay::text).collect(Collectors.joining(" "));
    windows.add(window);
    atWindow.run();
    return window.contains(BAD)
        ? RespReply.array(RespReply.array(RespReply.integer(0), RespReply.bulk("ERR no")))
        : RespReply.EMPTY_ARRAY;
  }

  @AfterEach
  void stop() throws InterruptedException {
    ended.complete(null);
    follower.interrupt();
    follower.join();
    following.pause();
  }

  private static String encoded(String... commands) {
    ByteWriter out = new ByteWriter();
    for (String line : commands) RespLink.encode(WriteCommand.of(0, List.of(line.split(" ", -1))).words(), out);
    return new String(out.toByteArray(), ISO_8859_1);
  }

  /** The commands come in one piece with the reply to PSYNC. */
  private void send(String... commands) {
    master.on("PSYNC", ("+CONTINUE\r\n" + encoded(commands)).strip());
  }

  /** The master ends the first connection after these commands. The function answers the later PSYNCs. */
  private void sendAndHangUp(Function<String, Object> again, String... commands) {
    send(commands);
    master.answering("REPLCONF ACK", _ -> {
      master.answering("PSYNC", again);
      return HANG_UP;
    });
  }

  @Test
  void aFollowerThatIsStoppedWhileItCopiesKeysReportsNoProblem() throws InterruptedException {
    send(BAD);
    master.answering(COPY, _ -> {
      follower.interrupt();
      return "-LOADING wait";
    });
    follower.start();
    follower.join();
    assertEquals("", follower.status().problem());
    assertEquals(1, master.heard(COPY).size());
  }

  @Test
  void aConnectionThatHasJustEndedLeavesTheLastWritesInDoubt() throws Exception {
    sendAndHangUp(_ -> "-NOMASTERLINK wait");
    CompletableFuture<MasterFollower.Goal> goal = new CompletableFuture<>();
    // The follower closes its links before it shows that it is not connected.
    cluster.server.whenClosed(() -> {
      if (follower.status().state() == LinkState.CONNECTED) goal.complete(follower.catchUp());
    });
    follower.start();
    assertEquals(new MasterFollower.Goal(100, false), goal.get());
  }

  @Test
  void aSwitchIsNotReportedAsDoneIfAnotherNodeHasJustTakenOver() throws Exception {
    send("SET k v");
    following.start();
    windows.take();
    Thread order = Thread.currentThread();
    // Only the order reads the new record. The heartbeat is refused.
    cluster.server.answering("REPLAY " + FollowRecord.NAME,
        _ -> Thread.currentThread().equals(order) ? OF_ANOTHER_NODE : "-TRYAGAIN later");
    assertEquals("another node has taken over", following.finish());
    assertEquals(List.of(), cluster.server.heard("RETENTION DROP"));
  }

  @Test
  void aStopIsRecordedAfterAShortOutageOfTheCluster() throws Exception {
    following.claim(cluster.server.link());
    String record = cluster.checkpoint(FollowRecord.NAME);
    cluster.server.answering("REPLAY " + FollowRecord.NAME, line -> {
      if (cluster.server.runtime().nanoTime() < Duration.ofMillis(2_900).toNanos()) return "-TRYAGAIN no leader";
      return line.endsWith(FollowRecord.NAME) ? record : List.of();
    });
    following.stopWithNode();
    assertTrue(cluster.server.heard("REPLAY " + FollowRecord.NAME).getLast().contains(" 0 down "));
  }

  @Test
  @Tag("slow")
  void aTakeoverDuringACopyOfKeysEndsTheFollowerForGood() throws InterruptedException {
    send(BAD);
    atWindow = () -> cluster.store(FollowRecord.NAME, OF_ANOTHER_NODE);
    follower.start();
    follower.join();
    assertEquals(LinkState.FAILED, follower.status().state());
    assertEquals("CHECKPOINT another node has taken over or ended following", follower.status().problem());
  }

  @Test
  @Tag("slow")
  void keysThatWaitForACopyDoNotKeepTheFollowerFromConnectingAgain() throws Exception {
    CompletableFuture<String> asked = new CompletableFuture<>();
    sendAndHangUp(line -> {
      asked.complete(line);
      return "-NOMASTERLINK wait";
    }, BAD);
    master.on(COPY, HANG_UP);
    follower.start();
    assertEquals("PSYNC " + ID + " " + (101 + encoded(BAD).length()), asked.get());
    assertEquals(100, follower.status().offset());
  }

  @Test
  @Tag("slow")
  void keysThatWaitAreTriedAgainAfterASecondThoughTheStreamLeavesNoGap() throws InterruptedException {
    send(BAD, "REPLCONF GETACK *", "SELECT 1", "SET slow v", "SET next v");
    master.on(COPY, "-LOADING wait");
    Semaphore acknowledgements = new Semaphore(0);
    master.answering("REPLCONF ACK", _ -> {
      acknowledgements.release();
      return List.of("PING");
    });
    // The follower acknowledges once a second, so this write takes longer than that.
    cluster.server.answering("SELECT 1", _ -> {
      acknowledgements.drainPermits();
      acknowledgements.acquireUninterruptibly(3);
      return "+OK";
    });
    follower.start();
    for (String window : List.of("0 3 " + BAD, "1 3 SET slow v", "1 3 SET next v"))
      assertEquals(window, windows.take());
    assertTrue(master.heard(COPY).size() >= 2);
  }

  @Test
  @Tag("slow")
  void aSecondFullCopyEndsTheWholeCopyOnlyWhenItBeginsToDelete() throws InterruptedException {
    BlockingQueue<Boolean> whole = new LinkedBlockingQueue<>();
    sendAndHangUp(_ -> {
      whole.add(follower.hasWholeCopy());
      return "+FULLRESYNC " + ID + " 0\r\n$100";
    });
    cluster.server.answering("FUNCTION FLUSH", _ -> {
      whole.add(follower.hasWholeCopy());
      return "+OK";
    });
    follower.start();
    assertTrue(whole.take());
    assertFalse(whole.take());
  }

  @Test
  @Tag("slow")
  void aSwitchStopsWaitingForAFollowerThatIsAbandonedWithinAWrite() throws Exception {
    send("SET k v");
    atWindow = ended::join;
    follower.start();
    windows.take();
    master.answering("INFO", _ -> {
      follower.abandon("another node has taken over");
      return "raft_store:1\nmaster_repl_offset:500\nvertikv_marker:2\nvertikv_sent_markers:" + ID + "=1";
    });
    assertEquals(new MasterFollower.Goal(500, false), follower.catchUp());
  }
}
