package io.vertikv.sql.store;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.storage.StorageReader;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;

/**
 * How the transactions of one session learn the catalog's version, and how their commits depend on it. Where the {@link SchemaLease}
 * vouches for the transaction's catalog, the version's key is not touched.
 */
final class CatalogVersion {
  /** A larger commit might miss the lease's deadline, and one more key means little to it. */
  private static final long LEASED_BYTES_MAX = 1 << 20;
  /**
   * A region that cannot tell whether the deadline has passed refuses every commit under the lease, as if after a conflict. So a statement
   * reads the version after this many refusals. Fewer would send ordinary conflicts to the catalog's region.
   */
  private static final int REFUSALS_MAX = 3;
  /** What a written key costs a commit beside its bytes. */
  private static final int KEY_BYTES = 160;

  private final SessionLocks locks;
  private final SchemaLease lease;
  private final Waits waits;

  CatalogVersion(SessionLocks locks) {
    this.locks = locks;
    lease = locks.shared().lease();
    waits = locks.waits();
  }

  /** What a write adds to the size of a commit. @param value null for a deletion */
  static long bytes(Buffer key, Buffer value) {
    return (long) KEY_BYTES + key.length() + (value == null ? 0 : value.length());
  }

  boolean isLeased(StoredCatalog catalog) { return lease.grantFor(catalog) != null; }

  /** Whether {@link #commitUnderLease} is worth trying. */
  boolean isLeasedFor(StoredCatalog catalog, long writtenBytes) {
    return writtenBytes <= LEASED_BYTES_MAX && locks.leasedRefusals() < REFUSALS_MAX && isLeased(catalog);
  }

  Future<Buffer> newest(StoredCatalog catalog) {
    return isLeased(catalog) ? Future.succeededFuture(catalog.version()) : stored();
  }

  /** The version as the catalog's region has it, even under a lease. */
  Future<Buffer> stored() {
    return locks.raw().get(SqlKeys.VERSION).onSuccess(lease::saw);
  }

  /** As {@link #stored}. A serializable transaction then depends on the version. */
  Future<Buffer> storedIn(StorageTransaction open) {
    return open.get(SqlKeys.VERSION).onSuccess(lease::saw);
  }

  /** Takes the snapshot, which has not been used yet, and gives its version. */
  Future<Buffer> ofSnapshot(StorageTransaction snapshot, StoredCatalog catalog) {
    SchemaLease.Grant grant = lease.grantFor(catalog);
    if (grant == null) return snapshot.get(SqlKeys.VERSION);
    return snapshot.start()
        .compose(_ -> grant.isValid() ? Future.succeededFuture(grant.version()) : snapshot.get(SqlKeys.VERSION));
  }

  /**
   * The values of the keys, and then the version at the moment of those values.
   *
   * @param reader the storage, or a snapshot that has not been used yet
   */
  Future<List<Buffer>> after(List<Buffer> keys, StorageReader reader, StoredCatalog catalog) {
    if (keys.isEmpty())
      return (reader instanceof StorageTransaction snapshot ? ofSnapshot(snapshot, catalog) : newest(catalog))
          .map(version -> appended(keys, version));
    SchemaLease.Grant grant = lease.grantFor(catalog);
    if (grant == null) return reader.getAll(appended(keys, SqlKeys.VERSION));
    return reader.getAll(keys).compose(values -> grant.isValid()
        ? Future.succeededFuture(appended(values, grant.version()))
        : reader.getAll(appended(keys, SqlKeys.VERSION)));
  }

  static List<Buffer> appended(List<Buffer> items, Buffer last) {
    List<Buffer> all = new ArrayList<>(items.size() + 1);
    all.addAll(items);
    all.add(last);
    return all;
  }

  /** Commits writes that have not read the version. False, and nothing is done, if the lease does not vouch for the catalog. */
  boolean commitUnderLease(StorageTransaction open, StoredCatalog catalog) {
    SchemaLease.Grant grant = lease.grantFor(catalog);
    long deadline = grant == null ? 0 : grant.beginCommit();
    if (deadline == 0) return false;
    boolean isSettled = false;
    try {
      open.commitBefore(deadline);
      waits.awaitToTheEnd(open.commit());
      isSettled = true;
      return true;
    } catch (SqlError failure) {
      isSettled = failure.state() != SqlState.STATEMENT_COMPLETION_UNKNOWN
          && failure.state() != SqlState.CONNECTION_FAILURE;
      if (failure.isWorthRepeating()) locks.noteLeasedRefusal();
      throw failure;
    } finally {
      grant.endCommit(isSettled);
    }
  }

  /**
   * Commits a transaction that replaces the catalog, after all leases on it have ended. The session may lose its lock while the commit is
   * under way. So it first stores a mark, on which the commit depends, and which the next holder of a lease deletes.
   */
  void commitChange(StorageTransaction open, StoredCatalog replaced) {
    if (replaced.admitsLeases()) {
      locks.endLeases(true);
      Buffer mark = Buffer.buffer(Long.toString(locks.random().nextLong()));
      waits.await(locks.raw().put(SqlKeys.CHANGING, mark));
      locks.confirm();
      if (!mark.equals(waits.await(open.get(SqlKeys.CHANGING)))) throw StoreTransaction.schemaChanged();
      waits.await(open.delete(SqlKeys.CHANGING));
    }
    waits.awaitToTheEnd(open.commit());
  }
}
