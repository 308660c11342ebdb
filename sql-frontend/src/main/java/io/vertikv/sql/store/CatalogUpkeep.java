package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.storage.Storage;
import io.vertx.core.buffer.Buffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Work on the catalog that takes transactions of its own: it removes unfinished indexes and the keys of dropped objects. */
public final class CatalogUpkeep {
  private final Storage raw;
  private final Waits waits;
  private final RandomGenerator random;
  private final SessionLocks locks;
  private StoredCatalog catalog;

  /** @param catalog may be outdated */
  public CatalogUpkeep(SessionLocks locks, StoredCatalog catalog) {
    this.locks = locks;
    raw = locks.raw();
    waits = locks.waits();
    random = locks.random();
    this.catalog = catalog;
  }

  /** Repeats the work until it has committed. Doing it twice must do no harm. */
  void transact(BiConsumer<NodeTransaction, StoredCatalog> work) {
    try {
      repeat(work);
    } finally {
      locks.endTransaction();
    }
  }

  /** Waits for the writers of the tables that it changes, if they take locks. */
  static void changeLayouts(StoreTransaction transaction, StoredCatalog catalog, UnaryOperator<TableLayout> change) {
    catalog.withLayouts(table -> {
      TableLayout changed = change.apply(table);
      if (!changed.building().equals(table.building())) {
        transaction.tables.lockCatalog();
        transaction.tables.lockIfLevelsCount(table, LockClaim.Mode.SHARE);
      }
      return changed;
    }).replace(catalog, transaction);
  }

  private void repeat(BiConsumer<NodeTransaction, StoredCatalog> work) {
    for (RetryPauses pauses = new RetryPauses(waits, random);;) {
      NodeTransaction transaction = new NodeTransaction(locks, catalog, StoreTransaction.Isolation.ONE_STATEMENT);
      try {
        transaction.ignoreLease();
        transaction.confirm();
        work.accept(transaction, catalog);
        transaction.commit();
        return;
      } catch (Restart outdated) {
        catalog = StoredCatalog.load(raw, waits);
      } catch (SqlError failure) {
        transaction.rollBack();
        locks.endTransaction();
        boolean unknown = failure.state() == SqlState.STATEMENT_COMPLETION_UNKNOWN;
        pauses.after(unknown ? new SqlError(SqlState.SERIALIZATION_FAILURE, failure.getMessage(), failure) : failure);
      } finally {
        transaction.rollBack();
      }
    }
  }

  Scan.Page page(Scan scan) {
    for (RetryPauses pauses = new RetryPauses(waits, random);;) {
      try {
        return waits.await(raw.page(scan));
      } catch (SqlError failure) {
        pauses.after(failure);
      }
    }
  }

  /** @param ownBuilds ids of indexes that this session has stopped building */
  public void clean(Set<Long> ownBuilds) {
    transact((transaction, current) -> changeLayouts(transaction, current,
        table -> table.withBuilding(table.building().stream()
            .filter(index -> !ownBuilds.contains(index.id()) && transaction.get(SqlKeys.build(index.id())) != null)
            .toList())));
    List<KeyValue> marks = waits.await(raw.scan(Scan.of(RawRange.prefix(SqlKeys.GARBAGE))));
    Set<Long> used = new HashSet<>();
    if (!marks.isEmpty()) transact((_, current) -> used.addAll(current.ids()));
    for (KeyValue mark : marks) {
      long id = Tuple.unpack(mark.key()).getLong(2);
      // A load that a restore has interrupted may mark an id that has another owner since.
      if (used.contains(id)) continue;
      boolean isLoad = mark.value().toString().equals(BulkLoad.LOADING);
      if (isLoad && ((!ownBuilds.contains(id) && waits.await(raw.get(SqlKeys.build(id))) != null)
          || !waits.await(raw.compareAndSet(mark.key(), mark.value(), Buffer.buffer()))))
        continue;
      waits.await(raw.deleteRange(SqlKeys.entries(id)));
      StoredCounters.revokeBlocks(raw, waits, id);
      waits.await(raw.deleteAll(List.of(SqlKeys.counter(id), mark.key())));
    }
  }
}
