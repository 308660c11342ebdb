package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import io.vertikv.proof.sim.profile.Hardware;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.TimeTrust;
import io.vertikv.store.loop.WallClock;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A loop of one incarnation of a node. With unlimited hardware, a turn is an event in which all that waits runs, in the order of its arrival. With a
 * finite processor, a turn runs a few tasks in the order of {@link LoopQueue}, and the next turn waits for their cost. After {@link #die} nothing runs.
 */
public final class SimLoop implements Loop {
  private static final int TURN_MICROS_MAX = 30;
  /** With unlimited hardware, tasks take no virtual time, but count as so much work. */
  private static final long TASK_NANOS = 100 * SimScheduler.MICRO;
  /** With a finite processor, a turn ends when its tasks have cost so much. An event for each task would slow the simulator down. */
  private static final long TURN_NANOS = 100 * SimScheduler.MICRO;

  private final SimScheduler time;
  private final SimClock clock;
  private final RandomGenerator random;
  private final Consumer<Throwable> failed;
  private final LoopQueue queue = new LoopQueue();
  /** Null: the machine's. */
  private WallClock wall;
  private long busyNanos;
  private boolean scheduled;
  private boolean dead;
  private long pausedUntil;
  private long turnedNanos;
  private SimAilments machine;
  private SimCpu cpu;
  private SimCpu.CpuThread thread;
  private CostCounter costs = new CostCounter();
  private Runnable turns = () -> {};

  /** @param failed told what a task has thrown, at most once: the loop is dead then */
  public SimLoop(SimScheduler time, SimClock clock, RandomGenerator random, Consumer<Throwable> failed) {
    this.time = time;
    this.clock = clock;
    this.random = random;
    this.failed = failed;
    runOn(new SimAilments(time));
  }

  /** Its turns are late while that machine is starved. */
  void runOn(SimAilments machine) {
    runOn(machine, new SimCpu(time, Hardware.UNLIMITED, machine));
  }

  void runOn(SimAilments machine, SimCpu cpu) {
    this.machine = machine;
    this.cpu = cpu;
    thread = cpu.newThread();
  }

  SimCpu cpu() { return cpu; }

  /** The loop is one of that machine's store: its work is counted, and the checks look at the store after each turn. */
  void reportTo(SimCluster cluster, SimNode node) {
    costs = cluster.costs();
    turns = () -> cluster.scope().turned(node);
  }

  void useClock(WallClock ofNode) { wall = ofNode; }

  void die() {
    dead = true;
    queue.clear();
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
    queue.addTask(task);
    scheduleTurn();
  }

  @Override
  public void executeAfterIo(Runnable task) {
    if (dead) return;
    if (cpu.isFinite()) queue.addTimer(task);
    else queue.addTask(task);
    scheduleTurn();
  }

  /** A socket is ready, and the task handles that. */
  void executeRead(Runnable task) {
    if (dead) return;
    if (cpu.isFinite()) queue.addRead(task);
    else queue.addTask(task);
    scheduleTurn();
  }

  /** A frame from another store has arrived, and the task handles its messages. */
  void receive(int messages, long bytes, Runnable task) {
    executeRead(() -> {
      cpu.spendOnSocket(CpuCost.SOCKET_READ, messages, bytes);
      task.run();
    });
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
      if (!cancelled[0]) executeAfterIo(unlessCancelled);
    });
    return () -> cancelled[0] = true;
  }

  @Override
  public long nanoTime() {
    // The checks read clocks too, but between turns.
    if (time.running() != null) costs.visited(VisitKind.CLOCK_READS, 1);
    cpu.spend(CpuCost.CLOCK_READ, 1);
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

  long busyNanos() { return cpu.isFinite() ? thread.usedNanos() : busyNanos; }

  private void scheduleTurn() {
    if (scheduled) return;
    scheduled = true;
    long delay = thread.backlogNanos() > 0
        ? thread.backlogNanos()
        : random.nextInt(TURN_MICROS_MAX) * SimScheduler.MICRO + machine.turnWaitNanos();
    time.after(Math.max(delay, pausedUntil - time.nowNanos()), () -> thread.execute(this::turn));
  }

  private void turn() {
    scheduled = false;
    if (dead) return;
    if (time.nowNanos() < pausedUntil) {
      scheduleTurn();
      return;
    }
    turns.run();
    try {
      time.runAs(this, cpu.isFinite() ? this::runSomeTasks : this::runWaitingTasks);
    } catch (RuntimeException broken) {
      die();
      failed.accept(broken);
    }
    if (queue.size() > 0) scheduleTurn();
  }

  private void runWaitingTasks() {
    busyNanos += machine.workedNanos(queue.size() * TASK_NANOS, turnedNanos);
    turnedNanos = time.nowNanos();
    costs.visited(VisitKind.LOOP_TASKS, queue.size());
    for (int count = queue.size(); count > 0 && !dead; count--) queue.remove(time.nowNanos()).run();
  }

  private void runSomeTasks() {
    // The time of the next turn is known only when this one has ended.
    scheduled = true;
    while (queue.size() > 0 && !isPaused()) {
      costs.visited(VisitKind.LOOP_TASKS, 1);
      cpu.spend(CpuCost.TASK, 1);
      queue.remove(time.nowNanos()).run();
      if (thread.backlogNanos() >= TURN_NANOS) break;
    }
    scheduled = false;
  }
}
