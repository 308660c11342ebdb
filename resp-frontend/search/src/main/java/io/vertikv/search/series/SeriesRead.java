package io.vertikv.search.series;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.series.Label;
import io.vertikv.redis.series.RangeQuery;
import io.vertikv.redis.series.Sample;
import io.vertikv.redis.series.Series;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.command.IndexRead;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.store.RangeSet;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/**
 * One query by label. A store reads and aggregates its own series, and its part is a sequence of {@link FoundSeries}. If
 * LATEST needs a source on another store, the client's node reads that series together with its source.
 */
final class SeriesRead implements IndexRead {
  private static final int HIT_BYTES = 128;

  private final SeriesQuery query;

  SeriesRead(SeriesQuery query) { this.query = query; }

  @Override
  public byte[] runAtStore(QueryScope scope) {
    QueryBudget budget = scope.budget();
    List<Key> hits = new ArrayList<>();
    scope.view().search(scope, query.filter().candidates(), hit -> {
      budget.keep(HIT_BYTES + 2L * hit.name().length());
      hits.add(new Key(scope.db(), hit.name().toByteArray()));
    });
    RangeSet own = new RangeSet(scope.ranges());
    ByteWriter out = new ByteWriter();
    for (Key key : hits) {
      budget.spend(1);
      FoundSeries found = read(scope.rows(), key, source -> own.contains(RedisKeys.all(source)));
      scope.rows().execution().dropKept();
      if (found == null) continue;
      budget.keep(2 * found.heapBytes());
      found.writeTo(out);
    }
    return out.finish();
  }

  /** Null: the key is no series that matches. @param isAtHand whether the rows have that key */
  private FoundSeries read(Tx rows, Key key, Predicate<Key> isAtHand) {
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
    PartSamples samples = new PartSamples(rows.execution()::keep);
    readSamples(series, samples);
    return new FoundSeries(key.name(), null, needed, samples.encoded());
  }

  private void readSamples(Series series, PartSamples samples) {
    RangeQuery range = query.range();
    if (range == null) {
      if (series.last(query.isLatest()) instanceof Sample last) samples.add(last.time(), last.value());
    } else if (query.grouping() == null) {
      samples.addAll(range.run(series, _ -> {}));
    } else {
      // Redis reduces forward, and applies the direction and COUNT to the result. With one sample more than COUNT, no
      // series ends early, which would change the order of a sum's terms.
      boolean needsAll = range.isReverse() || range.count() == Long.MAX_VALUE;
      samples.addAll(range.run(series, false, needsAll ? Long.MAX_VALUE : range.count() + 1, _ -> {}));
    }
  }

  @Override
  public List<Remainder> remainders(List<byte[]> parts, int db, QueryBudget budget) {
    List<Remainder> remainders = new ArrayList<>();
    if (query.isLatest()) FoundSeries.readAll(parts, found -> {
      if (found.source() == null) return;
      budget.keep(2 * found.heapBytes());
      Key key = new Key(db, found.name());
      remainders.add(new Remainder(List.of(key.header(), RedisKeys.header(db, found.source())),
          tx -> read(tx, key, _ -> true) instanceof FoundSeries whole
              ? whole.writeTo(new ByteWriter()).finish()
              : new byte[0]));
    });
    return remainders;
  }

  @Override
  public RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget) {
    List<FoundSeries> all = new ArrayList<>();
    FoundSeries.readAll(parts, found -> {
      if (found.source() != null) return;
      budget.spend(1);
      budget.keep(found.heapBytes());
      all.add(found);
    });
    all.sort(Comparator.comparing(FoundSeries::name, Arrays::compareUnsigned));
    return new SeriesReplies(query, asker, budget).of(all);
  }
}
