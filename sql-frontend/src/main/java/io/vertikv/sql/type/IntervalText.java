package io.vertikv.sql.type;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import java.math.BigDecimal;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Intervals as text, in the styles postgres and iso_8601. */
public final class IntervalText {
  private static final String NUMBER = "(?:\\d++\\.?\\d*+|\\.\\d++)";
  private static final Pattern FIELD = Pattern
      .compile("(?:[-+] *)?(?:\\d+:\\d+(?::\\d+)?(?:\\.\\d*)?|\\d+-\\d+|" + NUMBER + ")(?![-.:/\\d])|[a-z]+");
  private static final Pattern SEPARATORS = Pattern.compile("[\\s@,]*");
  private static final Pattern ISO = Pattern
      .compile("P(?=.)" + "#Y)?#M)?#W)?#D)?(?:T#H)?#M)?#S)?)?".replace("#", "(?:(-?" + NUMBER + ")"));
  private static final List<CalendarUnit> ISO_UNITS = List.of(CalendarUnit.YEAR, CalendarUnit.MONTH, CalendarUnit.WEEK,
      CalendarUnit.DAY,
      CalendarUnit.HOUR, CalendarUnit.MINUTE, CalendarUnit.SECOND);

  private final String text;
  private final Set<CalendarUnit> given = EnumSet.noneOf(CalendarUnit.class);
  private PgInterval sum = PgInterval.ZERO;

  private IntervalText(String text) { this.text = text; }

  public static String write(PgInterval span) {
    StringJoiner out = new StringJoiner(" ");
    int[] counts = {span.months() / 12, span.months() % 12, span.days()};
    List<String> names = List.of(" year", " mon", " day");
    String plus = "";
    for (int i = 0; i < counts.length; i++) {
      if (counts[i] == 0) continue;
      out.add((counts[i] > 0 ? plus : "") + counts[i] + names.get(i) + (counts[i] == 1 ? "" : "s"));
      plus = counts[i] < 0 ? "+" : "";
    }
    if (span.micros() != 0 || out.length() == 0)
      out.add((span.micros() < 0 ? "-" : plus) + TimeText.clock(span.micros()));
    return out.toString();
  }

  public static String writeIso(PgInterval span) {
    if (span.equals(PgInterval.ZERO)) return "PT0S";
    long seconds = span.micros() % Times.MICROS_PER_MINUTE;
    return "P" + part(span.months() / 12, "Y") + part(span.months() % 12, "M") + part(span.days(), "D")
        + (span.micros() == 0 ? "" : "T")
        + part(span.micros() / Times.MICROS_PER_HOUR, "H") + part(span.micros() / Times.MICROS_PER_MINUTE % 60, "M")
        + (seconds == 0 ? "" : TimeText.seconds(seconds) + "S");
  }

  private static String part(long count, String unit) { return count == 0 ? "" : count + unit; }

  public static PgInterval read(String text) { return read(text, CalendarUnit.YEAR, CalendarUnit.SECOND); }

  /** With the fields of a literal such as {@code interval '1 2' day to hour}. */
  public static PgInterval read(String text, CalendarUnit from, CalendarUnit to) {
    IntervalText reader = new IntervalText(text);
    if (text.length() > TimeInput.LENGTH_MAX) throw reader.invalid();
    try {
      if (text.startsWith("P")) reader.readIso();
      else reader.readFields(to, from == CalendarUnit.MINUTE && to == CalendarUnit.SECOND);
    } catch (ArithmeticException | NumberFormatException overflow) {
      throw new SqlError(SqlState.INTERVAL_FIELD_OVERFLOW, "interval field value out of range: \"" + text + "\"",
          overflow);
    }
    return to == CalendarUnit.SECOND ? reader.sum : to.truncate(reader.sum);
  }

  private void readIso() {
    Matcher parts = ISO.matcher(text);
    if (!parts.matches()) throw unread();
    for (int i = 0; i < ISO_UNITS.size(); i++)
      if (parts.group(i + 1) != null) add(parts.group(i + 1), ISO_UNITS.get(i));
  }

  /** From the right, because a unit follows its number, and a bare number before hours counts days. */
  private void readFields(CalendarUnit last, boolean minutesFirst) {
    Matcher fields = FIELD.matcher(text.toLowerCase(Locale.ROOT));
    if (!SEPARATORS.matcher(fields.replaceAll("")).matches()) throw unread();
    CalendarUnit unit = last;
    boolean ago = false;
    for (MatchResult each : fields.reset().results().toList().reversed()) {
      String field = each.group().replace(" ", "");
      if (Character.isLetter(field.charAt(0))) {
        unit = CalendarUnit.named(field);
        if (field.equals("ago")) ago = true;
        else if (unit == null) throw invalid();
      } else if (field.contains(":")) {
        readClock(field, minutesFirst);
        unit = CalendarUnit.DAY;
      } else if (field.lastIndexOf('-') > 0) {
        readYearsAndMonths(field);
        unit = CalendarUnit.MONTH;
      } else {
        if (unit == null || unit == CalendarUnit.QUARTER) throw invalid();
        note(unit, unit);
        add(field, unit);
        if (unit == CalendarUnit.HOUR) unit = CalendarUnit.DAY;
      }
    }
    if (given.isEmpty()) throw invalid();
    if (ago) sum = sum.times(-1);
  }

  private void readYearsAndMonths(String field) {
    int hyphen = field.lastIndexOf('-');
    if (Integer.parseInt(field.substring(hyphen + 1)) >= 12) throw new ArithmeticException();
    note(CalendarUnit.MONTH, CalendarUnit.MONTH);
    add(field.substring(0, hyphen), CalendarUnit.YEAR);
    add(field.substring(field.startsWith("-") ? hyphen : hyphen + 1), CalendarUnit.MONTH);
  }

  private void readClock(String field, boolean minutesFirst) {
    String digits = field.startsWith("-") || field.startsWith("+") ? field.substring(1) : field;
    if (digits.indexOf(':') == digits.lastIndexOf(':'))
      digits = minutesFirst || digits.contains(".") ? "0:" + digits : digits + ":0";
    String[] parts = digits.split(":", -1);
    int minutes = Integer.parseInt(parts[1]);
    long micros = TimeInput.micros(parts[2]);
    if (minutes > 59 || micros >= 61 * Times.MICROS_PER_SECOND) throw new ArithmeticException();
    note(CalendarUnit.MICROSECOND, CalendarUnit.HOUR);
    micros = Math.addExact(Math.multiplyExact(Long.parseLong(parts[0]), Times.MICROS_PER_HOUR),
        minutes * Times.MICROS_PER_MINUTE + micros);
    sum = new PgInterval(sum.months(), sum.days(), field.startsWith("-") ? -micros : micros);
  }

  private void note(CalendarUnit least, CalendarUnit greatest) {
    for (CalendarUnit unit : EnumSet.range(least, greatest)) if (!given.add(unit)) throw invalid();
  }

  /** A fraction of a year becomes whole months; that of a smaller unit becomes days and microseconds. */
  private void add(String number, CalendarUnit unit) {
    BigDecimal[] parts = new BigDecimal(number).divideAndRemainder(BigDecimal.ONE);
    PgInterval length = unit.length();
    double fraction = parts[1].doubleValue();
    double days = fraction * (length.months() * PgInterval.DAYS_PER_MONTH + length.days());
    double micros = days % 1 * PgInterval.MICROS_PER_DAY + fraction * length.micros();
    sum = sum.plus(length.times(parts[0].longValueExact())).plus(length.months() > 1
        ? new PgInterval((int) Math.rint(fraction * length.months()), 0, 0)
        : new PgInterval(0, (int) days, (long) micros + (long) Math.rint(micros % 1)));
  }

  private SqlError invalid() { return TimeInput.invalid(PgType.INTERVAL, text); }

  private SqlError unread() {
    return text.chars().anyMatch(each -> Character.isDigit(each) || each == '.')
        ? SqlError.unsupported("the form \"" + text + "\" of an interval")
        : invalid();
  }
}
