package io.vertikv.search.pipeline;

import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.search.index.QueryScope;
import io.vertikv.search.index.SearchMatch;
import io.vertikv.search.index.SearchRound;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The parsed steps of one command. Immutable. */
public final class RowPipeline {
  /** A property of the reply. @param name null: the slot holds names and values in turn */
  record Output(Bytes name, int slot) {}

  private final DocumentColumns columns;
  private final int width;
  private final List<PipelineStep> steps;
  private final List<Output> outputs;
  /** The first step that needs more than one row. It runs at each store, and again in the merge. */
  private final int split;
  private final List<DocumentColumn> indexColumns;
  /** True: unsorted rows are in the order in which their keys are stored. False: in that of their names, as in FT.SEARCH. */
  private final boolean isPage;

  RowPipeline(DocumentColumns columns, int width, List<PipelineStep> steps, List<Output> outputs, boolean isPage) {
    this.isPage = isPage;
    this.columns = columns;
    this.width = width;
    this.steps = steps;
    this.outputs = outputs;
    this.split = (int) steps.stream().takeWhile(PipelineStep.Compute.class::isInstance).count();
    this.indexColumns = columns.inIndex(slotsFrom(0));
  }

  int width() { return width; }

  /** A row with the columns that the index has. */
  public PipelineRow rowOf(int db, SearchMatch match) {
    Key key = new Key(db, match.name().toByteArray());
    byte[] place = isPage ? key.header() : new ByteWriter(Integer.BYTES).u32(key.name().length).followedBy(key.name());
    PipelineRow row = new PipelineRow(width, key, Bytes.of(place));
    for (DocumentColumn column : indexColumns) row.set(column.slot(), column.valueIn(key, match));
    return row;
  }

  List<PipelineStep.Compute> leadingSteps() {
    return steps.subList(0, split).stream().map(PipelineStep.Compute.class::cast).toList();
  }

  PipelineStep splitStep() { return split < steps.size() ? steps.get(split) : PipelineStep.Arrange.ALL; }

  /** Reads the columns among these slots. */
  ColumnLoader loaderOf(BitSet slots, QueryScope scope) {
    return columns.loader(slots, scope);
  }

  /** The slots that a store needs to find its groups or best rows. */
  BitSet slotsToSelect() {
    return inputsOf(steps.subList(0, Math.min(split + 1, steps.size())));
  }

  /** The slots of the rows that a store sends. */
  SentSlots slotsToSend() {
    return new SentSlots(inputsOf(List.of(splitStep())), slotsFrom(split));
  }

  /** The slots that are read from the keys' rows, and that only the rows behind the first SORTBY or LIMIT need. */
  BitSet slotsOfPage() {
    BitSet slots = new BitSet();
    columns.all().stream().filter(DocumentColumn::readsRows).forEach(column -> slots.set(column.slot()));
    slots.and(slotsFrom(0));
    slots.andNot(slotsToSelect());
    return slots;
  }

  /** True: the rows have values beside their order that are loaded or computed, and so may be large. */
  boolean sendsMoreThanIndexed() {
    BitSet slots = slotsFrom(split);
    slots.andNot(slotsToSend().deciding());
    indexColumns.forEach(column -> slots.clear(column.slot()));
    return !slots.isEmpty();
  }

  /** The slots that the reply and the steps from this one on read. */
  BitSet slotsFrom(int step) {
    BitSet slots = inputsOf(steps.subList(step, steps.size()));
    outputs.forEach(output -> slots.set(output.slot));
    return slots;
  }

  private static BitSet inputsOf(List<PipelineStep> steps) {
    BitSet slots = new BitSet();
    steps.forEach(step -> step.inputs().forEach(slots::set));
    return slots;
  }

  /** The most rows of a result that can be read in {@linkplain #page pages}; empty: the pipeline needs all documents at once. */
  public OptionalLong unsortedLength() {
    return steps.size() <= split + 1 && splitStep() instanceof PipelineStep.Arrange arrange
        && arrange.order().criteria().isEmpty() && arrange.offset() == 0 && arrange.count() > 0
            ? OptionalLong.of(arrange.count())
            : OptionalLong.empty();
  }

  /** The same pipeline for its first rows in the stored order. The place of each row is its key's header. */
  public RowPipeline page(long count) {
    List<PipelineStep> limited = new ArrayList<>(steps.subList(0, split));
    limited.add(new PipelineStep.Arrange(RowOrder.BY_PLACE, 0, count));
    return new RowPipeline(columns, width, limited, outputs, true);
  }

  /** Beside the part of a whole scope there may be one of another form, which has no rows. */
  private static boolean startAtPage(List<byte[]> parts) {
    return parts.stream().anyMatch(part -> PartWriter.formOf(part).startsAtPage());
  }

  /** Returns the sum of the parts' totals. */
  private long readRows(List<byte[]> parts, BestRows best) {
    long total = 0;
    for (byte[] part : parts) {
      ByteReader in = PartWriter.open(part);
      total += in.varint();
      PartWriter.readRows(in, PartWriter.formOf(part), width, slotsToSend(), best);
      in.expectEnd();
    }
    return total;
  }

  /** @param parts of {@link StoreScan#finish} */
  public PipelineResult merge(List<byte[]> parts, SearchRound round, QueryBudget budget) {
    PipelineResult result = switch (splitStep()) {
      case PipelineStep.Grouping step -> mergeGroups(step, parts, budget);
      case PipelineStep.Arrange step -> mergeRows(step, parts, round, budget);
      case PipelineStep.Compute step -> throw new IllegalStateException("not a step to split at: " + step);
    };
    return result.pageToLoad() == null ? finish(result, budget) : result;
  }

  private PipelineResult mergeGroups(PipelineStep.Grouping step, List<byte[]> parts, QueryBudget budget) {
    GroupTable groups = new GroupTable(step, budget);
    for (byte[] part : parts) {
      ByteReader in = PartWriter.open(part);
      groups.merge(in);
      in.expectEnd();
    }
    return resultOf(groups);
  }

  private PipelineResult mergeRows(PipelineStep.Arrange step, List<byte[]> parts, SearchRound round,
      QueryBudget budget) {
    long absent = startAtPage(parts) ? step.offset() : 0;
    BestRows best = new BestRows(step.order(), step.end() - absent, budget);
    long total = readRows(parts, best);
    List<PipelineRow> rows = best.sorted();
    if (rows.stream().skip(step.offset() - absent).anyMatch(row -> !row.hasFields()))
      return PipelineResult.afterLoading(boundsOf(step, rows, round).encode(round, this));
    PipelineResult result = cut(step, total, rows, absent);
    // The stores have not run the filters for rows that their places ruled out.
    boolean isEstimate = step.isUnsortedLimit() && leadingSteps().stream().anyMatch(PipelineStep.Compute::filters);
    return isEstimate ? new PipelineResult(Math.min(total, step.end()), result.rows()) : result;
  }

  /** @param rows in order, up to the end of a page that lacks fields */
  private RowBounds boundsOf(PipelineStep.Arrange step, List<PipelineRow> rows, SearchRound round) {
    // Writes have taken rows out of the bounds. Without a last row, the next round is the last.
    if (RowBounds.of(round, this) instanceof RowBounds earlier) return new RowBounds(earlier.after(), null);
    return new RowBounds(step.offset() == 0 ? null : rows.get((int) step.offset() - 1), rows.getLast());
  }

  /** Runs the steps up to and with the first that needs more than one row. @param rows in order */
  PipelineResult select(List<PipelineRow> rows, QueryBudget budget) {
    PipelineRow.number(rows, 0);
    return run(0, split + 1, new PipelineResult(rows.size(), rows), budget);
  }

  /** Runs the steps behind those of {@link #select}. */
  PipelineResult finish(PipelineResult selected, QueryBudget budget) {
    return run(split + 1, steps.size(), selected, budget);
  }

  private PipelineResult run(int first, int end, PipelineResult input, QueryBudget budget) {
    PipelineResult result = input;
    for (int i = first; i < Math.min(end, steps.size()); i++) {
      result = switch (steps.get(i)) {
        case PipelineStep.Compute step -> compute(step, result, budget);
        case PipelineStep.Grouping step -> {
          GroupTable groups = new GroupTable(step, budget);
          result.rows().forEach(groups::add);
          yield resultOf(groups);
        }
        case PipelineStep.Arrange step -> {
          BestRows best = new BestRows(step.order(), step.end(), budget);
          result.rows().forEach(best::add);
          yield cut(step, result.total(), best.sorted(), 0);
        }
      };
    }
    return result;
  }

  private static PipelineResult compute(PipelineStep.Compute step, PipelineResult input, QueryBudget budget) {
    RowComputer computer = new RowComputer(budget);
    List<PipelineRow> passed = new ArrayList<>();
    for (PipelineRow row : input.rows()) {
      if (computer.run(step, row)) passed.add(row);
      computer.release();
      if (!step.filters()) budget.keep(row.get(step.target()).heapBytes());
    }
    return new PipelineResult(input.total() - input.rows().size() + passed.size(), passed);
  }

  private PipelineResult resultOf(GroupTable groups) {
    List<PipelineRow> rows = groups.rows(width);
    return new PipelineResult(rows.size(), rows);
  }

  /** @param absent so many of the rows before the offset are not among the sorted rows */
  private static PipelineResult cut(PipelineStep.Arrange step, long total, List<PipelineRow> rows, long absent) {
    if (!step.order().criteria().isEmpty()) PipelineRow.number(rows, absent);
    return new PipelineResult(total, rows.subList((int) Math.min(step.offset() - absent, rows.size()), rows.size()));
  }

  /** The names and values of a row of the result, as a map. The reply shares the row's texts. */
  public RespReply replyOf(PipelineRow row, QueryBudget budget) {
    Map<Bytes, RowValue> properties = new LinkedHashMap<>();
    for (Output output : outputs) {
      RowValue value = row.get(output.slot);
      if (value != null && output.name != null) properties.put(output.name, value);
      else if (value instanceof RowValue.Items(List<RowValue> items))
        for (int i = 0; i < items.size(); i += 2)
          properties.putIfAbsent(Bytes.of(items.get(i).text()), items.get(i + 1));
    }
    budget.keep(RowValue.OVERHEAD_BYTES * (2L + properties.size()));
    List<RespReply> flat = new ArrayList<>(2 * properties.size());
    properties.forEach((name, value) -> {
      flat.add(RespReply.bulk(name.array()));
      flat.add(replyOf(value, budget));
    });
    return RespReply.map(flat);
  }

  private static RespReply replyOf(RowValue value, QueryBudget budget) {
    budget.spend(1);
    budget.keep(RowValue.OVERHEAD_BYTES);
    return switch (value) {
      case RowValue.Null _ -> RespReply.NIL;
      case RowValue.Numeric _, RowValue.Text _ -> RespReply.bulk(value.text());
      case RowValue.Matches matches -> RespReply.bulk(matches.json().array());
      case RowValue.Items(List<RowValue> items) ->
        RespReply.array(items.stream().map(item -> replyOf(item, budget)).toList());
    };
  }
}
