package io.vertikv.txn.region.execute;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.AbstractTx;
import io.vertikv.txn.Cursor;
import io.vertikv.txn.Direction;
import io.vertikv.txn.Draft;
import io.vertikv.txn.LeaderDuties;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Participant;
import io.vertikv.txn.SharedSettings;
import io.vertikv.txn.StagedWrite;
import io.vertikv.txn.Version;
import io.vertikv.txn.Waiter;
import io.vertikv.txn.lease.RetentionLease;
import io.vertikv.txn.lease.RetentionLeases;
import io.vertikv.txn.mvcc.HistoryScope;
import io.vertikv.txn.mvcc.MvccCursor;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.KeyOutsideRegion;
import io.vertikv.txn.region.Origin;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionConfig;
import io.vertikv.txn.region.RequestId;
import io.vertikv.txn.region.apply.DueCursor;
import io.vertikv.txn.region.apply.SafePoint;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.batch.KeyState.Knowledge;
import io.vertikv.txn.region.batch.RecentDeletes;
import io.vertikv.txn.region.cache.KeyTable;
import io.vertikv.txn.region.cache.OpenDrafts;
import io.vertikv.txn.region.cache.PendingIndex;
import io.vertikv.txn.region.cache.ReadingCursor;
import io.vertikv.txn.region.cache.RowCache;
import io.vertikv.txn.region.cache.UnappliedBatches;
import io.vertikv.txn.region.lock.EndedTransactions;
import io.vertikv.txn.region.lock.LockTable;
import io.vertikv.txn.region.wait.Turns;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

/**
 * The transaction of the operation that runs right now at the leader: reads the pending layer, the version cache and the
 * engine's memory; writes straight into the pending layer, with an undo log, so that reading one's own writes costs
 * nothing and a failed operation leaves nothing. One object serves all operations of a region, one after the other.
 */
public final class RegionTx extends AbstractTx implements LeaderDuties {
  private static final int CLEAN_AT_LEAST = 64;
  /** {@link #due} reads only the engine, so a reminder that is due so soon is not written behind. */
  private static final long SOON_MILLIS = 200;
  private static final int UNDO_KEPT = 1024;
  /** So many rows a client's operation may look at while all others of the loop wait: some milliseconds. */
  private static final int ROWS_ON_LOOP_MAX = 4096;
  /** The same of single rows, for an operation that writes: on a worker it stops its region's other writes, which a bulk load should not. */
  private static final int ROWS_OF_WRITE_ON_LOOP_MAX = 4 * ROWS_ON_LOOP_MAX;
  /** A row of a scan counts once more for so many bytes: the block of a list holds a hundred elements. */
  private static final int BYTES_PER_ROW = 256;
  /** The same for a row that is read or written by its key: its bytes are only copied. */
  private static final int BYTES_PER_SINGLE_ROW = 1024;

  /** What it takes to undo one. */
  private static final int DRAFT_CHANGE_BYTES = 112;
  private static final int BULK_ROWS_MIN = 2048;

  private enum Kind { ROW, DRAFT, COUNTER, REMINDER, RANGE, BULK, SETTINGS, LEASES }

  /** How one row was before, or what else to take back; undone backwards. */
  private static final class Undo {
    Kind kind;
    KeyState state;
    byte[] value;
    Batch batch;
    long commitTs;
    long asOf;
    Knowledge knowledge;
    boolean wasAbsent;
    boolean written;
    int counter;
    long delta;
    SharedSettings settings;
    SharedSettings batchSettings;
    long settledAsOf;
    RetentionLeases leases;
    RetentionLeases batchLeases;
    Runnable ofDraft;
    /** Null: the change has written the row, which has its own entry. */
    OpenDrafts.Link link;

    void forget() {
      ofDraft = null;
      link = null;
      state = null;
      value = null;
      batch = null;
      settings = null;
      batchSettings = null;
    }
  }

  private final KeyTable table;
  private final PendingIndex index;
  private final OpenDrafts drafts;
  private final UnappliedBatches unapplied;
  private final RegionPreload preload;
  private final EngineReader engine;
  private final MemoryReadPolicy trials = new MemoryReadPolicy();
  private final RandomGenerator random;
  private final RegionBounds bounds;
  private final boolean keepsHistory;
  /** Smaller for a small cache. */
  private final int bulkRowsMin;
  private final SafePoint safePoint;
  private final WorkMemory memory;
  private final ClusterVersion version;
  private final LockTable locks;
  private final Turns turns;
  private final Predicate<RequestId> isNew;
  private final ArrayList<Participant.Request> remembered = new ArrayList<>(0);
  private final RecentDeletes deletes = new RecentDeletes();
  private final ScanDependencies scanDependencies = new ScanDependencies();
  /** From {@link #undoCount} on they hold nothing. */
  private final ArrayList<Undo> undo = new ArrayList<>();
  private int undoCount;
  /** The latest. */
  private int savepoint;

  private EndedTransactions ended;
  /** Records of transactions that have ended and of which {@link #ended} may not tell yet; some more than once. */
  private final ArrayList<KeyState> unappliedEnded = new ArrayList<>(0);
  private int cleanEndedAt = CLEAN_AT_LEAST;
  /** Live counters, unapplied batches included. */
  private long[] counters = new long[64];
  private SharedSettings settings = SharedSettings.NONE;
  /** The batch that has changed them, while that may be uncommitted. */
  private Batch settledIn;
  private RetentionLeases leases = RetentionLeases.NONE;
  private Batch batch;
  private long nowMillis;
  private boolean sawExpiry;
  private long lastUniqueId;
  private RandomGenerator operationRandom;
  /** The youngest uncommitted batch that the operation read or wrote: its reply waits for it. */
  private Batch gate;
  private Batch youngestUncommitted;
  private boolean cutAfter;
  /** A client's read: its rows need no objects. */
  private boolean onlyReads;
  /** The engine is needed for the batches up to this sequence. */
  private long neededUpTo;
  private long asOf;
  private final ArrayList<KeyState> missing = new ArrayList<>();
  /** Of all operations so far: rows of scans; single rows that were read, and {@link #spend}; rows that were written. */
  private long scanned;
  private long touched;
  private long written;
  /** Where the operation leaves the loop. */
  private long scannedMax;
  private long touchedMax;
  /** Null: the operation does not wait for anybody. */
  private Waiter waiter;
  /** Null: nothing. */
  private List<Runnable> following;

  RegionTx(RegionExecutor.Parts parts, RegionConfig config, RegionBounds bounds, KeyTable table, PendingIndex index,
      UnappliedBatches unapplied, WorkMemory memory, Turns turns, RegionPreload preload, Predicate<RequestId> isNew) {
    this.isNew = isNew;
    this.turns = turns;
    this.version = parts.version();
    this.memory = memory;
    this.keepsHistory = config.retentionMillis() > 0;
    this.bulkRowsMin = Math.clamp(config.versionCacheBytesMax() >> 13, 1, BULK_ROWS_MIN);
    this.safePoint = parts.safePoint();
    this.bounds = bounds;
    this.locks = new LockTable(this::row, this::raiseUniqueId, () -> bounds.region().epoch().version());
    this.table = table;
    this.index = index;
    this.drafts = new OpenDrafts(table);
    this.unapplied = unapplied;
    this.preload = preload;
    this.engine = parts.engine();
    this.random = parts.random();
  }

  // For the executor.

  /** @param youngestUncommitted the last batch that has ended and is not committed, or null */
  void beginRun(Batch batch, Batch youngestUncommitted, long nowMillis) {
    this.batch = batch;
    this.youngestUncommitted = youngestUncommitted;
    this.nowMillis = nowMillis;
  }

  /**
   * The operation may leave the loop, and the rows that it reads by key count too: sorted sets, lists and streams are read in no other way. Rows that it
   * writes do not count, since the loop has to repeat those writes anyway.
   */
  void countGets(boolean writes) {
    onlyReads = !writes;
    touchedMax = touched + (writes ? ROWS_OF_WRITE_ON_LOOP_MAX : ROWS_ON_LOOP_MAX);
  }

  /** How many rows all operations so far have looked at or written. */
  long rows() {
    return scanned + touched + written;
  }

  /** @param mayLeave where it looks at many rows it is run again on a worker */
  void beginOperation(boolean mayLeave) {
    scannedMax = mayLeave ? scanned + ROWS_ON_LOOP_MAX : Long.MAX_VALUE;
    touchedMax = Long.MAX_VALUE;
    onlyReads = false;
    sawExpiry = false;
    forgetUndo();
    gate = null;
    cutAfter = false;
    asOf = 0;
    operationRandom = null;
    waiter = null;
    following = null;
    missing.clear();
    if (!remembered.isEmpty()) remembered.clear();
    locks.beginOperation();
  }

  /** What the last operation has replaced does not stay in memory until there is a next one. */
  void forgetUndo() {
    if (undo.size() > UNDO_KEPT) {
      undo.clear();
      undo.trimToSize();
    } else {
      for (int i = 0; i < undoCount; i++) undo.get(i).forget();
    }
    undoCount = 0;
    savepoint = 0;
  }

  public LockTable locks() { return locks; }

  /** Null: nothing uncommitted was touched. */
  Batch gate() { return gate; }

  /** True when the run must end here, so that later writes get a later timestamp. */
  boolean cutAfter() {
    return cutAfter;
  }

  /** Rows that the operation needs and that are not in memory; empty after a scan that was not. */
  ArrayList<KeyState> missing() {
    return missing;
  }

  void rollbackOperation() {
    rollbackTo(0);
    locks.undo();
  }

  /** True when the operation has left any write. */
  boolean wrote() { return undoCount > 0; }

  /** Where the operation wants to wait, since it has found nothing; null: it has its outcome. */
  Waiter waiter() {
    return waiter;
  }

  /** The operation has changed what all regions agree on. */
  boolean settled() {
    for (int i = 0; i < undoCount; i++) if (undo.get(i).kind == Kind.SETTINGS) return true;
    return false;
  }

  /** Rows that the operation has written, in the order of the writes; some more than once. */
  void eachWritten(Consumer<KeyState> each) {
    for (int i = 0; i < undoCount; i++) {
      Undo done = undo.get(i);
      if (done.kind == Kind.ROW) each.accept(done.state);
    }
  }

  /**
   * What tells of all that the operation has changed. What a transaction over several regions changes is told when it is prepared: from then on nobody reads
   * it until it is done, and its client may have his reply long before.
   */
  Runnable changes(Origin origin, CommittedChanges.Listener told) {
    List<byte[]> keys;
    List<KeyRange> ranges;
    if (locks.acts()) {
      keys = List.copyOf(locks.taken());
      ranges = locks.tookAll() ? List.of(range()) : List.of();
    } else {
      keys = new ArrayList<>();
      eachWritten(row -> keys.add(row.key));
      batch.bulk.rows().forEach(row -> keys.add(row.key()));
      ranges = deletedRanges();
    }
    boolean settled = settled();
    return () -> {
      if (settled) told.renamed();
      told.changed(origin, keys, ranges);
    };
  }

  private List<KeyRange> deletedRanges() {
    int deleted = 0;
    for (int i = 0; i < undoCount; i++) if (undo.get(i).kind == Kind.RANGE) deleted++;
    int all = batch.deletedRanges.size();
    return deleted == 0 ? List.of() : List.copyOf(batch.deletedRanges.subList(all - deleted, all));
  }

  /** Of a key that was written lately. False: there is certainly nothing now. Its row may have been evicted while the region waited for room. */
  boolean mayExist(byte[] key) {
    if (!bounds.contains(key)) return false;
    KeyState state = row(key);
    return !state.known() || state.value != null;
  }

  /** True while operations would be faster, or more exact, if the engine had the unapplied batches. */
  boolean needsEngine() {
    return neededUpTo > unapplied.appliedUpTo();
  }

  /** What has been written so far, by this run too. */
  void needEngine() {
    neededUpTo = batch.states.isEmpty() && batch.reminders.isEmpty() ? batch.sequence - 1 : batch.sequence;
  }

  /** What is to be done once the operation is committed; null: nothing. */
  List<Runnable> following() {
    return following;
  }

  /** What the operation wrote takes in memory, roughly. */
  long writtenBytes() {
    return bytesOfWritten(KeyState::sizeBytes);
  }

  /** What the operation wrote takes in the log, roughly. */
  long loggedBytes() {
    return bytesOfWritten(KeyState::loggedBytes);
  }

  private long bytesOfWritten(ToIntFunction<KeyState> each) {
    long bytes = batch.bulk.loggedBytes();
    for (int i = 0; i < undoCount; i++) {
      KeyState state = undo.get(i).state;
      if (state != null) bytes += each.applyAsInt(state);
      else if (undo.get(i).link != null) bytes += undo.get(i).delta;
    }
    return bytes;
  }

  void restoreCounters(long[] values) {
    counters = Arrays.copyOf(values, Math.max(64, values.length));
  }

  long[] counters() { return counters; }

  /** @param applied goes on telling what is */
  void restoreEnded(EndedTransactions applied) {
    ended = applied;
    unappliedEnded.clear();
  }

  void restoreSettings(SharedSettings values) {
    settings = values;
    settledIn = null;
  }

  void restoreLeases(RetentionLeases applied) { leases = applied; }

  /** For an operation that leaves the loop. */
  RetentionLeases leasesNow() { return leases.at(nowMillis); }

  /** For an operation that has met nobody who is about to change them. */
  SharedSettings agreed() {
    return settings;
  }

  /** True while {@link #agreed} may still be lost with this leader. */
  boolean settingsAreUncommitted() {
    return settledIn != null && !settledIn.committed;
  }

  long lastUniqueId() { return lastUniqueId; }

  /** Unique ids given out from here on are greater. */
  void raiseUniqueId(long least) {
    lastUniqueId = Math.max(lastUniqueId, least);
  }

  /** The key's row, made when there is none. A key outside the region has none and never gets one. */
  public KeyState row(byte[] key) {
    KeyState state = rowWithDraft(key);
    if (state.draft != null) drafts.close(state);
    return state;
  }

  private KeyState rowWithDraft(byte[] key) {
    KeyState recent = table.recent(key);
    if (recent != null) return recent;
    int hash = table.hash(key);
    KeyState state = table.find(key, hash);
    return state == null ? insert(key, hash) : state;
  }

  private KeyState insert(byte[] key, int hash) {
    if (!bounds.contains(key)) throw KeyOutsideRegion.INSTANCE;
    return table.insert(key, hash);
  }

  public boolean mayHave(byte[] key) { return bounds.contains(key); }

  /** The youngest batch that a scan made now could see and that is not committed; null when there is none. */
  Batch youngest() {
    return batch.states.isEmpty() ? youngestUncommitted : batch;
  }

  // Tx.

  @Override
  public byte[] get(byte[] key) {
    spend(1);
    byte[] value = onlyReads ? peek(key) : read(row(key)).value;
    touched += weight(value);
    return value;
  }

  /** A row that has no object is not locked. */
  private byte[] peek(byte[] key) {
    int address = table.cachedAt(key);
    if (address == KeyTable.OBJECT || address == RowCache.NONE && !(table.isAbsent(key) && bounds.contains(key)))
      return read(row(key)).value;
    if (locks.isAboutToBeCleared()) locks.passClearer();
    if (address == RowCache.NONE) return null;
    Batch writer = unapplied.findUncommitted(table.cache().batch(address));
    if (writer != null) raiseGate(writer);
    return table.cache().value(address);
  }

  private static int weight(byte[] value) { return value == null ? 0 : value.length / BYTES_PER_SINGLE_ROW; }

  private KeyState read(KeyState state) {
    if (locks.isAboutToBeCleared()) locks.passClearer();
    if (state.isLocked()) locks.pass(state, false);
    if (!state.known()) fetch(state);
    gateOnWriter(state);
    return state;
  }

  private void fetch(KeyState state) {
    // What is fetched here stays in the heap; on a worker it does not.
    if (scanned > scannedMax) takeTime();
    if (state.knowledge == Knowledge.NONE && trials.worthwhile()) {
      try {
        fill(state, MvccReader.newest(engine, state.key, ReadTier.MEMORY));
        trials.hit();
        scanned += weight(state.value);
        return;
      } catch (NotInMemory cold) {
        trials.miss();
      }
    }
    missing.add(state);
    throw NotInMemory.INSTANCE;
  }

  void fill(KeyState state, Versioned newest) {
    table.fill(state, newest);
    preload.missed();
  }

  private void gateOnWriter(KeyState state) {
    if (state.batch != null && !state.batch.committed) raiseGate(state.batch);
  }

  private void raiseGate(Batch by) {
    if (gate == null || by.sequence > gate.sequence) gate = by;
  }

  @Override
  public void put(byte[] key, byte[] value) { write(key, value); }

  @Override
  public void delete(byte[] key) { write(key, null); }

  private void write(byte[] key, byte[] value) {
    written += 1 + weight(value);
    KeyState state = row(key);
    if (locks.isClosed()) locks.passClosed();
    if (state.isLocked()) locks.pass(state, true);
    if (value == null && state.knowledge == Knowledge.NEWEST && state.value == null) {
      gateOnWriter(state);
      return;
    }
    if (locks.guardsRanges()) locks.passRanges(key);
    remember(state, value);
    table.detach(state);
    if (state.batch != batch) {
      enter(state);
      batch.states.add(state);
      state.batch = batch;
      state.written = true;
      index.add(state);
    }
    table.resized(KeyState.heapBytes(value) - KeyState.heapBytes(state.value));
    state.value = value;
    state.asOf = asOf;
    raiseGate(batch);
  }

  /** The state's first write in this batch. */
  private static void enter(KeyState state) {
    state.wasAbsent = state.known() && state.value == null;
    if (!state.known()) state.knowledge = Knowledge.BLIND;
  }

  /** Once since the last savepoint: a block that grows with each of a thousand members would be kept in a thousand versions. */
  private void remember(KeyState state, byte[] next) {
    int at = state.undoAt;
    if (at >= savepoint && at < undoCount && undo.get(at).state == state) return;
    memory.write(KeyState.sizeBytes(state.key, next));
    state.undoAt = undoCount;
    Undo u = nextUndo(Kind.ROW);
    u.state = state;
    u.value = state.value;
    u.batch = state.batch;
    u.commitTs = state.commitTs;
    u.asOf = state.asOf;
    u.knowledge = state.knowledge;
    u.wasAbsent = state.wasAbsent;
    u.written = state.written;
  }

  private Undo nextUndo(Kind kind) {
    if (undoCount == undo.size()) undo.add(new Undo());
    Undo u = undo.get(undoCount++);
    u.kind = kind;
    return u;
  }

  @Override
  public int savepoint() {
    savepoint = undoCount;
    return savepoint;
  }

  @Override
  public void rollbackTo(int savepoint) {
    while (undoCount > savepoint) {
      Undo u = undo.get(--undoCount);
      switch (u.kind) {
        case ROW -> restore(u);
        case DRAFT -> {
          u.ofDraft.run();
          if (u.link != null) drafts.undone(u.link);
        }
        case COUNTER -> addToCounter(u.counter, -u.delta);
        case REMINDER -> batch.reminders.removeLast();
        case RANGE -> batch.deletedRanges.removeLast();
        case BULK -> batch.bulk = Batch.Bulk.NONE;
        case LEASES -> {
          leases = u.leases;
          batch.leases = u.batchLeases;
        }
        case SETTINGS -> {
          settings = u.settings;
          settledIn = u.batch;
          batch.settings = u.batchSettings;
          batch.settledAsOf = u.settledAsOf;
        }
      }
      u.forget();
    }
  }

  private void restore(Undo u) {
    KeyState state = u.state;
    if (state.draft != null) drafts.drop(state);
    table.detach(state);
    table.resized(KeyState.heapBytes(u.value) - KeyState.heapBytes(state.value));
    if (state.batch == batch && u.batch != batch) batch.states.removeLast();
    state.value = u.value;
    state.batch = u.batch;
    state.commitTs = u.commitTs;
    state.asOf = u.asOf;
    state.knowledge = u.knowledge;
    state.wasAbsent = u.wasAbsent;
    state.written = u.written;
  }

  @Override
  public void actFor(Bytes name) { locks.actFor(name); }

  @Override
  public Participant participant() { return locks.participate(); }

  @Override
  public long close(long since, boolean patient) { return locks.close(since, patient, uniqueId()); }

  @Override
  public boolean keepsHistory() {
    return keepsHistory || safePoint.demanded().within(bounds.range()) != HistoryScope.NONE
        || leasesNow().keep(RetentionLease.Kind.SNAPSHOT)
        || leasesNow().keep(RetentionLease.Kind.CHANGES);
  }

  @Override
  public boolean mayHaveDeleted(byte[] key, long afterTs) {
    KeyState state = read(row(key));
    // Deletes are noted when their batch is proposed.
    return state.batch != null && state.batch.index == 0 || deletes.mayHave(state.hash, afterTs);
  }

  @Override
  public long evictedVersion(byte[] key) { return row(key).evictedVersion(); }

  RecentDeletes deletes() { return deletes; }

  @Override
  public RetentionLeases leases() {
    if (batch.leases != null) raiseGate(batch);
    else if (youngestUncommitted != null) raiseGate(youngestUncommitted);
    return leasesNow();
  }

  @Override
  public void retain(RetentionLeases next) {
    Undo u = nextUndo(Kind.LEASES);
    u.leases = leases;
    u.batchLeases = batch.leases;
    leases = next;
    batch.leases = next;
    cutAfter = true;
    raiseGate(batch);
  }

  @Override
  public void forceEntry() {
    batch.tellsTime = true;
    raiseGate(batch);
  }

  /** A backdated operation ends its batch: of what a later one overwrote in it there would be no version. */
  @Override
  public void writeAsOf(long commitTs) {
    batch.commitsLate |= commitTs == LATE;
    asOf = commitTs == LATE ? 0 : commitTs;
    if (asOf != 0) cutAfter = true;
  }

  /** Waits until nobody holds the unit who may have been told that it is written. */
  void expectReadable(byte[] unit) {
    KeyState state = row(unit);
    if (locks.isAboutToBeCleared()) locks.passClearer();
    if (state.isLocked()) locks.pass(state, false);
  }

  @Override
  public boolean isHeld(byte[] unit) { return locks.keepsFromChange(unit); }

  @Override
  public void await(Waiter place, List<byte[]> keys) {
    waiter = place;
    place.keys = keys.stream().map(Bytes::of).toList();
  }

  @Override
  public boolean takeTurn(Waiter place, byte[] key, long elements) { return turns.take(key, place.kind, elements); }

  @Override
  public void passTurn(Waiter place, byte[] key) { turns.pass(key, place.kind); }

  @Override
  public boolean isNew(Participant.Request request) {
    return isNew.test(new RequestId(request.stream(), request.sequence(), false));
  }

  @Override
  public void remember(Participant.Request request) { remembered.add(request); }

  /** The requests of other operations that this one has done. */
  List<Participant.Request> remembered() {
    return remembered;
  }

  @Override
  public Set<Long> copies(Waiter place, byte[] key, int wanted) {
    if (!bounds.contains(key)) throw KeyOutsideRegion.INSTANCE;
    // One that waits keeps the index that it came with, or it would run after writes that are none of its business.
    if (!place.hasCome()) place.index = bounds.commitIndex();
    Set<Long> stores = bounds.storesWith(place.index);
    if (stores.size() >= wanted) return stores;
    waiter = place;
    place.keys = List.of(Bytes.of(key));
    place.copies = wanted;
    return stores;
  }

  /** Only to a hot row, whose earlier write the engine does not have yet: all others are better kept without an object. */
  @Override
  public void attach(byte[] key, Object derived, int heapBytes) {
    KeyState state = row(key);
    Undo before = state.undoAt < undoCount ? undo.get(state.undoAt) : null;
    if (before != null && before.state == state && before.batch != null) table.attach(state, derived, heapBytes);
  }

  @Override
  public Object attached(byte[] key) { return table.attached(key); }

  @Override
  public void change(byte[] key, Draft draft, Runnable undoChange) {
    Undo u = nextUndo(Kind.DRAFT);
    u.ofDraft = undoChange;
    if (draft.tracking() instanceof OpenDrafts.Link link) {
      u.link = link;
      u.delta = link.changed();
      memory.write(DRAFT_CHANGE_BYTES + u.delta);
      if (locks.guardsRanges()) locks.passRanges(key);
      raiseGate(batch);
    } else {
      write(key, draft.encode());
      drafts.open(row(key), draft);
    }
  }

  @Override
  public Draft draftOf(byte[] key) {
    KeyState state = rowWithDraft(key);
    return state.draft == null ? null : read(state).draft;
  }

  void closeDrafts() { drafts.closeAll(); }

  @Override
  public void afterCommit(Runnable task) {
    if (following == null) following = new ArrayList<>(1);
    following.add(task);
  }

  @Override
  public void keep(long bytes) { memory.keep(bytes); }

  @Override
  public void dropKept() { memory.dropKept(); }

  @Override
  public long bytesAtOnceMax() { return memory.bytesAtOnceMax(); }

  /** Only a coordinator can, so the operation is sent back like one that needs another region. */
  @Override
  public StagedWrite.Done stage(StagedWrite write) { throw KeyOutsideRegion.INSTANCE; }

  @Override
  public List<OverlayCursor.Entry> writtenIn(KeyRange range) {
    closeDrafts();
    Set<KeyState> rows = new LinkedHashSet<>();
    eachWritten(row -> {
      if (range.contains(row.key)) rows.add(row);
    });
    return rows.stream().map(row -> new OverlayCursor.Entry(row.key, row.value)).toList();
  }

  @Override
  public KeyRange range() { return bounds.range(); }

  @Override
  public Cursor scan(KeyRange wanted, Direction direction) { return scan(wanted, direction, false); }

  private Cursor scan(KeyRange wanted, Direction direction, boolean bounded) {
    KeyRange range = bounds.range().intersect(wanted);
    if (onlyReads) return scanOfRead(range, direction, bounded);
    locks.pass(range);
    needEngine();
    if (scannedMax != Long.MAX_VALUE && index.hasManyUnsorted(range)) takeTime();
    gateOnEverything();
    List<KeyState> pending = index.in(range);
    List<OverlayCursor.Entry> entries = new ArrayList<>(pending.size());
    for (KeyState state : pending) entries.add(new OverlayCursor.Entry(state.key, state.value));
    Cursor below = counted(stored(range, direction, bounded));
    if (entries.isEmpty()) return below;
    return new OverlayCursor(direction == Direction.FORWARD ? entries : entries.reversed(), below, direction);
  }

  /** R2 and R6 apply to the part of the range that the scan reaches. */
  private Cursor scanOfRead(KeyRange range, Direction direction, boolean bounded) {
    if (index.hasManyUnsorted(range)) takeTime();
    index.sort(range);
    return counted(new ReadingCursor(index, range, direction, stored(range, direction, bounded), scanDependencies));
  }

  private Cursor stored(KeyRange range, Direction direction, boolean bounded) {
    MvccCursor cursor = new MvccCursor(engine, range, direction, ReadTier.MEMORY);
    if (bounded) cursor.limitDeleted();
    return cursor;
  }

  private final class ScanDependencies implements ReadingCursor.Dependencies {
    @Override
    public void on(KeyState pending) {
      if (++scanned > scannedMax) takeTime();
      gateOnWriter(pending);
    }

    @Override
    public boolean wantsRanges() { return locks.isAboutToBeCleared() || !locks.isIdle(); }

    @Override
    public void on(KeyRange passed) { locks.pass(passed); }
  }

  private Cursor counted(Cursor cursor) {
    return new Cursor() {
      @Override
      public boolean next() {
        if (++scanned > scannedMax) takeTime();
        return cursor.next();
      }

      @Override
      public byte[] key() { return cursor.key(); }

      @Override
      public byte[] value() {
        byte[] value = cursor.value();
        scanned += value.length / BYTES_PER_ROW;
        return value;
      }

      @Override
      public void close() { cursor.close(); }
    };
  }

  /** A scan may have seen any batch; finding out which is dearer than waiting for the youngest. */
  void gateOnEverything() {
    Batch youngest = youngest();
    if (youngest != null) raiseGate(youngest);
  }

  @Override
  public boolean supports(Feature feature) { return version.supports(feature); }

  @Override
  public long nowMillis() { return nowMillis; }

  @Override
  public long uniqueId() { return ++lastUniqueId; }

  @Override
  public RandomGenerator random() {
    if (operationRandom == null) operationRandom = new SplittableRandom(random.nextLong());
    return operationRandom;
  }

  @Override
  public void remind(byte[] key, long oldDueMillis, long newDueMillis) {
    nextUndo(Kind.REMINDER);
    batch.reminders.add(new Batch.Reminder(key, oldDueMillis, newDueMillis));
    if (EndedTransactions.isOne(newDueMillis)) ends(row(key));
    if (Math.abs(newDueMillis - nowMillis) < SOON_MILLIS) needEngine();
    raiseGate(batch);
  }

  private void ends(KeyState record) {
    if (unappliedEnded.size() >= cleanEndedAt) {
      unappliedEnded.removeIf(each -> !each.isPending());
      cleanEndedAt = Math.max(CLEAN_AT_LEAST, 2 * unappliedEnded.size());
    }
    unappliedEnded.add(record);
  }

  @Override
  public Cursor due(long fromMillis, byte[] fromKey, long untilMillis) {
    gateOnEverything();
    return DueCursor.of(bounds.region(), engine, fromMillis, fromKey, untilMillis, ReadTier.MEMORY);
  }

  @Override
  public void count(int counter, long delta) {
    Undo u = nextUndo(Kind.COUNTER);
    u.counter = counter;
    u.delta = delta;
    addToCounter(counter, delta);
    raiseGate(batch);
  }

  private void addToCounter(int counter, long delta) {
    if (counter >= counters.length) counters = Arrays.copyOf(counters, counter + 8);
    counters[counter] += delta;
    batch.count(counter, delta);
  }

  @Override
  public long counter(int counter) {
    locks.passAll();
    gateOnEverything();
    return counter < counters.length ? counters[counter] : 0;
  }

  @Override
  public Version version(byte[] key) {
    KeyState state = read(row(key));
    if (state.batch == batch) cutAfter = true;
    return state.version();
  }

  @Override
  public SharedSettings settings() {
    if (locks.isAboutToBeCleared()) locks.passClearer();
    // R2: a reply may rest on them and on no row.
    if (settledIn != null && settledIn.committed) settledIn = null;
    if (settledIn != null) raiseGate(settledIn);
    return settings;
  }

  @Override
  public void settle(SharedSettings next) {
    Undo u = nextUndo(Kind.SETTINGS);
    u.settings = settings;
    u.batch = settledIn;
    settledIn = batch;
    u.batchSettings = batch.settings;
    u.settledAsOf = batch.settledAsOf;
    settings = next;
    batch.settings = next;
    batch.settledAsOf = asOf;
    raiseGate(batch);
  }

  @Override
  public void deleteRange(KeyRange range) {
    KeyRange here = bounds.range().intersect(range);
    Map<byte[], byte[]> kept = new TreeMap<>(Arrays::compareUnsigned);
    for (KeyState record : unappliedEnded) if (here.contains(record.key)) kept.put(record.key, get(record.key));
    for (byte[] record : ended.in(here)) kept.put(record, get(record));
    dropRange(here);
    kept.forEach((record, value) -> {
      if (value != null) put(record, value);
    });
  }

  /**
   * With all that is remembered of transactions that have ended. The batch ends with the operation: nobody may read on before the range is
   * gone.
   */
  void dropRange(KeyRange range) {
    cutAfter = true;
    locks.rangeDeleted();
    nextUndo(Kind.RANGE);
    batch.deletedRanges.add(bounds.range().intersect(range));
    batch.deletedAsOf = asOf;
    raiseGate(batch);
  }

  /**
   * Puts the values into the batch without making rows of them, if they are many. As after {@link #dropRange}, nothing may read until the
   * batch is applied and the table is cleared.
   *
   * @param isLoad they fill a gap, and more will follow; other values must outnumber what the table loses
   * @return false: nothing was done
   */
  boolean putInBulk(List<OverlayCursor.Entry> rows, boolean isLoad) {
    if (rows.size() < bulkRowsMin || !isLoad && rows.size() < table.count() || !locks.isIdle()) return false;
    batch.bulk = Batch.Bulk.of(rows);
    if (batch.bulk.rows().isEmpty()) return false;
    nextUndo(Kind.BULK);
    raiseGate(batch);
    return true;
  }

  @Override
  public void spend(long rows) {
    if (rows > touchedMax - touched) takeTime();
    touched += rows;
  }

  /** Nothing is missing, so loading would not help: it leaves the loop. */
  @Override
  public void takeTime() {
    missing.clear();
    throw NotInMemory.INSTANCE;
  }

  @Override
  public Optional<LeaderDuties> leader() { return Optional.of(this); }

  @Override
  public long expiryMillis() { return nowMillis(); }

  /** A scan on the loop reads only memory and counts its rows. */
  @Override
  public Cursor scanBounded(KeyRange range) { return scan(range, Direction.FORWARD, true); }

  @Override
  public boolean hasTime() { return false; }

  @Override
  public long spentRows() { return 0; }

  @Override
  public void seesExpiry() { sawExpiry = true; }

  boolean sawExpiry() { return sawExpiry; }
}
