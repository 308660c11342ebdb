package io.vertikv.search.aggregate;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.KeyHash;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.search.command.IndexRead;
import io.vertikv.search.command.ReadCommand;
import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.pipeline.BestRows;
import io.vertikv.search.pipeline.PipelineBuilder;
import io.vertikv.search.pipeline.PipelineResult;
import io.vertikv.search.pipeline.PipelineRow;
import io.vertikv.search.pipeline.RowOrder;
import io.vertikv.search.pipeline.RowPipeline;
import io.vertikv.search.pipeline.StoreScan;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.SearchParser;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;

/** One FT.AGGREGATE. With WITHCURSOR its reply is {@link CursorRows}, from which {@link CursorCommands} makes the client's. */
public final class AggregateRead implements IndexRead {
  public static final ReadCommand COMMAND = new ReadCommand(
      ReadCommand.spec("FT.AGGREGATE", -3).syntax("index query [option...]").doc(MODULE, "8.0.0",
          "O(N) with N matching documents", "Loads, computes, filters, groups and sorts the documents that match a query."),
      AggregateRead::new);

  /** A page first searches a 4,096th of the database's keys, and then each time so many times more. */
  private static final long FIRST_WINDOW = RedisKeys.placeInDatabase(KeyHash.SLOTS / 4096, 0);
  private static final int WINDOW_GROWTH = 8;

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
    distanceSlots = query.distances().stream().mapToInt(distance -> options.steps.provide(distance.name(), true)).toArray();
    scoreSlot = options.addsScores ? options.steps.provide("__score", true) : -1;
    RowPipeline whole = options.steps.build(query.clause(), options.query.dialect());
    pagedLength = options.hasCursor && !ranksFirst() ? whole.unsortedLength() : OptionalLong.empty();
    pipeline = pagedLength.isPresent() ? whole.page(pageRows()) : whole;
  }

  private long pageRows() { return Math.min(options.pageRows, pagedLength.orElseThrow()); }

  /** True: no step can run before the hits of all stores are known, since they decide which are the nearest, or the highest score. */
  private boolean ranksFirst() { return query.nearest() != null || query.formula() == ScoreFormula.BM25STD_NORM; }

  private BestRows ranking(QueryBudget budget) {
    return query.nearest() != null
        ? new BestRows(RowOrder.by(distanceSlots[0], false), query.nearest().count(), budget)
        : new BestRows(RowOrder.by(scoreSlot, true), Long.MAX_VALUE, budget);
  }

  @Override
  public byte[] runAtStore(QueryScope scope) {
    if (ranksFirst()) {
      BestRows ranking = ranking(scope.budget());
      search(scope, ranking::add);
      return pipeline.partOf(List.of(ranking), scope);
    }
    StoreScan scan = new StoreScan(pipeline, scope);
    if (pagedLength.isPresent()) searchPage(scope, scan);
    else search(scope, scan::add);
    return scan.finish();
  }

  private void search(QueryScope scope, Consumer<PipelineRow> rows) {
    scope.view().search(scope, query, match -> {
      PipelineRow row = pipeline.rowOf(scope.db(), match);
      if (options.addsScores) row.set(scoreSlot, RowValue.of(match.score()));
      for (int i = 0; i < distanceSlots.length; i++)
        if (match.distance(i) instanceof Double distance) row.set(distanceSlots[i], RowValue.of(distance.doubleValue()));
      rows.accept(row);
    });
  }

  /** Searches growing windows of keys until the page is full. If each page visited all hits, an export would take quadratic time. */
  private void searchPage(QueryScope scope, StoreScan scan) {
    KeyRange database = RedisKeys.database(scope.db());
    byte[] start = options.after == null ? database.start() : Arrays.copyOf(options.after, options.after.length + 1);
    long end = RedisKeys.placeAt(start);
    for (long width = FIRST_WINDOW; end < RedisKeys.placeInDatabase(KeyHash.SLOTS, 0) && !scan.isComplete(); width *= WINDOW_GROWTH) {
      end += width;
      KeyRange window = new KeyRange(start,
          RedisKeys.databaseFrom(scope.db(), (int) Math.min(end >>> Integer.SIZE, KeyHash.SLOTS), end).start());
      List<KeyRange> ranges = scope.ranges().stream().map(window::intersect).filter(range -> !range.isEmpty()).toList();
      if (!ranges.isEmpty())
        search(new QueryScope(scope.view(), scope.db(), scope.rows(), ranges, false, scope.built(), scope.budget()), scan::add);
      start = window.end();
    }
  }

  @Override
  public RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget) {
    PipelineResult result = ranksFirst() ? mergeRanked(parts, budget) : pipeline.merge(parts, budget);
    List<RespReply> rows = result.rows().stream().map(row -> pipeline.replyOf(row, budget)).toList();
    if (!options.hasCursor) return AggregateReply.of(result.total(), rows, asker.protocol());
    CursorRows.Source source = new CursorRows.Source(index.id(), index.name(), options.pageRows, options.idleMillis);
    if (pagedLength.isEmpty()) return CursorRows.whole(source, result.total(), rows).toReply();
    long rowsLeft = rows.size() < pageRows() ? 0 : pagedLength.getAsLong() - rows.size();
    return CursorRows.page(source, rows, rowsLeft, rows.isEmpty() ? Bytes.EMPTY : result.rows().getLast().place()).toReply();
  }

  private PipelineResult mergeRanked(List<byte[]> parts, QueryBudget budget) {
    BestRows ranking = ranking(budget);
    parts.forEach(part -> pipeline.readPart(part, List.of(ranking)));
    List<PipelineRow> rows = ranking.sorted();
    if (query.formula() == ScoreFormula.BM25STD_NORM) PipelineRow.divideByHighest(rows, scoreSlot);
    return pipeline.run(rows, budget);
  }
}
