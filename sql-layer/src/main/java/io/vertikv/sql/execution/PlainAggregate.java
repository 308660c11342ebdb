package io.vertikv.sql.execution;

import io.vertikv.sql.runtime.AggregateState;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.type.SqlValues;

/** count, min and max, for the calls in which H2's own could not be counted or stopped. */
final class PlainAggregate implements AggregateState {
  private final String name;
  private long count;
  private Object extreme;

  PlainAggregate(String name) { this.name = name; }

  @Override
  public void add(CallArguments row) {
    count++;
    if (!name.equals("count") && (extreme == null || (SqlValues.compare(row.get(0), extreme) < 0) == name.equals("min"))) extreme = row.get(0);
  }

  @Override
  public Object result() { return name.equals("count") ? count : extreme; }
}
