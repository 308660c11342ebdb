package io.vertikv.proof.soak;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.proof.run.LeakRule;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The samples and the rule together, on a Java process that is started like a node. */
@Tag("slow")
class RealLeakTest {
  @TempDir
  private Path folder;

  /** Takes some of each resource for each byte of its input, and then prints a line. */
  static final class Taker {
    private static final int THREADS_AND_FILES = 8;

    private Taker() {}

    /** @param arguments the data folder, and whether the resources are kept */
    static void main(String[] arguments) throws IOException, InterruptedException {
      boolean leaks = Boolean.parseBoolean(arguments[1]);
      List<Object> kept = new ArrayList<>();
      for (int step = 0; System.in.read() >= 0; step++) {
        Path file = Files.write(Path.of(arguments[0], "file" + (leaks ? step : 0)), new byte[2 << 20]);
        kept.add(new long[100_000]);
        kept.add(ByteBuffer.allocateDirect(4 << 20));
        for (int i = 0; i < THREADS_AND_FILES; i++) {
          InputStream open = Files.newInputStream(file);
          Thread thread = Thread.ofPlatform().daemon().start(new Semaphore(leaks ? 0 : 1)::acquireUninterruptibly);
          kept.add(open);
          if (leaks) continue;
          open.close();
          thread.join();
        }
        if (!leaks) kept.clear();
        System.out.println(kept.size());
      }
    }
  }

  /** Returns the rows of the table that say that a measure keeps growing. Two minutes seem to pass between two samples. */
  private List<String> growing(boolean leaks) throws IOException, InterruptedException {
    Path data = Files.createDirectory(folder.resolve("data"));
    List<String> command = new ArrayList<>(SoakNodes.command(Taker.class, folder, List.of()));
    command.addAll(List.of(data.toString(), Boolean.toString(leaks)));
    Process process = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    NodeSeries series = new NodeSeries("taker");
    try (OutputStream input = process.getOutputStream();
        BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      for (int step = 0; step < LeakRule.SAMPLES_MIN; step++) {
        input.write(0);
        input.flush();
        assertNotNull(output.readLine());
        series
            .add(NodeSample.take(Duration.ofMinutes(2L * step), process.pid(), data, folder.resolve("sample" + step)));
      }
    } finally {
      process.destroyForcibly().waitFor();
    }
    assertTrue(series.hasJudgedLife());
    return series.table().stream().filter(row -> row.contains("KEEPS GROWING")).toList();
  }

  @Test
  void aLeakOfEachMeasureIsFound() throws IOException, InterruptedException {
    List<String> rows = growing(true);
    assertEquals(NodeMeasure.values().length, rows.size(), rows::toString);
  }

  @Test
  void theSameResourcesAreLevelIfTheyAreReturned() throws IOException, InterruptedException {
    assertEquals(List.of(), growing(false));
  }
}
