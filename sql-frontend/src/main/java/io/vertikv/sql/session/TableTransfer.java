package io.vertikv.sql.session;

import io.vertikv.sql.ddl.QualifiedName;
import io.vertikv.sql.ddl.TableImport;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.memory.RunningWork;
import io.vertikv.sql.memory.SqlMemory;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.TableDefinition;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.store.ProcessTransactions;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.store.ThreadScheduler;
import io.vertikv.sql.store.Waits;
import io.vertikv.sql.text.Keywords;
import io.vertikv.sql.text.SqlLexer;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertx.core.Vertx;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Copies a table from one cluster to another, through their raw keys. Privileges of SQL do not apply, as for any client that may use
 * those keys. All methods block and throw {@link SqlError}; for one thread.
 */
public final class TableTransfer implements AutoCloseable {
  private static final long KEEP_ALIVE_MILLIS = 5_000;
  private static final int HEAP_PARTS = 3;

  private final Vertx vertx;
  private final ConnectionMemory memory;
  private final SqlSession source;
  private final SqlSession target;
  private final long timer;

  /** @param nanos a monotonic clock @param random an unpredictable one */
  public TableTransfer(Vertx vertx, Storage from, Storage to, InstantSource clock, LongSupplier nanos,
      RandomGenerator random, Consumer<String> warnings) {
    this.vertx = vertx;
    SqlMemory shared = new SqlMemory(Runtime.getRuntime().maxMemory() / HEAP_PARTS);
    memory = new ConnectionMemory(shared, shared.limit());
    Function<Storage, SqlSession> open = raw -> EmbeddedSessions.open(raw, new Waits(ThreadScheduler.of(vertx)),
        new ProcessTransactions(true, shared, nanos), memory, "serializable", clock, random, warnings);
    source = open.apply(from);
    target = open.apply(to);
    timer = vertx.setPeriodic(KEEP_ALIVE_MILLIS, _ -> target.keepAlive());
  }

  public boolean targetHas(QualifiedName name) { return read(target, scope -> name.in(scope.catalog()) != null); }

  /** The id in the keys of the rows, which are all that the source needs beside its catalog and counters; empty: no such table. */
  public OptionalLong rowsId(QualifiedName name) {
    return read(source, scope -> name.in(scope.catalog()) instanceof TableDefinition table
        ? OptionalLong.of(table.layout().rows().id())
        : OptionalLong.empty());
  }

  /**
   * Returns the number of rows. The table appears at once, or not at all.
   *
   * @param from     has a {@link #rowsId}
   * @param lost     hears of foreign keys that are left out, or stay NOT VALID
   * @param progress hears the number of rows so far
   */
  public long copy(QualifiedName from, QualifiedName to, boolean replaces, Consumer<String> lost,
      LongConsumer progress) {
    AtomicLong rows = new AtomicLong();
    RunningWork.run(memory, () -> {}, () -> {
      TableImport.Imported imported = read(source, old -> changeSchema(
          scope -> new TableImport(old, (TableDefinition) from.in(old.catalog()), scope, to, replaces).run(progress)));
      rows.set(imported.rows());
      imported.leftOut().forEach(lost);
      for (TableImport.UncheckedKey key : imported.unchecked()) validate(key, lost);
    });
    return rows.get();
  }

  private static <T> T read(SqlSession session, Function<StatementScope, T> work) {
    try {
      return session.attempt(false, StoreTransaction.Isolation.SNAPSHOT, snapshot -> snapshot.statement(false, work));
    } finally {
      session.closeTransaction();
    }
  }

  /** It is repeated after a conflict. */
  private <T> T changeSchema(Function<StatementScope, T> change) {
    return target.attempt(true, StoreTransaction.Isolation.ONE_STATEMENT, transaction -> {
      T result = transaction.define(change);
      target.sync();
      return result;
    });
  }

  private void validate(TableImport.UncheckedKey key, Consumer<String> lost) {
    String statement = "ALTER TABLE " + key.table() + " VALIDATE CONSTRAINT " + Keywords.quotedIfNeeded(key.name());
    try {
      target.run(new SqlStatement.Definition(SqlLexer.tokens(statement)), BoundParameters.of(List.of(), List.of()),
          true);
    } catch (SqlError failure) {
      target.fail();
      lost.accept(statement + ", so the key is NOT VALID: " + failure.getMessage().replace("\n", ". "));
    }
  }

  @Override
  public void close() {
    vertx.cancelTimer(timer);
    source.close();
    target.close();
  }
}
