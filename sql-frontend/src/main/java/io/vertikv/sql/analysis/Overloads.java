package io.vertikv.sql.analysis;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.plan.Applied;
import io.vertikv.sql.plan.Term;
import io.vertikv.sql.runtime.MissingFunctions;
import io.vertikv.sql.runtime.SqlFunction;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.ResultColumn;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Chooses among the functions of one name, by the steps of the chapter "Type Conversion" in PostgreSQL's manual. */
final class Overloads {
  /**
   * A function that can take the arguments.
   *
   * @param positions of each argument's parameter
   * @param element what the polymorphic parameters stand for; null if nothing tells
   */
  private record Candidate(SqlFunction function, List<Integer> positions, ColumnType element) {
    ColumnType declared(int argument) { return function.parameters().get(positions.get(argument)).type(); }
  }

  private final Coercions coercions;
  private final List<SqlFunction> functions;
  private final String name;
  private final List<Term> arguments;
  private final List<String> names;
  private final List<SqlFunction> fallbacks;
  private List<ColumnType> types;

  private Overloads(StatementAnalyzer analyzer, String name, List<Term> arguments, List<String> names) {
    coercions = analyzer.coercions;
    functions = analyzer.scope.engine().functions().named(name);
    fallbacks = analyzer.scope.engine().functions().fallbacks(name);
    this.name = name;
    this.arguments = arguments;
    this.names = names;
    types = arguments.stream().map(Term::type).toList();
  }

  /** @param names of the last arguments */
  static Applied call(StatementAnalyzer analyzer, String name, List<Term> arguments, List<String> names) {
    Overloads overloads = new Overloads(analyzer, name, H2Leniency.converted(analyzer, name, arguments), names);
    return overloads.applied(overloads.choose());
  }

  static boolean isOperator(String name) { return !name.isEmpty() && !Character.isJavaIdentifierPart(name.charAt(0)); }

  static SqlError undefined(String name, List<ColumnType> types) {
    String call = signature(name, types);
    return SqlState.UNDEFINED_FUNCTION
        .error(isOperator(name) ? "operator does not exist: " + call : "function " + call + " does not exist");
  }

  private static String signature(String name, List<ColumnType> types) {
    if (isOperator(name) && !types.isEmpty())
      return (types.size() == 1 ? "" : types.getFirst().sqlName() + " ") + name + " " + types.getLast().sqlName();
    return types.stream().map(ColumnType::sqlName).collect(Collectors.joining(", ", name + "(", ")"));
  }

  private List<Candidate> candidates(List<SqlFunction> among) {
    List<Candidate> found = new ArrayList<>();
    for (SqlFunction function : among)
      if (candidate(function, types) instanceof Candidate candidate) found.add(candidate);
    return found;
  }

  /** Where PostgreSQL has none. It may take the arguments for other types. */
  private List<Candidate> lenientCandidates() {
    List<ColumnType> given = types;
    for (List<ColumnType> tried : QueryStages.both(List.of(given), coercions.leniency.otherTypes(name, arguments))) {
      types = tried;
      List<Candidate> found = candidates(functions);
      if (found.isEmpty()) found = candidates(fallbacks);
      if (!found.isEmpty()) return found;
    }
    throw undefined(name, given);
  }

  private Candidate choose() {
    if (functions.isEmpty() && fallbacks.isEmpty() && MissingFunctions.includes(name))
      throw SqlError.unsupported(signature(name, types));
    List<Candidate> left = candidates(functions);
    if (left.isEmpty()) left = lenientCandidates();
    List<ColumnType> known = types.stream().filter(type -> !type.is(PgType.UNKNOWN))
        .map(type -> type.equals(ColumnType.EITHER_JSON) ? PgType.JSONB.single() : type.plain()).distinct().toList();
    if (isOperator(name) && known.size() == 1)
      left = narrowed(left, each -> each.function.parameters().stream()
          .allMatch(parameter -> parameter.type().isSameAs(known.getFirst())));
    left = most(left, ColumnType::isSameAs);
    left = most(left, (declared, given) -> declared.isSameAs(given)
        || (Coercions.isPreferred(declared) && Coercions.category(declared) == Coercions.category(given)));
    if (left.size() > 1) left = byCategories(left);
    if (left.size() > 1 && known.size() == 1)
      left = narrowed(left,
          each -> candidate(each.function, Collections.nCopies(types.size(), known.getFirst())) != null);
    if (left.size() > 1) throw SqlState.AMBIGUOUS_FUNCTION.error(signature(name, types) + " is not unique");
    return left.getFirst();
  }

  private static List<Candidate> narrowed(List<Candidate> all, Predicate<Candidate> better) {
    List<Candidate> kept = all.size() == 1 ? all : all.stream().filter(better).toList();
    return kept.isEmpty() ? all : kept;
  }

  private List<Candidate> most(List<Candidate> all, BiPredicate<ColumnType, ColumnType> matches) {
    if (all.size() == 1) return all;
    TreeMap<Long, List<Candidate>> byCount = all.stream().collect(Collectors.groupingBy(
        each -> IntStream.range(0, types.size()).filter(i -> matches.test(each.declared(i), types.get(i))).count(),
        TreeMap::new, Collectors.toList()));
    return byCount.lastEntry().getValue();
  }

  /** A literal is taken for a string if any candidate allows that, and else for the category that all agree on. */
  private List<Candidate> byCategories(List<Candidate> all) {
    Predicate<Candidate> fits = _ -> true;
    for (int at : IntStream.range(0, types.size()).filter(i -> types.get(i).is(PgType.UNKNOWN)).toArray()) {
      Set<Character> categories = all.stream().map(each -> category(each.declared(at))).collect(Collectors.toSet());
      if (categories.size() > 1 && !categories.contains('S')) return all;
      Predicate<Candidate> within = each -> categories.size() == 1 || category(each.declared(at)) == 'S';
      Predicate<Candidate> preferred = within.and(each -> Coercions.isPreferred(each.declared(at)));
      fits = fits.and(all.stream().anyMatch(preferred) ? preferred : within);
    }
    return narrowed(all, fits);
  }

  private static char category(ColumnType type) { return isPolymorphic(type) ? 'P' : Coercions.category(type); }

  private static boolean isPolymorphic(ColumnType type) {
    return type.element() == PgType.ANYELEMENT || type.element() == PgType.ANYNONARRAY
        || type.element() == PgType.ANYENUM || type.element() == PgType.ANYCOMPATIBLE;
  }

  /** Null if the function does not take such arguments, as for the next. */
  private Candidate candidate(SqlFunction function, List<ColumnType> given) {
    List<Integer> positions = positions(function);
    if (positions == null) return null;
    List<ColumnType> elements = new ArrayList<>();
    for (int i = 0; i < given.size(); i++) {
      ColumnType declared = function.parameters().get(positions.get(i)).type();
      ColumnType type = given.get(i);
      if (declared.is(PgType.ANY) || type.is(PgType.UNKNOWN)) continue;
      if (!isPolymorphic(declared)) {
        if (coercions.isImplicit(type, declared)) continue;
        return null;
      }
      ColumnType element = declared.array() ? type.item() : type;
      if (element == null || (declared.is(PgType.ANYNONARRAY) && type.array())) return null;
      if (declared.is(PgType.ANYENUM) && !type.is(PgType.ENUM)) return null;
      if (declared.element() != PgType.ANYCOMPATIBLE && !elements.stream().allMatch(element::isSameAs)) return null;
      elements.add(element.plain());
    }
    if (elements.isEmpty())
      return function.result().element() == PgType.ANYENUM ? null : new Candidate(function, positions, null);
    ColumnType common = coercions.common(elements);
    return common != null && elements.stream().allMatch(each -> coercions.isImplicit(each, common))
        && fitsArrays(function, common)
            ? new Candidate(function, positions, common)
            : null;
  }

  private static boolean fitsArrays(SqlFunction function, ColumnType element) {
    return !element.array()
        || function.parameters().stream().noneMatch(each -> each.type().array() && isPolymorphic(each.type()));
  }

  private List<Integer> positions(SqlFunction function) {
    List<SqlFunction.Parameter> parameters = function.parameters();
    if (types.size() > parameters.size() && !function.variadic()) return null;
    List<Integer> positions = new ArrayList<>();
    for (int i = 0; i < types.size() - names.size(); i++) positions.add(Math.min(i, parameters.size() - 1));
    for (String each : names) {
      int position = parameters.stream().map(SqlFunction.Parameter::name).toList().indexOf(each);
      if (position < 0 || positions.contains(position)) return null;
      positions.add(position);
    }
    for (int i = 0; i < parameters.size(); i++)
      if (parameters.get(i).byDefault() == null && !positions.contains(i)) return null;
    return positions;
  }

  private Applied applied(Candidate chosen) {
    List<SqlFunction.Parameter> parameters = chosen.function.parameters();
    List<Term> values = new ArrayList<>();
    for (int i = 0; i < Math.max(parameters.size(), arguments.size()); i++) {
      SqlFunction.Parameter parameter = parameters.get(Math.min(i, parameters.size() - 1));
      int given = i < parameters.size() ? chosen.positions.indexOf(i) : i;
      Term value = given < 0 ? new Term.Constant(PgType.UNKNOWN.single(), parameter.byDefault()) : arguments.get(given);
      boolean stays = parameter.type().is(PgType.ANY)
          || (parameter.type().element() == PgType.ANYELEMENT && !Coercions.isUnknown(value));
      if (!stays && given >= 0 && !types.get(given).equals(value.type()))
        value = coercions.explicit(value, actual(parameter.type(), chosen.element));
      values.add(stays ? coercions.known(value) : coercions.implicit(value, actual(parameter.type(), chosen.element)));
    }
    boolean isPartOfEither = chosen.function.result().is(PgType.JSON) && isOperator(name)
        && types.contains(ColumnType.EITHER_JSON);
    return new Applied(Applied.Form.CALL, name,
        isPartOfEither ? ColumnType.EITHER_JSON : actual(chosen.function.result(), chosen.element), chosen.function,
        values);
  }

  private static ColumnType actual(ColumnType declared, ColumnType element) {
    if (!declared.fields().isEmpty())
      return ColumnType.recordOf(declared.fields().stream()
          .map(field -> new ResultColumn(field.name(), actual(field.type(), element))).toList());
    if (!isPolymorphic(declared)) return declared;
    ColumnType known = element == null ? PgType.TEXT.single() : element;
    return declared.array() ? known.asArray() : known;
  }
}
