package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.LocalServer.assertHas;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.CopyJob;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A node between masters and replicas that the test plays: they refuse, come back late, or ask for little. */
@Timeout(120)
@Tag("slow")
class UnusualReplicationPeersTest {
  private static final String ID = "a".repeat(40);
  private static final String EMPTY_FILE = "REDIS0009\u00ff" + "\0".repeat(8);
  private static final String FULL_COPY = "+FULLRESYNC " + ID + " 0\r\n$" + EMPTY_FILE.length() + "\r\n" + EMPTY_FILE;

  @AutoClose
  private final RunningNode running = RunningNode.start(Shape.BARE, Map.of());
  private final LocalServer node = new LocalServer(running);

  /** A Redis with no keys, whose replies the test chooses by the name of the command. */
  private static final class PlayedMaster implements Closeable {
    final Map<String, String> replies = new ConcurrentHashMap<>(
        Map.of("PSYNC", FULL_COPY, "INFO", bulk("master_replid:" + ID)));
    final BlockingQueue<RespLink> replicas = new LinkedBlockingQueue<>();
    final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());

    PlayedMaster() throws IOException { untilClosed(this::accept); }

    LocalServer address() { return new LocalServer(listener.getLocalPort()); }

    private void accept() throws IOException {
      while (!listener.isClosed()) {
        Socket socket = listener.accept();
        untilClosed(() -> serve(socket));
      }
    }

    private void serve(Socket socket) throws IOException {
      try (RespLink link = new RespLink(socket.getInputStream(), socket.getOutputStream(), socket)) {
        while (link.in().source().peek() >= 0) {
          WriteCommand command = new WriteCommand(0, link.in().command());
          if (command.name().equals("REPLCONF") && command.text(1).equals("ACK")) continue;
          socket.getOutputStream().write(replies.getOrDefault(command.name(), "+OK\r\n").getBytes(ISO_8859_1));
          if (command.name().equals("PSYNC")) replicas.add(link);
        }
      }
    }

    private static void untilClosed(CopyJob.Body work) {
      Thread.ofPlatform().daemon().start(() -> {
        try {
          work.run();
        } catch (IOException _) {
          // The socket is closed, which the node sees for itself.
        }
      });
    }

    @Override
    public void close() throws IOException { listener.close(); }
  }

  private static String bulk(String text) { return "$" + text.length() + "\r\n" + text + "\r\n"; }

  private static String readFile(RespLink replica) throws IOException {
    replica.in().skipEmptyLines();
    return new String(replica.in().source().next(Integer.parseInt(replica.in().line().substring(1))), ISO_8859_1);
  }

  @Test
  void aKeyThatTheMasterCannotGiveYetIsCopiedLaterOrNamedAtTheSwitch() throws Exception {
    try (PlayedMaster master = new PlayedMaster()) {
      master.replies.putAll(Map.of("COMMAND", "*1\r\n" + bulk("k"), "MULTI", "-LOADING wait\r\n"));
      node.follow(master.address());
      RespLink stream = master.replicas.take();
      stream.tell("OTHER.SET", "k", "v");
      node.awaitInfo("replication", "1 keys wait for a copy: LOADING wait");
      master.replies.put("EXEC", "*3\r\n"
          + bulk("master_replid:" + ID + "\r\nmaster_repl_offset:1") + ":-1\r\n" + bulk("\0\1v" + "\0".repeat(10)));
      master.replies.put("MULTI", "+OK\r\n");
      node.awaitInfo("replication", "vertikv_master_problem:\r\n");
      assertEquals("v", node.text("GET", "k"));

      master.replies.put("MULTI", "-LOADING wait\r\n");
      stream.tell("OTHER.SET", "k", "w");
      node.awaitInfo("replication", "1 keys wait for a copy");
      stream.tell("SET", "later", "v");
      MoveTrial.await(() -> node.number("EXISTS", "later") == 1);
      assertHas(node.refusal("REPLICAOF", "NO", "ONE"), "INCOMPLETE", "bytes of the writes of",
          "1 keys were not copied: \"k\" of database 0");
    }
  }

  @Test
  void aMasterThatNeverAcceptsTheNodeLeavesItsDataAlone() throws IOException {
    node.call("SET", "k", "v");
    try (PlayedMaster master = new PlayedMaster()) {
      master.replies.put("PSYNC", "-NOMASTERLINK wait\r\n");
      node.call("REPLICAOF", LocalServer.HOST, master.address().port());
      MoveTrial.await(() -> master.replicas.size() > 2);
      assertHas(node.text("REPLICAOF", LocalServer.HOST, master.address().port()), "Already connected");
      assertHas(node.refusal("REPLICAOF", "NO", "ONE"), "nothing was copied from", "NOMASTERLINK wait");
    }
    assertEquals("v", node.text("GET", "k"));
  }

  @Test
  void aReplicaThatComesBackWithAnOffsetThatIsNotKeptGetsAllDataUnderANewId() throws IOException {
    try (RespLink first = node.open(); RespLink second = node.open()) {
      for (RespLink replica : List.of(first, second)) replica.call("REPLCONF", "listening-port", 1);
      String id = ReplyParts.text(first.call("PSYNC", "?", -1)).split(" ", -1)[1];
      readFile(first);
      node.awaitInfo("replication", "state=online");
      node.call("SET", "written-meanwhile", "v");
      String answer = ReplyParts.text(second.call("PSYNC", id, Long.MAX_VALUE / 2));
      assertTrue(answer.startsWith("FULLRESYNC ") && !answer.contains(id), answer);
      assertHas(readFile(second), "written-meanwhile");
      assertHas(node.text("INFO", "replication"), "connected_slaves:1");
    }
  }

  @Test
  void aToolThatWantsOnlyTheFileGetsNoChanges() throws IOException {
    node.call("SET", "saved", "v");
    try (RespLink tool = node.open()) {
      tool.call("REPLCONF", "rdb-only", 1);
      tool.tell("SYNC");
      assertHas(readFile(tool), "saved");
      assertEquals(-1, tool.in().source().peek());
    }
  }

  @Test
  void rawKeysThatARedisCannotHoldAreNamedInItsLineOfInfo() throws IOException {
    try (RespLink replica = node.open()) {
      replica.call("REPLCONF", "listening-port", 1);
      replica.call("PSYNC", "?", -1);
      readFile(replica);
      node.run("RAW.SET a v", "RAW.SET b v");
      node.awaitInfo("replication", "raw key");
    }
  }

  @Test
  void aReplicaThatIsAwayMakesRoomForANewOne() throws IOException {
    List<RespLink> replicas = new ArrayList<>();
    try {
      for (int i = 0; i < 8; i++) {
        replicas.add(node.open());
        replicas.getLast().call("REPLCONF", "listening-port", i + 1);
        replicas.getLast().call("PSYNC", "?", -1);
        readFile(replicas.getLast());
      }
      assertHas(node.refusal("PSYNC", "?", -1), "replicas");
      replicas.getFirst().close();
      node.awaitInfo("replication", "connected_slaves:7");
      assertHas(node.text("PSYNC", "?", -1), "FULLRESYNC");
    } finally {
      for (RespLink replica : replicas) replica.close();
    }
  }

  @Test
  void noFeedWaitsForAToolThatHasLeft() throws IOException {
    for (String request : List.of("SYNC", "PSYNC ? -1")) {
      try (RespLink tool = node.open()) {
        tool.tell(List.of(request.split(" ", -1)));
        node.awaitInfo("replication", "state=online");
        assertEquals(1, ReplyParts.items(node.call("RETENTION", "LIST")).size());
      }
      MoveTrial.await(() -> ReplyParts.items(node.call("RETENTION", "LIST")).isEmpty());
    }
  }
}
