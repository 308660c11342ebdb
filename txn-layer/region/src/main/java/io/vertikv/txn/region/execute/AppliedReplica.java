package io.vertikv.txn.region.execute;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.message.SnapshotMark;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.group.ApplyTarget;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.apply.LoadedRegion;
import io.vertikv.txn.region.apply.RegionApplier;
import io.vertikv.txn.region.apply.UncomparedKeys;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/**
 * What a replica has applied: it hands entries to the apply thread, and takes up a snapshot in their place. On the region's loop.
 *
 * <p>The group's {@code SnapshotPort} calls {@link RegionExecutor#suspend} first, replaces the region's data in the engine once told that nothing here
 * uses it, then calls {@link #reread} on a worker and hands it to {@link #replaced} before it reports success to the group; or {@link #resume} when
 * nothing has changed.
 */
public final class AppliedReplica {
  private final RegionExecutor.Parts parts;
  private final RegionConfig config;
  private final BiConsumer<ApplyTarget, List<LogEntry>> applies;
  private final RegionBounds bounds;
  private final AppliedReads appliedReads;
  private final VersionCollector garbage;
  /** Of the apply thread; another one after a snapshot, while nothing is being applied. */
  private volatile RegionApplier applier;
  private ApplyTarget machine;
  /** The last entry that must not be written behind. */
  private long neededIndex;
  /** Read from the engine and not yet taken. */
  private LoadedRegion replacement;
  /** Rises before the replica's rows may be erased or replaced. Written on the loop. */
  private final AtomicInteger suspensions = new AtomicInteger();

  AppliedReplica(RegionExecutor.Parts parts, RegionConfig config, RegionBounds bounds, AppliedReads appliedReads,
      BiConsumer<ApplyTarget, List<LogEntry>> applies, ApplyTarget machine) {
    this.parts = parts;
    this.config = config;
    this.bounds = bounds;
    this.appliedReads = appliedReads;
    this.applies = applies;
    this.machine = machine;
    this.garbage = new VersionCollector(parts, () -> applier, target -> applies.accept(target, List.of()));
  }

  void take(LoadedRegion memory) {
    applier = new RegionApplier(parts.region().id(), parts.engine(), memory, config, parts.holds(), parts.format());
    applier.reportRowsTo(parts.observers());
    bounds.become(memory.record());
  }

  RegionApplier applier() { return applier; }

  /**
   * Goes through this replica for replaced versions that it has {@linkplain VersionCollector#forgotten forgotten}; a restart forgets all.
   *
   * @param done runs on the loop when that is over, whether it came to the end or not
   */
  public void scanForGarbage(Runnable done) {
    garbage.scan(bounds::range, done);
  }

  public VersionCollector garbage() { return garbage; }

  /** Before the group starts: what is applied comes here by way of this. */
  public void through(ApplyTarget watched) {
    machine = watched;
  }

  void apply(List<LogEntry> entries) {
    for (int i = 0; i < entries.size(); i++) {
      LogEntry entry = entries.get(i);
      RegionLogEntry kind = RegionLogEntry.of(entry);
      // Only these may be applied late: something waits for the effect of every other entry.
      if (!kind.isBatch() && !(kind instanceof RegionLogEntry.Closing)) neededIndex = entry.index();
    }
    applies.accept(machine, entries);
  }

  KeyRange range() { return bounds.range(); }

  long neededIndex() { return neededIndex; }

  /** What this replica had applied when it was opened. */
  public long appliedIndex() { return applier.state().index; }

  /** The timestamp of the last write that this replica has applied. */
  public long appliedTs() {
    return applier.appliedTs();
  }

  /** See {@link RegionApplier#rowsTs}. Any thread. */
  public long rowsTs() {
    return applier.rowsTs();
  }

  /** Another object after a snapshot. Any thread. */
  public UncomparedKeys uncompared() {
    return applier.uncompared();
  }

  /** See {@link RegionApplier#hasChanges}. Any thread. */
  public boolean hasChanges() { return applier.hasChanges(); }

  /** The region's own leases as this replica has applied them, those that have lapsed since included. */
  public RetentionLeases leases() {
    return applier.leases();
  }

  /** Any thread. */
  public SharedSettings settings() { return applier.settings(); }

  /** Any thread. */
  public boolean remembersEndedTransactions() {
    return !applier.ended().isEmpty();
  }

  /** The keys at which the region's change logs lie. Any thread. */
  public List<byte[]> changeLogs() {
    return applier.inheritedLogs().starts(bounds.region().range());
  }

  /** About once a second: a region that is no longer written gets rid of replaced versions too. */
  public void collectGarbage() {
    garbage.collect(machine);
  }

  /** For any thread: whether the engine has had the rows of the range at all times since this call. */
  BooleanSupplier holdsRows(KeyRange range) {
    int before = suspensions.get();
    // The applier shows a split before the engine has it, and so before a child can leave the store.
    return () -> suspensions.get() == before && applier.range().equals(range);
  }

  void suspend(Runnable quiet) {
    suspensions.incrementAndGet();
    appliedReads.suspend(true);
    garbage.suspend(quiet);
  }

  /** Nothing has been replaced after all. */
  public void resume() {
    garbage.resume();
    appliedReads.suspend(false);
  }

  /** What {@link #replaced} takes: the state as the engine has it now. On a worker; blocks. */
  public LoadedRegion reread() {
    return LoadedRegion.read(parts.engine(), parts.region(), config.requests());
  }

  /** The engine holds another state, durably, and this is what it says; the group's {@link RegionExecutor#restored} takes it up. */
  public void replaced(LoadedRegion memory) {
    replacement = memory;
  }

  /** What {@link #replaced} was given, for {@link #take}. */
  LoadedRegion replacementFor(SnapshotMark snapshot) {
    LoadedRegion memory = replacement;
    if (memory == null || memory.appliedIndex() != snapshot.last().index()) {
      throw new IllegalStateException("the engine's state is not that of " + snapshot);
    }
    replacement = null;
    garbage.replacing();
    parts.holds().arrived(memory.record().range());
    return memory;
  }
}
