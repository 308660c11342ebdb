package io.vertikv.transfer.copy;

import static io.vertikv.transfer.copy.CannedServer.HANG_UP;
import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.type.WriteCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** How an applier goes on when the cluster refuses a window, a command or its checkpoint. */
class ApplierTest {
  private final List<String> lost = new ArrayList<>();
  /** The checkpoint and the commands of each REPLAY that has succeeded. */
  private final List<String> commits = new ArrayList<>();
  private String checkpoint = "";
  private final CannedServer cluster = CannedServer.cluster(100, 400).answering("REPLAY", this::replay);

  private Object replay(String line) {
    List<String> words = List.of(line.split(" ", -1));
    if (words.size() == 2) return checkpoint;
    if (words.contains("bad")) return "-ERR too large";
    if (!words.get(2).equals(checkpoint)) return "-CHECKPOINT it is another one";
    checkpoint = words.get(3);
    commits.add(String.join(" ", words.subList(3, words.size())));
    return List.of();
  }

  private Applier applier() throws IOException {
    return new Applier(cluster, "name", new Applier.Policy() {
      @Override
      public void lost(String what) { lost.add(what); }

      @Override
      public void failed(WriteCommand command, String why) { lost.add("failed " + command.name() + ": " + why); }

      @Override
      public boolean admits(WriteCommand command) { return !command.name().equals("SKIPPED"); }

      @Override
      public String within(String whole, long commands) { return whole + "/" + commands; }
    });
  }

  /** Each transaction has its number as its checkpoint, and commas between its commands. */
  private void apply(String... transactions) throws IOException {
    try (Applier applier = applier()) {
      for (int i = 0; i < transactions.length; i++)
        applier.add(Stream.of(transactions[i].split(",", -1))
            .map(line -> WriteCommand.of(0, List.of(line.split(" ", -1)))).toList(), "t" + i);
      applier.flush();
    }
  }

  @Test
  void aRefusedWindowIsHalvedUntilOnlyTheRefusedCommandIsLeftOut() throws IOException {
    apply("DEL a", "DEL b", "DEL c,DEL bad", "DEL d");
    assertEquals(List.of("t1 0 2 DEL a 0 2 DEL b", "t2/1 0 2 DEL c", "t2", "t3 0 2 DEL d"), commits);
    assertEquals(List.of("failed DEL: ERR too large"), lost);
  }

  @Test
  void aWindowThatMustBeTriedAgainIsHalvedOnlyAfterItsFirstTry() throws IOException {
    String whole = "REPLAY name  t1 0 2 DEL a 0 2 DEL b";
    cluster.on(whole, "-TRYAGAIN later");
    apply("DEL a", "DEL b");
    assertEquals(List.of("t0 0 2 DEL a", "t1 0 2 DEL b"), commits);
    checkpoint = "";
    commits.clear();
    // The try without an answer may have committed, and a half would then meet another checkpoint.
    cluster.on(whole, HANG_UP, "-TRYAGAIN later", List.of());
    apply("DEL a", "DEL b");
    assertEquals(List.of(), commits);
    assertEquals(4, cluster.heard(whole).size());
  }

  @Test
  void aClusterThatCannotReplayLosesNoCommand() {
    for (String error : List.of("ERR unknown command", ErrorKind.UNKNOWN_TO_SOME.text(), "OOM no memory")) {
      cluster.on("REPLAY name ", "-" + error);
      assertFails(error, () -> apply("DEL a", "DEL b"));
    }
    assertEquals(List.of(), lost);
  }

  @Test
  void aCommandThatCannotBeSentIsNamedAndTheCheckpointPassesIt() throws IOException {
    try (Applier applier = applier()) {
      applier.add(List.of(WriteCommand.of(5, "DEL", "a"), WriteCommand.of(0, "SET", "b", "v".repeat(101)),
          WriteCommand.of(0, "DEL", Collections.nCopies(30, "k")), WriteCommand.of(0, "SKIPPED")), "t0");
      applier.flush();
    }
    assertEquals(List.of("\"DEL\" \"a\": there is no such database (server.databases)",
        "failed SET: an element of 101 bytes is too large (limits.bulk-length)",
        "failed DEL: a command of 529 bytes is too large (limits.pipeline-bytes)"), lost);
    assertEquals(List.of("t0"), commits);
  }

  @Test
  void aTransactionBeyondTheLimitOfARequestIsCutBetweenItsCommands() throws IOException {
    String set = "SET k " + "v".repeat(100);
    apply(set + "," + set + "," + set);
    assertEquals(List.of("t0/2 0 3 " + set + " 0 3 " + set, "t0 0 3 " + set), commits);
  }

  @Test
  void anIdempotentIdThatOlderNodesRefuseIsLostWithoutAFailureOfItsStream() throws IOException {
    cluster.on("REPLAY name ", List.of(List.of(0, ErrorKind.UNKNOWN_TO_SOME.text()),
        List.of(1, ErrorKind.NOT_REPLAYABLE.text("xidmprecord")), List.of(2, "ERR no such key")));
    apply("XIDMPRECORD a", "XIDMPRECORD b", "XIDMPRECORD c");
    assertEquals(List.of("\"XIDMPRECORD\" \"a\"", "\"XIDMPRECORD\" \"b\"", "failed XIDMPRECORD"),
        lost.stream().map(line -> line.substring(0, line.indexOf(':'))).toList());
  }

  @Test
  void aFlushWhoseReplyIsLostIsNotRepeated() throws IOException {
    cluster.on("EXEC", HANG_UP);
    apply("FLUSHALL");
    assertEquals(List.of("FLUSHALL"), cluster.heard("FLUSHALL"));
    assertEquals(List.of(), lost);
  }

  @Test
  void aFlushIsNotSentAfterAnotherClientHasMovedTheCheckpoint() throws IOException {
    try (Applier applier = applier()) {
      checkpoint = "other";
      assertFails("another client replays", () -> applier.add(List.of(WriteCommand.of(0, "FLUSHALL")), "t0"));
    }
    assertEquals(List.of(), cluster.heard("FLUSHALL"));
  }

  @Test
  void aFailedScriptIsReported() throws IOException {
    cluster.on("EXEC", List.of(List.of(), "-ERR in script", List.of()));
    apply("EVAL script 0");
    assertEquals(List.of("failed EVAL: ERR in script"), lost);
  }

  @Test
  void theClusterRemembersWhetherTheLastWindowHadFailures() throws IOException {
    cluster.on("REPLAY name ", List.of(), List.of(List.of(0, "ERR no")));
    try (Applier applier = applier()) {
      assertFalse(applier.lastCommitHadFailures());
      assertTrue(applier.lastCommitHadFailures());
    }
  }

  @Test
  void aStandbyGoesOnWithinATransactionThatAnEarlierApplierHasBegun() throws IOException {
    checkpoint = "begun";
    List<Boolean> partial = new ArrayList<>();
    try (Applier applier = new Applier(cluster, "name", new Applier.Policy() {
      @Override
      public void lost(String what) { lost.add(what); }

      @Override
      public boolean isExact() { return true; }

      @Override
      public long commandsAfter(String stored) { return 2; }

      @Override
      public void partial(boolean begins) { partial.add(begins); }
    })) {
      List<WriteCommand> transaction = Stream.of("a", "b", "c").map(key -> WriteCommand.of(0, "INCR", key)).toList();
      applier.add(transaction, "t0");
      applier.add(transaction.subList(0, 1), "t1");
      applier.flush();
    }
    assertEquals(List.of("t0 0 2 INCR c", "t1 0 2 INCR a"), commits);
    assertEquals(List.of(true, false), partial);
  }

  @Test
  void aStandbyAppliesThePartsOfATransactionInWindowsOfTheUsualSize() throws IOException {
    WindowSize size = WindowSize.ofTool();
    size.failed(4);
    try (Applier applier = new Applier(cluster.link(), "name", new Applier.Policy() {
      @Override
      public void lost(String what) { lost.add(what); }

      @Override
      public boolean isExact() { return true; }

      @Override
      public String within(String whole, long commands) { return whole + "/" + commands; }
    }, size)) {
      applier.addInParts(Stream.of("a", "b", "c").map(key -> WriteCommand.of(0, "DEL", key)).iterator()::next, 3, "t0");
    }
    assertEquals(List.of("t0/2 0 2 DEL a 0 2 DEL b", "t0 0 2 DEL c"), commits);
  }

  @Test
  void aFlushThatHasMetTheCheckpointOfAnotherClientIsNotTakenForDone() throws IOException {
    // When the applier looks, the second client has removed its checkpoint again.
    cluster.on("REPLAY name ", "+QUEUED")
        .on("EXEC", List.of("-CHECKPOINT it is another one", "-ERR not run", "-ERR not run"));
    try (Applier applier = applier()) {
      applier.add(List.of(WriteCommand.of(0, "FLUSHALL")), "t0");
      assertEquals("", applier.checkpoint());
    }
    assertEquals(List.of("failed FLUSHALL: ERR not run"), lost);
  }
}
