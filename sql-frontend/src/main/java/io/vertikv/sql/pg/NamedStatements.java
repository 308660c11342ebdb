package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.session.SqlSession;
import io.vertikv.sql.session.StatementResult;
import io.vertikv.sql.text.DataStatements;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.SqlToken;
import io.vertikv.sql.text.Tokens;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import io.vertikv.sql.type.SqlValues;
import java.util.ArrayList;
import java.util.List;

/** The prepared statements, portals and cursors of a connection, and the statements of SQL that name them. */
final class NamedStatements {
  final NamedObjects<PreparedQuery> statements = new NamedObjects<>("prepared statement",
      SqlState.INVALID_SQL_STATEMENT_NAME,
      SqlState.DUPLICATE_PREPARED_STATEMENT, prepared -> prepared.memory.close());
  final NamedObjects<Portal> portals = new NamedObjects<>("portal", SqlState.INVALID_CURSOR_NAME,
      SqlState.DUPLICATE_CURSOR, Portal::close);

  private record Mark(String savepoint, long cursors, long bytes) {}

  private final SqlSession session;
  private final ConnectionMemory memory;
  private final List<Mark> marks = new ArrayList<>();
  private final MemoryLease ofMarks;
  /** How many were declared, and how many of them before this transaction. */
  private long cursors;
  private long cursorsBefore;

  NamedStatements(SqlSession session, ConnectionMemory memory) {
    this.session = session;
    this.memory = memory;
    ofMarks = memory.newLease();
  }

  /** Checks the statement against the catalog, as Parse and Bind do. */
  void analyze(PreparedQuery prepared) {
    if (prepared.query() != null) session.describe(prepared.query(), prepared.preparation);
  }

  /** After {@link #analyze}. Null if the statement returns no rows. */
  List<ResultColumn> columns(PreparedQuery prepared) {
    return switch (prepared.statement) {
      case SqlStatement.Execute execute -> statements.get(execute.name()).columns();
      case SqlStatement.Fetch fetch when !fetch.moves() -> {
        Portal portal = portals.get(fetch.name());
        if (portal.result != null) yield portal.result.columns();
        yield portal.prepared.preparation.isSettled() ? portal.prepared.columns() : null;
      }
      case SqlStatement.Show show -> session.describe(show, prepared.preparation).columns();
      default -> prepared.columns();
    };
  }

  /** Any statement but COPY. */
  StatementResult run(SqlStatement statement, BoundParameters parameters, boolean last) {
    if (statement instanceof SqlStatement.OfName named) {
      session.requireNotFailed();
      return runNamed(named, parameters, last);
    }
    StatementResult result = session.run(statement, parameters, last);
    switch (statement) {
      case SqlStatement.Commit _, SqlStatement.Rollback _ -> endCursors(result.tag().equals("COMMIT"));
      case SqlStatement.Savepoint(String name) -> {
        marks.add(new Mark(name, cursors, SqlValues.bytes(name) + session.settings().heapBytes()));
        ofMarks.hold(marks.getLast().bytes);
      }
      case SqlStatement.Release(String name) -> {
        dropMarksAfter(name);
        ofMarks.release(marks.removeLast().bytes);
      }
      case SqlStatement.RollbackTo(String name) -> {
        dropMarksAfter(name);
        portals.removeIf(portal -> portal.serial > marks.getLast().cursors);
      }
      default -> {}
    }
    return result;
  }

  private void dropMarksAfter(String savepoint) {
    while (!marks.getLast().savepoint.equals(savepoint)) ofMarks.release(marks.removeLast().bytes);
  }

  private StatementResult runNamed(SqlStatement.OfName statement, BoundParameters parameters, boolean last) {
    return switch (statement) {
      case SqlStatement.Prepare(String name, List<ColumnType> types, SqlStatement.Data query) -> {
        Preparation preparation = new Preparation(types, true);
        session.describe(query, preparation);
        statements.put(name, kept(query, preparation));
        yield new StatementResult("PREPARE");
      }
      case SqlStatement.Execute execute -> execute(statements.get(execute.name()), execute.arguments(), last);
      case SqlStatement.Declare declare -> declare(declare, parameters, last);
      case SqlStatement.Fetch fetch -> started(portals.get(fetch.name())).fetch(fetch);
      case SqlStatement.CloseCursor(String name) -> {
        if (name == null) portals.removeIf(portal -> portal.serial > 0);
        else portals.removeExisting(name);
        yield new StatementResult(name == null ? "CLOSE CURSOR ALL" : "CLOSE CURSOR");
      }
      case SqlStatement.Deallocate(String name, boolean discards) -> {
        if (discards) discard();
        if (name == null) statements.removeIf(_ -> true);
        else statements.removeExisting(name);
        yield new StatementResult(discards ? "DISCARD ALL" : name == null ? "DEALLOCATE ALL" : "DEALLOCATE");
      }
    };
  }

  /** FETCH and MOVE also work on a portal that was only bound. asyncpg's cursors skip rows in this way. */
  private Portal started(Portal portal) {
    if (portal.result == null && portal.prepared.statement instanceof SqlStatement.Data query) {
      portal.result = memory.within(portal.memory, () -> session.run(query, portal, false));
      if (portal.result.columns() != null) portal.formats.requireFor(portal.result.columns().size());
    }
    return portal;
  }

  private void discard() {
    if (session.status() != SqlSession.Status.IDLE)
      throw SqlState.ACTIVE_SQL_TRANSACTION.error("DISCARD ALL cannot run inside a transaction block");
    portals.removeIf(portal -> portal.serial > 0);
    session.run(new SqlStatement.DiscardTemporary(), BoundParameters.NONE, true);
    session.run(new SqlStatement.DiscardSequences(), BoundParameters.NONE, true);
    session.settings().reset();
    session.unlockAll();
    session.channels().unlisten(null);
  }

  private PreparedQuery kept(SqlStatement.Data query, Preparation preparation) {
    MemoryLease lease = memory.newLease();
    lease.hold(query.heapBytes() + preparation.heapBytes());
    return new PreparedQuery(query, preparation, lease);
  }

  private StatementResult execute(PreparedQuery prepared, List<List<SqlToken>> arguments, boolean last) {
    if (!(prepared.statement instanceof SqlStatement.Data data))
      throw SqlError.unsupported("EXECUTE of this kind of statement");
    // The arguments are cast by the names of their types, and an enum type may have been renamed.
    if (prepared.parameterTypes().stream().anyMatch(type -> type.user() != null)) analyze(prepared);
    List<ColumnType> types = prepared.parameterTypes();
    if (!types.isEmpty() && arguments.size() != types.size())
      throw SqlState.SYNTAX_ERROR.error("wrong number of parameters for prepared statement");
    List<SqlToken> select = new ArrayList<>();
    for (int i = 0; i < types.size(); i++)
      select.addAll(Tokens.template((i == 0 ? "select" : ",") + " ($1)::" + types.get(i).declaration(),
          arguments.get(i)));
    Object[] values = select.isEmpty()
        ? new Object[0]
        : session.run(DataStatements.parse(select), BoundParameters.NONE, last).next();
    if (values == null) throw SqlError.unsupported("a set-returning function in a parameter");
    return session.run(data, new Portal(prepared, (index, _) -> values[index], Formats.TEXT, memory.current()), last);
  }

  /** The rows of a cursor WITH HOLD are read at once, because they outlast the transaction. */
  private StatementResult declare(SqlStatement.Declare declare, BoundParameters parameters, boolean last) {
    if (!declare.held() && last && session.status() == SqlSession.Status.IDLE)
      throw SqlState.NO_ACTIVE_SQL_TRANSACTION.error("DECLARE CURSOR can only be used in transaction blocks");
    PreparedQuery query = kept(declare.query(), parameters.preparation());
    Portal cursor = new Portal(query, parameters::value, Formats.TEXT, query.memory);
    cursor.serial = ++cursors;
    cursor.isHeld = declare.held();
    portals.put(declare.name(), cursor);
    // The cursor keeps the parameters.
    cursor.memory.hold(memory.current().held());
    cursor.result = memory.within(cursor.memory, () -> session.run(declare.query(), cursor, last));
    if (declare.held()) cursor.result.readAll();
    return new StatementResult("DECLARE CURSOR");
  }

  private void endCursors(boolean committed) {
    if (cursors > cursorsBefore)
      portals.removeIf(portal -> portal.serial > cursorsBefore && !(committed && portal.isHeld));
    cursorsBefore = cursors;
    marks.clear();
    ofMarks.close();
  }

  /** Whenever an exchange ends outside of a transaction. */
  void idle(boolean committed) {
    endCursors(committed);
    portals.removeIf(portal -> !portal.isHeld);
  }
}
