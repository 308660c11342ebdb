package io.vertikv.search.command;

import io.vertikv.redis.command.Args;
import io.vertikv.redis.index.IndexCatalog;
import io.vertikv.redis.index.IndexSpec;
import io.vertikv.redis.reply.CommandError;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.KeyEntry;
import io.vertikv.redis.type.RedisKeys;
import io.vertikv.redis.type.Slice;
import io.vertikv.resp.session.Session;
import io.vertikv.search.cluster.IndexQueries;
import io.vertikv.search.document.DocumentReader;
import io.vertikv.txn.Tx;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * FT.DROPINDEX with DD: deletes the documents in transactions of a few hundred, and the index last. So after a failure the same command
 * goes on where it has stopped. For its session's loop.
 */
final class DocumentRemoval {
  private static final int PAGE_KEYS = 256;
  private static final CommandError CHANGED = new CommandError(ErrorKind.TRY_AGAIN, "the index was changed meanwhile");

  private final Session session;
  private final Args command;
  private final IndexQueries queries;
  private final String name;
  private final Consumer<RespReply> then;
  private IndexSpec index;
  private int db;
  /** At first twice the documents of the first query, so that writers cannot keep the command from ending; negative: not known yet. */
  private long keysLeft = -1;
  private long deleted;

  DocumentRemoval(Session session, Args command, IndexQueries queries, String name, Consumer<RespReply> then) {
    this.session = session;
    this.command = command;
    this.queries = queries;
    this.name = name;
    this.then = then;
  }

  void start() {
    queries.withCatalog(session, catalog -> {
      index = catalog.find(name);
      db = CatalogTransaction.database(session);
      if (index == null) return RespReply.error(IndexCatalog.UNKNOWN_INDEX.text());
      return IndexQueries.permits(session, command, index, true)
          ? RespReply.OK
          : RespReply.error(IndexQueries.NOT_PERMITTED.text());
    }, reply -> {
      if (reply instanceof RespReply.Failure) then.accept(reply);
      else search();
    });
  }

  private void search() {
    byte[][] words = Stream.of("FT.SEARCH", index.name(), "*", "NOCONTENT", "LIMIT", "0", Integer.toString(PAGE_KEYS))
        .map(word -> word.getBytes(StandardCharsets.UTF_8)).toArray(byte[][]::new);
    queries.runFor(session, command, Args.of(0, words), 2, reply -> {
      if (reply instanceof RespReply.Array(List<RespReply> items)) delete(items);
      else end(reply);
    });
  }

  /** @param found the total, and keys */
  private void delete(List<RespReply> found) {
    if (keysLeft < 0) keysLeft = 2 * ((RespReply.Int) found.getFirst()).value();
    List<Key> keys = found.stream().skip(1).map(RespReply.Bulk.class::cast)
        .map(key -> new Key(db, new Slice(key.array(), key.offset(), key.length()).toByteArray())).toList();
    if (keys.isEmpty() || keysLeft == 0) {
      CatalogTransaction.change(session, (_, catalog) -> unchanged(catalog).without(index), this::end);
      return;
    }
    List<byte[]> headers = Stream.concat(keys.stream().map(Key::header), Stream.of(RedisKeys.catalog(db))).toList();
    int[] count = {0};
    CatalogTransaction.run(session, db, headers, tx -> {
      // Another index of the same name may have other keys.
      unchanged(IndexCatalog.read(tx, db));
      count[0] = deleteDocuments(tx, index, keys);
    }, failure -> {
      if (failure != null) {
        end(RespReply.error(failure.text()));
        return;
      }
      keysLeft = Math.max(0, keysLeft - keys.size());
      deleted += count[0];
      search();
    });
  }

  /** Leaves the keys alone that have got another kind of value since the query. Returns how many were deleted. */
  static int deleteDocuments(Tx tx, IndexSpec index, List<Key> keys) {
    DocumentReader reader = new DocumentReader(index);
    int count = 0;
    for (Key key : keys) {
      boolean isDocument = reader.covers(key, tx);
      tx.execution().dropKept();
      if (!isDocument) continue;
      KeyEntry.of(tx, key).delete();
      count++;
    }
    return count;
  }

  private IndexCatalog unchanged(IndexCatalog catalog) {
    if (!index.equals(catalog.find(index.name()))) throw CHANGED;
    return catalog;
  }

  /** Any other error would tell the client that nothing was done. */
  private void end(RespReply reply) {
    then.accept(deleted > 0 && reply instanceof RespReply.Failure(String reason)
        ? RespReply
            .error(ErrorKind.UNKNOWN.text(deleted + " documents were deleted before the command failed: " + reason))
        : reply);
  }
}
