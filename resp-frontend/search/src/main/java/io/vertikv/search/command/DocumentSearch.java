package io.vertikv.search.command;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.ReplyCodec;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.Slice;
import io.vertikv.search.document.LoadedValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.match.BestHits;
import io.vertikv.search.match.HitOrder;
import io.vertikv.search.match.SearchHit;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.MalformedBytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * FT.SEARCH. Each store sends its first {@code offset + limit} hits with their contents, or all its nearest if KNN is sorted by anything else. A store that answers alone
 * loads only the page.
 *
 * <pre>
 * a store's part: total varint | highest score f64 | count varint | hit*
 * hit:            name sized | score f64 | with KNN, distance f64 | sort value | has contents u8 | payload and fields as replies, if it has
 * sort value:     0 u8 | 1 u8, number f64 | 2 u8, text sized
 * </pre>
 */
final class DocumentSearch implements IndexRead {
  static final ReadCommand COMMAND = new ReadCommand(ReadCommand.spec("FT.SEARCH", -3)
      .syntax("index query [NOCONTENT] [VERBATIM] [NOSTOPWORDS] [WITHSCORES] [WITHPAYLOADS] [WITHSORTKEYS]"
          + " [FILTER field min max] [GEOFILTER geofield longitude latitude radius unit] [INKEYS numkeys name [name ...]]"
          + " [INFIELDS numfields infield [infield ...]] [RETURN numreturned returned [returned ...]]"
          + " [SUMMARIZE [summary [summary ...]]] [HIGHLIGHT [highlight [highlight ...]]] [SLOP slop]"
          + " [TIMEOUT milliseconds] [INORDER] [LANGUAGE language] [SCORER scorer] [SORTBY sortby [ASC|DESC]]"
          + " [LIMIT offset count] [PARAMS numargs param [param ...]] [DIALECT dialect]")
      .doc(MODULE, "8.0.0", "O(N) with N matching documents", "Finds the documents of an index that match a query."),
      DocumentSearch::new);
  private static final int HIT_BYTES = 256;
  private static final int NUMBER = 1;
  private static final int TEXT = 2;

  private final IndexSpec index;
  private final SearchArguments arguments;
  private final SearchQuery.Nearest nearest;

  /** @param fields null if the hit is known not to be on the page */
  private record Row(SearchHit hit, RespReply payload, RespReply fields) {}

  private DocumentSearch(IndexSpec index, Args args, QueryBudget budget) {
    this.index = index;
    arguments = new SearchArguments(index, args, budget);
    nearest = arguments.query().nearest();
  }

  @Override
  public byte[] runAtStore(QueryScope scope) {
    long end = arguments.offset() + arguments.limit();
    // Only the merge knows which of a store's nearest are among the nearest of all.
    long count = nearest != null && !scope.isWhole() && end > 0 && !isByDistance() ? nearest.count() : end;
    BestHits best = BestHits.of(index, scope, arguments.query(), arguments.order(), count);
    List<SearchHit> hits = best.hits();
    HitContents contents = new HitContents(index, arguments, scope);
    ByteWriter out = new ByteWriter().varint(best.total()).u64(Double.doubleToLongBits(best.highestScore()))
        .varint(hits.size());
    for (int i = 0; i < hits.size(); i++) {
      write(hits.get(i), out);
      boolean mayBeShown = !scope.isWhole() || i >= arguments.offset();
      out.u8(mayBeShown ? 1 : 0);
      if (mayBeShown) contents.write(hits.get(i), out);
    }
    return out.finish();
  }

  private boolean isByDistance() {
    HitOrder order = arguments.order();
    return order.sortBy() == null
        ? arguments.query().formula() == ScoreFormula.NONE
        : arguments.query().distanceNamed(order.sortBy()) == 0 && !order.isDescending();
  }

  private void write(SearchHit hit, ByteWriter out) {
    out.sized(hit.name().toByteArray()).u64(Double.doubleToLongBits(hit.score()));
    if (nearest != null) out.u64(Double.doubleToLongBits(hit.distances().getFirst()));
    LoadedValue sortValue = hit.sortValue();
    if (sortValue == null) out.u8(0);
    else if (sortValue.number() != null) out.u8(NUMBER).u64(Double.doubleToLongBits(sortValue.number()));
    else out.u8(TEXT).sized(sortValue.text().toByteArray());
  }

  private Row read(ByteReader in) {
    Slice name = Slice.of(in.sized());
    double score = Double.longBitsToDouble(in.u64());
    List<Double> distances = nearest == null ? List.of() : List.of(Double.longBitsToDouble(in.u64()));
    LoadedValue sortValue = switch (in.u8()) {
      case 0 -> null;
      case NUMBER -> LoadedValue.of(Double.longBitsToDouble(in.u64()));
      case TEXT -> LoadedValue.of(Slice.of(in.sized()));
      default -> throw new MalformedBytes("unknown kind of sort value");
    };
    SearchHit hit = new SearchHit(name, score, distances, sortValue);
    return in.u8() == 0
        ? new Row(hit, null, null)
        : new Row(hit, ReplyCodec.readInPlace(in), ReplyCodec.readInPlace(in));
  }

  @Override
  public RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget) {
    List<Row> rows = new ArrayList<>();
    long total = 0;
    double highestScore = 0;
    for (byte[] part : parts) {
      ByteReader in = new ByteReader(part);
      total += in.varint();
      highestScore = Math.max(highestScore, Double.longBitsToDouble(in.u64()));
      int count = in.count();
      budget.keep((long) HIT_BYTES * count);
      rows.addAll(in.list(count, this::read));
      in.expectEnd();
    }
    if (nearest != null) total = Math.min(total, nearest.count());
    if (nearest != null && rows.size() > nearest.count()) {
      rows.sort(Comparator.comparing(Row::hit, SearchHit.NEAREST_FIRST));
      rows.subList(nearest.count(), rows.size()).clear();
    }
    rows.sort(Comparator.comparing(Row::hit, arguments.order()));
    List<Row> page = rows.stream().skip(arguments.offset()).limit(arguments.limit()).toList();
    boolean isNormalized = arguments.query().formula() == ScoreFormula.BM25STD_NORM && highestScore > 0;
    double unit = isNormalized ? highestScore : 1;
    return asker.protocol() == 3 ? asMap(total, page, unit) : asArray(total, page, unit);
  }

  /** @param unit scores are divided by it */
  private void eachItem(Row row, double unit, BiConsumer<String, RespReply> items) {
    items.accept("id", LoadedValue.of(row.hit().name()).reply());
    if (arguments.withScores()) items.accept("score", RespReply.decimal(row.hit().score() / unit));
    if (arguments.withPayloads()) items.accept("payload", row.payload());
    if (arguments.withSortKeys()) items.accept("sortkey", sortKey(row.hit().sortValue()));
    if (arguments.hasContent()) items.accept("extra_attributes", row.fields());
  }

  private static RespReply sortKey(LoadedValue value) {
    if (value == null) return RespReply.NIL;
    if (value.number() != null) return RespReply.bulk("#" + Numbers.textOf17Digits(value.number()));
    return RespReply.bulk(new ByteWriter().u8('$').raw(value.text().toByteArray()).toByteArray());
  }

  private RespReply asArray(long total, List<Row> page, double unit) {
    List<RespReply> items = new ArrayList<>(List.of(RespReply.integer(total)));
    for (Row row : page) eachItem(row, unit, (_, item) -> items.add(item));
    return RespReply.array(items);
  }

  private RespReply asMap(long total, List<Row> page, double unit) {
    List<RespReply> results = new ArrayList<>();
    for (Row row : page) {
      List<RespReply> flat = new ArrayList<>();
      eachItem(row, unit, (name, item) -> Collections.addAll(flat, RespReply.simple(name), item));
      Collections.addAll(flat, RespReply.simple("values"), RespReply.EMPTY_ARRAY);
      results.add(RespReply.map(flat));
    }
    return RespReply.map(List.of(RespReply.simple("attributes"), RespReply.EMPTY_ARRAY, RespReply.simple("format"),
        RespReply.simple("STRING"), RespReply.simple("results"), RespReply.array(results),
        RespReply.simple("total_results"), RespReply.integer(total), RespReply.simple("warning"),
        RespReply.EMPTY_ARRAY));
  }
}
