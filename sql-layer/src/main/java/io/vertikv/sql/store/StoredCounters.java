package io.vertikv.sql.store;

import io.vertikv.client.RawClient;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.math.BigInteger;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Hands out numbers from blocks that this process has reserved, outside of any transaction. Any thread. */
public final class StoredCounters {
  private static final Counter IDS = new Counter(0, "ids", 1, 1, 1, Long.MAX_VALUE, false, 1);
  private static final int ROW_ID_BLOCK = 4_096;
  /** Blocks of dropped tables are not noticed, so all are given up at this number. */
  private static final int BLOCKS_MAX = 100_000;

  /** @param block how many numbers are reserved at once */
  public record Counter(long id, String name, long start, long step, long min, long max, boolean cycles, long block) {}

  private static final class Block {
    private long next;
    private long left;
  }

  private final Map<Long, Block> blocks = new ConcurrentHashMap<>();

  /** The counters as one connection reaches them. */
  public final class Access {
    private final RawClient raw;
    private final Waits waits;

    private Access(RawClient raw, Waits waits) {
      this.raw = raw;
      this.waits = waits;
    }

    /** For the keys of a table or an index, or for a counter. It is read anew each time, because a restore sets the counter back. */
    public long newId() {
      return reserve(IDS, 1).next;
    }

    public long rowId(TableLayout table) {
      return next(new Counter(table.rows().id(), "row ids", 1, 1, 1, Long.MAX_VALUE, false, ROW_ID_BLOCK));
    }

    public long next(Counter counter) {
      if (blocks.size() > BLOCKS_MAX) blocks.clear();
      Block block = blocks.computeIfAbsent(counter.id, _ -> new Block());
      synchronized (block) {
        if (block.left == 0) {
          Block reserved = reserve(counter, counter.block);
          block.next = reserved.next;
          block.left = reserved.left;
        }
        block.left--;
        block.next += counter.step;
        return block.next - counter.step;
      }
    }

    /** The stored number is decimal text, and may be beyond the counter's end. */
    private Block reserve(Counter counter, long wanted) {
      Buffer key = SqlKeys.counter(counter.id);
      BigInteger step = BigInteger.valueOf(counter.step);
      BigInteger end = BigInteger.valueOf(counter.step > 0 ? counter.max : counter.min);
      while (true) {
        Buffer stored = waits.await(raw.get(key));
        BigInteger first = stored == null ? BigInteger.valueOf(counter.start) : new BigInteger(stored.toString());
        if (counter.step > 0 ? first.compareTo(end) > 0 : first.compareTo(end) < 0) {
          if (!counter.cycles)
            throw SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED
                .error("nextval: reached the last value of sequence \"" + counter.name + "\"");
          first = BigInteger.valueOf(counter.step > 0 ? counter.min : counter.max);
        }
        BigInteger count = end.subtract(first).divide(step).add(BigInteger.ONE).min(BigInteger.valueOf(wanted));
        if (waits.await(raw.compareAndSet(key, stored, Buffer.buffer(first.add(count.multiply(step)).toString())))) {
          Block block = new Block();
          block.next = first.longValueExact();
          block.left = count.longValueExact();
          return block;
        }
      }
    }

    /** Other processes use up their blocks first. @param used the next number is the one after the value */
    public void set(Counter counter, long value, boolean used) {
      if (value < counter.min || value > counter.max)
        throw SqlState.NUMERIC_VALUE_OUT_OF_RANGE
            .error("setval: value " + value + " is out of bounds for sequence \"" + counter.name + "\"");
      BigInteger next = BigInteger.valueOf(value).add(BigInteger.valueOf(used ? counter.step : 0));
      waits.await(raw.put(SqlKeys.counter(counter.id), Buffer.buffer(next.toString())));
      giveUpBlock(counter.id);
    }

    public void giveUpBlock(long counterId) { blocks.remove(counterId); }
  }

  public Access through(RawClient raw, Waits waits) { return new Access(raw, waits); }
}
