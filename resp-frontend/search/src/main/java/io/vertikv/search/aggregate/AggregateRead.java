package io.vertikv.search.aggregate;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.index.SearchRound;
import io.vertikv.search.pipeline.BestRows;
import io.vertikv.search.pipeline.PipelineBuilder;
import io.vertikv.search.pipeline.PipelineResult;
import io.vertikv.search.pipeline.PipelineRow;
import io.vertikv.search.pipeline.RankedRows;
import io.vertikv.search.pipeline.RowOrder;
import io.vertikv.search.pipeline.RowPipeline;
import io.vertikv.search.pipeline.StoreScan;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.SearchParser;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.store.bytes.Bytes;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** One FT.AGGREGATE. With WITHCURSOR its reply is {@link CursorRows}, from which {@link CursorCommands} makes the client's. */
public final class AggregateRead implements IndexRead, RankedRows.Ranker {
  public static final ReadCommand COMMAND = new ReadCommand(
      ReadCommand.spec("FT.AGGREGATE", -3).syntax("index query [option...]").doc(MODULE, "8.0.0",
          "O(N) with N matching documents",
          "Loads, computes, filters, groups and sorts the documents that match a query."),
      AggregateRead::new);

  private final IndexSpec index;
  private final AggregateOptions options;
  private final SearchQuery query;
  private final int[] distanceSlots;
  private final int scoreSlot;
  private final RowPipeline pipeline;
  /** The most rows of a cursor that asks the stores for each page; empty: the merge makes the whole result. */
  private final OptionalLong pagedLength;

  private AggregateRead(IndexSpec index, Args args, QueryBudget budget) {
    this.index = index;
    budget.keep(PipelineBuilder.heapBytesFor(args));
    options = new AggregateOptions(index, args, budget);
    SearchQuery parsed = SearchParser.parse(index, args.bytes(AggregateOptions.QUERY_AT), options.query, budget::keep);
    query = options.addsScores ? parsed : parsed.withoutScores();
    distanceSlots = query.distances().stream().mapToInt(distance -> options.steps.provide(distance.name(), true))
        .toArray();
    scoreSlot = options.addsScores ? options.steps.provide("__score", true) : -1;
    RowPipeline whole = options.steps.build(query.clause(), options.query.dialect());
    pagedLength = options.hasCursor && !ranksFirst() ? whole.unsortedLength() : OptionalLong.empty();
    pipeline = pagedLength.isPresent() ? whole.page(pageRows()) : whole;
  }

  private long pageRows() { return Math.min(options.pageRows, pagedLength.orElseThrow()); }

  /** True: no step can run before the hits of all stores are known, since they decide which are the nearest, or the highest score. */
  private boolean ranksFirst() {
    return query.nearest() != null || query.formula() == ScoreFormula.BM25STD_NORM;
  }

  @Override
  public List<BestRows> rankings(QueryBudget budget) {
    return List.of(query.nearest() != null
        ? new BestRows(RowOrder.by(distanceSlots[0], false), query.nearest().count(), budget)
        : new BestRows(RowOrder.by(scoreSlot, true), Long.MAX_VALUE, budget));
  }

  @Override
  public List<PipelineRow> combine(List<List<PipelineRow>> ranked, QueryBudget budget) {
    if (query.formula() == ScoreFormula.BM25STD_NORM) PipelineRow.divideByHighest(ranked.getFirst(), scoreSlot);
    return ranked.getFirst();
  }

  @Override
  public SearchQuery scored() { return query; }

  @Override
  public byte[] runAtStore(QueryScope scope) {
    if (ranksFirst()) {
      List<BestRows> rankings = rankings(scope.budget());
      scope.view().search(scope, query, match -> rankings.getFirst().add(rowOf(scope, match)));
      return new RankedRows(pipeline, this).partOf(rankings, scope);
    }
    StoreScan scan = new StoreScan(pipeline, scope);
    scope.view().search(scope, query,
        pagedLength.isPresent() ? new PageSearch(scope, scan) : match -> scan.add(rowOf(scope, match)));
    return scan.finish();
  }

  private PipelineRow rowOf(QueryScope scope, SearchMatch match) {
    PipelineRow row = pipeline.rowOf(scope.db(), match);
    if (options.addsScores) row.set(scoreSlot, RowValue.of(match.score()));
    for (int i = 0; i < distanceSlots.length; i++)
      if (match.distance(i) instanceof Double distance) row.set(distanceSlots[i], RowValue.of(distance.doubleValue()));
    return row;
  }

  /** Each page visits all hits, so it passes over most of them by one number of the index. */
  private final class PageSearch implements Consumer<SearchMatch> {
    private final QueryScope scope;
    private final StoreScan scan;
    private final long placeMin = RedisKeys.placeAt(options.after.array());
    private long placeMax = Long.MAX_VALUE;

    PageSearch(QueryScope scope, StoreScan scan) {
      this.scope = scope;
      this.scan = scan;
    }

    @Override
    public void accept(SearchMatch match) {
      long place = match.place();
      if (place < placeMin || place > placeMax) return;
      PipelineRow row = rowOf(scope, match);
      if (row.place().compareTo(options.after) > 0) scan.add(row);
      if (scan.lastKept() instanceof PipelineRow last) placeMax = RedisKeys.placeAt(last.place().array());
    }
  }

  @Override
  public Conclusion conclude(List<byte[]> parts, SearchRound round, Asker asker, QueryBudget budget) {
    PipelineResult result = resultOf(parts, round, budget);
    return result.pageToLoad() instanceof Bytes page ? new Located(page) : new Replied(replyOf(result, asker, budget));
  }

  @Override
  public RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget) {
    return replyOf(resultOf(parts, SearchRound.ONLY, budget), asker, budget);
  }

  private PipelineResult resultOf(List<byte[]> parts, SearchRound round, QueryBudget budget) {
    return ranksFirst()
        ? new RankedRows(pipeline, this).merge(parts, round, budget)
        : pipeline.merge(parts, round, budget);
  }

  private RespReply replyOf(PipelineResult result, Asker asker, QueryBudget budget) {
    List<RespReply> rows = result.rows().stream().map(row -> pipeline.replyOf(row, budget)).toList();
    if (!options.hasCursor) return AggregateReply.of(result.total(), rows, asker.protocol());
    CursorRows.Source source = new CursorRows.Source(index.id(), index.name(), options.pageRows, options.idleMillis);
    if (pagedLength.isEmpty()) return CursorRows.whole(source, result.total(), rows).toReply();
    long rowsLeft = rows.size() < pageRows() ? 0 : pagedLength.getAsLong() - rows.size();
    return CursorRows.page(source, rows, rowsLeft, rows.isEmpty() ? Bytes.EMPTY : result.rows().getLast().place())
        .toReply();
  }
}
