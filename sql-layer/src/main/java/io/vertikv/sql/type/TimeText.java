package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Dates and times in the style ISO. */
final class TimeText {
  private static final Pattern ISO = Pattern.compile("(?i)(?:(?<year>\\d{4,6})-(?<month>\\d\\d?)-(?<day>\\d\\d?))?[ T]?"
      + "(?:(?<hour>\\d\\d?):(?<minute>\\d\\d)(?::(?<second>\\d\\d)(?<fraction>\\.\\d{1,20})?)?)?"
      + "(?<bc> BC)? ?(?<zone>[-+]\\d[\\d:]*|(?!BC)[a-z][\\w/+-]*)?(?<bcLast> BC)?");
  private static final int MICRO_DIGITS = 6;
  private static final int NANOS_PER_MICRO = 1_000;

  private TimeText() {}

  static String write(Object value, ZoneId zone) {
    return switch (value) {
      case LocalDate date -> date(date) + era(date);
      case LocalTime time -> time(time);
      case LocalDateTime both -> date(both.toLocalDate()) + " " + time(both.toLocalTime()) + era(both.toLocalDate());
      default -> {
        OffsetDateTime local = ((OffsetDateTime) value).atZoneSameInstant(zone).toOffsetDateTime();
        yield date(local.toLocalDate()) + " " + time(local.toLocalTime()) + offset(local.getOffset())
            + era(local.toLocalDate());
      }
    };
  }

  private static String date(LocalDate date) {
    int year = date.getYear() > 0 ? date.getYear() : 1 - date.getYear();
    return padded(year, 4) + "-" + padded(date.getMonthValue(), 2) + "-" + padded(date.getDayOfMonth(), 2);
  }

  private static String era(LocalDate date) { return date.getYear() > 0 ? "" : " BC"; }

  private static String time(LocalTime time) {
    String seconds = padded(time.getHour(), 2) + ":" + padded(time.getMinute(), 2) + ":" + padded(time.getSecond(), 2);
    int micros = time.getNano() / NANOS_PER_MICRO;
    if (micros == 0) return seconds;
    return seconds + BigDecimal.valueOf(micros, MICRO_DIGITS).stripTrailingZeros().toPlainString().substring(1);
  }

  private static String offset(ZoneOffset offset) {
    String id = offset.getTotalSeconds() == 0 ? "+00:00" : offset.getId();
    return id.endsWith(":00") ? id.substring(0, id.length() - ":00".length()) : id;
  }

  private static String padded(int number, int digits) {
    String text = Integer.toString(number);
    return "0".repeat(Math.max(0, digits - text.length())) + text;
  }

  /** As in PostgreSQL, a type without a zone ignores the one in the text. */
  static Object read(PgType type, String text, ZoneId zone) {
    Matcher parts = ISO.matcher(text);
    if (!parts.matches() || parts.group(type == PgType.TIME ? "hour" : "year") == null)
      throw SqlState.INVALID_DATETIME_FORMAT.error(TextForm.invalid(type, text));
    try {
      LocalTime time = LocalTime.of(number(parts, "hour"), number(parts, "minute"), number(parts, "second"));
      if (type == PgType.TIME) return time.plus(micros(parts), ChronoUnit.MICROS);
      boolean bc = parts.group("bc") != null || parts.group("bcLast") != null;
      int year = number(parts, "year");
      LocalDate date = LocalDate.of(bc ? 1 - year : year, number(parts, "month"), number(parts, "day"));
      if (type == PgType.DATE) return date;
      LocalDateTime both = date.atTime(time).plus(micros(parts), ChronoUnit.MICROS);
      if (type == PgType.TIMESTAMP) return both;
      String named = parts.group("zone");
      return both.atZone(named == null ? zone : ZoneId.of(named)).toOffsetDateTime();
    } catch (DateTimeException outOfRange) {
      throw new SqlError(SqlState.DATETIME_FIELD_OVERFLOW, "date/time field value out of range: \"" + text + "\"",
          outOfRange);
    }
  }

  private static int number(Matcher parts, String name) {
    return parts.group(name) == null ? 0 : Integer.parseInt(parts.group(name));
  }

  private static long micros(Matcher parts) {
    String fraction = parts.group("fraction");
    return fraction == null ? 0 : Math.round(new BigDecimal(fraction).movePointRight(MICRO_DIGITS).doubleValue());
  }
}
