package io.vertikv.sql.store;

import io.vertikv.client.KeyValue;
import io.vertikv.client.Scan;
import io.vertikv.sql.error.SqlState;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Builds an index on a table that is in use. The catalog first names it as unfinished. Every transaction checks the catalog at its
 * commit, so from then on all writers keep it up to date. Small transactions then add the entries of the other rows.
 */
public final class IndexBuild {
  private static final int BATCH_MAX = 1_000;
  private static final int BATCH_BYTES = 4 << 20;

  private final CatalogUpkeep upkeep;
  private final long tableId;
  private final IndexLayout index;
  private final BiFunction<IndexLayout, Object[], RuntimeException> duplicate;
  private int batch = BATCH_MAX;

  /** @param tableId of the table's rows */
  public IndexBuild(CatalogUpkeep upkeep, long tableId, IndexLayout index,
      BiFunction<IndexLayout, Object[], RuntimeException> duplicate) {
    this.upkeep = upkeep;
    this.tableId = tableId;
    this.index = index;
    this.duplicate = duplicate;
  }

  /** Leaves the index complete, and still marked as unfinished. */
  public void run() {
    upkeep.transact((transaction, catalog) -> {
      catalog.withLayouts(table -> table.rows().id() == tableId
          ? table.withBuilding(Stream.concat(table.building().stream(), Stream.of(index)).distinct().toList())
          : table).replace(catalog, transaction);
      transaction.renewLease(index.id());
    });
    // Rows that this scan misses were written later, with their entries. So it needs no transaction.
    for (Scan rest = Scan.of(SqlKeys.entries(tableId)).keysOnly().pageSize(BATCH_MAX); rest != null;) {
      Scan.Page page = upkeep.page(rest);
      for (List<Buffer> keys = page.entries().stream().map(KeyValue::key).toList(); !keys.isEmpty();)
        keys = keys.subList(fill(keys), keys.size());
      rest = page.rest();
    }
  }

  /** Returns how many of the rows are done. Each conflict quarters the batch, and a single row is locked. */
  private int fill(List<Buffer> keys) {
    int[] done = {0};
    upkeep.transact((transaction, catalog) -> {
      TableLayout table = catalog.layouts().filter(each -> each.building().contains(index)).findAny().orElseThrow(
          () -> SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE.error("the table was changed while its index was built"));
      if (done[0] > 0) batch = Math.max(1, done[0] / 4);
      done[0] = Math.min(batch, keys.size());
      List<Buffer> rows = done[0] == 1
          ? Collections.singletonList(transaction.lock(keys.getFirst()))
          : read(transaction, keys.subList(0, done[0]));
      done[0] = rows.size();
      new TableWriter(transaction, table, duplicate).fill(index,
          rows.stream().filter(Objects::nonNull).map(table::decode).toList());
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
