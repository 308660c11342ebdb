package io.vertikv.txn.region.direct;

import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.ExpiryTime;
import io.vertikv.txn.action.QuietRows;
import io.vertikv.txn.region.DirectRead;
import io.vertikv.txn.region.RegionTraffic;
import io.vertikv.txn.region.cache.SharedRows;
import io.vertikv.txn.region.cache.SharedRows.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import java.util.random.RandomGenerator;

/**
 * Runs one loop's {@link DirectRead}s on the {@link SharedRows} of the store's regions, whichever loops lead them. The first pass copies the rows, and the
 * command runs on them. The second pass finds each lease still valid (R9) and each row unchanged. So all rows were the newest at the moment between the
 * passes, and a read over several regions needs no transaction.
 */
public final class DirectReader {
  /** The reads of a pipeline share a reading of the wall clock, as the operations of a run do. */
  private static final long CLOCK_AGE_NANOS_MAX = 20_000;
  /** Beyond the keys that it names. A direct read has no limit on its memory and keeps its socket's pipeline on the loop. */
  private static final int FURTHER_ROWS_MAX = 32;
  private static final int BYTES_PER_ROW = 1024;
  private static final Row[] NO_ROWS = {};

  /** The result of {@link #readRows}. */
  public record Copy(QuietRows rows, long valueBytes) {}

  private final Loop loop;
  private final Function<byte[], SharedRows> tables;
  private final RandomGenerator random;
  private final DirectTx tx = new DirectTx(this);
  /** The keys that the read names, then those that it has come upon. */
  private Row[] rows = NO_ROWS;
  private int count;
  private int named;
  /** Rows that were loaded ahead: from {@link #upcomingAt} to {@link #upcomingCount}, those of the pipeline's next reads. */
  private Row[] upcoming = NO_ROWS;
  private int upcomingAt;
  private int upcomingCount;
  /** The named key that the command will probably ask for next. */
  private int expected;
  private long rowsLeft;
  private ExpiryTime time;
  private long timeNanos;
  private long nowMillis;
  private int untilSampled;
  /** See {@link SharedRows#prefetch}. */
  long loaded;

  /** @param tables of the region that has a key; null: this store has no replica of it that may lead */
  public DirectReader(Loop loop, Function<byte[], SharedRows> tables, RandomGenerator random) {
    this.loop = loop;
    this.tables = tables;
    this.random = random;
  }

  /** False: whatever the read has found is void, and it is to be submitted. */
  public boolean read(DirectRead read) {
    try {
      return locate(read) && copyRows(read.beganNanos()) && run(read);
    } finally {
      forgetRows();
    }
  }

  /**
   * Copies rows of one region for a transaction over several stores. Null: they have to be read through the region's queue.
   *
   * @param settings the number of the settings by which the keys were made
   * @param beganNanos a reading of the loop's clock in the present task
   * @param bytesMax of all values
   */
  public Copy readRows(SharedRows table, List<byte[]> keys, long settings, long beganNanos, long bytesMax) {
    try {
      for (byte[] key : keys) add(table, key);
      named = count;
      advanceClocks(beganNanos);
      List<QuietRows.Row> found = new ArrayList<>(count);
      long bytes = 0;
      for (int i = 0; i < count; i++) {
        if (!copy(rows[i])) return null;
        if (rows[i].value != null) bytes += rows[i].value.length;
        if (bytes > bytesMax) return null;
        found.add(new QuietRows.Row(rows[i].value, rows[i].commitTs));
      }
      if (rows[0].region.settings().number() != settings || !confirm(loop.nanoTime())) return null;
      for (int i = 0; i < count; i++) if (rows[i].value != null) rows[i].region.usage().used(rows[i].key);
      return new Copy(new QuietRows(nowMillis, Math.max(0, beganNanos - table.changedNanos()), found), bytes);
    } finally {
      forgetRows();
    }
  }

  /**
   * Copies a row for a transaction that writes. Null: the row has to be read through its region's queue.
   *
   * @param settings the number of the settings by which the key was made
   * @param valueBytesMax a longer value is not copied
   */
  public CopiedRow copyRow(byte[] key, long settings, int valueBytesMax) {
    SharedRows table = tables.apply(key);
    if (table == null) return null;
    Row row = new Row().locate(table, key);
    if (!table.readForPrewrite(row, valueBytesMax) || row.region.settings().number() != settings) return null;
    long nowNanos = loop.nanoTime();
    if (!row.region.lease().test(nowNanos)) return null;
    if (row.value != null) row.region.usage().used(key);
    return new CopiedRow(row.value, row.commitTs, table.latestMillis(timeAt(nowNanos)), row.uniqueId);
  }

  /** Makes the next reads look up their regions again. */
  public void forgetUpcoming() {
    while (upcomingCount > upcomingAt) upcoming[--upcomingCount].forget();
    upcomingCount = 0;
    upcomingAt = 0;
  }

  private boolean locate(DirectRead read) {
    if (upcomingAt < upcomingCount && read.keyCount() == 1 && upcoming[upcomingAt].key == read.key(0)) {
      Row spare = rows[0];
      rows[0] = upcoming[upcomingAt];
      upcoming[upcomingAt++] = spare;
      count = 1;
      named = 1;
      return true;
    }
    for (int i = 0; i < read.keyCount(); i++) if (!add(read.key(i))) return false;
    named = count;
    if (rows[0].table.gainsByPrefetch()) prefetch(read.upcomingKeys());
    return true;
  }

  /** Loads the named rows and those of the next reads, and keeps the latter, so that each read's region is looked up once. */
  private void prefetch(List<byte[]> keys) {
    if (count > 1) loaded += SharedRows.prefetch(rows, count);
    if (keys.isEmpty()) return;
    forgetUpcoming();
    upcoming = atLeast(keys.size(), upcoming);
    for (int i = 0; i < keys.size(); i++) {
      SharedRows table = tables.apply(keys.get(i));
      if (table != null) upcoming[upcomingCount++].locate(table, keys.get(i));
    }
    loaded += SharedRows.prefetch(upcoming, upcomingCount);
  }

  private boolean add(byte[] key) {
    SharedRows table = tables.apply(key);
    if (table != null) add(table, key);
    return table != null;
  }

  private void add(SharedRows table, byte[] key) {
    if (count == rows.length) rows = atLeast(2 * count + 1, rows);
    rows[count++].locate(table, key);
  }

  private static Row[] atLeast(int length, Row[] present) {
    if (present.length >= length) return present;
    Row[] grown = Arrays.copyOf(present, length);
    for (int i = present.length; i < length; i++) grown[i] = new Row();
    return grown;
  }

  private void forgetRows() {
    while (count > 0) rows[--count].forget();
  }

  private boolean copyRows(long beganNanos) {
    advanceClocks(beganNanos);
    for (int i = 0; i < count; i++) if (!copy(rows[i])) return false;
    return rows[0].region.lease().test(beganNanos);
  }

  private void advanceClocks(long beganNanos) {
    ExpiryTime now = timeAt(beganNanos);
    nowMillis = 0;
    for (int i = 0; i < count; i++) nowMillis = Math.max(nowMillis, rows[i].table.advanceClock(now));
  }

  private ExpiryTime timeAt(long nowNanos) {
    if (time == null || nowNanos - timeNanos >= CLOCK_AGE_NANOS_MAX) {
      time = ExpiryTime.of(loop);
      timeNanos = nowNanos;
    }
    return time;
  }

  /** The clock comes first: a turn that changes the row after this copy then has no earlier time. */
  private boolean copy(Row row) {
    row.table.raiseClock(nowMillis);
    return row.table.read(row) && row.region.settings().number() == rows[0].region.settings().number();
  }

  private boolean run(DirectRead read) {
    expected = 0;
    rowsLeft = named + FURTHER_ROWS_MAX;
    tx.begin(rows[0].region, nowMillis);
    long endedNanos;
    try {
      endedNanos = read.beganNanos() + read.run(tx);
    } catch (RuntimeException _) {
      // Whatever it lacks, or has met, it meets again when it is submitted, and there it is handled.
      return false;
    }
    return confirm(endedNanos);
  }

  /** The second pass. A read that passes it is counted. */
  private boolean confirm(long endedNanos) {
    // The lease comes first: after the row's check it might be that of a later term.
    for (int i = 0; i < count; i++)
      if (!rows[i].region.lease().test(endedNanos) || !rows[i].table.isUnchanged(rows[i])) return false;
    for (int i = 0; i < named; i++) countRead(rows[i]);
    return true;
  }

  private void countRead(Row row) {
    row.region.traffic().readDirectly();
    if (--untilSampled > 0) return;
    untilSampled = RegionTraffic.nextGap(random);
    List<byte[]> keys = new ArrayList<>();
    for (int i = 0; i < named; i++) if (rows[i].table == row.table) keys.add(rows[i].key);
    row.region.traffic().sample(keys);
  }

  /** @throws NotInMemory the read cannot go on here */
  byte[] get(byte[] key) {
    spend(1);
    Row row;
    if (expected < named && Arrays.equals(rows[expected].key, key)) row = rows[expected++];
    else if (add(key) && copy(rows[count - 1])) row = rows[count - 1];
    else throw NotInMemory.INSTANCE;
    tx.tally().recordUsageIn(row.region.usage());
    if (row.value != null) spend(row.value.length / BYTES_PER_ROW);
    return row.value;
  }

  /** @throws NotInMemory the read has done too much */
  void spend(long spentRows) {
    if (spentRows > rowsLeft) throw NotInMemory.INSTANCE;
    rowsLeft -= spentRows;
  }
}
