package io.vertikv.client;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Raw keys: an ordered map of bytes, beside all databases and never mixed with them. Each call is linearizable, and one on several keys
 * is done as a whole or not at all, wherever they lie. Those on ranges go through the regions one after the other: each part is as of
 * one moment, the whole is not. For more, use a transaction: {@link #run}.
 *
 * <p>A write that fails with {@link FailureCode#UNKNOWN} may or may not take effect.
 */
public final class RawClient extends RawReader {
  private final RawLine line;

  /** Internal: programs use {@link VertikvClient#raw}. */
  public RawClient(Vertx vertx, RawLine line) {
    super(vertx);
    this.line = line;
  }

  @Override
  Future<Reply> read(List<Buffer> command, RawLine.Effect effect, boolean atomic) { return line.ask(command, effect); }

  public Future<Void> put(Buffer key, Buffer value) {
    return ask("RAW.SET", key, value).mapEmpty();
  }

  /** The key dies after so long. */
  public Future<Void> put(Buffer key, Buffer value, long ttlMillis) {
    return ask("RAW.SET", key, value, Buffer.buffer("PX"), Command.number(ttlMillis)).mapEmpty();
  }

  /** All of them at once, or none. */
  public Future<Void> putAll(Map<Buffer, Buffer> entries) {
    if (entries.isEmpty()) return Future.succeededFuture();
    return line.ask(Command.putAll(entries), RawLine.Effect.WRITE).mapEmpty();
  }

  /** As {@link #putAll(Map)}. Of entries with one key, the last counts. */
  public Future<Void> putAll(List<KeyValue> entries) {
    if (entries.isEmpty()) return Future.succeededFuture();
    List<Buffer> command = Command.of("RAW.MSET");
    for (KeyValue entry : entries) {
      command.add(entry.key());
      command.add(entry.value());
    }
    return line.ask(command, RawLine.Effect.WRITE).mapEmpty();
  }

  /** True when there was one. */
  public Future<Boolean> delete(Buffer key) {
    return ask("RAW.DEL", key).map(reply -> reply.integer() == 1);
  }

  /** All of them at once, or none. Tells how many there were. */
  public Future<Long> deleteAll(List<Buffer> keys) {
    if (keys.isEmpty()) return Future.succeededFuture(0L);
    return ask("RAW.DEL", keys.toArray(Buffer[]::new)).map(Reply::integer);
  }

  /**
   * Sets the key only if it holds what is expected, or is absent when that is null. True when it did.
   */
  public Future<Boolean> compareAndSet(Buffer key, Buffer expected, Buffer value) {
    Future<Reply> reply = expected == null
        ? ask("RAW.CAS", key, Buffer.buffer("ABSENT"), value)
        : ask("RAW.CAS", key, Buffer.buffer("IS"), expected, value);
    return reply.map(answered -> answered.items().get(0).integer() == 1);
  }

  /** Region by region: where it fails some of them may be gone, whatever the failure's code says. */
  public Future<Void> deleteRange(RawRange range) {
    return repeat(range, rest -> ask("RAW.DELRANGE", rest.from(), rest.to()).map(rest::after));
  }

  /** A serializable transaction, see {@link #begin(RawMode)}. */
  public RawTransaction begin() {
    return begin(RawMode.SERIALIZABLE);
  }

  /** A transaction that the caller ends. It starts on a node with its first read. */
  public RawTransaction begin(RawMode mode) {
    return new RawTransaction(vertx, line, mode.begin(), mode != RawMode.SERIALIZABLE);
  }

  /** A read-only transaction that sees the snapshot of another one ({@link RawTransaction#timestamp}), while that is kept. */
  public RawTransaction beginAsOf(long timestamp) {
    return new RawTransaction(vertx, line, Command.words("BEGIN", "READONLY", "AT", Long.toString(timestamp)), true);
  }

  /** Serializable, see {@link #run(RawMode, Function)}. */
  public <T> Future<T> run(Function<RawTransaction, Future<T>> work) {
    return run(RawMode.SERIALIZABLE, work);
  }

  /**
   * Does the work in a transaction, commits it, and returns the work's result. After a failure that is
   * {@linkplain FailureCode#worthRepeating worth repeating} it starts again, ten times at most, so the work must change nothing
   * but the transaction. If the work fails, the transaction is rolled back.
   */
  public <T> Future<T> run(RawMode mode, Function<RawTransaction, Future<T>> work) {
    return TransactionClient.repeat(vertx, () -> {
      RawTransaction transaction = begin(mode);
      return Future.succeededFuture(transaction).compose(work).compose(result -> transaction.commit().map(result),
          failure -> transaction.rollback().transform(dropped -> Future.failedFuture(failure)));
    }, 1);
  }

  /** Internal: as {@link #getAll}, for the SQL layer's guesses. The values may be outdated. */
  public Future<List<Buffer>> guessAll(List<Buffer> keys) {
    return line.ask(Command.of("RAW.MGET", keys.toArray(Buffer[]::new)), RawLine.Effect.STALE_READ)
        .map(RawReader::values);
  }

  /** Internal: a form of SQL.LOGIN, by which the SQL layer takes its locks. It may wait. */
  public Future<Reply> sqlLogin(List<String> arguments) {
    return line.ask(Command.of("SQL.LOGIN", arguments.stream().map(Buffer::buffer).toArray(Buffer[]::new)),
        RawLine.Effect.ANY);
  }

  private Future<Reply> ask(String command, Buffer... arguments) {
    return line.ask(Command.of(command, arguments), RawLine.Effect.WRITE);
  }
}
