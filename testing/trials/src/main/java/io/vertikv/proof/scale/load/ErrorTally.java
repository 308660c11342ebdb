package io.vertikv.proof.scale.load;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Counts the requests that failed, by the code of the error. Thread-safe. */
public final class ErrorTally {
  private final Map<String, Long> counts = new TreeMap<>();

  synchronized void add(String code, int requests) { counts.merge(code, (long) requests, Long::sum); }

  public synchronized long total() { return counts.values().stream().mapToLong(Long::longValue).sum(); }

  /** Such as {@code errors: 3 TRYAGAIN, 1 UNKNOWN}. */
  @Override
  public synchronized String toString() {
    if (counts.isEmpty()) return "no errors";
    return counts.entrySet().stream().map(each -> each.getValue() + " " + each.getKey())
        .collect(Collectors.joining(", ", "errors: ", ""));
  }
}
