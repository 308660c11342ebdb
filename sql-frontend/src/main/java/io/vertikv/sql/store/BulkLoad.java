package io.vertikv.sql.store;

import java.util.ArrayDeque;
import java.util.Deque;
import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.VertikvException;
import io.vertikv.client.retry.ClientBackoff;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * Fills a table or an index that no other transaction knows yet. It writes outside of transactions, so its size has no limit. Its keys are
 * marked as garbage meanwhile, and the transaction that has made them removes the marks when it commits.
 */
public final class BulkLoad implements AutoCloseable {
  /** The value of a mark that a cleaner may replace once the lease has ended. The owner then conflicts with that. */
  static final String LOADING = "loading";
  private static final int PART_BYTES = 512 << 10;
  private static final int PART_KEYS = 2_048;
  /** The event loop takes one part while the log syncs another. */
  private static final int SENT_PARTS_MAX = 2;
  /** A smaller load is written by its owner. */
  private static final int LOAD_BYTES_MIN = 16 << 10;
  private static final int PUT_TRIES_MAX = 10;
  private static final ClientBackoff PUT_BACKOFF = new ClientBackoff(10, 1_000);

  private final StoreTransaction owner;
  private final Storage raw;
  private final Waits waits;
  private final TableWriter writer;
  private final List<IndexLayout> indexes;
  private final List<Buffer> marks;
  private final BiFunction<IndexLayout, Object[], RuntimeException> duplicate;
  /** For each index. A key beyond it is free, so sorted rows need no reads. */
  private final byte[][] greatest;
  private final List<TableWriter.NewKey> doubtful = new ArrayList<>();
  private List<KeyValue> part = new ArrayList<>();
  private long partBytes;
  /** The last parts, which the store writes while the next is made. A result is the values of the marks. Empty before the first part. */
  private final Deque<Future<List<Buffer>>> sent = new ArrayDeque<>();
  private volatile boolean mayPutAll = true;

  /** @param owner has not read or written the indexes, and forgets them if it returns to a savepoint before this */
  public BulkLoad(StoreTransaction owner, TableLayout table, List<IndexLayout> indexes,
      BiFunction<IndexLayout, Object[], RuntimeException> duplicate) {
    this.owner = owner.serving(table);
    this.indexes = indexes;
    this.duplicate = duplicate;
    raw = owner.raw();
    waits = owner.waits();
    writer = new TableWriter(owner, table, duplicate);
    if (indexes.getFirst().kind() == IndexLayout.Kind.ROWS)
      this.owner.use(table.withIndexes(indexes.getFirst(), List.of()));
    marks = indexes.stream().map(index -> SqlKeys.garbage(index.id())).toList();
    greatest = new byte[indexes.size()][0];
  }

  public void add(Object[] row) {
    if (owner instanceof TemporaryTransaction) addToMemory(row);
    else addToPart(row);
  }

  /** The keys of a temporary table have an undo log, so they need no marks. */
  private void addToMemory(Object[] row) {
    waits.check();
    for (IndexLayout index : indexes) {
      KeyValue entry = writer.entry(index, row);
      if (index.kind() != IndexLayout.Kind.PLAIN && owner.get(entry.key()) != null) throw duplicate.apply(index, row);
      owner.put(entry.key(), entry.value());
    }
  }

  private void addToPart(Object[] row) {
    for (int i = 0; i < indexes.size(); i++) {
      IndexLayout index = indexes.get(i);
      KeyValue entry = writer.entry(index, row);
      part.add(entry);
      partBytes += entry.key().length() + entry.value().length();
      if (index.kind() == IndexLayout.Kind.PLAIN) continue;
      byte[] key = entry.key().getBytes();
      if (Arrays.compareUnsigned(key, greatest[i]) > 0) greatest[i] = key;
      else doubtful.add(new TableWriter.NewKey(index, index.withOnlyIndexed(row), entry));
    }
    if (partBytes >= PART_BYTES || part.size() >= PART_KEYS) send();
  }

  private void send() {
    waits.check();
    if (sent.isEmpty()) waits.await(renewLeases().compose(_ -> mark(Buffer.buffer(LOADING))));
    if (sent.size() == SENT_PARTS_MAX) {
      requireMarks(waits.await(sent.getFirst()));
      sent.removeFirst();
    }
    if (!doubtful.isEmpty()) {
      awaitSent();
      requireFree();
    }
    sent.add(Future.join(renewLeases(), put(part)).compose(_ -> raw.getAll(marks)));
    doubtful.clear();
    part = new ArrayList<>();
    partBytes = 0;
  }

  private void awaitSent() {
    for (Future<List<Buffer>> each : sent) requireMarks(waits.await(each));
  }

  private void requireFree() {
    Set<Buffer> seen = new HashSet<>();
    Set<Buffer> repeated = new HashSet<>();
    for (KeyValue entry : part) if (!seen.add(entry.key())) repeated.add(entry.key());
    List<Buffer> keys = doubtful.stream().map(each -> each.entry().key()).toList();
    List<Buffer> stored = sent.isEmpty() ? Collections.nCopies(keys.size(), null) : waits.await(raw.getAll(keys));
    for (int i = 0; i < keys.size(); i++)
      if (stored.get(i) != null || repeated.contains(keys.get(i)))
        throw duplicate.apply(doubtful.get(i).index(), doubtful.get(i).row());
  }

  /** A user of SQL need not have the right to RAW.MSET. A transaction is also tried again after a passing failure. */
  private Future<Void> put(List<KeyValue> entries) {
    if (!mayPutAll) return putEach(entries, 1);
    return raw.putAll(entries).recover(failure -> {
      if (!(failure instanceof VertikvException known) || !known.code().nothingDone())
        return Future.failedFuture(failure);
      mayPutAll = known.code().worthRepeating();
      return putEach(entries, 1);
    });
  }

  private Future<Void> putEach(List<KeyValue> entries, int tries) {
    StorageTransaction all = raw.begin(RawMode.SERIALIZABLE);
    return Future.all(entries.stream().map(entry -> all.put(entry.key(), entry.value())).toList())
        .compose(_ -> all.commit()).eventually(all::rollback).recover(failure -> {
          if (tries == PUT_TRIES_MAX || !(failure instanceof VertikvException known && known.code().worthRepeating()))
            return Future.failedFuture(failure);
          Promise<Void> rested = Promise.promise();
          waits.scheduler().after(PUT_BACKOFF.millisAfter(tries), rested::complete);
          return rested.future().compose(_ -> putEach(entries, tries + 1));
        });
  }

  private Future<?> renewLeases() {
    return Future.all(indexes.stream()
        .map(index -> raw.put(SqlKeys.build(index.id()), Buffer.buffer(), StoreTransaction.LEASE_MILLIS)).toList());
  }

  private Future<?> mark(Buffer value) { return Future.all(marks.stream().map(key -> raw.put(key, value)).toList()); }

  private void requireMarks(List<Buffer> values) {
    if (values.stream().allMatch(Buffer.buffer(LOADING)::equals)) return;
    // The last parts may have come after the cleaner.
    close();
    waits.await(mark(Buffer.buffer()));
    throw SqlState.SERIALIZATION_FAILURE
        .error("the loaded rows were removed, because the statement made no progress for a minute");
  }

  public void finish() {
    if (sent.isEmpty() && partBytes < LOAD_BYTES_MIN) {
      requireFree();
      for (KeyValue entry : part) owner.put(entry.key(), entry.value());
      return;
    }
    send();
    awaitSent();
    owner.cache().clear();
    requireMarks(owner.getAll(marks));
    for (Buffer mark : marks) owner.put(mark, null);
  }

  /** Waits for the last parts, which a cleaner would miss otherwise. If one fails, the load has failed already. */
  @Override
  public void close() {
    for (Future<List<Buffer>> each : sent) waits.awaitToTheEnd(each.otherwiseEmpty());
  }
}
