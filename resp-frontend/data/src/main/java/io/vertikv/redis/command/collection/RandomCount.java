package io.vertikv.redis.command.collection;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.txn.Tx;
import java.util.List;

/**
 * How many random elements SRANDMEMBER, HRANDFIELD and ZRANDMEMBER are asked for: positive for different ones, negative
 * for that many with repetitions. Redis repeats until its memory is full; here an answer is bounded.
 */
public record RandomCount(long value) {
  /** As many as an answer of its own could have been sent as arguments. */
  static final int REPEATS_MAX = 1 << 20;
  /** What repetition may swell a reply to: a bulk string's own limit. */
  static final long REPEATED_BYTES_MAX = 512L << 20;

  private static final int QUICK_MAX = 10_000;

  static RandomCount of(Args args, int position) {
    return new RandomCount(Parse.within(args.integer(position), -Long.MAX_VALUE, Long.MAX_VALUE, Parse.NOT_NEGATABLE));
  }

  /** Many repetitions take long, however few elements there are. */
  void takeTime(Tx tx) {
    if (value < -QUICK_MAX) tx.execution().takeTime();
  }

  public boolean zero() { return value == 0; }

  public boolean repeats() { return value < 0; }

  /** How many, where it {@link #repeats}. */
  public int repetitions() {
    if (value < -REPEATS_MAX) throw CommandError.OUT_OF_RANGE;
    return (int) -value;
  }

  /** The items, unless the same few large ones stand there so often that the answer would be out of proportion. */
  static List<RespReply> bounded(List<RespReply> items) {
    long bytes = 0;
    for (RespReply item : items) if (item instanceof RespReply.Bulk bulk) bytes += bulk.length();
    if (bytes > REPEATED_BYTES_MAX) throw CommandError.OUT_OF_RANGE;
    return items;
  }
}
