package io.vertikv.sql.notify;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.Scan;
import io.vertikv.client.VertikvException;
import io.vertikv.client.tuple.Tuple;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The log of notifications in raw keys. It takes no locks, so a slow or dead server delays no other. */
public record RawNotificationLog(Storage storage) implements NotificationLog {
  /** Longer than a {@link NotificationFeed} goes on without a read. */
  private static final long KEPT_MILLIS = 120_000;
  private static final int MOVED_BATCHES_MAX = 256;
  private static final int MOVE_TRIES_MAX = 20;
  private static final int READ_BATCHES_MAX = 64;

  @Override
  public Future<Void> submit(List<KeyValue> entries) { return storage.putAll(entries); }

  /** An outbox of several pages is read in a snapshot, because a later page could else show an entry without its predecessor. */
  @Override
  public Future<Void> publish() {
    Scan outbox = Scan.of(NotificationKeys.OUTBOX).pageSize(MOVED_BATCHES_MAX);
    return storage.page(outbox).compose(page -> {
      if (page.rest() == null) return move(page.entries());
      StorageTransaction snapshot = storage.begin(RawMode.READ_ONLY);
      Promise<Void> moved = Promise.promise();
      movePages(snapshot, outbox, moved);
      return moved.future().eventually(snapshot::rollback);
    });
  }

  private void movePages(StorageTransaction snapshot, Scan rest, Promise<Void> moved) {
    snapshot.page(rest).compose(page -> move(page.entries()).map(page)).onComplete(page -> {
      if (page.rest() == null) moved.complete();
      else movePages(snapshot, page.rest(), moved);
    }, moved::fail);
  }

  private Future<Void> move(List<KeyValue> entries) {
    return entries.isEmpty() ? Future.succeededFuture() : move(entries, MOVE_TRIES_MAX);
  }

  /** A conflict means that another server has just published, most likely these entries too. So the next try needs no pause. */
  private Future<Void> move(List<KeyValue> entries, int tries) {
    StorageTransaction transaction = storage.begin(RawMode.SERIALIZABLE);
    return append(transaction, entries).compose(_ -> transaction.commit()).eventually(transaction::rollback)
        .recover(failure -> tries > 1 && failure instanceof VertikvException refusal && refusal.code().worthRepeating()
            ? move(entries, tries - 1)
            : Future.failedFuture(failure));
  }

  /** Skips the entries that another server has moved since they were read. A write that fails also fails the commit. */
  private static Future<Void> append(StorageTransaction transaction, List<KeyValue> entries) {
    List<Buffer> keys = Stream.concat(entries.stream().map(KeyValue::key), Stream.of(NotificationKeys.END)).toList();
    return transaction.getAll(keys).compose(values -> {
      long first = number(values.getLast());
      long end = first;
      for (int i = 0; i < entries.size(); i++) {
        if (!entries.get(i).value().equals(values.get(i))) continue;
        transaction.put(NotificationKeys.log(end++), values.get(i), KEPT_MILLIS);
        transaction.delete(keys.get(i));
      }
      return end == first ? Future.succeededFuture() : transaction.put(NotificationKeys.END, Tuple.packed(end));
    });
  }

  @Override
  public Future<KeyValue> firstUnpublished() {
    return storage.scan(Scan.of(NotificationKeys.OUTBOX).limit(1))
        .map(entries -> entries.isEmpty() ? null : entries.getFirst());
  }

  @Override
  public Future<Long> end() { return storage.get(NotificationKeys.END).map(RawNotificationLog::number); }

  private static long number(Buffer stored) { return stored == null ? 0 : Tuple.unpack(stored).getLong(0); }

  @Override
  public Future<List<NotificationBatch>> read(long from, long end) {
    RawRange range = new RawRange(NotificationKeys.log(from), NotificationKeys.log(end));
    return storage.scan(Scan.of(range).limit(READ_BATCHES_MAX))
        .map(entries -> {
          List<NotificationBatch> batches = new ArrayList<>();
          for (KeyValue entry : entries) {
            if (!entry.key().equals(NotificationKeys.log(from + batches.size()))) break;
            batches.add(NotificationBatch.decode(entry.value()));
          }
          return batches;
        });
  }
}
