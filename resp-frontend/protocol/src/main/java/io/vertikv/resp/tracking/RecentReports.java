package io.vertikv.resp.tracking;

import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;

/**
 * The last changes that a {@link KeyDirectory} has received, in a ring of a fixed size. A subscription travels beside its read, so a later
 * write may get to the directory first; the ring finds that write. Where the ring is too short, it names too late a time, which costs an
 * invalidation. For one loop.
 */
final class RecentReports {
  static final int REPORTS_MAX = 1 << 14;
  /** A search looks at no more reports. */
  private static final int STEPS_MAX = 32;

  /** By the number of a report, modulo the size. Numbers begin at 1. */
  private final int[] hashes = new int[REPORTS_MAX];
  private final long[] reportedNanos = new long[REPORTS_MAX];
  private final List<List<Long>> notified = new ArrayList<>(Collections.nCopies(REPORTS_MAX, List.of()));
  private final long[] previousOfBucket = new long[REPORTS_MAX];
  /** By bucket: the number of its last report; 0: there is none. */
  private final long[] lastOfBucket = new long[REPORTS_MAX];
  private long count;

  void add(Bytes name, List<Long> stores, long nowNanos) {
    int hash = name.hashCode();
    int at = indexOf(++count);
    hashes[at] = hash;
    reportedNanos[at] = nowNanos;
    notified.set(at, stores);
    previousOfBucket[at] = lastOfBucket[bucketOf(hash)];
    lastOfBucket[bucketOf(hash)] = count;
  }

  /** The latest time at which the key may have had a change that its reporter did not send to this store. Empty: it had none. */
  OptionalLong lastMissedNanos(Bytes name, long store) {
    int hash = name.hashCode();
    long number = lastOfBucket[bucketOf(hash)];
    for (int step = 0; number != 0; step++) {
      if (number <= count - REPORTS_MAX) return OptionalLong.of(reportedNanos[indexOf(count + 1)]);
      int at = indexOf(number);
      if (step == STEPS_MAX || hashes[at] == hash && !notified.get(at).contains(store))
        return OptionalLong.of(reportedNanos[at]);
      number = previousOfBucket[at];
    }
    return OptionalLong.empty();
  }

  private static int indexOf(long number) { return (int) (number % REPORTS_MAX); }

  private static int bucketOf(int hash) { return (hash ^ hash >>> 16) & REPORTS_MAX - 1; }
}
