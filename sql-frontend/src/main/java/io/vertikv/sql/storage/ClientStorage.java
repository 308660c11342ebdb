package io.vertikv.sql.storage;

import io.vertikv.client.Expectation;
import io.vertikv.client.KeyValue;
import io.vertikv.client.RawClient;
import io.vertikv.client.RawMode;
import io.vertikv.client.RawRange;
import io.vertikv.client.RawTransaction;
import io.vertikv.client.Reply;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;

/** The storage of a process that reaches the cluster through the Java client. */
public final class ClientStorage extends ClientReader implements Storage {
  private final RawClient raw;

  public ClientStorage(RawClient raw) {
    super(raw);
    this.raw = raw;
  }

  @Override
  public Future<List<Buffer>> guessAll(List<Buffer> keys) { return raw.guessAll(keys); }

  @Override
  public Future<Void> put(Buffer key, Buffer value) { return raw.put(key, value); }

  @Override
  public Future<Void> put(Buffer key, Buffer value, long ttlMillis) { return raw.put(key, value, ttlMillis); }

  @Override
  public Future<Void> putAll(List<KeyValue> entries) { return raw.putAll(entries); }

  @Override
  public Future<Void> deleteAll(List<Buffer> keys) { return raw.deleteAll(keys).mapEmpty(); }

  @Override
  public Future<Void> deleteRange(RawRange range) { return raw.deleteRange(range); }

  @Override
  public Future<Boolean> compareAndSet(Buffer key, Buffer expected, Buffer value) {
    return raw.compareAndSet(key, expected, value);
  }

  @Override
  public StorageTransaction begin(RawMode mode) { return new Transaction(raw.begin(mode)); }

  @Override
  public Future<Reply> lockRequest(List<String> arguments) { return raw.sqlLogin(arguments); }

  @Override
  public Future<Integer> clusterVersion() {
    return raw.sqlLogin(List.of("VERSION")).map(version -> (int) version.integer());
  }

  private static final class Transaction extends ClientReader implements StorageTransaction {
    private final RawTransaction open;

    Transaction(RawTransaction open) {
      super(open);
      this.open = open;
    }

    @Override
    public Future<List<Buffer>> lockAll(List<Buffer> keys) { return open.lockAll(keys); }

    @Override
    public Future<Void> put(Buffer key, Buffer value) { return open.put(key, value); }

    @Override
    public Future<Void> put(Buffer key, Buffer value, long ttlMillis) { return open.put(key, value, ttlMillis); }

    @Override
    public Future<Void> delete(Buffer key) { return open.delete(key); }

    @Override
    public Future<Void> savepoint(String name) { return open.savepoint(name); }

    @Override
    public Future<Void> rollbackTo(String name) { return open.rollbackTo(name); }

    @Override
    public Future<Void> release(String name) { return open.release(name); }

    @Override
    public Future<Void> start() { return open.timestamp().mapEmpty(); }

    @Override
    public Future<Void> expect(List<Expectation> expectations) { return open.expect(expectations); }

    @Override
    public Future<Void> commitBefore(long millis) { return open.commitBefore(millis); }

    @Override
    public Future<Void> commit() { return open.commit(); }

    @Override
    public Future<Void> rollback() { return open.rollback(); }
  }
}
