package io.vertikv.search.expression;

import static io.vertikv.search.expression.ExpressionFunction.of;

import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.geo.GeoPoint;
import io.vertikv.search.expression.ExpressionFunction.Operands;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToLongFunction;

/** The table of all functions, and those on numbers and places. StrictMath gives the same bits on all stores. */
final class ExpressionFunctions {
  private static final int FORMAT_ARGUMENTS_MAX = 65_535;
  private static final int MATCHED_TERMS_MAX = 100;
  private static final int POINT_BYTES_MAX = 128;

  private static final List<ExpressionFunction> TABLE = List.of(
      new ExpressionFunction("exists", 1, 1, ExpressionFunctions::exists),
      new ExpressionFunction("case", 3, 3, ExpressionFunctions::choose),
      numeric("abs", Math::abs),
      numeric("ceil", Math::ceil),
      numeric("floor", Math::floor),
      numeric("sqrt", Math::sqrt),
      numeric("exp", StrictMath::exp),
      numeric("log", StrictMath::log),
      numeric("log2", ExpressionFunctions::log2),
      of("geodistance", 2, 4, ExpressionFunctions::distance),
      of("lower", 1, 1, operands -> StringOperations.withCase(operands, 'A', 'a')),
      of("upper", 1, 1, operands -> StringOperations.withCase(operands, 'a', 'A')),
      of("strlen", 1, 1, operands -> RowValue.of(operands.string(0).length)),
      of("substr", 3, 3, StringOperations::substring),
      of("startswith", 2, 2, StringOperations::startsWith),
      of("contains", 2, 2, StringOperations::occurrences),
      of("format", 1, FORMAT_ARGUMENTS_MAX, StringOperations::format),
      of("split", 1, 3, StringOperations::split),
      of("to_number", 1, 1, StringOperations::toNumber),
      of("to_str", 1, 1, operands -> RowValue.of(operands.get(0).text())),
      of("matched_terms", 0, 1, ExpressionFunctions::matchedTerms),
      of("timefmt", 1, 2, TimeFormat::format),
      of("parsetime", 2, 2, TimeReader::parse),
      calendar("minute", time -> time.truncatedTo(ChronoUnit.MINUTES).toEpochSecond(ZoneOffset.UTC)),
      calendar("hour", time -> time.truncatedTo(ChronoUnit.HOURS).toEpochSecond(ZoneOffset.UTC)),
      calendar("day", time -> time.truncatedTo(ChronoUnit.DAYS).toEpochSecond(ZoneOffset.UTC)),
      calendar("month", time -> time.withDayOfMonth(1).truncatedTo(ChronoUnit.DAYS).toEpochSecond(ZoneOffset.UTC)),
      calendar("year", LocalDateTime::getYear),
      calendar("monthofyear", time -> time.getMonthValue() - 1L),
      calendar("dayofyear", time -> time.getDayOfYear() - 1L),
      calendar("dayofmonth", LocalDateTime::getDayOfMonth),
      calendar("dayofweek", TimeFormat::daysSinceSunday));

  private ExpressionFunctions() {}

  /** @throws CommandError there is none, or it takes another number of arguments */
  static ExpressionFunction named(String name, int arguments) {
    ExpressionFunction function = TABLE.stream().filter(row -> row.name().equalsIgnoreCase(name)).findFirst()
        .orElseThrow(() -> new CommandError("Unknown function name '" + name + "'"));
    int min = function.argumentsMin();
    int max = function.argumentsMax();
    if (arguments >= min && arguments <= max) return function;
    throw new CommandError("Function '" + name + "' expects " + (min == max ? "" : "between " + min + " and ") + max
        + " arguments, but got " + arguments);
  }

  private static ExpressionFunction numeric(String name, DoubleUnaryOperator function) {
    return of(name, 1, 1,
        operands -> RowValue.of(function.applyAsDouble(operands.get(0).operand().orElse(Double.NaN))));
  }

  /** Its argument is in seconds since 1970, and anything else gives null. */
  private static ExpressionFunction calendar(String name, ToLongFunction<LocalDateTime> function) {
    return of(name, 1, 1, operands -> {
      double seconds = operands.get(0).operand().orElse(Double.NaN);
      LocalDateTime time = seconds < 0 ? null : TimeFormat.timeOf(seconds);
      return time == null ? RowValue.NULL : RowValue.of((double) function.applyAsLong(time));
    });
  }

  private static RowValue exists(List<ExpressionNode> arguments, ExpressionRun run) {
    if (arguments.getFirst() instanceof ExpressionNode.Property property)
      return RowValue.of(run.property(property.number()) != null);
    // Any other argument has a value, unless it fails.
    arguments.getFirst().evaluate(run);
    return RowValue.of(true);
  }

  private static RowValue choose(List<ExpressionNode> arguments, ExpressionRun run) {
    return arguments.get(arguments.getFirst().evaluate(run).isTrue() ? 1 : 2).evaluate(run);
  }

  /** The reader puts all terms before the client's argument. */
  private static RowValue matchedTerms(Operands operands) {
    double wanted = operands.count() == 2 ? operands.get(1).number().orElse(0) : 0;
    int count = wanted >= 1 && wanted <= MATCHED_TERMS_MAX ? (int) wanted : MATCHED_TERMS_MAX;
    return operands.get(0) instanceof RowValue.Items(List<RowValue> terms) && !terms.isEmpty()
        ? new RowValue.Items(List.copyOf(terms.subList(0, Math.min(count, terms.size()))))
        : RowValue.NULL;
  }

  /** Exact for the powers of two. */
  private static double log2(double value) {
    int exponent = Math.getExponent(value);
    boolean isPower = Double.isFinite(value) && value == Math.scalb(1.0, exponent);
    return isPower ? exponent : StrictMath.log(value) / StrictMath.log(2);
  }

  /** Each of the two places is one argument, or a longitude and a latitude. */
  private static RowValue distance(Operands operands) {
    boolean firstIsPair = operands.count() == 4 || (operands.count() == 3 && operands.get(0).operand().isPresent());
    int second = firstIsPair ? 2 : 1;
    GeoPoint from = firstIsPair ? point(operands.get(0), operands.get(1)) : point(operands.get(0));
    GeoPoint to = operands.count() - second == 2
        ? point(operands.get(second), operands.get(second + 1))
        : point(operands.get(second));
    return RowValue.of(Math.floor(from.metersTo(to) * 100 + 0.5) / 100);
  }

  private static GeoPoint point(RowValue longitude, RowValue latitude) {
    return new GeoPoint(longitude.number().orElse(Double.NaN), latitude.number().orElse(Double.NaN));
  }

  /** Anything but a geohash or "longitude,latitude" gives coordinates that are NaN. */
  private static GeoPoint point(RowValue value) {
    if (value instanceof RowValue.Numeric(double geohash)) return GeoPoint.ofScore(geohash);
    byte[] text = value.text();
    String[] parts = text.length > POINT_BYTES_MAX
        ? new String[0]
        : new String(text, StandardCharsets.ISO_8859_1).split("[ ,] *", 2);
    return parts.length == 2
        ? point(RowValue.of(parts[0]), RowValue.of(parts[1]))
        : new GeoPoint(Double.NaN, Double.NaN);
  }
}
