package io.vertikv.txn.coordinate.step;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * How regions have answered this coordinator lately: how long a round takes, which regions and units keep transactions waiting, and where a blind
 * prewrite is likely to succeed. On the coordinator's loop.
 */
public final class RegionAnswers {
  /** A round is late after so many times the usual time, within these limits. */
  private static final int LATE_FACTOR = 3;
  private static final long LATE_MILLIS_MIN = 100;
  private static final long LATE_MILLIS_MAX = 2_000;
  /** For a lock, which may wait for a whole transaction of each other coordinator. */
  private static final int LOCK_LATE_FACTOR = 12;
  private static final int STUCK_FACTOR = 4;
  private static final long STUCK_MILLIS_MIN = 1_000;
  private static final int SMOOTHING = 4;
  /** For so long a region's last answer decides whether it gets blind prewrites. */
  private static final long ANSWER_NANOS_MAX = 1_000_000_000;

  private record Prewritten(boolean prepared, long nanos) {}

  private final Loop loop;
  private final StepBatcher steps;
  /** By region, the oldest answer first. Answers that no longer count are dropped when others come. */
  private final SequencedMap<Long, Prewritten> prewritten = new LinkedHashMap<>();
  /** Regions that have not answered since a round was late there. */
  private final Set<Long> silent = ConcurrentHashMap.newKeySet();
  /** Units for which a batch is late, and which all its members need. */
  private final Set<Bytes> awaited = new HashSet<>();
  private AtomicLong roundNanos = new AtomicLong();
  private LongSupplier replicationMillis = () -> 0;

  public RegionAnswers(Loop loop, StepBatcher steps) {
    this.loop = loop;
    this.steps = steps;
  }

  /** Before the first round. @param ofNode the usual time of a round, for all coordinators of a process: one that was idle would find each round late */
  public void shareRoundNanos(AtomicLong ofNode) {
    roundNanos = ofNode;
  }

  /** Before the first round. @param millis how long a transaction may take by distance and disks alone */
  public void expectReplicationTime(LongSupplier millis) {
    replicationMillis = millis;
  }

  public long lateMillis() { return timeOfRounds(LATE_FACTOR); }

  public long lockLateMillis() { return timeOfRounds(LOCK_LATE_FACTOR); }

  private long timeOfRounds(int rounds) {
    return Math.clamp(TimeUnit.NANOSECONDS.toMillis(rounds * usualNanos()), LATE_MILLIS_MIN, LATE_MILLIS_MAX);
  }

  /** Until a round was measured, the distance decides, or all first rounds to distant regions would be late. */
  private long usualNanos() {
    return roundNanos() != 0
        ? roundNanos()
        : TimeUnit.MILLISECONDS.toNanos(replicationMillis.getAsLong()) / LATE_FACTOR;
  }

  /** After so long a batch is stuck, and not just in a queue: a second where regions are near. */
  public long stuckMillis() {
    return Math.max(STUCK_MILLIS_MIN, STUCK_FACTOR * lateMillis());
  }

  public long roundNanos() { return roundNanos.get(); }

  /** A round that has waited for an election says little about the next ones, so it counts as twice the late time at most. */
  public void roundTook(long nanos) {
    long change = Math.min(nanos, TimeUnit.MILLISECONDS.toNanos(2 * lateMillis())) - usualNanos();
    roundNanos.set(usualNanos() + change / SMOOTHING);
  }

  public void silent(long region) { silent.add(region); }

  public boolean isSilent(long region) { return !silent.isEmpty() && silent.contains(region); }

  /** Whether the region of a key is silent. Any thread, because an operation that delegates may run on a worker. */
  public boolean isSilentAt(byte[] key) {
    return !silent.isEmpty() && silent.contains(steps.regionOf(key));
  }

  /** The region of this key. */
  public void answered(byte[] key) {
    if (!silent.isEmpty()) silent.remove(steps.regionOf(key));
  }

  public void awaited(Collection<Bytes> units) { awaited.addAll(units); }

  /** A wait for these has ended, or another transaction has committed on them. */
  public void available(Collection<Bytes> units) {
    if (!awaited.isEmpty()) units.forEach(awaited::remove);
  }

  public boolean awaitsNothing() { return awaited.isEmpty(); }

  public boolean isAwaited(Bytes unit) { return awaited.contains(unit); }

  /** True if a transaction on these units would probably keep its batch waiting. */
  public boolean delays(List<Bytes> units) {
    if (silent.isEmpty() && awaited.isEmpty()) return false;
    for (Bytes unit : units) if (awaited.contains(unit) || silent.contains(steps.regionOf(unit.array()))) return true;
    return false;
  }

  /** The region of this key has prepared a transaction, or has refused it for another reason than a conflict. */
  public void prewritten(byte[] key, boolean prepared) {
    long region = steps.regionOf(key);
    long nowNanos = loop.nanoTime();
    Prewritten last = prewritten.get(region);
    if (!prepared || last == null || last.prepared || nowNanos - last.nanos > ANSWER_NANOS_MAX)
      prewritten.putLast(region, new Prewritten(prepared, nowNanos));
    while (nowNanos - prewritten.firstEntry().getValue().nanos > ANSWER_NANOS_MAX) prewritten.pollFirstEntry();
  }

  /**
   * A blind prewrite that fails costs more than the read that it saves, and if a region has no leader, it holds its units in the other regions for
   * seconds. So each region must have prepared a transaction within the last second, and refused none.
   */
  public boolean admitsBlind(List<Bytes> units) {
    long nowNanos = loop.nanoTime();
    for (Bytes unit : units) {
      Prewritten last = prewritten.get(steps.regionOf(unit.array()));
      if (last == null || !last.prepared || nowNanos - last.nanos > ANSWER_NANOS_MAX) return false;
    }
    return !delays(units);
  }
}
