package io.vertikv.proof.sim.kernel;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What happened: always as a hash, which tells whether two runs were the same; as text only when somebody will read it. */
public final class SimTrace {
  /** A cause may lie far back, so a replay can ask for more. */
  private static final int LINES_MAX = Integer.getInteger("sim.trace.lines", 60);
  private static final int FRAMES_MAX = 12;
  private static final long PRIME = 0x100000001b3L;

  private final SimScheduler time;
  private final boolean text;
  private final Map<String, Long> counts = new HashMap<>();
  /** Only the last lines are ever read, so they are formatted then. */
  private final ArrayDeque<Supplier<String>> lines = new ArrayDeque<>();
  private long hash = 0xcbf29ce484222325L;

  public SimTrace(SimScheduler time, boolean text) {
    this.time = time;
    this.text = text;
  }

  public void note(long store, String what, long first, long second) {
    counts.merge(what, 1L, Long::sum);
    hash = (hash ^ what.hashCode()) * PRIME;
    hash = (hash ^ store << 48 ^ first) * PRIME;
    hash = (hash ^ second ^ time.nowNanos()) * PRIME;
    if (!text) return;
    long atNanos = time.nowNanos();
    lines.add(() -> String.format("%12.3f ms  store %d  %s %d %d", atNanos / 1e6, store, what, first, second));
    if (lines.size() > LINES_MAX) lines.remove();
  }

  /** For who reads, and no part of what tells runs apart. */
  public void remark(String line) {
    if (text) lines.add(() -> line);
  }

  /** Remarks an exception, with the top of its stack. */
  public void remark(Throwable defect) {
    remark(defect.toString());
    StackTraceElement[] frames = defect.getStackTrace();
    for (int i = 0; i < Math.min(FRAMES_MAX, frames.length); i++) remark("  at " + frames[i]);
  }

  public long hash() { return hash; }

  /** How often each thing happened: what never does is not tested. */
  public Map<String, Long> counts() {
    return Collections.unmodifiableMap(counts);
  }

  public List<String> lines() { return lines.stream().map(Supplier::get).toList(); }
}
