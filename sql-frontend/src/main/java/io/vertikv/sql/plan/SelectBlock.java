package io.vertikv.sql.plan;

import io.vertikv.sql.memory.RunningWork;
import java.util.Arrays;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One SELECT for the engine: a join and its outputs, with groups, or with windows, or with an arrangement. A query that has several of
 * these has a block for each.
 */
public final class SelectBlock implements RowSource {
  /** @param distinct one row is kept for each of their values @param limit may be null, as may the offset */
  public record Arrangement(List<Term> distinct, List<SortTerm> order, Term limit, boolean withTies, Term offset) {
    public static final Arrangement NONE = new Arrangement(List.of(), List.of(), null, false, null);

    public boolean isLimited() { return limit != null || offset != null; }

    public List<Term> keys() { return Stream.concat(distinct.stream(), order.stream().map(SortTerm::term)).toList(); }

    public Arrangement withEach(UnaryOperator<Term> change) {
      return new Arrangement(distinct.stream().map(change).toList(),
          order.stream().map(key -> key.with(change)).toList(), limit, withTies, offset);
    }
  }

  private static final long BLOCK_BYTES = 500;

  private final List<Term.Variable> columns;
  private final JoinedRows input;
  private final List<Term> outputs;
  private final boolean grouped;
  private final List<GroupCall> calls;
  private final Arrangement arrangement;
  private Inputs inputs;

  /** @param columns for the outputs and then the calls @param grouped by the outputs */
  public SelectBlock(List<Term.Variable> columns, JoinedRows input, List<? extends Term> outputs, boolean grouped,
      List<GroupCall> calls, Arrangement arrangement) {
    RunningWork.hold(BLOCK_BYTES + (long) Long.BYTES * outputs.size());
    this.columns = columns;
    this.input = input;
    this.outputs = List.copyOf(outputs);
    this.grouped = grouped;
    this.calls = calls;
    this.arrangement = arrangement;
  }

  @Override
  public List<Term.Variable> columns() { return columns; }

  public JoinedRows input() { return input; }

  public List<Term> outputs() { return outputs; }

  /** Null unless the block's only source locks rows. */
  public Locked lockedSource() {
    return input.sources().size() == 1 && input.sources().getFirst().source() instanceof Locked locked ? locked : null;
  }

  public boolean isGrouped() { return grouped; }

  public List<GroupCall> calls() { return calls; }

  public Arrangement arrangement() { return arrangement; }

  @Override
  public Inputs inputs() {
    if (inputs == null) inputs = used().without(input.variables());
    return inputs;
  }

  /** With the variables of its own sources. */
  public Inputs used() {
    Inputs all = Inputs.of(outputs).and(Inputs.of(input.where())).and(Inputs.of(arrangement.keys()));
    for (GroupCall call : calls) all = all.and(call.inputs());
    for (Term count : Arrays.asList(arrangement.limit, arrangement.offset))
      if (count != null) all = all.and(count.inputs());
    for (Joined each : input.sources())
      all = all.and(each.source().inputs()).and(each.on() == null ? Inputs.NONE : Inputs.of(each.on()));
    return all;
  }
}
