package io.vertikv.proof.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.server.shell.ExitCode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class BenchmarkCommandTest {
  @TempDir
  private Path folder;

  private static String run(int exitCode, String... arguments) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    assertEquals(exitCode, new CommandLine(new BenchmarkCommand()).setOut(out).setErr(out).execute(arguments),
        text::toString);
    return text.toString();
  }

  private static void assertRefused(String reason, String... arguments) {
    String printed = run(ExitCode.USAGE, arguments);
    assertTrue(printed.contains(reason), printed);
  }

  @Test
  void aWrongCommandLineIsRefusedBeforeAnythingStarts() throws IOException {
    assertRefused("--only = nothing: must be one of plain,", "--only", "plain nothing");
    assertRefused("--only = plain: must be one of production, warming, transactions, rolling, set, get,", "--nodes=3",
        "--only=set,plain");
    assertRefused("--seconds = 0.0: must be above 0", "--seconds=0");
    assertRefused("--steps = 3: must be at least 4", "--steps=3");
    assertRefused("OTHER is missing", "--builds");
    assertRefused("no-such-server", "--peer=" + folder.resolve("no-such-server"));
    assertRefused("--write needs a whole run", "--only=plain", "--write=" + folder);
    assertRefused("--write needs a whole run", "--only=commands,collections", "--write=" + folder);
    Path reference = Files.createDirectory(folder.resolve("reference"));
    Files.writeString(reference.resolve("performance.md"), "a page without markers");
    assertRefused("performance.md must be there, with <!--", "--write=" + folder);
    assertRefused("with <!-- trial compare --only production", "--only=collections,production", "--write=" + folder);
  }

  @Test
  void theHelpNamesEveryPart() {
    List<String> words = List
        .of(run(ExitCode.OK, "--help").replaceFirst("(?s).*Parts with one node", "").split("\\W+"));
    BenchmarkParts.ALL.stream().flatMap(BenchmarkParts.Part::names)
        .forEach(name -> assertTrue(words.contains(name), name));
  }

  @Test
  void theNewestServerOfEachKindIsAPeer() throws IOException, InterruptedException {
    List<Path> folders = new ArrayList<>();
    for (String version : List.of("Redis server v=8.8.0", "Valkey server v=9.1.0", "Redis server v=8.10.1",
        "Redis server v=7.2.11", "kvrocks version 2.14.0")) {
      folders.add(Files.createTempDirectory(folder, ""));
      Path program = Files.writeString(
          folders.getLast().resolve(version.startsWith("kvrocks") ? "kvrocks" : "redis-server"),
          "#!/bin/sh\necho " + version + " sha=0\n");
      assertTrue(program.toFile().setExecutable(true));
    }
    assertEquals(List.of("Redis 8.10.1", "Valkey 9.1.0", "Kvrocks 2.14.0"),
        Competitor.peersIn(folders).stream().map(Competitor::name).toList());
  }
}
