package io.vertikv.transfer.replication;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.index.CatalogDiff;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.txn.split.KeyUnits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Keeps the search indexes of a Redis replica equal to those of database 0. The commands of the feed alone would not:
 * Redis has indexes in no other database, drops them at the flush of any database, and does not move them at a SWAPDB.
 * For one thread.
 */
final class ReplicaIndexes {
  private final RdbExport.DroppedKeys dropped;
  /** Those of the cluster that have an index, by database. */
  private final SortedMap<Integer, IndexCatalog> catalogs = new TreeMap<>();
  private IndexCatalog sent = IndexCatalog.EMPTY;
  private boolean changed;
  /** The replica's indexes describe the keys that were in database 0 before a SWAPDB. */
  private boolean swapped;

  ReplicaIndexes(RdbExport.DroppedKeys dropped) { this.dropped = dropped; }

  /** Takes each command of the snapshot's catalogs and of the feed. */
  void follow(WriteCommand command) {
    switch (command.name()) {
      case "FLUSHALL" -> {
        catalogs.clear();
        sent = IndexCatalog.EMPTY;
      }
      case "FLUSHDB" -> {
        catalogs.remove(command.db());
        sent = IndexCatalog.EMPTY;
      }
      case "SWAPDB" -> swap(Integer.parseInt(command.text(1)), Integer.parseInt(command.text(2)));
      case String name when CatalogCommands.WRITES.contains(name) ->
        put(command.db(), CatalogCommands.apply(command, catalog(command.db())));
      default -> {
        return;
      }
    }
    changed = true;
  }

  private void swap(int one, int other) {
    IndexCatalog moved = catalog(one);
    put(one, catalog(other));
    put(other, moved);
    swapped |= one == 0 || other == 0;
  }

  private IndexCatalog catalog(int db) { return catalogs.getOrDefault(db, IndexCatalog.EMPTY); }

  private void put(int db, IndexCatalog catalog) {
    if (catalog.indexes().isEmpty()) catalogs.remove(db);
    else catalogs.put(db, catalog);
  }

  /** What the replica needs after the commands that were followed. */
  List<WriteCommand> take() throws IOException {
    if (!changed) return List.of();
    for (Map.Entry<Integer, IndexCatalog> other : catalogs.tailMap(1).entrySet())
      dropped.of(omission(other.getKey(), other.getValue().indexes().firstKey()));
    IndexCatalog kept = swapped ? IndexCatalog.EMPTY : sent;
    List<WriteCommand> commands = new ArrayList<>(CatalogDiff.between(0, sent, kept));
    sent = catalog(0);
    commands.addAll(CatalogDiff.between(0, kept, sent));
    changed = false;
    swapped = false;
    return commands;
  }

  static String omission(int db, String index) {
    return "Redis has no place for the search index " + KeyUnits.printable(index.getBytes(StandardCharsets.UTF_8))
        + " of database " + db + ": it has indexes only in database 0";
  }
}
