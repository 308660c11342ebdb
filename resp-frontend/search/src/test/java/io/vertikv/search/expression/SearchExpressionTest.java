package io.vertikv.search.expression;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.vertikv.redis.reply.CommandError;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SearchExpressionTest {
  private static final Map<String, RowValue> ROW = Map.of("n", RowValue.of(6), "digits", RowValue.of("10"), "name",
      RowValue.of("Ada Lovelace"), "first name", RowValue.of("Ada"), "place", RowValue.of("13.361389,38.115556"),
      "large",
      RowValue.of(new byte[1 << 20]));

  /** Each line is an expression, {@code =>}, and its value or its error. */
  private static void check(String lines) {
    for (String line : lines.lines().toList()) {
      String[] sides = line.split(" +=> ?", -1);
      assertEquals(sides[1], outcome(sides[0]), sides[0]);
    }
  }

  private static String outcome(String source) {
    try {
      SearchExpression expression = SearchExpression.parse(source);
      return shown(expression.evaluate(number -> ROW.get(expression.properties().get(number))));
    } catch (CommandError e) {
      return e.text();
    }
  }

  private static String shown(RowValue value) {
    if (value instanceof RowValue.Items(List<RowValue> items))
      return items.stream().map(SearchExpressionTest::shown).toList().toString();
    return value instanceof RowValue.Null ? "null" : new String(value.text(), StandardCharsets.UTF_8);
  }

  @Test
  void operatorsHaveThePrecedenceOfRedis() {
    check("""
        1 + 2 * 3 ^ 2          => 19
        2 ^ 3 ^ 2              => 512
        10 - 3 - 2             => 5
        @n-1                   => 5
        (1 + 2) * -3           => -9
        7.5 % 2                => 1.5
        -1 / 0                 => -inf
        1 ^ +inf               => 1
        1 || 0 && 0            => 1
        !@n == 5               => 1
        !0 && 0                => 0
        1 < 2 < 3              => Syntax error at offset 6 near '<'
        """);
  }

  @Test
  void aTextIsComparedAsANumberOnlyWithANumber() {
    check("""
        @digits > 9            => 1
        @digits > '9'          => 0
        @digits + 1            => 11
        '' + 1                 => 1
        @name == 1             => 0
        @name != 1             => 1
        @name < 1              => Error converting string 'Ada Lovelace' to number
        @name + 1              => Could not convert value to a number
        NULL < -inf            => 1
        NULL == ''             => 0
        NULL == NULL           => 1
        """);
  }

  @Test
  void aMissingPropertyFailsUnlessItIsGuarded() {
    check("""
        @none + 1 => Could not find the value for a parameter name, consider using EXISTS if applicable for none
        exists(@none) && @none > 1       => 0
        !exists(@none) || @none > 1      => 1
        case(exists(@none), @none, @n)   => 6
        @first\\ name                    => Ada
        """);
    assertFalse(SearchExpression.parse("@none > 1").accepts(ROW::get));
    assertTrue(SearchExpression.parse("@digits > 1").accepts(ROW::get));
  }

  @Test
  void theFilterOfAnIndexFailsWhereItWouldNeedTooMuchTimeOrMemory() {
    assertTrue(SearchExpression.parse("exists(@large) && ".repeat(100) + "1").accepts(ROW::get));
    for (String costly : List.of("exists(@large) && ".repeat(300), "lower(@large) && ".repeat(17)))
      assertThrows(ExpressionTooCostly.class, () -> SearchExpression.parse(costly + "1").accepts(ROW::get));
  }

  @Test
  void numbersHaveTwelveDigitsUnlessTheyAreIntegers() {
    check("""
        1 / 3                  => 0.333333333333
        2 ^ 53                 => 9007199254740992
        2 ^ 70                 => 1.18059162072e+21
        0.0001                 => 0.0001
        1.5e-5                 => 1.5e-05
        sqrt(-1)               => nan
        log2(536870912)        => 29
        floor(exp(log(9.5)))   => 9
        ABS(ceil(-2.5))        => 2
        abs(@name)             => nan
        """);
  }

  @Test
  void stringFunctionsCountBytes() {
    check("""
        upper('aé-z')                          => Aé-Z
        lower(@name)                           => ada lovelace
        lower(1)                               => null
        strlen('é')                            => 2
        strlen(1) => Invalid type for argument 0 in function 'strlen'. Expected a string
        substr(@name, 4, 4)                    => Love
        substr(@name, -4, -1)                  => lac
        substr(@name, 100, 1)                  =>
        substr(@name, -100, 1)                 =>
        contains('aabaabaab', 'aabaab')        => 2
        contains('abc', '')                    => 4
        startswith(@name, "Ada ")              => 1
        format('%s is 100%% %s', @n, NULL)     => 6 is 100% (null)
        format('%s')                           => Not enough arguments for format
        format('%d', 1)                        => Unknown format specifier passed
        split(' a, b ,,c')                     => [a, b, c]
        split('-a-;b/c', ';/', '-')            => [a, b, c]
        to_number('1e3') + strlen(to_str(2.5)) => 1003
        'it\\'s'                               => it's
        """);
  }

  @Test
  void timesAreInUtc() {
    check("""
        timefmt(1709210096)                                    => 2024-02-29T12:34:56Z
        timefmt(1709210096, '%j|%-m|%I%p|%U %V %W|%^B|%q')     => 060|2|12PM|08 09 09|FEBRUARY|%q
        timefmt(1709210096, '%c')                              => Thu Feb 29 12:34:56 2024
        timefmt(inf)                                           => null
        parsetime('2024-02-29T12:34:56Z', '%FT%TZ')            => 1709210096
        parsetime('29 february 24 12:34:56 PM', '%d %b %y %r') => 1709210096
        parsetime('2024060', '%Y%j')                           => 1709164800
        parsetime('1709210096 +01:00', '%s %z')                => 1709210096
        parsetime('2024-13-01', '%F')                          => null
        format('%s %s', minute(1709210096), hour(1709210096))  => 1709210040 1709208000
        format('%s %s', day(1709210096), month(1709210096))    => 1709164800 1706745600
        format('%s %s', year(1709210096), monthofyear(1709210096))     => 2024 1
        format('%s %s', dayofyear(1709210096), dayofmonth(1709210096)) => 59 29
        dayofweek(1709210096)                                  => 4
        day(-1)                                                => null
        """);
  }

  @Test
  void aPlaceIsATextOrTwoNumbers() {
    check("""
        geodistance(@place, '15.087269,37.502669')                => 166274.26
        geodistance(@place, 15.087269, 37.502669)                 => 166274.26
        geodistance(15.087269, 37.502669, @place)                 => 166274.26
        geodistance(13.361389, 38.115556, 15.087269, 37.502669)   => 166274.26
        geodistance(@name, @place)                                => nan
        """);
  }

  @Test
  void badSourceGetsAnErrorThatNamesThePlace() {
    check("""
        @n @name       => Syntax error at offset 3 near '@name'
        (1             => Syntax error at offset 2 near ''
        'open          => Syntax error at offset 0 near ''open'
        n              => Unknown symbol 'n'
        concat('a')    => Unknown function name 'concat'
        substr('a')    => Function 'substr' expects 3 arguments, but got 1
        split()        => Function 'split' expects between 1 and 3 arguments, but got 0
        """);
  }

  @Test
  void depthAndSizeAreLimitedButALongChainIsNot() {
    for (String opening : List.of("(", "!", "abs(", "2^"))
      assertEquals("ERR an expression may be nested at most 128 levels deep", outcome(opening.repeat(10_000) + "1"));
    assertEquals("30001", outcome("1+".repeat(30_000) + "1"));
    assertThrows(CommandError.class, () -> SearchExpression.parse("1+".repeat(40_000) + "1"));
    assertEquals("ERR an expression may make at most 16777216 bytes of strings for a row",
        outcome("format('" + "%s".repeat(17) + "'" + ", @large".repeat(17) + ")"));
  }
}
