package io.vertikv.proof.benchmark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.Installed;
import io.vertikv.proof.run.PeerProgram;
import io.vertikv.server.shell.ExitCode;
import io.vertx.core.json.JsonObject;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The benchmark in its short form, with a node and a Valkey. */
@Tag("slow")
class BenchmarkRunTest {
  private static String runQuickly(String... arguments) throws IOException {
    List<String> all = new ArrayList<>(
        List.of("--quick", "--keys=1000", "--peer=" + Installed.orSkip(PeerProgram.VALKEY_9)));
    all.addAll(List.of(arguments));
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    assertEquals(ExitCode.OK,
        new CommandLine(new BenchmarkCommand()).setOut(out).setErr(out).execute(all.toArray(String[]::new)),
        text::toString);
    return text.toString();
  }

  @Test
  void piecesOfProductionMeasureOnlyTheirOwnRows() throws IOException {
    String printed = runQuickly("--only=percentile,recovery");
    List<String> rows = printed.lines().filter(line -> line.matches("\\|[^|]+\\| +\\d.*")).toList();
    assertEquals(3, rows.size(), printed);
    assertTrue(rows.getFirst().matches("\\| p99 of SET.*(\\| +[\\d.]+ ms ){2}.*Valkey 9.*"), printed);
    assertTrue(rows.getLast().matches(".*after kill -9: longest +\\| +[\\d.]+ s .*"), printed);
  }

  @Test
  void aShortRunMeasuresBothServers(@TempDir Path folder) throws IOException {
    Path json = folder.resolve("turns.json");
    String printed = runQuickly("--only=plain,import,large", "--large-keys=1000", "--import-keys=1000",
        "--json=" + json);
    for (String row : List.of("GET", "SET", "time to import or load 1,000 keys"))
      assertTrue(
          printed.lines().anyMatch(line -> line.matches("\\| " + row + " +(\\| +[\\d.,]+ (s )?){5}\\| Valkey 9.*")),
          printed);
    assertTrue(printed.lines().anyMatch(line -> line.matches("\\| GET of .*\\| RocksDB alone +\\|")), printed);
    assertEquals(5, new JsonObject(Files.readString(json)).getJsonArray("turns").size());
  }
}
