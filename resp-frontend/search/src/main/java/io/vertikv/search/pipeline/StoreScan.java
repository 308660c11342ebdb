package io.vertikv.search.pipeline;

import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchRound;
import java.util.BitSet;
import java.util.List;

/** A store's share of a pipeline. It takes the hits in any order, and holds only partial groups or the best rows. */
public final class StoreScan {
  private final RowPipeline pipeline;
  private final QueryScope scope;
  private final List<PipelineStep.Compute> steps;
  private final RowComputer computer;
  private final ColumnLoader selecting;
  /** One of the two is null. */
  private final GroupTable groups;
  private final BestRows best;
  /** True: a row's place alone can rule it out, before its document is read. */
  private final boolean selectsByPlace;
  /** Null: no earlier round has located the page. */
  private final RowBounds bounds;
  private long total;

  public StoreScan(RowPipeline pipeline, QueryScope scope) {
    this.pipeline = pipeline;
    this.scope = scope;
    steps = pipeline.leadingSteps();
    computer = new RowComputer(scope.budget());
    selecting = pipeline.loaderOf(pipeline.slotsToSelect(), scope);
    PipelineStep split = pipeline.splitStep();
    groups = split instanceof PipelineStep.Grouping step ? new GroupTable(step, scope.budget()) : null;
    bounds = RowBounds.of(scope.round(), pipeline);
    best = split instanceof PipelineStep.Arrange step
        ? new BestRows(step.order(), bounds == null ? step.end() : step.count(), scope.budget())
        : null;
    selectsByPlace = split instanceof PipelineStep.Arrange step && step.isUnsortedLimit();
  }

  /** @param row of {@link RowPipeline#rowOf}, with the properties that the query yields */
  public void add(PipelineRow row) {
    scope.budget().spend(1L + pipeline.width() / Long.SIZE);
    if (selectsByPlace && !best.wouldKeep(row)) {
      total++;
      return;
    }
    selecting.load(row);
    if (passes(row)) {
      total++;
      if (groups != null) groups.add(row);
      else if (bounds == null || !bounds.isBeforePage(row, best.order())) best.add(row);
    }
    computer.release();
    selecting.release();
  }

  private boolean passes(PipelineRow row) {
    for (PipelineStep.Compute step : steps) if (!computer.run(step, row)) return false;
    return true;
  }

  /** The row behind whose place no row can get into the result; null: there is none so far. */
  public PipelineRow lastKept() {
    return selectsByPlace ? best.lastIfFull() : null;
  }

  /** The part for {@link RowPipeline#merge}. */
  public byte[] finish() {
    if (pipeline.splitStep() instanceof PipelineStep.Arrange step) return partOfRows(step);
    PartWriter part = new PartWriter(PartWriter.Form.ALL, scope.budget());
    groups.write(part);
    return part.out().finish();
  }

  private byte[] partOfRows(PipelineStep.Arrange step) {
    List<PipelineRow> rows = best.sorted();
    SearchRound round = scope.round();
    if (bounds != null)
      return partOf(round.marksRows() ? PartWriter.Form.MARKED_PAGE : PartWriter.Form.PAGE, rows,
          LoadedRows.of(row -> !bounds.isBehindPage(row, step.order())));
    if (round.mayRepeat() && scope.isWhole() && step.offset() > 0) {
      List<PipelineRow> page = rows.subList((int) Math.min(step.offset(), rows.size()), rows.size());
      return partOf(PartWriter.Form.PAGE, page, LoadedRows.ALL);
    }
    if (!scope.isWhole() && !step.equals(PipelineStep.Arrange.ALL) && pipeline.sendsMoreThanIndexed()) {
      if (round.marksRows()) return partOf(PartWriter.Form.MARKED, rows, LoadedRows.early(round, step));
      if (round.seeksPage(step.offset(), step.count())) return partOf(PartWriter.Form.ORDER, rows, LoadedRows.NONE);
    }
    return partOf(PartWriter.Form.ALL, rows, LoadedRows.ALL);
  }

  private byte[] partOf(PartWriter.Form form, List<PipelineRow> rows, LoadedRows loaded) {
    PartWriter part = new PartWriter(form, scope.budget());
    BitSet missing = pipeline.slotsToSend().all();
    missing.andNot(pipeline.slotsToSelect());
    part.out().varint(total);
    part.writeRows(rows, pipeline.slotsToSend(), pipeline.loaderOf(missing, scope), loaded);
    return part.out().finish();
  }
}
