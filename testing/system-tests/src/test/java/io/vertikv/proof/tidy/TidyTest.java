package io.vertikv.proof.tidy;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** The laws of the code base (CONTRIBUTING.md), read from the sources. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TidyTest {
  private static final List<String> NO_VIOLATIONS = List.of();
  private static final String[] SHELL = {"/vertikv/transfer/", "/vertikv/server/", "/vertikv/embedded/",
      "/vertikv/tools/",
      "/vertikv/proof/"};
  /**
   * The first three know our own texts. The others know those of a library that has no type for them: Vert.x,
   * vertx-redis-client, Jackson, RocksDB, the JDK's connections, ports and files, and the libraries' log lines.
   */
  private static final String[] ERROR_CLASSIFIERS = {"/reply/ErrorKind.java", "/tcp/FailureKind.java",
      "/RegionFailure.java", "/BusLine.java", "/NodeConnection.java", "/JsonSyntaxErrors.java", "/RocksFailures.java",
      "/SystemError.java", "/StopNoise.java"};
  /** These hold an error as text, or get it from a wire, and give it its kind. */
  private static final String[] ERROR_WIRES = {"/RespReply.java", "/CommandError.java", "/Errors.java", "/Refusal.java",
      "/Migration.java", "/AdminClient.java", "/VertikvException.java", "/TcpFailure.java", "/KnownNodes.java"};
  private static final int METHOD_LINES_LONG = 60;
  private static final int LONG_METHODS_MAX = 10;
  private static final int METHOD_LINES_MAX = 125;
  /** The formatter wraps at 120 where it can. Strings and comments do not count. */
  private static final int CODE_WIDTH_MAX = 130;
  private final Sources sources = Sources.ofTheProject();

  TidyTest() throws IOException {}

  @Test
  void raftOnlyThinks() {
    assertEquals(NO_VIOLATIONS, sources.main("raft")
        .lines("^import (static )?(?!java\\.util\\.(?!concurrent)|java\\.nio\\.charset|io\\.vertikv\\.raft\\.).*"));
  }

  @Test
  void luaNeedsOnlyTheJdk() {
    assertEquals(NO_VIOLATIONS,
        sources.main("resp-frontend/lua").lines("^import (static )?+(?!java\\.|io\\.vertikv\\.lua\\.).*"));
  }

  @Test
  void theClientNeedsNothingOfOurs() {
    assertEquals(NO_VIOLATIONS, sources.main("clients/java").lines("^import (static )?io\\.vertikv\\.(?!client\\.).*"));
  }

  @Test
  void sqlNeedsOnlyTheClientAndKeepsH2InOnePackage() {
    assertEquals(NO_VIOLATIONS,
        sources.main("sql-frontend").lines("^import (static )?io\\.vertikv\\.(?!client\\.|sql\\.).*"));
    assertEquals(NO_VIOLATIONS, sources.main().except("/sql/h2/").lines("^import (static )?org\\.h2\\..*"));
  }

  @Test
  void packagesUseOnlyWhatLiesBelowThem() {
    String shell = "transfer|server|tools|proof";
    Map<String, String> above = new TreeMap<>(Map.of("store", "placement|txn|redis|resp|" + shell, "placement",
        "txn|redis|resp|" + shell, "txn-layer/region", "redis|resp|" + shell, "txn-layer/coordinator",
        "redis|resp|" + shell, "resp-frontend/data",
        "resp|" + shell, "resp-frontend/protocol", shell, "server/transfer", "server|tools|proof", "server/node",
        "embedded|tools|proof",
        "clients/embedded", "tools|proof", "tools", "embedded|proof"));
    for (String below : List.of("store", "placement", "txn-layer/region", "txn-layer/coordinator",
        "resp-frontend/data"))
      above.merge(below, "|tikv", String::concat);
    above.put("tikv-frontend/coprocessor", "store\\.(?!bytes|proto)\\w+|raft|" + shell);
    above.put("tikv-frontend/protocol", "resp|" + shell);
    above.forEach((module, packages) -> assertEquals(NO_VIOLATIONS,
        sources.main(module).lines("^import (static )?io\\.vertikv\\.(" + packages + ")\\..*")));
  }

  @Test
  void noProtocolUsesTheModuleOfAnother() throws IOException {
    Map<String, String> packages = Map.of("resp-frontend", "redis|resp|lua", "tikv-frontend", "tikv|tidb",
        "sql-frontend", "sql");
    Map<String, String> artifacts = Map.of("resp-frontend", "redis-data|resp-frontend|lua", "tikv-frontend",
        "tikv-frontend|tidb-coprocessor", "sql-frontend", "sql-layer");
    Sources poms = Sources.ofThePoms();
    for (String user : packages.keySet()) {
      for (String other : packages.keySet()) {
        if (other.equals(user)) continue;
        String advice = "move what both protocols need down to txn-layer, or what joins them up to server/node";
        assertEquals(NO_VIOLATIONS,
            sources.only("/" + user + "/").code("io\\.vertikv\\.(" + packages.get(other) + ")\\."), advice);
        assertEquals(NO_VIOLATIONS, poms.only("/" + user + "/").code("<artifactId>(" + artifacts.get(other) + ")<"),
            advice);
      }
    }
  }

  @Test
  void anEmbeddedNodeRunsWithTheOlderSlf4jThatJedisBrings() {
    assertEquals(NO_VIOLATIONS, sources.main().except("/vertikv/tools/", "/vertikv/proof/")
        .code("\\.at(Level|Trace|Debug|Info|Warn|Error)\\(|isEnabledForLevel|org\\.slf4j\\.spi"));
  }

  @Test
  void onlyTheEnginePackageKnowsRocksDb() {
    assertEquals(NO_VIOLATIONS, sources.main().except("/store/engine/").lines("^import (static )?org\\.rocksdb\\..*"));
  }

  @Test
  void commandsDoNotKnowKeyBytesAndTypesDoNotKnowCommands() {
    assertEquals(NO_VIOLATIONS,
        sources.main().only("/redis/command/").lines("^import io\\.vertikv\\.redis\\.type\\.RedisKeys;"));
    assertEquals(NO_VIOLATIONS,
        sources.main().only("/redis/type/")
            .lines("^import io\\.vertikv\\.redis\\.command\\..*"));
  }

  @Test
  void nobodySleepsOrReadsAClockOrDrawsByChanceOutsideTheShell() {
    assertEquals(NO_VIOLATIONS,
        sources.main().except(SHELL).except("/loop/VertxLoop.java", "/loop/SystemClock.java").code(
            "Thread\\.sleep|System\\.currentTimeMillis|System(\\.|::)nanoTime|SystemClock(\\.|::)nanos|new Random\\(\\)|Math\\.random|ThreadLocalRandom|UUID\\.randomUUID|Instant\\.now"));
  }

  @Test
  void aNodeHasOneMonotonicClock() {
    for (String module : List.of("server/node", "clients/embedded"))
      assertEquals(NO_VIOLATIONS, sources.main(module).code("System(\\.|::)nanoTime"),
          "use SystemClock.nanos(): after a suspension of the machine, Java's clock is behind that of the loops");
  }

  /** Our own programs set the default locale. */
  @Test
  void anEmbeddedNodeDoesNotDependOnTheLocaleOfItsProgram() {
    String localized = "\"[^\"]*%[\\d$,.+(#-]*[dfegS][^\"]*\"";
    Pattern format = Pattern.compile(localized + "\\s*\\.formatted\\(|(String\\.format|printf)\\(\\s*" + localized);
    Sources code = sources.main().except("/vertikv/tools/", "/vertikv/proof/");
    assertEquals(NO_VIOLATIONS, code.where((lines, i) -> lines.get(i).contains("%")
        && format.matcher(String.join("", lines.subList(i - 1, i + 2))).find()), "name Locale.ROOT");
    assertEquals(NO_VIOLATIONS, code.having("Case", "Locale.getDefault", "systemDefault", "TimeZone.getDefault")
        .code("to(Lower|Upper)Case\\(\\)|String::to(Lower|Upper)Case|(Locale|TimeZone)\\.getDefault|systemDefault"));
  }

  @Test
  void theNodeCoreUsesOnlyItsPorts() {
    for (String folder : new String[]{"/server/core/", "/server/feature/"}) {
      assertEquals(NO_VIOLATIONS, sources.main().only(folder).lines(
          "^import (io\\.vertx|java\\.nio\\.file|java\\.security|io\\.vertikv\\.server\\.(store|node|shell|admin))\\..*"));
      assertEquals(NO_VIOLATIONS,
          sources.main().only(folder).code("Thread\\.|Executors\\.|System\\.currentTimeMillis|SystemClock"));
    }
  }

  @Test
  void testsDoNotSleepAndAreNotSwitchedOff() {
    assertEquals(NO_VIOLATIONS,
        sources.test().except("TidyTest.java").code("Thread\\.sleep|@Disabled|assumeTrue\\(false"));
  }

  @Test
  void testsDrawOnlyFromFixedSeeds() {
    assertEquals(NO_VIOLATIONS, sources.test().except("TidyTest.java").code(
        "new (Splittable)?Random\\(\\)|Math\\.random|ThreadLocalRandom|(Random\\(|seed\", )System\\.(nano|current)Time"));
  }

  @Test
  void nothingStaticChanges() {
    assertEquals(NO_VIOLATIONS,
        sources.main().having("static ").code(
            "^\\s+(public |private |protected )?(static (?!final )[\\w<>\\[\\], .]+ \\w+( =.*)?;|static volatile ).*"));
  }

  @Test
  void nobodyCatchesEverything() {
    assertEquals(NO_VIOLATIONS, sources.main().except(SHELL)
        .code("catch \\((Exception|Throwable)\\b"));
  }

  @Test
  void onlyTheClassifiersReadTheTextOfAnError() {
    Sources code = sources.main().except("/vertikv/proof/").except(ERROR_CLASSIFIERS);
    String advice = "give the error a type: see ErrorKind, and FailureKind in the client";
    String tests = "\\.(startsWith|endsWith|contains|matches|equals|equalsIgnoreCase|indexOf)\\(";
    String message = "(get\\w*Message\\(\\)|\\b(error|failure|refusal|cause|[A-Z_]{4,})\\.(text|toString)\\(\\))";
    String codes = "ERR|TRYAGAIN|UNKNOWN|BUSY|LOADING|LOCKTIMEOUT|CONFLICT|TOOOLD|OOM|MISCONF|WRONGTYPE|WRONGPASS|DENIED"
        + "|NO(AUTH|PERM|GROUP|LEASE|SCRIPT)|CHECKPOINT|MOVED|EXECABORT";
    // Each pattern needs one of these calls.
    Sources calls = code.having(".startsWith(", ".endsWith(", ".contains(", ".matches(", ".equals", ".indexOf(",
        ".matcher(", "switch (", "Pattern.compile(");
    for (String pattern : List.of(message + "\\)?" + tests,
        "(" + tests + "|\\.matcher\\(|switch \\()[\\w.]*" + message,
        "\\b(error|failure|refusal|reason|message)\\.(startsWith|endsWith|contains|matches)\\(",
        "Failure\\(String (\\w+)\\).*(\\b\\1" + tests + "|(" + tests + "|\\.matcher\\()\\1\\))",
        "(" + tests + "|Pattern\\.compile\\()\"[-^(]*(" + codes + ")\\b"))
      assertEquals(NO_VIOLATIONS, calls.code(pattern), advice);
    assertEquals(NO_VIOLATIONS, code.except(ERROR_WIRES).code("\\b(ErrorKind|FailureKind|FailureCode)(\\.of\\(|::of)"),
        "ask the error for its kind");
  }

  @Test
  void noWorkIsLeftInComments() {
    assertEquals(NO_VIOLATIONS,
        sources.except("TidyTest.java").having("TODO", "FIXME", "XXX").lines(".*\\b(TODO|FIXME|XXX)\\b(?! #\\d+).*"));
  }

  @Test
  void pagesAndMessagesNameTheirSubjects() throws IOException {
    String pronoun = "(?i)\\b(he|him|his|himself|whoever)\\b";
    String advice = "name the subject: the client, the leader, the user";
    assertEquals(NO_VIOLATIONS, Sources.ofTheManual().lines(".*" + pronoun + ".*"), advice);
    assertEquals(NO_VIOLATIONS, sources.main().except("/vertikv/proof/").literals(pronoun), advice);
  }

  @Test
  void everyPackageHasASign() { assertEquals(NO_VIOLATIONS, sources.main().packagesWithout("package-info.java")); }

  @Test
  void noTwoClassesHaveOneName() {
    assertEquals(NO_VIOLATIONS, sources.all().except("package-info").sharedNames());
  }

  @Test
  void nothingIsImportedInVain() { assertEquals(NO_VIOLATIONS, sources.all().unusedImports()); }

  @Test
  void theFormatterHasLeftTheCodeReadable() {
    Sources code = sources.withoutTextsAndComments();
    assertAll(
        () -> assertEquals(NO_VIOLATIONS, code.lines(".{" + (CODE_WIDTH_MAX + 1) + ",}"), "break these lines"),
        () -> assertEquals(NO_VIOLATIONS, code.code(",[\\w\"]"), "put a space after the comma"),
        () -> assertEquals(NO_VIOLATIONS, code.code(", [A-Z][A-Z_\\d]+\\($"),
            "give each enum constant a line"),
        () -> assertEquals(NO_VIOLATIONS, code.where(Layout::splitsElseIf), "keep else and if on one line"),
        () -> assertEquals(NO_VIOLATIONS, code.where(Layout::misplacesElse),
            "use braces: the else is not under its if"));
  }

  /**
   * Java initializes such an interface before its own records, and the constant needs a record: two threads can wait for each other.
   * The client's NIL is released, and only its own initializer creates that record. So does that of a row's NULL.
   */
  @Test
  void noInterfaceWithDefaultMethodsHasAConstantOfItsOwnRecords() {
    Pattern constant = Pattern.compile("  (\\w+)(?:<.*>)? [A-Z_]+ = new (\\w+)\\b.*");
    assertEquals(1, sources.main("resp-frontend/search").code("new (RowValue\\.)?Null\\(|Null::new").size());
    assertEquals(NO_VIOLATIONS,
        sources.main().except("/client/Reply.java", "/expression/RowValue.java").where((lines, i) -> {
          Matcher found = constant.matcher(lines.get(i));
          return found.matches() && lines.stream().anyMatch(line -> line.startsWith("  default "))
              && lines.stream().anyMatch(line -> line.matches("  (record|final class) " + found.group(2) + "\\b.*"));
        }));
  }

  @Test
  void fewMethodsAreLong() {
    Map<String, Integer> lengths = sources.main().methodLengths();
    assertFalse(lengths.isEmpty());
    lengths.values().removeIf(lines -> lines <= METHOD_LINES_LONG);
    assertTrue(lengths.size() <= LONG_METHODS_MAX,
        () -> "over " + LONG_METHODS_MAX + " methods have more than " + METHOD_LINES_LONG + " lines: " + lengths);
    lengths.values().removeIf(lines -> lines <= METHOD_LINES_MAX);
    assertEquals(Map.of(), lengths, "these methods have more than " + METHOD_LINES_MAX + " lines");
  }
}
