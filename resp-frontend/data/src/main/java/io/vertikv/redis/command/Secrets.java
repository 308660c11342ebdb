package io.vertikv.redis.command;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Which arguments nobody else is shown: names of users who log in, passwords and rules. */
public final class Secrets {
  public static final String REDACTED = "(redacted)";
  private static final Pattern SECRET_NAME = Pattern
      .compile("(?i)pass(?!words$)|auth(?!-clients|enticated)|secret(?!-optional)|token|credential");
  private static final Pattern SERVER_OF_URL = Pattern.compile("([a-z0-9+]+://)([\\w.-]+(?::\\d+)?)(/[^@]*)?");

  private Secrets() {}

  /** The value of a setting for a reader who must learn no secret. Of a URL only the server stays, and only if it has no login. */
  public static String shown(String name, String value) {
    if (value.isEmpty()) return value;
    if (SECRET_NAME.matcher(name).find() || value.contains("@")) return REDACTED;
    if (!value.contains("://")) return value;
    Matcher url = SERVER_OF_URL.matcher(value);
    return url.matches() ? url.group(1) + url.group(2) + (url.group(3) == null ? "" : "/" + REDACTED) : REDACTED;
  }

  /** The position from which on they are secret; behind the last: none is. */
  public static int from(Args args) {
    if (args.is(0, "AUTH")) return 1;
    if (args.is(0, "ACL") && args.count() > 1 && args.is(1, "SETUSER")) return 2;
    if (args.is(0, "SQL.SESSION")) return 2;
    if (args.is(0, "STANDBY") && args.count() > 1 && (args.is(1, "YIELD") || args.is(1, "SETUSERS"))) return 2;
    if (args.is(0, "JOB") && args.count() > 3) return 2;
    if (args.is(0, "HELLO")) return behind(args, 2, "AUTH");
    if (args.is(0, "MIGRATE")) return Math.min(behind(args, 6, "AUTH"), behind(args, 6, "AUTH2"));
    return args.is(0, "CONFIG") && args.count() > 1 && (args.is(1, "SET") || args.is(1, "STORE"))
        ? Math.min(behind(args, 2, "REQUIREPASS"), behind(args, 2, "MASTERAUTH"))
        : args.count();
  }

  private static int behind(Args args, int from, String word) {
    for (int i = from; i < args.count(); i++) if (args.is(i, word)) return i + 1;
    return args.count();
  }
}
