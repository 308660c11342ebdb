package io.vertikv.search.command;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.ReplyCodec;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Numbers;
import io.vertikv.search.document.LoadedValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchRound;
import io.vertikv.search.match.BestHits;
import io.vertikv.search.match.HitOrder;
import io.vertikv.search.match.SearchHit;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * FT.SEARCH. Each store sends its first {@code offset + limit} hits, or all its nearest if KNN is sorted by anything else. A store that
 * answers alone loads only the page. The others load hits only for an early page, and only up to a size. If the page then has a hit
 * without its fields, a further round asks for the {@link PageBounds}.
 *
 * <pre>
 * a store's part: total varint | highest score f64 | count varint | row*
 * row:            {@link HitCodec hit} | has contents u8 | payload and fields as replies, if it has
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

  private final IndexSpec index;
  private final SearchArguments arguments;
  private final SearchQuery.Nearest nearest;
  private final HitCodec codec;

  /** @param fields null if the store has not loaded them */
  private record Row(SearchHit hit, RespReply payload, RespReply fields) {}

  /** The hits of all stores, in order. */
  private record Ranking(long total, double highestScore, List<Row> rows) {}

  private DocumentSearch(IndexSpec index, Args args, QueryBudget budget) {
    this.index = index;
    arguments = new SearchArguments(index, args, budget);
    nearest = arguments.query().nearest();
    codec = new HitCodec(nearest != null);
  }

  @Override
  public SearchQuery scored() { return arguments.query(); }

  @Override
  public byte[] runAtStore(QueryScope scope) {
    PageBounds bounds = PageBounds.of(scope.round(), codec);
    BestHits best = BestHits.behind(bounds == null || nearest != null ? null : bounds.after(), index, scope,
        arguments.query(), arguments.order(), hitsToSend(scope, bounds));
    List<SearchHit> hits = best.hits();
    HitContents contents = new HitContents(index, arguments, scope);
    ByteWriter out = new ByteWriter().varint(best.total()).u64(Double.doubleToLongBits(best.highestScore()))
        .varint(hits.size());
    boolean isEarly = bounds == null && mayLoadLater(scope);
    boolean hasRoom = !isEarly || !scope.round().seeksPage(arguments.offset(), arguments.limit());
    for (int i = 0; i < hits.size(); i++) {
      codec.write(hits.get(i), out);
      int markAt = out.length();
      boolean isLoaded = bounds == null
          ? hasRoom && (!scope.isWhole() || i >= arguments.offset())
          : bounds.encloses(hits.get(i), arguments.order());
      out.u8(isLoaded ? 1 : 0);
      if (isLoaded) contents.write(hits.get(i), out);
      if (isEarly && isLoaded && out.length() > SearchRound.EARLY_BYTES_MAX) {
        // One hit may be larger than a part may be, and need not be on the page.
        hasRoom = false;
        out.cutBack(markAt);
        out.u8(0);
      }
    }
    return out.finish();
  }

  private long hitsToSend(QueryScope scope, PageBounds bounds) {
    if (bounds != null) return nearest == null ? arguments.limit() : nearest.count();
    long end = arguments.offset() + arguments.limit();
    // Only the merge knows which of a store's nearest are among the nearest of all, and so also their highest score.
    boolean needsAllNearest = nearest != null && !scope.isWhole() && end > 0 && (!isByDistance() || isNormalized());
    return needsAllNearest ? nearest.count() : end;
  }

  /** Whether a store may leave the contents of its hits to a round that has located the page. */
  private boolean mayLoadLater(QueryScope scope) {
    return !scope.isWhole() && scope.round().mayRepeat() && (arguments.hasContent() || arguments.withPayloads());
  }

  private boolean isByDistance() {
    HitOrder order = arguments.order();
    return order.sortBy() == null
        ? arguments.query().formula() == ScoreFormula.NONE
        : arguments.query().distanceNamed(order.sortBy()) == 0 && !order.isDescending();
  }

  private boolean isNormalized() { return arguments.query().formula() == ScoreFormula.BM25STD_NORM; }

  private Row read(ByteReader in) {
    SearchHit hit = codec.read(in);
    return in.u8() == 0
        ? new Row(hit, null, null)
        : new Row(hit, ReplyCodec.readInPlace(in), ReplyCodec.readInPlace(in));
  }

  @Override
  public RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget) {
    Ranking ranking = rank(parts, budget);
    return reply(ranking, page(ranking, arguments.offset()), asker);
  }

  @Override
  public Conclusion conclude(List<byte[]> parts, SearchRound round, Asker asker, QueryBudget budget) {
    Ranking ranking = rank(parts, budget);
    PageBounds bounds = PageBounds.of(round, codec);
    List<Row> page = page(ranking, bounds == null
        ? arguments.offset()
        : ranking.rows().stream().takeWhile(row -> bounds.isBeforePage(row.hit(), arguments.order())).count());
    if (page.stream().allMatch(row -> row.fields() != null)) return new Replied(reply(ranking, page, asker));
    // Writes have taken hits out of the bounds. Without a last hit, the next round is the last.
    if (bounds != null) return new Located(new PageBounds(bounds.after(), null).encode(codec));
    SearchHit after = arguments.offset() == 0 ? null : ranking.rows().get((int) arguments.offset() - 1).hit();
    return new Located(new PageBounds(after, page.getLast().hit()).encode(codec));
  }

  private Ranking rank(List<byte[]> parts, QueryBudget budget) {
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
      highestScore = rows.stream().mapToDouble(row -> row.hit().score()).max().orElse(0);
    }
    rows.sort(Comparator.comparing(Row::hit, arguments.order()));
    return new Ranking(total, highestScore, rows);
  }

  private List<Row> page(Ranking ranking, long skipped) {
    return ranking.rows().stream().skip(skipped).limit(arguments.limit()).toList();
  }

  private RespReply reply(Ranking ranking, List<Row> page, Asker asker) {
    double unit = isNormalized() && ranking.highestScore() > 0 ? ranking.highestScore() : 1;
    return asker.protocol() == 3 ? asMap(ranking.total(), page, unit) : asArray(ranking.total(), page, unit);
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
