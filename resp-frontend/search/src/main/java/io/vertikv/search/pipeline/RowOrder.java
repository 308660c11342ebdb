package io.vertikv.search.pipeline;

import io.vertikv.search.expression.RowValue;
import io.vertikv.store.bytes.Bytes;
import java.util.Comparator;
import java.util.List;

/**
 * An order of rows. A row that lacks a property comes last in both directions, and the places of the rows decide ties.
 *
 * @param reversesTies as in Redis, true for a SORTBY that ends with DESC
 */
public record RowOrder(List<Criterion> criteria, boolean reversesTies) implements Comparator<PipelineRow> {
  static final RowOrder BY_PLACE = new RowOrder(List.of(), false);

  public record Criterion(int slot, boolean descending) {}

  public static RowOrder by(int slot, boolean descending) {
    return new RowOrder(List.of(new Criterion(slot, descending)), false);
  }

  @Override
  public int compare(PipelineRow a, PipelineRow b) {
    for (Criterion criterion : criteria) {
      RowValue left = a.get(criterion.slot);
      RowValue right = b.get(criterion.slot);
      int order = left == null || right == null
          ? Boolean.compare(left == null, right == null)
          : criterion.descending ? compareValues(right, left) : compareValues(left, right);
      if (order != 0) return order;
    }
    return reversesTies ? b.place().compareTo(a.place()) : a.place().compareTo(b.place());
  }

  /** Null, then numbers with NaN as the greatest, then texts, then lists. The operator {@code <} would not give a total order. */
  static int compareValues(RowValue a, RowValue b) {
    RowValue left = a.plain();
    RowValue right = b.plain();
    // Adding zero turns a negative zero into a positive one.
    if (left instanceof RowValue.Numeric(double x) && right instanceof RowValue.Numeric(double y))
      return Double.compare(x + 0.0, y + 0.0);
    if (left instanceof RowValue.Text(Bytes x) && right instanceof RowValue.Text(Bytes y)) return x.compareTo(y);
    if (left instanceof RowValue.Items(List<RowValue> x) && right instanceof RowValue.Items(List<RowValue> y))
      return compareLists(x, y);
    return rank(left) - rank(right);
  }

  static int compareLists(List<RowValue> a, List<RowValue> b) {
    for (int i = 0; i < Math.min(a.size(), b.size()); i++) {
      int order = compareValues(a.get(i), b.get(i));
      if (order != 0) return order;
    }
    return a.size() - b.size();
  }

  private static int rank(RowValue value) {
    return switch (value) {
      case RowValue.Null _ -> 0;
      case RowValue.Numeric _ -> 1;
      case RowValue.Text _ -> 2;
      case RowValue.Items _ -> 3;
      case RowValue.Matches matches -> rank(matches.first());
    };
  }
}
