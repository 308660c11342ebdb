package io.vertikv.proof.volume;

import io.vertikv.proof.scale.ThreadTimes;
import java.io.IOException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;

/** The CPU time of a node since the meter was made. Threads end, and Linux then forgets them, so call {@link #sample} often. */
final class CpuMeter {
  private final long pid;
  private final ThreadTimes first;
  private final Map<Long, ThreadTimes.Task> lastSeen = new HashMap<>();
  private long totalNanos;

  CpuMeter(long pid) throws IOException {
    this.pid = pid;
    first = ThreadTimes.of(pid);
  }

  void sample() throws IOException {
    ThreadTimes now = ThreadTimes.of(pid);
    lastSeen.putAll(now.threads());
    totalNanos = now.processNanos() - first.processNanos();
  }

  long totalNanos() { return totalNanos; }

  /** {@link ThreadKind#OTHER} also has the time that no sample has seen. */
  Map<ThreadKind, Long> nanosByKind() {
    Map<ThreadKind, Long> nanos = new EnumMap<>(ThreadKind.class);
    for (ThreadKind kind : ThreadKind.values()) nanos.put(kind, 0L);
    lastSeen.forEach((id, task) -> {
      long before = first.threads().get(id) instanceof ThreadTimes.Task known ? known.cpuNanos() : 0;
      nanos.merge(ThreadKind.of(task.name()), task.cpuNanos() - before, Long::sum);
    });
    long seen = nanos.values().stream().mapToLong(Long::longValue).sum();
    nanos.merge(ThreadKind.OTHER, Math.max(0, totalNanos - seen), Long::sum);
    return nanos;
  }
}
