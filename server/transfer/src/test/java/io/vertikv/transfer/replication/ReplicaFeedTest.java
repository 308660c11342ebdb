package io.vertikv.transfer.replication;

import static io.vertikv.transfer.copy.CannedServer.NIL;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.RdbDialect;
import io.vertikv.resp.change.CommitCursor;
import io.vertikv.resp.replication.ReplicaConnection;
import io.vertikv.store.loop.Loop;
import io.vertikv.transfer.copy.BareFrontEnds;
import io.vertikv.transfer.copy.CannedCluster;
import io.vertikv.txn.fence.RestoreMark;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What one replica gets from a cluster whose snapshot and changes the test chooses. */
@Timeout(60)
class ReplicaFeedTest {
  private static final long TS = CannedCluster.NOW_TS;
  private static final List<Object> EMPTY_SNAPSHOT = List.of(NIL, List.of());

  private static final class PlayedReplica implements ReplicaConnection.Link {
    private final BlockingQueue<String> chunks = new LinkedBlockingQueue<>();
    private final StringBuilder received = new StringBuilder();
    private volatile boolean closed;

    ReplicaConnection connection() {
      ReplicaConnection connection = new ReplicaConnection(this);
      connection.listensOn(6379);
      return connection;
    }

    /** Returns all that it has got once this text is among it. */
    String await(String text) throws InterruptedException {
      while (received.indexOf(text) < 0) received.append(chunks.take());
      return received.toString();
    }

    @Override
    public Loop loop() { return BareFrontEnds.DIRECT_LOOP; }

    @Override
    public String peerAddress() { return "replica:1"; }

    @Override
    public long sendUnasked(byte[] bytes) {
      if (closed) return -1;
      chunks.add(new String(bytes, ISO_8859_1));
      return 0;
    }

    @Override
    public void closeAfterReplies() { closed = true; }

    @Override
    public void close() { closed = true; }
  }

  private final CannedCluster cluster = new CannedCluster("cccccccc");
  private final ReplicationOffsets offsets = new ReplicationOffsets(1_000);
  private final PlayedReplica replica = new PlayedReplica();
  private final ReplicaConnection connection = replica.connection();
  private ReplicaFeed feed;

  @BeforeEach
  void create(@TempDir Path scratch) {
    cluster.server.on("SNAPSHOT", EMPTY_SNAPSHOT).answering("CHANGES",
        line -> List.of(Long.parseLong(line.split(" ", -1)[1]) + 1, List.of()));
    feed = new ReplicaFeed(CannedHosts.of(cluster.server, 1, scratch), offsets, connection, RdbDialect.REDIS72, "?",
        _ -> {});
  }

  @AfterEach
  void stop() throws InterruptedException {
    feed.stop();
    feed.awaitEnd(Duration.ofMinutes(1));
  }

  private static List<Object> commit(long ts, String... lines) {
    return List.of(ts,
        Stream.of(lines).map(line -> Stream.<Object>concat(Stream.of(0), Stream.of(line.split(" ", -1))).toList())
            .toList());
  }

  @Test
  void droppedTtlsAndDroppedKeysAreBothNamed() throws InterruptedException {
    cluster.server.on("CHANGES " + TS, List.of(TS + 1,
        List.of(commit(TS + 1, "HPEXPIREAT hash 1 FIELDS 1 f", "RAW.SET raw v", "DEL last"))));
    feed.start();
    replica.await("last");
    String problem = feed.status().orElseThrow().problem();
    assertTrue(problem.matches("TTLs of hash fields .*\"hash\".*; Redis has no place for the raw key \"raw\".*"),
        problem);
  }

  @Test
  void aWaitIsNotAnsweredInTheMiddleOfACommit() throws InterruptedException {
    cluster.server.on("CHANGES " + TS, List.of(TS + 1, List.of(commit(TS + 2, "DEL a")), "ab"))
        .on("CHANGES " + (TS + 1), List.of(TS + 2, List.of(commit(TS + 2, "DEL b")), CommitCursor.NONE));
    offsets.mark(true, () -> {}).close();
    feed.start();
    String stream = replica.await("GETACK");
    assertTrue(stream.matches("(?s).*MULTI.*DEL.*DEL.*EXEC.*GETACK.*"), stream);
  }

  @Test
  void ofTwoConnectionsThatComeBackAtOnceOnlyTheFirstGoesOn() throws Exception {
    CompletableFuture<Void> online = new CompletableFuture<>();
    CompletableFuture<Object> changes = new CompletableFuture<>();
    cluster.server.answering("CHANGES " + TS, _ -> {
      online.complete(null);
      return changes.join();
    });
    feed.start();
    online.get();
    String[] start = replica.await("\r\n").lines().findFirst().orElseThrow().split(" ", -1);
    PlayedReplica first = new PlayedReplica();
    List<Boolean> taken = Stream.of(first, new PlayedReplica())
        .map(back -> feed.takesBack(back.connection(), RdbDialect.REDIS72, start[1], Long.parseLong(start[2]) + 1))
        .toList();
    changes.complete(List.of(TS + 1, List.of(commit(TS + 1, "DEL missed"))));
    assertEquals(List.of(true, false), taken);
    assertTrue(first.await("missed").startsWith("+CONTINUE " + start[1]));
  }

  @Test
  void aToolThatAsksForTheFileDuringARestoreGetsTheCodeOfRedis() throws InterruptedException {
    cluster.storeRole(RestoreMark.addedTo(""));
    connection.wantOnlyFile(true);
    feed.start();
    String said = replica.await("LOADING");
    assertTrue(said.contains("\r\n-LOADING "), said);
  }

  @Test
  @Tag("slow")
  void aReplicaGetsEmptyLinesWhileItsFileTakesLong() throws InterruptedException {
    // The feed measures real time. Each page takes some, or the server would record millions of requests.
    cluster.server.answering("SNAPSHOT", _ -> {
      LockSupport.parkNanos(Duration.ofMillis(50).toNanos());
      return List.of("more", List.of());
    });
    feed.start();
    replica.await("\r\n\n");
    cluster.server.on("SNAPSHOT", EMPTY_SNAPSHOT);
    String said = replica.await("$");
    assertTrue(said.matches("(?s)\\+FULLRESYNC \\w+ \\d+\r\n\n+\\$.*"), said);
  }
}
