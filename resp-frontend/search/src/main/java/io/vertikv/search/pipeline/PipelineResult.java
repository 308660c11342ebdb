package io.vertikv.search.pipeline;

import java.util.List;

/** @param total the rows that there would be without a LIMIT or MAX after the last GROUPBY */
public record PipelineResult(long total, List<PipelineRow> rows) {}
