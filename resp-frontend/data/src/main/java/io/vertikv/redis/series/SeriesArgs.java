package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Numbers;

/** What the commands' parsers share. As in Redis, an option may stand anywhere, its first occurrence counts, and unknown words are ignored. */
public final class SeriesArgs {
  private static final CommandError BAD_VALUE = error("invalid value");

  private SeriesArgs() {}

  public static CommandError error(String text) { return new CommandError("ERR TSDB: " + text); }

  /** The first position of the option from a position on; -1: there is none. */
  public static int find(Args args, int from, String option) {
    for (int at = from; at < args.count(); at++) if (args.is(at, option)) return at;
    return -1;
  }

  /** The error is also that of a missing argument. */
  static long integer(Args args, int at, CommandError otherwise) {
    if (at >= args.count()) throw otherwise;
    return args.integer(at, otherwise);
  }

  static boolean isTime(Args args, int at) {
    return at < args.count() && Numbers.isLong(args.buffer(), args.offset(at), args.length(at))
        && args.byteAt(at, 0) != '-';
  }

  static long time(Args args, int at, CommandError otherwise) {
    if (!isTime(args, at)) throw otherwise;
    return args.integer(at);
  }

  /** A finite number in JSON's syntax, or NaN. */
  static double value(Args args, int at) {
    if (!isJsonNumber(args.buffer(), args.offset(at), args.offset(at) + args.length(at))) {
      if (args.is(at, "NAN") || args.is(at, "-NAN") || args.is(at, "+NAN")) return Double.NaN;
      throw BAD_VALUE;
    }
    double value = Numbers.toDouble(args.buffer(), args.offset(at), args.length(at));
    if (!Double.isFinite(value)) throw BAD_VALUE;
    return value;
  }

  private static boolean isJsonNumber(byte[] text, int start, int end) {
    int from = start < end && text[start] == '-' ? start + 1 : start;
    int at = afterDigits(text, from, end);
    if (at == from || (text[from] == '0' && at > from + 1)) return false;
    if (at < end && text[at] == '.') {
      from = at + 1;
      at = afterDigits(text, from, end);
      if (at == from) return false;
    }
    if (at < end && (text[at] == 'e' || text[at] == 'E')) {
      from = at + 1 < end && (text[at + 1] == '-' || text[at + 1] == '+') ? at + 2 : at + 1;
      at = afterDigits(text, from, end);
    }
    return at == end && at > from;
  }

  private static int afterDigits(byte[] text, int from, int end) {
    int at = from;
    while (at < end && text[at] >= '0' && text[at] <= '9') at++;
    return at;
  }
}
