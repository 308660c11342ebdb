package io.vertikv.sql.plan;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Moves conditions into views and subqueries, where an index may serve them. */
public final class Pushdown {
  private Pushdown() {}

  /** The block's input, with each condition on a single source within that source, where that is possible. */
  public static JoinedRows of(SelectBlock block) {
    JoinedRows rows = block.input();
    if (rows.sources().stream().allMatch(each -> each.source() instanceof RowSource.Stored)) return rows;
    List<Term.Variable> local = rows.variables();
    Inputs used = block.used();
    List<Term> where = new ArrayList<>(rows.where());
    List<Joined> sources = new ArrayList<>();
    for (Joined each : rows.sources()) {
      List<Term> conditions = each.on() == null ? where : new ArrayList<>(each.on());
      RowSource source = each.source();
      for (Iterator<Term> rest = conditions.iterator(); rest.hasNext();) {
        Term condition = rest.next();
        boolean isOwn = condition.inputs().usesAny(source.columns())
            && !condition.inputs().without(source.columns()).usesAny(local);
        RowSource narrowed = isOwn ? filtered(source, condition) : null;
        if (narrowed == null) continue;
        source = narrowed;
        rest.remove();
      }
      sources.add(new Joined(pruned(source, used), each.present(), each.on() == null ? null : conditions));
    }
    return new JoinedRows(sources, where);
  }

  /** Outputs that are not used are not computed. */
  private static RowSource pruned(RowSource source, Inputs used) {
    if (!(source instanceof SelectBlock block) || block.isGrouped() || !block.calls().isEmpty()) return source;
    // A volatile query runs again for each outer row that it names, even if only in such an output.
    if (block.inputs().isVolatile() && !block.inputs().variables().isEmpty()) return source;
    List<Term> outputs = new ArrayList<>(block.outputs());
    for (int i = 0; i < outputs.size(); i++)
      if (block.arrangement().distinct().isEmpty() && !used.variables().contains(block.columns().get(i))
          && !outputs.get(i).inputs().isVolatile())
        outputs.set(i, new Term.Constant(outputs.get(i).type(), null));
    return block.input().select(block.columns(), outputs, block.arrangement());
  }

  /** Null if the condition would have another effect within the source. */
  public static RowSource filtered(RowSource source, Term condition) {
    if (condition.inputs().isVolatile() || isVolatile(source)) return null;
    return switch (source) {
      case SelectBlock block when passes(block) -> {
        Term inner = translated(condition, block.columns(), block.outputs());
        yield inner == null
            ? null
            : new SelectBlock(block.columns(), block.input().filtered(inner), block.outputs(), block.isGrouped(),
                block.calls(), block.arrangement());
      }
      case RowSource.Locked(SelectBlock input, List<RowSource.Stored> tables) ->
        filtered(input, condition) instanceof SelectBlock narrowed ? new RowSource.Locked(narrowed, tables) : null;
      case RowSource.Shared shared when shared.table().isInline() ->
        filtered(renamed(shared.table().rows(), shared.columns()), condition);
      // A condition may fail for a row that EXCEPT removes, or tell equal values apart.
      case RowSource.Combined(var columns, String operator, RowSource left, RowSource right) when !operator
          .equals("except") -> {
        RowSource first = filtered(renamed(left, columns), condition);
        RowSource second = filtered(renamed(right, columns), condition);
        yield first == null || second == null ? null : new RowSource.Combined(columns, operator, first, second);
      }
      default -> null;
    };
  }

  /** Locks do not count: a row that a condition excludes is not to be locked. */
  private static boolean isVolatile(RowSource source) {
    if (source instanceof RowSource.Locked locked) return locked.input().inputs().isVolatile();
    if (source instanceof SelectBlock block && block.lockedSource() != null)
      return isVolatile(block.lockedSource())
          || Inputs.of(block.outputs()).and(Inputs.of(block.input().where())).isVolatile();
    return source.inputs().isVolatile();
  }

  private static RowSource renamed(RowSource source, List<Term.Variable> columns) {
    return new JoinedRows(source).select(columns, source.columns());
  }

  private static boolean passes(SelectBlock block) {
    List<Term> distinct = block.arrangement().distinct();
    return !block.arrangement().isLimited() && (distinct.isEmpty() || distinct.containsAll(block.outputs()))
        && (block.isGrouped() ? !block.outputs().isEmpty() : block.calls().isEmpty());
  }

  /** Null if a column has no cheap term, or is used within a subquery. */
  private static Term translated(Term condition, List<Term.Variable> columns, List<Term> outputs) {
    boolean[] fails = {false};
    Term inner = condition.replaced(term -> {
      if (!term.inputs().usesAny(columns)) return term;
      if (term instanceof Applied) return null;
      int at = columns.indexOf(term);
      fails[0] |= at < 0 || at >= outputs.size() || !(outputs.get(at).bare() instanceof Term.Variable);
      return fails[0] ? term : outputs.get(at);
    });
    return fails[0] ? null : inner;
  }

  /** Whether an equality on the column would reach the first column of an index. */
  public static boolean isIndexed(RowSource source, int position) {
    return switch (source) {
      case RowSource.Stored stored ->
        stored.table().indexes().stream().anyMatch(index -> stored.table().positionsOf(index).getFirst() == position);
      case SelectBlock block ->
        passes(block) && position < block.outputs().size() && block.input().sources().stream().anyMatch(each -> {
          int inner = each.source().columns().indexOf(block.outputs().get(position).bare());
          return each.on() == null && inner >= 0 && isIndexed(each.source(), inner);
        });
      case RowSource.Shared shared -> shared.table().isInline() && isIndexed(shared.table().rows(), position);
      case RowSource.Combined both -> isIndexed(both.left(), position) && isIndexed(both.right(), position);
      default -> false;
    };
  }
}
