package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.store.TableLocks.Purpose;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.RowLock.Strength;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Locks rows that a statement has read, in the order in which it has read them. If another transaction has changed a row, READ COMMITTED
 * goes on with the row's newest version, also under another primary key, and the other levels fail or begin the statement again.
 *
 * <p>The result for a row is the given array if the row is unchanged, another array for a newer version, and null if the row is gone.
 */
final class RowLocker {
  private final BufferedTransaction transaction;
  private final KeyLocks keyLocks;
  private final TableLayout layout;

  RowLocker(BufferedTransaction transaction, TableLayout layout) {
    this.transaction = transaction;
    this.layout = layout;
    keyLocks = transaction.keyLocks;
  }

  /** Also returns null if the row is skipped. @param writes the row gets its write mark if it is unchanged */
  Object[] lock(Object[] seen, RowLock lock, boolean writes) {
    Strength strength = lock.strength();
    Purpose purpose = writes ? Purpose.WRITE : Purpose.SELECT;
    for (Object[] row = seen; row != null;) {
      List<Buffer> key = List.of(layout.keyOf(row));
      List<Buffer> names = writes ? keyLocks.withMarks(key) : key;
      if (lock.waiting() == RowLock.Waiting.WAIT && transaction.hasJustMetLock())
        keyLocks.waitFor(names, strength, purpose);
      else if (!keyLocks.tryTake(names, strength, purpose)) {
        // The lock may belong to a later row with the same key.
        row = successor(row, transaction.peek(key).getFirst(), strength);
        if (!hasKey(row, key.getFirst())) continue;
        if (lock.waiting() == RowLock.Waiting.WAIT) keyLocks.waitFor(names, strength, purpose);
        else if (!transaction.tables.select(key, lock)) return null;
      }
      List<Buffer> stored = transaction.current(key, false);
      row = successor(row, stored.getFirst(), strength);
      if (!hasKey(row, key.getFirst())) continue;
      transaction.keep(key, stored, strength);
      if (strength == Strength.UPDATE && (!writes || row != seen)) transaction.hasLockedForUpdate = true;
      if (writes && row == seen) keyLocks.markWritten(key, strength);
      return row;
    }
    return null;
  }

  private boolean hasKey(Object[] row, Buffer key) { return row != null && layout.keyOf(row).equals(key); }

  /**
   * Locks as many of the first rows as need no wait, or else waits for the first row. KEY_SHARE is for parents, and the other strengths are
   * for rows that will be written.
   */
  List<Object[]> lockSome(List<Object[]> rows, List<Strength> strengths) {
    boolean writes = strengths.getFirst() != Strength.KEY_SHARE;
    List<Buffer> keys = rows.size() == 1 ? List.of() : rows.stream().map(layout::keyOf).toList();
    while (keys.size() > 1 && !tryAll(keys, strengths, writes)) keys = keys.subList(0, keys.size() / 2);
    if (keys.size() <= 1)
      return Collections
          .singletonList(lock(rows.getFirst(), new RowLock(strengths.getFirst(), RowLock.Waiting.WAIT), writes));
    List<Buffer> stored = transaction.current(keys, false);
    List<Object[]> locked = new ArrayList<>();
    Map<Strength, List<Buffer>> unchanged = new EnumMap<>(Strength.class);
    for (int i = 0; i < keys.size(); i++) {
      Object[] row = successor(rows.get(i), stored.get(i), strengths.get(i));
      locked.add(row);
      if (row == rows.get(i)) unchanged.computeIfAbsent(strengths.get(i), _ -> new ArrayList<>()).add(keys.get(i));
      if (row == rows.get(i) || hasKey(row, keys.get(i)))
        transaction.keep(keys.subList(i, i + 1), stored.subList(i, i + 1), strengths.get(i));
    }
    if (writes) unchanged.forEach((strength, written) -> keyLocks.markWritten(written, strength));
    for (int i = 0; i < keys.size(); i++) {
      Object[] row = locked.get(i);
      if (row != null && row != rows.get(i) && !hasKey(row, keys.get(i)))
        locked.set(i, lock(row, new RowLock(strengths.get(i), RowLock.Waiting.WAIT), false));
    }
    return Collections.unmodifiableList(locked);
  }

  private boolean tryAll(List<Buffer> keys, List<Strength> strengths, boolean writes) {
    Map<Strength, List<Buffer>> groups = new EnumMap<>(Strength.class);
    for (int i = 0; i < keys.size(); i++)
      groups.computeIfAbsent(strengths.get(i), _ -> new ArrayList<>()).add(keys.get(i));
    return groups.entrySet().stream().allMatch(group -> keyLocks
        .tryTake(writes ? keyLocks.withMarks(group.getValue()) : group.getValue(), group.getKey(), Purpose.WRITE));
  }

  /** What has become of a row. @param stored the newest value of the row's key */
  private Object[] successor(Object[] row, Buffer stored, Strength strength) {
    if (layout.isSame(stored, DetailedField.pack(row))) return row;
    Object[] newest = stored == null ? null : layout.decode(stored);
    boolean isSameRow = newest != null && RowStamp.identityOf(layout, newest) == RowStamp.identityOf(layout, row);
    // A cursor skips a row that a later statement of its own transaction has changed.
    if (transaction.hasWritten(layout.keyOf(row)))
      return strength == Strength.KEY_SHARE && hasKeptItsKeysInAnUpdate(row) ? row : null;
    if (isSameRow && strength == Strength.KEY_SHARE && RowStamp.haveSameKeys(layout, row, newest)) return row;
    if (transaction.isolation() != StoreTransaction.Isolation.READ_COMMITTED) throw transaction.changed();
    if (isSameRow) return newest;
    if (layout.rows().parts().isEmpty()) return null;
    // Without the records of moves, only a new snapshot can tell whether the row has another key.
    if (!transaction.hasStamps()) throw transaction.changed();
    return moved(layout.keyOf(row), RowStamp.identityOf(layout, row));
  }

  /** Whether another transaction has updated the row before this one has changed it. PostgreSQL's FOR KEY SHARE looks no further then. */
  private boolean hasKeptItsKeysInAnUpdate(Object[] row) {
    if (!(transaction.pending.expected(layout.keyOf(row)) instanceof KeyValue replaced) || replaced.value() == null)
      return false;
    Object[] updated = layout.decode(replaced.value());
    return RowStamp.precedes(layout, row, updated) && RowStamp.haveSameKeys(layout, row, updated);
  }

  private Object[] moved(Buffer oldKey, long oldIdentity) {
    Buffer key = oldKey;
    for (long identity = oldIdentity;;) {
      Buffer record = transaction.peek(List.of(transaction.movedKey(key, identity))).getFirst();
      if (record == null) return null;
      // All rows without a stamp have this identity, so the record may be that of an earlier row with the same key.
      if (identity == 0) throw transaction.changed();
      Tuple target = Tuple.unpack(record);
      key = target.getBytes(0);
      identity = target.getLong(1);
      if (transaction.hasWritten(key)) return null;
      Buffer stored = transaction.peek(List.of(key)).getFirst();
      if (stored != null && RowStamp.identityOf(layout, layout.decode(stored)) == identity)
        return layout.decode(stored);
    }
  }

  /** Tells for each key of a unique index whether a row has it, and locks those rows FOR KEY SHARE. */
  List<Boolean> keepParents(IndexLayout index, List<Buffer> keys) {
    boolean hasRows = index.kind() == IndexLayout.Kind.ROWS;
    if (hasRows && transaction.isolation() == StoreTransaction.Isolation.READ_COMMITTED
        && keyLocks.tryTake(keys, Strength.KEY_SHARE, Purpose.WRITE))
      return transaction.lockForWrite(keys, Strength.KEY_SHARE).stream().map(Objects::nonNull).toList();
    List<Buffer> found = transaction.parents(keys);
    List<Buffer> present = found.stream().filter(Objects::nonNull).toList();
    List<Object[]> rows = (hasRows ? present : transaction.parents(present)).stream().filter(Objects::nonNull)
        .map(layout::decode).toList();
    Map<Buffer, Buffer> kept = new HashMap<>();
    for (int done = 0; done < rows.size();) {
      for (Object[] row : lockSome(rows.subList(done, rows.size()),
          Collections.nCopies(rows.size(), Strength.KEY_SHARE))) {
        done++;
        if (row != null) kept.put(index.prefix(index.valuesOf(row)), layout.keyOf(row));
      }
    }
    for (Buffer key : keys) if (!hasRows && kept.containsKey(key)) transaction.expectPresent(key, kept.get(key));
    return keys.stream().map(kept::containsKey).toList();
  }
}
