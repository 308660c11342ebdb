package io.vertikv.proof.volume;

import io.vertikv.tools.bench.ProcessUsage;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;

/** The load from one size to the next. Its costs include the compactions that follow, until they end. */
final class LoadStep {
  private static final int SAMPLE_MILLIS = 1_000;
  private static final int SAMPLES_PER_LINE = 10;
  private static final double NANOS = 1e9;
  private static final double MB = 1e6;

  /** The counters at one moment. @param bytes of the keys and values that the step has written */
  private record Mark(long nanos, long bytes, long cpuNanos, FileTraffic traffic) {}

  private final VolumeNode node;
  private final VolumePlan plan;
  private final PrintWriter out;
  private final long firstKey;
  private final CpuMeter cpu;
  private final Map<VolumeFigure, Double> figures = new EnumMap<>(VolumeFigure.class);

  private LoadStep(VolumeNode node, VolumePlan plan, long firstKey, PrintWriter out) throws IOException {
    this.node = node;
    this.plan = plan;
    this.firstKey = firstKey;
    this.out = out;
    cpu = new CpuMeter(node.pid());
  }

  /** @param firstKey the number of keys that the node has */
  static Map<VolumeFigure, Double> run(VolumeNode node, VolumePlan plan, long firstKey, long sizeBytes, PrintWriter out)
      throws IOException, InterruptedException {
    LoadStep step = new LoadStep(node, plan, firstKey, out);
    step.measure(sizeBytes);
    return step.figures;
  }

  private void measure(long sizeBytes) throws IOException, InterruptedException {
    long endKey = plan.keys().countFor(sizeBytes);
    long clientNanos = ProcessUsage.of(0).cpuNanos();
    Mark start = mark(0);
    write(start, endKey);
    Mark loaded = mark(endKey - firstKey);
    out.println("  all keys are written; waiting for compactions");
    Duration settling = node.settle(sizeBytes, cpu);
    FileTraffic traffic = node.traffic().minus(start.traffic());

    double bytes = (double) loaded.bytes();
    figures.put(VolumeFigure.LOAD_RATE, bytes / MB / ((loaded.nanos() - start.nanos()) / NANOS));
    figures.put(VolumeFigure.SETTLE_SECONDS, settling.toNanos() / NANOS);
    // Nanoseconds for a byte are seconds for a GB.
    figures.put(VolumeFigure.CPU, cpu.totalNanos() / bytes);
    cpu.nanosByKind().forEach((kind, nanos) -> figures.put(kind.figure(), nanos / bytes));
    figures.put(VolumeFigure.CPU_CLIENT, (ProcessUsage.of(0).cpuNanos() - clientNanos) / bytes);
    figures.put(VolumeFigure.WRITTEN, traffic.writtenBytes() / bytes);
    figures.put(VolumeFigure.READ, traffic.readBytes() / bytes);
    figures.put(VolumeFigure.RESIDENT, (double) (node.peakResidentBytes() >> 20));
    FolderUse use = FolderUse.of(node.data());
    figures.put(VolumeFigure.DISK, (double) use.bytes() / VolumeReport.GB);
    figures.put(VolumeFigure.ENGINE_DISK, (double) use.engineBytes() / VolumeReport.GB);
    figures.put(VolumeFigure.TABLES, (double) use.tables());
    figures.put(VolumeFigure.BLOB_FILES, (double) use.blobFiles());
    figures.put(VolumeFigure.REGIONS, (double) node.placement().regions());
  }

  private void write(Mark start, long endKey) throws IOException, InterruptedException {
    KeyClients.KeyJob job = KeyClients.KeyJob.range(KeyPipeline.Verb.SET, plan.keys(), firstKey, endKey);
    try (KeyClients clients = node.clients(job, plan.pipelining())) {
      Mark printed = start;
      long longestNanos = 0;
      for (int samples = 1; !clients.endsWithin(SAMPLE_MILLIS); samples++) {
        cpu.sample();
        if (samples % SAMPLES_PER_LINE != 0) continue;
        long waitNanos = clients.takeLongestWaitNanos();
        longestNanos = Math.max(longestNanos, waitNanos);
        Mark now = mark(clients.answered());
        printProgress(printed, now, waitNanos);
        printed = now;
      }
      figures.put(VolumeFigure.LONGEST_WAIT, Math.max(longestNanos, clients.takeLongestWaitNanos()) / NANOS);
      figures.put(VolumeFigure.REFUSED, (double) clients.refusedBatches());
      if (clients.refusedBatches() > 0) out.println("  the last refusal was: " + clients.lastRefusal());
    }
  }

  private Mark mark(long keys) throws IOException {
    return new Mark(System.nanoTime(), plan.keys().bytesOf(keys), cpu.totalNanos(), node.traffic());
  }

  private void printProgress(Mark before, Mark now, long waitNanos) {
    double bytes = (double) Math.max(1, now.bytes() - before.bytes());
    out.printf(Locale.ROOT,
        "  %6.2f GB: %5.1f MB/s, %5.1f s of CPU for a GB, %5.2f bytes written for a byte, longest wait %.2f s%n",
        (double) (plan.keys().bytesOf(firstKey) + now.bytes()) / VolumeReport.GB,
        bytes / MB / ((now.nanos() - before.nanos()) / NANOS), (now.cpuNanos() - before.cpuNanos()) / bytes,
        now.traffic().minus(before.traffic()).writtenBytes() / bytes, waitNanos / NANOS);
  }
}
