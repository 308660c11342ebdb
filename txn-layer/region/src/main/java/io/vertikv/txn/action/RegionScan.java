package io.vertikv.txn.action;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.TransactionId;
import io.vertikv.txn.Tx;
import io.vertikv.txn.split.KeyUnits;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Looks at a region as a whole, for a transaction that goes through the key space: which units begin in a range, page by page, and what the
 * region has counted. Before it looks it closes the region ({@link io.vertikv.txn.LeaderDuties#close}), so that nothing comes or goes behind the transaction's back.
 *
 * <pre>
 * body:    transaction, 16 bytes | from sized | until sized | closed since u64, 0: it is to be closed | flags u8 | counter varint, 0: none, else its number + 1
 * outcome: closed since u64, 0: it is not, and nothing else is true | clock ms u64 | region's start sized, end sized | count i64
 *     | end of the page sized | count varint, (unit sized | outline sized)*
 * flags: 1 units are wanted, 2 it is patient, 4 the closure is lasting
 * </pre>
 */
public final class RegionScan extends Action {
  public static final int NO_COUNTER = -1;
  /** Of one page: a region's loop goes through them in one go. */
  static final int UNITS_MAX = 1_024;
  private static final long BYTES_MAX = 1 << 20;
  private static final int UNITS = 1;
  private static final int PATIENT = 2;
  private static final int LASTING = 4;
  /** With the usual three seconds, a {@linkplain #lasting lasting} closure outlives 30 seconds of silence. */
  private static final long LASTING_EXTRA_NANOS = TimeUnit.SECONDS.toNanos(27);
  /** Parts of one unit behind its first key; a seek costs about as much. */
  private static final int STEPS_MAX = 8;

  /**
   * What is wanted.
   *
   * @param range       its start lies in the region
   * @param units       those that begin in the range are wanted
   * @param closedSince 0: the region is to be closed; else: only if it has been closed since then
   * @param patient     waits for whoever has closed it; only for a transaction that has closed nothing else, or two would wait for each other
   * @param counter     or {@link #NO_COUNTER}
   */
  public record Query(KeyRange range, boolean units, long closedSince, boolean patient, int counter) {}

  /** @param outline of the value under the unit's first key, see {@link KeyUnits#outline} */
  public record Head(byte[] unit, byte[] outline) {}

  private final KeyUnits units;
  private final TransactionId surveyor;
  private final Query wish;
  private boolean lasting;
  private long closedSince;
  private long clockMillis;
  private KeyRange region = KeyRange.ALL;
  private long count;
  private byte[] pageEnd = new byte[0];
  private List<Head> heads = List.of();

  public RegionScan(KeyUnits units, TransactionId surveyor, Query wish) {
    this.units = units;
    this.surveyor = surveyor;
    this.wish = wish;
  }

  /** Before it is sent, and only with {@code Feature.LASTING_CLOSURES}: the closure needs a tenth of the heartbeats. */
  public RegionScan lasting() {
    lasting = true;
    return this;
  }

  public Query wish() { return wish; }

  /** Names the closure, in this region; 0: somebody else has closed it, or it was open in between. */
  public long closedSince() {
    return closedSince;
  }

  /** Of the region; never goes back. */
  public long clockMillis() { return clockMillis; }

  /** What the region is. */
  public KeyRange region() { return region; }

  /** What the region has counted. */
  public long count() { return count; }

  /** All units that begin before it are there. */
  public KeyRange page() {
    return new KeyRange(wish.range.start(), pageEnd);
  }

  public List<Head> heads() { return heads; }

  @Override
  public boolean restsOnSettings() { return true; }

  @Override
  public boolean writes() { return false; }

  @Override
  public void keys(Consumer<byte[]> each) { each.accept(wish.range.start()); }

  @Override
  public void run(Tx tx) {
    LeaderDuties.of(tx).actFor(surveyor.name());
    region = tx.region().range();
    closedSince = LeaderDuties.of(tx).close(wish.closedSince, wish.patient, lasting ? LASTING_EXTRA_NANOS : 0);
    clockMillis = tx.nowMillis();
    heads = List.of();
    if (closedSince == 0) return;
    count = wish.counter == NO_COUNTER ? 0 : tx.region().counter(wish.counter);
    if (wish.units) look(tx, region.intersect(wish.range));
  }

  private void look(Tx tx, KeyRange range) {
    List<Head> found = new ArrayList<>();
    pageEnd = range.end();
    heads = found;
    Cursor cursor = tx.scan(range, Direction.FORWARD);
    long bytes = 0;
    int steps = 0;
    try {
      while (cursor.next()) {
        byte[] key = cursor.key();
        byte[] unit = units.startOf(key);
        if (!Arrays.equals(unit, key)) {
          if (++steps < STEPS_MAX) continue;
          steps = 0;
          cursor.close();
          cursor = tx.scan(new KeyRange(units.endOf(unit), range.end()), Direction.FORWARD);
          continue;
        }
        if (found.size() == UNITS_MAX || bytes > BYTES_MAX) {
          pageEnd = key;
          return;
        }
        steps = 0;
        found.add(new Head(key, units.outline(cursor.value())));
        bytes += key.length;
      }
    } finally {
      cursor.close();
    }
  }

  @Override
  public void writeTo(ByteWriter out) {
    out.u8(REGION_SCAN).raw(surveyor.toByteArray()).sized(wish.range.start()).sized(wish.range.end())
        .u64(wish.closedSince)
        .u8((wish.units ? UNITS : 0) | (wish.patient ? PATIENT : 0) | (lasting ? LASTING : 0)).varint(wish.counter + 1);
  }

  static RegionScan readFrom(ByteReader in, KeyUnits units) {
    TransactionId surveyor = TransactionId.read(in);
    KeyRange range = new KeyRange(in.sized(), in.sized());
    long closedSince = in.u64();
    int flags = in.u8();
    if (flags > (UNITS | PATIENT | LASTING)) throw new MalformedBytes("unknown flags " + flags);
    RegionScan scan = new RegionScan(units, surveyor,
        new Query(range, (flags & UNITS) != 0, closedSince, (flags & PATIENT) != 0, (int) in.varint() - 1));
    return (flags & LASTING) == 0 ? scan : scan.lasting();
  }

  @Override
  public void writeOutcome(ByteWriter out) {
    out.u64(closedSince).u64(clockMillis).sized(region.start()).sized(region.end()).u64(count).sized(pageEnd);
    ActionCodec.list(heads, out, (head, to) -> to.sized(head.unit).sized(head.outline));
  }

  @Override
  public void readOutcome(ByteReader in) {
    closedSince = in.u64();
    clockMillis = in.u64();
    region = new KeyRange(in.sized(), in.sized());
    count = in.u64();
    pageEnd = in.sized();
    heads = ActionCodec.list(in, from -> new Head(from.sized(), from.sized()));
  }
}
