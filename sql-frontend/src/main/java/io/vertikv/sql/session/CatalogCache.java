package io.vertikv.sql.session;

import io.vertikv.sql.schema.SqlCatalog;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/**
 * The newest catalog that this process has seen. It may be outdated; transactions find that out. It does not go back to an older catalog,
 * because a session would then drop its temporary views of newer tables. Any thread.
 */
public final class CatalogCache {
  private final Object loading = new Object();
  private final AtomicReference<SqlCatalog> newest = new AtomicReference<>();

  SqlCatalog newest(Supplier<SqlCatalog> load) {
    SqlCatalog known = newest.get();
    return known == null ? reload(null, load) : known;
  }

  /** Sessions that have found the same catalog outdated share one load. */
  SqlCatalog reload(SqlCatalog outdated, Supplier<SqlCatalog> load) {
    synchronized (loading) {
      if (newest.get() == outdated) newest.compareAndSet(outdated, load.get());
      return newest.get();
    }
  }

  /** @param replaced the catalog that the commit has changed */
  void committed(SqlCatalog replaced, SqlCatalog catalog) {
    newest.updateAndGet(known -> known.stored().isSameAs(replaced.stored()) ? catalog : known);
  }
}
