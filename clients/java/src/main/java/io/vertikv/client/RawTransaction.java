package io.vertikv.client;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A transaction over raw keys. Calls take effect in their order, even if the caller does not wait for each; reads see the
 * transaction's own writes. A scan may or may not see writes that are made while it runs. End it with {@link #commit} or
 * {@link #rollback}.
 *
 * <p>Writes and savepoints are held back and sent with the next read or the commit. Their futures succeed at once until 256 KiB or
 * 256 calls are held, so a writer that waits for them is slowed to the node's pace. Any failure discards the whole transaction:
 * all later calls, and the commit, fail with it.
 */
public final class RawTransaction extends RawReader {
  private final Conversation conversation;
  private final boolean readsSnapshot;
  private final Future<Reply> begun;
  /** The oldest first. The client checks names itself, because it holds the commands back. */
  private final List<String> savepoints = new ArrayList<>();

  RawTransaction(Vertx vertx, RawLine line, List<Buffer> begin, boolean readsSnapshot) {
    super(vertx);
    this.conversation = new Conversation(line, true);
    this.readsSnapshot = readsSnapshot;
    this.begun = conversation.beginLater(begin);
  }

  @Override
  Future<Reply> read(List<Buffer> command, RawLine.Effect effect, boolean atomic) {
    return conversation.ask(Command.copy(command), atomic ? Conversation.Use.ATOMIC_READ : Conversation.Use.READ);
  }

  /**
   * Of the snapshot, for {@link RawClient#beginAsOf}; 0 if the transaction is serializable. The snapshot is taken with the first read
   * or this call, whichever comes first.
   */
  public Future<Long> timestamp() {
    conversation.beginNow();
    return begun.map(reply -> reply instanceof Reply.Int timestamp ? timestamp.integer() : 0L);
  }

  /** A locking read: other writers of the key wait until this transaction ends. Null when there is none; it is locked all the same. */
  public Future<Buffer> lock(Buffer key) {
    return lockAll(List.of(key)).map(values -> values.get(0));
  }

  /** As {@link #getAll}, and locks the keys. */
  public Future<List<Buffer>> lockAll(List<Buffer> keys) {
    if (keys.isEmpty()) return Future.succeededFuture(List.of());
    return conversation.ask(Command.copy(Command.of("RAW.LOCK", keys.toArray(Buffer[]::new))), Conversation.Use.WRITE)
        .map(RawReader::values);
  }

  public Future<Void> put(Buffer key, Buffer value) { return write(Command.of("RAW.SET", key, value)); }

  /** @throws IllegalArgumentException if the time to live is not positive, or is absurdly long */
  public Future<Void> put(Buffer key, Buffer value, long ttlMillis) {
    // A node refuses such a time without failing the transaction, and COMMIT may be on its way by then.
    if (ttlMillis < 1 || ttlMillis > Long.MAX_VALUE / 2)
      throw new IllegalArgumentException("ttlMillis is " + ttlMillis);
    return write(Command.of("RAW.SET", key, value, Buffer.buffer("PX"), Command.number(ttlMillis)));
  }

  public Future<Void> putAll(Map<Buffer, Buffer> entries) {
    return entries.isEmpty() ? Future.succeededFuture() : write(Command.putAll(entries));
  }

  public Future<Void> delete(Buffer key) { return write(Command.of("RAW.DEL", key)); }

  public Future<Void> deleteAll(List<Buffer> keys) {
    return keys.isEmpty() ? Future.succeededFuture() : write(Command.of("RAW.DEL", keys.toArray(Buffer[]::new)));
  }

  /** Unlike the other writes it is sent at once, and takes a request for each page of the range. */
  public Future<Void> deleteRange(RawRange range) {
    Buffer to = range.to().copy();
    return conversation.askInPages(Command.of("RAW.DELRANGE", range.from().copy(), to),
        next -> next.isNil() ? null : Command.of("RAW.DELRANGE", next.bytes(), to)).mapEmpty();
  }

  /** Marks the present state. A name that is used again hides the earlier savepoint until it is released. */
  public Future<Void> savepoint(String name) {
    List<Buffer> command = Command.words("SAVEPOINT", name);
    synchronized (savepoints) {
      savepoints.add(name);
    }
    return conversation.hold(command, Conversation.Use.SAVEPOINT);
  }

  /** Undoes the writes since the savepoint, which stays. An unknown name fails the transaction. */
  public Future<Void> rollbackTo(String name) {
    return returnTo(name, true, Command.words("ROLLBACK", "TO", name));
  }

  /** Forgets the savepoint and all later ones, and keeps the writes. An unknown name fails the transaction. */
  public Future<Void> release(String name) {
    return returnTo(name, false, Command.words("RELEASE", name));
  }

  private Future<Void> returnTo(String name, boolean stays, List<Buffer> command) {
    int at;
    synchronized (savepoints) {
      at = savepoints.lastIndexOf(name);
      if (at >= 0) savepoints.subList(stays ? at + 1 : at, savepoints.size()).clear();
    }
    return at >= 0
        ? conversation.hold(command, Conversation.Use.SAVEPOINT)
        : conversation.abort(VertikvException.of("ERR no savepoint is named " + name + ". Nothing was done."));
  }

  private Future<Void> write(List<Buffer> command) {
    return conversation.hold(Command.copy(command), Conversation.Use.WRITE);
  }

  /**
   * Lets all writes take effect at one moment. After a failure with any code but {@link FailureCode#UNKNOWN}, nothing was written.
   * What a serializable transaction has read is only known to be consistent once this has succeeded.
   */
  public Future<Void> commit() { return conversation.commit(readsSnapshot); }

  /**
   * Internal: a form of SQL.LOGIN, after which the commit fails with a conflict from this time on.
   *
   * @param millis a wall time of the cluster, or the time in the reply to a LEASE plus a few seconds
   */
  public Future<Void> commitBefore(long millis) {
    return write(Command.words("SQL.LOGIN", "DEADLINE", Long.toString(millis)));
  }

  /**
   * Internal: a form of SQL.LOGIN, as the first call of a serializable transaction that writes. The commit fails with a conflict unless all
   * expectations hold. The caller must not read their keys.
   */
  public Future<Void> expect(List<Expectation> expectations) {
    List<Buffer> command = new ArrayList<>(Command.words("SQL.LOGIN", "EXPECT"));
    for (Expectation each : expectations)
      command.addAll(List.of(each.key(), Buffer.buffer(each.state().name()),
          each.value() == null ? Buffer.buffer() : each.value(), Command.number(each.lockName())));
    return write(command);
  }

  /** Discards the transaction, and releases its locks. It never fails, and does nothing once the transaction has ended. */
  public Future<Void> rollback() {
    return conversation.rollBack();
  }
}
