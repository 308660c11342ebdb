package io.vertikv.server.config.file;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Refuses a file whose names or brackets nest far more deeply than any setting does. HOCON's library recurses on the depth, and needs
 * memory for its square.
 */
final class NestingLimit {
  private static final int DEPTH_MAX = 32;

  private NestingLimit() {}

  /** @param syntax the text without its quoted strings and comments */
  static void checkHocon(Path file, String syntax) {
    int brackets = 0;
    int dots = 0;
    for (int i = 0; i < syntax.length(); i++) {
      char next = syntax.charAt(i);
      if (next == '{' || next == '[') brackets++;
      else if (next == '}' || next == ']') brackets--;
      if (next == '.') dots++;
      else if ("\n,=:{}[]".indexOf(next) >= 0) dots = 0;
      check(file, Math.max(brackets, dots));
    }
  }

  /** The library would also pass on the exception for a malformed escape. */
  static void checkProperties(Path file, String text) {
    Properties properties = new Properties();
    try {
      properties.load(new StringReader(text));
    } catch (IOException | IllegalArgumentException _) {
      throw new UnreadableFile(file,
          "a backslash and u must be followed by four hex digits: write a backslash as \\\\");
    }
    for (String name : properties.stringPropertyNames()) check(file, name.chars().filter(each -> each == '.').count());
  }

  private static void check(Path file, long depth) {
    if (depth > DEPTH_MAX)
      throw new UnreadableFile(file,
          "has more than " + DEPTH_MAX + " levels of brackets or dots. If they are part of a value, quote the value");
  }
}
