package io.vertikv.txn.region.execute;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.placement.tso.TimestampSource;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.entry.EntryBytes;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.action.TransactionRecord.State;
import io.vertikv.txn.region.OutcomeNotifier;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionFailure;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.RegionTimings;
import io.vertikv.txn.region.apply.CopyingEntry;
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
 * A region's batches, from the one that is being filled to the oldest one that the engine lacks. Their runs, entries and timestamps have one order (R1).
 * An operation is <em>gated</em> on the youngest batch that it has read or written, and completes when that batch is committed (R2). Belongs to the
 * region's loop.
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
  private final ClusterVersion clusterVersion;
  private final EarlyTimestamp early;
  private final HistoryHolds holds;
  private final RegionTimings timings;
  private final ReadConfirmation reads;
  private final OutcomeNotifier outcomes;
  private final Runnable flush;
  private final Consumer<Batch> onProposed;
  private final Function<Batch, LeaseNotice> noticeOf;
  private final ProvisionalParts jointParts;
  private ByteWriter encoder = new ByteWriter();
  private RaftGroup group;
  private Batch open;
  /** A batch that has ended but could not be proposed yet; only reads run meanwhile. */
  private Batch held;
  private final UnappliedBatches pending;
  private final PendingIndex index;
  private long openBytes;
  private long openOutcomeBytes;
  private long sequence;
  private long maxTs;
  /** The sequence of the last proposed batch that has moved a reminder, other than that of a transaction's record. */
  private long lastReminding;
  /** The last version that an empty batch has got. These versions are negative, and differ from those of all earlier leaders. */
  private long lastVoid;
  /** The batch for which a timestamp was asked; null: none. */
  private Batch awaitsTimestamp;
  /** When the wait for the next commit began. */
  private long progressNanos;
  private long lastCommitNanos;
  /** The sequence of the youngest batch that the change feed waits for. */
  private long awaitedSequence;
  /** The uncommitted batch that the last request which wrote nothing waits for; null: none. */
  private Batch gateOfNoOps;
  private LongConsumer onCommit = _ -> {};

  /**
   * @param reads confirms the operations that have touched no uncommitted batch
   * @param flush schedules a turn
   */
  BatchQueue(RegionExecutor.Parts parts, RegionBounds bounds, RegionConfig config, ReadConfirmation reads,
      UnappliedBatches pending, PendingIndex index, Runnable flush, Consumer<Batch> onProposed,
      Function<Batch, LeaseNotice> noticeOf, ProvisionalParts jointParts) {
    this.jointParts = jointParts;
    this.noticeOf = noticeOf;
    this.onProposed = onProposed;
    this.pending = pending;
    this.index = index;
    this.loop = parts.loop();
    this.bounds = bounds;
    this.timestamps = parts.timestamps();
    this.clusterVersion = parts.version();
    this.early = new EarlyTimestamp(loop, timestamps, flush);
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

  /** The youngest batch that has ended and is not committed; null: there is none. */
  Batch youngestUncommitted() {
    return held != null ? held : pending.youngestUncommitted();
  }

  /** True while an ended batch waits to be proposed. */
  boolean blocked() { return held != null; }

  /** True when the engine has everything that was written. */
  boolean settled() {
    return held == null && pending.isEmpty();
  }

  /** True when the open batch should end. The outcomes of one entry must not displace all other remembered requests. */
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

  EarlyTimestamp early() { return early; }

  long maxTs() { return maxTs; }

  void raiseMaxTs(long least) { maxTs = Math.max(maxTs, least); }

  /** Completes the operation once this batch is committed. Without a batch, or for a read, the leadership is confirmed first. */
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
   * Returns the gate of a request that wrote nothing, and that the log may therefore never record. Such requests are answered in their order. If an
   * answer is lost, the request runs again at the next leader and may write there, so no later request may have been answered.
   *
   * @param seen the youngest batch that the request has read; null: none
   */
  Batch gateOfNoOp(Batch seen) {
    if (seen != null && !seen.committed && (gateOfNoOps == null || seen.sequence > gateOfNoOps.sequence))
      gateOfNoOps = seen;
    return gateOfNoOps == null ? seen : gateOfNoOps;
  }

  void wrote(long bytes) { openBytes += bytes; }

  /** At least what the writes of the open batch take in its entry. */
  long openBytes() { return openBytes; }

  /** The open batch is {@link #full} from here on. */
  void endEarly() {
    openBytes = Math.max(openBytes, config.batchBytesMax());
  }

  public void remembers(byte[] outcome) {
    openBytes += outcome.length;
    openOutcomeBytes += outcome.length;
  }

  /** The gate of a read that has run on a worker. If the batch that it has seen turned out to be empty, that batch will never be committed. */
  Batch gateOf(Batch seen) {
    boolean dropped = seen != null && seen.commitTs < 0;
    return seen == open || dropped ? youngestUncommitted() : seen;
  }

  /** Ends the open batch, and proposes it if it has a write. Returns false if the leadership is lost. */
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

  /** The open batch has nothing to replicate, so its operations wait only for the batch before it. */
  private void reuseEmpty() {
    Batch last = pending.youngest();
    index.dropOpen();
    openBytes = 0;
    openOutcomeBytes = 0;
    // The commit was undone. The next writes may come after a snapshot has begun.
    open.commitsLate = false;
    open.committedRecords.clear();
    for (RegionOperation operation : open.gated) gate(last, operation);
    open.gated.clear();
    if (gateOfNoOps == open) gateOfNoOps = last == null || last.committed ? null : last;
    if (!open.states.isEmpty()) endWithVoidVersion(last);
  }

  /**
   * The batch has created keys and deleted them again. A client that watches such a key must see a new version. A timestamp cannot serve, because
   * timestamps that the oracle has not issued would let commits run ahead of the oracle.
   *
   * @param last the youngest pending batch; null: there is none
   */
  private void endWithVoidVersion(Batch last) {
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

  /** Proposes the held batch; it stays held behind an undecided part, and while there is no timestamp or no room. False when leadership is lost. */
  boolean propose(long clockMillis) {
    if (jointParts.holdsBack(held)) return true;
    if (held.commitTs == 0 && !stamp()) {
      awaitTimestamp();
      return true;
    }
    jointParts.addForgettable(held.forgottenParts);
    Bytes payload = encodeHeld(clockMillis);
    EntryBytes entry = new EntryBytes(
        held.committedRecords.isEmpty() ? payload : CopyingEntry.of(payload, held.committedRecords));
    if (entry.sizeBytes() > config.entryBytesMax()) {
      refuseHeld(entry.sizeBytes());
      return false;
    }
    return switch (held.partPrefix == null ? group.propose(entry) : group.proposeReserved(entry)) {
      case ProposeOutcome.Proposed proposed -> proposed(proposed.index(), payload);
      case ProposeOutcome.NotLeader elsewhere -> false;
      case ProposeOutcome.Dropped dropped -> {
        LOG.debug("a batch waits: {}", dropped.reason());
        yield true;
      }
    };
  }

  /**
   * The checks of single operations rest on estimates, and the log would end the node for this entry. A large write ends its batch, so the last writer is
   * the cause. Only the end of the reign takes an ended batch out of the rows in memory, and the other operations then run again (R3).
   */
  private void refuseHeld(int entryBytes) {
    LOG.error("region {} refuses a batch of {} bytes, and its leader resigns", bounds.region().id(), entryBytes);
    int last = held.gated.size() - 1;
    while (last >= 0 && held.gated.get(last).mode() == RegionOperation.Mode.READ) last--;
    if (last >= 0)
      outcomes.failed(held.gated.remove(last), new RegionFailure.TooLarge(entryBytes, config.entryBytesMax()));
    group.resign();
  }

  private Bytes encodeHeld(long clockMillis) {
    long version = bounds.region().epoch().version();
    KeptHistory kept = holds.keptByEntry(bounds.range(), held.commitsLate);
    held.leased = noticeOf.apply(held);
    held.marksCreatedRows = clusterVersion.supports(Feature.CREATED_ROWS);
    long expected = held.loggedBytes();
    if (expected > ByteWriter.LARGE_BYTES)
      return Bytes.of(ByteWriter.measured(out -> RegionWrite.encode(held, version, clockMillis, kept, out)));
    encoder.clear();
    RegionWrite.encode(held, version, clockMillis, kept, encoder.expect(Math.toIntExact(expected)));
    Bytes payload = encoder.toBytes();
    if (payload.length() > ENCODER_BYTES_KEPT) encoder = new ByteWriter();
    return payload;
  }

  /**
   * Gives the held batch its timestamp; false: there is none now. The timestamp is above the batch's backdated versions, because a transaction that
   * prepares in the batch may overwrite those rows at that timestamp.
   */
  private boolean stamp() {
    long ts = timestamps.next();
    long aboveTs = Math.max(maxTs, held.backdatedTs);
    if (ts == 0) ts = early.timestampOf(held, aboveTs);
    if (ts == 0) return false;
    held.commitTs = Math.max(ts, aboveTs + 1);
    maxTs = held.commitTs;
    return true;
  }

  /** A timestamp from another store is available only during the callback, and only for the batch that has asked for it. */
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
    held.committedRecords.clear();
    if (held.joint != null) group.join(atIndex, held.joint);
    held.proposedNanos = loop.nanoTime();
    pending.add(held);
    for (Batch.Reminder reminder : held.reminders) {
      if (State.hasDueTime(reminder.oldDueMillis()) || State.hasDueTime(reminder.newDueMillis())) continue;
      lastReminding = held.sequence;
      break;
    }
    jointParts.proposed(atIndex, held.forgottenParts);
    early.proposed(held);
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
    lastCommitNanos = done.committedNanos - done.startedNanos;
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

  /** The time from the run of the last committed batch until its commit. */
  long lastCommitNanos() {
    return lastCommitNanos;
  }

  /** For how long batches have waited while none was committed; 0: none waits. */
  long stuckNanos() {
    return youngestUncommitted() == null ? 0 : loop.nanoTime() - progressNanos;
  }

  /** A time since which all batches have been committed; the present time if one is not. */
  long committedSince(long nowNanos) {
    return youngestUncommitted() == null && open.isEmpty() ? progressNanos : nowNanos;
  }

  boolean lacksTimestamp() { return held != null && held.commitTs == 0 && !jointParts.holdsBack(held); }

  /** Fails the operations that wait for a commit. Their batches stay, and may still commit. */
  void giveUpWaiting(RegionFailure writers, RegionFailure readers) {
    progressNanos = loop.nanoTime();
    for (Batch each : pending.stream().filter(batch -> !batch.committed).toList()) fail(each, writers, readers);
    if (held != null) fail(held, writers, readers);
  }

  /** Fails all gated operations at the end of a reign (R3). A proposed batch may still be committed by the next leader. */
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

  /** An operation that has only read the batch has had no effect. The tasks for after the commit stay with the batch. */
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
