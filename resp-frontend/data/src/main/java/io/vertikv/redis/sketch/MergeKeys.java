package io.vertikv.redis.sketch;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.reply.CommandError;
import java.util.function.IntConsumer;

/** The keys of {@code destination numkeys source...}. A merge looks at its destination even if the count is invalid. */
public enum MergeKeys implements Keys {
  ALL;

  public static final int COUNT_AT = 2;
  public static final int FIRST_SOURCE = 3;
  /** Of all sources together: some seconds of work, during which other writers of the keys wait. */
  public static final long BYTES_MAX = 256L << 20;
  public static final CommandError TOO_LARGE = new CommandError(
      "ERR a merge is limited to sources of " + (BYTES_MAX >> 20) + " MiB");

  @Override
  public void each(Args args, IntConsumer position) {
    if (args.count() > 1) position.accept(1);
    int sources = Keys.count(args, COUNT_AT, 1);
    for (int i = 0; i < sources; i++) position.accept(FIRST_SOURCE + i);
  }

  @Override
  public int countAt() { return COUNT_AT; }

  @Override
  public Fixed fixed() { return Keys.at(1); }

  @Override
  public boolean movable() { return true; }

  /** The position of the first such word from a position on; 0 if there is none. */
  public static int find(Args args, int from, String option) {
    for (int at = from; at < args.count(); at++) if (args.is(at, option)) return at;
    return 0;
  }
}
