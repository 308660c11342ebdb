package io.vertikv.sql.storage;

import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.Reply;
import io.vertikv.client.VertikvException;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A cluster of one region in a map, for all sessions of a test. Each commit replaces the map, so a snapshot is a reference to an old one.
 * Keys do not expire, because no test lasts as long as the shortest time to live of SQL.
 */
public final class MapStorage extends MapReader implements Storage {
  private static final int CLUSTER_VERSION = 32;

  private final MapLocks locks;
  private volatile NavigableMap<Buffer, Buffer> stored = new TreeMap<>(ORDER);
  private volatile NavigableMap<Buffer, Buffer> previous = stored;
  private volatile Predicate<List<Buffer>> losesAnswer = _ -> false;
  private volatile Predicate<List<Buffer>> losesAnswerOfWrite = _ -> false;
  private volatile Consumer<List<Buffer>> beforeRead = _ -> {};
  private volatile boolean refusesRangeDeletions;

  public MapStorage(Vertx vertx) { locks = new MapLocks(vertx.getOrCreateContext()); }

  @Override
  synchronized <T> T read(Function<NavigableMap<Buffer, Buffer>, T> read) { return read.apply(stored); }

  MapLocks locks() { return locks; }

  /** Blocks until a session has had to wait for a lock on a row. */
  public void awaitFirstRowWait() throws InterruptedException, ExecutionException {
    locks.firstRowWait().get();
  }

  /** The test gets the written keys of each transaction that has committed, on its thread. If it holds, the outcome is UNKNOWN. */
  public void loseAnswers(Predicate<List<Buffer>> test) {
    losesAnswer = test;
  }

  /** As {@link #loseAnswers}, for the puts and deletions of keys outside of transactions. */
  public void loseAnswersOfWrites(Predicate<List<Buffer>> test) {
    losesAnswerOfWrite = test;
  }

  private Future<Void> answerOfWrite(List<Buffer> keys) {
    return losesAnswerOfWrite.test(keys)
        ? Future.failedFuture(VertikvException.of("UNKNOWN No answer came."))
        : Future.succeededFuture();
  }

  boolean losesAnswer(List<Buffer> writtenKeys) { return losesAnswer.test(writtenKeys); }

  /** The action gets the keys that a transaction is about to read together, on its thread. */
  public void beforeEachRead(Consumer<List<Buffer>> action) {
    beforeRead = action;
  }

  void beforeRead(List<Buffer> keys) { beforeRead.accept(keys); }

  public void refuseRangeDeletions(boolean refuses) { refusesRangeDeletions = refuses; }

  synchronized NavigableMap<Buffer, Buffer> snapshot() { return stored; }

  /** Makes the change at one moment. It is dropped if it returns false. */
  synchronized boolean change(Predicate<NavigableMap<Buffer, Buffer>> change) {
    NavigableMap<Buffer, Buffer> next = new TreeMap<>(stored);
    if (!change.test(next)) return false;
    previous = stored;
    stored = next;
    return true;
  }

  private Future<Void> write(Consumer<NavigableMap<Buffer, Buffer>> write) {
    change(next -> {
      write.accept(next);
      return true;
    });
    return Future.succeededFuture();
  }

  /** Misses the last change, so that guesses are often wrong. */
  @Override
  public Future<List<Buffer>> guessAll(List<Buffer> keys) {
    return Future.succeededFuture(keys.stream().map(previous::get).toList());
  }

  @Override
  public Future<Void> put(Buffer key, Buffer value) { return putAll(List.of(new KeyValue(key, value))); }

  @Override
  public Future<Void> put(Buffer key, Buffer value, long ttlMillis) { return put(key, value); }

  @Override
  public Future<Void> putAll(List<KeyValue> entries) {
    return write(next -> entries.forEach(entry -> next.put(entry.key().copy(), entry.value().copy())))
        .compose(_ -> answerOfWrite(entries.stream().map(KeyValue::key).toList()));
  }

  @Override
  public Future<Void> deleteAll(List<Buffer> keys) {
    return write(next -> keys.forEach(next::remove)).compose(_ -> answerOfWrite(keys));
  }

  @Override
  public Future<Void> deleteRange(RawRange range) {
    return refusesRangeDeletions
        ? Future.failedFuture(VertikvException.of("TRYAGAIN The region has no leader."))
        : write(next -> within(next, range).clear());
  }

  @Override
  public Future<Boolean> compareAndSet(Buffer key, Buffer expected, Buffer value) {
    return Future.succeededFuture(change(next -> Objects.equals(next.put(key.copy(), value.copy()), expected)));
  }

  @Override
  public StorageTransaction begin(RawMode mode) { return new MapTransaction(this, mode); }

  @Override
  public Future<Reply> lockRequest(List<String> arguments) { return locks.ask(arguments); }

  @Override
  public Future<Integer> clusterVersion() { return Future.succeededFuture(CLUSTER_VERSION); }
}
