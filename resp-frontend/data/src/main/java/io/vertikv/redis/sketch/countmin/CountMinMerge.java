package io.vertikv.redis.sketch.countmin;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.command.Parse;
import io.vertikv.redis.datatype.sparse.SparseBytes;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.sketch.Grid;
import io.vertikv.redis.sketch.MergeKeys;
import io.vertikv.redis.sketch.StoredSketch;
import io.vertikv.txn.Tx;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/** CMS.MERGE. Weights may be negative, as long as no sum is. */
final class CountMinMerge {
  private static final CommandError OVERFLOW = new CommandError("CMS: MERGE overflow");

  private record Source(StoredSketch sketch, long count, long weight) {}

  private CountMinMerge() {}

  static RespReply run(CountMinType type, Tx tx, Args args) {
    StoredSketch destination = type.existing(tx, args.key(1), CountMinCommands.ABSENT);
    Grid grid = CountMinState.decode(destination.state()).grid();
    List<Source> sources = sources(type, tx, args, grid);
    if ((long) sources.size() * grid.bytes() > MergeKeys.BYTES_MAX) throw MergeKeys.TOO_LARGE;
    tx.execution().spend(grid.bytes() / SparseBytes.ROW_BYTES);
    tx.execution().keep(3L * grid.bytes());
    long[] sums = new long[grid.bytes() / Integer.BYTES];
    long count = 0;
    for (Source source : sources) {
      source.sketch().array().scan(0, grid.bytes(), (offset, row) -> addRow(sums, offset, row, source.weight()));
      // The count is unsigned, so a negative one is too large.
      if (source.count() < 0 && source.weight() != 0) throw OVERFLOW;
      count = plus(count, source.count(), source.weight());
    }
    if (count < 0) throw OVERFLOW;
    destination.replaceArray(counters(sums));
    destination.save(new CountMinState(grid, count).encode());
    return RespReply.OK;
  }

  private static List<Source> sources(CountMinType type, Tx tx, Args args, Grid grid) {
    long count = args.integer(MergeKeys.COUNT_AT, new CommandError("CMS: invalid numkeys"));
    if (count <= 0) throw new CommandError("CMS: Number of keys must be positive");
    int weightsAt = MergeKeys.find(args, MergeKeys.FIRST_SOURCE, "WEIGHTS");
    if (weightsAt == 0 && count != args.count() - MergeKeys.FIRST_SOURCE)
      throw new CommandError("CMS: wrong number of keys");
    if (weightsAt != 0 && (count != weightsAt - MergeKeys.FIRST_SOURCE || count != args.count() - weightsAt - 1))
      throw new CommandError("CMS: wrong number of keys/weights");
    List<Source> sources = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      long weight = weightsAt == 0 ? 1 : args.integer(weightsAt + 1 + i, new CommandError("CMS: invalid weight value"));
      StoredSketch sketch = type.existing(tx, args.key(MergeKeys.FIRST_SOURCE + i), CountMinCommands.ABSENT);
      CountMinState state = CountMinState.decode(sketch.state());
      if (!state.grid().equals(grid)) throw new CommandError("CMS: width/depth is not equal");
      sources.add(new Source(sketch, state.count(), weight));
    }
    return sources;
  }

  private static void addRow(long[] sums, long offset, byte[] row, long weight) {
    ByteBuffer counters = ByteBuffer.wrap(row).order(ByteOrder.LITTLE_ENDIAN);
    for (int cell = (int) (offset / Integer.BYTES); cell < sums.length && counters.hasRemaining(); cell++)
      sums[cell] = plus(sums[cell], Integer.toUnsignedLong(counters.getInt()), weight);
  }

  private static long plus(long sum, long value, long weight) {
    try {
      return Math.addExact(sum, Math.multiplyExact(value, weight));
    } catch (ArithmeticException _) {
      throw OVERFLOW;
    }
  }

  private static byte[] counters(long[] sums) {
    ByteBuffer counters = ByteBuffer.allocate(sums.length * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
    for (long sum : sums) counters.putInt((int) Parse.within(sum, 0, CountMinCommands.COUNTER_MAX, OVERFLOW));
    return counters.array();
  }
}
