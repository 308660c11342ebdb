package io.vertikv.transfer.copy;

import static io.vertikv.transfer.copy.CannedServer.HANG_UP;
import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The sender's side of WRITE-DEADLINE, in virtual time. */
class WriteDeadlineTest {
  private static final String UNKNOWN = "-UNKNOWN perhaps";
  private static final RespReply MISSED = RespReply.error(ErrorKind.PAST_DEADLINE.text());

  private long writeMillis;
  private final CannedServer node = new CannedServer(_ -> write()).on("WRITE-DEADLINE", "+OK");
  private final ClusterLink link = ClusterLink.forLoad(node);

  /** Takes {@link #writeMillis}, and is refused if the request before it has set a shorter deadline. */
  private RespReply write() throws IOException {
    List<String> heard = node.heard("");
    String before = heard.get(heard.size() - 2);
    node.runtime().pause(writeMillis);
    return before.startsWith("WRITE-DEADLINE") && Long.parseLong(before.split(" ", -1)[1]) < writeMillis
        ? MISSED
        : RespReply.OK;
  }

  private long millis() { return Duration.ofNanos(node.runtime().nanoTime()).toMillis(); }

  private List<String> deadlines() {
    return node.heard("WRITE-DEADLINE").stream().map(line -> line.split(" ", -1)[1]).toList();
  }

  @Test
  void aDeadlineIsRenewedOnlyAfterASecond() throws IOException {
    link.call("SET");
    link.call("SET");
    node.runtime().pause(1_000);
    link.call("SET");
    assertEquals(List.of("WRITE-DEADLINE 10000", "SET", "SET", "WRITE-DEADLINE 10000", "SET"), node.heard(""));
  }

  @Test
  void aTryOfUnknownOutcomeEndsOnlyAfterItsDeadline() throws IOException {
    node.on("SET", UNKNOWN, HANG_UP);
    List<WriteCommand> set = List.of(WriteCommand.of(0, "SET"));
    link.once(set);
    assertEquals(11_250, millis());
    assertFails("", () -> link.once(set));
    assertEquals(22_500, millis());
    assertFalse(link.mayRunLate());
  }

  @Test
  void aRefusalNeedsNoWait() throws IOException {
    node.on("SET", "-TRYAGAIN later", "+OK");
    link.call("SET");
    assertTrue(millis() < 1_000);
  }

  @Test
  void anOlderClusterIsAskedAgainAndItsTriesMayRunLate() throws IOException {
    node.on("WRITE-DEADLINE", "-" + ErrorKind.UNKNOWN_TO_SOME.text(), "+OK").on("SET", UNKNOWN, "+OK");
    link.call("SET");
    assertTrue(millis() < 1_000);
    assertTrue(link.mayRunLate());
    node.runtime().pause(1_000);
    link.call("SET");
    assertEquals(2, deadlines().size());
  }

  @Test
  void aConnectionIsReplacedIfItsDeadlineCannotBeRenewed() throws IOException {
    node.on("WRITE-DEADLINE", "+OK", "-NOPERM no");
    for (int i = 0; i < 3; i++) {
      link.call("SET");
      node.runtime().pause(1_000);
    }
    // The new connection asks once.
    assertEquals(3, deadlines().size());
  }

  @Test
  void slowTriesGetALongerDeadlineForAWhile() throws IOException {
    writeMillis = 15_000;
    link.call("SET");
    link.call("SET");
    node.runtime().pause(300_000);
    writeMillis = 0;
    link.call("SET");
    assertEquals(List.of("10000", "20000", "20000", "10000"), deadlines());
  }

  @Test
  void aFlushThatEndsHalfDoneGetsALongerDeadline() throws IOException {
    node.answering("FLUSHALL", _ -> deadlines().contains("20000")
        ? "+OK"
        : "-UNKNOWN It was done in some regions before it failed: " + ErrorKind.PAST_DEADLINE.text());
    link.call("FLUSHALL");
    assertEquals(List.of("10000", "10000", "20000"), deadlines());
  }

  @Test
  void aTryThatOutlastsEveryDeadlineFailsWithTheCause() {
    writeMillis = 130_000;
    assertFails("keep missing their deadline of 60 s", () -> link.call("SET"));
    assertEquals(List.of("10000", "20000", "40000", "60000"), deadlines());
    assertEquals(4, node.heard("SET").size());
  }

  @Test
  void aLinkWhoseClockNoLeaderKnowsForAWhileKeepsADeadline() throws IOException {
    node.answering("SET", _ -> millis() < 100_000 ? MISSED : "+OK");
    link.call("SET");
    assertEquals(List.of("10000", "20000", "40000", "60000"), deadlines().stream().distinct().toList());
    node.on("SET", UNKNOWN, "+OK");
    link.call("SET");
    assertFalse(link.mayRunLate());
  }

  @Test
  void aLinkWhoseClockNoLeaderKnowsFailsAfterTwoMinutes() {
    node.on("SET", MISSED);
    assertThrows(WriteDeadline.Unmet.class, () -> link.call("SET"));
    assertEquals(2, Duration.ofMillis(millis()).toMinutes());
  }

  @Test
  void nothingIsWrittenUnderADeadlineThatThePermitHasNotConfirmed() throws IOException {
    node.on("PERMIT", "-TRYAGAIN later", "+OK", "-CHECKPOINT withdrawn").on("SET", "+OK").on(LoadLimits.ALLOW, "+OK");
    ClusterLink permitted = ClusterLink.forLoad(
        LoadLimits.lifted(node.needing(waitMillis -> node.open().call("PERMIT", waitMillis))));
    permitted.call("SET");
    node.runtime().pause(1_000);
    assertFails("withdrawn", () -> permitted.call("SET"));
    assertEquals(List.of(LoadLimits.ALLOW, "WRITE-DEADLINE 10000", "PERMIT 11250", "WRITE-DEADLINE 10000",
        "PERMIT 11250", "SET", "WRITE-DEADLINE 10000", "PERMIT 11250"), node.heard(""));
  }

  @Test
  void aLinkWithoutADeadlineStillAsksItsPermit() {
    node.on("WRITE-DEADLINE", "-ERR unknown command").on("PERMIT", "-CHECKPOINT withdrawn");
    ClusterLink permitted = ClusterLink.forLoad(node.needing(waitMillis -> node.open().call("PERMIT", waitMillis)));
    assertFails("withdrawn", () -> permitted.call("SET"));
    assertEquals(List.of("WRITE-DEADLINE 10000", "PERMIT 0"), node.heard(""));
  }

  @Test
  void anInterruptedTryEndsOnlyAfterItsDeadline() {
    node.answering("SET", _ -> {
      Thread.currentThread().interrupt();
      return HANG_UP;
    });
    assertFails("stopped", () -> link.call("SET"));
    assertTrue(Thread.interrupted());
    assertEquals(11_250, millis());
  }

  @Test
  void anInterruptedThreadBeginsNoTry() {
    Thread.currentThread().interrupt();
    try {
      assertFails("stopped", () -> link.call("SET"));
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals(List.of(), node.heard("SET"));
    assertEquals(0, millis());
  }

  @Test
  void aDeadlineThatIsRefusedForTheMomentIsAskedForAgainBeforeTheWrite() throws IOException {
    node.on("WRITE-DEADLINE", "-BUSY now", "+OK");
    link.call("SET");
    assertEquals(List.of("WRITE-DEADLINE 10000", "WRITE-DEADLINE 10000", "SET"), node.heard(""));
  }

  @Test
  void aMissWithinABlockLengthensTheDeadline() throws IOException {
    node.on("EXEC", List.of(RespReply.OK), List.of(RespReply.OK), List.of(RespReply.OK, MISSED));
    for (int i = 0; i < 5; i++) {
      link.once(List.of(WriteCommand.of(0, "EXEC")));
      node.runtime().pause(6_000);
    }
    assertEquals(List.of("10000", "10000", "10000", "10000", "20000"), deadlines());
  }

  @Test
  void aTryThatHasOutlastedItsDeadlineNeedsNoFurtherWait() {
    ClusterLink slow = ClusterLink.forLoad(new CannedServer(_ -> {
      node.runtime().pause(20_000);
      throw new EOFException("broken");
    }).on("WRITE-DEADLINE", "+OK").in(node.runtime()));
    assertFails("broken", () -> slow.once(List.of(WriteCommand.of(0, "SET"))));
    assertEquals(20_000, millis());
    assertFalse(slow.mayRunLate());
  }
}
