package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.Scan;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * Hands out numbers from blocks that this process has reserved, outside of any transaction. Any thread.
 *
 * <p>A restore or a deletion can set a counter back while the process runs. So each reservation also stores a mark that
 * no other has, in the same commit, and a transaction reads that mark before it takes its first number. Any state of the
 * store that has the mark also has the reservation. Under a {@link SchemaLease} the mark is read only once: setval and a restore end the lease.
 */
public final class StoredCounters {
  private static final Counter IDS = new Counter(0, "ids", 1, 1, 1, Long.MAX_VALUE, false, 1);
  private static final int ROW_ID_BLOCK = 4_096;
  /** Blocks of dropped tables are not noticed, so all are given up at this number. */
  private static final int BLOCKS_MAX = 100_000;
  /** So that the marks of ended processes go. An older block is given up. */
  private static final long MARK_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** @param block how many numbers are reserved at once */
  public record Counter(long id, String name, long start, long step, long min, long max, boolean cycles, long block) {
    boolean isTemporary() { return TemporaryCounters.isTemporary(id); }

    /** The number itself; beyond the counter's end, the first one of the next cycle. */
    BigInteger withinRange(BigInteger number) {
      if (step > 0 ? number.compareTo(BigInteger.valueOf(max)) <= 0 : number.compareTo(BigInteger.valueOf(min)) >= 0)
        return number;
      if (cycles) return BigInteger.valueOf(step > 0 ? min : max);
      throw SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED
          .error("nextval: reached the last value of sequence \"" + name + "\"");
    }
  }

  /** @param called false: the next number is {@code lastValue} itself */
  public record CounterState(long lastValue, boolean called) {}

  private static final class Block {
    private long next;
    private long left;
    /** Null: the block has only one number. */
    private Buffer mark;
    /** The token of the grant under which the mark was last read; may be null. */
    private volatile Object checkedUnder;
  }

  private final Map<Long, Block> blocks = new ConcurrentHashMap<>();
  private final AtomicLong reservations = new AtomicLong();
  private final RandomGenerator random;
  private final long process;

  /** @param random names this process among all that ever use the cluster */
  public StoredCounters(RandomGenerator random) {
    this.random = random;
    process = random.nextLong();
  }

  /** The counters as one connection reaches them. */
  public final class Access {
    private final Storage raw;
    private final Waits waits;
    private final TemporaryCounters temporary = new TemporaryCounters();
    private final StatementSetvals setvals = new StatementSetvals();
    private long liveSets;

    private Access(Storage raw, Waits waits) {
      this.raw = raw;
      this.waits = waits;
    }

    public TemporaryCounters temporary() { return temporary; }

    /** For the keys of a table or an index, or for a counter. It is read anew each time, because a restore sets the counter back. */
    public long newId() {
      return reserve(IDS, 1).next;
    }

    public long rowId(TableLayout table, StoreTransaction transaction) {
      return next(new Counter(table.rows().id(), "row ids", 1, 1, 1, Long.MAX_VALUE, false, ROW_ID_BLOCK), ROW_ID_BLOCK,
          transaction, false);
    }

    /** @param wanted the size of a new block @param transaction that takes the number; a later restore makes it fail */
    public long next(Counter counter, long wanted, StoreTransaction transaction) {
      return next(counter, wanted, transaction, true);
    }

    /** @param isSequence else the counter belongs to a table, with whose keys the transaction's writes fail if it is replaced */
    private long next(Counter counter, long wanted, StoreTransaction transaction, boolean isSequence) {
      // A second try would leave a gap, also among row ids, which a primary key that is added later may take over.
      transaction.stopGuessing();
      if (counter.isTemporary()) return temporary.next(counter);
      if (blocks.size() > BLOCKS_MAX) blocks.clear();
      Block block = blocks.computeIfAbsent(counter.id, _ -> new Block());
      Object token = transaction.grant() instanceof SchemaLease.Grant grant ? grant.token() : null;
      if (transaction.beginsToUse(counter) && (token == null || !token.equals(block.checkedUnder))) {
        giveUpIfRevoked(counter, block);
        block.checkedUnder = token;
      }
      synchronized (block) {
        if (block.left == 0) {
          Block reserved = reserve(counter, wanted);
          if (isSequence) transaction.requireCounter(counter);
          block.next = reserved.next;
          block.left = reserved.left;
          block.mark = reserved.mark;
        }
        block.left--;
        block.next += counter.step;
        return block.next - counter.step;
      }
    }

    /** Other threads go on taking numbers while the mark is read, and may reserve the next block. */
    private void giveUpIfRevoked(Counter counter, Block block) {
      Buffer mark;
      synchronized (block) {
        if (block.left == 0) return;
        mark = block.mark;
      }
      if (mark.equals(waits.await(raw.get(SqlKeys.block(counter.id, process))))) return;
      synchronized (block) {
        if (mark.equals(block.mark)) block.left = 0;
      }
    }

    /** The stored number is decimal text, and may be beyond the counter's end. */
    private Block reserve(Counter counter, long wanted) {
      Buffer key = SqlKeys.counter(counter.id);
      BigInteger step = BigInteger.valueOf(counter.step);
      BigInteger end = BigInteger.valueOf(counter.step > 0 ? counter.max : counter.min);
      while (true) {
        Buffer stored = waits.await(raw.get(key));
        BigInteger first = counter
            .withinRange(stored == null ? BigInteger.valueOf(counter.start) : new BigInteger(stored.toString()));
        BigInteger count = end.subtract(first).divide(step).add(BigInteger.ONE).min(BigInteger.valueOf(wanted));
        Buffer mark = count.longValueExact() == 1 ? null : Buffer.buffer(Long.toString(reservations.incrementAndGet()));
        if (advance(counter, stored, Buffer.buffer(first.add(count.multiply(step)).toString()), mark)) {
          Block block = new Block();
          block.mark = mark;
          block.next = first.longValueExact();
          block.left = count.longValueExact();
          return block;
        }
      }
    }

    /** False: the counter has changed meanwhile. @param mark null: none is stored */
    private boolean advance(Counter counter, Buffer from, Buffer to, Buffer mark) {
      Buffer key = SqlKeys.counter(counter.id);
      if (mark == null) return waits.await(raw.compareAndSet(key, from, to));
      for (RetryPauses pauses = new RetryPauses(waits, random);;) {
        StorageTransaction both = raw.begin(RawMode.SERIALIZABLE);
        try {
          if (!Objects.equals(waits.await(both.get(key)), from)) return false;
          waits.await(both.put(key, to));
          waits.await(both.put(SqlKeys.block(counter.id, process), mark, MARK_MILLIS));
          waits.await(both.commit());
          return true;
        } catch (SqlError failure) {
          pauses.after(failure);
        } finally {
          both.rollback();
        }
      }
    }

    /** For a counter that others cannot use yet. @param used the next number is the one after the value */
    public void set(Counter counter, long value, boolean used) {
      waits.await(store(counter, value, used));
      if (!counter.isTemporary()) revoke(counter);
    }

    /**
     * As {@link #set}, for a counter that others may draw from. It must not be repeated once it may have taken effect, because that would
     * give their numbers again. Transactions that have taken a number go on with their block.
     */
    public void setLive(Counter counter, long value, boolean used) {
      CounterState state = new CounterState(value, used);
      if (setvals.skip(counter.id, state)) return;
      waits.awaitToTheEnd(store(counter, value, used));
      if (counter.isTemporary()) return;
      setvals.add(counter.id, state);
      liveSets++;
      for (RetryPauses pauses = new RetryPauses(waits, random);;) {
        try {
          revoke(counter);
          return;
        } catch (SqlError failure) {
          pauses.after(failure);
        }
      }
    }

    public StatementSetvals setvals() { return setvals; }

    /** How often {@link #setLive} has changed a stored counter. */
    public long liveSets() { return liveSets; }

    private Future<Void> store(Counter counter, long value, boolean used) {
      if (value < counter.min || value > counter.max)
        throw SqlState.NUMERIC_VALUE_OUT_OF_RANGE
            .error("setval: value " + value + " is out of bounds for sequence \"" + counter.name + "\"");
      if (counter.isTemporary()) {
        temporary.set(counter, new CounterState(value, used));
        return Future.succeededFuture();
      }
      BigInteger next = BigInteger.valueOf(value).add(BigInteger.valueOf(used ? counter.step : 0));
      // A leading zero says that the number before it was not given.
      String text = used ? next.toString() : (value < 0 ? "-0" : "0") + next.abs();
      return raw.put(SqlKeys.counter(counter.id), Buffer.buffer(text));
    }

    /** Makes all processes give up the numbers that they have reserved. */
    public void revoke(Counter counter) {
      giveUpBlock(counter.id);
      revokeBlocks(raw, waits, counter.id);
    }

    /** No number that was given is beyond the last value. It is exact if this process has the newest block, and else the end of that. */
    public CounterState state(Counter counter) {
      return counter.isTemporary() ? temporary.state(counter) : state(counter, false);
    }

    /** For a transaction that replaces the counter. It does not commit if a later number is given meanwhile. */
    public CounterState finalState(Counter counter, StoreTransaction transaction) {
      if (counter.isTemporary()) return temporary.state(counter);
      giveBack(counter);
      transaction.get(SqlKeys.counter(counter.id));
      return state(counter, true);
    }

    /** The rest of this process's block, if that is the newest. A transaction that then fails leaves no gap. */
    private void giveBack(Counter counter) {
      Block block = blocks.getOrDefault(counter.id, new Block());
      giveUpIfRevoked(counter, block);
      synchronized (block) {
        if (block.left == 0) return;
        long end = block.next + block.left * counter.step;
        block.left = 0;
        advance(counter, Buffer.buffer(Long.toString(end)), Buffer.buffer(Long.toString(block.next)), null);
      }
    }

    private CounterState state(Counter counter, boolean endsBlock) {
      Block block = blocks.getOrDefault(counter.id, new Block());
      giveUpIfRevoked(counter, block);
      Buffer stored = waits.await(raw.get(SqlKeys.counter(counter.id)));
      if (stored == null) return new CounterState(counter.start, false);
      BigInteger next = new BigInteger(stored.toString());
      BigInteger last = next.subtract(BigInteger.valueOf(counter.step));
      boolean inRange = last.bitLength() < Long.SIZE && last.longValue() >= counter.min
          && last.longValue() <= counter.max;
      if (!inRange || !next.toString().equals(stored.toString())) return new CounterState(next.longValue(), false);
      synchronized (block) {
        boolean isNewest = block.left > 0 && block.next + block.left * counter.step == next.longValue();
        if (endsBlock) block.left = 0;
        return new CounterState(isNewest ? block.next - counter.step : last.longValue(), true);
      }
    }

    public void giveUpBlock(long counterId) { blocks.remove(counterId); }
  }

  /** Makes all processes give up their blocks of a counter. */
  static void revokeBlocks(Storage raw, Waits waits, long counterId) {
    List<KeyValue> marks = waits.await(raw.scan(Scan.of(SqlKeys.blocks(counterId)).keysOnly()));
    if (!marks.isEmpty()) waits.await(raw.deleteAll(marks.stream().map(KeyValue::key).toList()));
  }

  public Access through(Storage raw, Waits waits) { return new Access(raw, waits); }
}
