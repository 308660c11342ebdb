package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.Scan;
import io.vertikv.client.lock.LockClaim;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Builds an index on a table that is in use. The catalog first names it as unfinished. No transaction commits under an
 * older catalog, so from then on all writers keep it up to date. Small transactions then add the entries of the other rows.
 */
public final class IndexBuild {
  private static final int BATCH_MAX = 1_000;
  private static final int BATCH_BYTES = 4 << 20;
  /** A commit may have to read all rows again, while others wait for the catalog's version. */
  private static final long AT_ONCE_BYTES_MAX = 64 << 20;

  private final CatalogUpkeep upkeep;
  private final long tableId;
  private final IndexLayout index;
  private final BiFunction<IndexLayout, Object[], RuntimeException> duplicate;
  private int batch = BATCH_MAX;

  private IndexBuild(CatalogUpkeep upkeep, long tableId, IndexLayout index,
      BiFunction<IndexLayout, Object[], RuntimeException> duplicate) {
    this.upkeep = upkeep;
    this.tableId = tableId;
    this.index = index;
    this.duplicate = duplicate;
  }

  /** Leaves an index of this shape complete, and still marked as unfinished. @param tableId of the table's rows @param ids gives new ones */
  public static void run(CatalogUpkeep upkeep, long tableId, IndexLayout shape, LongSupplier ids,
      BiFunction<IndexLayout, Object[], RuntimeException> duplicate) {
    if (!new IndexBuild(upkeep, tableId, shape.withId(ids.getAsLong()), duplicate).runAtOnce())
      new IndexBuild(upkeep, tableId, shape.withId(ids.getAsLong()), duplicate).runInSteps();
  }

  /**
   * This is several times as fast: one transaction reads the table, and announces the index when it is loaded. False if the
   * table is too large for that, or was written meanwhile. The index's id cannot be used again then.
   */
  private boolean runAtOnce() {
    int[] tries = {0};
    boolean[] loaded = {false};
    upkeep.transact((transaction, catalog) -> {
      TableLayout table = catalog.layouts().filter(each -> each.rows().id() == tableId).findAny().orElse(null);
      loaded[0] = tries[0]++ == 0 && table != null && load(transaction, table);
      if (loaded[0]) announce(transaction, catalog);
    });
    return loaded[0];
  }

  private boolean load(StoreTransaction transaction, TableLayout table) {
    try (BulkLoad load = new BulkLoad(transaction, table, List.of(index), duplicate)) {
      RangeScan scan = new RangeScan(transaction, SqlKeys.entries(tableId), false, BATCH_MAX);
      long bytes = 0;
      for (List<KeyValue> page; (page = scan.nextPage()) != null;) {
        for (KeyValue row : page) {
          bytes += row.key().length() + row.value().length();
          load.add(table.decode(row.value()));
        }
        if (bytes > AT_ONCE_BYTES_MAX) return false;
      }
      load.finish();
      return true;
    } catch (SqlError failure) {
      throw confirmed(failure, transaction);
    }
  }

  /** Two rows may have had a value at different moments. The commit fails then, and the failure does not count. */
  private static SqlError confirmed(SqlError failure, StoreTransaction transaction) {
    if (failure.state() == SqlState.UNIQUE_VIOLATION) transaction.commit();
    return failure;
  }

  private void announce(NodeTransaction transaction, StoredCatalog catalog) {
    CatalogUpkeep.changeLayouts(transaction, catalog, table -> table.rows().id() == tableId
        ? table.withBuilding(Stream.concat(table.building().stream(), Stream.of(index)).distinct().toList())
        : table);
    transaction.renewLease(index.id());
  }

  private void runInSteps() {
    upkeep.transact((transaction, catalog) -> {
      // A try of unknown outcome may have announced the index. If it was dropped since, writers have not kept up its entries.
      if (transaction.get(SqlKeys.garbage(index.id())) != null) throw tableChanged();
      announce(transaction, catalog);
    });
    // Rows that this scan misses were written later, with their entries. So it needs no transaction.
    for (Scan rest = Scan.of(SqlKeys.entries(tableId)).keysOnly().pageSize(BATCH_MAX); rest != null;) {
      Scan.Page page = upkeep.page(rest);
      for (List<Buffer> keys = page.entries().stream().map(KeyValue::key).toList(); !keys.isEmpty();)
        keys = keys.subList(fill(keys), keys.size());
      rest = page.rest();
    }
  }

  private static SqlError tableChanged() {
    return SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error("the table was changed while its index was built");
  }

  /** Returns how many of the rows are done. Each conflict quarters the batch, and a single row is locked. */
  private int fill(List<Buffer> keys) {
    int[] done = {0};
    upkeep.transact((transaction, catalog) -> {
      TableLayout table = catalog.layouts().filter(each -> each.building().contains(index)).findAny()
          .orElseThrow(IndexBuild::tableChanged);
      // An open writer that has found no entry for its row would fail if it came now.
      if (index.kind() != IndexLayout.Kind.PLAIN) transaction.tables.lockIfLevelsCount(table, LockClaim.Mode.SHARE);
      if (done[0] > 0) batch = Math.max(1, done[0] / 4);
      done[0] = Math.min(batch, keys.size());
      List<Buffer> rows = done[0] == 1
          ? Collections.singletonList(transaction.lock(keys.getFirst()))
          : read(transaction, keys.subList(0, done[0]));
      done[0] = rows.size();
      try {
        new TableWriter(transaction, table, duplicate).fill(index,
            rows.stream().filter(Objects::nonNull).map(table::decode).toList());
      } catch (SqlError failure) {
        throw confirmed(failure, transaction);
      }
      transaction.renewLease(index.id());
    });
    batch = Math.min(BATCH_MAX, 2 * batch);
    return done[0];
  }

  /** The first rows: all, unless they are large. */
  private static List<Buffer> read(StoreTransaction transaction, List<Buffer> keys) {
    List<Buffer> rows = new ArrayList<>();
    for (long bytes = 0; rows.size() < keys.size() && bytes < BATCH_BYTES;) {
      List<Buffer> some = transaction
          .getAll(keys.subList(rows.size(), Math.min(keys.size(), rows.size() + transaction.batchKeys())));
      bytes += some.stream().filter(Objects::nonNull).mapToLong(Buffer::length).sum();
      rows.addAll(some);
    }
    return rows;
  }
}
