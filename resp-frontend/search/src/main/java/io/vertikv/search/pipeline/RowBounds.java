package io.vertikv.search.pipeline;

import io.vertikv.search.index.SearchRound;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.Arrays;
import java.util.List;

/**
 * Where an earlier round has found the page of a {@link StoreScan}. The page consists of the first rows behind {@code after}.
 *
 * <pre>
 * (has row u8 | the row's place and the values that decide its order?) twice
 * </pre>
 *
 * Unless the round {@linkplain SearchRound#marksRows marks rows}, the bytes are only those of the row before the page.
 *
 * @param after the row before the page; null: the page is the first
 * @param last  the rows behind it come without their fields; null: none does
 */
record RowBounds(PipelineRow after, PipelineRow last) {
  /** Null: the round has no page. */
  static RowBounds of(SearchRound round, RowPipeline pipeline) {
    if (round.page() == null) return null;
    ByteReader in = new ByteReader(round.page().array());
    RowBounds bounds = round.marksRows()
        ? new RowBounds(readIfPresent(in, pipeline), readIfPresent(in, pipeline))
        : new RowBounds(read(in, pipeline), null);
    in.expectEnd();
    return bounds;
  }

  private static PipelineRow readIfPresent(ByteReader in, RowPipeline pipeline) {
    return in.u8() == 0 ? null : read(in, pipeline);
  }

  private static PipelineRow read(ByteReader in, RowPipeline pipeline) {
    return PipelineRow.read(pipeline.width(), pipeline.slotsToSend().deciding(), in);
  }

  /** For the round after this one. */
  Bytes encode(SearchRound round, RowPipeline pipeline) {
    ByteWriter out = new ByteWriter();
    for (PipelineRow row : round.marksRows() ? Arrays.asList(after, last) : List.of(after)) {
      if (round.marksRows()) out.u8(row == null ? 0 : 1);
      if (row != null) row.write(pipeline.slotsToSend().deciding(), out);
    }
    return out.toBytes();
  }

  boolean isBeforePage(PipelineRow row, RowOrder order) { return after != null && order.compare(row, after) <= 0; }

  boolean isBehindPage(PipelineRow row, RowOrder order) { return last != null && order.compare(row, last) > 0; }
}
