package io.vertikv.sql.text;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Intervals and the fields of times, in the engine's dialect. */
final class TimeExpressions {
  private static final Pattern INTERVAL_PART = Pattern
      .compile("(?i)\\s*(-?[\\d.]+)\\s*(year|month|week|day|hour|minute|second)s?\\s*");
  /** The engine's weeks are those of the machine's locale. */
  private static final Map<String, String> FIELDS = Map.of("week", "iso_week", "isoyear", "iso_week_year");
  /** In PostgreSQL these fields have the whole seconds and the fraction. */
  private static final Map<String, Integer> PER_SECOND = Map.of("second", 1, "millisecond", 1_000, "microsecond",
      1_000_000);

  private TimeExpressions() {}

  /** {@code '1 day 2 hours'} becomes a sum. Null if it is no such string. */
  static List<SqlToken> interval(SqlToken literal) {
    String text = literal.isString() ? literal.text() : "";
    Matcher part = INTERVAL_PART.matcher(text);
    StringJoiner sum = new StringJoiner(" + ", "(", ")");
    int end = 0;
    for (; part.region(end, text.length()).lookingAt(); end = part.end())
      sum.add(
          "interval '" + part.group(1) + "' " + (part.group(2).equalsIgnoreCase("week") ? "day * 7" : part.group(2)));
    return end > 0 && end == text.length() ? Tokens.template(sum.toString()) : null;
  }

  /** EXTRACT, date_part or date_trunc. */
  static List<SqlToken> withField(String function, List<SqlToken> arguments) {
    TokenReader in = new TokenReader(arguments);
    String name = in.next(first -> first.isString() || first.isName()).text().toLowerCase(Locale.ROOT)
        .replaceFirst("s$", "");
    in.expect(function.equals("extract") ? "from" : ",");
    List<SqlToken> field = List.of(SqlToken.of(SqlToken.Kind.STRING, FIELDS.getOrDefault(name, name)));
    if (function.equals("date_trunc")) return Tokens.template("date_trunc($1, $2)", field, in.rest());
    return Tokens.template(PER_SECOND.containsKey(name)
        ? "(mod(mod(extract(epoch from $2), 60.000000) + 60, 60.000000) * " + PER_SECOND.get(name) + ")"
        : "extract($1 from $2)", field, in.rest());
  }
}
