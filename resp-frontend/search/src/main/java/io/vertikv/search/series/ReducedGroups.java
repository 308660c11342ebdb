package io.vertikv.search.series;

import io.vertikv.redis.series.SampleRows;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The samples that stores have reduced by themselves, for a GROUPBY over more samples than are worth sending. It holds
 * one {@link GroupSample} for each sample that the reply may show, however many series there are. For one thread.
 *
 * <pre>
 * count varint | (value of the label sized | count varint | (timestamp XOR the one before varint | GroupSample)*)*
 * </pre>
 */
final class ReducedGroups {
  private static final int HEAP_BYTES_PER_GROUP = 160;
  private static final int HEAP_BYTES_PER_SAMPLE = 128;

  private final SeriesQuery query;
  private final QueryBudget budget;
  private final Map<Bytes, NavigableMap<Long, GroupSample>> groups = new TreeMap<>();

  ReducedGroups(SeriesQuery query, QueryBudget budget) {
    this.query = query;
    this.budget = budget;
  }

  boolean isEmpty() { return groups.isEmpty(); }

  /** @param samples of one series, in any order */
  void add(Bytes value, SampleRows samples) {
    NavigableMap<Long, GroupSample> group = group(value);
    for (int row = 0; row < samples.size(); row++)
      sample(group, samples.time(row)).add(samples.time(row), samples.value(row, 0));
  }

  /** Adds what {@link #writeTo} has written. */
  void addFrom(ByteReader in) {
    for (int groupsLeft = in.count(); groupsLeft > 0; groupsLeft--) {
      NavigableMap<Long, GroupSample> group = group(Bytes.of(in.sized()));
      long timestamp = 0;
      for (int left = in.count(); left > 0; left--) {
        timestamp ^= in.varint();
        sample(group, timestamp).addFrom(in);
      }
    }
  }

  private NavigableMap<Long, GroupSample> group(Bytes value) {
    return groups.computeIfAbsent(value, _ -> {
      budget.keep(HEAP_BYTES_PER_GROUP + value.length());
      return new TreeMap<>(Long::compareUnsigned);
    });
  }

  /** One that lies beyond COUNT is not kept. */
  private GroupSample sample(NavigableMap<Long, GroupSample> group, long timestamp) {
    budget.spend(1);
    GroupSample sample = group.get(timestamp);
    if (sample != null) return sample;
    sample = new GroupSample(query.grouping().reducer());
    group.put(timestamp, sample);
    if (group.size() <= query.range().count()) budget.keep(HEAP_BYTES_PER_SAMPLE);
    else if (query.range().isReverse()) group.pollFirstEntry();
    else group.pollLastEntry();
    return sample;
  }

  /** Takes out the samples of one group, the oldest first. */
  NavigableMap<Long, GroupSample> remove(Bytes value) {
    return Objects.requireNonNullElseGet(groups.remove(value), TreeMap::new);
  }

  /** Empties the groups. @param written is called after each sample */
  void writeTo(ByteWriter out, Runnable written) {
    out.varint(groups.size());
    groups.forEach((value, group) -> {
      out.sized(value.array()).varint(group.size());
      for (long before = 0; !group.isEmpty();) {
        Map.Entry<Long, GroupSample> sample = group.pollFirstEntry();
        sample.getValue().writeTo(out.varint(sample.getKey() ^ before));
        before = sample.getKey();
        budget.release(HEAP_BYTES_PER_SAMPLE);
        written.run();
      }
      budget.release(HEAP_BYTES_PER_GROUP + value.length());
    });
    groups.clear();
  }
}
