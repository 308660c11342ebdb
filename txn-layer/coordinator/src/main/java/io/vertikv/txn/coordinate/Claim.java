package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import io.vertikv.txn.coordinate.step.CommitPhase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The units of one batch in {@link UnitClaims}, from its start until the regions have released them. Other loops read only {@link #owner},
 * the number, and whether the batch is running or stale.
 */
final class Claim {
  /** A unit as the committed batch has left it. */
  record Held(GatheredUnit unit, CommitPhase.Part holder) {}

  final Coordinator owner;
  /** They start when the batch has its outcome. */
  final List<MemberPipeline> followers = new ArrayList<>(0);
  /** The batch's pipelines, while transactions on other units wait for it; then 0. */
  int clients;
  /** The batch's members, while they count in the {@link ConflictWindow}; then 0. */
  int members;
  private final Map<Bytes, Claim> table;
  /** A batch waits only for batches with lower numbers, so the waits form no cycle. */
  private final long number;
  private volatile long sinceNanos;
  /** After so long its loop may be blocked. */
  private final long staleNanos;
  private final List<Bytes> units = new ArrayList<>();
  /** The committed batches from which it has taken units. */
  private final Map<Bytes, Claim> predecessors = new LinkedHashMap<>();
  /** The running batches from which it has taken units over, until they have their outcomes. */
  private final Set<Claim> awaited = new LinkedHashSet<>();
  /** Each tells a batch that has taken units over from this one. */
  private final List<Runnable> successors = new ArrayList<>(0);
  private Map<Bytes, Held> held = Map.of();
  private boolean tookOver;
  private volatile boolean running = true;

  Claim(Coordinator owner) {
    this.owner = owner;
    this.table = owner.claims().byUnit;
    this.number = owner.claims().numbers.incrementAndGet();
    this.sinceNanos = owner.loop().nanoTime();
    this.staleNanos = TimeUnit.MILLISECONDS.toNanos(owner.answers().stuckMillis());
  }

  boolean isRunning() { return running; }

  /** The batch has made progress, so its loop is not blocked. */
  void renew() {
    sinceNanos = owner.loop().nanoTime();
  }

  boolean isStale(long nowNanos) { return nowNanos - sinceNanos > staleNanos; }

  /** Whether a batch of that coordinator must leave this claim's units alone. A committed batch keeps the next writers on its loop, where its rows are. */
  boolean keepsOut(Coordinator other, long nowNanos) {
    return (running || other != owner) && !isStale(nowNanos);
  }

  /** True if the batch has passed the followers of other batches. */
  boolean hasTakenOver() {
    return tookOver;
  }

  /** Does nothing if another batch is using the unit. */
  void take(Bytes unit) {
    if (owner.units().isReadMostly(unit.array())) return;
    Claim other = table.putIfAbsent(unit, this);
    if (other == this) return;
    if (other != null) {
      boolean committed = other.owner == owner && !other.running;
      if (!committed && !other.isStale(sinceNanos) || !table.replace(unit, other, this)) return;
      if (committed) predecessors.put(unit, other);
    }
    units.add(unit);
  }

  /** Takes the unit also from an earlier batch that is using it. This batch must then begin {@link #afterEarlierBatches}. */
  void takeOver(Bytes unit) {
    Claim other = table.get(unit);
    if (other == null || other.number >= number || !other.keepsOut(owner, sinceNanos)) return;
    if (!table.replace(unit, other, this)) return;
    tookOver = true;
    awaited.add(other);
    if (other.owner == owner) predecessors.put(unit, other);
    units.add(unit);
  }

  /** Runs the task, perhaps now, when the batches from which this one has taken units over have their outcomes or are late, or after the stale time. */
  void afterEarlierBatches(Runnable start) {
    if (awaited.isEmpty()) {
      start.run();
      return;
    }
    Runnable stopWaiting = () -> {
      awaited.clear();
      sinceNanos = owner.loop().nanoTime();
      start.run();
    };
    Loop.Cancellable timer = owner.loop().schedule(TimeUnit.NANOSECONDS.toMillis(staleNanos), stopWaiting);
    for (Claim other : awaited) {
      Runnable onOutcome = () -> owner.loop().execute(() -> {
        if (!awaited.remove(other) || !awaited.isEmpty()) return;
        timer.cancel();
        stopWaiting.run();
      });
      other.owner.loop().execute(() -> {
        if (other.running) other.successors.add(onOutcome);
        else onOutcome.run();
      });
    }
  }

  /** The batch has its outcome, or is late. */
  void startSuccessors() {
    successors.forEach(Runnable::run);
    successors.clear();
  }

  boolean hasPredecessors() { return !predecessors.isEmpty(); }

  /** Their commits set out before this batch's steps. */
  void hurryPredecessors() {
    predecessors.forEach((unit, before) -> {
      Held left = before.held.get(unit);
      if (left != null) left.holder().hurry();
    });
  }

  /** Null: no committed batch of this coordinator holds the unit. */
  Held predecessorOf(Bytes unit) {
    Claim before = predecessors.get(unit);
    if (before == null) before = table.get(unit);
    return before == null || before.owner != owner ? null : before.held.get(unit);
  }

  /** The batch is committed, and its regions still hold these units. */
  void commit(Map<Bytes, Held> left) {
    running = false;
    left.keySet().forEach(this::take);
    predecessors.clear();
    held = left;
  }

  void release() {
    running = false;
    for (Bytes unit : units) table.remove(unit, this);
    units.clear();
    predecessors.clear();
    held = Map.of();
  }
}
