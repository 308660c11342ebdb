package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawClient;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.random.RandomGenerator;

/** Work on the catalog that takes transactions of its own: it removes unfinished indexes and the keys of dropped objects. */
public final class CatalogUpkeep {
  private final RawClient raw;
  private final Waits waits;
  private final RandomGenerator random;
  private StoredCatalog catalog;

  /** @param catalog may be outdated */
  public CatalogUpkeep(RawClient raw, Waits waits, RandomGenerator random, StoredCatalog catalog) {
    this.raw = raw;
    this.waits = waits;
    this.random = random;
    this.catalog = catalog;
  }

  /** Repeats the work until it has committed. Doing it twice must do no harm. */
  void transact(BiConsumer<StoreTransaction, StoredCatalog> work) {
    for (RetryPauses pauses = new RetryPauses(waits, random);;) {
      StoreTransaction transaction = new StoreTransaction(raw, waits, catalog, StoreTransaction.Isolation.SERIALIZABLE);
      try {
        transaction.confirm();
        work.accept(transaction, catalog);
        transaction.commit();
        return;
      } catch (Restart outdated) {
        catalog = StoredCatalog.load(raw, waits);
      } catch (SqlError failure) {
        transaction.rollBack();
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
    transact((transaction, current) -> current
        .withLayouts(table -> table.withBuilding(table.building().stream()
            .filter(index -> !ownBuilds.contains(index.id()) && transaction.get(SqlKeys.build(index.id())) != null)
            .toList()))
        .replace(current, transaction));
    for (KeyValue mark : waits.await(raw.scan(Scan.of(RawRange.prefix(SqlKeys.GARBAGE))))) {
      long id = Tuple.unpack(mark.key()).getLong(2);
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
