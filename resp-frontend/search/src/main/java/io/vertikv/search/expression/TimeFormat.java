package io.vertikv.search.expression;

import io.vertikv.search.expression.ExpressionFunction.Operands;
import io.vertikv.store.bytes.Bytes;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.IsoFields;
import java.util.List;
import java.util.Locale;

/** The function timefmt: C's strftime, in UTC and in English. */
final class TimeFormat {
  static final List<String> WEEKDAYS = List.of("Sunday", "Monday", "Tuesday", "Wednesday", "Thursday", "Friday",
      "Saturday");
  static final List<String> MONTHS = List.of("January", "February", "March", "April", "May", "June", "July", "August",
      "September", "October", "November", "December");
  /** Redis' limit, above which the result is null. */
  private static final int RESULT_BYTES_MAX = 1023;
  /** Within the years that java.time has. */
  private static final double SECONDS_MAX = 3e16;

  private final LocalDateTime time;
  private final StringBuilder result = new StringBuilder();
  /** The flag of the present conversion; 0: it has none. */
  private char flag;

  private TimeFormat(LocalDateTime time) { this.time = time; }

  static RowValue format(Operands operands) {
    byte[] pattern = operands.count() == 2 ? operands.string(1) : Bytes.utf8("%FT%TZ").array();
    LocalDateTime time = timeOf(operands.get(0).operand().orElse(Double.NaN));
    if (time == null || pattern.length > RESULT_BYTES_MAX) return RowValue.NULL;
    TimeFormat format = new TimeFormat(time);
    format.append(new String(pattern, StandardCharsets.ISO_8859_1));
    if (format.result.isEmpty() || format.result.length() > RESULT_BYTES_MAX) return RowValue.NULL;
    operands.run().make(format.result.length());
    return RowValue.of(format.result.toString().getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Null: the number is no time. */
  static LocalDateTime timeOf(double seconds) {
    return Math.abs(seconds) < SECONDS_MAX ? LocalDateTime.ofEpochSecond((long) seconds, 0, ZoneOffset.UTC) : null;
  }

  static int daysSinceSunday(LocalDateTime time) { return time.getDayOfWeek().getValue() % 7; }

  /** The pattern for which a conversion stands; null: it is a simple one. */
  static String expansion(char conversion) {
    return switch (conversion) {
      case 'c' -> "%a %b %e %H:%M:%S %Y";
      case 'D', 'x' -> "%m/%d/%y";
      case 'F' -> "%Y-%m-%d";
      case 'r' -> "%I:%M:%S %p";
      case 'R' -> "%H:%M";
      case 'T', 'X' -> "%H:%M:%S";
      default -> null;
    };
  }

  private void append(String pattern) {
    for (int at = 0; at < pattern.length(); at++) {
      int start = at;
      if (pattern.charAt(at) != '%' || at + 1 == pattern.length()) {
        result.append(pattern.charAt(at));
        continue;
      }
      at++;
      flag = at + 1 < pattern.length() && "-_0^".indexOf(pattern.charAt(at)) >= 0 ? pattern.charAt(at++) : 0;
      if (at + 1 < pattern.length() && "EO".indexOf(pattern.charAt(at)) >= 0) at++;
      String expansion = expansion(pattern.charAt(at));
      if (expansion != null) {
        append(expansion);
        continue;
      }
      String text = convert(pattern.charAt(at));
      if (text == null) result.append(pattern, start, at + 1);
      else result.append(flag == '^' ? text.toUpperCase(Locale.ROOT) : text);
    }
  }

  /** Null: there is no such conversion. */
  private String convert(char conversion) {
    int weekday = daysSinceSunday(time);
    return switch (conversion) {
      case 'a' -> WEEKDAYS.get(weekday).substring(0, 3);
      case 'A' -> WEEKDAYS.get(weekday);
      case 'b', 'h' -> MONTHS.get(time.getMonthValue() - 1).substring(0, 3);
      case 'B' -> MONTHS.get(time.getMonthValue() - 1);
      case 'C' -> padded(Math.floorDiv(time.getYear(), 100), 2, '0');
      case 'd' -> padded(time.getDayOfMonth(), 2, '0');
      case 'e' -> padded(time.getDayOfMonth(), 2, ' ');
      case 'g' -> padded(Math.floorMod(time.get(IsoFields.WEEK_BASED_YEAR), 100), 2, '0');
      case 'G' -> Integer.toString(time.get(IsoFields.WEEK_BASED_YEAR));
      case 'H' -> padded(time.getHour(), 2, '0');
      case 'I' -> padded((time.getHour() + 11) % 12 + 1, 2, '0');
      case 'j' -> padded(time.getDayOfYear(), 3, '0');
      case 'k' -> padded(time.getHour(), 2, ' ');
      case 'l' -> padded((time.getHour() + 11) % 12 + 1, 2, ' ');
      case 'm' -> padded(time.getMonthValue(), 2, '0');
      case 'M' -> padded(time.getMinute(), 2, '0');
      case 'n' -> "\n";
      case 'p' -> time.getHour() < 12 ? "AM" : "PM";
      case 'P' -> time.getHour() < 12 ? "am" : "pm";
      case 's' -> Long.toString(time.toEpochSecond(ZoneOffset.UTC));
      case 'S' -> padded(time.getSecond(), 2, '0');
      case 't' -> "\t";
      case 'u' -> Integer.toString(time.getDayOfWeek().getValue());
      case 'U' -> padded((time.getDayOfYear() + 6 - weekday) / 7, 2, '0');
      case 'V' -> padded(time.get(IsoFields.WEEK_OF_WEEK_BASED_YEAR), 2, '0');
      case 'w' -> Integer.toString(weekday);
      case 'W' -> padded((time.getDayOfYear() + 6 - (weekday + 6) % 7) / 7, 2, '0');
      case 'y' -> padded(Math.floorMod(time.getYear(), 100), 2, '0');
      case 'Y' -> Integer.toString(time.getYear());
      case 'z' -> "+0000";
      case 'Z' -> "GMT";
      case '%' -> "%";
      default -> null;
    };
  }

  private String padded(int number, int width, char usualPadding) {
    String digits = Integer.toString(number);
    char padding = flag == '_' ? ' ' : flag == '0' ? '0' : usualPadding;
    return flag == '-' ? digits : String.valueOf(padding).repeat(Math.max(0, width - digits.length())) + digits;
  }
}
