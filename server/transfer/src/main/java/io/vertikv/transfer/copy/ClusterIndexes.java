package io.vertikv.transfer.copy;

import io.vertikv.redis.index.CatalogCommands;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.resp.change.SnapshotCursor;
import io.vertikv.store.bytes.KeyRange;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Reads the definitions of a cluster's search indexes. Blocks. */
public final class ClusterIndexes {
  private ClusterIndexes() {}

  /**
   * The catalogs that have an index, by database. A cluster that is too old for indexes has none.
   *
   * @return empty: the user may not read them
   */
  public static Optional<SortedMap<Integer, IndexCatalog>> read(ClusterLink link) throws IOException {
    SortedMap<Integer, IndexCatalog> catalogs = new TreeMap<>();
    try {
      for (int db = 0; link.hasDatabase(db); db++) {
        IndexCatalog catalog = IndexCatalog.EMPTY;
        for (RespReply command : ReplyParts.items(link.call(WriteCommand.of(db, CatalogCommands.READ)))) {
          List<byte[]> words = new ArrayList<>();
          for (RespReply word : ReplyParts.items(command)) words.add(ReplyParts.bytes(word));
          catalog = CatalogCommands.apply(new WriteCommand(db, words), catalog);
        }
        if (!catalog.indexes().isEmpty()) catalogs.put(db, catalog);
      }
    } catch (Refusal refusal) {
      if (refusal.is(ErrorKind.NO_PERMISSION)) return Optional.empty();
      if (!refusal.isUnknownCommand()) throw refusal;
    }
    return Optional.of(catalogs);
  }

  /** False also for a user who may not read them, since permissions from before the indexes must go on working. */
  public static boolean exist(ClusterLink link) throws IOException {
    return read(link).map(catalogs -> !catalogs.isEmpty()).orElse(false);
  }

  /** The catalog of database 0 at a moment that a lease keeps. */
  public static IndexCatalog ofFirstDatabase(ClusterLink link, long ts) throws IOException {
    List<RespReply> order = ReplyParts.items(link.call("SNAPSHOT", "DATABASES", ts));
    byte[] row = RedisKeys.catalog(order.isEmpty() ? 0 : (int) ReplyParts.integer(order.getFirst()));
    List<WriteCommand> commands = new ArrayList<>();
    PastReader.snapshot(link, ts, ReplyParts.text(SnapshotCursor.at(new KeyRange(row, RedisKeys.after(row))).toReply()),
        page -> commands.addAll(page.commands()));
    IndexCatalog catalog = IndexCatalog.EMPTY;
    for (WriteCommand command : commands) catalog = CatalogCommands.apply(command, catalog);
    return catalog;
  }
}
