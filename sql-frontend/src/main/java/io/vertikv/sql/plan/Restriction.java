package io.vertikv.sql.plan;

import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.RecordValue;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What a condition implies for the rows of one source, in a form that an index or a hash table can serve. The condition is still checked.
 *
 * @param own uses only the source's columns
 * @param symbol a comparison, "in" with an array, or "is null"
 * @param value does not use the source
 */
public record Restriction(Term own, String symbol, Term value) {
  private static final Map<String, String> MIRRORED = Map.of("=", "=", "<", ">", "<=", ">=", ">", "<", ">=", "<=");
  /** More than the offset of any zone. */
  private static final int SLACK_DAYS = 1;

  public boolean isList() { return symbol.equals("in"); }

  public boolean isBound() { return symbol.startsWith("<") || symbol.startsWith(">"); }

  /** Its value depends on the row of another source. */
  public boolean varies() {
    return !value.inputs().variables().isEmpty();
  }

  public static List<Restriction> of(Term condition, Joined source) {
    if (condition.inputs().isVolatile() && !isFixedSubquery(condition)) return List.of();
    List<Term.Variable> all = source.variables();
    return implied(condition).filter(each -> each.own.inputs().usesAny(all) && !each.value.inputs().usesAny(all)
        && source.source().columns().containsAll(each.own.inputs().variables())).toList();
  }

  /** A subquery that uses no variable runs once, even if it locks rows. */
  private static boolean isFixedSubquery(Term condition) {
    return condition instanceof Applied applied && applied.form() != Applied.Form.CALL && applied.arguments().stream()
        .allMatch(each -> !each.inputs().isVolatile()
            || (each.bare() instanceof Term.Subquery && each.inputs().variables().isEmpty()));
  }

  private static Stream<Restriction> implied(Term condition) {
    if (!(condition instanceof Applied applied)) return Stream.of(new Restriction(condition, "=", Term.Constant.TRUE));
    if (applied.arguments().isEmpty()) return Stream.empty();
    Term left = applied.argument(0).bare();
    Term right = applied.arguments().getLast().bare();
    if (applied.form() == Applied.Form.SPECIAL && MIRRORED.containsKey(applied.name()))
      return Stream
          .of(new Restriction(left, applied.name(), right), new Restriction(right, MIRRORED.get(applied.name()), left))
          .flatMap(each -> Stream.concat(Stream.of(each), each.belowCast()));
    if (applied.is("is null")) return Stream.of(new Restriction(left, "is null", Term.Constant.TRUE));
    if (applied.is("not") && left instanceof Term.Variable)
      return Stream.of(new Restriction(left, "=", Predicates.not(Term.Constant.TRUE)));
    return switch (applied.form()) {
      case MEMBER -> Stream.of(applied.name().equals("rows") && left instanceof Applied row
          ? ofFirstField(row, right)
          : new Restriction(left, "in", right));
      case AND -> applied.arguments().stream().flatMap(Restriction::implied);
      case OR -> ofAlternatives(
          Predicates.parts(applied, Applied.Form.OR).stream().map(each -> implied(each).toList()).toList());
      case CALL -> applied.name().equals("~~") && applied.argument(0).type().is(PgType.TEXT)
          ? ofLike(left, right)
          : Stream.empty();
      default -> Stream.empty();
    };
  }

  private static Restriction ofFirstField(Applied row, Term rows) {
    return new Restriction(row.argument(0).bare(), "in",
        Applied.special("first fields", rows.type(), true, List.of(rows),
            all -> all.list(0).stream().map(each -> ((RecordValue) each).values().getFirst()).toList()));
  }

  /** {@code a = 1 OR a = 2} has a list, and {@code a > 1 OR a = 1 AND b > 2} has a bound. */
  private static Stream<Restriction> ofAlternatives(List<List<Restriction>> alternatives) {
    return alternatives.getFirst().stream()
        .filter(first -> first.own instanceof Term.Variable && MIRRORED.containsKey(first.symbol)).flatMap(first -> {
          boolean isList = first.symbol.equals("=");
          String bound = first.symbol.charAt(0) + "=";
          List<Term> values = alternatives.stream().flatMap(each -> each.stream()
              .filter(other -> other.own.equals(first.own) && bound.contains(other.symbol)
                  && (isList || other.value.equals(first.value)))
              .map(Restriction::value).limit(1)).toList();
          if (values.size() < alternatives.size()) return Stream.empty();
          return Stream.of(isList
              ? new Restriction(first.own, "in", Predicates.array(first.own.type(), values))
              : new Restriction(first.own, bound, first.value));
        });
  }

  private static Stream<Restriction> ofLike(Term text, Term pattern) {
    if (pattern instanceof Term.Constant(_, String known) && prefix(known).isEmpty()) return Stream.empty();
    return Stream.of(bound(text, ">=", pattern, value -> prefix((String) value)),
        bound(text, "<=", pattern, value -> behind(prefix((String) value))));
  }

  private static String prefix(String pattern) {
    int end = 0;
    while (end < pattern.length() && "%_\\".indexOf(pattern.charAt(end)) < 0
        && pattern.charAt(end) < Character.MIN_SURROGATE)
      end++;
    return pattern.substring(0, end);
  }

  /** Greater than all strings with the prefix, which has no character from U+D800 on; may be null. */
  public static String behind(String prefix) {
    return prefix.isEmpty() || prefix.charAt(prefix.length() - 1) == Character.MIN_SURROGATE - 1
        ? null
        : prefix.substring(0, prefix.length() - 1) + (char) (prefix.charAt(prefix.length() - 1) + 1);
  }

  /** A column that is compared with a value of a wider type lies near that value. */
  private Stream<Restriction> belowCast() {
    if (!(own instanceof Applied cast) || cast.form() != Applied.Form.CAST || cast.type().modifier() >= 0
        || !(cast.argument(0) instanceof Term.Variable column))
      return Stream.empty();
    ColumnType type = column.type();
    boolean isInteger = (type.is(PgType.INT2) || type.is(PgType.INT4) || type.is(PgType.INT8))
        && cast.type().is(PgType.NUMERIC);
    boolean isTime = (type.is(PgType.DATE) || type.is(PgType.TIMESTAMP))
        && (cast.type().is(PgType.TIMESTAMP) || cast.type().is(PgType.TIMESTAMPTZ));
    if (!isInteger && !isTime) return Stream.empty();
    return Stream.of(">=", "<=").filter(side -> side.contains(symbol))
        .map(
            side -> bound(column, side, value, wide -> near(wide, type, side.equals("<=") ? SLACK_DAYS : -SLACK_DAYS)));
  }

  private static Object near(Object wide, ColumnType type, int days) {
    if (wide instanceof BigDecimal number)
      return number.toBigInteger().bitLength() < Long.SIZE ? number.longValue() : null;
    LocalDateTime time = wide instanceof OffsetDateTime zoned
        ? zoned.toLocalDateTime().minusSeconds(isInfinite(zoned.getYear()) ? 0 : zoned.getOffset().getTotalSeconds())
        : (LocalDateTime) wide;
    if (isInfinite(time.getYear())) return null;
    return type.is(PgType.DATE) ? time.plusDays(days).toLocalDate() : time.plusDays(days);
  }

  private static boolean isInfinite(int year) { return Math.abs(year) == LocalDate.MAX.getYear(); }

  /** @param limit gives null if there is no bound */
  private static Restriction bound(Term column, String side, Term value, UnaryOperator<Object> limit) {
    return new Restriction(column, side,
        Applied.special("bound " + side, column.type(), true, List.of(value), one -> limit.apply(one.get(0))));
  }
}
