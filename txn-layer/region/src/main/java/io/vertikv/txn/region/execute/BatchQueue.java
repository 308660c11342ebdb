package io.vertikv.txn.region.execute;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.apply.HistoryHolds;
import io.vertikv.txn.region.apply.KeptHistory;
import io.vertikv.txn.region.apply.RegionWrite;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.batch.UnconfirmedReads;
import io.vertikv.txn.region.cache.PendingIndex;
import io.vertikv.txn.region.cache.SharedRows;
import io.vertikv.txn.region.cache.UnappliedBatches;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A region's batches, from the one that is being filled to the last one that the engine does not have yet, in the order of
 * their runs, their entries and their timestamps (R1). An operation's outcome leaves when the youngest batch that it read
 * or wrote is committed (R2); a batch's rows are clean when it is applied. Belongs to the region's loop.
 *
 * <pre>
 *   open ── cut ──► held ── timestamp, propose ──► pending ── committed ──► applied
 * </pre>
 */
public final class BatchQueue {
  private static final Logger LOG = LoggerFactory.getLogger(BatchQueue.class);

  /** Above this a buffer is not kept for the next batch: there may be thousands of regions. */
  private static final int ENCODER_BYTES_KEPT = 1 << 16;

  private final Loop loop;
  private final RegionBounds bounds;
  private final RegionConfig config;
  private final TimestampSource timestamps;
  private final HistoryHolds holds;
  private final RegionTimings timings;
  private final ReadConfirmation reads;
  private final OutcomeNotifier outcomes;
  private final Runnable flush;
  private final Consumer<Batch> onProposed;
  private final Function<Batch, LeaseNotice> leased;
  private ByteWriter encoder = new ByteWriter();
  private RaftGroup group;
  private Batch open;
  /** A batch that has ended but could not be proposed yet; only clients' reads run meanwhile. */
  private Batch held;
  private final UnappliedBatches pending;
  private final PendingIndex index;
  private long openBytes;
  private long openOutcomeBytes;
  private long sequence;
  private long maxTs;
  /** The sequence of the last proposed batch that has moved a reminder, other than that of a transaction's record. */
  private long lastReminding;
  /** Of batches that did nothing: negative, and another one for each, here and at any earlier leader. */
  private long lastVoid;
  /** The batch for which a timestamp was asked; null: none. */
  private Batch awaitsTimestamp;
  /** The last commit or refusal, or when a batch ended while none was uncommitted. */
  private long progressNanos;
  /** The sequence of the youngest batch that the change feed waits for. */
  private long awaitedSequence;
  /** The uncommitted batch that the last request which wrote nothing waits for; null: none. */
  private Batch gateOfNoOps;
  private LongConsumer onCommit = _ -> {};

  /**
   * @param reads prove what rests on no batch
   * @param flush lets the region run again
   */
  BatchQueue(RegionExecutor.Parts parts, RegionBounds bounds, RegionConfig config, ReadConfirmation reads,
      UnappliedBatches pending, PendingIndex index, Runnable flush, Consumer<Batch> onProposed,
      Function<Batch, LeaseNotice> leased) {
    this.leased = leased;
    this.onProposed = onProposed;
    this.pending = pending;
    this.index = index;
    this.loop = parts.loop();
    this.bounds = bounds;
    this.timestamps = parts.timestamps();
    this.holds = parts.holds();
    this.timings = parts.timings();
    this.outcomes = parts.outcomes();
    this.config = config;
    this.reads = reads;
    this.flush = flush;
    this.open = new Batch(++sequence);
    this.progressNanos = loop.nanoTime();
  }

  void bind(RaftGroup proposals) { group = proposals; }

  /** The batch that operations write into now. */
  public Batch open() { return open; }

  /** Of the batches that have ended; null: all are committed. */
  Batch youngestUncommitted() {
    return held != null ? held : pending.youngestUncommitted();
  }

  /** True while an ended batch waits to be proposed. */
  boolean blocked() { return held != null; }

  /** True when the engine has everything that was written. */
  boolean settled() {
    return held == null && pending.isEmpty();
  }

  /** True when the open batch should end here. No single entry may crowd all others out of the remembered requests. */
  boolean full() {
    return openBytes >= config.batchBytesMax() || openOutcomeBytes >= config.requests().bytesMax() / 8;
  }

  long unappliedBytes() { return pending.payloadBytes(); }

  /** See {@link RegionExecutor#remindersApplied}. */
  long remindersApplied() {
    return lastReminding <= pending.appliedUpTo() ? lastReminding : -1;
  }

  /** The listener gets the timestamp of each batch that is committed. */
  void onCommit(LongConsumer listener) {
    onCommit = listener;
  }

  /** Returns the sequence of the youngest batch that has any write. Until the engine has that batch, {@link #isAwaited} is true. */
  long awaitEngine() {
    awaitedSequence = open.isEmpty() ? open.sequence - 1 : open.sequence;
    return awaitedSequence;
  }

  boolean isAwaited() { return pending.appliedUpTo() < awaitedSequence; }

  /** Whether the engine has all batches up to this sequence. */
  boolean isApplied(long upTo) {
    return (open.sequence > upTo || open.isEmpty()) && (held == null || held.sequence > upTo)
        && pending.appliedUpTo() >= upTo;
  }

  long maxTs() { return maxTs; }

  void raiseMaxTs(long least) { maxTs = Math.max(maxTs, least); }

  /** The operation is done once this batch is committed; null: once it is proven. */
  void gate(Batch gate, RegionOperation operation) {
    if (gate == open) {
      open.gated.add(operation);
    } else if (gate == null || gate.committed) {
      reads.add(operation, open.sequence);
    } else {
      if (gate.readLater == null) gate.readLater = new UnconfirmedReads();
      gate.readLater.add(operation, open.sequence);
    }
  }

  /**
   * The gate of a request that wrote nothing, and that the log may therefore never tell of. Such requests are answered
   * in their order: one whose answer is lost runs again at the next leader, and may write there, so no later one may
   * have been answered.
   *
   * @param seen the youngest batch that it has read; null: none
   */
  Batch gateOfNoOp(Batch seen) {
    if (seen != null && !seen.committed && (gateOfNoOps == null || seen.sequence > gateOfNoOps.sequence))
      gateOfNoOps = seen;
    return gateOfNoOps == null ? seen : gateOfNoOps;
  }

  void wrote(long bytes) { openBytes += bytes; }

  public void remembers(byte[] outcome) {
    openBytes += outcome.length;
    openOutcomeBytes += outcome.length;
  }

  /** What a detached read waits for: a batch that turned out to be void was taken up again or dropped, and may never be proposed. */
  Batch gateOf(Batch seen) {
    boolean dropped = seen != null && seen.commitTs < 0;
    return seen == open || dropped ? youngestUncommitted() : seen;
  }

  /** Ends the open batch: what it wrote is given a timestamp and proposed. False when leadership is lost. */
  boolean cut(long clockMillis) {
    if (open.isEmpty()) {
      reuseEmpty();
      return true;
    }
    if (pending.youngestUncommitted() == null) progressNanos = open.startedNanos;
    held = open;
    index.endBatch(held);
    open = new Batch(++sequence);
    openBytes = 0;
    openOutcomeBytes = 0;
    return propose(clockMillis);
  }

  /** Nothing to replicate; operations that touched only each other's undone or void writes need not wait for more. */
  private void reuseEmpty() {
    Batch last = pending.youngest();
    index.dropOpen();
    openBytes = 0;
    openOutcomeBytes = 0;
    // The commit was undone. The next writes may come after a snapshot has begun.
    open.commitsLate = false;
    for (RegionOperation operation : open.gated) gate(last, operation);
    open.gated.clear();
    if (gateOfNoOps == open) gateOfNoOps = last == null || last.committed ? null : last;
    if (open.states.isEmpty()) return;
    // Somebody may have asked for a version that it brought: of what was made and deleted. It is no timestamp, or commits would run ahead of those who give them.
    lastVoid = Math.min(lastVoid - 1, -maxTs);
    open.commitTs = lastVoid;
    for (KeyState state : open.states) {
      if (state.batch != open) continue;
      if (state.asOf == 0) state.asOf = open.commitTs;
      // The row may hide an older pending write: it stays dirty until that one is applied.
      if (last == null) state.settle();
      else state.batch = last;
    }
    open = new Batch(++sequence);
  }

  /** Proposes the held batch; it stays held while there is no timestamp or no room. False when leadership is lost. */
  boolean propose(long clockMillis) {
    if (held.commitTs == 0 && !stamp()) {
      awaitTimestamp();
      return true;
    }
    Bytes payload = encodeHeld(clockMillis);
    return switch (group.propose(new EntryBytes(payload))) {
      case ProposeOutcome.Proposed proposed -> proposed(proposed.index(), payload);
      case ProposeOutcome.NotLeader elsewhere -> false;
      case ProposeOutcome.Dropped dropped -> {
        LOG.debug("a batch waits: {}", dropped.reason());
        yield true;
      }
    };
  }

  private Bytes encodeHeld(long clockMillis) {
    long version = bounds.region().epoch().version();
    KeptHistory kept = holds.keptByEntry(bounds.range(), held.commitsLate);
    held.leased = leased.apply(held);
    long expected = held.loggedBytes();
    if (expected > ByteWriter.LARGE_BYTES)
      return Bytes.of(ByteWriter.measured(out -> RegionWrite.encode(held, version, clockMillis, kept, out)));
    encoder.clear();
    RegionWrite.encode(held, version, clockMillis, kept, encoder.expect(Math.toIntExact(expected)));
    Bytes payload = encoder.toBytes();
    if (payload.length() > ENCODER_BYTES_KEPT) encoder = new ByteWriter();
    return payload;
  }

  /** False when there is no timestamp now. */
  private boolean stamp() {
    long ts = timestamps.next();
    if (ts == 0) return false;
    held.commitTs = Math.max(ts, maxTs + 1);
    maxTs = held.commitTs;
    return true;
  }

  /** A timestamp from afar can be had only while the task runs, and only for the batch that it was asked for. */
  private void awaitTimestamp() {
    if (awaitsTimestamp == held) return;
    Batch needy = held;
    awaitsTimestamp = needy;
    timestamps.whenAvailable(() -> {
      if (awaitsTimestamp == needy) awaitsTimestamp = null;
      if (held == needy && needy.commitTs == 0) stamp();
      flush.run();
    });
  }

  private boolean proposed(long atIndex, Bytes payload) {
    held.index = atIndex;
    held.payload = payload;
    if (held.joint != null) group.join(atIndex, held.joint);
    held.proposedNanos = loop.nanoTime();
    pending.add(held);
    for (Batch.Reminder reminder : held.reminders) {
      if (State.hasDueTime(reminder.oldDueMillis()) || State.hasDueTime(reminder.newDueMillis())) continue;
      lastReminding = held.sequence;
      break;
    }
    onProposed.accept(held);
    held = null;
    return true;
  }

  void committed(long commitIndex, SharedRows rows) {
    if (youngestUncommitted() == null) return;
    for (Batch each = pending.nextCommitted(commitIndex); each != null; each = pending.nextCommitted(commitIndex)) {
      each.committedNanos = loop.nanoTime();
      rows.committed(each.sequence, each.committedNanos);
      reads.committed(each.sequence);
      onCommit.accept(each.commitTs);
      release(each);
    }
    reads.settle();
  }

  private void release(Batch done) {
    done.committed = true;
    if (gateOfNoOps == done) gateOfNoOps = null;
    done.loggedNanos = group.loggedNanos();
    progressNanos = done.committedNanos;
    UnconfirmedReads later = done.readLater;
    int readers = later == null ? 0 : later.count();
    timings.committed(done.gated.size() + readers, done.proposedNanos - done.startedNanos,
        done.committedNanos - done.proposedNanos);
    for (int i = 0, n = done.gated.size(); i < n; i++) {
      RegionOperation operation = done.gated.get(i);
      operation.released(done);
      outcomes.completed(operation);
    }
    done.gated.clear();
    for (int i = 0; i < readers; i++) {
      later.operation(i).released(done);
      reads.add(later.operation(i), later.openBatch(i));
    }
    done.readLater = null;
  }

  /** For how long batches have waited while none was committed; 0: none waits. */
  long stuckNanos() {
    return youngestUncommitted() == null ? 0 : loop.nanoTime() - progressNanos;
  }

  /** A time since which all batches have been committed; the present time if one is not. */
  long committedSince(long nowNanos) {
    return youngestUncommitted() == null && open.isEmpty() ? progressNanos : nowNanos;
  }

  boolean lacksTimestamp() { return held != null && held.commitTs == 0; }

  /** Fails the operations that wait for a commit. Their batches stay, and may still commit. */
  void giveUpWaiting(RegionFailure writers, RegionFailure readers) {
    progressNanos = loop.nanoTime();
    for (Batch each : pending.stream().filter(batch -> !batch.committed).toList()) fail(each, writers, readers);
    if (held != null) fail(held, writers, readers);
  }

  /** R3: what was proposed may or may not take effect, what was not will not. */
  void drop(RegionFailure proposed, RegionFailure notProposed) {
    for (Batch each : pending.drop()) fail(each, proposed, notProposed);
    if (held != null && held.joint != null)
      throw new IllegalStateException("a region has stopped before it has logged its part of a joint commit");
    if (held != null) fail(held, notProposed, notProposed);
    fail(open, notProposed, notProposed);
    gateOfNoOps = null;
    held = null;
    openBytes = 0;
    openOutcomeBytes = 0;
    open = new Batch(++sequence);
  }

  /** Operations that have only read it have done nothing, whatever becomes of it. Tasks for after its commit stay with it. */
  private void fail(Batch batch, RegionFailure writers, RegionFailure readers) {
    List<RegionOperation> gated = List.copyOf(batch.gated);
    batch.gated.clear();
    UnconfirmedReads later = batch.readLater;
    batch.readLater = null;
    for (RegionOperation each : gated) {
      if (each instanceof AfterCommitTask) batch.gated.add(each);
      else outcomes.failed(each, each.mode() == RegionOperation.Mode.READ ? readers : writers);
    }
    for (int i = 0; later != null && i < later.count(); i++) outcomes.failed(later.operation(i), readers);
  }
}
