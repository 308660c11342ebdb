package io.vertikv.transfer.job;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Ranges of work. Timestamps and the numbers of files are written as keys of eight bytes, so that all kinds of work are {@link KeyRange}s. */
final class JobRanges {
  static final Comparator<KeyRange> BY_START = Comparator.comparing(KeyRange::start, Arrays::compareUnsigned);

  private JobRanges() {}

  static KeyRange of(long from, long to) {
    return new KeyRange(new ByteWriter().u64(from).toByteArray(), new ByteWriter().u64(to).toByteArray());
  }

  static long from(KeyRange numbers) { return new ByteReader(numbers.start()).u64(); }

  static long to(KeyRange numbers) { return new ByteReader(numbers.end()).u64(); }

  /**
   * What the results leave of the whole, in order.
   *
   * @throws IOException two of their ranges overlap, or one lies outside of the whole
   */
  static List<KeyRange> gaps(KeyRange whole, List<UnitResult> results) throws IOException {
    List<KeyRange> gaps = new ArrayList<>();
    // Null after a range without an end.
    KeyRange rest = whole;
    for (KeyRange done : results.stream().flatMap(result -> result.ranges().stream()).sorted(BY_START).toList()) {
      if (rest == null || done.isEmpty() || !rest.contains(done))
        throw new IOException("the job has done the range " + done + " twice, or was not to do it");
      if (!Arrays.equals(rest.start(), done.start())) gaps.add(new KeyRange(rest.start(), done.start()));
      rest = done.unbounded() ? null : new KeyRange(done.end(), whole.end());
    }
    if (rest != null && !rest.isEmpty()) gaps.add(rest);
    return gaps;
  }
}
