package io.vertikv.search.aggregate;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.pipeline.PipelineBuilder;
import io.vertikv.search.pipeline.StepWords;
import io.vertikv.search.query.OptionWords;
import io.vertikv.search.query.QueryOptions;
import io.vertikv.store.bytes.Bytes;

/** The arguments of FT.AGGREGATE after the query. */
final class AggregateOptions {
  /** Not for clients: a cursor adds it with a key's header and a count, to ask for so many rows behind that key. */
  static final String PAGE = "_PAGE";
  static final int QUERY_AT = 2;
  private static final int DEFAULT_PAGE_ROWS = 1000;
  /** Also the default. */
  private static final int IDLE_MILLIS_MAX = 300_000;

  final QueryOptions query = new QueryOptions();
  final PipelineBuilder steps;
  boolean addsScores;
  boolean hasCursor;
  int pageRows = DEFAULT_PAGE_ROWS;
  int idleMillis = IDLE_MILLIS_MAX;
  /** The header of the last key of the page before; empty: there is none. */
  Bytes after = Bytes.EMPTY;

  AggregateOptions(IndexSpec index, Args args, QueryBudget budget) {
    OptionWords words = new OptionWords(args, QUERY_AT + 1);
    steps = new PipelineBuilder(index, budget);
    while (words.hasMore()) {
      budget.spend(1);
      if (words.skip("ADDSCORES")) addsScores = true;
      else if (words.skip("WITHCURSOR")) readCursor(words);
      else if (hasCursor && words.skip(PAGE)) {
        after = Bytes.of(words.bytes(PAGE));
        pageRows = StepWords.positive(words, PAGE);
      } else if (!(steps.read(words) || words.offer(query) || StepWords.readSetting(words, budget)
          || words.skip("WITHCOUNT") || words.skip("WITHOUTCOUNT")))
        throw StepWords.unknown(words, QUERY_AT, "<main>");
    }
  }

  private void readCursor(OptionWords words) {
    hasCursor = true;
    while (true) {
      if (words.skip("COUNT")) pageRows = StepWords.positive(words, "COUNT");
      else if (words.skip("MAXIDLE")) idleMillis = Math.min(StepWords.positive(words, "MAXIDLE"), IDLE_MILLIS_MAX);
      else return;
    }
  }
}
