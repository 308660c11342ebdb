package io.vertikv.proof.sim.sql;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.node.SimCluster;
import io.vertikv.proof.sim.node.SimNode;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.server.SqlGate;
import io.vertikv.sql.memory.SqlMemory;
import io.vertikv.sql.session.SqlAdmission;
import io.vertikv.sql.store.ProcessTransactions;
import io.vertikv.store.admission.AdmissionPolicy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** A process like {@code sql-server}. All that it does passes {@link #run}, so it can be stopped for a while, or killed. */
final class SqlProcess {
  /** No read may wait for memory, because that wait takes real time. */
  private static final long MEMORY_BYTES = 1L << 33;

  final SimCluster cluster;
  final RandomGenerator random;
  final boolean readsCommitted;
  final SqlMemory memory = new SqlMemory(MEMORY_BYTES);
  final ProcessTransactions transactions;
  final SimSqlLine line;
  final SqlAdmission admission;
  private final List<SessionThread> threads = new ArrayList<>();
  private final Queue<Runnable> heldBack = new ArrayDeque<>();
  private boolean isPaused;
  private boolean isDead;
  /** The process is paused for so long when its next commit under a lease is about to leave; 0: it is not. */
  private long commitPauseNanos;
  private Runnable atCommitPause;

  /** @param nodes those to which the process connects */
  SqlProcess(SimCluster cluster, RandomGenerator random, boolean readsCommitted, Supplier<List<SimNode>> nodes) {
    this.cluster = cluster;
    this.random = random;
    this.readsCommitted = readsCommitted;
    transactions = new ProcessTransactions(readsCommitted, memory, cluster.time()::nowNanos);
    line = new SimSqlLine(this, nodes);
    admission = cluster.has(SimFeature.TIGHT_ADMISSION) ? tightAdmission() : SqlAdmission.NONE;
  }

  /** Statements compute in no time, so none stays in the window for that. */
  private SqlAdmission tightAdmission() {
    AdmissionPolicy policy = AdmissionPolicy.of(cluster.profile().resp().limits().load().admission());
    return cluster.mutation().sqlAdmission(SqlGate.of(new ProcessLoop(this), policy, 1, _ -> false));
  }

  void add(SessionThread thread) { threads.add(thread); }

  /** On the simulator's thread. */
  void run(Runnable task) {
    if (isDead) return;
    if (isPaused) heldBack.add(task);
    else task.run();
  }

  void after(long nanos, Runnable task) { cluster.time().handOverAfter(nanos, () -> run(task)); }

  void pause(long nanos) {
    if (isPaused) return;
    cluster.trace().note(0, "pauses a SQL process", nanos / SimScheduler.MILLI, 0);
    isPaused = true;
    cluster.time().handOverAfter(nanos, () -> {
      isPaused = false;
      while (!isPaused && !isDead && !heldBack.isEmpty()) heldBack.remove().run();
    });
  }

  /** @param fault strikes as the pause begins */
  void pauseAtNextCommit(long nanos, Runnable fault) {
    commitPauseNanos = nanos;
    atCommitPause = fault;
  }

  /** Before a commit with a deadline is sent. */
  void commits() {
    if (commitPauseNanos == 0) return;
    pause(commitPauseNanos);
    cluster.time().handOverAfter(0, atCommitPause);
    commitPauseNanos = 0;
  }

  boolean isBusy() { return threads.stream().anyMatch(SessionThread::isAlive); }

  void kill() {
    isDead = true;
    threads.forEach(SessionThread::kill);
    line.hangUp();
  }
}
