package io.vertikv.search.hybrid;

import static io.vertikv.redis.command.CommandSpec.Group.MODULE;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.resp.session.Session;
import io.vertikv.search.cluster.IndexQueries;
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
import io.vertikv.search.pipeline.StepWords;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.query.QueryOptions;
import io.vertikv.search.query.ScoreFormula;
import io.vertikv.search.query.SearchParser;
import io.vertikv.search.query.SearchQuery;
import io.vertikv.search.read.IndexRead;
import io.vertikv.search.read.ReadCommand;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.Bytes;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** One FT.HYBRID. */
public final class HybridSearch implements IndexRead, RankedRows.Ranker {
  public static final ReadCommand COMMAND = new ReadCommand(
      ReadCommand.spec("FT.HYBRID", -7).syntax("index [2] SEARCH query VSIM field vector [option...]").doc(MODULE,
          "8.4.0", "O(N) with N documents that match the text", "Ranks documents by both a text query and a vector."),
      HybridSearch::new);

  private static final String SCORE = "__score";
  private static final int SUBQUERIES = 2;
  private static final double NANOS_PER_MILLI = 1e6;

  private final QueryOptions options = new QueryOptions();
  private final VectorSubquery vectors;
  private final RankFusion fusion;
  private final SearchQuery textQuery;
  private final SearchQuery vectorQuery;
  private final int textSlot;
  /** It holds the distance until the rankings are merged, and then the similarity. */
  private final int vectorSlot;
  private final int scoreSlot;
  private final RowPipeline pipeline;

  private HybridSearch(IndexSpec index, Args args, QueryBudget budget) {
    budget.keep(PipelineBuilder.heapBytesFor(args));
    options.dialect(2);
    OptionWords words = new OptionWords(args, 2);
    if (words.hasInteger() && words.integer("the count of subqueries") != SUBQUERIES)
      throw new CommandError("FT.HYBRID currently supports only two subqueries");
    if (!words.skip("SEARCH")) throw new CommandError("SEARCH argument is required");
    byte[] text = words.bytes("SEARCH");
    String textAlias = readTextOptions(args, words);
    vectors = new VectorSubquery(index, words);
    fusion = words.skip("COMBINE") ? RankFusion.read(words) : RankFusion.DEFAULT;
    PipelineBuilder steps = readSteps(index, args, words, budget);
    textQuery = VectorSubquery.withoutVectors(SearchParser.parse(index, text, options, budget::keep), "SEARCH");
    vectorQuery = vectors.query(options, fusion.window(), budget);
    textSlot = steps.provide(textAlias, true);
    vectorSlot = steps.provide(vectors.alias(), true);
    scoreSlot = fusion.alias() == null ? steps.provide(SCORE, !steps.hasLoad()) : steps.provide(fusion.alias(), true);
    steps.provideKey(!steps.hasLoad());
    pipeline = steps.build(textQuery.clause(), options.dialect());
  }

  /** Reads up to the word VSIM, and returns the alias of the text's score, or null. */
  private String readTextOptions(Args args, OptionWords words) {
    String alias = null;
    while (!words.skip("VSIM")) {
      if (!words.hasMore()) throw new CommandError("VSIM argument is required");
      if (args.is(words.position(), "SCORER")) words.offer(options);
      else if (words.skip("YIELD_SCORE_AS")) alias = words.text("YIELD_SCORE_AS");
      else throw new CommandError("Unknown argument `" + Letters.shown(words.bytes("SEARCH")) + "` in SEARCH");
    }
    return alias;
  }

  private PipelineBuilder readSteps(IndexSpec index, Args args, OptionWords words, QueryBudget budget) {
    PipelineBuilder steps = new PipelineBuilder(index, budget);
    boolean isUnsorted = false;
    while (words.hasMore()) {
      budget.spend(1);
      if (args.is(words.position(), "PARAMS")) words.offer(options);
      else if (words.skip("NOSORT")) isUnsorted = true;
      else if (Stream.of("DIALECT", "WITHCURSOR", "EXPLAINSCORE").anyMatch(name -> args.is(words.position(), name)))
        throw new CommandError(words.text("FT.HYBRID").toUpperCase(Locale.ROOT) + " is not supported in FT.HYBRID");
      else if (!steps.read(words) && !StepWords.readSetting(words, budget)) throw StepWords.unknown(words, "FT.HYBRID");
    }
    if (isUnsorted && steps.endsSorted()) throw new CommandError("NOSORT is not allowed with SORTBY");
    if (!isUnsorted) steps.limitByDefault();
    return steps;
  }

  /** Runs the command for a session, on its loop, and adds the time that it took to the reply. */
  public static void run(IndexQueries queries, Session session, Args args, Consumer<RespReply> then) {
    long startNanos = session.loop().nanoTime();
    queries.run(session, args, session.protocol(), reply -> {
      RespReply millis = RespReply.decimal((session.loop().nanoTime() - startNanos) / NANOS_PER_MILLI);
      then.accept(reply instanceof RespReply.MapOf(List<RespReply> flat)
          ? RespReply.map(Stream.concat(flat.stream(), Stream.of(RespReply.simple("execution_time"), millis)).toList())
          : reply);
    });
  }

  /** That of the text, and that of the vector. */
  @Override
  public List<BestRows> rankings(QueryBudget budget) {
    return List.of(new BestRows(RowOrder.by(textSlot, true), fusion.window(), budget),
        new BestRows(RowOrder.by(vectorSlot, false), vectors.ranked(fusion.window()), budget));
  }

  @Override
  public SearchQuery scored() { return textQuery; }

  @Override
  public byte[] runAtStore(QueryScope scope) {
    List<BestRows> rankings = rankings(scope.budget());
    rank(scope, textQuery, textSlot, SearchMatch::score, rankings.getFirst());
    rank(scope, vectorQuery, vectorSlot, match -> match.distance(0), rankings.getLast());
    return new RankedRows(pipeline, this).partOf(rankings, scope);
  }

  private void rank(QueryScope scope, SearchQuery query, int slot, ToDoubleFunction<SearchMatch> value,
      BestRows ranking) {
    scope.view().search(scope, query, match -> {
      PipelineRow row = pipeline.rowOf(scope.db(), match);
      row.set(slot, RowValue.of(value.applyAsDouble(match)));
      ranking.add(row);
    });
  }

  @Override
  public Conclusion conclude(List<byte[]> parts, SearchRound round, Asker asker, QueryBudget budget) {
    PipelineResult result = new RankedRows(pipeline, this).merge(parts, round, budget);
    return result.pageToLoad() instanceof Bytes page ? new Located(page) : new Replied(replyOf(result, budget));
  }

  @Override
  public RespReply merge(List<byte[]> parts, Asker asker, QueryBudget budget) {
    return replyOf(new RankedRows(pipeline, this).merge(parts, SearchRound.ONLY, budget), budget);
  }

  private RespReply replyOf(PipelineResult result, QueryBudget budget) {
    return RespReply.map(List.of(
        RespReply.simple("total_results"), RespReply.integer(result.total()),
        RespReply.simple("results"),
        RespReply.array(result.rows().stream().map(row -> pipeline.replyOf(row, budget)).toList()),
        RespReply.simple("warnings"), RespReply.EMPTY_ARRAY));
  }

  /** One row for each document, by falling combined score. */
  @Override
  public List<PipelineRow> combine(List<List<PipelineRow>> ranked, QueryBudget budget) {
    List<PipelineRow> byText = ranked.getFirst();
    List<PipelineRow> byVector = ranked.getLast();
    if (textQuery.formula() == ScoreFormula.BM25STD_NORM) PipelineRow.divideByHighest(byText, textSlot);
    budget.keep(2L * RowValue.OVERHEAD_BYTES * (byText.size() + byVector.size()));
    Map<Bytes, PipelineRow> documents = new LinkedHashMap<>();
    int rank = 0;
    for (PipelineRow row : byText) {
      row.set(scoreSlot, RowValue.of(fusion.ofText(++rank, row.numberAt(textSlot))));
      documents.put(row.place(), row);
    }
    rank = 0;
    for (PipelineRow near : byVector) {
      double similarity = vectors.similarity(near.numberAt(vectorSlot));
      PipelineRow row = documents.computeIfAbsent(near.place(), _ -> near);
      double ofText = row.get(scoreSlot) == null ? 0 : row.numberAt(scoreSlot);
      row.set(vectorSlot, RowValue.of(similarity));
      row.set(scoreSlot, RowValue.of(ofText + fusion.ofVector(++rank, similarity)));
    }
    return documents.values().stream().sorted(RowOrder.by(scoreSlot, true)).toList();
  }
}
