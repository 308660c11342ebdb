package io.vertikv.sql.pg;

import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.session.SessionEntry;
import io.vertikv.sql.session.SqlAdmission;
import io.vertikv.sql.session.SqlSession;
import io.vertikv.sql.session.StatementResult;
import io.vertikv.sql.text.SqlParser;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.text.StatementShape;
import io.vertikv.sql.type.BoundParameters;
import io.vertikv.sql.type.ColumnType;
import io.vertikv.sql.type.Preparation;
import io.vertikv.sql.type.ResultColumn;
import io.vertikv.sql.type.SqlValues;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Simple and extended queries, for a client that has logged in.
 *
 * <p>PostgreSQL analyses a statement at Parse, and checks it against the catalog at Bind. Here each analysis confirms the catalog's version,
 * which Execute does within its first read. So Parse and Bind leave the analysis to the next message if that message needs one anyway. If
 * the analysis then fails, their acknowledgements are taken back, and the client sees the error where PostgreSQL sends it.
 */
final class QueryProtocol {
  private static final Logger LOG = LoggerFactory.getLogger(QueryProtocol.class);

  /** Of a message while it is handled: its text, a literal, the statement's own text, and what they are built in. */
  private static final long MESSAGE_COPIES = 5;
  private static final long OBJECT_BYTES = 256;

  /** A statement whose analysis a later message will make. @param mark of the outbox, before the acknowledgements */
  private record Postponed(PreparedQuery prepared, long mark) {}

  private final MessageInbox in;
  private final MessageOutbox out;
  private final SqlSession session;
  private final StatementWatch.Watched watched;
  private final StatementMeter meter;
  private final StatementTurns turns;
  private final SessionEntry entry;
  private final ConnectionMemory memory;
  private final NamedStatements named;
  private final CopyProtocol copies;
  private final KnownShapes shapes;
  private final NamedObjects<PreparedQuery> statements;
  private final NamedObjects<Portal> portals;
  /** After an error in an extended query, messages are dropped until Sync. */
  private boolean skips;
  /** From Parse, Bind, Describe or Execute, which begin a transaction, until Sync or an error. */
  private boolean inExtendedQuery;
  /** May be null. */
  private Postponed postponed;
  /** The statement that the previous message has parsed and analysed; else null. */
  private PreparedQuery justParsed;

  QueryProtocol(MessageInbox in, MessageOutbox out, SqlSession session, StatementWatch.Watched watched,
      StatementMeter meter, SqlAdmission admission) {
    this.in = in;
    this.out = out;
    this.session = session;
    this.watched = watched;
    this.meter = meter;
    turns = new StatementTurns(meter.login(), session, out);
    entry = new SessionEntry(session, admission, this::awaitAdmission);
    memory = meter.context().memory();
    named = new NamedStatements(session, memory);
    copies = new CopyProtocol(in, out, session, turns);
    shapes = new KnownShapes(memory);
    statements = named.statements;
    portals = named.portals;
  }

  /** Returns when the client says goodbye. */
  void serve() {
    ready();
    for (PgMessage message = next(); message.type() != 'X'; message = next()) {
      boolean endsExchange = message.type() == 'S' || message.type() == 'Q' || message.type() == 'F';
      if (skips && message.type() != 'S') continue;
      try {
        handle(message);
      } catch (SqlError failure) {
        fail(failure);
      } catch (ConnectionEnded ended) {
        throw ended;
      } catch (StackOverflowError _) {
        fail(SqlError.stackTooDeep());
      } catch (RuntimeException defect) {
        fail(new SqlError(SqlState.INTERNAL_ERROR, "internal error: " + defect, defect));
      }
      memory.current().close();
      memory.endScratch();
      watched.end();
      if (endsExchange) ready();
    }
  }

  /** Passes notifications on while it waits between transactions, also after messages that have no reply, such as the rest of a failed COPY. */
  private PgMessage next() {
    if (!inExtendedQuery && session.status() == SqlSession.Status.IDLE && !session.channels().names().isEmpty()) {
      do {
        session.channels().deliver(out::notification);
        out.flush();
      } while (in.awaitWake());
    }
    return in.take();
  }

  private void fail(SqlError failure) {
    if (failure.state() == SqlState.CONNECTION_FAILURE || failure.state() == SqlState.ADMIN_SHUTDOWN
        || failure.state() == SqlState.INVALID_PASSWORD)
      throw new ConnectionEnded(failure);
    if (failure.state() == SqlState.INTERNAL_ERROR) LOG.error("a SQL statement has failed", failure);
    watched.end();
    session.fail();
    skips = true;
    inExtendedQuery = false;
    memory.current().close();
    portals.remove("");
    if (postponed != null && postponed.prepared.preparation.hasFailed()) {
      out.takeBack(postponed.mark);
      // Only the statement without a name is kept before its first analysis.
      if (!postponed.prepared.preparation.isSettled()) statements.remove("");
    }
    postponed = null;
    meter.monitor().failed(failure.state());
    out.error(failure);
    // A client that sends COPY data, or has sent Flush, waits for nothing else.
    out.flush();
  }

  private void ready() {
    boolean isIdle = session.status() == SqlSession.Status.IDLE;
    if (isIdle) named.idle(!skips);
    skips = false;
    inExtendedQuery = false;
    watched.idle(session.settings().millis(isIdle ? "idle_session_timeout" : "idle_in_transaction_session_timeout"),
        !isIdle);
    session.settings()
        .report((name, value) -> out.send('S', body -> MessageOutbox.string(MessageOutbox.string(body, name), value)));
    if (isIdle) session.channels().deliver(out::notification);
    out.send('Z', body -> body.appendByte((byte) session.status().code()));
    out.flush();
  }

  private void handle(PgMessage message) {
    watched.begin(session.settings().timeoutMillis());
    turns.received(message);
    inExtendedQuery |= "PBDE".indexOf(message.type()) >= 0;
    if (message.type() != 'D') justParsed = null;
    if (message.type() != 'd') memory.current().hold(OBJECT_BYTES + MESSAGE_COPIES * message.size());
    switch (message.type()) {
      case 'Q' -> query(message);
      case 'P' -> parse(message);
      case 'B' -> bind(message);
      case 'D' -> describe(message);
      case 'E' -> execute(message);
      case 'C' -> close(message);
      case 'S' -> session.sync();
      case 'H' -> out.flush();
      case 'F' -> throw SqlError.unsupported("the function call message");
      // What is left of a COPY that has failed.
      case 'd', 'c', 'f' -> {}
      default ->
        throw new ConnectionEnded(PgMessage.violation("invalid frontend message type " + (int) message.type()));
    }
  }

  private void query(PgMessage message) {
    String text = message.string();
    message.end();
    statements.remove("");
    portals.remove("");
    StatementShape shape = StatementShape.of(text);
    if (shape != null && shapes.statementOf(shape) instanceof SqlStatement.Data known) {
      answer(List.of(known), KnownShapes.parametersOf(shape));
      return;
    }
    List<SqlStatement> all = parse(text);
    answer(all, BoundParameters.NONE);
    if (shape != null && all.getFirst() instanceof SqlStatement.Data) shapes.learn(shape);
  }

  private void answer(List<SqlStatement> all, BoundParameters parameters) {
    for (int i = 0; i < all.size(); i++) {
      if (i > 0) watched.begin(session.settings().timeoutMillis());
      boolean last = i == all.size() - 1;
      SqlStatement statement = all.get(i);
      long parsedBytes = memory.current().held();
      runInTurn(statement, () -> answer(statement, parameters, last));
      memory.current().resize(parsedBytes);
    }
  }

  private void runInTurn(SqlStatement statement, Runnable work) {
    turns.before(statement);
    entry.run(statement, () -> meter.time(statement, work));
  }

  private void awaitAdmission(Future<Void> turn) {
    watched.queued();
    meter.context().waits().await(turn);
    watched.begin(session.settings().timeoutMillis());
  }

  private void answer(SqlStatement statement, BoundParameters parameters, boolean last) {
    StatementResult result = run(statement, parameters, last);
    try {
      if (result.columns() != null) out.rowDescription(result.columns(), Formats.TEXT);
      sendRows(result, Formats.TEXT, 0);
    } finally {
      result.discard();
    }
    if (last) session.sync();
    out.complete(result.tag());
  }

  private List<SqlStatement> parse(String text) {
    List<SqlStatement> all = SqlParser.parse(text, memory.current()::hold);
    // The builders are gone.
    memory.current().release(2L * text.length());
    return all;
  }

  private void parse(PgMessage message) {
    String name = message.string();
    if (name.isEmpty()) statements.remove(name);
    List<SqlStatement> all = parse(message.string());
    if (all.size() > 1) throw SqlState.SYNTAX_ERROR.error("cannot insert multiple commands into a prepared statement");
    List<ColumnType> types = new ArrayList<>();
    for (int left = message.count(); left > 0; left--) types.add(ColumnType.ofOid(message.integer()));
    message.end();
    SqlStatement statement = all.getFirst();
    session.requireAllowed(statement);
    long parsedBytes = memory.current().held();
    Preparation preparation = new Preparation(types, statement instanceof SqlStatement.Data);
    PreparedQuery prepared = new PreparedQuery(statement, preparation, memory.newLease());
    if (prepared.query() != null && name.isEmpty() && in.peek() instanceof PgMessage next && next.bindsUnnamed())
      postponed = new Postponed(prepared, out.mark());
    else {
      named.analyze(prepared);
      justParsed = prepared;
    }
    memory.current().close();
    prepared.memory.hold(parsedBytes + preparation.heapBytes());
    statements.put(name, prepared);
    out.send('1');
  }

  private void bind(PgMessage message) {
    String name = message.string();
    PreparedQuery prepared = statements.get(message.string());
    BindValues bound = new BindValues(message);
    List<byte[]> values = bound.values();
    int needed = prepared.parameterCount();
    if (values.size() != needed)
      throw PgMessage.violation(
          "bind message supplies " + values.size() + " parameters, but the prepared statement requires " + needed);
    session.requireAllowed(prepared.statement);
    if (prepared.query() != null && in.peek() instanceof PgMessage next
        && (next.executes(name) || next.describes(name))) {
      if (postponed == null) postponed = new Postponed(prepared, out.mark());
    } else analyze(prepared);
    // A named portal may outlast its statement.
    memory.current().resize(
        OBJECT_BYTES + 2 * SqlValues.bytes(values) + name.length() + (name.isEmpty() ? 0 : prepared.memory.held()));
    portals.put(name, new Portal(prepared, (index, type) -> bound.value(index, type, session.settings().zone()),
        bound.resultFormats(),
        memory.current().handOver()));
    out.send('2');
  }

  private void analyze(PreparedQuery prepared) {
    named.analyze(prepared);
    postponed = null;
  }

  private void describe(PgMessage message) {
    char kind = message.code();
    String name = message.string();
    message.end();
    if (kind == 'S') describe(statements.get(name));
    else if (kind == 'P') describe(portals.get(name), name);
    else throw PgMessage.violation("invalid DESCRIBE message subtype " + (int) kind);
  }

  private void describe(PreparedQuery prepared) {
    if (!prepared.preparation.isSettled()) analyze(prepared);
    List<ColumnType> types = prepared.parameterTypes();
    out.send('t', body -> {
      body.appendShort((short) types.size());
      types.forEach(type -> body.appendInt(type.oid()));
    });
    if (prepared != justParsed && prepared.columns() != null) analyze(prepared);
    justParsed = null;
    describeRows(prepared, named.columns(prepared), Formats.TEXT);
  }

  private void describeRows(PreparedQuery prepared, List<ResultColumn> columns, Formats formats) {
    if (prepared.statement instanceof SqlStatement.OfName) prepared.toldColumns = columns;
    out.rowDescription(columns, formats);
  }

  /** If the portal runs next, its result describes it, which saves a look at the catalog's version. */
  private void describe(Portal portal, String name) {
    PreparedQuery prepared = portal.prepared;
    PgMessage next = in.peek();
    portal.describes = portal.result == null && prepared.statement instanceof SqlStatement.Data && next != null
        && next.executes(name);
    if (portal.describes) return;
    if (portal.result == null) analyze(prepared);
    describeRows(prepared, portal.result == null ? named.columns(prepared) : portal.result.columns(), portal.formats);
  }

  private void execute(PgMessage message) {
    Portal portal = portals.get(message.string());
    int rowsMax = message.integer();
    message.end();
    if (portal.result == null) {
      portal.isLimited = rowsMax > 0;
      // The wait for the next message is not the statement's.
      in.peek();
      runInTurn(portal.prepared.statement, () -> {
        start(portal);
        send(portal, rowsMax);
      });
    } else {
      session.requireNotFailed();
      send(portal, rowsMax);
    }
  }

  private void send(Portal portal, int rowsMax) {
    if (sendRows(portal.result, portal.formats, rowsMax)) {
      portal.memory.resize(portal.boundBytes);
      out.complete(portal.result.tag());
    } else out.send('s');
  }

  private void start(Portal portal) {
    PreparedQuery prepared = portal.prepared;
    // A client cannot wait for this result before it has sent Sync or Flush.
    PgMessage next = in.peek();
    if (prepared.toldColumns != null && !ResultColumn.haveSameShape(prepared.toldColumns, named.columns(prepared)))
      throw SqlState.FEATURE_NOT_SUPPORTED.error(SqlError.RESULT_TYPE_CHANGED);
    portal.result = memory.within(portal.memory,
        () -> run(prepared.statement, portal, next != null && next.type() == 'S'));
    prepared.preparation.settle();
    postponed = null;
    if (portal.result.columns() != null) portal.formats.requireFor(portal.result.columns().size());
    if (portal.describes) out.rowDescription(portal.result.columns(), portal.formats);
  }

  /** False if it has stopped at the limit. @param rowsMax 0: no limit */
  private boolean sendRows(StatementResult result, Formats formats, int rowsMax) {
    for (long sent = 0; rowsMax <= 0 || sent < rowsMax || result.columns() == null; sent++) {
      Object[] row = result.next();
      if (row == null) return true;
      out.row(row, result.columns(), formats, session.settings().style());
      turns.pace();
    }
    return false;
  }

  private void close(PgMessage message) {
    char kind = message.code();
    if (kind != 'S' && kind != 'P') throw PgMessage.violation("invalid CLOSE message subtype " + (int) kind);
    (kind == 'S' ? statements : portals).remove(message.string());
    out.send('3');
  }

  private StatementResult run(SqlStatement statement, BoundParameters parameters, boolean last) {
    return statement instanceof SqlStatement.Copy copy
        ? new StatementResult("COPY " + copies.run(copy, last))
        : named.run(statement, parameters, last);
  }
}
