package io.vertikv.proof.sim.sql;

import io.vertikv.proof.sim.kernel.SimScheduler;
import java.util.function.Consumer;

/**
 * Stops a process with the lease on the schema just as its insert leaves, for longer than the lease lasts. Meanwhile another process
 * builds an index of that table. Only the commit's deadline then keeps the row from missing the index. Random faults seldom meet in
 * this way.
 */
final class LateCommit {
  /** A silent holder loses its lease after five seconds, and the index takes a few commits more. */
  static final long STOP_NANOS = 7_000 * SimScheduler.MILLI;

  private LateCommit() {}

  /**
   * The session's process must have the lease, and the table no index.
   *
   * @param elsewhere starts a session of another process
   * @param fault strikes as the process stops
   */
  static void run(SqlBank bank, SimSqlSession sql, Consumer<Consumer<SimSqlSession>> elsewhere, Runnable fault) {
    sql.process.pauseAtNextCommit(STOP_NANOS, fault);
    elsewhere.accept(bank::indexNotes);
    bank.noteAndAudit(sql);
  }
}
