package io.vertikv.txn.region.execute;

import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.ready.ProposeOutcome;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.group.ProvisionalEntries;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.WriteBehind.Urgency;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.action.TransactionRecord;
import io.vertikv.txn.region.JointPart;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.apply.ClosingEntry;
import io.vertikv.txn.region.apply.JointRecord;
import io.vertikv.txn.region.apply.PartEntry;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.lock.UnwrittenRecords;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * A leader's {@link JointPart}s, from their proposal until the region has forgotten them. At most one is undecided, and no entry is proposed behind that
 * one. Belongs to the region's loop.
 *
 * <p>Closing a part and forgetting it each take an entry. The region's next writes usually serve as those. Otherwise a {@link ClosingEntry} is proposed after
 * some time, or at once if something waits. A part that cannot be forgotten is left to the {@code TransactionCleaner}, like a record of a silent coordinator.
 */
final class ProvisionalParts implements ProvisionalEntries, UnwrittenRecords {
  /** For so long a part waits for a write that closes it. */
  static final int WAIT_MILLIS = 100;
  /** A logged part stops all writes of its region, so it waits for the other parts only so many times. A pause of the process counts once. */
  static final int UNDECIDED_WAITS_MAX = 10;
  private static final long WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS);
  /** By then the primary's part is usually closed, and the others are forgotten. */
  private static final long LAST_STEP_NANOS = 3 * WAIT_NANOS;
  private static final long OVERDUE_NANOS = 10 * WAIT_NANOS;

  private static final class Part {
    final JointPart commit;
    final JointRecord record;
    final boolean isPrimary;
    final Batch batch;
    long sinceNanos;
    boolean logged;
    boolean inDoubt;
    int undecidedWaits;
    boolean closed;
    /** The index of the entry that forgets it; 0: none does yet. */
    long forgottenAt;

    Part(JointPart commit, JointRecord record, boolean isPrimary, Batch batch) {
      this.commit = commit;
      this.record = record;
      this.isPrimary = isPrimary;
      this.batch = batch;
    }
  }

  private final Loop loop;
  private final OperationRunner runner;
  /** In the order of their entries. */
  private final List<Part> remembered = new ArrayList<>(0);
  private RaftGroup group;
  /** Null: all parts are confirmed. */
  private Part undecided;
  /** Of the last batch or closing entry that was proposed. */
  private long lastIndex;
  private Urgency applyUrgency = Urgency.NONE;
  /** Null: the region has no part. */
  private Loop.Cancellable timer;
  private boolean advanceScheduled;

  ProvisionalParts(Loop loop, OperationRunner runner) {
    this.loop = loop;
    this.runner = runner;
  }

  void bind(RaftGroup raft) {
    group = raft;
    raft.provisional(this);
  }

  // ---- until the verdict

  /** Makes the open batch, which has its timestamp, a part. The log must be reserved for it. */
  void add(JointPart commit, Batch batch) {
    TransactionRecord prepared = commit.prepared();
    JointRecord record = new JointRecord(batch.commitTs, commit.recordKey(),
        prepared.committed(batch.commitTs).encode());
    batch.partPrefix = PartEntry.prefix(record, prepared.held());
    undecided = new Part(commit, record, prepared.isPrimary(), batch);
    undecided.sinceNanos = loop.nanoTime();
    remembered.add(undecided);
    if (timer == null) timer = loop.schedule(WAIT_MILLIS, this::waited);
  }

  boolean hasUndecided() { return undecided != null; }

  /** True if the batch must wait, because its entry would confirm a part. */
  boolean holdsBack(Batch batch) {
    return undecided != null && batch != undecided.batch;
  }

  /** Takes Raft's commit index. Returns the index up to which batches count as committed. */
  long committedUpTo(long commitIndex) {
    Part part = undecided;
    if (part == null || part.batch.index == 0 || commitIndex < part.batch.index) return commitIndex;
    if (!part.logged) {
      part.logged = true;
      if (part.inDoubt) loop.execute(() -> doubt(part.commit));
      else part.commit.logged();
    }
    return part.batch.index - 1;
  }

  /** Returns false if the part is of an earlier reign. */
  boolean confirm(JointPart commit) {
    if (undecided == null || undecided.commit != commit) return false;
    undecided.sinceNanos = loop.nanoTime();
    undecided = null;
    group.releaseLog();
    return true;
  }

  /** Only a new term can follow the part. A leader whose part is not logged could not win an election, so it waits until it is. */
  void doubt(JointPart commit) {
    if (undecided == null || undecided.commit != commit) return;
    undecided.inDoubt = true;
    if (undecided.logged) group.resumeLeadership(group.term());
  }

  /** The reign has ended. The next term's first entry makes records of all parts. */
  void drop() {
    Part part = undecided;
    undecided = null;
    remembered.clear();
    if (timer != null) timer.cancel();
    timer = null;
    if (part != null) part.commit.giveUp();
  }

  // ---- closing and forgetting

  /** Adds the timestamps of the parts that the next entry may forget. */
  void addForgettable(List<Long> forgotten) {
    for (int i = 0; i < remembered.size(); i++) {
      Part part = remembered.get(i);
      if (isForgettable(part) && !forgotten.contains(part.record.commitTs())) forgotten.add(part.record.commitTs());
    }
  }

  private boolean isForgettable(Part part) {
    return part.forgottenAt == 0 && part != undecided && part.commit.mayForget();
  }

  /** A batch or a closing entry is in the log, and forgets these parts. */
  void proposed(long index, List<Long> forgotten) {
    lastIndex = index;
    applyUrgency = Urgency.NONE;
    if (forgotten.isEmpty()) return;
    for (Part part : remembered) if (forgotten.contains(part.record.commitTs())) part.forgottenAt = index;
  }

  /** Raft has committed the entries of this term up to the index. */
  void committed(long commitIndex) {
    if (remembered.isEmpty()) return;
    for (int i = 0; i < remembered.size(); i++) {
      Part part = remembered.get(i);
      if (!part.closed && part != undecided && commitIndex > part.batch.index) {
        part.closed = true;
        part.commit.closed();
      }
      if (part.forgottenAt == 0 || part.forgottenAt > commitIndex) continue;
      remembered.remove(i--);
      part.commit.forgotten();
    }
    if (remembered.isEmpty()) runner.partsEnded();
    else scheduleIfHurried();
  }

  /** Proposes a closing entry in a later task, if a hurried part needs one then. */
  void scheduleIfHurried() {
    for (int i = 0; i < remembered.size(); i++) if (remembered.get(i).commit.isHurried()) scheduleAdvance();
  }

  private void scheduleAdvance() {
    if (advanceScheduled) return;
    advanceScheduled = true;
    loop.execute(() -> {
      advanceScheduled = false;
      advance();
    });
  }

  private void waited() {
    timer = remembered.isEmpty() && undecided == null ? null : loop.schedule(WAIT_MILLIS, this::waited);
    if (undecided != null && undecided.logged && ++undecided.undecidedWaits >= UNDECIDED_WAITS_MAX)
      undecided.commit.giveUp();
    if (applyUrgency == Urgency.SOON) applyUrgency = Urgency.NOW;
    advance();
    // The cleaner visits only regions that have work.
    if (isOverdue()) group.stir();
  }

  /** An entry that Raft does not take now is proposed again after the next wait. */
  private void advance() {
    long nowNanos = loop.nanoTime();
    if (undecided != null || runner.hasVoted()) return;
    if (remembered.stream().noneMatch(part -> needsEntry(part, nowNanos - part.sinceNanos))) return;
    List<Long> forgotten = new ArrayList<>();
    addForgettable(forgotten);
    if (group.propose(ClosingEntry.payload(forgotten)) instanceof ProposeOutcome.Proposed entry)
      proposed(entry.index(), forgotten);
    group.pump();
  }

  /** A part other than the primary waits a little longer, so that one entry closes and forgets it. */
  private boolean needsEntry(Part part, long ageNanos) {
    boolean hurried = part.commit.isHurried();
    if (isForgettable(part) && (hurried || ageNanos >= (part.isPrimary ? LAST_STEP_NANOS : WAIT_NANOS))) return true;
    if (part.closed || part.batch.index < lastIndex) return false;
    return hurried || applyUrgency == Urgency.NOW || ageNanos >= (part.isPrimary ? WAIT_NANOS : LAST_STEP_NANOS);
  }

  /** True if a part is so old that another region has probably lost its leader. */
  boolean isOverdue() {
    return !remembered.isEmpty() && loop.nanoTime() - remembered.getFirst().sinceNanos > OVERDUE_NANOS;
  }

  /** The keys of the confirmed parts that are older than this. A step of the cleaner makes records of them. */
  List<byte[]> olderThan(long nanos) {
    long nowNanos = loop.nanoTime();
    return remembered.stream().filter(part -> part != undecided && nowNanos - part.sinceNanos >= nanos)
        .map(part -> part.record.key()).toList();
  }

  // ---- as unwritten records

  @Override
  public boolean isEmpty() { return remembered.isEmpty(); }

  @Override
  public void hurry() { remembered.forEach(part -> part.commit.hurry()); }

  /** An undecided part counts too. The step's batch is held back behind that part, so it is proposed only if the part is confirmed. */
  @Override
  public byte[] find(Bytes key) {
    Part part = partOf(key);
    return part == null ? null : part.record.record();
  }

  /** The commit hears no more of the part, so the primary's region keeps its answer until the cleaner has ended all records. */
  @Override
  public void written(Bytes key) {
    Part part = partOf(key);
    remembered.remove(part);
    if (part.forgottenAt == 0) runner.batches().open().forgottenParts.add(part.record.commitTs());
  }

  private Part partOf(Bytes key) {
    for (Part part : remembered) if (Arrays.equals(part.record.key(), key.array())) return part;
    return null;
  }

  // ---- for the group

  @Override
  public boolean isProvisional(LogEntry entry) {
    return RegionLogEntry.of(entry) instanceof RegionLogEntry.Part;
  }

  @Override
  public LogEntry inDoubt(LogEntry entry) { return PartEntry.inDoubt(entry); }

  @Override
  public void nextEntryWanted(Urgency urgency) {
    if (undecided != null || group.commitIndex() < lastIndex) return;
    if (applyUrgency != Urgency.NOW) applyUrgency = urgency;
    if (urgency == Urgency.NOW) scheduleAdvance();
  }
}
