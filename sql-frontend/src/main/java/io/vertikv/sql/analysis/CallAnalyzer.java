package io.vertikv.sql.analysis;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.GroupCall;
import io.vertikv.sql.plan.SortTerm;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.MissingFunctions;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.runtime.UserTypes;
import io.vertikv.sql.text.QuerySyntax;
import io.vertikv.sql.text.SqlExpr;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.NamedOid;
import io.vertikv.sql.type.PgInterval;
import io.vertikv.sql.type.PgType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Calls of functions, aggregates and window functions. */
final class CallAnalyzer {
  /** More rows than a partition can have, and few enough for the engine's 32 bits. */
  private static final long ROW_OFFSET_MAX = 1 << 30;
  private static final Set<String> ENGINE_AGGREGATES = Set.of("count", "min", "max");

  private final TermAnalyzer terms;
  private final StatementAnalyzer analyzer;
  private final Coercions coercions;
  private final QueryStages stages;
  /** How many it has seen. The variable that stands for one does not show that it is volatile. */
  int volatileAggregates;

  CallAnalyzer(TermAnalyzer terms, NameScope names, QueryStages stages) {
    this.terms = terms;
    analyzer = names.analyzer;
    coercions = analyzer.coercions;
    this.stages = stages;
  }

  QueryStages stages(String aggregate) {
    if (stages == null)
      throw SqlState.GROUPING_ERROR.error("the aggregate function " + aggregate + " is not allowed here");
    return stages;
  }

  Term term(SqlExpr.Call call) {
    if (new H2Calls(terms, call).respelled() instanceof SqlExpr respelled) return terms.term(respelled);
    List<Term> arguments = new ArrayList<>();
    List<String> names = new ArrayList<>();
    for (SqlExpr argument : call.arguments()) {
      if (argument instanceof SqlExpr.Named named) names.add(named.name());
      else if (!names.isEmpty()) throw SqlState.SYNTAX_ERROR.error("positional argument cannot follow named argument");
      arguments.add(terms.term(argument instanceof SqlExpr.Named named ? named.value() : argument));
    }
    List<SortTerm> order = order(call.order());
    if (call.withinGroup()) order.forEach(key -> arguments.add(key.term()));
    Applied own = ofEngine(call.name(), arguments);
    if (own != null) return grouped(call, own, order);
    Term result = function(call.name(), arguments, names);
    SqlFunction.Kind kind = result instanceof Applied applied && applied.function() != null
        ? applied.function().kind()
        : SqlFunction.Kind.SCALAR;
    if (call.withinGroup() != (kind == SqlFunction.Kind.ORDERED_AGGREGATE))
      throw SqlState.WRONG_OBJECT_TYPE
          .error("WITHIN GROUP is " + (call.withinGroup() ? "not allowed" : "required") + " for " + call.name());
    if (kind == SqlFunction.Kind.AGGREGATE || call.withinGroup()) return grouped(call, (Applied) result, order);
    if (call.distinct() || !order.isEmpty() || call.filter() != null || call.over() != null)
      throw SqlState.WRONG_OBJECT_TYPE.error(call.name() + " is not an aggregate function");
    if (kind == SqlFunction.Kind.SCALAR) return result;
    if (stages == null) throw SqlError.unsupported("a function that returns a set, in this place,");
    analyzer.note(meanings -> meanings.calls.put(call, result));
    return stages.set(result);
  }

  private Term function(String name, List<Term> arguments, List<String> names) {
    if (arguments.size() == 1 && name.equals("pg_typeof")) {
      ColumnType type = arguments.getFirst().type();
      return Applied.special(name, PgType.REGTYPE.single(), false, arguments,
          call -> new NamedOid(type.oid(), UserTypes.shown(call.scope(), type)));
    }
    if (arguments.size() == 1 && analyzer.scope.engine().functions().named(name).isEmpty()
        && !MissingFunctions.includes(name)
        && coercions.types.called(name) instanceof ColumnType user && (arguments.getFirst().type().isSameAs(user)
            || "SX".indexOf(Coercions.category(arguments.getFirst().type())) >= 0))
      return coercions.explicit(arguments.getFirst(), user);
    // date('...') is a cast, although there are functions of that name.
    boolean readsText = arguments.size() == 1 && name.equals("date")
        && ((arguments.getFirst() instanceof Term.Constant literal && Coercions.isUnknown(literal))
            || Coercions.category(arguments.getFirst().type()) == 'S');
    PgType type = readsText || (arguments.size() == 1 && analyzer.scope.engine().functions().named(name).isEmpty())
        ? PgType.named(name)
        : null;
    return type != null && type.category() != 'P'
        ? coercions.explicit(arguments.getFirst(), type.single())
        : Overloads.call(analyzer, name, arguments, names);
  }

  private List<SortTerm> order(List<QuerySyntax.Order> keys) {
    return keys.stream()
        .map(
            key -> new SortTerm(coercions.comparable(terms.term(key.expression())), key.descending(), key.nullsFirst()))
        .toList();
  }

  /** Null unless the engine computes it. */
  private Applied ofEngine(String name, List<Term> given) {
    List<Term> typed = new ArrayList<>(given);
    ColumnType type = switch (name + "/" + given.size()) {
      case "count/0", "count/1", "row_number/0", "rank/0", "dense_rank/0" -> PgType.INT8.single();
      case "percent_rank/0", "cume_dist/0" -> PgType.FLOAT8.single();
      case "ntile/1" -> PgType.INT4.single();
      case "min/1", "max/1" -> extremeType(coercions.comparable(given.getFirst()).type());
      case "first_value/1", "last_value/1", "nth_value/2", "lag/1", "lag/2", "lead/1", "lead/2" ->
        coercions.known(given.getFirst()).type().plain();
      case "lag/3", "lead/3" -> coercions.common(List.of(given.getFirst(), given.getLast()), name).plain();
      default -> null;
    };
    if (type == null) return null;
    for (int i = 0; i < typed.size(); i++) {
      Term each = given.get(i);
      if (i == 1 || name.equals("ntile")) typed.set(i, position(each, name));
      else typed.set(i, name.equals("count") ? coercions.known(each) : coercions.implicit(each, type));
    }
    if (name.matches("lag|lead") && typed.size() > 1
        && typed.get(1) instanceof Term.Constant(ColumnType integer, Long offset) && offset < 0) {
      typed.set(1, new Term.Constant(integer, -offset));
      return ofEngine(name.equals("lag") ? "lead" : "lag", typed);
    }
    return new Applied(Applied.Form.CALL, name, type, null, typed);
  }

  /** The engine refuses a negative one, and has no answer to a null. */
  private Term position(Term given, String function) {
    Term typed = coercions.argument(given, PgType.INT4, function);
    if (function.equals("ntile") && !typed.inputs().isFixed())
      throw SqlError.unsupported("ntile with a count that varies");
    return typed instanceof Term.Constant(_, Long _)
        ? typed
        : Applied.of(Applied.Form.COALESCE, typed.type(), List.of(typed, new Term.Constant(typed.type(), -1L)));
  }

  private static ColumnType extremeType(ColumnType type) {
    return type.is(PgType.VARCHAR) || type.is(PgType.NAME) || type.is(PgType.CHAR)
        ? PgType.TEXT.single()
        : type.plain();
  }

  private Term grouped(SqlExpr.Call call, Applied function, List<SortTerm> order) {
    analyzer.note(meanings -> meanings.calls.put(call, function));
    boolean isAggregate = function.function() != null || ENGINE_AGGREGATES.contains(call.name());
    if (!isAggregate && (call.over() == null || call.filter() != null || call.distinct()))
      throw SqlState.WRONG_OBJECT_TYPE
          .error("window function " + call.name() + " requires an OVER clause, and no other");
    if (call.over() != null && stages == null)
      throw SqlState.WINDOWING_ERROR.error("window functions are not allowed here");
    if (stages == null && terms.names.areOuter(function.inputs()))
      throw SqlError.unsupported("an aggregate of an outer query's columns");
    Term filter = terms.condition(call.filter(), "FILTER");
    // Equal calls are computed once. A new variable keeps volatile ones apart.
    if (function.inputs().isVolatile()) volatileAggregates++;
    Term ownFilter = function.inputs().isVolatile() ? analyzer.let("filter", filter, value -> value) : filter;
    return stages(call.name()).add(
        new GroupCall(call.distinct() ? function.withEach(coercions::comparable) : function, call.distinct(), order,
            ownFilter, call.over() == null ? null : window(stages.complete(call.over())), call.counting()));
  }

  private GroupCall.Window window(QuerySyntax.Window window) {
    List<Term> partition = terms.terms(window.partition()).stream().map(coercions::comparable).toList();
    List<SortTerm> order = order(window.order());
    List<Term> offsets = terms.terms(window.offsets());
    if (!window.frame().startsWith("range") || offsets.isEmpty())
      return new GroupCall.Window(partition, order, window.frame(),
          offsets.stream().map(offset -> rowOffset(offset)).toList());
    if (order.size() != 1)
      throw SqlState.WINDOWING_ERROR
          .error("RANGE with offset PRECEDING/FOLLOWING requires exactly one ORDER BY column");
    ColumnType key = order.getFirst().term().type();
    boolean ofTimes = "DT".indexOf(Coercions.category(key)) >= 0;
    if (!ofTimes && !coercions.isImplicit(key, PgType.NUMERIC.single()))
      throw SqlError.unsupported("RANGE with an offset on " + key.sqlName());
    return new GroupCall.Window(partition, List.of(order.getFirst().with(term -> ofTimes ? seconds(term) : term)),
        window.frame(),
        offsets.stream()
            .map(offset -> ofTimes
                ? seconds(evenInterval(offset, key))
                : coercions.implicit(offset, PgType.NUMERIC.single()))
            .toList());
  }

  private Term rowOffset(Term offset) {
    return Applied.special("offset", PgType.INT8.single(), true,
        List.of(coercions.argument(offset, PgType.INT8, "ROWS")),
        one -> Math.clamp(one.integer(0), -1L, ROW_OFFSET_MAX));
  }

  /** The engine measures ranges in numbers. */
  private Term seconds(Term time) {
    return Overloads.call(analyzer, "extract", List.of(new Term.Constant(PgType.TEXT.single(), "epoch"), time),
        List.of());
  }

  private Term evenInterval(Term offset, ColumnType key) {
    boolean daysVary = key.is(PgType.TIME)
        || (key.is(PgType.TIMESTAMPTZ) && !analyzer.scope.zone().getRules().isFixedOffset());
    return Applied.special("even", PgType.INTERVAL.single(), true,
        List.of(coercions.implicit(offset, PgType.INTERVAL.single())), one -> {
          PgInterval interval = one.get(0, PgInterval.class);
          if (interval.months() != 0 || (daysVary && interval.days() != 0))
            throw SqlError.unsupported("RANGE with an interval whose length varies");
          return interval;
        });
  }
}
