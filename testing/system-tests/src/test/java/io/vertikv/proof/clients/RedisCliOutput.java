package io.vertikv.proof.clients;

import java.util.regex.Pattern;

/** What redis-cli prints. */
public final class RedisCliOutput {
  private static final Pattern TIME_LINE = Pattern.compile("^\\(\\d+\\.\\d\\ds\\)$\\R?", Pattern.MULTILINE);

  private RedisCliOutput() {}

  /** With --no-raw and commands from its input, redis-cli adds a line such as {@code (0.52s)} to a slow reply. */
  public static String withoutTimes(String output) {
    return TIME_LINE.matcher(output).replaceAll("");
  }
}
