package io.vertikv.redis.command.raw;

import static io.vertikv.redis.command.CommandSpec.Group.RAW;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.CommandSpec;
import io.vertikv.redis.command.Keys;
import io.vertikv.redis.command.Scope;
import io.vertikv.redis.rdb.Crc64;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Tx;
import io.vertikv.txn.ordered.OrderedKeys;
import io.vertikv.txn.ordered.RawRemoval;
import io.vertikv.txn.ordered.RawScan;
import io.vertikv.txn.ordered.RawValue;
import io.vertikv.txn.ordered.RowQuery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Ranges of raw keys, from a key to before another; an empty one means from the first, or to the last. Each reply is about what
 * one region has of the range, and not too much of that, and begins with where to go on: the next {@code from}, for REV the
 * next {@code to}, null when that was all. So one command never stands in the way of others for long, however much there is.
 */
public final class RawRangeCommands {
  private static final CommandError NOT_DELETED = new CommandError(ErrorKind.NO_PERMISSION,
      "the range contains keys of SQL, which need "
          + "+sql.login. Delete the ranges before \"\\x02sql\\x00\" and from \"\\x02sql\\x00\\xff\" instead");

  public static final List<CommandSpec> TABLE = List.of(
      CommandSpec.read("RAW.SCAN", -3, new RangeKeys(), RawRangeCommands::scan).over(Scope.RANGE)
          .expectingRows(RawRangeCommands::rowsOfScan).syntax("from to [COUNT count] [REV] [KEYSONLY] [WHERE filter]")
          .doc(RAW, RawCommands.SINCE, "O(N) with N keys examined",
              "Returns the next start key, and keys with their values, in ascending or descending order."),
      CommandSpec.read("RAW.AGGREGATE", -4, new RangeKeys(), Aggregation::slice).over(Scope.RANGE)
          .with(CommandSpec.Trait.AGGREGATES)
          .expectingRows(args -> RowQuery.PAGE_WORK_MAX + 1)
          .syntax("from to <COUNT | SUM operand | MIN operand | MAX operand>... [WHERE filter]")
          .doc(RAW, RawCommands.SINCE, "O(N) with N keys examined",
              "Returns the next start key, and the count, sums, minima and maxima of the keys that match a filter."),
      CommandSpec.read("RAW.CHECKSUM", 3, new RangeKeys(), RawRangeCommands::checksum).over(Scope.RANGE)
          .expectingRows(args -> ScanOptions.COUNT_MAX + 1).syntax("from to")
          .doc(RAW, RawCommands.SINCE, "O(N) with N keys examined",
              "Returns the next start key, and the checksum (combine by XOR), number and size of the keys and values."),
      CommandSpec.write("RAW.DELRANGE", 3, new RangeKeys(), RawRangeCommands::delete).over(Scope.RANGE)
          .expectingRows(args -> RawRemoval.KEYS_MAX + 1).syntax("from to").alone()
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
      return position == 1 ? OrderedKeys.RAW.place(key) : OrderedKeys.RAW.placeBefore(key);
    }
  }

  private static boolean isBackwards(Args args) { return args.is(0, "RAW.SCAN") && ScanOptions.has(args, "REV"); }

  /** One more than a page has, because the reply names the next key. */
  private static int rowsOfScan(Args args) {
    try {
      return 1 + (ScanOptions.has(args, "WHERE") ? RowQuery.PAGE_WORK_MAX : ScanOptions.of(args).count());
    } catch (CommandError wrong) {
      // The command answers with this error when it runs, and reads nothing.
      return 0;
    }
  }

  /** The keys of the command's range that its user may see. */
  static RawScan open(Tx tx, Args args, Direction direction) {
    RawScan scan = RawScan.of(tx, args.bytes(1), args.bytes(2), direction);
    return args.mayUseSql() ? scan : scan.withoutSql();
  }

  private static RespReply scan(Tx tx, Args args) {
    ScanOptions options = ScanOptions.of(args);
    List<RespReply> found = new ArrayList<>();
    try (RawScan scan = open(tx, args, options.backwards() ? Direction.BACKWARD : Direction.FORWARD)) {
      byte[] next = RowQuery.page(tx, scan, options.filter(), options.count(), options.keysOnly(), (key, value) -> {
        found.add(RespReply.bulk(key));
        if (value != null) found.add(RawCommands.reply(value));
      });
      return page(next, RespReply.array(found));
    }
  }

  /** Visits the keys in a reply of RAW.SCAN, which its arguments do not name. Does nothing for any other command. */
  public static void scannedKeys(Args args, RespReply reply, Consumer<byte[]> each) {
    if (!args.is(0, "RAW.SCAN") || !(reply instanceof RespReply.Array(List<RespReply> page))
        || !(page.getLast() instanceof RespReply.Array(List<RespReply> found)))
      return;
    int step = ScanOptions.of(args).keysOnly() ? 1 : 2;
    for (int i = 0; i < found.size(); i += step) {
      RespReply.Bulk key = (RespReply.Bulk) found.get(i);
      each.accept(Arrays.copyOfRange(key.array(), key.offset(), key.offset() + key.length()));
    }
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
    try (RawScan scan = open(tx, args, Direction.FORWARD)) {
      while (scan.next()) {
        byte[] key = scan.key();
        if (keys >= ScanOptions.COUNT_MAX || bytes > RowQuery.PAGE_BYTES_MAX) return sums(key, sum, keys, bytes);
        RawValue value = scan.value();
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
    byte[] from = args.bytes(1);
    byte[] to = args.bytes(2);
    if (!args.mayUseSql() && RawRemoval.hasSqlKeys(tx, from, to)) throw NOT_DELETED;
    boolean atLeader = tx.region().leader().isPresent();
    return RespReply.bulk(atLeader ? RawScan.clear(tx, from, to) : RawRemoval.removeFirst(tx, from, to));
  }
}
