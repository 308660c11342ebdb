package io.vertikv.sql.text;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.UserType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Reads the names of types, with their modifiers. Any name that is not built in may be that of a {@link UserType}. */
public final class TypeNames {
  private static final int PADDED_LENGTH_MAX = 65_535;
  private static final int VARCHAR_LENGTH_MAX = 1_000_000_000;
  private static final int NUMERIC_PRECISION_MAX = 1_000;
  private static final int MICRO_DIGITS = 6;
  private static final int REAL_BITS = 24;
  private static final int ALL_INTERVAL_FIELDS = 0x7FFF << Short.SIZE;
  private static final Pattern MISSING = Pattern
      .compile("money|inet|cidr|macaddr8?|xml|bit|varbit|timetz|tsvector|tsquery|jsonpath|point|line"
          + "|lseg|box|path|polygon|circle|(int[48]|num|ts|tstz|date)(multi)?range|reg(collation|config|dictionary|oper|operator)"
          + "|[xct]id8?|pg_\\w+|aclitem|refcursor");
  private static final Set<String> FIRST_WORDS = Set.of("national", "nchar", "dec", "java_object");
  static final Set<String> INTERVAL_FIELDS = Set.of("year", "month", "day", "hour", "minute", "second");

  private TypeNames() {}

  static boolean begins(SqlToken token) {
    return token.isName() && (PgType.named(token.text()) != null || MISSING.matcher(token.text()).matches());
  }

  /** Whether the name means a type of the system where it has no schema. */
  public static boolean isBuiltIn(String name) {
    TokenReader in = new TokenReader(List.of(SqlToken.of(SqlToken.Kind.WORD, name)));
    return isBuiltIn(in) || name.matches("(small|big)?serial[248]?");
  }

  private static boolean isBuiltIn(TokenReader in) {
    SqlToken first = in.peek();
    if (!first.isName()) return true;
    if (in.peek(1).is(".")) return false;
    return begins(first) || first.isOneOf(FIRST_WORDS) || in.has("binary", "varying")
        || (first.text().startsWith("_") && PgType.named(first.text().substring(1)) != null)
        || H2Syntax.type(new TokenReader(List.of(first))) != null;
  }

  public static ColumnType read(TokenReader in) {
    List<String> parts = new ArrayList<>();
    if (in.peek(1).is(".") && in.peek().isName() && in.peek().text().equals("pg_catalog")) {
      parts.add(in.name());
      in.expect(".");
    }
    if (!isBuiltIn(in)) {
      parts.addAll(in.nameParts());
      return ofUser(parts, in);
    }
    // The catalog's names of arrays, such as _int4.
    if (in.peek().isName() && in.peek().text().startsWith("_") && PgType.named(in.peek().text().substring(1)) != null)
      return read(new TokenReader(SqlLexer.tokens(Tokens.quoted(in.name().substring(1))))).asArray();
    in.skip("national");
    boolean hasLengthOne = in.has("nchar") || in.has("char") || in.has("character");
    boolean isFloat = in.has("float");
    PgType type = name(in);
    List<Integer> sizes = in.peek().isGroup() ? in.inside(inner -> inner.list(TypeNames::size)) : List.of();
    if ((type == PgType.TIME || type == PgType.TIMESTAMP) && !in.skip("without", "time", "zone")
        && in.skip("with", "time", "zone")) {
      if (type == PgType.TIME) throw SqlError.unsupported("the type time with time zone");
      type = PgType.TIMESTAMPTZ;
    }
    if (type == PgType.INTERVAL && in.peek().isOneOf(INTERVAL_FIELDS))
      throw SqlError.unsupported("a type of intervals with fields");
    if (sizes.isEmpty() && hasLengthOne && type == PgType.BPCHAR) sizes = List.of(1);
    ColumnType single = type.single();
    if (isFloat && sizes.size() == 1) single = sizes.getFirst() <= REAL_BITS ? PgType.FLOAT4.single() : single;
    else if (!sizes.isEmpty()) single = single.withModifier(modifier(type, sizes));
    return withBrackets(single, in);
  }

  /** Reads what follows the name. No type of a user takes a modifier, but a missing type is reported first. */
  private static ColumnType ofUser(List<String> name, TokenReader in) {
    ColumnType single = ColumnType.of(new UserType.Written(List.copyOf(name)));
    if (!in.peek().isGroup()) return withBrackets(single, in);
    in.next();
    return withBrackets(single.withModifier(0), in);
  }

  private static ColumnType withBrackets(ColumnType single, TokenReader in) {
    boolean array = in.skip("array");
    for (; in.peek().kind() == SqlToken.Kind.BRACKETS; in.next()) array = true;
    return array ? single.asArray() : single;
  }

  private static PgType name(TokenReader in) {
    if (H2Syntax.type(in) instanceof PgType own) return own;
    if (in.skip("nchar") || in.skip("char") || in.skip("character"))
      return in.skip("varying") ? PgType.VARCHAR : PgType.BPCHAR;
    if (in.skip("double", "precision")) return PgType.FLOAT8;
    if (in.skip("dec")) return PgType.NUMERIC;
    String name = String.join(".", in.nameParts());
    PgType type = PgType.named(name);
    if (type != null && type.category() != 'P') return type;
    if (name.equals("java_object")) throw SqlError.forbidden("JAVA_OBJECT");
    throw SqlError.unsupported("the type " + name);
  }

  private static int size(TokenReader in) {
    if (in.has("-")) throw SqlError.unsupported("a negative modifier of a type");
    return (int) Math.min(Integer.MAX_VALUE,
        Long.parseLong(in.next(token -> token.text().matches("\\d{1,18}")).text()));
  }

  private static int modifier(PgType type, List<Integer> sizes) {
    int first = sizes.getFirst();
    if (sizes.size() > (type == PgType.NUMERIC ? 2 : 1))
      throw SqlState.INVALID_PARAMETER_VALUE.error("invalid type modifier");
    return switch (type) {
      case BPCHAR -> within(first, 1, PADDED_LENGTH_MAX, "length for type char") + ColumnType.MODIFIER_OFFSET;
      case VARCHAR -> within(first, 1, VARCHAR_LENGTH_MAX, "length for type varchar") + ColumnType.MODIFIER_OFFSET;
      case NUMERIC -> (within(first, 1, NUMERIC_PRECISION_MAX, "NUMERIC precision") << Short.SIZE)
          + within(sizes.size() == 1 ? 0 : sizes.get(1), 0, NUMERIC_PRECISION_MAX, "NUMERIC scale")
          + ColumnType.MODIFIER_OFFSET;
      case TIME, TIMESTAMP, TIMESTAMPTZ -> Math.min(first, MICRO_DIGITS);
      case INTERVAL -> ALL_INTERVAL_FIELDS | Math.min(first, MICRO_DIGITS);
      default ->
        throw SqlState.SYNTAX_ERROR.error("type modifier is not allowed for type \"" + type.catalogName() + "\"");
    };
  }

  private static int within(int size, int min, int max, String what) {
    if (size >= min && size <= max) return size;
    throw SqlState.INVALID_PARAMETER_VALUE.error(what + " must be between " + min + " and " + max);
  }
}
