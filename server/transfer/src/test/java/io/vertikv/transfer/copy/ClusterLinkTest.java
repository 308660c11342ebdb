package io.vertikv.transfer.copy;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.keyspace.OrderedKeySpace;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.RegionTask;
import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which refusals a link and its users wait out, pass over or pass on. */
class ClusterLinkTest {
  private final CannedServer node = new CannedServer();
  private final ClusterLink link = node.link();

  @Test
  void aPipelineIsSentAgainFromItsFirstPassingError() throws IOException {
    node.on("A", "-ERR stays").on("B", "-TRYAGAIN later", 2).on("C", 3);
    assertEquals(List.of(RespReply.error("ERR stays"), RespReply.integer(2), RespReply.integer(3)),
        link.pipeline(Stream.of("A", "B", "C").map(name -> WriteCommand.of(0, name)).toList()));
    assertEquals(List.of("A", "B", "C", "B", "C"), node.heard(""));
  }

  private ClusterLink linkUnder(WriterToken token) { return new ClusterLink(node.under(token)); }

  private WriterToken risingToken() {
    AtomicLong tokens = new AtomicLong(1);
    node.on("STANDBY WRITER", "+OK");
    return new WriterToken(node.runtime(), tokens.get(), tokens::incrementAndGet);
  }

  @Test
  void onlyAnUnknownOutcomeSpendsTheToken() throws IOException {
    node.on("A", "-TRYAGAIN later", "-UNKNOWN perhaps", CannedServer.HANG_UP, 1);
    linkUnder(risingToken()).call("A");
    assertEquals(List.of("STANDBY WRITER 1", "A", "A", "STANDBY WRITER 2", "A", "STANDBY WRITER 3", "A"),
        node.heard(""));
  }

  @Test
  void anUnknownOutcomeCountsBehindAnotherPassingError() throws IOException {
    node.on("A", "-BUSY now", 1).on("B", "-UNKNOWN perhaps", 2);
    linkUnder(risingToken()).pipeline(List.of(WriteCommand.of(0, "A"), WriteCommand.of(0, "B")));
    assertEquals(List.of("STANDBY WRITER 1", "A", "B", "STANDBY WRITER 2", "A", "B"), node.heard(""));
  }

  @Test
  void theFenceIsPassedOverOnlyIfAnotherLinkHasSpentTheToken() throws IOException {
    WriterToken token = risingToken();
    node.answering("A", _ -> {
      token.spend(1);
      return "-READONLY fenced";
    });
    assertFails("READONLY", () -> linkUnder(token).call("A"));
    assertEquals(List.of("STANDBY WRITER 1", "A", "STANDBY WRITER 2", "A"), node.heard(""));
  }

  @Test
  void nothingIsSentOnceTheTokenCannotBeRenewed() {
    node.on("STANDBY WRITER", "+OK").on("A", "-UNKNOWN perhaps", 1);
    WriterToken token = WriterToken.ofJob(node.runtime(), 1);
    for (int i = 0; i < 2; i++) assertFails("was not shut out", () -> linkUnder(token).call("A"));
    assertEquals(List.of("STANDBY WRITER 1", "A"), node.heard(""));
  }

  @Test
  void aLockIsWaitedForLongerButNotForEver() {
    node.on("A", "-LOCKTIMEOUT held");
    assertFails("LOCKTIMEOUT", () -> new ClusterLink(node, Duration.ofSeconds(2)).call("A"));
    long seconds = Duration.ofNanos(node.runtime().nanoTime()).toSeconds();
    assertTrue(seconds >= 60 && seconds <= 64, seconds + " s");
  }

  @Test
  void aReplyOfAnotherFormIsNotAskedForAgain() {
    node.on("", "+OK");
    assertThrows(ProtocolException.class, link::now);
    assertEquals(1, node.heard("BEGIN").size());
    assertThrows(ProtocolException.class, () -> ReplyParts.items(RespReply.OK));
    assertThrows(ProtocolException.class, () -> ReplyParts.bytes(RespReply.NIL));
  }

  @Test
  void onlyAMovedCheckpointMeansThatAnotherClientWasFirst() throws IOException {
    node.on("REPLAY", "-CHECKPOINT moved", "-NOPERM no");
    assertFalse(link.moveCheckpoint("name", "a", "b"));
    assertFails("NOPERM", () -> link.moveCheckpoint("name", "a", "b"));
  }

  @Test
  void estimatedNumbersOfKeysAreCountedInABlock() throws IOException {
    node.on("MULTI", "+OK").on("INFO", "vertikv_keyspace_estimated:1", "+QUEUED").on("EXEC", List.of("db0:keys=3"));
    assertEquals("db0:keys=3", link.keyspace());
  }

  @Test
  void aConnectionDoesWithoutAllowOomOnlyIfTheNodeOrTheUserLacksIt() throws IOException {
    node.on("ALLOW-OOM", "-ERR unknown command", "-" + ErrorKind.UNKNOWN_TO_SOME.text(), "-NOPERM no", "-BUSY now")
        .on("PING", 1);
    for (int i = 0; i < 3; i++) assertEquals(RespReply.integer(1), node.allowingOom().open().call("PING"));
    assertFails("BUSY", () -> node.allowingOom().open());
  }

  @Test
  void indexesThatMayNotBeReadDifferFromNone() throws IOException {
    node.on(CatalogCommands.READ, "-NOPERM no", "-ERR unknown command", "-ERR other");
    assertEquals(Optional.empty(), ClusterIndexes.read(link));
    assertEquals(Optional.of(Map.of()), ClusterIndexes.read(link));
    assertFails("ERR other", () -> ClusterIndexes.read(link));
  }

  @Test
  void aLeaseThatARegionLacksIsLostAlsoForAUserWhoMayNotRenewIt() throws IOException {
    node.on("RETENTION RENEW", "-ERR other", "-NOPERM no")
        .on("RETENTION LIST", List.of(List.of("name", "l", RegionTask.ListLeases.MISSING, 1)));
    try (LeaseKeeper lease = LeaseKeeper.keep(node, "l", 1)) {
      assertFails("ERR other", () -> lease.confirm(link));
      assertFails("has lapsed", () -> lease.confirm(link));
    }
  }

  @Test
  void aConnectionThatBreaksAtItsFirstCommandIsClosedAndNotHandedOut() {
    AtomicLong closed = new AtomicLong();
    node.on("ALLOW-OOM", CannedServer.HANG_UP).whenClosed(closed::incrementAndGet);
    assertThrows(EOFException.class, node.allowingOom()::open);
    assertEquals(1, closed.get());
  }

  @Test
  void anOptionalKeySpaceIsEmptyOnlyIfTheClusterIsTooOldForIt() throws IOException {
    OrderedKeySpace optional = new OrderedKeySpace(KeySpaces.RAW.units(), "NEW", List.of()) {
      @Override
      public boolean isOptional() { return true; }

      @Override
      public WriteCommand commandFor(byte[] row, byte[] value) { return null; }
    };
    node.on("NEW.SCAN", "-ERR unknown command", "-NOPERM no");
    assertFalse(link.hasRows(optional));
    assertFails("NOPERM", () -> link.hasRows(optional));
  }

  @Test
  void aWriteThatTheFenceRefusesIsSentAgainIfAnotherLinkHasRenewedTheToken() throws IOException {
    WriterToken token = risingToken();
    CannedServer restored = new CannedServer(_ -> {
      if (token.current() == 2) return RespReply.OK;
      token.spend(1);
      assertEquals(2, token.current());
      return RespReply.error(ErrorKind.INCOMPLETE_COPY.text("a restore"));
    }).on("STANDBY WRITER", "+OK");
    new ClusterLink(restored.under(token)).call("A");
    assertEquals(List.of("STANDBY WRITER 1", "A", "STANDBY WRITER 2", "A"), restored.heard(""));
  }

  @Test
  @Timeout(60)
  void aLinkWaitsForTheRenewalThatAnotherThreadHasBegun() throws Exception {
    CopyRuntime runtime = node.runtime();
    AtomicLong tokens = new AtomicLong(1);
    CompletableFuture<Void> begun = new CompletableFuture<>();
    WriterToken token = new WriterToken(runtime, 1, () -> {
      // The clock moves when the test's thread pauses.
      if (begun.complete(null)) while (runtime.nanoTime() == 0) Thread.onSpinWait();
      return tokens.incrementAndGet();
    });
    token.spend(1);
    CopyJob other = new CopyJob(runtime, "other link", token::current);
    begun.get();
    assertEquals(2, token.current());
    other.await();
    assertEquals(2, tokens.get());
  }
}
