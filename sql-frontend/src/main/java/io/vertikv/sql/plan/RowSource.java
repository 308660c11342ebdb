package io.vertikv.sql.plan;

import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.schema.Relation;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.type.RowLock;
import java.util.List;

/** What gives rows. Its reader binds the variables of the columns to each row's values. */
public sealed interface RowSource
    permits SelectBlock, ChangePlan, RowSource.Stored, RowSource.Listed, RowSource.Values, RowSource.Calls,
    RowSource.Combined, RowSource.Shared, RowSource.Recursive, RowSource.Working, RowSource.Locked {
  List<Term.Variable> columns();

  default Inputs inputs() { return Inputs.NONE; }

  /** @param handle its value is the stored row, to be locked or changed @param intended may be null */
  record Stored(List<Term.Variable> columns, TableDefinition table, Term.Variable handle,
      RowLock intended) implements RowSource {}

  /** A table of the system, or a sequence. */
  record Listed(List<Term.Variable> columns, Relation relation) implements RowSource {}

  record Values(List<Term.Variable> columns, List<List<Term>> rows) implements RowSource {
    public static final RowSource ONE_ROW = new Values(List.of(), List.of(List.of()));

    @Override
    public Inputs inputs() { return Inputs.of(rows.stream().flatMap(List::stream).toList()); }
  }

  /** Functions side by side, until the longest ends. Each has a column, and the last column counts the rows. */
  record Calls(List<Term.Variable> columns, List<Term> calls) implements RowSource {
    @Override
    public Inputs inputs() { return Inputs.of(calls); }
  }

  /** UNION ALL, INTERSECT ALL or EXCEPT ALL. */
  record Combined(List<Term.Variable> columns, String operator, RowSource left, RowSource right) implements RowSource {
    @Override
    public Inputs inputs() { return left.inputs().and(right.inputs()); }
  }

  record Shared(List<Term.Variable> columns, CommonTable table) implements RowSource {
    @Override
    public Inputs inputs() { return table.inputs(); }
  }

  /** @param previous its value has the rows of the last step */
  record Recursive(List<Term.Variable> columns, RowSource start, RowSource step, Term.Variable previous,
      boolean distinct) implements RowSource {
    @Override
    public Inputs inputs() { return start.inputs().and(step.inputs()).without(List.of(previous)); }
  }

  /** The rows of a recursion's last step. */
  record Working(List<Term.Variable> columns, Term.Variable previous) implements RowSource {
    @Override
    public Inputs inputs() { return previous.inputs(); }
  }

  /** Locks each row when it is asked for. The last columns of the input are the handles of the tables. */
  record Locked(SelectBlock input, List<Stored> tables) implements RowSource {
    @Override
    public List<Term.Variable> columns() { return input.columns(); }

    @Override
    public Inputs inputs() { return input.inputs().and(Inputs.of(SqlFunction.Volatility.VOLATILE)); }
  }
}
