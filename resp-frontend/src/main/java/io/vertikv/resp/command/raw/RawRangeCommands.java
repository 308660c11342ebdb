package io.vertikv.resp.command.raw;

import static io.vertikv.resp.command.CommandSpec.Group.RAW;

import io.vertikv.resp.command.Args;
import io.vertikv.resp.command.CommandSpec;
import io.vertikv.resp.command.Keys;
import io.vertikv.resp.command.Parse;
import io.vertikv.resp.command.Scope;
import io.vertikv.resp.command.ValueReplies;
import io.vertikv.resp.rdb.Crc64;
import io.vertikv.resp.reply.CommandError;
import io.vertikv.resp.reply.RespReply;
import io.vertikv.resp.type.RawKeys;
import io.vertikv.resp.type.Slice;
import io.vertikv.resp.type.raw.RawRemoval;
import io.vertikv.resp.type.raw.RawScan;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * Ranges of raw keys, from a key to before another; an empty one means from the first, or to the last. Each reply is about what
 * one region has of the range, and not too much of that, and begins with where to go on: the next {@code from}, for REV the
 * next {@code to}, null when that was all. So one command never stands in the way of others for long, however much there is.
 */
public final class RawRangeCommands {
  private static final int COUNT = 100;
  /** The most that one reply looks at, whatever COUNT says. */
  private static final int COUNT_MAX = 10_000;
  /** Bytes of keys and values after which a reply ends. */
  private static final int BYTES_MAX = 1 << 20;

  public static final List<CommandSpec> TABLE = List.of(
      CommandSpec.read("RAW.SCAN", -3, new RangeKeys(), RawRangeCommands::scan).over(Scope.RANGE)
          .syntax("from to [COUNT count] [REV]")
          .doc(RAW, RawCommands.SINCE, "O(N) with N keys returned",
              "Returns the next start key, and keys with their values, in ascending or descending order."),
      CommandSpec.read("RAW.CHECKSUM", 3, new RangeKeys(), RawRangeCommands::checksum).over(Scope.RANGE)
          .syntax("from to")
          .doc(RAW, RawCommands.SINCE, "O(N) with N keys examined",
              "Returns the next start key, and the checksum (combine by XOR), number and size of the keys and values."),
      CommandSpec.write("RAW.DELRANGE", 3, new RangeKeys(), RawRangeCommands::delete).over(Scope.RANGE)
          .syntax("from to").alone()
          .doc(RAW, RawCommands.SINCE, "O(1)",
              "Removes all raw keys of a range, region by region. Returns the next start key."));

  private RawRangeCommands() {}

  /** The command goes to where its range begins, for REV to where it ends. */
  private record RangeKeys() implements Keys {
    @Override
    public void each(Args args, IntConsumer position) { position.accept(isBackwards(args) ? 2 : 1); }

    @Override
    public byte[] place(Args args, int position) {
      byte[] key = args.bytes(position);
      return position == 1 ? RawKeys.place(key) : RawKeys.placeBefore(key);
    }
  }

  private static boolean isBackwards(Args args) {
    for (int i = 3; i < args.count(); i++) if (args.is(i, "REV")) return true;
    return false;
  }

  private static RespReply scan(Tx tx, Args args) {
    int count = count(args);
    boolean backwards = isBackwards(args);
    List<RespReply> found = new ArrayList<>();
    long bytes = 0;
    byte[] last = null;
    try (RawScan scan = RawScan.of(tx, args.bytes(1), args.bytes(2),
        backwards ? Direction.BACKWARD : Direction.FORWARD)) {
      while (scan.next()) {
        byte[] key = scan.key();
        if (found.size() >= 2 * count || bytes > BYTES_MAX) return page(backwards ? last : key, RespReply.array(found));
        found.add(RespReply.bulk(key));
        found.add(ValueReplies.bulk(scan.value()));
        bytes += key.length + scan.value().length();
        last = key;
      }
      return page(scan.beyond(), RespReply.array(found));
    }
  }

  private static int count(Args args) {
    int count = COUNT;
    for (int i = 3; i < args.count(); i++) {
      if (args.is(i, "REV")) continue;
      if (!args.is(i, "COUNT") || ++i == args.count()) throw CommandError.SYNTAX;
      count = (int) Math.min(COUNT_MAX, Parse.atLeastOne(args, i, Parse.MUST_BE_POSITIVE));
    }
    return count;
  }

  private static RespReply page(byte[] next, RespReply... more) {
    List<RespReply> all = new ArrayList<>(List.of(more));
    all.addFirst(RespReply.bulk(next));
    return RespReply.array(all);
  }

  /** Of each key and its value the CRC of: length of the key u32, key, value. */
  private static RespReply checksum(Tx tx, Args args) {
    long sum = 0;
    long keys = 0;
    long bytes = 0;
    try (RawScan scan = RawScan.of(tx, args.bytes(1), args.bytes(2), Direction.FORWARD)) {
      while (scan.next()) {
        byte[] key = scan.key();
        if (keys >= COUNT_MAX || bytes > BYTES_MAX) return sums(key, sum, keys, bytes);
        Slice value = scan.value();
        byte[] both = new ByteWriter(4 + key.length + value.length()).u32(key.length).raw(key)
            .raw(value.array(), value.offset(), value.length()).toByteArray();
        sum ^= Crc64.of(both, 0, both.length);
        keys++;
        bytes += key.length + value.length();
      }
      return sums(scan.beyond(), sum, keys, bytes);
    }
  }

  private static RespReply sums(byte[] next, long sum, long keys, long bytes) {
    return page(next, RespReply.integer(sum), RespReply.integer(keys), RespReply.integer(bytes));
  }

  private static RespReply delete(Tx tx, Args args) {
    if (tx.region().leader().isEmpty()) return RespReply.bulk(RawRemoval.removeFirst(tx, args.bytes(1), args.bytes(2)));
    return RespReply.bulk(RawScan.clear(tx, args.bytes(1), args.bytes(2)));
  }
}
