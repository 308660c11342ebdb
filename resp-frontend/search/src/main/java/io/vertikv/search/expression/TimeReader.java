package io.vertikv.search.expression;

import io.vertikv.search.expression.ExpressionFunction.Operands;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The function parsetime: C's strptime. As in Redis, text may follow the time, and a time zone is read but not applied. */
final class TimeReader {
  private static final Pattern ZONE_OFFSET = Pattern.compile("Z|[+-]\\d\\d(:?[0-5]\\d)?");
  private static final int SECONDS_DIGITS_MAX = 16;

  private final String text;
  private int at;
  private boolean failed;
  // What the pattern does not name keeps the value of a struct tm of zeros.
  private int year = 1900;
  private int month = 1;
  private int day;
  private int hour;
  private int minute;
  private int second;
  private int century = -1;
  private int dayOfYear;
  private boolean hasTwelveHours;
  private boolean isAfternoon;

  private TimeReader(String text) { this.text = text; }

  static RowValue parse(Operands operands) {
    byte[] text = operands.string(0);
    byte[] pattern = operands.string(1);
    operands.run().make((long) text.length + pattern.length);
    TimeReader reader = new TimeReader(new String(text, StandardCharsets.ISO_8859_1));
    reader.read(new String(pattern, StandardCharsets.ISO_8859_1));
    return reader.failed ? RowValue.NULL : RowValue.of((double) reader.seconds());
  }

  private long seconds() {
    int fullYear = century < 0 ? year : 100 * century + year % 100;
    int days = (day == 0 ? dayOfYear : day) - 1;
    return LocalDate.of(fullYear, day == 0 && dayOfYear > 0 ? 1 : month, 1).atStartOfDay().plusDays(days)
        .plusHours(hasTwelveHours && isAfternoon ? hour + 12 : hour).plusMinutes(minute).plusSeconds(second)
        .toEpochSecond(ZoneOffset.UTC);
  }

  private void read(String pattern) {
    for (int i = 0; i < pattern.length() && !failed; i++) {
      char next = pattern.charAt(i);
      if (Character.isWhitespace(next)) skipSpaces();
      else if (next != '%') expect(next);
      else {
        do
          i++;
        while (i < pattern.length() && "-_0^#EO".indexOf(pattern.charAt(i)) >= 0);
        if (i == pattern.length()) failed = true;
        else convert(pattern.charAt(i));
      }
    }
  }

  private void convert(char conversion) {
    switch (conversion) {
      case 'a', 'A' -> name(TimeFormat.WEEKDAYS);
      case 'b', 'B', 'h' -> month = name(TimeFormat.MONTHS) + 1;
      case 'C' -> century = number(0, 99);
      case 'd', 'e' -> day = number(1, 31);
      case 'H', 'k', 'I', 'l' -> {
        hasTwelveHours = conversion == 'I' || conversion == 'l';
        hour = hasTwelveHours ? number(1, 12) % 12 : number(0, 23);
      }
      case 'j' -> dayOfYear = number(1, 366);
      case 'm' -> month = number(1, 12);
      case 'M' -> minute = number(0, 59);
      case 'n', 't' -> skipSpaces();
      case 'p' -> isAfternoon = name(List.of("AM", "PM")) == 1;
      case 's' -> epochSeconds();
      case 'S' -> second = number(0, 61);
      case 'u' -> number(1, 7);
      case 'w' -> number(0, 6);
      case 'y' -> year = 1969 + (number(0, 99) + 31) % 100;
      case 'Y' -> year = number(0, 9999);
      case 'z' -> zoneOffset();
      case 'Z' -> zoneName();
      case '%' -> expect('%');
      default -> {
        String expansion = TimeFormat.expansion(conversion);
        if (expansion == null) failed = true;
        else read(expansion);
      }
    }
  }

  private void expect(char wanted) {
    if (at < text.length() && text.charAt(at) == wanted) at++;
    else failed = true;
  }

  private void skipSpaces() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) at++;
  }

  private boolean digitFollows() { return at < text.length() && text.charAt(at) >= '0' && text.charAt(at) <= '9'; }

  /** Stops before a digit that would exceed the maximum in any case, so numbers need no separator. */
  private int number(int min, int max) {
    skipSpaces();
    int start = at;
    int value = 0;
    while (digitFollows() && at - start < Integer.toString(max).length() && value * 10 <= max)
      value = value * 10 + text.charAt(at++) - '0';
    failed |= at == start || value < min || value > max;
    return value;
  }

  /** The place of the name that follows, in full or in three letters. */
  private int name(List<String> names) {
    for (int i = 0; i < names.size(); i++) {
      String name = names.get(i);
      int length = text.regionMatches(true, at, name, 0, name.length()) ? name.length() : Math.min(3, name.length());
      if (!text.regionMatches(true, at, name, 0, length)) continue;
      at += length;
      return i;
    }
    failed = true;
    return 0;
  }

  private void epochSeconds() {
    int start = at;
    while (digitFollows()) at++;
    failed = at == start || at - start > SECONDS_DIGITS_MAX;
    if (failed) return;
    LocalDateTime time = LocalDateTime.ofEpochSecond(Long.parseLong(text, start, at, 10), 0, ZoneOffset.UTC);
    year = time.getYear();
    month = time.getMonthValue();
    day = time.getDayOfMonth();
    hour = time.getHour();
    minute = time.getMinute();
    second = time.getSecond();
  }

  private void zoneOffset() {
    skipSpaces();
    Matcher offset = ZONE_OFFSET.matcher(text).region(at, text.length());
    if (offset.lookingAt()) at = offset.end();
    else failed = true;
  }

  private void zoneName() {
    skipSpaces();
    while (at < text.length() && !Character.isWhitespace(text.charAt(at))) at++;
  }
}
