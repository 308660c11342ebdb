package io.vertikv.sql.store;

import io.vertikv.sql.storage.StorageReader;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.RowLock.Strength;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * A block on a server that has only SERIALIZABLE. It locks a row before it reads the row by a unique key, locks other rows at its commit,
 * and takes no locks for inserts. A locked row stays as it is, so the snapshot is put off for as long as only such rows are read.
 */
final class OptimisticTransaction extends SerializableTransaction {
  private static final int ABSENT_KEYS_MAX = 100;
  private static final long REPEATED_BYTES_MAX = 1 << 20;

  /** The keys that were found absent without a snapshot. No lock keeps them so, and each further read includes them. */
  private final List<Buffer> absent = new ArrayList<>();
  private boolean hasReleasedLocks;
  /** A program that takes a lock expects to read what the last holder has written. */
  private boolean wantsNewerSnapshot;
  /** A move to a newer snapshot has failed or costs too much, so none is tried after further locks. */
  private boolean isStuck;

  OptimisticTransaction(SessionLocks locks, StoredCatalog catalog) { super(locks, catalog); }

  @Override
  public void beginQuery() {
    if (wantsNewerSnapshot && view.snapshot != null && !isStuck)
      isStuck = reads.bytesToRepeat() > REPEATED_BYTES_MAX || (!renewSnapshot() && view.openQueries == 0);
    wantsNewerSnapshot = false;
  }

  @Override
  public void afterExplicitLock() { wantsNewerSnapshot = true; }

  /** Only migration tools need each statement to see the newest schema. They hold an advisory lock while another session changes it. */
  @Override
  void endView() {
    boolean wasConfirmed = view.confirmed;
    super.endView();
    view.confirmed = wasConfirmed && !locks.usesAdvisory();
  }

  @Override
  public boolean isBehindCatalog() { return false; }

  @Override
  boolean isEmptyInSnapshot(Buffer key) {
    if (super.isEmptyInSnapshot(key)) throw changed();
    return false;
  }

  @Override
  boolean mayBeginAt(StorageReader snapshot) { return reads.holds(snapshot, reads.size(), _ -> null); }

  @Override
  List<Buffer> newest(List<Buffer> keys) {
    if (view.snapshot == null && hasReleasedLocks) snapshot();
    if (view.snapshot != null) return super.newest(keys);
    List<Buffer> all = new ArrayList<>(keys);
    all.addAll(absent);
    // No snapshot ties these reads to the catalog.
    List<Buffer> values = withoutVersion(await(versions.after(all, raw, catalog)));
    if (values.stream().skip(keys.size()).anyMatch(Objects::nonNull)) throw conflict();
    return values.subList(0, keys.size());
  }

  @Override
  public boolean locksRowByRow() { return false; }

  @Override
  void lockEarly(List<Buffer> keys, RowLock lock) {
    tables.takeKeys(keys, lock.strength(), purpose(keys), true);
    tables.keepKeys(keys, lock.strength());
    List<Buffer> stored = keys.stream().filter(key -> !hasWritten(key) && view.cache.get(key) == null).toList();
    if (stored.isEmpty() || isPrivate(stored.getFirst()) || checksReads()) return;
    // FOR KEY SHARE lets other columns change.
    if (lock.strength() == Strength.KEY_SHARE || absent.size() >= ABSENT_KEYS_MAX) snapshot();
    List<Buffer> values = newest(stored);
    if (view.snapshot != null && !values.equals(snapshotValues(stored))) throw changed();
    reads.addKeys(stored, values);
    for (int i = 0; i < stored.size(); i++) {
      view.cache.put(stored.get(i), values.get(i));
      if (view.snapshot == null && values.get(i) == null) absent.add(stored.get(i));
    }
  }

  @Override
  List<Buffer> lockForWrite(List<Buffer> keys, Strength strength) {
    if (checks) {
      List<Buffer> values = peek(keys);
      requireChildrenInSnapshot(keys, values);
      return keep(keys, values, strength);
    }
    List<Buffer> seen = strength == Strength.KEY_SHARE ? parents(keys) : getAll(keys);
    // The program may know of a parent that is newer than the snapshot.
    List<Buffer> missing = IntStream.range(0, keys.size()).filter(i -> seen.get(i) == null).mapToObj(keys::get)
        .toList();
    if (peek(missing).stream().anyMatch(Objects::nonNull)) throw changed();
    return keep(keys, seen, strength);
  }

  /** The commit checks all new keys. The first ones also count as reads, so that later reads are of a moment at which they were free. */
  @Override
  List<Buffer> lockAbsent(List<Buffer> keys, boolean inserts) {
    List<Buffer> values = current(keys, false);
    for (int i = 0; i < keys.size() && reads.size() < ABSENT_KEYS_MAX; i++) {
      Buffer key = keys.get(i);
      if (!inserts || values.get(i) != null || hasWritten(key) || isPrivate(key) || isChecked(key)) continue;
      reads.addKeys(List.of(key), values.subList(i, i + 1));
      if (view.snapshot == null) absent.add(key);
    }
    return values;
  }

  @Override
  public void undo(Point point) {
    hasReleasedLocks |= point.locks() < locks.mark();
    super.undo(point);
  }

  /** The commit waits for the transactions that have locked its rows. */
  @Override
  public void commit() {
    List<Buffer> replaced = pending.replaced();
    tables.takeKeys(replaced, Strength.NO_KEY_UPDATE, TableLocks.Purpose.WRITE, true);
    tables.keepKeys(replaced, Strength.NO_KEY_UPDATE);
    super.commit();
  }
}
