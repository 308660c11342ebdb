package io.vertikv.transfer.partial;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.Refusal;
import io.vertikv.transfer.load.Report;
import io.vertikv.transfer.partial.MergeTally.IfExists;
import io.vertikv.txn.ordered.SqlRange;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A partial restore beside clients that write the same keys, and beside failovers. */
class KeyMergeTest {
  private static final byte[] VALUE = new byte[1];

  private final StringWriter said = new StringWriter();
  private final Report report = new Report(new PrintWriter(said), new PrintWriter(said));
  private final List<WriteCommand> sent = new ArrayList<>();
  /** By a command's name: the next replies, before the usual one. */
  private final Map<String, Queue<CannedServer.Script>> replies = new HashMap<>();
  private MergeTally tally;

  private RespReply answer(WriteCommand request) throws IOException {
    sent.add(request);
    CannedServer.Script next = replies.getOrDefault(request.name(), new ArrayDeque<>()).poll();
    if (next != null) return next.answer(request);
    return switch (request.name()) {
      case "CONFIG" -> RespReply.array(RespReply.bulk(request.text(2)), RespReply.bulk("2000000"));
      case "ALLOW-LONG-ARGUMENTS", "WRITE-DEADLINE" -> RespReply.error("NOPERM no");
      case "SELECT" -> RespReply.error(ErrorKind.NO_DATABASE.text());
      case "PTTL", "RAW.PTTL" -> RespReply.integer(-2);
      case "EXISTS" -> RespReply.integer(0);
      case "PEXPIRE", "RENAMENX" -> RespReply.integer(1);
      default -> RespReply.OK;
    };
  }

  private void next(String command, CannedServer.Script reply) {
    replies.computeIfAbsent(command, _ -> new ArrayDeque<>()).add(reply);
  }

  private void refuseNext(String command, String error) { next(command, _ -> RespReply.error(error)); }

  private void breakAtNext(String command) {
    next(command, _ -> {
      throw new SocketException("Connection reset");
    });
  }

  private KeyMerge merge(IfExists ifExists) throws IOException {
    tally = new MergeTally(ifExists, report);
    return new KeyMerge(new CannedServer(this::answer), tally);
  }

  private void restore(KeyPart... parts) throws IOException {
    try (KeyMerge merge = merge(IfExists.REPORT)) {
      for (KeyPart part : parts) merge.add(part);
      merge.finish();
    }
  }

  private static byte[] bytes(String text) { return text.getBytes(StandardCharsets.UTF_8); }

  private static KeyPart key(String name) { return KeyPart.ofString(0, bytes(name), VALUE, 0); }

  private static KeyPart[] inParts(int db, long expireAtMillis, int lastBytes) {
    return new KeyPart[]{KeyPart.ofString(db, bytes("large"), VALUE, 0),
        new KeyPart(db, bytes("large"), 1, expireAtMillis, new byte[lastBytes])};
  }

  private List<String> keysOf(String command) {
    return sent.stream().filter(each -> each.name().equals(command)).map(each -> each.text(1)).toList();
  }

  private void assertSaid(String text) { assertTrue(said.toString().contains(text), said::toString); }

  private void assertDraftIsDeleted() {
    assertEquals(List.of(keysOf(KeyPart.COMMAND).getFirst()), keysOf("DEL"));
  }

  @Test
  void aKeyThatAClientWritesFirstIsKeptAndOnlyUnfinishedKeysAreSentAgain() throws IOException {
    refuseNext("RESTORE", "BUSYKEY Target key name already exists.");
    refuseNext("RESTORE", "UNKNOWN the leader has changed");
    refuseNext("RESTORE", ErrorKind.BAD_PAYLOAD_CONTENT.text());
    next("RESTORE", _ -> RespReply.OK);
    refuseNext("RESTORE", "BUSYKEY Target key name already exists.");
    restore(key("taken"), key("unknown"), key("bad"), key("good"));
    assertEquals(List.of("taken", "unknown", "bad", "good", "unknown"), keysOf("RESTORE"));
    assertEquals("2 keys (1 more exist and were kept)", tally.toString());
    assertSaid("of database 0: ERR Bad data format");
  }

  @Test
  void anErrorThatIsNotAboutTheKeyEndsTheRestore() {
    refuseNext("RESTORE", "OOM command not allowed");
    assertTrue(assertThrows(Refusal.class, () -> restore(key("k"))).is(ErrorKind.OOM));
  }

  @Test
  void keysThatTheClusterCannotTakeAreNamedOnceEach() throws IOException {
    restore(inParts(9, 0, 1));
    assertSaid("there is no such database");
    restore(new KeyPart(0, bytes("long"), KeyPart.NEW, 0, new byte[2_000_001]));
    restore(inParts(0, 0, 2_000_001));
    assertEquals(3, report.losses());
    assertEquals(List.of(), keysOf("RESTORE"));
    assertEquals(List.of(), keysOf("RENAMENX"));
    assertDraftIsDeleted();
  }

  @Test
  void aBatchEndsAtItsCountOrItsBytesAndOnlyTheFirstKeptKeysAreNamed() throws IOException {
    for (int i = 0; i < 30; i++) next("PTTL", _ -> RespReply.integer(-1));
    try (KeyMerge merge = merge(IfExists.REPORT)) {
      for (int i = 0; i < 500; i++) merge.add(key("k" + i));
      merge.add(new KeyPart(0, bytes("long"), KeyPart.NEW, 0, new byte[1 << 20]));
      assertEquals(470, keysOf("RESTORE").size());
      merge.add(key("last"));
      assertEquals(471, keysOf("RESTORE").size());
    }
    assertEquals(20, said.toString().lines().count());
  }

  @Test
  void aRawKeyIsNotWrittenIfItHasExpiredLiesAmongTablesOrWasJustWritten() throws IOException {
    next("RAW.CAS", _ -> RespReply.array(RespReply.integer(0)));
    try (KeyMerge merge = merge(IfExists.REPORT)) {
      merge.addRaw(bytes("expired"), WriteCommand.of(0, "RAW.SET", "expired", "v", "PXAT", 1));
      merge.addRaw(SqlRange.versionKey(), WriteCommand.of(0, "RAW.SET", "k", "v"));
      merge.addRaw(bytes("taken"), WriteCommand.of(0, "RAW.SET", "taken", "v"));
      merge.finish();
    }
    assertEquals(List.of("taken"), keysOf("RAW.CAS"));
    assertSaid("it would lie among the keys of SQL");
    assertEquals("0 keys (1 more exist and were kept)", tally.toString());
    try (KeyMerge merge = merge(IfExists.OVERWRITE)) {
      merge.addRaw(bytes("taken"), WriteCommand.of(0, "RAW.SET", "taken", "v"));
      merge.finish();
    }
    assertEquals(List.of("taken"), keysOf("RAW.SET"));
  }

  @Test
  void aLargeKeyThatAClientWritesMeanwhileIsKept() throws IOException {
    next("RENAMENX", _ -> RespReply.integer(0));
    restore(inParts(0, 0, 1));
    assertEquals("0 keys (1 more exist and were kept)", tally.toString());
    assertDraftIsDeleted();
  }

  @Test
  void aLargeKeyThatHasExpiredIsNotPublished() throws IOException {
    restore(inParts(0, 1, 1));
    assertEquals(List.of(), keysOf("RENAMENX"));
    assertDraftIsDeleted();
  }

  @ParameterizedTest
  @CsvSource({"1, 1 keys, 0", "0, 0 keys, 1"})
  void afterALostReplyAMissingDraftCountsAsRenamedOnlyIfTheKeyExists(int exists, String restored, int losses)
      throws IOException {
    next("EXISTS", _ -> RespReply.integer(0));
    breakAtNext("RENAMENX");
    refuseNext("RENAMENX", ErrorKind.NO_SUCH_KEY.text());
    next("EXISTS", _ -> RespReply.integer(exists));
    restore(inParts(0, 0, 1));
    assertEquals(restored, tally.toString());
    assertEquals(losses, report.losses());
  }

  @Test
  void aRenameThatHasNotArrivedIsRepeated() throws IOException {
    breakAtNext("RENAMENX");
    restore(inParts(0, 0, 1));
    assertEquals("1 keys", tally.toString());
  }
}
