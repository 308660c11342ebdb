package io.vertikv.proof.search;

import io.vertikv.proof.run.Executables;
import io.vertikv.proof.run.LeakRule;
import io.vertikv.proof.run.TrialFailed;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a node's process holds at one moment. Only on Linux. */
public record ProcessCounts(long mappings, long openFiles, long threads, long heapKibibytes) {
  private static final int SLACK_PERMILLE = 25;

  /** @param slack what pools and caches may add by themselves in one part of the {@link LeakRule} */
  private record Count(String name, ToLongFunction<ProcessCounts> of, long slack) {}

  private static final List<Count> COUNTS = List.of(new Count("mappings", ProcessCounts::mappings, 50),
      new Count("open files", ProcessCounts::openFiles, 10), new Count("threads", ProcessCounts::threads, 5),
      new Count("KiB of live heap", ProcessCounts::heapKibibytes, 1024));

  /** Makes the process collect its garbage. */
  public static ProcessCounts of(long pid) throws IOException, InterruptedException {
    return of(pid, jcmd(pid, "GC.class_histogram"));
  }

  /** Runs a diagnostic command in a Java process, and returns its output. */
  public static String jcmd(long pid, String command) throws IOException, InterruptedException {
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    return Executables.output(List.of(jcmd, "-J-XX:TieredStopAtLevel=1", Long.toString(pid), command),
        printed -> new TrialFailed("jcmd has failed: " + printed));
  }

  /** Takes the heap from the output of {@code GC.class_histogram}. */
  public static ProcessCounts of(long pid, String histogram) throws IOException {
    Path process = Path.of("/proc", Long.toString(pid));
    long heapBytes = Long.parseLong(histogram.substring(histogram.lastIndexOf(' ') + 1));
    return new ProcessCounts(Files.readAllLines(process.resolve("maps"), StandardCharsets.ISO_8859_1).size(),
        entries(process.resolve("fd")), entries(process.resolve("task")), heapBytes >> 10);
  }

  private static long entries(Path folder) throws IOException {
    try (Stream<Path> all = Files.list(folder)) {
      return all.count();
    }
  }

  /**
   * Describes each count that keeps growing.
   *
   * @param samples as the {@link LeakRule} needs them
   */
  static List<String> growing(List<ProcessCounts> samples) {
    List<String> growing = new ArrayList<>();
    for (Count count : COUNTS) {
      List<Long> values = samples.stream().map(count.of::applyAsLong).toList();
      long share = values.get(values.size() / 2) * SLACK_PERMILLE / 1000;
      LeakRule.Trend trend = LeakRule.judge(values, Math.max(count.slack, share));
      if (trend.keepsGrowing()) growing.add(count.name + " keep growing: " + trend);
    }
    return growing;
  }

  @Override
  public String toString() {
    return COUNTS.stream().map(count -> String.format(Locale.ROOT, "%,d %s", count.of.applyAsLong(this), count.name))
        .collect(Collectors.joining(", "));
  }
}
