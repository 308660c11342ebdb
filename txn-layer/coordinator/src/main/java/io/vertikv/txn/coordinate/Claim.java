package io.vertikv.txn.coordinate;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.txn.coordinate.gather.GatheredUnit;
import io.vertikv.txn.coordinate.step.CommitPhase;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * The units of one batch in {@link UnitClaims}, from its start until the regions have released them. Other loops read only {@link #owner},
 * {@link #isRunning} and {@link #isStale}.
 */
final class Claim {
  /** A unit as the committed batch has left it. */
  record Held(GatheredUnit unit, CommitPhase.Part holder) {}

  final Coordinator owner;
  /** They start when the batch has its outcome. */
  final List<MemberPipeline> followers = new ArrayList<>(0);
  /** The batch's pipelines, while transactions on other units wait for it; then 0. */
  int clients;
  private final Map<Bytes, Claim> table;
  private final long sinceNanos;
  /** After so long its loop may be blocked. */
  private final long staleNanos;
  private final List<Bytes> units = new ArrayList<>();
  /** The committed batches from which it has taken units. */
  private final Map<Bytes, Claim> predecessors = new LinkedHashMap<>();
  private Map<Bytes, Held> held = Map.of();
  private volatile boolean running = true;

  Claim(Coordinator owner) {
    this.owner = owner;
    this.table = owner.claims().byUnit;
    this.sinceNanos = owner.loop().nanoTime();
    this.staleNanos = TimeUnit.MILLISECONDS.toNanos(owner.answers().stuckMillis());
  }

  boolean isRunning() { return running; }

  boolean isStale(long nowNanos) { return nowNanos - sinceNanos > staleNanos; }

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
    held = Map.of();
  }
}
