package io.vertikv.sql.session;

import static org.junit.jupiter.api.Assertions.assertSame;

import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.store.StoredCatalog;
import org.junit.jupiter.api.Test;

class CatalogCacheTest {
  @Test
  void aSlowLoadDoesNotReplaceALaterCommit() {
    CatalogCache cache = new CatalogCache();
    SqlCatalog first = cache.newest(() -> SqlCatalog.EMPTY);
    SqlCatalog committed = first.storedAs(StoredCatalog.EMPTY);
    assertSame(committed, cache.reload(first, () -> {
      SqlCatalog loaded = first.storedAs(StoredCatalog.EMPTY);
      cache.committed(first, committed);
      return loaded;
    }));
  }
}
