package io.vertikv.sql.session;

import io.vertikv.sql.ddl.SchemaStatements;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.schema.TemporaryObjects;
import io.vertikv.sql.store.TableLayout;
import io.vertikv.sql.store.TemporaryCounters;
import io.vertikv.sql.store.TemporaryRows;
import java.lang.ref.WeakReference;
import java.util.LinkedHashMap;

/**
 * The temporary objects of one session with their rows, from one transaction to the next. Nothing of them is in the cluster, so they end
 * with the session or its process.
 */
final class TemporarySchema {
  private final SqlContext context;
  private final TemporaryRows rows;
  /** Counts the committed definitions, and each version that the open transaction has made, to which a savepoint may return. */
  private final MemoryLease definitions;
  private TemporaryObjects committed = TemporaryObjects.NONE;
  /** The last result of {@link #over}, which keeps plans valid. An idle session must not keep an outdated catalog in the heap. */
  private WeakReference<SqlCatalog> combined = new WeakReference<>(null);
  private Object sharedIdentity;
  /** The open transaction has tried to change definitions, so it may leave ids that nothing uses. */
  private boolean defined;

  TemporarySchema(SqlContext context) {
    this.context = context;
    rows = new TemporaryRows(context.memory().temporary());
    definitions = context.memory().newLease();
  }

  TemporaryRows rows() { return rows; }

  /** False as long as the session has never had a temporary object, also in its open transaction. */
  boolean isUsed() {
    return !committed.isEmpty() || definitions.held() > 0;
  }

  /** Whether the table had these keys before the open transaction. */
  boolean hasCommitted(TableLayout table) {
    return committed.has(table);
  }

  /** The catalog with which a transaction begins. */
  SqlCatalog over(SqlCatalog shared) {
    if (committed.isEmpty()) return shared;
    SqlCatalog catalog = shared.identity().equals(sharedIdentity) ? combined.get() : null;
    if (catalog != null) return catalog;
    catalog = committed.over(shared);
    committed = TemporaryObjects.of(catalog);
    combined = new WeakReference<>(catalog);
    sharedIdentity = shared.identity();
    return catalog;
  }

  /** Before each statement that may change definitions. */
  void beginDefinition() { defined = true; }

  boolean hasDefined() { return defined; }

  /** Counts the definitions that a statement has made, before its transaction adopts them. */
  void count(SqlCatalog before, SqlCatalog after) {
    long bytes = TemporaryObjects.addedHeapBytes(before, after);
    long bytesMax = SchemaStatements.catalogBytesMax(context);
    if (bytes > 0 && definitions.held() + bytes > bytesMax)
      throw SqlState.OUT_OF_MEMORY.error("out of memory: the definitions of a session's temporary objects may take "
          + bytesMax + " bytes: see sql.memory");
    definitions.hold(bytes);
  }

  /** After the commit in the cluster has succeeded. It cannot fail. @param catalog as the transaction leaves it */
  void commit(SqlCatalog catalog) {
    if (defined) {
      committed = TemporaryObjects.of(catalog);
      combined.clear();
    }
    endTransaction();
  }

  /** After a commit it does nothing. */
  void rollBack() {
    rows.returnTo(0);
    endTransaction();
  }

  private void endTransaction() {
    if (committed.isEmpty() && !defined) return;
    rows.endTransaction(committed.lastingIds());
    if (!defined) return;
    defined = false;
    definitions.resize(Math.min(definitions.held(), committed.heapBytes()));
    context.counters().temporary().retain(committed.lastingIds());
    LinkedHashMap<Long, Long> current = context.currentValues();
    // The last entry is the answer of lastval.
    long last = current.isEmpty() ? 0 : current.lastEntry().getKey();
    current.keySet()
        .removeIf(id -> TemporaryCounters.isTemporary(id) && id != last && !committed.lastingIds().contains(id));
  }
}
