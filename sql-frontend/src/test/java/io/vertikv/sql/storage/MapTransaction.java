package io.vertikv.sql.storage;

import io.vertikv.client.Expectation;
import io.vertikv.client.RawMode;
import io.vertikv.client.VertikvException;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A read-only or serializable transaction of a {@link MapStorage}. The commit runs all reads and writes again on the newest map, and fails
 * if a read has another result. A locking read keeps nobody waiting, so a rival's write fails the commit instead.
 */
final class MapTransaction extends MapReader implements StorageTransaction {
  /** @param value null: the key is deleted */
  private record Write(Buffer key, Buffer value) {
    void applyTo(NavigableMap<Buffer, Buffer> all) { all.compute(key, (_, _) -> value); }
  }

  /** @param writes those that the read has seen */
  private record Read(List<Write> writes, Function<NavigableMap<Buffer, Buffer>, ?> read, Object result) {}

  private record Savepoint(String name, int writes) {}

  private final MapStorage storage;
  private final boolean readOnly;
  private final List<Read> reads = new ArrayList<>();
  private final List<Savepoint> savepoints = new ArrayList<>();
  private final List<Write> writes = new ArrayList<>();
  /** Null until a read-only transaction has started. */
  private NavigableMap<Buffer, Buffer> snapshot;
  private List<Expectation> expectations = List.of();
  private long deadlineMillis = Long.MAX_VALUE;
  /** Null while the transaction is open. */
  private VertikvException end;

  MapTransaction(MapStorage storage, RawMode mode) {
    if (mode == RawMode.SNAPSHOT) throw new IllegalArgumentException("SQL begins no transaction of the mode " + mode);
    this.storage = storage;
    readOnly = mode == RawMode.READ_ONLY;
  }

  private static NavigableMap<Buffer, Buffer> with(NavigableMap<Buffer, Buffer> stored, List<Write> writes) {
    if (writes.isEmpty()) return stored;
    NavigableMap<Buffer, Buffer> all = new TreeMap<>(stored);
    for (Write write : writes) write.applyTo(all);
    return all;
  }

  @Override
  synchronized <T> T read(Function<NavigableMap<Buffer, Buffer>, T> read) {
    if (end != null) throw end;
    start();
    if (readOnly) return read.apply(snapshot);
    T result = read.apply(with(storage.snapshot(), writes));
    reads.add(new Read(List.copyOf(writes), read, result));
    return result;
  }

  @Override
  public synchronized Future<Void> start() {
    if (readOnly && snapshot == null) snapshot = storage.snapshot();
    return Future.succeededFuture();
  }

  private synchronized Future<Void> step(boolean isWrite, Runnable step) {
    if (end == null && isWrite && readOnly) end = VertikvException.of("ERR the transaction only reads");
    if (end != null) return Future.failedFuture(end);
    step.run();
    return Future.succeededFuture();
  }

  @Override
  public Future<List<Buffer>> getAll(List<Buffer> keys) {
    storage.beforeRead(keys);
    return super.getAll(keys);
  }

  @Override
  public Future<List<Buffer>> lockAll(List<Buffer> keys) { return step(true, () -> {}).compose(_ -> getAll(keys)); }

  @Override
  public Future<Void> put(Buffer key, Buffer value) {
    return step(true, () -> writes.add(new Write(key.copy(), value.copy())));
  }

  @Override
  public Future<Void> put(Buffer key, Buffer value, long ttlMillis) { return put(key, value); }

  @Override
  public Future<Void> delete(Buffer key) { return step(true, () -> writes.add(new Write(key.copy(), null))); }

  @Override
  public Future<Void> savepoint(String name) {
    return step(false, () -> savepoints.add(new Savepoint(name, writes.size())));
  }

  @Override
  public Future<Void> rollbackTo(String name) {
    return step(false, () -> {
      dropSavepointsAfter(name);
      writes.subList(savepoints.getLast().writes, writes.size()).clear();
    });
  }

  @Override
  public Future<Void> release(String name) {
    return step(false, () -> {
      dropSavepointsAfter(name);
      savepoints.removeLast();
    });
  }

  private void dropSavepointsAfter(String name) {
    while (!savepoints.getLast().name.equals(name)) savepoints.removeLast();
  }

  @Override
  public Future<Void> expect(List<Expectation> expected) { return step(true, () -> expectations = expected); }

  private static boolean holds(Expectation expected, Buffer stored) {
    return switch (expected.state()) {
      case ABSENT -> stored == null;
      case IS -> expected.value().equals(stored);
      case PRESENT -> stored != null;
      case ANY -> true;
    };
  }

  @Override
  public Future<Void> commitBefore(long millis) { return step(true, () -> deadlineMillis = millis); }

  @Override
  public synchronized Future<Void> commit() {
    if (end != null) return Future.failedFuture(end);
    boolean committed = readOnly || storage.change(next -> {
      if (System.currentTimeMillis() >= deadlineMillis) return false;
      for (Expectation each : expectations) {
        if (!holds(each, next.get(each.key()))) return false;
        if (each.lockName() != 0 && !storage.locks().passRowLock(each.lockName())) return false;
      }
      for (Read each : reads) if (!Objects.equals(each.read.apply(with(next, each.writes)), each.result)) return false;
      for (Write write : writes) write.applyTo(next);
      return true;
    });
    rollback();
    if (committed && storage.losesAnswer(writes.stream().map(Write::key).toList()))
      return Future.failedFuture(VertikvException.of("UNKNOWN No answer came."));
    return committed
        ? Future.succeededFuture()
        : Future.failedFuture(VertikvException.of("CONFLICT What the transaction has read was changed."));
  }

  @Override
  public synchronized Future<Void> rollback() {
    if (end == null) end = VertikvException.of("ERR the transaction has already been ended");
    return Future.succeededFuture();
  }
}
