package io.vertikv.search.pipeline;

import io.vertikv.search.index.SearchRound;
import java.util.function.Predicate;

/**
 * Says which rows of a store's part come with their fields.
 *
 * @param partBytesMax the first row that would take the part beyond this size comes without fields, as do all later rows
 */
record LoadedRows(Predicate<PipelineRow> wanted, long partBytesMax) {
  static final LoadedRows ALL = of(_ -> true);
  static final LoadedRows NONE = of(_ -> false);

  static LoadedRows of(Predicate<PipelineRow> wanted) { return new LoadedRows(wanted, Long.MAX_VALUE); }

  /** Before the page is located. If these rows cover the page, they save a round. */
  static LoadedRows early(SearchRound round, PipelineStep.Arrange step) {
    boolean isLikely = step.count() > 0 && !round.seeksPage(step.offset(), step.count());
    return new LoadedRows(_ -> isLikely, SearchRound.EARLY_BYTES_MAX);
  }
}
