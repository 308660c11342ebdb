package io.vertikv.txn.region.apply;

import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.merge.MergeState;
import io.vertikv.txn.region.once.RequestWindow;
import io.vertikv.txn.region.split.RegionSplit;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/**
 * Applies the entries that change a region's {@link AppliedShape}, or prepare such a change: splits, merges and changes of peers. Belongs to
 * the apply thread, except for {@link #takeChanges}.
 *
 * <p>Every replica ignores an entry that was proposed for another epoch. The region's loop gets a {@link RegionChange} for an ignored split
 * or merge too, because the leader waits for the outcome.
 */
final class ShapeApplier {
  private final ApplyParts parts;
  private final AppliedState state;
  private final AppliedShape shape;
  private final EngineReader engine;
  private final RequestLimits limits;
  /** Applied, and not yet taken by the region's loop. */
  private final Queue<RegionChange> untaken = new ConcurrentLinkedQueue<>();

  ShapeApplier(ApplyParts parts, EngineReader engine, RequestLimits limits) {
    this.parts = parts;
    this.state = parts.state;
    this.shape = parts.shape;
    this.engine = engine;
    this.limits = limits;
  }

  void changePeers(EngineBatch out) {
    shape.putRecord(shape.record().reconfigured(), out);
    report();
  }

  void divideReminders(DueDivision division, EngineBatch out) {
    if (division.regionVersion() == shape.epoch().version() && !shape.isFrozen())
      parts.reminders.index().divide(division.at(), division.most(), out);
  }

  // ---- splits

  void split(RegionSplit split, EngineBatch out) {
    RegionRecord before = shape.record();
    if (!split.fits(before) || shape.isFrozen()) {
      report();
      return;
    }
    shape.noteNewRange();
    // The children inherit the floors, which must not depend on the entries that a replica applies together with the split.
    parts.trimmer.raiseFloors(out);
    parts.reminders.index().split(split.starts(), out);
    if (shape.tracksMerges()) splitMergeState(split, out);
    List<RegionChange.NewRegion> children = SplitEffects.make(split, before, state, parts.requests.window(),
        parts.recorder.inherited(), out);
    shape.putRecord(split.parentAfter(before), out);
    report(children, null);
    parts.recorder.inherit(parts.recorder.inherited().within(shape.range()), out);
    parts.trimmer.confineToRange();
    parts.reminders.ended().confine(shape.range());
  }

  /** The last child gets the region's old end, and so its {@link MergeState#endVersion}. The split makes all other ends. */
  private void splitMergeState(RegionSplit split, EngineBatch out) {
    MergeState withNewEnd = new MergeState(split.parentAfter(shape.record()).epoch().version(), null);
    long lastChild = split.children().getLast().region();
    for (RegionSplit.Child child : split.children())
      (child.region() == lastChild ? shape.merge() : withNewEnd).put(child.region(), out);
    shape.putMerge(withNewEnd, out);
  }

  // ---- merges

  void merge(MergeEntry entry, EngineBatch out) {
    switch (entry) {
      case MergeEntry.Freeze freeze -> freeze(freeze, out);
      case MergeEntry.Thaw thaw -> thaw(thaw, out);
      case MergeEntry.TakeOver takeOver -> takeOver(takeOver, out);
      case MergeEntry.Cancel cancel -> cancel(cancel, out);
    }
  }

  private void freeze(MergeEntry.Freeze entry, EngineBatch out) {
    if (entry.epoch().equals(shape.epoch()) && !shape.isFrozen()) {
      LogMark position = new LogMark(state.index, state.term);
      shape.putMerge(shape.merge().with(new MergeState.Frozen(entry.left(), entry.leftEpoch(), position)), out);
    }
    report();
  }

  private void thaw(MergeEntry.Thaw entry, EngineBatch out) {
    if (shape.isFrozen() && shape.merge().frozen().entry().index() == entry.freezeIndex())
      shape.putMerge(shape.merge().with(null), out);
    report();
  }

  private void cancel(MergeEntry.Cancel entry, EngineBatch out) {
    RegionRecord record = shape.record();
    shape.putRecord(entry.epoch().equals(record.epoch()) ? record.reconfigured() : record, out);
    report();
  }

  /** The group's {@code ApplyGate} has held the entry back until the right replica was frozen and closed. */
  private void takeOver(MergeEntry.TakeOver entry, EngineBatch out) {
    if (!entry.fits(shape.epoch(), shape.merge())) {
      report();
      return;
    }
    MergeState rightMerge = readFrozenState(entry);
    RegionRecord rightRecord = RegionRecord.read(engine, entry.right()).orElseThrow();
    LoadedRegion right = LoadedRegion.read(engine,
        new Region(entry.right(), rightRecord.range(), rightRecord.epoch(), Membership.UNINITIALISED), limits);
    parts.recorder.takeOver(right, shape.range(), out);
    MergeEffects.join(state, shape.range(), right.applied(), rightRecord.range());
    MergeEffects.joinRequests(shape.region(), state, parts.requests.window(), right.appliers(), out);
    MergeEffects.remove(entry.right(), out);
    parts.reminders.takeOver(right, out);
    shape.putMerge(rightMerge.with(null), out);
    shape.noteNewRange();
    shape.putRecord(MergeEntry.TakeOver.joined(shape.record(), rightRecord), out);
    report(List.of(), parts.requests.window().copy());
  }

  /** Reads the right region's state, and fails unless that region is frozen for this merge. */
  private MergeState readFrozenState(MergeEntry.TakeOver entry) {
    MergeState right = MergeState.read(engine, entry.right()).orElse(MergeState.NONE);
    if (!new MergeState.Frozen(shape.region(), entry.epoch(), entry.freeze()).equals(right.frozen()))
      throw new IllegalStateException("region " + entry.right() + " is not frozen here for " + entry + ": " + right);
    return right;
  }

  // ---- outcomes for the region's loop

  private void report() { report(List.of(), null); }

  private void report(List<RegionChange.NewRegion> children, RequestWindow joinedRequests) {
    untaken.add(new RegionChange(state.index, shape.record(), children, shape.merge(), joinedRequests));
  }

  /** On the region's loop. */
  void takeChanges(long upToIndex, Consumer<RegionChange> each) {
    for (RegionChange next = untaken.peek(); next != null && next.index() <= upToIndex; next = untaken.peek()) {
      untaken.remove();
      each.accept(next);
    }
  }
}
