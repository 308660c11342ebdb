package io.vertikv.store.bytes;

import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Divides a regular expression as RE2/J does, so that no literal is taken for an operator. For any thread. */
public final class RegexTokens {
  private static final int PRIVATE_USE = 0xE000;
  private static final String CHARACTER = "(?:\\\\(?:x\\{[^}]*+}?|x..|[0-7]{1,3}|.)|.)";
  private static final String ESCAPED_CLASS = "\\\\(?:[pP](?:\\{[^}]*+}?|.)|[dswDSW])";
  private static final String CLASS_ITEM = "(?>\\[:\\^?[a-z]+:]|" + ESCAPED_CLASS + "|" + CHARACTER + "(?:-(?!])"
      + CHARACTER + ")?)";
  /** A bracket in the first place is a member. */
  private static final String CLASS = "\\[\\^?" + CLASS_ITEM + "(?:(?!])" + CLASS_ITEM + ")*+]?";
  private static final String NUMBER = "(?:0|[1-9]\\d{0,3})";
  private static final String REPETITION = "\\{(?:" + NUMBER + ",(?!}))?(?<count>" + NUMBER + "),?}";
  private static final String MODIFIER = "(?<modifier>[*+?]|\\(\\?[a-zA-Z-]*\\)|\\\\Q\\\\E)";
  private static final String QUOTED = "\\\\Q.*?(?:\\\\E|\\z)";
  private static final Pattern TOKEN = Pattern
      .compile(String.join("|", REPETITION, MODIFIER, QUOTED, CLASS, ESCAPED_CLASS, CHARACTER), Pattern.DOTALL);

  private RegexTokens() {}

  /**
   * Finds each token in turn. The group {@code count} is the last number of a counted repetition. After a
   * {@code modifier}, a repetition still applies to the operand before it.
   */
  static Matcher of(String regex) { return TOKEN.matcher(regex); }

  /**
   * RE2/J 1.8 merges the beginnings of alternatives even if only one ignores case, so {@code [aA]b|A} finds "a". To
   * prevent that, each alternative here begins with a character of its own, repeated zero times.
   *
   * @param regex    within {@link RegexLimits}
   * @param compiler RE2/J's, whose errors are passed on. It gets the original first, since the change can hide an error
   */
  public static <P> P compile(String regex, Function<String, P> compiler) {
    P original = compiler.apply(regex);
    StringBuilder distinct = new StringBuilder();
    for (Matcher token = of(regex); token.find();) {
      distinct.append(token.group());
      if (token.group().equals("|")) distinct.appendCodePoint(PRIVATE_USE + token.start()).append("{0}");
    }
    return distinct.length() == regex.length() ? original : compiler.apply(distinct.toString());
  }
}
