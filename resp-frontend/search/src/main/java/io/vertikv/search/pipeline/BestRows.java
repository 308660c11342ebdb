package io.vertikv.search.pipeline;

import io.vertikv.search.index.QueryBudget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.PriorityQueue;

/** Keeps the first rows of an order, out of any number of rows. */
public final class BestRows {
  private final RowOrder order;
  private final long capacity;
  private final QueryBudget budget;
  private final PriorityQueue<PipelineRow> worstFirst;

  public BestRows(RowOrder order, long capacity, QueryBudget budget) {
    this.order = order;
    this.capacity = capacity;
    this.budget = budget;
    this.worstFirst = new PriorityQueue<>(order.reversed());
  }

  RowOrder order() { return order; }

  private boolean isFull() { return worstFirst.size() == capacity; }

  PipelineRow lastIfFull() { return isFull() ? worstFirst.peek() : null; }

  boolean wouldKeep(PipelineRow row) {
    return !isFull() || (capacity > 0 && order.compare(row, worstFirst.peek()) < 0);
  }

  /** The row must not change until {@link #sorted}. */
  public void add(PipelineRow row) {
    budget.spend(1);
    if (!wouldKeep(row)) return;
    if (isFull()) budget.release(worstFirst.poll().heapBytes());
    budget.keep(row.heapBytes());
    worstFirst.add(row);
  }

  /** Empties the collection. The rows stay charged to the budget. */
  public List<PipelineRow> sorted() {
    List<PipelineRow> rows = new ArrayList<>(worstFirst.size());
    while (!worstFirst.isEmpty()) {
      budget.spend(1);
      rows.add(worstFirst.poll());
    }
    Collections.reverse(rows);
    return rows;
  }
}
