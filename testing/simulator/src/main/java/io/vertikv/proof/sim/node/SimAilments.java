package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimScheduler;
import java.util.ArrayList;
import java.util.List;

/** The state of a half-alive machine. It outlives restarts of the store. */
public final class SimAilments {
  /** A starved machine runs for one of so many parts of each period. */
  private static final int SHARES = 10;

  /** The accesses that do not return. */
  public enum Hang {
    NONE,
    /** Writes and syncs of the Raft log. */
    LOG,
    /** Also the engine's writes, and reads that miss its cache. */
    DISK
  }

  private final SimScheduler time;
  private final List<Runnable> hanging = new ArrayList<>();
  private Hang hang = Hang.NONE;
  private long logDelayNanos;
  private long periodNanos;
  private long shareNanos;
  private long passNanos;
  private long timestampDelayNanos;
  private boolean losesTimestamps;

  SimAilments(SimScheduler time) { this.time = time; }

  /** Accesses that have hung go on, or hang again. */
  public void hang(Hang accesses) {
    hang = accesses;
    hanging.forEach(access -> time.after(0, access));
    hanging.clear();
  }

  public boolean hangs() { return hang != Hang.NONE; }

  /** Each write and each sync of the log takes so much longer. */
  public void delayLog(long nanos) {
    logDelayNanos = nanos;
  }

  /** All threads run only in the first tenth of each period, as under a CPU quota; 0 ends it. */
  public void starve(long nanos) {
    runInTurns(nanos / SHARES, nanos - nanos / SHARES);
  }

  /** All threads run for so long and are then stopped for so long, again and again; two zeros end it. */
  public void runInTurns(long runNanos, long stopNanos) {
    shareNanos = runNanos;
    periodNanos = runNanos + stopNanos;
  }

  /** Loops begin their turns only at this interval; 0 ends it. */
  public void turnEvery(long nanos) {
    passNanos = nanos;
  }

  /** How long a loop that has work waits for its next turn. */
  long turnWaitNanos() {
    return processorWaitNanos() + (passNanos == 0 ? 0 : passNanos - time.nowNanos() % passNanos);
  }

  /** Its answers to requests for timestamps leave so much later. */
  public void delayTimestamps(long nanos) {
    timestampDelayNanos = nanos;
  }

  /** While true, its requests for timestamps get no answer from another store. It is otherwise healthy. */
  public void loseTimestamps(boolean loses) {
    losesTimestamps = loses;
  }

  boolean losesTimestamps() { return losesTimestamps; }

  long timestampDelayNanos() { return timestampDelayNanos; }

  long logDelayNanos() { return logDelayNanos; }

  /** How long a thread that has work waits for a processor. */
  long processorWaitNanos() {
    if (periodNanos == 0) return 0;
    long intoPeriod = time.nowNanos() % periodNanos;
    return intoPeriod < shareNanos ? 0 : periodNanos - intoPeriod;
  }

  /** For how long a thread that runs may go on. */
  long shareLeftNanos() {
    return periodNanos == 0 ? Long.MAX_VALUE : Math.max(0, shareNanos - time.nowNanos() % periodNanos);
  }

  /** The part of this work that a thread can have done since that time. A starved one has run only for its share of each period. */
  long workedNanos(long workNanos, long sinceNanos) {
    return periodNanos == 0 ? workNanos : Math.min(workNanos, sharesUntil(time.nowNanos()) - sharesUntil(sinceNanos));
  }

  private long sharesUntil(long nanos) {
    return nanos / periodNanos * shareNanos + Math.min(nanos % periodNanos, shareNanos);
  }

  /** Runs the access at once, or when the disk works again. */
  void access(boolean ofLog, Runnable access) {
    if (hang == Hang.DISK || hang == Hang.LOG && ofLog) hanging.add(() -> access(ofLog, access));
    else access.run();
  }
}
