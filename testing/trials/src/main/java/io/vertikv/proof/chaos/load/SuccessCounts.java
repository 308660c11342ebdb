package io.vertikv.proof.chaos.load;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The successes of some clients or at some nodes, each counted by itself, because a sum hides one that is stuck. Thread-safe. */
public final class SuccessCounts {
  private final AtomicLongArray counts;
  private final IntFunction<String> names;

  /** @param names gives each count, from 0 on, a name of its own */
  public SuccessCounts(int size, IntFunction<String> names) {
    counts = new AtomicLongArray(size);
    this.names = names;
  }

  /** One count for each node. */
  public static SuccessCounts atNodes(String what, int nodes) {
    return new SuccessCounts(nodes, node -> what + " at node " + (node + 1));
  }

  public void count(int index) { counts.incrementAndGet(index); }

  public long sum() { return IntStream.range(0, counts.length()).mapToLong(counts::get).sum(); }

  /** The present counts by name, in a new map. */
  public Map<String, Long> byName() {
    Map<String, Long> all = new LinkedHashMap<>();
    for (int i = 0; i < counts.length(); i++) all.put(names.apply(i), counts.get(i));
    return all;
  }
}
