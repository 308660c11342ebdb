package io.vertikv.search.cluster;

import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.txn.Tx;
import java.util.List;

/** How many indexes this node's heap can hold. Every store keeps every index of every database open. Any thread. */
public final class IndexRoom {
  private final KnownCatalogs catalogs;
  private final long indexesMax;

  IndexRoom(KnownCatalogs catalogs, long indexesMax) {
    this.catalogs = catalogs;
    this.indexesMax = indexesMax;
  }

  /** @param db as stored. @param indexes of that database, with a new one. @throws CommandError there would be too many indexes */
  public void require(Tx tx, int db, int indexes) {
    long left = indexesMax - indexes;
    List<Integer> others = catalogs.revisions().keySet().stream().filter(other -> other != db).toList();
    if (others.stream().mapToLong(other -> catalogs.of(other).catalog().indexes().size()).sum() <= left) return;
    // The copies may be old, so only the rows can refuse.
    if (others.stream().mapToLong(other -> IndexCatalog.sizeOf(tx.get(RedisKeys.catalog(other)))).sum() > left)
      throw new CommandError(
          "ERR the heap of a node has room for " + indexesMax + " indexes in all databases together");
  }
}
