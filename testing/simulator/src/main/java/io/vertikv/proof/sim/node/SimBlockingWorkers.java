package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.txn.coordinate.BlockingWorkers;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Workers for slow scripts over several regions. A task that blocks needs a stack, so each has a thread; but it runs only while the simulator's thread
 * waits for it, which keeps a run deterministic. Virtual time passes before each stretch of a task.
 */
final class SimBlockingWorkers implements BlockingWorkers {
  /** Few, so that tasks queue. */
  private static final int THREADS = 2;
  private static final long STRETCH_NANOS_MAX = 5 * SimScheduler.MILLI;
  /** Long enough for several heartbeats of its locks. */
  private static final long LONG_STRETCH_NANOS_MAX = 1_500 * SimScheduler.MILLI;
  private static final int LONG_EVERY = 50;

  private final class Task {
    private final Semaphore mayRun = new Semaphore(0);
    private final Semaphore paused = new Semaphore(0);
    private Throwable thrown;
    private boolean ended;

    Task(Runnable work) {
      Thread.ofVirtual().start(() -> {
        mayRun.acquireUninterruptibly();
        try {
          work.run();
        } catch (RuntimeException | Error defect) {
          thrown = defect;
        }
        ended = true;
        paused.release();
      });
    }

    void runUntilBlocked() {
      current = this;
      mayRun.release();
      paused.acquireUninterruptibly();
      if (thrown != null) throw new IllegalStateException("a worker's task failed", thrown);
      if (!ended) return;
      started.remove(this);
      startNext();
    }
  }

  private final SimScheduler time;
  private final SimCpu cpu;
  private final RandomGenerator random;
  private final Consumer<String> trace;
  private final ArrayDeque<Runnable> queued = new ArrayDeque<>();
  private final List<Task> started = new ArrayList<>();
  private Task current;
  private boolean dead;

  SimBlockingWorkers(SimScheduler time, SimCpu cpu, RandomGenerator random, Consumer<String> trace) {
    this.time = time;
    this.cpu = cpu;
    this.random = random;
    this.trace = trace;
  }

  @Override
  public void execute(Runnable work) {
    trace.accept("runs a slow script over several regions");
    queued.add(work);
    startNext();
  }

  private void startNext() {
    if (dead || queued.isEmpty() || started.size() == THREADS) return;
    Task task = new Task(queued.remove());
    started.add(task);
    resume(task);
  }

  private void resume(Task task) {
    long nanos = random.nextLong(random.nextInt(LONG_EVERY) == 0 ? LONG_STRETCH_NANOS_MAX : STRETCH_NANOS_MAX);
    time.after(nanos, () -> cpu.newThread().execute(() -> { if (!dead) task.runUntilBlocked(); }));
  }

  @Override
  public boolean await(Consumer<Runnable> request) {
    if (dead) return false;
    Task task = current;
    request.accept(() -> resume(task));
    task.paused.release();
    task.mayRun.acquireUninterruptibly();
    return !dead;
  }

  /** After the loop has died. Tasks run to their end, so that no thread stays behind. */
  void die() {
    dead = true;
    List.copyOf(started).forEach(Task::runUntilBlocked);
  }
}
