package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.loop.WallClock;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** A loop of one incarnation of a node: a turn is an event in which all that waits runs. After {@link #die} nothing does. */
public final class SimLoop implements Loop {
  private static final int TURN_MICROS_MAX = 30;
  /** Tasks take no virtual time, but count as so much work. */
  private static final long TASK_NANOS = 100 * SimScheduler.MICRO;

  private final SimScheduler time;
  private final SimClock clock;
  private final RandomGenerator random;
  private final Consumer<Throwable> failed;
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  /** Null: the machine's. */
  private WallClock wall;
  private long busyNanos;
  private boolean scheduled;
  private boolean dead;
  private long pausedUntil;
  private long turnedNanos;
  private SimAilments machine;
  private CostCounter costs = new CostCounter();
  private Runnable turns = () -> {};

  /** @param failed told what a task has thrown, at most once: the loop is dead then */
  public SimLoop(SimScheduler time, SimClock clock, RandomGenerator random, Consumer<Throwable> failed) {
    this.time = time;
    this.clock = clock;
    this.random = random;
    this.failed = failed;
    machine = new SimAilments(time);
  }

  /** Its turns are late while that machine is starved. */
  void runOn(SimAilments machine) {
    this.machine = machine;
  }

  /** The loop is one of that machine's store: its work is counted, and the checks look at the store after each turn. */
  void reportTo(SimCluster cluster, SimNode node) {
    costs = cluster.costs();
    turns = () -> cluster.scope().turned(node);
  }

  void useClock(WallClock ofNode) { wall = ofNode; }

  void die() {
    dead = true;
    tasks.clear();
  }

  /** Nothing runs for a while, and then all that piled up: a collector, SIGSTOP. The last word counts: 0 ends it. */
  void pause(long nanos) {
    pausedUntil = time.nowNanos() + nanos;
    if (!scheduled) return;
    scheduled = false;
    scheduleTurn();
  }

  boolean isPaused() { return time.nowNanos() < pausedUntil; }

  @Override
  public void execute(Runnable task) {
    if (dead) return;
    tasks.add(task);
    scheduleTurn();
  }

  @Override
  public Cancellable schedule(long delayMillis, Runnable task) {
    expectInLoop();
    boolean[] cancelled = new boolean[1];
    // A due timer waits behind other tasks, and those may still cancel it.
    Runnable unlessCancelled = () -> {
      if (!cancelled[0]) task.run();
    };
    time.handOverAfter(clock.trueNanos(delayMillis * SimScheduler.MILLI), () -> {
      if (!cancelled[0]) execute(unlessCancelled);
    });
    return () -> cancelled[0] = true;
  }

  @Override
  public long nanoTime() {
    // The checks read clocks too, but between turns.
    if (time.running() != null) costs.visited(VisitKind.CLOCK_READS, 1);
    return clock.nanoTime();
  }

  @Override
  public long wallMillis() { return wall == null ? clock.wallMillis() : wall.millis(); }

  @Override
  public TimeTrust timeTrust() { return wall == null ? TimeTrust.CONFIRMED : wall.trust(); }

  @Override
  public boolean inLoop() { return time.running() == null || time.running() == this; }

  /** Fails the run if another loop's task uses what belongs to this one, which would be a data race on a server. */
  void expectInLoop() {
    if (!inLoop()) throw new IllegalStateException("a task of one loop uses the state of another");
  }

  long busyNanos() { return busyNanos; }

  private void scheduleTurn() {
    if (scheduled) return;
    scheduled = true;
    long delay = random.nextInt(TURN_MICROS_MAX) * SimScheduler.MICRO + machine.processorWaitNanos();
    time.after(Math.max(delay, pausedUntil - time.nowNanos()), this::turn);
  }

  private void turn() {
    scheduled = false;
    if (dead) return;
    if (time.nowNanos() < pausedUntil) {
      scheduleTurn();
      return;
    }
    busyNanos += machine.workedNanos(tasks.size() * TASK_NANOS, turnedNanos);
    turnedNanos = time.nowNanos();
    costs.visited(VisitKind.LOOP_TASKS, tasks.size());
    turns.run();
    try {
      time.runAs(this, () -> {
        for (int count = tasks.size(); count > 0 && !dead; count--) tasks.poll().run();
      });
    } catch (RuntimeException broken) {
      die();
      failed.accept(broken);
    }
    if (!tasks.isEmpty()) scheduleTurn();
  }
}
