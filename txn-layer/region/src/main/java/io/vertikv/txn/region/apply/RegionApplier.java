package io.vertikv.txn.region.apply;

import io.vertikv.placement.lease.LeaseNotice;
import io.vertikv.placement.time.Timestamps;
import io.vertikv.raft.log.LogEntry;
import io.vertikv.raft.log.LogMark;
import io.vertikv.raft.membership.Membership;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.region.Region;
import io.vertikv.store.region.RegionRecord;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.change.ChangeFormat;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.CommitRecord;
import io.vertikv.txn.mvcc.HistoryKeys;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.RegionLogEntry;
import io.vertikv.txn.region.RequestLimits;
import io.vertikv.txn.region.batch.RequestGroup;
import io.vertikv.txn.region.lock.EndedTransactions;
import io.vertikv.txn.region.merge.MergeEntry;
import io.vertikv.txn.region.merge.MergeState;
import io.vertikv.txn.region.once.RequestCodec;
import io.vertikv.txn.region.once.RequestWindow;
import io.vertikv.txn.region.split.RegionSplit;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns committed entries of a region into engine writes, on the apply thread: versions, reminders, counters, remembered
 * requests, the applied index.
 *
 * <p>The newest version of a key is overwritten in place: one engine operation a write. What it replaces is copied into the
 * history first when the entry or a lease says so, and the history's floor says from which timestamp on the history is whole.
 */
public final class RegionApplier implements RegionWrite.Visitor {
  private static final Logger LOG = LoggerFactory.getLogger(RegionApplier.class);
  /**
   * Fewer records of requests are deleted one by one. After each deleted range, RocksDB's next read sorts all deleted ranges of the memtable,
   * and a thousand regions with few writes each would add thousands.
   */
  private static final int RANGE_RECORDS_MIN = 256;
  private static final int LARGE_BYTES = 1 << 20;
  /** A deleted range is copied into the history up to this size: the copy takes memory, and delays the other regions of the apply thread. */
  static final int DELETED_ROWS_MAX = 100_000;
  static final long DELETED_BYTES_MAX = 16 << 20;

  private final long region;
  private final byte[] stateKey;
  private final HistoryHolds holds;
  private final AppliedState state;
  private final RequestWindow requests;
  private final EngineReader engine;
  private final RequestLimits limits;
  private final ChangeFormat format;
  private volatile RegionRecord record;
  private MergeState merge;
  /** The region has a {@link MergeState} in the engine, so its children get one too. */
  private volatile boolean tracksMerges;
  /** Applied, for the region's loop to take up. */
  private final Queue<RequestWindow.Entry> done = new ConcurrentLinkedQueue<>();
  private final Queue<RegionChange> changes = new ConcurrentLinkedQueue<>();

  private final HistoryGarbage garbage;
  private final DueIndex dues;
  private final UncomparedKeys uncompared = new UncomparedKeys();
  private final ByteWriter head = new ByteWriter(16);
  private final UnwrittenRows unwritten;
  private final HistoryWriter historyWriter;
  private final ChangeRecorder recorder;
  /** Of {@link #state}, for other threads. */
  private volatile Kept kept;
  private volatile long clockTs;
  private volatile long rangeSinceTs;
  /** Transactions over several regions that are under way here. */
  private volatile int transactions;
  private final EndedTransactions ended;
  /** Null unless this replica leads and prepares a split. */
  private volatile CounterDivision division;
  /** The keys whose versions the entry that is being applied keeps. */
  private HistoryScope history = HistoryScope.NONE;
  /** What that entry keeps for the leases of the record. */
  private LeaseNotice leased = LeaseNotice.NONE;
  private boolean keepsDeletedRanges;
  /** Of the versions kept since the holds were last told. */
  private long keptBytes;
  /** Of what is written now. */
  private long writtenTs;
  private long rowsTs;
  private boolean floorsChanged;
  /** Null unless a table entry is being applied. */
  private FilledGap gap;
  private RowObservers.Writes observed = new RowObservers().new Writes();
  private long index;
  private EngineBatch out;

  public RegionApplier(long region, Engine engine, LoadedRegion memory, RegionConfig config,
      HistoryHolds holds, ChangeFormat format) {
    this.region = region;
    this.stateKey = RegionKeys.appliedState(region);
    this.state = memory.applied();
    this.rowsTs = state.commitTs;
    noteNewRange();
    this.requests = memory.appliers();
    this.engine = engine;
    this.limits = config.requests();
    this.record = memory.record();
    this.merge = memory.merge().orElse(MergeState.NONE);
    this.tracksMerges = memory.merge().isPresent();
    this.transactions = memory.transactions();
    this.ended = memory.ended();
    this.unwritten = new UnwrittenRows(engine);
    this.historyWriter = new HistoryWriter(engine);
    this.recorder = new ChangeRecorder(region, format, state, memory.logs(), unwritten, historyWriter, holds.leases());
    this.holds = holds;
    this.format = format;
    this.garbage = new HistoryGarbage(config.garbageEntriesMax(), holds::rememberedBytesMax);
    this.dues = new DueIndex(region, engine, memory.partitions(), uncompared);
    publish();
  }

  /** Before the first entry. */
  public void reportRowsTo(RowObservers observers) { observed = observers.new Writes(); }

  private record Kept(RetentionLeases leases, long commitTs, long rowsTs, long changesFloor, long lastChangeTs,
      long forgotten, SharedSettings settings, long leaseGeneration) {}

  private void publish() {
    kept = new Kept(state.leases, state.commitTs, rowsTs, state.changesFloor, state.lastChangeTs, garbage.forgotten(),
        state.settings, state.leaseGeneration);
  }

  /** Of the apply thread; the loop may look at it only while nothing is being applied. */
  public AppliedState state() {
    return state;
  }

  /** Replaced versions that had to be forgotten: work for the collector's scan. */
  public long garbageForgotten() {
    return kept.forgotten;
  }

  /** Any thread: of the last write that was applied. */
  public long appliedTs() { return kept.commitTs; }

  /** Any thread: no later entry has changed a row. The renewal of a lease does not raise it, but opening the replica after one does. */
  public long rowsTs() {
    return kept.rowsTs;
  }

  public UncomparedKeys uncompared() { return uncompared; }

  /** Any thread: whether any transactions over several regions are under way here. */
  public boolean hasTransactions() {
    return transactions > 0;
  }

  public EndedTransactions ended() { return ended; }

  /** Any thread: false, nothing that was replaced waits for its time, and no logged change has lost its lease. */
  public boolean hasGarbage(long nowMillis) {
    return !garbage.isEmpty() || hasUnleasedChanges(nowMillis);
  }

  /** Any thread: whether a collection at this time would drop anything. */
  public boolean hasCollectable(long nowTs, long nowMillis) {
    return garbage.oldestTs() <= safePoint(nowTs) || hasUnleasedChanges(nowMillis);
  }

  private boolean hasUnleasedChanges(long nowMillis) {
    Kept now = kept;
    return now.lastChangeTs > now.changesFloor
        && changesWantedFrom(now.leases, now.leaseGeneration, nowMillis) > now.changesFloor;
  }

  private long changesWantedFrom(RetentionLeases own, long generation, long nowMillis) {
    return holds.leases().holding(own, generation, nowMillis).at(nowMillis).keptFrom(RetentionLease.Kind.CHANGES);
  }

  /** Any thread: whether the change log has entries, which a renewal or the end of a lease may release. */
  public boolean hasChanges() {
    Kept now = kept;
    return now.lastChangeTs > now.changesFloor;
  }

  /** Any thread: the last collection stopped at its limit. */
  public boolean hasDueGarbage() {
    return garbage.hasMoreDue();
  }

  /** Any thread: the region's own leases as applied last, those that have lapsed since included. */
  public RetentionLeases leases() {
    return kept.leases;
  }

  /** As they are applied. Any thread. */
  public SharedSettings settings() { return kept.settings; }

  /** Any thread: up to here history may go. */
  public long safePoint(long nowTs) {
    Kept now = kept;
    return safePoint(now.leases, now.leaseGeneration, now.commitTs, nowTs);
  }

  private long safePoint(RetentionLeases own, long generation, long commitTs, long nowTs) {
    RetentionLeases holding = holds.leases().holding(own, generation, Timestamps.millis(nowTs));
    return holds.safePoint(record.range(), holding, commitTs, nowTs);
  }

  public void apply(List<LogEntry> entries, EngineBatch batch) {
    out = batch;
    unwritten.follow(batch);
    for (LogEntry entry : entries) {
      index = entry.index();
      state.index = entry.index();
      state.term = entry.term();
      apply(entry);
    }
    observed.report(batch);
    if (floorsChanged) batch.put(Family.META, RegionKeys.floors(region), RequestCodec.floors(requests));
    floorsChanged = false;
    if (keptBytes > 0) holds.kept(keptBytes, state.commitTs);
    keptBytes = 0;
    boolean dropped = collectGarbage(batch);
    // A clock that was ahead must not end the leases of later entries.
    if (entries.isEmpty()) clockTs = 0;
    if (dropped || !entries.isEmpty()) batch.put(Family.META, stateKey, state.encode());
    publish();
    out = null;
  }

  private void apply(LogEntry entry) {
    switch (RegionLogEntry.of(entry)) {
      case RegionLogEntry.Write _ -> write(RegionLogEntry.bytesOf(entry).array());
      case RegionLogEntry.Split split -> split(RegionSplit.decode(split.bytes().array()));
      case RegionLogEntry.Division moves -> divide(DueDivision.decode(moves.bytes().array()));
      case RegionLogEntry.Merge step -> merge(MergeEntry.decode(step.bytes().array()));
      case RegionLogEntry.PeerChange _ -> become(record.reconfigured(), List.of());
      case RegionLogEntry.Check _, RegionLogEntry.NoOp _ -> {}
      case RegionLogEntry.Unknown unknown ->
        throw new MalformedBytes("entry " + entry.index() + " of region " + region + " is " + unknown.describe());
    }
  }

  private void write(byte[] entry) {
    leased = RegionWrite.noticeOf(entry);
    state.leaseGeneration = Math.max(state.leaseGeneration, leased.generation());
    boolean logged = recorder.record(entry, leased, record.range(), out);
    // Each key and value comes again, with a few bytes more.
    if (entry.length > LARGE_BYTES) out.expect(entry.length + entry.length / 8);
    // An entry writes each key once, after its deleted ranges, so it never reads a row of its own.
    unwritten.beginWrites();
    RegionWrite.decode(entry, this);
    endGap();
    unwritten.publishWrites();
    if (leased.generation() > RegionWrite.SEAL.generation()) state.leases = RetentionLeases.NONE;
    if (!logged) recorder.dropUpTo(state.commitTs, record.range(), out);
    if (historyWriter.finish()) return;
    LOG.error("the disk has no room for the versions that entry {} of region {} replaces: its snapshots end", index,
        region);
    loseHistory(state.commitTs, true);
    // Under a region's own lease, the floor of the changes implies that of the versions.
    if (state.leases.outlastDeletions()) recorder.dropUpTo(state.commitTs, record.range(), out);
  }

  private void divide(DueDivision entry) {
    if (entry.regionVersion() == record.epoch().version() && !merge.isFrozen())
      dues.divide(entry.at(), entry.most(), out);
  }

  /** Any thread: the division hears of the writes of all entries that are handed over from here on; null: none does. */
  public void reportWritesTo(CounterDivision next) {
    division = next;
  }

  /** Any thread: where reminders lie once the last entry is in the engine. */
  public DuePartitions partitions() {
    return dues.partitions();
  }

  /** One that was made for another epoch is nothing, at every replica. */
  private void split(RegionSplit split) {
    if (!split.fits(record) || merge.isFrozen()) {
      tell(List.of(), null);
      return;
    }
    RegionRecord before = record;
    noteNewRange();
    // Children begin with these floors, whatever else is applied together with the split, and what is below them goes with theirs.
    dropChanges(out);
    raiseFloor();
    dues.split(split.starts(), out);
    if (tracksMerges) trackEnds(split);
    become(split.parentAfter(before), SplitEffects.make(split, before, state, requests, recorder.inherited(), out));
    recorder.inherit(recorder.inherited().within(record.range()), out);
    garbage.confine(HistoryKeys.of(record.range()));
    ended.confine(record.range());
  }

  /** The last child keeps the region's end; all other ends are new. */
  private void trackEnds(RegionSplit split) {
    MergeState cut = new MergeState(split.parentAfter(record).epoch().version(), null);
    for (RegionSplit.Child child : split.children()) {
      MergeState its = child.region() == split.children().getLast().region() ? merge : cut;
      its.put(child.region(), out);
    }
    track(cut);
  }

  private void track(MergeState now) {
    merge = now;
    tracksMerges = true;
    now.put(region, out);
  }

  private void merge(MergeEntry entry) {
    switch (entry) {
      case MergeEntry.Freeze freeze -> {
        if (freeze.epoch().equals(record.epoch()) && !merge.isFrozen())
          track(merge.with(new MergeState.Frozen(freeze.left(), freeze.leftEpoch(), new LogMark(index, state.term))));
        tell(List.of(), null);
      }
      case MergeEntry.Thaw thaw -> {
        if (merge.isFrozen() && merge.frozen().entry().index() == thaw.freezeIndex()) track(merge.with(null));
        tell(List.of(), null);
      }
      case MergeEntry.TakeOver over -> {
        if (over.fits(record.epoch(), merge)) takeOver(over);
        else tell(List.of(), null);
      }
      case MergeEntry.Cancel cancel ->
        become(cancel.epoch().equals(record.epoch()) ? record.reconfigured() : record, List.of());
    }
  }

  /** The group's {@code ApplyGate} has seen to it that the right replica is frozen and closed. */
  private void takeOver(MergeEntry.TakeOver entry) {
    MergeState its = MergeState.read(engine, entry.right()).orElse(MergeState.NONE);
    if (!new MergeState.Frozen(region, entry.epoch(), entry.freeze()).equals(its.frozen()))
      throw new IllegalStateException("region " + entry.right() + " is not frozen here for " + entry + ": " + its);
    RegionRecord other = RegionRecord.read(engine, entry.right()).orElseThrow();
    LoadedRegion right = LoadedRegion.read(engine,
        new Region(entry.right(), other.range(), other.epoch(), Membership.UNINITIALISED), limits);
    recorder.takeOver(right, record.range(), out);
    MergeEffects.join(state, record.range(), right.applied(), other.range());
    MergeEffects.joinRequests(region, state, requests, right.appliers(), out);
    MergeEffects.remove(entry.right(), out);
    dues.takeOver(right.partitions(), out);
    right.ended().in(other.range()).forEach(ended::add);
    transactions = transactions + right.transactions();
    track(its.with(null));
    noteNewRange();
    record = MergeEntry.TakeOver.joined(record, other);
    record.put(region, out);
    tell(List.of(), requests.copy());
  }

  /** Any thread: whether the region or an ancestor has taken part in a merge. */
  public boolean tracksMerges() {
    return tracksMerges;
  }

  /** Any thread. */
  public InheritedLogs inheritedLogs() { return recorder.inherited(); }

  /** Any thread: as applied last, perhaps before the engine has it. */
  public KeyRange range() {
    return record.range();
  }

  /** Any thread: see {@link AppliedState#changesFloor}. It rises before the engine drops any change. */
  public long changesFloor() {
    return kept.changesFloor;
  }

  /** Any thread: see {@link AppliedState#lastChangeTs}. */
  public long lastChangeTs() { return kept.lastChangeTs; }

  /** Any thread: all later changes were logged under the present range. The time of a split is not stored, so opening the replica counts as one. */
  public long rangeSinceTs() {
    return rangeSinceTs;
  }

  private void noteNewRange() { rangeSinceTs = Math.max(state.commitTs, state.lastChangeTs); }

  private void become(RegionRecord now, List<RegionChange.NewRegion> children) {
    record = now;
    record.put(region, out);
    tell(children, null);
  }

  private void tell(List<RegionChange.NewRegion> children, RequestWindow joined) {
    changes.add(new RegionChange(index, record, children, merge, joined));
  }

  /** A leader writes nothing while a split of its own is under way, and nothing before it has applied those of others. */
  @Override
  public void regionVersion(long version) {
    if (merge.isFrozen()) throw new IllegalStateException("a write at entry " + index + " of a frozen region");
    if (version != record.epoch().version()) {
      throw new IllegalStateException("a write of version " + version + " of the region at entry " + index
          + ", which is " + record.epoch());
    }
  }

  private boolean collectGarbage(EngineBatch batch) {
    long floor = state.changesFloor;
    dropChanges(batch);
    return garbage.collect(raiseFloor(), batch) || floor != state.changesFloor;
  }

  private void dropChanges(EngineBatch batch) {
    long wanted = changesWantedFrom(state.leases, state.leaseGeneration, Timestamps.millis(clockTs));
    recorder.dropUpTo(Math.min(wanted, state.commitTs), record.range(), batch);
  }

  /** Up to here history may go. */
  private long raiseFloor() {
    long goes = safePoint(state.leases, state.leaseGeneration, state.commitTs, clockTs);
    collectedUpTo(goes);
    return goes;
  }

  private void collectedUpTo(long ts) {
    state.raiseFloors(ts);
    if (!state.leases.isEmpty() && holds.leases().view().hasRecord()) state.storesVersionsFloor = true;
  }

  /** The history is whole from that safe point on. What belongs to another region by now is left to its scan. */
  public void drop(KeyRange scanned, long safePoint, EngineBatch drops, EngineBatch batch) {
    if (!scanned.equals(record.range())) return;
    collectedUpTo(safePoint);
    batch.append(drops).put(Family.META, stateKey, state.encode());
  }

  /** Any thread: the time for the next {@link #apply} without entries, so that garbage goes when nothing is written. */
  public void clock(long ts) {
    clockTs = ts;
  }

  @Override
  public void begin(long commitTs, long clockMillis, KeptHistory keep) {
    state.commitTs = commitTs;
    state.clockMillis = clockMillis;
    state.leases = state.leases.at(clockMillis);
    history = RetentionLease.Kind.SNAPSHOT.isIn(leased.kinds())
        ? HistoryScope.ALL
        : HistoryHolds.keptAtApply(keep, state.leases, clockMillis);
    keepsDeletedRanges = keep.isOnDemand();
    if (history != HistoryScope.ALL) loseHistory(commitTs, history == HistoryScope.NONE);
    asOf(commitTs);
  }

  private void loseHistory(long beforeTs, boolean alsoOfRawKeys) {
    endSnapshots(beforeTs, alsoOfRawKeys);
    state.versionsFloor = Math.max(state.versionsFloor, beforeTs);
  }

  /** For a deleted range or new settings. Readers who ignore those can go on. */
  private void endSnapshots(long beforeTs, boolean alsoOfRawKeys) {
    state.historyFloor = Math.max(state.historyFloor, beforeTs);
    if (alsoOfRawKeys) state.rawHistoryFloor = Math.max(state.rawHistoryFloor, beforeTs);
  }

  @Override
  public void asOf(long commitTs) {
    writtenTs = commitTs == 0 ? state.commitTs : commitTs;
    head.clear();
    CommitRecord.head(writtenTs, head);
  }

  @Override
  public void requests(List<RequestGroup> groups) {
    RequestWindow.Entry entry = new RequestWindow.Entry(index, state.clockMillis, groups,
        groups.isEmpty() ? 0 : record(groups));
    done.add(entry);
    List<RequestWindow.Entry> old = requests.next(entry);
    if (old.isEmpty()) return;
    floorsChanged = true;
    if (old.size() < RANGE_RECORDS_MIN) {
      for (RequestWindow.Entry each : old) out.delete(Family.META, RegionKeys.requests(region, each.index()));
    } else {
      out.deleteRange(Family.META, new KeyRange(RegionKeys.requests(region, old.getFirst().index()),
          RegionKeys.requests(region, old.getLast().index() + 1)));
    }
  }

  /** Returns what it takes. */
  private int record(List<RequestGroup> groups) {
    byte[] key = RegionKeys.requests(region, index);
    byte[] record = RequestCodec.record(state.clockMillis, groups);
    out.put(Family.META, key, record);
    return key.length + record.length;
  }

  /** On the region's loop: the requests of entries up to this index that were not taken before. */
  public void takeRequests(long upTo, Consumer<RequestWindow.Entry> each) {
    for (RequestWindow.Entry next = done.peek(); next != null && next.index() <= upTo; next = done.peek()) {
      done.remove();
      each.accept(next);
    }
  }

  /** On the region's loop: what entries up to this index made of the region and was not taken before. */
  public void takeChanges(long upTo, Consumer<RegionChange> each) {
    for (RegionChange next = changes.peek(); next != null && next.index() <= upTo; next = changes.peek()) {
      changes.remove();
      each.accept(next);
    }
  }

  @Override
  public void count(int counter, long delta) { state.count(counter, delta); }

  @Override
  public void fills(KeyRange range) { gap = new FilledGap(range); }

  private void endGap() {
    // A division would count the rows twice if its snapshot had the table without the applied index.
    if (gap != null && division == null) gap.offerAsTable(out);
    gap = null;
  }

  @Override
  public void put(Span key, Span value) {
    if (gap == null && history.has(key)) keepReplaced(key.toByteArray());
    reportWrite(key, value);
    rowsTs = state.commitTs;
    uncompared.rowWritten(key);
    if (gap == null) out.put(Family.WRITE, key, head, value);
    else gap.put(key, head, value, out);
  }

  @Override
  public void delete(Span key) {
    if (history.has(key)) keepReplaced(key.toByteArray());
    reportWrite(key, null);
    rowsTs = state.commitTs;
    uncompared.rowWritten(key);
    out.delete(Family.WRITE, key);
  }

  private void reportWrite(Span key, Span value) {
    observed.row(key, value);
    CounterDivision listener = division;
    if (listener == null) return;
    byte[] row = key.toByteArray();
    if (listener.follows(row))
      listener.replaced(index, row, gap == null ? unwritten.get(row) : null,
          value == null ? null : value.toByteArray());
  }

  private void keepReplaced(byte[] key) {
    byte[] before = unwritten.record(key);
    if (before != null) keep(key, before);
  }

  private void keep(byte[] key, byte[] version) {
    byte[] historyKey = HistoryKeys.of(key, writtenTs);
    // The batch may delete that range's history. Such a version was written by the same batch, so it fits.
    if (unwritten.isInDeletedRange(key)) out.put(Family.HISTORY, historyKey, version);
    else historyWriter.put(historyKey, version, out);
    garbage.add(state.commitTs, historyKey);
    keptBytes += historyKey.length + version.length;
  }

  @Override
  public void remind(byte[] userKey, long oldDueMillis, long newDueMillis) {
    int more = LockRecovery.change(oldDueMillis, newDueMillis);
    if (more != 0) transactions = transactions + more;
    ended.moved(userKey, oldDueMillis, newDueMillis);
    dues.remind(userKey, oldDueMillis, newDueMillis, out);
  }

  /** Earlier settings are not kept, so the history of keys that the new ones place elsewhere ends here. */
  @Override
  public void settle(SharedSettings settings) {
    if (!format.haveSameLayout(state.settings, settings)) endSnapshots(writtenTs, !keepsDeletedRanges);
    state.settings = settings;
  }

  @Override
  public void retain(RetentionLeases leases) {
    // Else the floors would depend on which entries a replica happens to apply together.
    dropChanges(out);
    raiseFloor();
    state.leases = leases;
  }

  @Override
  public void lastUniqueId(long id) { state.lastUniqueId = id; }

  @Override
  public void raiseSafePoint(long ts) { state.safePoint = ts; }

  /** Everything in the range was written by earlier entries, so the engine may drop it as a whole, and its history unless that is kept. */
  @Override
  public void deleteRange(KeyRange range) {
    boolean kept = keepsDeletedRanges && (history == HistoryScope.ALL || HistoryScope.RAW_KEYS.contains(range));
    Map<Bytes, byte[]> versions = kept ? unwritten.recordsIn(range, DELETED_ROWS_MAX, DELETED_BYTES_MAX) : null;
    CounterDivision listener = division;
    if (listener != null) listener.deleted(index, range);
    rowsTs = state.commitTs;
    uncompared.forget();
    observed.deleted(range);
    out.vacate(range);
    if (versions != null) {
      versions.forEach((key, version) -> keep(key.array(), version));
    } else {
      for (KeyRange part : recorder.inherited().versionsOf(range)) out.deleteRange(Family.HISTORY, part);
      // A transaction over several regions ends here later than it was committed: who reads the moment after that finds nothing missing.
      endSnapshots(writtenTs, !keepsDeletedRanges || HistoryScope.RAW.within(range) == HistoryScope.RAW);
    }
    unwritten.publishWrites();
  }
}
