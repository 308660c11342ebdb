package io.vertikv.proof.soak;

import io.vertikv.proof.search.ProcessCounts;
import io.vertikv.proof.volume.FolderUse;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The measures of one node at one moment.
 *
 * @param at since the start of the trial
 * @param pid tells the lives of a node apart
 */
record NodeSample(Duration at, long pid, Map<NodeMeasure, Long> values) {
  private static final Pattern ANONYMOUS_MEMORY = Pattern.compile("(?m)^(?:RssAnon|VmSwap):\\s+(\\d+) kB");
  private static final Pattern ENGINE_RECORD = Pattern.compile("LOG|LOG\\.old\\.\\d+|MANIFEST-\\d+");
  /** RocksDB's text logs and its manifest grow for days, up to the bounds in {@code RocksOptions}: 4 files of 16 MiB, and 64 MiB. */
  private static final long ENGINE_RECORDS_BYTES_MAX = 128 << 20;
  private static final int CLASSES_KEPT = 300;

  /**
   * Makes the node collect its garbage and return its free native memory. The node must have been started by {@link SoakNodes#command}.
   *
   * @param details a new file for the largest classes on the heap, the threads and the open files, which show what has grown
   */
  static NodeSample take(Duration at, long pid, Path data, Path details) throws IOException, InterruptedException {
    String histogram = ProcessCounts.jcmd(pid, "GC.class_histogram");
    ProcessCounts.jcmd(pid, "System.trim_native_heap");
    ProcessCounts counts = ProcessCounts.of(pid, histogram);
    Path process = Path.of("/proc", Long.toString(pid));
    Files.write(details, Stream.of(histogram.lines().limit(CLASSES_KEPT).toList(),
        describeEach(process.resolve("task"), task -> "thread " + Files.readString(task.resolve("comm")).strip()),
        describeEach(process.resolve("fd"), link -> "file " + Files.readSymbolicLink(link))).flatMap(List::stream)
        .toList());
    return new NodeSample(at, pid,
        Map.of(NodeMeasure.HEAP, counts.heapKibibytes(), NodeMeasure.NATIVE, nativeKibibytes(process),
            NodeMeasure.MAPPINGS, counts.mappings(), NodeMeasure.THREADS, counts.threads(), NodeMeasure.OPEN_FILES,
            counts.openFiles(), NodeMeasure.DISK, diskBytes(data) >> 10));
  }

  /** Leaves out the pages of mapped files, which the kernel reads and drops by itself. */
  private static long nativeKibibytes(Path process) throws IOException {
    return ANONYMOUS_MEMORY.matcher(Files.readString(process.resolve("status"))).results()
        .mapToLong(line -> Long.parseLong(line.group(1))).sum() - ((long) SoakNodes.HEAP_MEBIBYTES << 10);
  }

  /** RocksDB's text logs and manifest count only beyond their bounds. */
  static long diskBytes(Path data) {
    return FolderUse.of(data).bytes() - Math.min(engineRecordBytes(data.toFile()), ENGINE_RECORDS_BYTES_MAX);
  }

  private static long engineRecordBytes(File file) {
    File[] children = file.listFiles();
    if (children != null) return Stream.of(children).mapToLong(NodeSample::engineRecordBytes).sum();
    return ENGINE_RECORD.matcher(file.getName()).matches() ? file.length() : 0;
  }

  private interface Description {
    String of(Path entry) throws IOException;
  }

  private static List<String> describeEach(Path folder, Description description) throws IOException {
    List<String> lines = new ArrayList<>();
    try (Stream<Path> entries = Files.list(folder)) {
      for (Path entry : entries.toList()) {
        try {
          lines.add(description.of(entry));
        } catch (IOException ended) {
          lines.add("ended meanwhile: " + ended);
        }
      }
    }
    return lines.stream().sorted().toList();
  }

  long of(NodeMeasure measure) { return values.get(measure); }

  @Override
  public String toString() {
    return Stream.of(NodeMeasure.values()).map(measure -> measure.title() + " " + of(measure))
        .collect(Collectors.joining("; "));
  }
}
