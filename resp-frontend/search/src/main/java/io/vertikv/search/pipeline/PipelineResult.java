package io.vertikv.search.pipeline;

import io.vertikv.search.index.SearchRound;
import io.vertikv.store.bytes.Bytes;
import java.util.List;

/**
 * The rows after some or all steps.
 *
 * @param total      the rows that there would be without a LIMIT or MAX after the last GROUPBY
 * @param pageToLoad not null: there is no result yet, since the page lacks fields; for {@link SearchRound#at}
 */
public record PipelineResult(long total, List<PipelineRow> rows, Bytes pageToLoad) {
  PipelineResult(long total, List<PipelineRow> rows) { this(total, rows, null); }

  static PipelineResult afterLoading(Bytes page) { return new PipelineResult(0, List.of(), page); }
}
