package io.vertikv.search.query;

import io.vertikv.redis.index.IndexField;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;
import io.vertikv.redis.type.geo.GeoPoint;
import io.vertikv.search.query.QueryToken.Kind;
import io.vertikv.search.text.Letters;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Reads the conditions on tags, numbers and places. */
public final class FieldClauses {
  private static final double POLE = 90;
  private static final double DATE_LINE = 180;
  static final CommandError EMPTY_NOT_INDEXED = new CommandError(
      "Use `INDEXEMPTY` in field creation in order to index and query for empty strings");

  private final IndexSpec index;
  private final QueryLexer tokens;
  private final QueryOperands operands;
  private final boolean isFirstDialect;

  FieldClauses(IndexSpec index, QueryLexer tokens, QueryOperands operands, int dialect) {
    this.index = index;
    this.tokens = tokens;
    this.operands = operands;
    isFirstDialect = dialect == 1;
  }

  /** The position of a field in the schema; -1: it has none. */
  public static int position(IndexSpec index, String name) {
    for (int i = 0; i < index.fields().size(); i++) if (index.fields().get(i).name().equals(name)) return i;
    return -1;
  }

  /** @return -1 for an unknown field, which only dialect 1 accepts */
  int field(QueryToken name) {
    int field = position(index, new String(Letters.unescaped(name.text().array()), StandardCharsets.UTF_8));
    if (field < 0 && !isFirstDialect) throw name.error("Unknown field");
    return field;
  }

  /** Whether the field has the type. Only dialect 1 accepts another. */
  boolean check(QueryToken name, IndexField.Type type) {
    int field = field(name);
    boolean fits = field >= 0 && index.fields().get(field).type() == type;
    if (!fits && !isFirstDialect) throw name.error("Expected a " + type + " field");
    return fits;
  }

  /** Dialect 1 ignores a condition on an unknown field, and finds nothing in a field of another type. */
  private Clause ifFits(QueryToken name, IndexField.Type type, Clause clause) {
    return check(name, type) ? clause : field(name) < 0 ? null : Clause.nothing();
  }

  /** Behind the opening brace. */
  Clause tags(QueryToken name) {
    int field = field(name);
    Set<IndexField.Flag> flags = field < 0 ? Set.of() : index.fields().get(field).flags();
    boolean keepsCase = flags.contains(IndexField.Flag.CASESENSITIVE);
    List<Bytes> tags = new ArrayList<>();
    List<TermPattern> patterns = new ArrayList<>();
    do {
      if (!operands.hasPattern()) tags.add(tag(keepsCase));
      else if (operands.pattern(keepsCase, false) instanceof TermPattern pattern) patterns.add(pattern);
    } while (tokens.skip(Kind.OR));
    tokens.expectSign('}');
    Clause clause = ifFits(name, IndexField.Type.TAG, new Clause.Tags(field, tags, patterns));
    if (tags.contains(Bytes.EMPTY) && !flags.contains(IndexField.Flag.INDEXEMPTY)) throw EMPTY_NOT_INDEXED;
    return clause;
  }

  /** Several words are one tag, with single spaces. */
  private Bytes tag(boolean keepsCase) {
    ByteWriter tag = new ByteWriter().raw(operands.word(operands.term(), keepsCase));
    while (operands.hasTerm()) tag.u8(' ').raw(operands.word(operands.term(), keepsCase));
    return tag.toBytes();
  }

  /** Behind the opening bracket. */
  Clause rangeOrCircle(QueryToken name) {
    int field = field(name);
    QueryOperands.Bound first = operands.bound();
    boolean isSingle = !isFirstDialect && !first.isExcluded() && tokens.peek().isSign(']');
    QueryOperands.Bound second = isSingle ? first : operands.bound();
    if (tokens.skipSign(']')) {
      if (first.value() > second.value() && check(name, IndexField.Type.NUMERIC))
        throw new CommandError("Invalid numeric range (min > max): @" + Letters.shown(name.string()) + ":["
            + shown(first.value()) + " " + shown(second.value()) + "]");
      return ifFits(name, IndexField.Type.NUMERIC,
          between(field, first.value(), first.isExcluded(), second.value(), second.isExcluded()));
    }
    double radius = operands.number();
    String unit = operands.string(operands.term());
    tokens.expectSign(']');
    return ifFits(name, IndexField.Type.GEO, circle(field, first.value(), second.value(), radius, unit));
  }

  private static String shown(double bound) {
    return Double.isFinite(bound) ? String.format(Locale.ROOT, "%f", bound) : Numbers.text(bound);
  }

  Clause comparison(QueryToken name) {
    String operator = tokens.take().string();
    double value = operands.number();
    check(name, IndexField.Type.NUMERIC);
    int field = field(name);
    return switch (operator) {
      case "==" -> between(field, value, false, value, false);
      case "!=" -> new Clause.Not(between(field, value, false, value, false));
      case "<", "<=" -> between(field, Double.NEGATIVE_INFINITY, false, value, operator.equals("<"));
      default -> between(field, value, operator.equals(">"), Double.POSITIVE_INFINITY, false);
    };
  }

  public static Clause between(int field, double min, boolean withoutMin, double max, boolean withoutMax) {
    if (withoutMin && min == Double.POSITIVE_INFINITY || withoutMax && max == Double.NEGATIVE_INFINITY)
      return Clause.nothing();
    // Adding 0 turns -0 into 0, as in documents.
    double from = (withoutMin ? Math.nextUp(min) : min) + 0.0;
    double to = (withoutMax ? Math.nextDown(max) : max) + 0.0;
    return from > to ? Clause.nothing() : new Clause.Between(field, from, to);
  }

  /** @throws CommandError a value is out of range */
  public static Clause circle(int field, double longitude, double latitude, double radius, String unit) {
    double meters = switch (unit.toLowerCase(Locale.ROOT)) {
      case "m" -> 1;
      case "km" -> 1000;
      case "ft" -> 0.3048;
      case "mi" -> 1609.34;
      default -> throw new CommandError("Invalid GeoFilter unit");
    };
    if (!(Math.abs(latitude) <= POLE && Math.abs(longitude) <= DATE_LINE))
      throw new CommandError("Invalid GeoFilter lat/lon");
    if (!(radius > 0)) throw new CommandError("Invalid GeoFilter radius");
    return new Clause.Circle(field, new GeoPoint(longitude, latitude), radius * meters);
  }

  /** Behind {@code ismissing}. */
  Clause missing() {
    tokens.expect(Kind.OPEN);
    QueryToken name = tokens.expect(Kind.FIELD);
    int field = field(name);
    tokens.expectSign(')');
    operands.count(0);
    if (!index.fields().get(field).is(IndexField.Flag.INDEXMISSING))
      throw name.error("'ismissing' requires defining the field with 'INDEXMISSING'");
    return new Clause.Missing(field);
  }
}
