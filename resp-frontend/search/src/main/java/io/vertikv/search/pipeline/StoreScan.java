package io.vertikv.search.pipeline;

import io.vertikv.search.index.QueryScope;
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
  private final PartWriter.Form form;
  /** The row before the page, as an earlier round has found it; null: none has. */
  private final PipelineRow after;
  private long total;

  public StoreScan(RowPipeline pipeline, QueryScope scope) {
    this.pipeline = pipeline;
    this.scope = scope;
    steps = pipeline.leadingSteps();
    computer = new RowComputer(scope.budget());
    selecting = pipeline.loaderOf(pipeline.slotsToSelect(), scope);
    PipelineStep split = pipeline.splitStep();
    groups = split instanceof PipelineStep.Grouping step ? new GroupTable(step, scope.budget()) : null;
    after = scope.round().page() == null ? null : pipeline.rowBefore(scope.round().page());
    best = split instanceof PipelineStep.Arrange step
        ? new BestRows(step.order(), after == null ? step.end() : step.count(), scope.budget())
        : null;
    form = split instanceof PipelineStep.Arrange step ? formOf(step) : PartWriter.Form.ALL;
    selectsByPlace = split instanceof PipelineStep.Arrange step && step.isUnsortedLimit();
  }

  private PartWriter.Form formOf(PipelineStep.Arrange step) {
    if (step.offset() == 0 || !scope.round().mayRepeat()) return PartWriter.Form.ALL;
    if (after != null || scope.isWhole()) return PartWriter.Form.PAGE;
    return scope.round().seeksPage(step.offset(), step.count()) && pipeline.sendsMoreThanIndexed()
        ? PartWriter.Form.ORDER
        : PartWriter.Form.ALL;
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
      else if (after == null || best.order().compare(row, after) > 0) best.add(row);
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
    PartWriter part = new PartWriter(form, scope.budget());
    if (groups != null) groups.write(part);
    else writeRows((PipelineStep.Arrange) pipeline.splitStep(), part);
    return part.out().finish();
  }

  private void writeRows(PipelineStep.Arrange step, PartWriter part) {
    List<PipelineRow> rows = best.sorted();
    if (form == PartWriter.Form.PAGE && after == null)
      rows = rows.subList((int) Math.min(step.offset(), rows.size()), rows.size());
    BitSet missing = pipeline.slotsToSend(form);
    missing.andNot(pipeline.slotsToSelect());
    part.out().varint(total);
    part.writeRows(rows, pipeline.slotsToSend(form), pipeline.loaderOf(missing, scope));
  }
}
