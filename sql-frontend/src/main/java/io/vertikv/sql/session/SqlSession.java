package io.vertikv.sql.session;

import io.vertikv.sql.ddl.IndexNeeded;
import io.vertikv.sql.ddl.SchemaStatements;
import io.vertikv.sql.ddl.TemporaryStatements;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.execution.Statements;
import io.vertikv.sql.notify.SessionChannels;
import io.vertikv.sql.runtime.SqlContext;
import io.vertikv.sql.runtime.StatementScope;
import io.vertikv.sql.schema.SqlCatalog;
import io.vertikv.sql.setting.SessionSettings;
import io.vertikv.sql.storage.Storage;
import io.vertikv.sql.store.CatalogUpkeep;
import io.vertikv.sql.store.IndexBuild;
import io.vertikv.sql.store.ProcessTransactions;
import io.vertikv.sql.store.Restart;
import io.vertikv.sql.store.RetryPauses;
import io.vertikv.sql.store.SessionLocks;
import io.vertikv.sql.store.StoreTransaction;
import io.vertikv.sql.store.StoredCatalog;
import io.vertikv.sql.table.ForeignKeys;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.Description;
import io.vertikv.sql.type.PgType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the statements of one connection, on its thread, by PostgreSQL's rules: statements outside of a block form a transaction that
 * {@link #sync} commits, and after {@link #fail} a block accepts only its end or a return to a savepoint.
 */
public final class SqlSession {
  private static final Logger LOG = LoggerFactory.getLogger(SqlSession.class);

  /** With the codes of the protocol. */
  public enum Status {
    IDLE('I'), IN_BLOCK('T'), FAILED('E');

    private final char code;

    Status(char code) { this.code = code; }

    public char code() { return code; }
  }

  private final SqlContext context;
  private final Storage raw;
  private final CatalogCache catalogs;
  private final SessionLocks locks;
  private final TemporarySchema temporary;
  private final ConnectionEngine engine = new ConnectionEngine();
  private final Consumer<SqlError> warnings;
  private Status status = Status.IDLE;
  /** Null until a statement needs it. */
  private volatile SqlTransaction current;

  public SqlSession(SqlContext context, Storage raw, CatalogCache catalogs, ProcessTransactions store,
      Consumer<SqlError> warnings) {
    this.context = context;
    this.raw = raw;
    this.catalogs = catalogs;
    locks = new SessionLocks(store, raw, context.waits(), context.random(),
        () -> context.settings().millis("lock_timeout"));
    this.warnings = warnings;
    temporary = new TemporarySchema(context);
  }

  public Status status() { return status; }

  public boolean holdsLocks() { return locks.areHeldByTransaction(); }

  String user() { return context.user(); }

  /** Any thread. */
  boolean awaitsLock() { return locks.areAwaited(); }

  /** True if it has begun to work in a transaction, or has any lock. */
  boolean holdsAnything() {
    return current != null || locks.areHeld();
  }

  public SessionSettings settings() { return context.settings(); }

  public SessionChannels channels() { return context.channels(); }

  public Description describe(SqlStatement statement, Preparation preparation) {
    if (statement instanceof SqlStatement.Show show) return new Description(List.of(), show(show).columns());
    if (!(statement instanceof SqlStatement.Data data)) return new Description(List.of(), null);
    requireNotFailed();
    // As in PostgreSQL, the first analysis takes the snapshot of a block.
    boolean apart = current == null && !(status == Status.IN_BLOCK && locks.levelsCount() && !preparation.isSettled());
    Function<SqlTransaction, Description> analysis = transaction -> transaction.describe(data, preparation);
    try {
      attempt(apart, apart ? StoreTransaction.Isolation.ONE_READ : isolation(false), analysis);
    } finally {
      if (apart) closeTransaction();
    }
    // The literal 'now' is the start of the transaction in which the statement is prepared, so that transaction must begin here.
    if (apart && !preparation.isSettled() && preparation.moment() != null && preparation.moment().now() != null)
      attempt(false, isolation(false), analysis);
    preparation.settle();
    return preparation.description();
  }

  /**
   * Not for COPY and DEALLOCATE.
   *
   * @param last {@link #sync} comes next. A statement that is alone in its transaction is tried again after a conflict.
   */
  public StatementResult run(SqlStatement statement, BoundParameters parameters, boolean last) {
    boolean alone = last && status == Status.IDLE && current == null;
    requireAllowed(statement);
    return switch (statement) {
      case SqlStatement.Data data -> data(data, parameters, alone);
      case SqlStatement.Definition definition -> define(definition, alone);
      case SqlStatement.CaughtInsert caught -> CaughtInserts.run(this, caught.insert());
      case SqlStatement.Show show -> show(show);
      case SqlStatement.DiscardTemporary _ -> new StatementResult(
          temporary.isUsed() ? changeTemporary(alone, SqlTransaction::discardTemporary) : SqlTransaction.DISCARD_TAG);
      case SqlStatement.LockTables _ when alone ->
        throw SqlState.NO_ACTIVE_SQL_TRANSACTION.error("LOCK TABLE can only be used in transaction blocks");
      default -> new StatementResult(control(statement));
    };
  }

  /** A block that has failed accepts only its end, or a return to a savepoint. */
  public void requireAllowed(SqlStatement statement) {
    if (!(statement instanceof SqlStatement.Commit || statement instanceof SqlStatement.Rollback
        || statement instanceof SqlStatement.RollbackTo || statement instanceof SqlStatement.Empty))
      requireNotFailed();
  }

  public void requireNotFailed() {
    if (status == Status.FAILED)
      throw SqlState.IN_FAILED_SQL_TRANSACTION
          .error("current transaction is aborted, commands ignored until end of transaction block");
  }

  private StatementResult data(SqlStatement.Data statement, BoundParameters parameters, boolean alone) {
    return attempt(alone, alone ? firstTry(statement) : isolation(false), transaction -> {
      StatementResult result = transaction.run(statement, parameters, alone);
      if (!result.isComplete() && transaction.store().isolation() == StoreTransaction.Isolation.ONE_READ)
        throw new Restart(Restart.Cause.NEEDS_SNAPSHOT);

      if (!result.isComplete()) transaction.store().stopGuessing();
      else if (alone) commit();
      return result;
    });
  }

  /** For a statement that is alone in its transaction. A long text has no kept plan, so a second try would analyse it again. */
  private StoreTransaction.Isolation firstTry(SqlStatement.Data statement) {
    if (statement.locks()) return isolation(true);
    if (!statement.changes()) return StoreTransaction.Isolation.ONE_READ;
    return statement.text().length() <= Statements.KEPT_TEXT_LENGTH_MAX
        ? StoreTransaction.Isolation.GUESSING
        : isolation(true);
  }

  private StoreTransaction.Isolation isolation(boolean alone) {
    String level = locks.levelsCount() ? settings().get("transaction_isolation") : "serializable";
    if (level.equals("read committed") || level.equals("read uncommitted"))
      return StoreTransaction.Isolation.READ_COMMITTED;
    if (settings().isReadOnly())
      return locks.levelsCount() ? StoreTransaction.Isolation.REPEATABLE_READ : StoreTransaction.Isolation.SNAPSHOT;
    if (level.equals("repeatable read")) return StoreTransaction.Isolation.REPEATABLE_READ;
    return alone ? StoreTransaction.Isolation.ONE_STATEMENT : StoreTransaction.Isolation.SERIALIZABLE;
  }

  /** Does the work in the present transaction, or begins one. The first work of a transaction must confirm its catalog. */
  <T> T attempt(boolean repeats, StoreTransaction.Isolation wanted, Function<SqlTransaction, T> work) {
    // A query whose rows are fetched in parts calls setval between two statements too.
    context.counters().setvals().clear();
    try {
      locks.confirm();
      return current != null ? work.apply(current) : begin(repeats, wanted, work);
    } finally {
      context.counters().setvals().clear();
      locks.endStatement();
    }
  }

  private <T> T begin(boolean repeats, StoreTransaction.Isolation wanted, Function<SqlTransaction, T> work) {
    StoreTransaction.Isolation isolation = wanted;
    RetryPauses pauses = new RetryPauses(context.waits(), context.random());
    long heldBytes = context.memory().current().held();
    int channelSteps = context.channels().mark();
    long liveSets = context.counters().liveSets();
    for (SqlCatalog outdated = null;; locks.retry()) {
      context.channels().returnTo(channelSteps);
      context.memory().current().resize(heldBytes);
      try {
        SqlCatalog catalog = outdated == null ? catalogs.newest(this::load) : catalogs.reload(outdated, this::load);
        outdated = null;
        current = new SqlTransaction(context, engine, catalog, temporary,
            StoreTransaction.begin(locks, catalog.stored(), isolation), old -> catalogs.reload(old, this::load));
        settings().fixModes(true);
        return work.apply(current);
      } catch (Restart restart) {
        context.counters().setvals().restart();
        if (restart.why() == Restart.Cause.CATALOG_CHANGED) outdated = current.shared();
        else if (restart.why() == Restart.Cause.MUST_WAIT || restart.why() == Restart.Cause.UNCHECKED_READS)
          isolation = isolation(false);
        else if (restart.why() == Restart.Cause.NEEDS_LOCKS) isolation = isolation(true);
        else isolation = StoreTransaction.Isolation.SNAPSHOT;
        closeTransaction();
        context.waits().check();
      } catch (SqlError failure) {
        // The locks of the session would close the cycle again.
        if (!repeats || (failure.state() == SqlState.DEADLOCK_DETECTED && locks.usesAdvisory())) throw failure;
        // A second setval would set its sequence back behind the numbers that others have drawn since the first.
        if (context.counters().liveSets() != liveSets) throw failure;
        closeTransaction();
        pauses.after(failure);
      }
    }
  }

  private SqlCatalog load() { return SchemaStatements.load(StoredCatalog.load(raw, context.waits()), context, engine); }

  private StatementResult define(SqlStatement.Definition statement, boolean alone) {
    settings().requireWritable(statement.tokens().getFirst().text().toUpperCase(Locale.ROOT));
    String tag = temporary.isUsed() || TemporaryStatements.mayCreate(statement, settings().searchPath())
        ? changeTemporary(alone, transaction -> transaction.defineTemporary(statement))
        : null;
    Set<Long> built = new HashSet<>();
    try {
      while (tag == null) tag = tryToDefine(statement, alone, built);
    } finally {
      if (!built.isEmpty()) {
        closeTransaction();
        clean(built);
      }
    }
    return new StatementResult(tag);
  }

  /** A change of temporary objects is isolated like a change of rows. @param change returns the tag, or null if it has done nothing */
  private String changeTemporary(boolean alone, Function<SqlTransaction, String> change) {
    return attempt(alone, isolation(alone), transaction -> {
      String tag = change.apply(transaction);
      if (alone && tag == null) closeTransaction();
      else if (alone) commit();
      return tag;
    });
  }

  /** Returns the tag, or null if it had to build an index first. */
  private String tryToDefine(SqlStatement.Definition statement, boolean alone, Set<Long> built) {
    try {
      return attempt(alone, alone ? StoreTransaction.Isolation.ONE_STATEMENT : isolation(false), transaction -> {
        String tag = transaction.define(statement, alone ? built : null);
        if (alone) commit();
        return tag;
      });
    } catch (IndexNeeded needed) {
      closeTransaction();
      LongSupplier ids = () -> {
        long id = context.counters().newId();
        built.add(id);
        return id;
      };
      IndexBuild.run(upkeep(), needed.tableId(), needed.shape(), ids, needed.duplicate());
      return null;
    }
  }

  private CatalogUpkeep upkeep() {
    return new CatalogUpkeep(locks, catalogs.newest(this::load).stored());
  }

  /** The statement's outcome is settled by then, and what is left over is cleaned with the next change. */
  private void clean(Set<Long> ownBuilds) {
    try {
      context.waits().resume();
      upkeep().clean(ownBuilds);
    } catch (SqlError failure) {
      LOG.warn("the keys of dropped tables and indexes stay until the next VACUUM or change of the schema: {}",
          failure.getMessage());
    }
  }

  private StatementResult show(SqlStatement.Show show) {
    ColumnType text = PgType.TEXT.single();
    if (show.name().equals("all")) {
      return new StatementResult("SHOW", List.of(new ResultColumn("name", text), new ResultColumn("setting", text)),
          SessionSettings.names().stream().map(name -> new Object[]{name, settings().get(name)}).toList());
    }
    return new StatementResult("SHOW", List.of(new ResultColumn(SessionSettings.shownName(show.name()), text)),
        List.<Object[]>of(new Object[]{settings().get(show.name())}));
  }

  /** Returns the tag. */
  private String control(SqlStatement statement) {
    return switch (statement) {
      case SqlStatement.Begin(String tag, List<SqlStatement.SetSetting> modes) -> {
        if (status != Status.IDLE)
          warnings.accept(SqlState.ACTIVE_SQL_TRANSACTION.error("there is already a transaction in progress"));
        modes.forEach(this::control);
        status = Status.IN_BLOCK;
        yield tag;
      }
      case SqlStatement.SetModes(List<SqlStatement.SetSetting> modes) -> {
        modes.forEach(this::control);
        yield "SET";
      }
      case SqlStatement.SetConstraints(List<List<String>> names, boolean deferred) ->
        perform("SET CONSTRAINTS", scope -> ForeignKeys.setConstraints(scope, names, deferred));
      case SqlStatement.LockTables tables -> perform("LOCK TABLE", scope -> LockedTables.lock(scope, tables));
      case SqlStatement.Commit(boolean chains) -> endBlock(status != Status.FAILED, chains);
      case SqlStatement.Rollback(boolean chains) -> endBlock(false, chains);
      case SqlStatement.Savepoint(String name) -> inBlock("SAVEPOINT", transaction -> transaction.savepoint(name));
      case SqlStatement.Release(String name) -> inBlock("RELEASE", transaction -> transaction.release(name));
      case SqlStatement.RollbackTo(String name) -> inBlock("ROLLBACK", transaction -> transaction.rollBackTo(name));
      case SqlStatement.SetSetting(String name, String value, boolean local) -> {
        settings().set(name, value, local);
        yield "SET";
      }
      case SqlStatement.Reset(String name) -> {
        if (name == null) settings().reset();
        else settings().set(name, null, false);
        yield "RESET";
      }
      case SqlStatement.DiscardSequences _ -> {
        context.currentValues().clear();
        yield "DISCARD SEQUENCES";
      }
      case SqlStatement.OfChannel channel -> ChannelStatements.run(channel, context, locks::clusterVersion,
          () -> perform(null, scope -> scope.rights().requireAny()));
      case SqlStatement.Maintenance(String tag) -> {
        if (tag.equals("VACUUM")) vacuum();
        yield tag;
      }
      default -> null;
    };
  }

  private String perform(String tag, Consumer<StatementScope> work) {
    return attempt(false, isolation(false), transaction -> {
      transaction.perform(work);
      return tag;
    });
  }

  private void vacuum() {
    settings().requireWritable("VACUUM");
    if (status != Status.IDLE || current != null)
      throw SqlState.ACTIVE_SQL_TRANSACTION.error("VACUUM cannot run inside a transaction block");
    upkeep().clean(Set.of());
  }

  private String inBlock(String tag, Consumer<SqlTransaction> work) {
    if (status == Status.IDLE)
      throw SqlState.NO_ACTIVE_SQL_TRANSACTION.error("savepoints can only be used in transaction blocks");
    return attempt(false, isolation(false), transaction -> {
      work.accept(transaction);
      status = Status.IN_BLOCK;
      return tag;
    });
  }

  private String endBlock(boolean commits, boolean chains) {
    if (!chains) return endBlock(commits);
    if (status == Status.IDLE)
      throw SqlState.NO_ACTIVE_SQL_TRANSACTION.error("AND CHAIN can only be used in transaction blocks");
    List<SqlStatement.SetSetting> modes = SessionSettings.MODES.stream()
        .map(name -> new SqlStatement.SetSetting(name, settings().get(name), true)).toList();
    return control(new SqlStatement.Begin(endBlock(commits), modes));
  }

  private String endBlock(boolean commits) {
    if (status == Status.IDLE)
      warnings.accept(SqlState.NO_ACTIVE_SQL_TRANSACTION.error("there is no transaction in progress"));
    status = Status.IDLE;
    if (commits) sync();
    else fail();
    return commits ? "COMMIT" : "ROLLBACK";
  }

  /** Commits what has run outside of a block. */
  public void sync() {
    if (status != Status.IDLE) return;
    if (current != null) commit();
    else {
      context.channels().prepare(null);
      context.channels().submit();
      context.channels().commit();
    }
    settings().endTransaction(true);
  }

  private void commit() {
    SqlCatalog changed = current.commit();
    SqlCatalog replaced = current.shared();
    closeTransaction();
    context.channels().commit();
    if (changed == null) return;
    catalogs.committed(replaced, changed);
    clean(Set.of());
  }

  /** After any error. Without a savepoint nothing of the transaction can be kept, so its locks go at once. */
  public void fail() {
    if (current != null && !(status != Status.IDLE && current.hasSavepoints())) closeTransaction();
    if (current != null) current.unlockSinceSavepoint();
    else context.channels().endTransaction();
    if (status == Status.IDLE) settings().endTransaction(false);
    else status = Status.FAILED;
  }

  /**
   * Inserts the rows of a COPY, and returns their number.
   *
   * @param begin is told the number of columns, and returns the pieces of the data and then null
   */
  public long copyIn(SqlStatement.Copy copy, IntFunction<Supplier<byte[]>> begin) {
    requireNotFailed();
    return attempt(false, isolation(false), transaction -> transaction.copyIn(copy, begin));
  }

  /** Any thread; see {@link StoreTransaction#keepAlive}. */
  public void keepAlive() {
    SqlTransaction open = current;
    if (open != null) open.store().keepAlive();
  }

  /** For DISCARD ALL. */
  public void unlockAll() {
    locks.dropSessionLocks();
    locks.endStatement();
  }

  /** Rolls back what has not been committed, and releases all locks. */
  public void close() {
    closeTransaction();
    context.channels().close();
    locks.close();
  }

  void closeTransaction() {
    if (current != null) current.close();
    current = null;
    settings().fixModes(false);
  }
}
