package io.vertikv.proof.soak;

import io.vertikv.proof.search.ProcessCounts;
import io.vertikv.proof.volume.FolderUse;
import io.vertikv.tools.bench.ProcessUsage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The measures of one node at one moment.
 *
 * @param at since the start of the trial
 * @param pid tells the lives of a node apart
 */
record NodeSample(Duration at, long pid, Map<NodeMeasure, Long> values) {
  /** Makes the node collect its garbage. The node must have been started by {@link SoakNodes#command}. */
  static NodeSample take(Duration at, long pid, Path data) throws IOException, InterruptedException {
    ProcessCounts counts = ProcessCounts.of(pid);
    long nativeKibibytes = (ProcessUsage.of(pid).residentBytes() >> 10) - ((long) SoakNodes.HEAP_MEBIBYTES << 10);
    return new NodeSample(at, pid,
        Map.of(NodeMeasure.HEAP, counts.heapKibibytes(), NodeMeasure.NATIVE, nativeKibibytes, NodeMeasure.MAPPINGS,
            counts.mappings(), NodeMeasure.THREADS, counts.threads(), NodeMeasure.OPEN_FILES, counts.openFiles(),
            NodeMeasure.DISK, FolderUse.of(data).bytes() >> 10));
  }

  long of(NodeMeasure measure) { return values.get(measure); }

  @Override
  public String toString() {
    return Stream.of(NodeMeasure.values()).map(measure -> measure.title() + " " + of(measure))
        .collect(Collectors.joining("; "));
  }
}
