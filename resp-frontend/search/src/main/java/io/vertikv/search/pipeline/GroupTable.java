package io.vertikv.search.pipeline;

import io.vertikv.search.expression.RowValue;
import io.vertikv.search.index.QueryBudget;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** The groups of one GROUPBY, in the order of their keys. */
final class GroupTable {
  private final PipelineStep.Grouping step;
  private final QueryBudget budget;
  private final TreeMap<List<RowValue>, Members> groups = new TreeMap<>(RowOrder::compareLists);

  private record Members(List<RowValue> key, List<ReducerState> states) {}

  GroupTable(PipelineStep.Grouping step, QueryBudget budget) {
    this.step = step;
    this.budget = budget;
  }

  /** A row whose key is a list belongs to the group of each item; with several lists, to that of each combination. */
  void add(PipelineRow row) {
    List<List<RowValue>> choices = step.keys().stream().map(slot -> choicesOf(row.get(slot))).toList();
    int[] chosen = new int[choices.size()];
    do {
      List<RowValue> key = new ArrayList<>(chosen.length);
      for (int i = 0; i < chosen.length; i++) key.add(choices.get(i).get(chosen[i]));
      for (ReducerState state : statesOf(key)) state.add(row);
    } while (chooseNext(chosen, choices));
  }

  private static List<RowValue> choicesOf(RowValue value) {
    if (!(value instanceof RowValue.Items(List<RowValue> items))) return List.of(value == null ? RowValue.NULL : value);
    return items.isEmpty() ? List.of(RowValue.NULL) : items;
  }

  private static boolean chooseNext(int[] chosen, List<List<RowValue>> choices) {
    for (int i = 0; i < chosen.length; i++) {
      if (++chosen[i] < choices.get(i).size()) return true;
      chosen[i] = 0;
    }
    return false;
  }

  private List<ReducerState> statesOf(List<RowValue> key) {
    budget.spend(1L + key.size() + step.reductions().size());
    Members group = groups.get(key);
    if (group == null) {
      budget.keep(new RowValue.Items(key).heapBytes() + ReducerState.HEAP_BYTES * (2L + step.reductions().size()));
      group = new Members(key, step.reductions().stream().map(reduction -> reduction.start().apply(budget)).toList());
      groups.put(key, group);
    }
    for (int i = 0; i < key.size(); i++) {
      if (!isShownRather(key.get(i), group.key.get(i))) continue;
      budget.release(group.key.get(i).heapBytes());
      budget.keep(key.get(i).heapBytes());
      group.key.set(i, key.get(i));
    }
    return group.states;
  }

  /** Equal keys can differ in their later matches. The group shows the least, so that the order of the rows does not matter. */
  private static boolean isShownRather(RowValue value, RowValue shown) {
    return value instanceof RowValue.Matches matches
        && (!(shown instanceof RowValue.Matches other) || matches.json().compareTo(other.json()) < 0);
  }

  void write(PartWriter part) {
    ByteWriter out = part.out().varint(groups.size());
    for (Members group : groups.values()) {
      group.key.forEach(value -> RowValueCodec.write(value, out));
      group.states.forEach(state -> state.write(out));
      part.charge();
    }
  }

  /** Adds the groups that {@link #write} has written. */
  void merge(ByteReader in) {
    for (long left = in.varint(); left > 0; left--) {
      List<RowValue> key = new ArrayList<>();
      for (int i = 0; i < step.keys().size(); i++) key.add(RowValueCodec.read(in));
      for (ReducerState state : statesOf(key)) state.merge(in);
    }
  }

  List<PipelineRow> rows(int width) {
    budget.keep(
        groups.size() * (PipelineRow.heapBytes(width) + (long) RowValue.OVERHEAD_BYTES * step.reductions().size()));
    List<PipelineRow> rows = new ArrayList<>(groups.size());
    for (Members group : groups.values()) {
      budget.spend(1);
      PipelineRow row = new PipelineRow(width, Bytes.EMPTY);
      int slot = step.firstTarget();
      for (RowValue value : group.key) row.set(slot++, value);
      for (ReducerState state : group.states) row.set(slot++, state.result());
      rows.add(row);
    }
    PipelineRow.number(rows, 0);
    return rows;
  }
}
