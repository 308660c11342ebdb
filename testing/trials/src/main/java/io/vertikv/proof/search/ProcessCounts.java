package io.vertikv.proof.search;

import io.vertikv.proof.run.Executables;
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
  private static final int PARTS = 3;
  private static final int GROWTH_PERCENT_MAX = 5;

  /** @param slack what pools and caches may add by themselves */
  private record Count(String name, ToLongFunction<ProcessCounts> of, long slack) {}

  private static final List<Count> COUNTS = List.of(new Count("mappings", ProcessCounts::mappings, 100),
      new Count("open files", ProcessCounts::openFiles, 20), new Count("threads", ProcessCounts::threads, 10),
      new Count("KiB of live heap", ProcessCounts::heapKibibytes, 2048));

  /** Makes the process collect its garbage. */
  public static ProcessCounts of(long pid) throws IOException, InterruptedException {
    Path process = Path.of("/proc", Long.toString(pid));
    String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
    String histogram = Executables.output(List.of(jcmd, Long.toString(pid), "GC.class_histogram"),
        printed -> new TrialFailed("jcmd has failed: " + printed)).strip();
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
   * Describes each count that is higher in the last third of the samples than in the middle third. The first third is the warm-up.
   *
   * @param samples at least three, at even intervals
   */
  static List<String> growing(List<ProcessCounts> samples) {
    int third = samples.size() / PARTS;
    List<String> growing = new ArrayList<>();
    for (Count count : COUNTS) {
      long middle = median(samples.subList(samples.size() - 2 * third, samples.size() - third), count);
      long last = median(samples.subList(samples.size() - third, samples.size()), count);
      if (last - middle > Math.max(count.slack, middle * GROWTH_PERCENT_MAX / 100))
        growing.add(String.format(Locale.ROOT, "%s have grown from %,d to %,d", count.name, middle, last));
    }
    return growing;
  }

  private static long median(List<ProcessCounts> samples, Count count) {
    return samples.stream().mapToLong(count.of).sorted().toArray()[samples.size() / 2];
  }

  @Override
  public String toString() {
    return COUNTS.stream().map(count -> String.format(Locale.ROOT, "%,d %s", count.of.applyAsLong(this), count.name))
        .collect(Collectors.joining(", "));
  }
}
