package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.Tx;
import io.vertikv.txn.WatchedRange;
import io.vertikv.txn.action.ReadUnits.Row;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads one page of a range of {@linkplain KeyUnits#ordered ordered keys}, from its start or from its end, as far as one region has it.
 * A read of the newest state makes the leader {@linkplain Participant#watch watch} the range.
 *
 * <pre>
 * body:    as of, timestamp u64, 0: now | start sized | end sized | backward u8 | rows varint | at sized
 * outcome: clock ms u64 | the page, a watched range | count varint | (key sized | value sized)*
 * </pre>
 */
public final class ReadRange extends Action {
  public static final int ROWS_MAX = 16_384;
  /** A page ends with the row that exceeds this. */
  private static final int BYTES_MAX = 1 << 20;
  /** Larger pages are read on a worker. */
  private static final int LOOP_ROWS_MAX = 1_024;

  /** @param range not empty, and has an end */
  public record Query(KeyRange range, Direction direction, int rowsMax) {}

  private final KeyUnits units;
  private final long asOf;
  private final Query query;
  private final byte[] at;
  private long clockMillis;
  private WatchedRange page;
  private List<Row> rows = List.of();

  /**
   * @param asOf the timestamp of the state to be read; 0: the newest
   * @param at   a key of the range; its region answers
   */
  public ReadRange(KeyUnits units, long asOf, Query query, byte[] at) {
    this.units = units;
    this.asOf = asOf;
    this.query = query;
    this.at = at;
    this.page = new WatchedRange(query.range(), 0, 0);
  }

  public Query query() { return query; }

  /** Of the region; never goes back. */
  public long clockMillis() { return clockMillis; }

  /** The part of the range whose rows are all in {@link #rows}. */
  public WatchedRange page() { return page; }

  /** In the direction of the query, without records of transactions. */
  public List<Row> rows() { return rows; }

  /** What remains of the range after the page; may be empty. */
  public KeyRange rest() {
    return query.direction() == Direction.FORWARD
        ? new KeyRange(page.range().end(), query.range().end())
        : new KeyRange(query.range().start(), page.range().start());
  }

  /** True if a backward read has come to a region that ends before the range does. It has no rows; the end of its page is where to ask. */
  public boolean fellShort() {
    return query.direction() == Direction.BACKWARD && !Arrays.equals(page.range().end(), query.range().end());
  }

  @Override
  public boolean writes() { return false; }

  @Override
  public long asOf() { return asOf; }

  @Override
  public void keys(Consumer<byte[]> each) { each.accept(at); }

  @Override
  public void run(Tx tx) {
    KeyRange here = tx.region().range().intersect(query.range());
    clockMillis = tx.nowMillis();
    rows = new ArrayList<>();
    page = page.narrowed(here);
    if (fellShort()) return;
    // A run on a worker follows one on the loop, whose position it keeps: an earlier position is only more cautious.
    boolean watches = asOf == 0 && !tx.execution().hasTime();
    if (watches) watch(tx, here);
    if (query.rowsMax() > LOOP_ROWS_MAX) tx.execution().takeTime();
    page = page.narrowed(read(tx, here));
    if (watches) watch(tx, page.range());
  }

  private void watch(Tx tx, KeyRange range) {
    // A participant does not wait for a transaction that clears the region, and this read has to.
    tx.region().settings();
    page = LeaderDuties.of(tx).participant().watch(range, () -> tx.random().nextLong());
  }

  /** Returns the part of the range that it has covered. */
  private KeyRange read(Tx tx, KeyRange range) {
    long bytes = 0;
    int examined = 0;
    try (Cursor cursor = tx.scan(range, query.direction())) {
      while (cursor.next()) {
        byte[] key = cursor.key();
        boolean isRow = Arrays.equals(units.startOf(key), key);
        if (isRow) {
          rows.add(new Row(key, cursor.value()));
          bytes += key.length + rows.getLast().value().length;
        }
        if (++examined >= query.rowsMax() || bytes > BYTES_MAX) return through(range, query.direction(), key);
      }
    }
    return range;
  }

  /** The part of a range that a scan has passed when it has come to this key, with the key. */
  public static KeyRange through(KeyRange range, Direction direction, byte[] key) {
    return direction == Direction.FORWARD
        ? new KeyRange(range.start(), Arrays.copyOf(key, key.length + 1))
        : new KeyRange(key, range.end());
  }

  @Override
  public void writeTo(ByteWriter out) {
    out.u8(READ_RANGE).u64(asOf).sized(query.range().start()).sized(query.range().end())
        .u8(query.direction() == Direction.FORWARD ? 0 : 1).varint(query.rowsMax()).sized(at);
  }

  static ReadRange readFrom(ByteReader in, KeyUnits units) {
    long asOf = in.u64();
    KeyRange range = new KeyRange(in.sized(), in.sized());
    Direction direction = in.u8() == 0 ? Direction.FORWARD : Direction.BACKWARD;
    long rowsMax = in.varint();
    byte[] at = in.sized();
    if (rowsMax < 1 || rowsMax > ROWS_MAX || !range.contains(at) || !units.ordered().contains(range))
      throw new MalformedBytes("a read of " + rowsMax + " rows of " + range);
    return new ReadRange(units, asOf, new Query(range, direction, (int) rowsMax), at);
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    page.writeTo(out.u64(clockMillis));
    ActionCodec.rows(rows, out);
  }

  @Override
  public void readOutcome(ByteReader in) {
    clockMillis = in.u64();
    page = WatchedRange.readFrom(in);
    rows = ActionCodec.rows(in);
  }
}
