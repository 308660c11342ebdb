package io.vertikv.proof.sim.sql;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.sql.store.ThreadScheduler;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;

/** The thread of one SQL session. It runs only while the simulator's thread waits for it, so a seed decides everything. */
final class SessionThread implements ThreadScheduler {
  /** Unwinds the thread of a killed process. */
  private static final class Killed extends Error {
    private static final long serialVersionUID = 1;
  }

  private final SqlProcess process;
  private final Semaphore mayRun = new Semaphore(0);
  private final Semaphore hasYielded = new Semaphore(0);
  private boolean isAlive = true;
  private boolean isKilled;
  private Throwable failure;

  SessionThread(SqlProcess process, Consumer<ThreadScheduler> work) {
    this.process = process;
    process.add(this);
    Thread.ofVirtual().start(() -> {
      try {
        awaitTurn();
        work.accept(this);
      } catch (RuntimeException | Error thrown) {
        if (!isKilled) failure = thrown;
      } finally {
        isAlive = false;
        hasYielded.release();
      }
    });
    process.after(0, this::resume);
  }

  boolean isAlive() { return isAlive; }

  private void resume() {
    if (!isAlive) return;
    mayRun.release();
    hasYielded.acquireUninterruptibly();
    if (failure instanceof SimViolation violation) throw violation;
    if (failure != null) throw new SimViolation("a SQL session has failed: " + failure, failure);
  }

  private void awaitTurn() {
    mayRun.acquireUninterruptibly();
    if (isKilled) throw new Killed();
  }

  void kill() {
    isKilled = true;
    resume();
  }

  @Override
  public Runnable after(long millis, Runnable task) {
    boolean[] cancelled = {false};
    process.after(millis * SimScheduler.MILLI, () -> {
      if (!cancelled[0]) task.run();
    });
    return () -> cancelled[0] = true;
  }

  @Override
  public void park() {
    if (isKilled) throw new Killed();
    hasYielded.release();
    awaitTurn();
  }

  @Override
  public void unpark(Thread thread) { process.after(0, this::resume); }
}
