package io.vertikv.txn.region.execute.tx;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.region.batch.Batch;
import io.vertikv.txn.region.batch.EntryLimit;
import io.vertikv.txn.region.batch.KeyState;
import io.vertikv.txn.region.batch.KeyState.Knowledge;
import io.vertikv.txn.region.cache.KeyTable;
import io.vertikv.txn.region.cache.OpenDrafts;
import java.util.ArrayList;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;

/** What the running operation has written, and how to take it back. Entries are reused, so a write allocates none. For the region's loop. */
public final class UndoStack {
  private static final int UNDO_KEPT = 1024;
  /** What it takes to undo one. */
  private static final int DRAFT_CHANGE_BYTES = 112;

  enum Kind { ROW, DRAFT, COUNTER, REMINDER, RANGE, BULK, SETTINGS, LEASES, SAFE_POINT, ABSENT_VERSION }

  interface Counters {
    void add(int counter, long delta);
  }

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
    Counters counters;
    int counter;
    long delta;
    Runnable step;
    /** Null: the change has written the row, which has its own entry. */
    OpenDrafts.Link link;

    void forget() {
      step = null;
      link = null;
      state = null;
      value = null;
      batch = null;
    }
  }

  private final KeyTable table;
  private final OpenDrafts drafts;
  private final OpenRun run;
  private final WorkMemory memory;
  /** From {@link #undoCount} on they hold nothing. */
  private final ArrayList<Undo> undo = new ArrayList<>();
  private int undoCount;
  /** The latest. */
  private int savepoint;

  UndoStack(KeyTable table, OpenDrafts drafts, OpenRun run, WorkMemory memory) {
    this.table = table;
    this.drafts = drafts;
    this.run = run;
    this.memory = memory;
  }

  /** What the last operation has replaced does not stay in memory until there is a next one. */
  public void forget() {
    if (undo.size() > UNDO_KEPT) {
      undo.clear();
      undo.trimToSize();
    } else {
      for (int i = 0; i < undoCount; i++) undo.get(i).forget();
    }
    undoCount = 0;
    savepoint = 0;
  }

  /** Once since the last savepoint: a block that grows with each of a thousand members would be kept in a thousand versions. */
  void remember(KeyState state, byte[] next) {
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

  /** True if the operation has written the row, and the engine lacks the write before that too. */
  boolean replacedPending(KeyState state) {
    Undo before = state.undoAt < undoCount ? undo.get(state.undoAt) : null;
    return before != null && before.state == state && before.batch != null;
  }

  /** @param link null: the caller writes the row, which gets its own entry */
  void changed(OpenDrafts.Link link, Runnable undoChange) {
    Undo u = nextUndo(Kind.DRAFT);
    u.step = undoChange;
    if (link == null) return;
    u.link = link;
    u.delta = link.changed();
    memory.write(DRAFT_CHANGE_BYTES + u.delta);
  }

  void counted(Counters counters, int counter, long delta) {
    Undo u = nextUndo(Kind.COUNTER);
    u.counters = counters;
    u.counter = counter;
    u.delta = delta;
  }

  /** For the last reminder of the batch. A script may move the reminder of one row again and again, and the entry has each move. */
  void reminded(byte[] key) {
    memory.write(EntryLimit.heapBytesOfReminder(key));
    nextUndo(Kind.REMINDER).delta = EntryLimit.loggedBytesOfReminder(key);
  }

  /** For the last range of the batch. */
  void deleted(KeyRange range) {
    nextUndo(Kind.RANGE).delta = KeyState.loggedBytes(range.start(), range.end());
  }

  void putInBulk() { nextUndo(Kind.BULK); }

  /** For settings, leases, the safe point and the versions of absent keys. */
  void add(Kind kind, Runnable step) {
    nextUndo(kind).step = step;
  }

  private Undo nextUndo(Kind kind) {
    if (undoCount == undo.size()) undo.add(new Undo());
    Undo u = undo.get(undoCount++);
    u.kind = kind;
    return u;
  }

  int savepoint() {
    savepoint = undoCount;
    return savepoint;
  }

  void rollbackTo(int savepoint) {
    while (undoCount > savepoint) {
      Undo u = undo.get(--undoCount);
      switch (u.kind) {
        case ROW -> restore(u);
        case DRAFT -> {
          u.step.run();
          if (u.link != null) drafts.undone(u.link);
        }
        case COUNTER -> u.counters.add(u.counter, -u.delta);
        case REMINDER -> run.batch().reminders.removeLast();
        case RANGE -> run.batch().deletedRanges.removeLast();
        case BULK -> run.batch().bulk = Batch.Bulk.NONE;
        case SETTINGS, LEASES, SAFE_POINT, ABSENT_VERSION -> u.step.run();
      }
      u.forget();
    }
  }

  private void restore(Undo u) {
    KeyState state = u.state;
    if (state.draft != null) drafts.drop(state);
    table.detach(state);
    table.resized(KeyState.heapBytes(u.value) - KeyState.heapBytes(state.value));
    if (state.batch == run.batch() && u.batch != run.batch()) run.batch().states.removeLast();
    state.value = u.value;
    state.batch = u.batch;
    state.commitTs = u.commitTs;
    state.asOf = u.asOf;
    state.knowledge = u.knowledge;
    state.wasAbsent = u.wasAbsent;
    state.written = u.written;
  }

  /** True when the operation has left any write. */
  public boolean wrote() { return undoCount > 0; }

  int count(Kind kind) {
    int count = 0;
    for (int i = 0; i < undoCount; i++) if (undo.get(i).kind == kind) count++;
    return count;
  }

  /** Rows that the operation has written, in the order of the writes; some more than once. */
  public void eachWritten(Consumer<KeyState> each) {
    for (int i = 0; i < undoCount; i++) {
      Undo done = undo.get(i);
      if (done.kind == Kind.ROW) each.accept(done.state);
    }
  }

  /** What the operation wrote takes in memory, roughly. */
  public long writtenBytes() {
    return bytesOfWritten(KeyState::sizeBytes);
  }

  /** What the operation wrote takes in the log, roughly. */
  public long loggedBytes() {
    return bytesOfWritten(KeyState::loggedBytes);
  }

  private long bytesOfWritten(ToIntFunction<KeyState> each) {
    long bytes = run.batch().bulk.loggedBytes();
    for (int i = 0; i < undoCount; i++) {
      Undo done = undo.get(i);
      if (done.state != null) bytes += each.applyAsInt(done.state);
      else if (done.link != null || done.kind == Kind.REMINDER || done.kind == Kind.RANGE) bytes += done.delta;
    }
    return bytes;
  }
}
