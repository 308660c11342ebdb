package io.vertikv.proof.decoders;

import io.vertikv.client.Expectation;
import io.vertikv.client.KeyValue;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.Reply;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.storage.StorageTransaction;
import io.vertikv.sql.store.SqlVersions;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The raw keys of SQL in a map, for one session at a time. Without rivals, each lock is granted, and a transaction can write at once and
 * undo that later. Keys do not expire.
 */
final class ScratchStorage extends ScratchReader implements Storage {
  private static final int VERB_AT = 4;

  ScratchStorage() { super(new TreeMap<>((one, other) -> Arrays.compareUnsigned(one.getBytes(), other.getBytes()))); }

  ScratchStorage(ScratchStorage copied) { super(new TreeMap<>(copied.keys)); }

  private static Future<Void> done(Runnable step) {
    step.run();
    return Future.succeededFuture();
  }

  @Override
  public Future<List<Buffer>> guessAll(List<Buffer> asked) { return getAll(asked); }

  @Override
  public Future<Void> put(Buffer key, Buffer value) { return done(() -> keys.put(key.copy(), value.copy())); }

  @Override
  public Future<Void> put(Buffer key, Buffer value, long ttlMillis) { return put(key, value); }

  @Override
  public Future<Void> putAll(List<KeyValue> entries) {
    return done(() -> entries.forEach(entry -> keys.put(entry.key().copy(), entry.value().copy())));
  }

  @Override
  public Future<Void> deleteAll(List<Buffer> deleted) { return done(() -> deleted.forEach(keys::remove)); }

  @Override
  public Future<Void> deleteRange(RawRange range) { return done(within(range)::clear); }

  @Override
  public Future<Boolean> compareAndSet(Buffer key, Buffer expected, Buffer value) {
    return Objects.equals(keys.get(key), expected) ? put(key, value).map(true) : Future.succeededFuture(false);
  }

  @Override
  public StorageTransaction begin(RawMode mode) { return new UndoneWrites(keys); }

  /** The lease on the schema is refused, because its renewal expects an answer that is held back. */
  @Override
  public Future<Reply> lockRequest(List<String> arguments) {
    String status = arguments.get(VERB_AT).equals("LEASE") ? "TAKEN" : "GRANTED";
    return Future.succeededFuture(
        new Reply.Items(List.of(new Reply.Text(Buffer.buffer(status)), new Reply.Int(1), new Reply.Int(1))));
  }

  /** This version has all definitions, and no expectations in commits. */
  @Override
  public Future<Integer> clusterVersion() { return Future.succeededFuture(SqlVersions.ENUM_TYPES); }

  /** A transaction that keeps the old values of its keys. */
  private static final class UndoneWrites extends ScratchReader implements StorageTransaction {
    private record Savepoint(String name, int writes) {}

    /** A null value stands for an absent key. */
    private final List<KeyValue> overwritten = new ArrayList<>();
    private final List<Savepoint> savepoints = new ArrayList<>();

    UndoneWrites(NavigableMap<Buffer, Buffer> keys) { super(keys); }

    @Override
    public Future<List<Buffer>> lockAll(List<Buffer> locked) { return getAll(locked); }

    @Override
    public Future<Void> put(Buffer key, Buffer value) {
      return done(() -> overwritten.add(new KeyValue(key.copy(), keys.put(key.copy(), value.copy()))));
    }

    @Override
    public Future<Void> put(Buffer key, Buffer value, long ttlMillis) { return put(key, value); }

    @Override
    public Future<Void> delete(Buffer key) {
      return done(() -> overwritten.add(new KeyValue(key.copy(), keys.remove(key))));
    }

    @Override
    public Future<Void> savepoint(String name) {
      return done(() -> savepoints.add(new Savepoint(name, overwritten.size())));
    }

    @Override
    public Future<Void> rollbackTo(String name) {
      dropSavepointsAfter(name);
      return done(() -> undoAfter(savepoints.getLast().writes()));
    }

    @Override
    public Future<Void> release(String name) {
      dropSavepointsAfter(name);
      return done(savepoints::removeLast);
    }

    private void dropSavepointsAfter(String name) {
      while (!savepoints.getLast().name().equals(name)) savepoints.removeLast();
    }

    private void undoAfter(int writes) {
      while (overwritten.size() > writes) {
        KeyValue old = overwritten.removeLast();
        keys.compute(old.key(), (_, _) -> old.value());
      }
    }

    @Override
    public Future<Void> start() { return Future.succeededFuture(); }

    @Override
    public Future<Void> expect(List<Expectation> expectations) {
      throw new IllegalStateException("the cluster's version has no expectations");
    }

    @Override
    public Future<Void> commitBefore(long millis) { throw new IllegalStateException("only a lease sets a deadline"); }

    @Override
    public Future<Void> commit() { return done(overwritten::clear); }

    @Override
    public Future<Void> rollback() { return done(() -> undoAfter(0)); }
  }
}
