package io.vertikv.txn.region.execute;

import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionEpoch;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.apply.CounterDivision;
import io.vertikv.txn.region.apply.DueDivision;
import io.vertikv.txn.region.apply.RegionChange;
import io.vertikv.txn.region.split.RegionSplit;
import io.vertikv.txn.region.split.SplitChild;
import io.vertikv.txn.region.split.SplitListener;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A split at the leader. First reminders move to where the children will need them, while all goes on ({@code DueIndex}), and then
 * the children's keys are counted ({@link SplitCount}). The split itself is a fence (R8): the intake stops, what was run is proposed and,
 * if keys were counted, applied, and behind it the split is proposed. What waits runs
 * again when the split is applied here, in a region that may not have its keys any more. Belongs to the region's loop.
 *
 * <pre>
 *   begin ── moved, and counted ───► closing ── no transactions, nothing is run ─► proposed ─┬─ applied ─────────► open again
 *                                       └───────────────── too late ─────────────────────────│───────────────────► open again
 *                                                                                            └─ leadership lost ─► unknown: over
 * </pre>
 */
final class SplitFence {
  private final RegionExecutor.Parts parts;
  private final Loop loop;
  private final OperationRunner runner;
  private final RegionBounds bounds;
  private final AppliedReplica replica;
  private final Supplier<DueDivision.Portion> perEntry;
  private RaftGroup group;
  /** Null: none is under way. */
  private SplitListener asker;
  private List<SplitChild> children = List.of();
  private RegionEpoch epoch;
  /** Of the last entry by which reminders move; 0: it is applied. */
  private long movesAt;
  /** The other replicas have as much to do, and writes besides: whoever falls behind would be missed by the children. */
  private long restsUntilNanos;
  /** Null: the children's keys are not being counted. */
  private SplitCount count;
  /** Nobody is to begin anything any more that the split would have to wait for. */
  private boolean closing;
  /** When it began to close, or before that, when the last of these entries was proposed. */
  private long sinceNanos;
  /** Of the entry; 0: not proposed. */
  private long index;
  private boolean spread;

  /** @param perEntry so much of the reminders is looked at in one go, and writes wait no longer */
  SplitFence(RegionExecutor.Parts parts, OperationRunner runner, RegionBounds bounds, AppliedReplica replica,
      Supplier<DueDivision.Portion> perEntry) {
    this.parts = parts;
    this.loop = parts.loop();
    this.runner = runner;
    this.bounds = bounds;
    this.replica = replica;
    this.perEntry = perEntry;
  }

  void bind(RaftGroup raft) { group = raft; }

  boolean busy() { return asker != null; }

  /** The intake is stopped, or about to be. */
  boolean isClosing() { return busy() && closing; }

  /** Null: it has begun; or why not. */
  String begin(RegionEpoch madeFor, List<SplitChild> into, SplitListener told) {
    if (busy()) return "another split is under way";
    String refusal = refusal(madeFor, into);
    if (refusal != null) return refusal;
    asker = told;
    children = List.copyOf(into);
    epoch = madeFor;
    movesAt = 0;
    restsUntilNanos = loop.nanoTime();
    closing = false;
    index = 0;
    spread = false;
    // It may have to wait, and then time has to pass here.
    group.stir();
    advance();
    return null;
  }

  private String refusal(RegionEpoch madeFor, List<SplitChild> into) {
    Region region = bounds.region();
    if (!region.epoch().equals(madeFor)) return "the region has changed meanwhile";
    return RegionSplit.refusal(region, into, group.membership(), group.addresses());
  }

  void advance() {
    if (asker == null || index != 0) return;
    if (count != null && count.division().failure() != null) {
      end(count.division().failure());
      return;
    }
    if (!closing) {
      closing = count != null ? count.advance() : haveRemindersMoved() && !beginsToCount();
      if (!closing) return;
      sinceNanos = loop.nanoTime();
    }
    if (loop.nanoTime() - sinceNanos >= RegionConfig.HANDOVER_NANOS_MAX) {
      end("it could not be proposed in time");
      return;
    }
    // What transactions over several regions hold lies with one region: they end before the fence stops them.
    if (!runner.admitTransactions(false)) return;
    runner.fence(true);
    if (!runner.nothingRuns()) return;
    // The split's entry would wait for the same writes to be applied, so this wait does not count against the limit.
    if (count != null && !runner.settled()) sinceNanos = loop.nanoTime();
    else proposeSplit();
  }

  /** False: the children begin without counters. */
  private boolean beginsToCount() {
    if (parts.counting().isEmpty() || !parts.version().supports(Feature.DIVIDED_COUNTERS)) return false;
    CounterDivision division = new CounterDivision(parts.counting().get(), bounds.region(),
        children.stream().map(SplitChild::start).toList());
    if (!division.isNeeded()) return false;
    count = new SplitCount(parts, replica.applier(), group, division, runner::flush);
    count.advance();
    return true;
  }

  private void stopCounting() {
    if (count != null) count.stop();
    count = null;
  }

  private boolean haveRemindersMoved() {
    if (movesAt != 0 || loop.nanoTime() - restsUntilNanos < 0) return false;
    String refusal = refusal(epoch, children);
    if (refusal != null) {
      end(refusal);
      return false;
    }
    NavigableSet<Bytes> starts = new TreeSet<>();
    for (SplitChild child : children) starts.add(Bytes.of(child.start()));
    if (replica.applier().partitions().beginAt(starts)) return true;
    sinceNanos = loop.nanoTime();
    movesAt = propose(new DueDivision(epoch.version(), perEntry.get(), starts).encode());
    group.pump();
    return false;
  }

  /** Entries up to this index are applied here. */
  void applied(long upTo) {
    if (movesAt == 0 || upTo < movesAt) return;
    movesAt = 0;
    long tookNanos = loop.nanoTime() - sinceNanos;
    restsUntilNanos = loop.nanoTime() + tookNanos;
    loop.schedule(TimeUnit.NANOSECONDS.toMillis(tookNanos) + 1, runner::flush);
  }

  /** Returns the entry's index; 0: the group takes none now. */
  private long propose(byte[] command) {
    ProposeOutcome outcome = group.propose(new EntryBytes(Bytes.of(command)));
    return outcome instanceof ProposeOutcome.Proposed proposed ? proposed.index() : 0;
  }

  private void proposeSplit() {
    // The members may have changed meanwhile; a change that is not applied yet is found by the epoch.
    String refusal = refusal(epoch, children);
    if (refusal != null) {
      end(refusal);
      return;
    }
    RegionSplit split = RegionSplit.of(epoch, children, group.membership(), group.addresses());
    // Nothing is being applied, so the division has not failed since it was last asked.
    if (count != null) split = split.dividing(count.division().result());
    index = propose(split.encode());
    group.pump();
  }

  /** The other replicas hear it now rather than with the next heartbeat: the children need them. */
  void committed(long commitIndex) {
    if (asker == null || index == 0 || spread || commitIndex < index) return;
    spread = true;
    group.announceCommit();
  }

  /** An entry that was a split is applied here. */
  void applied(RegionChange change) {
    if (asker == null || change.index() != index) return;
    end(change.children().isEmpty() ? "the region has changed meanwhile" : null);
  }

  private void end(String failure) {
    SplitListener told = asker;
    asker = null;
    stopCounting();
    runner.fence(false);
    runner.admitTransactions(true);
    runner.flush();
    if (failure == null) told.split();
    else told.notSplit(failure);
  }

  /** Leadership is lost; what was proposed may yet be applied, by whoever leads next. */
  void drop() {
    if (asker == null) return;
    SplitListener told = asker;
    asker = null;
    stopCounting();
    if (index == 0) told.notSplit("leadership was lost");
    else told.unknown();
  }
}
