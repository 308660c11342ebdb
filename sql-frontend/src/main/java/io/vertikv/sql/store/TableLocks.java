package io.vertikv.sql.store;

import io.vertikv.client.lock.LockClaim;
import io.vertikv.client.lock.LockClaim.Mode;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.type.RowLock;
import io.vertikv.sql.type.RowLock.Strength;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The named locks of one transaction on tables and their keys. A lock on a key comes with a weak one on its table, as in PostgreSQL. */
public final class TableLocks {
  /** Beyond so many locks, a transaction locks whole tables instead of their rows. */
  private static final int KEYS_MAX = 20_000;
  private static final int RECENT_NAMES_MAX = 8;

  enum Purpose { SELECT, WRITE, INSERT }

  private final SessionLocks locks;
  /** The id of a table's rows, by the id of each of its indexes. */
  private final Map<Long, Long> tables = new HashMap<>();
  private final Map<Buffer, Long> recentNames = new HashMap<>();
  /** Programs of earlier releases may use an older catalog too, and look for all locks in the first region. */
  private boolean catalogAdmitsLeases;
  private boolean onlyAddsIndex;
  /** Null until it is needed. */
  private Boolean areSpread;
  /** The locks on rows that were taken in the first region. */
  private final Set<LockClaim> centralRows = new HashSet<>();

  TableLocks(SessionLocks locks, StoredCatalog catalog) {
    this.locks = locks;
    follow(catalog);
  }

  /** @throws SqlError if other transactions look for this one's locks in another place from here on */
  void follow(StoredCatalog catalog) {
    if (catalog.admitsLeases() && centralRows.stream().anyMatch(locks::isKept)) throw StoreTransaction.schemaChanged();
    catalogAdmitsLeases = catalog.admitsLeases();
    areSpread = null;
  }

  /** A standby may have a lower cluster version than its catalog needs. */
  private boolean areSpread() {
    if (areSpread == null) areSpread = catalogAdmitsLeases && locks.leasesExistByNow();
    return areSpread;
  }

  /** See {@link SessionLocks#endLeases}. */
  public void endLeases(boolean forTransaction) {
    if (catalogAdmitsLeases || locks.leasesExist()) locks.endLeases(forTransaction);
  }

  void use(TableLayout table) { table.all().forEach(index -> tables.put(index.id(), table.rows().id())); }

  boolean hasUsed(TableLayout table) { return tables.containsKey(table.rows().id()); }

  private static LockClaim onRows(long table, Mode mode) { return new LockClaim(table << 2, mode); }

  /** Only LOCK TABLE shares it, so a change of the schema can wait for that without waiting for writers. 0 is the catalog. */
  private static LockClaim onDefinition(long table, Mode mode) {
    return new LockClaim((table << 2) | 2, mode);
  }

  /** LOCK TABLE. False if it would have to wait and may not. */
  public boolean lockExplicitly(TableLayout table, Mode mode, boolean mayWait) {
    if (mode.isStrong()) endLeases(true);
    return keep(List.of(onRows(table.rows().id(), mode), onDefinition(table.rows().id(), Mode.ACCESS_SHARE)), mayWait);
  }

  /**
   * Before a statement reads or changes the table. Where all transactions are serializable, a large one locks its table at its commit, so
   * open writers must not hold more than ACCESS SHARE.
   *
   * @param mode a weak one
   * @return false if it would have to wait and may not
   */
  boolean lockForStatement(TableLayout table, Mode mode, boolean mayWait) {
    if (table.isTemporary() || !areSpread()) return true;
    return keepOnTable(table.rows().id(), locks.levelsCount() ? mode : Mode.ACCESS_SHARE, mayWait);
  }

  /** False if the locks that statements have taken on the key's table show that none changes its rows. */
  boolean mayBeChanged(Buffer key) {
    return !areSpread() || !locks.levelsCount()
        || locks.holds(onRows(tables.get(SqlKeys.idOf(key)), Mode.ROW_EXCLUSIVE));
  }

  /** Changes of the schema take turns, because each replaces the catalog's version. */
  void lockCatalog() {
    if (locks.levelsCount()) keep(List.of(onDefinition(0, Mode.ACCESS_EXCLUSIVE)), true);
  }

  void lockIfLevelsCount(TableLayout table, Mode mode) {
    if (locks.levelsCount()) keepOnTable(table.rows().id(), mode, true);
  }

  /** As in PostgreSQL, a statement that only adds an index lets other transactions lock rows. */
  public void onlyAddsIndex(boolean only) {
    onlyAddsIndex = only;
  }

  /** Before a change of the schema reads the table. */
  void lockAgainstWriters(TableLayout table) {
    lockIfLevelsCount(table, onlyAddsIndex ? Mode.SHARE : Mode.EXCLUSIVE);
  }

  /** Before a change of the table's definition is committed. */
  public void lockDefinition(TableLayout table) {
    lockAgainstWriters(table);
    if (locks.exist() && !(onlyAddsIndex && locks.levelsCount()))
      keep(List.of(onDefinition(table.rows().id(), Mode.ACCESS_EXCLUSIVE)), true);
  }

  /** For a change of the schema that excludes the table's readers too. */
  public void lockAgainstReaders(TableLayout table) {
    lockIfLevelsCount(table, Mode.ACCESS_EXCLUSIVE);
  }

  private boolean keepOnTable(long table, Mode mode, boolean mayWait) {
    LockClaim claim = onRows(table, mode);
    if (mode.isStrong()) endLeases(true);
    else if (locks.isKept(claim)) return true;
    else if (!locks.holds(claim) && areSpread()) locks.takeInProcess(claim);
    return keep(List.of(claim), mayWait);
  }

  private boolean keep(List<LockClaim> claims, boolean mayWait) {
    if (!locks.take(claims, mayWait)) return false;
    claims.forEach(locks::keepForTransaction);
    return true;
  }

  /** The locks on the keys are spare until {@link #keepKeys}. False if it would have to wait and may not. */
  boolean takeKeys(List<Buffer> keys, Strength strength, Purpose purpose, boolean mayWait) {
    if (keys.isEmpty()) return true;
    boolean tooMany = locks.count() + keys.size() > KEYS_MAX;
    // The commit checks new keys and parents too, and they rarely conflict. So large loads need not exclude each other.
    boolean mayOmit = purpose == Purpose.INSERT || (purpose == Purpose.WRITE && strength == Strength.KEY_SHARE);
    Mode weak = purpose == Purpose.SELECT || strength == Strength.KEY_SHARE ? Mode.ROW_SHARE : Mode.ROW_EXCLUSIVE;
    Set<Long> ids = new TreeSet<>();
    for (Buffer key : keys) ids.add(tables.get(SqlKeys.idOf(key)));
    for (long table : ids) if (!keepOnTable(table, tooMany && !mayOmit ? Mode.EXCLUSIVE : weak, mayWait)) return false;
    if (tooMany) return true;
    List<Buffer> sorted = new ArrayList<>(keys);
    sorted.sort(SqlKeys.ORDER);
    List<LockClaim> claims = new ArrayList<>(keys.size());
    for (Buffer key : sorted) claims.add(onKey(key, strength));
    if (!areSpread()) centralRows.addAll(claims);
    return locks.take(claims, mayWait);
  }

  void keepKeys(List<Buffer> keys, Strength strength) {
    locks.noteKeys();
    for (Buffer key : keys) {
      LockClaim claim = onKey(key, strength);
      if (locks.holds(claim)) locks.keepForTransaction(claim);
    }
  }

  boolean holds(Buffer key, Strength strength) { return locks.holds(onKey(key, strength)); }

  /** A stronger lock serves too. */
  private LockClaim onKey(Buffer key, Strength strength) {
    long name = nameOf(key);
    Buffer place = areSpread() ? key : null;
    for (Strength enough : EnumSet.range(strength, Strength.UPDATE))
      if (locks.holds(onName(name, enough, place))) return onName(name, enough, place);
    return onName(name, strength, place);
  }

  /** A statement asks several times for the names of a row and of its write mark. */
  private long nameOf(Buffer key) {
    if (recentNames.size() == RECENT_NAMES_MAX) recentNames.clear();
    return recentNames.computeIfAbsent(key, locks::nameOf);
  }

  private static LockClaim onName(long name, Strength strength, Buffer place) {
    return new LockClaim(name, switch (strength) {
      case KEY_SHARE -> Mode.ACCESS_SHARE;
      case SHARE -> Mode.ROW_SHARE;
      case NO_KEY_UPDATE -> Mode.EXCLUSIVE;
      case UPDATE -> Mode.ACCESS_EXCLUSIVE;
    }, place);
  }

  /** FOR UPDATE and its weaker forms; as {@link #takeKeys}. False if the rows are to be skipped. */
  boolean select(List<Buffer> keys, RowLock lock) {
    boolean mayWait = lock.waiting() == RowLock.Waiting.WAIT;
    // NOWAIT and SKIP LOCKED apply only to rows.
    if (!mayWait) for (Buffer key : keys) keepOnTable(tables.get(SqlKeys.idOf(key)), Mode.ROW_SHARE, true);
    if (takeKeys(keys, lock.strength(), Purpose.SELECT, mayWait)) return true;
    if (lock.waiting() == RowLock.Waiting.NOWAIT)
      throw SqlState.LOCK_NOT_AVAILABLE.error("could not obtain lock on row");
    return false;
  }
}
