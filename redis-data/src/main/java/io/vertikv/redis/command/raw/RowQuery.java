package io.vertikv.redis.command.raw;

import io.vertikv.client.query.Filter;
import io.vertikv.client.query.QueryWords;
import io.vertikv.client.query.RawRow;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.Slice;
import io.vertikv.redis.type.raw.RawScan;
import io.vertikv.txn.Tx;
import java.util.Arrays;

/** Applies a filter to the rows of one scan, and counts the work, so that rows which are not wanted end a slice too. */
final class RowQuery implements RawRow {
  /** A row counts once more for so many bytes. */
  private static final int BYTES_PER_UNIT = 256;
  /** Reading a row takes about as long as evaluating so many operands. */
  private static final int OPERANDS_PER_UNIT = 4;
  /** From this size on, the copies of a row count as the command's memory. */
  private static final int LARGE_BYTES = 64 << 10;

  private final Tx tx;
  private final RawScan scan;
  private final Filter filter;
  private final int operands;
  private final int copies;
  private long work;
  private byte[] key;
  private byte[] value;

  /**
   * @param filter   null: every row is wanted
   * @param aggregates how many will read each row
   */
  RowQuery(Tx tx, RawScan scan, Filter filter, int aggregates) {
    this.tx = tx;
    this.scan = scan;
    this.filter = filter;
    this.operands = aggregates + (filter == null ? 0 : filter.terms());
    this.copies = operands == 0 ? 0 : 2 + aggregates;
  }

  /** Reads a filter that is the last thing in its command. */
  static Filter filterToEnd(QueryWords words) {
    try {
      Filter filter = Filter.parse(words);
      if (!words.atEnd()) throw CommandError.SYNTAX;
      return filter;
    } catch (IllegalArgumentException wrong) {
      throw refusal(wrong);
    }
  }

  static CommandError refusal(IllegalArgumentException wrong) { return new CommandError("ERR " + wrong.getMessage()); }

  /** Takes the scan's current row. True if it is wanted. */
  boolean accept() {
    key = null;
    value = null;
    int bytes = scan.storedBytes();
    long units = 1 + bytes / BYTES_PER_UNIT;
    long evaluation = units * operands / OPERANDS_PER_UNIT;
    if (evaluation > 0) tx.execution().spend(evaluation);
    if (bytes >= LARGE_BYTES) tx.execution().keep((long) copies * bytes);
    work += units + evaluation;
    return filter == null || filter.test(this);
  }

  /** So far; one unit is what a small row takes. */
  long work() { return work; }

  @Override
  public byte[] key() {
    if (key == null) key = scan.key();
    return key;
  }

  @Override
  public byte[] value() {
    if (value == null) {
      Slice stored = scan.value();
      value = Arrays.copyOfRange(stored.array(), stored.offset(), stored.offset() + stored.length());
    }
    return value;
  }
}
