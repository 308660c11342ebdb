package io.vertikv.transfer.load;

import static io.vertikv.transfer.copy.CannedServer.assertFails;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.transfer.copy.CannedServer;
import io.vertikv.transfer.copy.RedisServer;
import io.vertikv.transfer.copy.RespLink;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports of unusual and damaged files. */
class FileImportTest {
  private static final String END = "\u00ff" + "\0".repeat(8);
  private static final String SET = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$1\r\nv\r\n";

  @TempDir
  Path folder;
  private final StringWriter said = new StringWriter();
  private final Report report = new Report(new PrintWriter(said), new PrintWriter(said));
  private final CannedServer cluster = CannedServer.cluster(1_000, 10_000).on("RESTORE-KEYS", 1)
      .on("RETENTION LIST", List.of()).on("RETENTION CREATE", 1)
      .answering("REPLAY", line -> line.matches("REPLAY \\S+") ? "" : List.of());

  private Path file(String name, String content) throws IOException {
    return Files.writeString(folder.resolve(name), content, ISO_8859_1);
  }

  private FileImport imported(Path path, Path sortFolder) throws IOException {
    return imported(path, sortFolder, cluster);
  }

  private FileImport imported(Path path, Path sortFolder, RespLink.Opener target) throws IOException {
    KeySelection all = new KeySelection(List.of(), List.of(), List.of());
    try (FileImport work = new FileImport(path, target, all, new FileImport.Loading(1, sortFolder), report)) {
      work.open();
      work.run(true);
      return work;
    }
  }

  private FileImport imported(String content) throws IOException { return imported(file("input", content), folder); }

  private static String string(String key) { return "\0\1" + key + "\1v"; }

  @Test
  void filesOfRedisAndValkeyMayFollowEachOther() throws IOException {
    assertEquals("2 keys", imported("VALKEY080" + string("a") + END + "REDIS0009" + string("b") + END).summary());
    assertEquals(2, cluster.heard("RESTORE-KEYS").size());
    assertEquals(0, report.losses());
  }

  @Test
  void aBatchThatMayStillRunIsWarnedOf() throws IOException {
    cluster.on("RESTORE-KEYS", "-TRYAGAIN later", 1, "-UNKNOWN perhaps", 1);
    imported("REDIS0009" + string("a") + END);
    assertEquals("", said.toString());
    imported("REDIS0009" + string("a") + END);
    assertTrue(said.toString().contains("may still overwrite later writes"), said::toString);
  }

  /** The first window has an unknown outcome, and its second try ends the import. */
  private void failAfterUnknownOutcome(Object replyToAbandon) {
    Deque<String> failures = new ArrayDeque<>(List.of("-UNKNOWN perhaps", "-NOPERM no more"));
    cluster.answering("REPLAY", line -> {
      if (line.matches("REPLAY \\S+")) return "";
      assertTrue(report.leftBehind().endsWith("may still run the last commands."), report::leftBehind);
      return line.endsWith("abandoned") ? replyToAbandon : failures.remove();
    });
    CannedServer.assertFails("no more", () -> imported(SET));
    assertEquals("Nothing was changed.", report.leftBehind());
  }

  @Test
  void aFailedReplayShutsOutItsUnansweredCommands() {
    failAfterUnknownOutcome(List.of());
    assertTrue(cluster.heard("REPLAY").getLast().matches("REPLAY \\S+  abandoned"));
    assertEquals("", said.toString());
  }

  @Test
  void commandsThatCannotBeShutOutAreWarnedOf() {
    failAfterUnknownOutcome("-TRYAGAIN no leader");
    assertTrue(said.toString().matches("(?s).*no leader.*restart it before you empty the cluster.*"), said::toString);
  }

  @Test
  void anInterruptEndsTheWaitForAStalledNodeAndShutsOutItsCommands() throws IOException {
    Thread importing = Thread.currentThread();
    AtomicBoolean isStalled = new AtomicBoolean();
    CompletableFuture<Object> afterStall = new CompletableFuture<>();
    try (CannedServer stalled = new CannedServer().answering("REPLAY", _ -> {
      isStalled.set(true);
      importing.interrupt();
      return afterStall.join();
    }).on("ALLOW-", "+OK")) {
      RedisServer stalledNode = stalled.listen();
      // The first window meets a broken connection, and its second try the stalled node.
      cluster.answering("REPLAY",
          line -> line.matches("REPLAY \\S+") ? "" : line.endsWith("abandoned") ? List.of() : CannedServer.HANG_UP);
      RespLink.Opener nodes = () -> cluster.heard("REPLAY").size() == 2 && !isStalled.get()
          ? stalledNode.open()
          : cluster.open();
      long beganNanos = System.nanoTime();

      CannedServer.assertFails("stopped", () -> imported(file("input", SET), folder, nodes));

      assertTrue(Thread.interrupted());
      assertTrue(Duration.ofNanos(System.nanoTime() - beganNanos).toSeconds() < 60, "the read has timed out");
      assertTrue(cluster.heard("REPLAY").getLast().matches("REPLAY \\S+  abandoned"));
    } finally {
      afterStall.complete(CannedServer.HANG_UP);
    }
  }

  @Test
  void anInterruptBetweenTwoCommandsEndsTheReplayBeforeItSendsThem() {
    Thread importing = Thread.currentThread();
    // The replay asks for the database when it has read the first command.
    cluster.answering("SELECT 1", _ -> {
      importing.interrupt();
      while (!Thread.currentThread().isInterrupted()) LockSupport.park();
      return "+OK";
    });
    try {
      assertFails("it was stopped. It has ended after 0 keys, 1 commands",
          () -> imported("*2\r\n$6\r\nSELECT\r\n$1\r\n1\r\n" + SET + SET));
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertFalse(cluster.heard("REPLAY").stream().anyMatch(line -> line.contains("SET")));
  }

  @Test
  void anExpiredKeyIsCountedAndNotSent() throws IOException {
    String expired = "\u00fc\1" + "\0".repeat(7) + string("a");
    FileImport done = imported("REDIS0009" + expired + END);
    assertEquals("0 keys; 1 had expired", done.summary());
    assertTrue(done.hasMatched());
    assertEquals(List.of(), cluster.heard("RESTORE-KEYS"));
    assertEquals("1 keys", imported("REDIS0009\u00fc" + "\1".repeat(7) + "\0" + string("a") + END).summary());
  }

  @Test
  void anExpiredKeyIsKeptIfCommandsMayRenewIt() throws IOException {
    String start = "REDIS0009\u00fa\10aof-base\u00c0\1\u00fc\1" + "\0".repeat(7);
    assertEquals("1 keys, 1 commands", imported(start + string("a") + END + SET).summary());
  }

  @Test
  void aScriptOfThePreambleIsKnownToLaterCallsByItsHash() throws IOException {
    cluster.on("EXEC", List.of(1, List.of()));
    String call = "*3\r\n$7\r\nEVALSHA\r\n$40\r\ne0e1f9fabfc9d4800c877a703b823ac0578ff8db\r\n$1\r\n0\r\n";
    List<String> checkpoint = new ArrayList<>(List.of(""));
    cluster.answering("REPLAY", line -> {
      String[] words = line.split(" ", -1);
      if (words.length == 2) return checkpoint.getLast();
      checkpoint.add(words[3]);
      return List.of();
    });
    imported("REDIS0009\u00fa\10aof-base\u00c0\1\u00fa\3lua\10return 1" + END + call);
    assertEquals(List.of("EVAL return 1 0"), cluster.heard("EVAL"));
    assertEquals(List.of(), cluster.heard("SCRIPT"));
  }

  @Test
  void aLongTrailerIsNamedAsLost() throws IOException {
    imported("REDIS0009" + END + " ".repeat(50) + "x");
    assertTrue(said.toString().contains("what follows the end of the RDB data at byte 18"), said.toString());
  }

  @Test
  void anImportWorksWithoutItsSortFolder() throws IOException {
    assertEquals("1 keys", imported(file("input", "REDIS0009" + string("a") + END), folder.resolve("none")).summary());
    assertTrue(said.toString().contains("cannot sort in"), said.toString());
    assertEquals(1, cluster.heard("RESTORE-KEYS").size());
  }

  @Test
  void aFileOfAnotherKindIsRefusedBeforeAnythingIsSent() {
    assertFails("is empty", () -> imported(""));
    assertFails("is neither", () -> imported("key,value"));
    assertEquals(List.of(), cluster.heard(""));
  }

  @Test
  void onlyTheLastFileOfAManifestMayBreakOff() throws IOException {
    Path manifest = file("a.manifest", "file a type b\nfile b seq 1 type i\n");
    file("a", "#TS:1\r\n" + SET);
    file("b", "");
    assertEquals("0 keys, 1 commands", imported(manifest, folder).summary());
    file("a", SET + SET.substring(0, 9));
    assertFails("It has ended after 0 keys, 1 commands", () -> imported(manifest, folder));
  }

  @Test
  void aStoppedCommandDoesNotBeginItsNextStep() throws IOException {
    report.ifStopped("Some keys are stored.");
    Thread.currentThread().interrupt();
    try {
      assertThrows(InterruptedIOException.class, () -> report.ifStopped("All keys are gone."));
    } finally {
      assertTrue(Thread.interrupted());
    }
    assertEquals("Some keys are stored.", report.leftBehind());
  }

  @Test
  void aFileHasMatchedOnlyWithAKeyOrACommandOnOne() throws IOException {
    assertFalse(imported("REDIS0009" + END).hasMatched());
    assertTrue(imported(SET).hasMatched());
  }

  @Test
  void functionsAreImportedOnlyWithAllKeys() throws IOException {
    Path file = file("functions", "REDIS0010\u00f5\4code" + END);
    KeySelection lists = new KeySelection(List.of(), List.of(), List.of("list"));
    try (FileImport work = new FileImport(file, cluster, lists, new FileImport.Loading(1, folder), report)) {
      work.open();
      work.run(true);
    }
    assertEquals(List.of(), cluster.heard("FUNCTION"));
    imported(file, folder);
    assertEquals(1, cluster.heard("FUNCTION").size());
  }

  @Test
  void theProgressOfAFileWithOnlyStringsIsShown() throws IOException {
    List<String> shown = new ArrayList<>();
    AtomicLong nanos = new AtomicLong();
    Report slow = new Report(new Report.Lines() {
      @Override
      public void say(String line) {}

      @Override
      public void warn(String line) {}

      @Override
      public void progress(long seconds, String line) { shown.add(line); }
    }, () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos()), 0);
    Path file = file("strings", "REDIS0009" + string("a").repeat(64) + END);
    KeySelection all = new KeySelection(List.of(), List.of(), List.of());
    try (FileImport work = new FileImport(file, cluster, all, new FileImport.Loading(1, folder), slow)) {
      work.open();
      work.run(true);
    }
    assertTrue(shown.getFirst().contains("64 keys"), shown::toString);
  }

  @Test
  void aScriptInAnRdbFileIsNotLoadedIntoTheCluster() throws IOException {
    imported("REDIS0009\u00fa\3lua\10return 1" + string("a") + END);
    assertEquals(List.of(), cluster.heard("SCRIPT"));
    assertEquals(0, report.losses());
  }
}
