package io.vertikv.search.series;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.read.IndexRead;
import io.vertikv.store.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * One query by label. Each store runs a {@link SeriesScan}. If LATEST needs a source in another region, the client's node
 * reads that series together with its source.
 */
final class SeriesRead implements IndexRead {
  private static final int REMAINDER_BYTES = 256;

  private final SeriesQuery query;

  SeriesRead(SeriesQuery query) { this.query = query; }

  @Override
  public byte[] runAtStore(QueryScope scope) { return new SeriesScan(query, scope).run(); }

  @Override
  public List<Remainder> remainders(List<byte[]> parts, int db, QueryBudget budget) {
    List<Remainder> remainders = new ArrayList<>();
    if (query.isLatest()) SeriesPlace.readAll(parts, (_, found) -> {
      if (found.source() == null) return;
      budget.keep(REMAINDER_BYTES + 2L * (found.name().length + found.source().length));
      Key key = new Key(db, found.name());
      remainders.add(new Remainder(List.of(key.header(), RedisKeys.header(db, found.source())),
          tx -> SeriesScan.read(query, tx, key, _ -> true, null) instanceof FoundSeries whole
              ? whole.writeTo(new ByteWriter()).finish()
              : new byte[0]));
    }, _ -> {});
    return remainders;
  }

  @Override
  public RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget) {
    List<SeriesPlace> all = new ArrayList<>();
    ReducedGroups reduced = new ReducedGroups(query, budget);
    SeriesPlace.readAll(parts, (place, found) -> {
      if (found.source() != null) return;
      budget.spend(1);
      budget.keep(SeriesPlace.HEAP_BYTES);
      all.add(place);
    }, reduced::addFrom);
    all.sort(SeriesPlace.BY_NAME);
    return new SeriesReplies(query, asker, budget).of(all, reduced);
  }
}
