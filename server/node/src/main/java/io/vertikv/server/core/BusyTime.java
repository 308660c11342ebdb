package io.vertikv.server.core;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionTimings;
import java.util.function.LongSupplier;

/** Measures how busy one loop is, and divides that time among its regions. Used only on that loop, except for {@link #share}. */
final class BusyTime implements RegionTimings {

  /**
   * Sockets, the log and replies cost a loop up to twice as much as running the commands. The rest of its time is not due to its regions,
   * for example when it serves sockets for other loops.
   */
  private static final double BUSY_PER_RUN_MAX = 3;

  private final Loop loop;
  private final LongSupplier busyNanos;
  private final RegionTimings timings;
  private boolean started;
  private long lastNanos;
  private long lastBusyNanos;
  /** Since the last measurement. */
  private long runNanos;
  private double busyPerRun = 1;
  private volatile double share;

  /** @param timings gets all calls too */
  BusyTime(Loop loop, LongSupplier busyNanos, RegionTimings timings) {
    this.loop = loop;
    this.busyNanos = busyNanos;
    this.timings = timings;
  }

  @Override
  public void ran(int operations, long queuedNanos, long executeNanos) {
    runNanos += executeNanos;
    timings.ran(operations, queuedNanos, executeNanos);
  }

  @Override
  public void committed(int operations, long proposeNanos, long commitNanos) {
    timings.committed(operations, proposeNanos, commitNanos);
  }

  void everySecond() {
    long nowNanos = loop.nanoTime();
    long busy = busyNanos.getAsLong();
    if (started && nowNanos != lastNanos) {
      double spent = (double) (busy - lastBusyNanos);
      share = (share + Math.min(1, spent / (nowNanos - lastNanos))) / 2;
      if (runNanos > 0) busyPerRun = Math.min(BUSY_PER_RUN_MAX, spent / runNanos);
    }
    started = true;
    lastNanos = nowNanos;
    lastBusyNanos = busy;
    runNanos = 0;
  }

  /** The busy share of the last few seconds, from 0 to 1. Any thread. */
  double share() { return share; }

  /** The loop's busy time that is due to a region whose commands have recently run for so long. */
  long dueTo(long regionRunNanos) {
    return (long) (regionRunNanos * busyPerRun);
  }
}
