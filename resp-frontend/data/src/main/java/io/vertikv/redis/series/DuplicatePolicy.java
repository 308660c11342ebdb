package io.vertikv.redis.series;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.store.bytes.MalformedBytes;

/** What becomes of a second sample with the same time. */
enum DuplicatePolicy {
  BLOCK(1), LAST(2), FIRST(3), MIN(4), MAX(5), SUM(6);

  private static final DuplicatePolicy[] ALL = values();
  private static final CommandError MISSING = SeriesArgs.error("Couldn't parse DUPLICATE_POLICY");
  private static final CommandError UNKNOWN = SeriesArgs.error("Unknown DUPLICATE_POLICY");

  /** On disk, and in Redis' form. */
  final int code;

  DuplicatePolicy(int code) { this.code = code; }

  static DuplicatePolicy ofCode(long code) {
    for (DuplicatePolicy policy : ALL) if (policy.code == code) return policy;
    throw new MalformedBytes("duplicate policy " + code);
  }

  /** The policy that follows the option, which is looked for from a position on. */
  static DuplicatePolicy parse(Args args, int from, String option, DuplicatePolicy otherwise) {
    int at = SeriesArgs.find(args, from, option);
    if (at < 0) return otherwise;
    if (at + 1 == args.count()) throw MISSING;
    return args.option(at + 1, ALL, UNKNOWN);
  }

  boolean accepts(double old, double given) {
    return this != BLOCK && (this == LAST || this == FIRST || Double.isNaN(old) == Double.isNaN(given));
  }

  /** A number wins over NaN, whatever the policy. */
  double merge(double old, double given) {
    if (Double.isNaN(old) || Double.isNaN(given)) return Double.isNaN(given) ? old : given;
    return switch (this) {
      case BLOCK, FIRST -> old;
      case LAST -> given;
      case MIN -> old < given ? old : given;
      case MAX -> old > given ? old : given;
      case SUM -> old + given;
    };
  }
}
