package io.vertikv.proof.copy;

import static io.vertikv.proof.copy.LocalServer.assertHas;
import static io.vertikv.proof.copy.PlayedMaster.FULL_COPY;
import static io.vertikv.proof.copy.PlayedMaster.ID;
import static io.vertikv.proof.copy.PlayedMaster.bulk;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.vertikv.proof.clients.RunningNode;
import io.vertikv.proof.run.Shape;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.store.loop.Loggers;
import io.vertikv.transfer.copy.LeaseKeeper;
import io.vertikv.transfer.copy.ReplyParts;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A node between masters and replicas that the test plays: they refuse, come back late, or ask for little. */
@Timeout(120)
@Tag("slow")
class UnusualReplicationPeersTest {
  @AutoClose
  private final RunningNode running = RunningNode.start(Shape.BARE, Map.of());
  private final LocalServer node = new LocalServer(running);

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

  @Test
  void aNewOrderGoesOnFromTheCheckpointOnlyWithItsLeaseAndWithoutStaleKeys() throws Exception {
    try (PlayedMaster one = new PlayedMaster(); PlayedMaster other = new PlayedMaster()) {
      node.follow(one.address());
      assertEquals("?", one.offeredIds.take());

      other.replies.putAll(Map.of("COMMAND", "*1\r\n" + bulk("k"), "MULTI", "-LOADING wait\r\n"));
      node.follow(other.address());
      assertEquals(ID, other.offeredIds.take());

      other.replicas.take().tell("OTHER.SET", "k", "v");
      node.awaitInfo("replication", "1 keys wait for a copy");
      node.follow(one.address());
      assertEquals("?", one.offeredIds.take());

      node.call("RETENTION", "DROP", LeaseKeeper.FOLLOWING);
      node.follow(other.address(), "FORCE");
      assertEquals("?", other.offeredIds.take());
    }
  }

  @Test
  void aConnectionThatBreaksWithinALargeBlockIsFollowedByAFullCopy() throws Exception {
    try (PlayedMaster master = new PlayedMaster()) {
      node.follow(master.address());
      master.offeredIds.clear();
      try (RespLink stream = master.replicas.take()) {
        stream.tell("MULTI");
        for (int i = 0; i < 32; i++) stream.tell("SET", i, new byte[1 << 20]);
        MoveTrial.await(() -> node.number("EXISTS", 31) == 1);
      }
      assertEquals("?", master.offeredIds.take());
    }
  }

  @Test
  void aMasterWhoseStreamComesFromThisNodeIsGivenUpUntilTheOrderIsRepeated() throws Exception {
    node.call("SET", "k", "v");
    String ownId = node.text("PSYNC", "?", -1).split(" ", -1)[1];
    try (PlayedMaster master = new PlayedMaster()) {
      master.replies.put("PSYNC", FULL_COPY.replace(ID, ownId));
      for (int order = 0; order < 2; order++) {
        assertEquals("OK", node.text("REPLICAOF", LocalServer.HOST, master.address().port()));
        node.awaitInfo("replication", "vertikv_master_problem:LOOP");
      }
      assertHas(node.refusal("REPLICAOF", "NO", "ONE"), "INCOMPLETE", "LOOP");
    }
    assertEquals("v", node.text("GET", "k"));
  }

  @Test
  void anOrderIsTakenForAMasterThatIsCopyingButNotForOneThatRefuses() throws IOException {
    try (PlayedMaster master = new PlayedMaster()) {
      String admin = LocalServer.HOST + ":" + running.adminPort();
      master.replies.put("PING", "-NOAUTH first\r\n");
      assertHas(LocalServer.ctlFollow(admin, master.address().address()), "NOAUTH first");
      assertHas(node.text("INFO", "replication"), "role:master");
      master.replies.put("PING", "-" + ErrorKind.INCOMPLETE_COPY.text("a copy") + "\r\n");
      assertTrue(LocalServer.ctlFollow(admin, master.address().address()).startsWith("0 "));
      master.replies.remove("PING");
      node.awaitInfo("replication", "master_link_status:up");
    }
  }

  private static String slots(int from, int to, PlayedMaster master) {
    return "*3\r\n:" + from + "\r\n:" + to + "\r\n*2\r\n" + bulk(LocalServer.HOST) + ":" + master.address().port()
        + "\r\n";
  }

  @Test
  void aClusterIsServedWhenAllItsMastersAreCopiedAndOnlyTheFirstChangesFunctions() throws Exception {
    try (PlayedMaster first = new PlayedMaster(); PlayedMaster second = new PlayedMaster()) {
      for (PlayedMaster master : List.of(first, second))
        master.replies.put("CLUSTER", "*2\r\n" + slots(0, 99, first) + slots(100, 16_383, second));
      second.replies.put("PING", "-ERR not yet\r\n");
      String admin = LocalServer.HOST + ":" + running.adminPort();
      LocalServer.ctlFollow(admin, "--cluster", first.address().address());
      first.replicas.take().tell("FUNCTION", "LOAD", "#!lua name=l\nredis.register_function('f', function() end)");
      MoveTrial.await(() -> LocalServer.ctlFollow(admin).contains("connected"));
      assertHas(node.refusal("GET", "k"), "LOADING");

      second.replies.remove("PING");
      RespLink stream = second.replicas.take();
      node.awaitInfo("persistence", "\nloading:0");
      MoveTrial.await(() -> !ReplyParts.items(node.call("FUNCTION", "LIST")).isEmpty());
      stream.tell("FUNCTION", "FLUSH");
      stream.tell("SET", "k", "v");
      MoveTrial.await(() -> node.number("EXISTS", "k") == 1);
      assertEquals(1, ReplyParts.items(node.call("FUNCTION", "LIST")).size());
    }
  }

  @Test
  void aReplicaWithoutAPortIsWaitedForOnceItHasAcknowledged() throws IOException {
    String[] start;
    try (RespLink replica = node.open()) {
      start = ReplyParts.text(replica.call("PSYNC", "?", -1)).split(" ", -1);
      readFile(replica);
      replica.tell("REPLCONF", "ACK", start[2]);
      node.awaitInfo("replication", "offset=" + start[2]);
    }
    node.awaitInfo("replication", "connected_slaves:0");
    assertEquals("CONTINUE " + start[1], node.text("PSYNC", start[1], Long.parseLong(start[2]) + 1));
  }

  @ParameterizedTest
  @CsvSource({"'raw-keys,sql,users', '0 ', 1", "'raw-keys,sql,tikv-keys', '1 ', 0"})
  void uncheckedKeysOfTikvOnlyCauseAWarningAtTheSwitchUnlessTheirLossIsAccepted(String accepted, String exit,
      int warnings) throws IOException {
    Logger watch = (Logger) Loggers.factory().getLogger("io.vertikv.transfer.replication.OmissionWatch");
    ListAppender<ILoggingEvent> said = new ListAppender<>();
    said.start();
    watch.addAppender(said);
    try (PlayedMaster master = new PlayedMaster()) {
      String admin = LocalServer.HOST + ":" + running.adminPort();
      master.replies.putAll(
          Map.of("INFO", bulk("raft_store:1"), "ACL", "*0\r\n", "TIKV.SCAN", "-ERR unknown command\r\n"));
      assertHas(LocalServer.ctlFollow(admin, master.address().address(), "--leave-out", accepted, "--wait"), "0 ");
      master.replies.keySet().removeAll(List.of("ACL", "TIKV.SCAN"));
      String stop = LocalServer.ctlFollow(admin, "--stop");
      assertTrue(stop.startsWith(exit), stop);
      // Other tests log meanwhile, and the appender adds under its own lock.
      String warning = "master " + master.address().address() + ": its tikv-keys could not be checked";
      synchronized (said) {
        assertEquals(warnings,
            said.list.stream().filter(line -> line.getFormattedMessage().startsWith(warning)).count());
      }
    } finally {
      watch.detachAppender(said);
    }
  }
}
