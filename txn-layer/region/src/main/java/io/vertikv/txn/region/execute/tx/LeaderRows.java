package io.vertikv.txn.region.execute.tx;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.NotInMemory;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.Draft;
import io.vertikv.txn.OverlayCursor;
import io.vertikv.txn.Version;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.KeyOutsideRegion;
import io.vertikv.txn.region.RegionBounds;
import io.vertikv.txn.region.RegionOperation;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.batch.KeyState.Knowledge;
import io.vertikv.txn.region.cache.AbsentVersions;
import io.vertikv.txn.region.cache.KeyTable;
import io.vertikv.txn.region.cache.OpenDrafts;
import io.vertikv.txn.region.cache.PendingIndex;
import io.vertikv.txn.region.cache.RowCache;
import io.vertikv.txn.region.cache.UnappliedBatches;
import io.vertikv.txn.region.lock.LockTable;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * Reads and writes single rows of the leader's {@link KeyTable} for the running operation: it passes locks, asks the engine's memory for
 * what the table lacks, and gates the reply on what it touches. For the region's loop.
 */
public final class LeaderRows {
  private final KeyTable table;
  private final PendingIndex index;
  private final OpenDrafts drafts;
  private final UnappliedBatches unapplied;
  private final EngineReader engine;
  private final AbsentVersions absent;
  private final MemoryReadPolicy trials = new MemoryReadPolicy();
  private final RegionBounds bounds;
  private final LockTable locks;
  private final OpenRun run;
  private final RowMeter meter;
  private final UndoStack undo;
  private final Runnable missed;

  LeaderRows(RegionTx.Layers layers, LockTable locks, OpenDrafts drafts, OpenRun run, RowMeter meter, UndoStack undo) {
    this.table = layers.table();
    this.index = layers.index();
    this.unapplied = layers.unapplied();
    this.engine = layers.engine();
    this.absent = layers.absent();
    this.bounds = layers.bounds();
    this.missed = layers.missed();
    this.locks = locks;
    this.drafts = drafts;
    this.run = run;
    this.meter = meter;
    this.undo = undo;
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

  public boolean isWrittenInOpenBatch(byte[] key) {
    KeyState state = table.find(key, table.hash(key));
    return state != null && state.batch == run.batch();
  }

  public boolean mayHave(byte[] key) { return bounds.contains(key); }

  /** Of a key that was written lately. False: there is certainly nothing now. Its row may have been evicted while the region waited for room. */
  public boolean mayExist(byte[] key) {
    if (!bounds.contains(key)) return false;
    KeyState state = row(key);
    return !state.known() || state.value != null;
  }

  /** @param onlyReads the operation is a client's read, whose rows need no objects */
  byte[] get(byte[] key, boolean onlyReads) {
    meter.spend(1);
    byte[] value = onlyReads ? peek(key) : read(row(key)).value;
    meter.read(value);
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
    if (writer != null) run.gateOn(writer);
    return table.cache().value(address);
  }

  KeyState read(KeyState state) {
    if (locks.isAboutToBeCleared()) locks.passClearer();
    if (state.isLocked()) locks.pass(state, false);
    if (!state.known()) fetch(state);
    run.gateOnWriter(state);
    return state;
  }

  /** Waits until nobody holds the unit who may have been told that it is written. */
  public void expectReadable(byte[] unit) {
    KeyState state = row(unit);
    if (locks.isAboutToBeCleared()) locks.passClearer();
    if (state.isLocked()) locks.pass(state, false);
  }

  private void fetch(KeyState state) {
    meter.beforeFetch();
    if (state.knowledge == Knowledge.NONE && trials.worthwhile()) {
      try {
        fill(state, MvccReader.newest(engine, state.key, ReadTier.MEMORY));
        trials.hit();
        meter.fetched(state.value);
        return;
      } catch (NotInMemory cold) {
        trials.miss();
      }
    }
    meter.missing().add(state);
    throw NotInMemory.INSTANCE;
  }

  public void fill(KeyState state, Versioned newest) {
    table.fill(state, newest);
    missed.run();
  }

  void write(byte[] key, byte[] value) {
    meter.wrote(value);
    KeyState state = row(key);
    if (locks.isClosed()) locks.passClosed();
    if (state.isLocked()) locks.pass(state, true);
    if (value == null) {
      if (state.knowledge == Knowledge.NEWEST && state.value == null) {
        run.gateOnWriter(state);
        return;
      }
      if (absent.has(key)) noteWatchedDelete(state);
      else noteDelete();
    }
    if (locks.guardsRanges()) locks.passRanges(key);
    undo.remember(state, value);
    table.detach(state);
    if (state.batch != run.batch()) {
      enter(state);
      run.batch().states.add(state);
      state.batch = run.batch();
      state.written = true;
      index.add(state);
    }
    table.resized(KeyState.heapBytes(value) - KeyState.heapBytes(state.value));
    state.value = value;
    state.asOf = run.asOf();
    run.gateOnOpen();
  }

  long absentVersion(byte[] key) {
    if (!bounds.contains(key)) throw KeyOutsideRegion.INSTANCE;
    return absent.watch(key);
  }

  /** The {@link #absentVersion} of each key as of now, for an operation that leaves the loop. */
  public ToLongFunction<byte[]> absentVersionsFor(RegionOperation operation) {
    Map<Bytes, Long> versions = new HashMap<>();
    operation
        .watchedKeys(key -> versions.put(Bytes.of(key), bounds.contains(key) ? absent.watch(key) : absent.common()));
    if (versions.isEmpty()) return DetachedTx.NO_ABSENT_VERSIONS;
    // After a swap of databases, an operation uses other keys than it has named.
    long common = absent.common();
    return key -> versions.getOrDefault(Bytes.of(key), common);
  }

  /** Before the range is deleted. A watched key that is known to be absent keeps its version. */
  void noteDeletesIn(KeyRange range) {
    noteDelete();
    for (byte[] key : absent.keysIn(range)) {
      KeyState state = row(key);
      if (!isKnownInMemory(state) || state.value != null) noteWatchedDelete(state);
    }
  }

  /** After a worker's writes are installed: it has given the key a value that this leader never sees, and deleted that. */
  void noteCameAndWent(byte[] key) {
    noteDelete();
    if (absent.has(key)) undo.add(UndoStack.Kind.ABSENT_VERSION, absent.replace(key, AbsentVersions.UNKNOWN));
  }

  private boolean isKnownInMemory(KeyState state) {
    if (state.knowledge != Knowledge.NONE) return state.known();
    try {
      fill(state, MvccReader.newest(engine, state.key, ReadTier.MEMORY));
      return true;
    } catch (NotInMemory _) {
      return false;
    }
  }

  private void noteDelete() {
    if (absent.hasCommon()) undo.add(UndoStack.Kind.ABSENT_VERSION, absent.replaceCommon());
  }

  /** The key keeps the version of its value, so a client that has watched it when it had expired finds no change. */
  private void noteWatchedDelete(KeyState state) {
    noteDelete();
    long ts = state.known() && state.value != null ? state.version().commitTs() : Version.UNDECIDED;
    long version = ts == Version.UNDECIDED ? AbsentVersions.UNKNOWN : ts;
    undo.add(UndoStack.Kind.ABSENT_VERSION, absent.replace(state.key, version));
  }

  /** The state's first write in this batch. */
  private static void enter(KeyState state) {
    state.wasAbsent = state.known() && state.value == null;
    if (!state.known()) state.knowledge = Knowledge.BLIND;
  }

  /** Only to a hot row, whose earlier write the engine does not have yet: all others are better kept without an object. */
  void attach(byte[] key, Object derived, int heapBytes) {
    KeyState state = row(key);
    if (undo.replacedPending(state)) table.attach(state, derived, heapBytes);
  }

  void change(byte[] key, Draft draft, Runnable undoChange) {
    OpenDrafts.Link link = draft.tracking() instanceof OpenDrafts.Link open ? open : null;
    undo.changed(link, undoChange);
    if (link != null) {
      if (locks.guardsRanges()) locks.passRanges(key);
      run.gateOnOpen();
    } else {
      write(key, draft.encode());
      drafts.open(row(key), draft);
    }
  }

  Draft draftOf(byte[] key) {
    KeyState state = rowWithDraft(key);
    return state.draft == null ? null : read(state).draft;
  }

  public void closeDrafts() { drafts.closeAll(); }

  List<OverlayCursor.Entry> writtenIn(KeyRange range) {
    closeDrafts();
    Set<KeyState> rows = new LinkedHashSet<>();
    undo.eachWritten(row -> {
      if (range.contains(row.key)) rows.add(row);
    });
    return rows.stream().map(row -> new OverlayCursor.Entry(row.key, row.value)).toList();
  }
}
