package io.vertikv.sql.type;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The units of intervals, from the least to the greatest, with their spellings. */
public enum CalendarUnit {
  MICROSECOND(0, 0, 1, "us|usecs?|useconds?|microsecon.*"),
  MILLISECOND(0, 0, 1_000, "ms|msecs?|mseconds?|millisecon.*"),
  SECOND(0, 0, Times.MICROS_PER_SECOND, "s|secs?|seconds?"),
  MINUTE(0, 0, Times.MICROS_PER_MINUTE, "m|mins?|minutes?"),
  HOUR(0, 0, Times.MICROS_PER_HOUR, "h|hrs?|hours?"),
  DAY(0, 1, 0, "d|days?"),
  WEEK(0, 7, 0, "w|weeks?"),
  MONTH(1, 0, 0, "mons?|months?"),
  QUARTER(3, 0, 0, "qtr|quarter"),
  YEAR(12, 0, 0, "y|yrs?|years?"),
  DECADE(120, 0, 0, "decs?|decades?"),
  CENTURY(1_200, 0, 0, "c|cent|century|centuries"),
  MILLENNIUM(12_000, 0, 0, "mils?|millennia|millennium.*");

  /** Has one group for each unit. */
  private static final Pattern SPELLINGS = Pattern.compile(
      Stream.of(values()).map(unit -> "(" + unit.spellings + ")").collect(Collectors.joining("|")),
      Pattern.CASE_INSENSITIVE);

  private final int months;
  private final int days;
  private final long micros;
  private final String spellings;

  CalendarUnit(int months, int days, long micros, String spellings) {
    this.months = months;
    this.days = days;
    this.micros = micros;
    this.spellings = spellings;
  }

  /** Null if there is none. */
  public static CalendarUnit named(String name) {
    Matcher spelled = SPELLINGS.matcher(name);
    if (!spelled.matches()) return null;
    int group = 1;
    while (spelled.start(group) < 0) group++;
    return values()[group - 1];
  }

  public PgInterval length() { return new PgInterval(months, days, micros); }

  /** Drops the fields below this unit. */
  public PgInterval truncate(PgInterval span) {
    if (months > 0) return new PgInterval(span.months() / months * months, 0, 0);
    return new PgInterval(span.months(), span.days(), days > 0 ? 0 : span.micros() / micros * micros);
  }
}
