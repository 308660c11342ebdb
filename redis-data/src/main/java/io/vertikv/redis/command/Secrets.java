package io.vertikv.redis.command;

/** Which arguments nobody else is shown: names of users who log in, passwords and rules. */
public final class Secrets {
  private Secrets() {}

  /** The position from which on they are secret; behind the last: none is. */
  public static int from(Args args) {
    if (args.is(0, "AUTH")) return 1;
    if (args.is(0, "ACL") && args.count() > 1 && args.is(1, "SETUSER")) return 2;
    if (args.is(0, "SQL.SESSION")) return 2;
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
