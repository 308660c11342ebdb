package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.RowLock;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Reads the rows of one table, for one statement. */
public final class TableReader {
  /** After so many look-ups, the statement probably joins with this table. */
  private static final int LOOKUPS_BEFORE_LOAD = 16;
  private static final int LOAD_MAX = 1_200;
  private static final int DECODED_MAX = 256;
  /** A wrong guess adds conflicts, so a few look-ups get none. */
  private static final int LOOKUPS_BEFORE_GUESS = 4;

  /** So many keys that are certainly needed share a request, even before the size of the rows is known. */
  private static final int FIRST_KEYS = 16;
  private static final int SCANS_AHEAD_MAX = 16;
  /** How often ON CONFLICT looks for the rows with its keys, which may lose the keys during a wait. */
  private static final int CLAIMS_MAX = 5;
  private static final RowLock UPDATING = new RowLock(RowLock.Strength.NO_KEY_UPDATE, RowLock.Waiting.WAIT);

  private final StoreTransaction transaction;
  private final TableLayout layout;
  private final Map<Long, Integer> lookups = new HashMap<>();
  private final UpcomingRows upcoming;

  public TableReader(StoreTransaction transaction, TableLayout layout, UpcomingRows upcoming) {
    this.upcoming = upcoming;
    this.transaction = transaction.serving(layout);
    this.layout = layout;
    this.transaction.use(layout);
  }

  /**
   * The rows of each key in turn, and then null.
   *
   * @param keys values of the index's first columns
   * @param intended what the statement will probably do with the rows; may be null
   */
  public Supplier<Object[]> withKeys(IndexLayout index, List<List<Object>> keys, boolean backwards, RowLock intended) {
    if (transaction.isLate(index))
      return LateIndex.rows(layout, index, all(0), keys.stream().map(key -> index.range(key, key)).toList(), backwards);
    if (keys.size() > FIRST_KEYS) transaction.readsAfterWaits = true;
    for (List<Object> key : keys) if (!index.identifies(key)) return rows(index, pages(index, keys, backwards));
    return flat(index, inBatches(keys, some -> find(index, some, intended)));
  }

  private List<Object[]> find(IndexLayout index, List<List<Object>> values, RowLock intended) {
    countLookup(index);
    List<Buffer> keys = prefixes(index, values);
    if (intended == null && keys.size() == 1 && index.parts().size() == 1
        && lookups.get(index.id()) > LOOKUPS_BEFORE_GUESS
        && transaction.cache().get(keys.getFirst()) == null)
      readAhead(index, keys.getFirst(), values.getFirst().getFirst());
    if (!hasRows(index)) {
      transaction.open();
      keys = present(transaction.getAll(keys));
      if (keys.isEmpty()) return List.of();
      countLookup(layout.rows());
    }
    if (intended != null && intended.waiting() == RowLock.Waiting.WAIT) transaction.lockEarly(keys, intended);
    List<Buffer> rows = transaction.getAll(keys);
    return decode(hasRows(index) ? present(rows) : rows);
  }

  /** Reads the key into the cache, together with those that will probably follow. */
  private void readAhead(IndexLayout index, Buffer key, Object value) {
    List<Buffer> keys = new ArrayList<>(List.of(key));
    upcoming.valuesAfter(value, transaction.batchKeys() - 1).forEach(next -> keys.add(index.prefix(List.of(next))));
    List<Buffer> found = transaction.getAll(keys);
    if (!hasRows(index)) transaction.getAll(present(found));
  }

  private RowLocker locker() { return new RowLocker((BufferedTransaction) transaction, layout); }

  /** Returns the same array if the row is unchanged, another one for its newest version, and null if it is gone or is to be skipped. */
  public Object[] lock(Object[] row, RowLock lock) {
    if (transaction.locksRowByRow()) return locker().lock(row, lock, false);
    List<Buffer> locked = transaction.lockAll(List.of(layout.keyOf(row)), lock);
    if (locked == null) return null;
    if (layout.isSame(locked.getFirst(), DetailedField.pack(row))) return row;
    // A cursor skips a row that a later statement of its own transaction has changed.
    if (transaction.hasWritten(layout.keyOf(row))) return null;
    throw transaction.changed();
  }

  /** As {@link #lock}, for one or more of the first rows, which will be written. Only if the transaction locks row by row. */
  public List<Object[]> lockSome(List<Object[]> rows, List<RowLock.Strength> strengths) {
    return locker().lockSome(rows, strengths);
  }

  /** Gives for each key of a unique index whether a row has it now. Others cannot take it from that row until this transaction ends. */
  public Supplier<Boolean> keep(IndexLayout index, List<List<Object>> keys) {
    return flat(inBatches(keys, some -> transaction.locksRowByRow()
        ? locker().keepParents(index, prefixes(index, some))
        : transaction.lockForWrite(prefixes(index, some), RowLock.Strength.KEY_SHARE).stream().map(Objects::nonNull)
            .toList()));
  }

  /** As {@link #keep}, for a change of the schema, which needs no locks. */
  public Supplier<Boolean> has(IndexLayout index, List<List<Object>> keys) {
    return flat(
        inBatches(keys, some -> transaction.getAll(prefixes(index, some)).stream().map(Objects::nonNull).toList()));
  }

  /** Reserves the free ones among keys of a unique index. Gives the newest rows that have the others, and then null. */
  public Supplier<Object[]> claim(IndexLayout index, List<List<Object>> values, boolean updates) {
    return flat(inBatches(values, some -> {
      List<Buffer> keys = prefixes(index, some);
      if (updates && hasRows(index)) transaction.lockEarly(keys, UPDATING);
      for (int tries = 1;; tries++) {
        List<Buffer> found = transaction.lockArbiters(keys, updates && hasRows(index));
        List<Integer> taken = IntStream.range(0, keys.size()).filter(i -> found.get(i) != null).boxed().toList();
        if (taken.isEmpty()) return List.of();
        List<Buffer> rowKeys = taken.stream().map((hasRows(index) ? keys : found)::get).toList();
        if (!updates && !hasRows(index)) transaction.requireInSnapshot(rowKeys);
        if (!updates) return taken.stream().map(i -> withOnly(index, some.get(i))).toList();
        transaction.lockEarly(rowKeys, UPDATING);
        List<Object[]> rows = decode(present(transaction.lockForWrite(rowKeys, UPDATING.strength())));
        if (prefixes(index, rows.stream().map(index::valuesOf).toList()).equals(taken.stream().map(keys::get).toList()))
          return rows;
        if (tries == CLAIMS_MAX || transaction.isolation() != StoreTransaction.Isolation.READ_COMMITTED)
          throw transaction.changed();
      }
    }));
  }

  /** A row that is not updated need not be read. */
  private Object[] withOnly(IndexLayout index, List<Object> values) {
    Object[] row = new Object[layout.missing().size()];
    for (int i = 0; i < values.size(); i++) row[index.parts().get(i).field()] = values.get(i);
    return row;
  }

  /** Locks and gives the wanted rows among those of the keys, as they are now and not at the statement's start; and then null. */
  public Supplier<Object[]> newest(IndexLayout index, List<List<Object>> keys, Predicate<Object[]> wanted,
      RowLock.Strength strength) {
    Supplier<List<KeyValue>> pages = pages(index, keys, false);
    Supplier<KeyValue> entries = flat(() -> transaction.checked(pages) instanceof List<KeyValue> page
        ? page.stream().filter(entry -> !hasRows(index) || wanted.test(layout.decode(entry.value()))).toList()
        : null);
    return flat(() -> {
      List<KeyValue> some = take(entries, transaction.batchKeys());
      if (some.isEmpty()) return null;
      List<Buffer> rowKeys = some.stream().map(entry -> hasRows(index) ? entry.key() : entry.value()).toList();
      Supplier<List<Buffer>> locking = () -> transaction.lockForWrite(rowKeys, strength);
      // The weakest lock would give older values otherwise.
      List<Buffer> rows = strength == RowLock.Strength.KEY_SHARE ? transaction.checked(locking) : locking.get();
      requireLeftEntriesGone(index, some, rows);
      return decode(present(rows)).stream().filter(wanted).toList();
    });
  }

  /**
   * A row may have left its entry before it was locked. The commit's check of the range allows that entry's key, so the key must be absent
   * until then. A unique entry keeps its key when its row gets another primary key.
   *
   * @param rows the locked rows of the entries, with null where a row is gone
   */
  private void requireLeftEntriesGone(IndexLayout index, List<KeyValue> entries, List<Buffer> rows) {
    List<Buffer> left = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      KeyValue entry = entries.get(i);
      if (rows.get(i) == null || !index.key(layout.decode(rows.get(i)), entry.value()).equals(entry.key()))
        left.add(entry.key());
    }
    if (!left.isEmpty() && !present(transaction.checked(() -> transaction.getAll(left))).isEmpty())
      throw transaction.changed();
  }

  /**
   * Before {@link #newest} scans all rows for values of this index's columns. The commit checks only the keys of those rows, so it needs the
   * index to notice an update of the columns. A serializable commit checks the rows' values itself.
   */
  public void forbidNewEntries(IndexLayout index) {
    StoreTransaction.Isolation level = transaction.isolation();
    if (hasRows(index) || layout.isTemporary()
        || (level != StoreTransaction.Isolation.READ_COMMITTED && level != StoreTransaction.Isolation.REPEATABLE_READ))
      return;
    Supplier<List<KeyValue>> pages = pages(index, List.of(List.of()), false);
    while (transaction.checked(pages) != null) transaction.waits().check();
  }

  /** A snapshot reads a small index into the cache. In another transaction that would add conflicts. */
  private void countLookup(IndexLayout index) {
    if (lookups.merge(index.id(), 1, Integer::sum) != LOOKUPS_BEFORE_LOAD) return;
    if (!transaction.readsSnapshot()) return;
    RangeScan scan = new RangeScan(transaction, SqlKeys.entries(index.id()), false, LOAD_MAX);
    scan.nextPage();
  }

  private List<Object[]> decode(List<Buffer> stored) {
    List<Object[]> rows = new ArrayList<>(stored.size());
    for (Buffer row : stored) {
      // Only a snapshot reads an entry and its row at one moment.
      if (row == null)
        throw transaction.readsSnapshot()
            ? SqlState.DATA_CORRUPTED.error("an index has an entry for a row that does not exist")
            : transaction.changed();
      rows.add(layout.decode(row));
    }
    return rows;
  }

  /**
   * Gives row after row, and then null.
   *
   * @param wanted how many rows will probably be used; 0: not known
   */
  public Supplier<Object[]> scan(IndexLayout index, RawRange range, boolean backwards, int wanted) {
    if (transaction.isLate(index)) return LateIndex.rows(layout, index, all(0), List.of(range), backwards);
    countLookup(index);
    return rows(index, new RangeScan(transaction, range, backwards, wanted)::nextPage);
  }

  /** The entries of each key in turn. The first pages of several keys are asked for together. */
  private Supplier<List<KeyValue>> pages(IndexLayout index, List<List<Object>> keys, boolean backwards) {
    Iterator<List<Object>> rest = keys.iterator();
    Deque<RangeScan> scans = new ArrayDeque<>();
    return () -> {
      List<KeyValue> entries = new ArrayList<>();
      for (int i = scans.isEmpty() ? 0 : SCANS_AHEAD_MAX; i < SCANS_AHEAD_MAX && rest.hasNext(); i++) {
        List<Object> key = rest.next();
        countLookup(index);
        scans.add(new RangeScan(transaction, index.range(key, key), backwards, 0));
        if (!hasRows(index)) scans.getLast().begin();
      }
      if (scans.isEmpty()) return null;
      while (!scans.isEmpty() && entries.size() < (hasRows(index) ? 1 : DECODED_MAX)) {
        List<KeyValue> page = scans.getFirst().nextPage();
        if (page == null) scans.removeFirst();
        else entries.addAll(page);
      }
      return entries;
    };
  }

  private Supplier<Object[]> rows(IndexLayout index, Supplier<List<KeyValue>> pages) {
    Deque<KeyValue> page = new ArrayDeque<>();
    return flat(index, () -> {
      if (page.isEmpty()) {
        List<KeyValue> entries = pages.get();
        if (entries == null) return null;
        page.addAll(entries);
      }
      if (!hasRows(index)) countLookup(layout.rows());
      List<Buffer> some = take(() -> page.isEmpty() ? null : page.remove().value(),
          hasRows(index) ? DECODED_MAX : transaction.batchKeys());
      return decode(hasRows(index) ? some : transaction.getAll(some));
    });
  }

  public Supplier<Object[]> all(int wanted) {
    return scan(layout.rows(), SqlKeys.entries(layout.rows().id()), false, wanted);
  }

  public long count() { return transaction.count(SqlKeys.entries(layout.rows().id())); }

  private static boolean hasRows(IndexLayout index) { return index.kind() == IndexLayout.Kind.ROWS; }

  private static List<Buffer> prefixes(IndexLayout index, List<List<Object>> values) {
    List<Buffer> keys = new ArrayList<>(values.size());
    for (List<Object> each : values) keys.add(index.prefix(each));
    return keys;
  }

  private static List<Buffer> present(List<Buffer> values) {
    List<Buffer> present = new ArrayList<>(values);
    present.removeIf(Objects::isNull);
    return present;
  }

  private static <T> List<T> take(Supplier<T> source, int count) {
    List<T> some = new ArrayList<>();
    for (T next; some.size() < count && (next = source.get()) != null;) some.add(next);
    return some;
  }

  private <T> Supplier<List<T>> inBatches(List<List<Object>> keys, Function<List<List<Object>>, List<T>> read) {
    int[] done = {0};
    return () -> {
      int from = done[0];
      done[0] = Math.min(keys.size(), from + Math.max(from == 0 ? FIRST_KEYS : 1, transaction.batchKeys()));
      return from == keys.size() ? null : read.apply(keys.subList(from, done[0]));
    };
  }

  private Supplier<Object[]> flat(IndexLayout index, Supplier<List<Object[]>> batches) {
    return flat(batches, rows -> upcoming.note(index.id(), rows));
  }

  private static <T> Supplier<T> flat(Supplier<List<T>> batches) { return flat(batches, _ -> {}); }

  /** @param rest is told each item together with those that follow it in its batch */
  private static <T> Supplier<T> flat(Supplier<List<T>> batches, Consumer<List<T>> rest) {
    return new Supplier<>() {
      private List<T> batch = List.of();
      private int at;

      @Override
      public T get() {
        for (; batch != null && at == batch.size(); at = 0) batch = batches.get();
        if (batch == null) return null;
        rest.accept(batch.subList(at, batch.size()));
        return batch.get(at++);
      }
    };
  }
}
