package io.vertikv.sql.store;

import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.type.RowLock;
import io.vertx.core.buffer.Buffer;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The first try of a single statement that changes rows by their primary keys. It takes no lock on a row, and runs on guessed values: those
 * that the process has just written, or else those of the nearest replica. New keys are guessed to be free. So the commit is its only
 * request to a leader.
 *
 * <p>The regions accept the commit only if all guesses are right, and no session holds or waits for a lock on a key that the statement
 * would have locked. The statement could then have taken its locks, read, written and released them at that moment, which is right at every
 * isolation level. A session that gets such a lock later reads after the commit, because reads wait for uncommitted and prepared rows.
 *
 * <p>Only the commit proves the guesses. So whatever else the client could learn of the try, such as an error, a count of zero rows or a
 * number of a sequence, ends the try with {@link Restart.Cause#NEEDS_LOCKS} first.
 */
final class GuessingTransaction extends StoreTransaction {
  private final PendingCommit pending;
  private final RecentWrites recent;
  private final ReadCache cache = new ReadCache();
  /** The keys that another transaction would lock. */
  private final Set<Buffer> unlocked = new HashSet<>();

  GuessingTransaction(SessionLocks locks, StoredCatalog catalog) {
    super(locks, catalog);
    pending = new PendingCommit(locks);
    recent = locks.shared().recentWrites();
  }

  private static Restart needsLocks() { return new Restart(Restart.Cause.NEEDS_LOCKS); }

  @Override
  public Isolation isolation() { return Isolation.GUESSING; }

  @Override
  public void stopGuessing() { throw needsLocks(); }

  @Override
  public StoreTransaction serving(TableLayout table) {
    if (table.isTemporary()) throw needsLocks();
    return this;
  }

  /** Under the lease, no session holds a strong lock on a table, and the locks on rows lie in the rows' regions. */
  @Override
  public void beginStatement(boolean changesSchema) {
    if (changesSchema || !versions.isLeased(catalog) || !locks.expectationsExist()) throw needsLocks();
  }

  @Override
  public void lockForStatement(TableLayout table, LockClaim.Mode mode) {
    if (!tables.lockForStatement(table, mode, false)) throw needsLocks();
  }

  @Override
  public void open() { throw needsLocks(); }

  /** The commit's deadline confirms the catalog. */
  @Override
  public void confirm() {}

  @Override
  public void forbidRestart(TableLayout table) { throw needsLocks(); }

  @Override
  public void defer(DeferredChecks checks) { throw needsLocks(); }

  @Override
  public RuntimeException changed() { return needsLocks(); }

  @Override
  public boolean restsOn(TableLayout table) { return hasUsed(table); }

  // ---- reads

  @Override
  ReadCache cache() { return cache; }

  @Override
  boolean readsSnapshot() { return false; }

  @Override
  List<Buffer> read(List<Buffer> keys) {
    return guess(keys, unknown -> completed(unknown, recent::get, rest -> waits.await(raw.guessAll(rest))));
  }

  /** @param source is asked for the keys that the transaction has neither guessed nor written */
  private List<Buffer> guess(List<Buffer> keys, UnaryOperator<List<Buffer>> source) {
    if (keys.stream().anyMatch(recent::isContended)) throw needsLocks();
    List<Buffer> values = completed(keys, key -> pending.known(key, false), source);
    for (int i = 0; i < keys.size(); i++) pending.expect(keys.get(i), values.get(i), false);
    return values;
  }

  @Override
  List<Buffer> peek(List<Buffer> keys) { throw needsLocks(); }

  @Override
  boolean hasWritten(Buffer key) { return pending.written(key) != null; }

  @Override
  Supplier<Scan.Page> page(Scan scan) { throw needsLocks(); }

  @Override
  long count(RawRange range) { throw needsLocks(); }

  // ---- locks and writes

  /** The rows that the statement changes come to {@link #lockForWrite}. */
  @Override
  void lockEarly(List<Buffer> keys, RowLock lock) {}

  @Override
  List<Buffer> lockAll(List<Buffer> keys, RowLock lock) { throw needsLocks(); }

  /** The lock on a parent must last until the child is stored, which may be in another region. */
  @Override
  List<Buffer> lockForWrite(List<Buffer> keys, RowLock.Strength strength) {
    if (strength == RowLock.Strength.KEY_SHARE) throw needsLocks();
    unlocked.addAll(keys);
    return getAll(keys);
  }

  /** A write mark only makes other sessions wait for a transaction that is still open. */
  @Override
  void markWritten(List<Buffer> rowKeys, RowLock.Strength strength) {}

  @Override
  List<Buffer> lockNew(List<Buffer> keys) {
    unlocked.addAll(keys);
    return guess(keys, unknown -> Collections.nCopies(unknown.size(), null));
  }

  @Override
  List<Buffer> lockArbiters(List<Buffer> keys, boolean locksPresent) {
    unlocked.addAll(keys);
    return getAll(keys);
  }

  @Override
  void put(Buffer key, Buffer value) {
    pending.put(key, value);
    cache.put(key, value);
  }

  // ---- the end

  @Override
  public void commit() {
    if (!pending.hasWrites()) throw needsLocks();
    boolean isCommitted = pending.applyExpecting(versions, catalog,
        key -> unlocked.contains(key) ? locks.nameOf(key) : 0);
    unlocked.forEach(isCommitted ? recent::guessHeld : recent::guessFailed);
    if (!isCommitted) throw needsLocks();
  }

  @Override
  public void keepAlive() {}

  @Override
  public void rollBack() { pending.close(); }
}
