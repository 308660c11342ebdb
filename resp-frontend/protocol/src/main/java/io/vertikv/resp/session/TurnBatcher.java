package io.vertikv.resp.session;

import io.vertikv.resp.session.stats.StageTimes;
import io.vertikv.resp.trace.LoopTracer;
import io.vertikv.store.admission.AdmissionQueue;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionGateway;
import java.util.ArrayList;

/**
 * What is done once per turn of a loop instead of once per command: operations of all sockets that were read in the turn
 * leave together, and each session's replies leave in one write. The turn's end is a task behind everything that is queued
 * when the first operation or reply of the turn comes.
 */
final class TurnBatcher implements Runnable, AdmissionQueue.Turns {
  /** A pipeline that has been read goes from turn to turn without any socket: after so long the others are heard. */
  private static final long DEAF_NANOS_MAX = 1_000_000;

  private final Loop loop;
  private final RegionGateway gateway;
  private final StageTimes times;
  private final LoopTracer tracer;
  private final Runnable admitWaiting;
  private ArrayList<Session> replying = new ArrayList<>();
  private ArrayList<Session> spare = new ArrayList<>();
  /** What is published for other loops and stores; null: nothing. */
  private Runnable leaving;
  private boolean submitted;
  private boolean scheduled;
  private boolean yields;
  private long yieldedNanos;
  private long nowNanos;
  private boolean clockRead;

  /** @param admitWaiting runs at the end of each turn, and may submit operations that leave with that turn */
  TurnBatcher(Loop loop, RegionGateway gateway, StageTimes times, LoopTracer tracer, Runnable admitWaiting) {
    this.admitWaiting = admitWaiting;
    this.loop = loop;
    this.gateway = gateway;
    this.times = times;
    this.tracer = tracer;
    yieldedNanos = loop.nanoTime();
  }

  /** An operation went to the gateway. */
  void submitted() {
    submitted = true;
    schedule();
  }

  /** The session has something to send. */
  void replying(Session session) {
    replying.add(session);
    schedule();
  }

  /** The task is run before this turn's replies leave; one at a time. */
  void leaving(Runnable task) {
    leaving = task;
    schedule();
  }

  /** One reading of the clock serves until the end of the turn. */
  @Override
  public long nowNanos() {
    if (clockRead) return nowNanos;
    nowNanos = loop.nanoTime();
    clockRead = true;
    schedule();
    return nowNanos;
  }

  @Override
  public void schedule() {
    if (scheduled) return;
    scheduled = true;
    if (yields) loop.executeAfterIo(this);
    else loop.execute(this);
    yields = false;
  }

  @Override
  public void run() {
    clockRead = false;
    try {
      admitWaiting.run();
    } finally {
      // Otherwise no later turn would be scheduled.
      scheduled = false;
      clockRead = false;
    }
    if (submitted) {
      submitted = false;
      gateway.flush();
    }
    if (leaving != null) {
      Runnable task = leaving;
      leaving = null;
      task.run();
    }
    if (replying.isEmpty()) return;
    ArrayList<Session> now = replying;
    replying = spare;
    spare = now;
    for (int i = 0, n = now.size(); i < n; i++) now.get(i).closeOnDefect(Session::flush);
    long leftNanos = loop.nanoTime();
    for (int i = 0, n = now.size(); i < n; i++) now.get(i).delivery().pace().left(leftNanos, times);
    tracer.left(leftNanos);
    now.clear();
    if (leftNanos - yieldedNanos < DEAF_NANOS_MAX) return;
    yields = true;
    yieldedNanos = leftNanos;
  }
}
