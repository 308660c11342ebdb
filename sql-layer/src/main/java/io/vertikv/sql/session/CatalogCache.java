package io.vertikv.sql.session;

import io.vertikv.client.RawClient;
import io.vertikv.sql.h2.H2Database;
import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.store.Waits;

/** The newest catalog that this process has seen, with its database. It may be outdated; transactions find that out. Any thread. */
public final class CatalogCache {
  private final Object loading = new Object();
  private volatile H2Database newest;

  H2Database newest(RawClient raw, Waits waits) {
    H2Database known = newest;
    return known == null ? reload(null, raw, waits) : known;
  }

  /** Sessions that have found the same database outdated share one load. */
  H2Database reload(H2Database outdated, RawClient raw, Waits waits) {
    synchronized (loading) {
      if (newest == outdated) newest = new H2Database(StoredCatalog.load(raw, waits));
      return newest;
    }
  }

  void committed(H2Database database) { newest = database; }
}
