package io.vertikv.server.config.file;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the values of a file that its syntax would cut or change without an error. HOCON reads {@code abc#def} and {@code abc//def} as {@code abc}
 * and a comment. Whether such a comment may be a part of the value depends on the setting, so it is only recorded here.
 */
final class AmbiguousValues {
  private static final String PASSWORD_NAME = "(?:requirepass|masterauth|password|secret)(?:-previous)?";
  private static final Pattern PASSWORD = Pattern.compile("(?:.*-)?" + PASSWORD_NAME);
  private static final String QUOTED = "\"\"\"(?s:.*?)\"\"\"|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
  private static final String SUBSTITUTION = "\\$\\{[^}\\n]*+}";
  private static final String PLAIN = "(?:(?!//)[^\\n\"#=:,{}\\[\\]$])";
  /** The value is only looked at, because it may contain further assignments. */
  private static final Pattern ASSIGNMENT = Pattern
      .compile("(?<![\\w-])(?<name>[\\w-]++)[ \\t]*+[=:][ \\t]*+(?=(?<value>(?:" + QUOTED
          + "|" + SUBSTITUTION + "|" + PLAIN + "++)*+))|" + QUOTED + "|(?:#|//).*");
  private static final Pattern COMMENT = Pattern.compile(",?(?:#|//)\\S*");
  private static final Pattern LAST_COMMA = Pattern.compile("(?m),[ \\t]*(?:[ \\t](?:#|//).*)?$");
  private static final Pattern DROPPED_BACKSLASH = Pattern.compile(
      "(?>[^#!]*?" + PASSWORD_NAME + "[ \\t=:])(?:[^\\\\]|\\\\[\\\\u:=#! ])*+\\\\.+");

  /** By the place and the last part of the setting's name. */
  private final Map<String, String> comments = new HashMap<>();

  /** @throws UnreadableFile a password would not be read as it is written */
  void findInHocon(Path file, String text) {
    boolean separatesByCommas = LAST_COMMA.matcher(text).results().count() > 1;
    Matcher found = ASSIGNMENT.matcher(text);
    Matcher comment = COMMENT.matcher(text);
    int line = 1;
    for (int counted = 0; found.find();) {
      if (found.group("name") == null) continue;
      while (counted < found.end()) if (text.charAt(counted++) == '\n') line++;
      String where = file + ": " + line;
      int valueEnd = found.end("value");
      String cause = PASSWORD.matcher(found.group("name")).matches()
          ? changeOfPassword(found.group("value").strip(), text, valueEnd,
              separatesByCommas)
          : null;
      if (cause != null) throw new UnreadableFile(where, cause);
      if (!found.group("value").matches("(?s)|.*[\\s\"]") && comment.region(valueEnd, text.length()).lookingAt())
        comments.put(where + " " + found.group("name"), comment.group());
    }
  }

  /** @throws UnreadableFile a password has a backslash that is no escape */
  static void findInProperties(Path file, String text) {
    int number = 0;
    for (String line : text.lines().toList()) {
      number++;
      if (DROPPED_BACKSLASH.matcher(line).matches())
        throw new UnreadableFile(file + ": " + number, "the password would lose a backslash: write it as \\\\");
    }
  }

  /** The first word of a comment that follows the unquoted value without a space; empty: there is none. */
  String attachedComment(String where, String path) {
    return comments.getOrDefault(where + " " + path.substring(path.lastIndexOf('.') + 1), "");
  }

  /** Null: the password is read as it is written. */
  private static String changeOfPassword(String value, String text, int valueEnd, boolean separatesByCommas) {
    String remedy = ": put double quotes around the password, and write a quote in it as \\\"";
    if (value.equals("null")) return "null would mean no password" + remedy;
    if (value.isEmpty() && (text.startsWith("[", valueEnd) || text.startsWith("{", valueEnd)))
      return "the password would lose its brackets" + remedy;
    if (value.matches(QUOTED) || value.contains("${")) return null;
    if (value.contains("\"")) return "the password would lose its quotes" + remedy;
    return !separatesByCommas && LAST_COMMA.matcher(text).region(valueEnd, text.length()).lookingAt()
        ? "the password would lose its last comma" + remedy
        : null;
  }
}
