package io.vertikv.proof.sim.sql;

import io.vertikv.client.RawClient;
import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.memory.ConnectionMemory;
import io.vertikv.sql.memory.MemoryLease;
import io.vertikv.sql.session.EmbeddedSessions;
import io.vertikv.sql.session.SessionEntry;
import io.vertikv.sql.session.SqlSession;
import io.vertikv.sql.session.StatementResult;
import io.vertikv.sql.storage.ClientStorage;
import io.vertikv.sql.store.ThreadScheduler;
import io.vertikv.sql.store.Waits;
import io.vertikv.sql.text.SqlParser;
import io.vertikv.sql.text.SqlStatement;
import io.vertikv.sql.type.BoundParameters;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One session of a {@link SqlProcess}, on its {@link SessionThread}. Sessions share the process's lease, but not its catalog and
 * counters, whose monitors are held while a thread waits.
 */
final class SimSqlSession {
  final SqlProcess process;
  private final Waits waits;
  private final ConnectionMemory memory;
  private final SqlSession session;
  private final SessionEntry entry;

  SimSqlSession(SqlProcess process, ThreadScheduler scheduler) {
    this.process = process;
    waits = new Waits(scheduler);
    memory = new ConnectionMemory(process.memory, process.memory.limit());
    session = EmbeddedSessions.open(new ClientStorage(new RawClient(null, process.line)), waits, process.transactions,
        memory, process.readsCommitted ? "read committed" : "serializable",
        () -> Instant.ofEpochMilli(nowNanos() / SimScheduler.MILLI), process.random, _ -> {});
    entry = new SessionEntry(session, process.admission, this::awaitAdmission);
  }

  private void awaitAdmission(Future<Void> turn) {
    SimViolation.check(!session.holdsLocks(), "a SQL transaction that holds locks waits for admission");
    process.cluster.acts(SimFeature.TIGHT_ADMISSION);
    waits.await(turn);
  }

  long nowNanos() { return process.cluster.time().nowNanos(); }

  void sleep(long millis) { waits.sleep(millis); }

  boolean hasRawKey(Buffer key) { return waits.await(new RawClient(null, process.line).get(key)) != null; }

  /** Returns the rows, with bars between their values. After a failure the session is outside of a transaction. */
  List<String> run(String sql) {
    long beganNanos = nowNanos();
    try {
      List<String> rows = runOne(sql);
      note("has run SQL: " + sql.replaceFirst("^(\\w+( \\D\\w*)?).*", "$1"), beganNanos);
      return rows;
    } catch (SqlError failure) {
      note("SQL has failed with " + failure.state(), beganNanos);
      session.fail();
      if (session.status() != SqlSession.Status.IDLE) runOne("rollback");
      throw failure;
    }
  }

  private void note(String what, long beganNanos) {
    process.cluster.trace().note(0, what, (nowNanos() - beganNanos) / SimScheduler.MILLI, 0);
  }

  private List<String> runOne(String sql) {
    try (MemoryLease lease = memory.newLease()) {
      return memory.within(lease, () -> {
        SqlStatement statement = SqlParser.parse(sql, _ -> {}).getFirst();
        List<String> rows = new ArrayList<>();
        entry.run(statement, () -> collect(session.run(statement, BoundParameters.NONE, true), rows));
        return rows;
      });
    }
  }

  private void collect(StatementResult result, List<String> rows) {
    for (Object[] row = result.next(); row != null; row = result.next())
      rows.add(Arrays.stream(row).map(String::valueOf).collect(Collectors.joining("|")));
    session.sync();
  }

  void close() { session.close(); }
}
