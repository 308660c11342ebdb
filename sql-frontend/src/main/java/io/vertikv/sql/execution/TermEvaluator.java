package io.vertikv.sql.execution;

import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.Inputs;
import io.vertikv.sql.plan.RowSource;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.CallArguments;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.type.SqlValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Computes terms for one run of a statement, and holds the values of its variables. */
final class TermEvaluator {
  /** A subquery's value, and those of its variables at that time. */
  private record Known(Object[] arguments, Object value, long bytes) {}

  final LargeResults results;
  private final StatementScope scope;
  private final Object[] variables;
  private final Object[] parameters;
  private final BiFunction<RowSource, Integer, Supplier<Object[]>> queries;
  private final Map<Term, Known> known = new IdentityHashMap<>(2);
  private final Map<Term, ListSearch> searches = new IdentityHashMap<>(2);

  /** @param queries opens a subquery of which so many rows are wanted */
  TermEvaluator(StatementScope scope, int slots, Object[] parameters,
      BiFunction<RowSource, Integer, Supplier<Object[]>> queries) {
    this.scope = scope;
    results = new LargeResults(scope);
    variables = new Object[slots];
    this.parameters = parameters;
    this.queries = queries;
  }

  /** @param row null binds all to null */
  void bind(List<Term.Variable> columns, Object[] row) {
    for (int i = 0; i < columns.size(); i++) variables[columns.get(i).slot()] = row == null ? null : row[i];
  }

  boolean holds(Term condition) { return Objects.equals(value(condition), true); }

  Object[] values(Collection<? extends Term> terms) {
    Object[] values = new Object[terms.size()];
    int at = 0;
    for (Term term : terms) values[at++] = value(term);
    return values;
  }

  Object value(Term term) {
    if (term instanceof Term.Variable variable) return variables[variable.slot()];
    if (term instanceof Term.Constant constant) return constant.value();
    if (term instanceof Term.Parameter parameter) return parameters[parameter.index()];
    Inputs inputs = term.inputs();
    // A list for IN must stay the same object, so that its set is built once.
    if (term instanceof Applied applied
        && !(inputs.isFixed() && (applied.type().array() || applied.form() == Applied.Form.CALL)))
      return computed(applied);
    Object[] arguments = values(inputs.variables());
    Known last = known.get(term);
    if (last != null && (arguments.length == 0 || (!inputs.isVolatile() && Arrays.equals(arguments, last.arguments))))
      return last.value;
    if (last != null) scope.release(last.bytes);
    Object value = term instanceof Applied applied ? computed(applied) : result((Term.Subquery) term);
    Known fresh = new Known(arguments, value, SqlValues.bytes(value));
    results.forget(term);
    // A call that is known needs its arguments no more.
    if (term instanceof Applied applied)
      for (Term argument : applied.arguments())
        if (argument instanceof Applied && known.remove(argument) instanceof Known used) scope.release(used.bytes);
    scope.hold(fresh.bytes);
    known.put(term, fresh);
    return value;
  }

  private Object result(Term.Subquery subquery) {
    Supplier<Object[]> rows = queries.apply(subquery.rows(), subquery.kind() == Term.Subquery.Kind.EXISTS ? 1 : 0);
    Object[] row = rows.get();
    if (subquery.kind() == Term.Subquery.Kind.EXISTS) return row != null;
    if (subquery.kind() == Term.Subquery.Kind.SCALAR) {
      if (row != null && rows.get() != null)
        throw SqlState.CARDINALITY_VIOLATION.error("more than one row returned by a subquery used as an expression");
      return row == null ? null : row[0];
    }
    List<Object> items = new ArrayList<>();
    HeldMemory memory = new HeldMemory(scope);
    for (; row != null; row = rows.get()) items.add(memory.hold(row[0]));
    memory.release();
    return items;
  }

  /** For a function that returns a set, an Iterator or null. */
  Object computed(Applied term) {
    return switch (term.form()) {
      case CALL, SPECIAL, CAST, KEYWORD -> term.function() == null ? value(term.argument(0)) : called(term);
      case AND -> junction(term.arguments(), this::value, false);
      case OR -> junction(term.arguments(), this::value, true);
      case COALESCE -> firstValue(term.arguments());
      case CASE -> chosen(term.arguments());
      case LET -> with(term, value(term.argument(1)));
      case ANY,
          ALL ->
        value(term.argument(1)) instanceof List<?> items
            ? junction(items, item -> with(term, item), term.form() == Applied.Form.ANY)
            : null;
      case MEMBER -> searches.computeIfAbsent(term, _ -> new ListSearch(term.name().equals("rows")))
          .test(value(term.argument(0)), (List<?>) value(term.argument(1)));
    };
  }

  private Object called(Applied call) {
    Object[] arguments = call.function().strict() ? strictValues(call.arguments()) : values(call.arguments());
    if (arguments == null) return null;
    scope.check();
    if (call.function().volatility() == SqlFunction.Volatility.VOLATILE) scope.transaction().stopGuessing();
    results.before(arguments);
    Object result = call.function().body().apply(new CallArguments(scope, call.argumentTypes(), arguments));
    results.after(call, result);
    return result;
  }

  /**
   * Null if an argument is null. PostgreSQL computes the constant arguments while it plans, and drops the call if one is null. The other
   * arguments then raise no error and have no effect.
   */
  private Object[] strictValues(List<Term> terms) {
    Object[] values = new Object[terms.size()];
    return fillWithoutNull(values, terms, true) && fillWithoutNull(values, terms, false) ? values : null;
  }

  private boolean fillWithoutNull(Object[] values, List<Term> terms, boolean constants) {
    boolean hasNull = false;
    for (int i = 0; i < values.length; i++) {
      if (terms.get(i).inputs().isConstant() != constants) continue;
      values[i] = value(terms.get(i));
      hasNull |= values[i] == null;
    }
    return !hasNull;
  }

  private Object with(Applied binding, Object bound) {
    variables[((Term.Variable) binding.argument(0)).slot()] = bound;
    return value(binding.argument(2));
  }

  /** Three-valued AND or OR. @param deciding the value of one item that settles the result */
  static <T> Object junction(List<? extends T> items, Function<T, Object> condition, boolean deciding) {
    Object result = !deciding;
    for (T item : items) {
      Object truth = condition.apply(item);
      if (truth == null) result = null;
      else if (truth.equals(deciding)) return truth;
    }
    return result;
  }

  private Object firstValue(List<Term> terms) {
    Object value = null;
    for (int i = 0; value == null && i < terms.size(); i++) value = value(terms.get(i));
    return value;
  }

  private Object chosen(List<Term> branches) {
    for (int i = 0; i < branches.size() - 1; i += 2) if (holds(branches.get(i))) return value(branches.get(i + 1));
    return value(branches.getLast());
  }
}
