package io.vertikv.search.series;

import io.vertikv.redis.series.Label;
import io.vertikv.redis.series.RangeQuery;
import io.vertikv.redis.series.Sample;
import io.vertikv.redis.series.SampleRows;
import io.vertikv.redis.series.Series;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.store.RangeSet;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.Tx;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * A store's share of one query by label: reads one series at a time, and keeps only the bytes of its part.
 *
 * <p>The last bits of a sum depend on the order of its terms, and Redis' order needs all samples in one place. So for
 * GROUPBY a store sends its samples up to a limit, and reduces the further ones itself.
 */
final class SeriesScan {
  private static final int UNREDUCED_BYTES_MAX = 4 << 20;
  private static final int UNREDUCED_SERIES_MAX = 1 << 16;
  /** Beyond COUNT, so many of a series' older samples are read for the order of the sums of TS.MREVRANGE. */
  private static final int OLDER_SAMPLES_MAX = 1 << 16;
  /** A buffer that grows by half, and its copy at the end. */
  private static final int HEAP_BYTES_PER_BYTE = 3;

  private final SeriesQuery query;
  private final QueryScope scope;
  private final RangeSet own;
  /** The store's regions by their first keys; empty unless the query has LATEST. */
  private final NavigableMap<byte[], KeyRange> regions = new TreeMap<>(Arrays::compareUnsigned);
  private final ReducedGroups groups;
  private final ByteWriter out = new ByteWriter();
  private int written;
  private int chargedLength;

  SeriesScan(SeriesQuery query, QueryScope scope) {
    this.query = query;
    this.scope = scope;
    own = new RangeSet(scope.ranges());
    if (query.isLatest()) for (KeyRange region : scope.regions().get()) regions.put(region.start(), region);
    groups = new ReducedGroups(query, scope.budget());
  }

  /** Returns the part. Its bytes stay charged to the budget. */
  byte[] run() {
    scope.view().search(scope, query.filter().candidates(), hit -> add(new Key(scope.db(), hit.name().toByteArray())));
    if (!groups.isEmpty()) groups.writeTo(FoundSeries.beginGroups(out), this::charge);
    byte[] part = out.finish();
    scope.budget().release((HEAP_BYTES_PER_BYTE - 1L) * chargedLength);
    return part;
  }

  private void add(Key key) {
    scope.budget().spend(1);
    boolean reduces = query.grouping() != null && scope.round().mayRepeat()
        && (out.length() > UNREDUCED_BYTES_MAX || written > UNREDUCED_SERIES_MAX);
    FoundSeries found = read(query, scope.rows(), key, source -> isBeside(source, key), reduces ? groups : null);
    if (found != null) {
      found.writeTo(out);
      written++;
    }
    scope.rows().execution().dropKept();
    charge();
  }

  /** A commit reaches the engine region by region, so only one region's rows show a source and its compaction at the same moment. */
  private boolean isBeside(Key source, Key compaction) {
    if (!own.contains(RedisKeys.all(source))) return false;
    KeyRange region = regions.floorEntry(source.header()).getValue();
    return region.contains(compaction.header());
  }

  private void charge() {
    scope.budget().keep((long) HEAP_BYTES_PER_BYTE * (out.length() - chargedLength));
    chargedLength = out.length();
  }

  /**
   * Null: the key is no series that matches.
   *
   * @param isAtHand whether the rows have that key
   * @param groups   takes the samples; null: the result has them
   */
  static FoundSeries read(SeriesQuery query, Tx rows, Key key, Predicate<Key> isAtHand, ReducedGroups groups) {
    Series series = Series.find(rows, key);
    if (series == null) return null;
    List<Label> labels = series.labels();
    if (!query.filter().matches(labels, rows.execution())) return null;
    List<Label> needed = query.grouping() == null ? query.shown().needed(labels) : query.grouping().needed(labels);
    // A series that is in no group still counts for the check of permissions.
    if (query.kind() == SeriesQuery.Kind.NAMES || query.grouping() != null && needed.isEmpty())
      return FoundSeries.named(key.name());
    if (query.isLatest() && series.sourceKey() instanceof Key source && !isAtHand.test(source))
      return FoundSeries.needing(key.name(), source.name());
    RangeQuery range = query.range();
    if (groups != null) {
      groups.add(Bytes.of(needed.getFirst().value().toByteArray()), ofMember(range, series, 0));
      return FoundSeries.labelled(key.name(), needed);
    }
    PartSamples samples = new PartSamples(rows.execution()::keep);
    if (range == null) {
      if (series.last(query.isLatest()) instanceof Sample last) samples.add(last.time(), last.value());
    } else if (query.grouping() == null) {
      samples.addAll(range.run(series, _ -> {}), false);
    } else {
      samples.addAll(ofMember(range, series, OLDER_SAMPLES_MAX), readsBackwards(range));
    }
    return new FoundSeries(key.name(), null, needed, samples.encoded());
  }

  /** Redis reduces forward, and applies the direction and COUNT to the result. */
  private static SampleRows ofMember(RangeQuery range, Series series, int older) {
    if (readsBackwards(range)) return range.run(series, true, plus(range.count(), older), _ -> {});
    // With one sample more than COUNT, no series ends early, which would change the order of a sum's terms.
    return range.run(series, false, range.isReverse() ? Long.MAX_VALUE : plus(range.count(), 1), _ -> {});
  }

  /** Buckets may have other values backwards. */
  private static boolean readsBackwards(RangeQuery range) {
    return range.isReverse() && range.aggregators().isEmpty();
  }

  private static long plus(long count, int more) { return Math.min(count, Long.MAX_VALUE - more) + more; }
}
