package io.vertikv.txn;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.lease.RetentionLeases;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** A transaction that keeps its writes to itself, over a state that does not change; whoever runs it takes them afterwards. */
public abstract class BufferedTx extends AbstractTx {
  /** A moved reminder, see {@link Tx#remind}. */
  public record Reminder(byte[] key, long oldDueMillis, long newDueMillis) {}

  private static final byte[] DELETED = SortedWrites.DELETED;

  private final SortedWrites written = new SortedWrites();
  /** Keys that were written again since the last savepoint: {@link #undo} has what they held there. */
  private Set<Bytes> rewritten = new HashSet<>();
  /** Keys that had a value from this transaction when they were deleted, alone or with a range. */
  private final Set<Bytes> deletedOwn = new LinkedHashSet<>();
  private final List<Reminder> reminders = new ArrayList<>();
  private long[] counts = new long[0];
  /** Of what was there before: what was written later into such a range stays. */
  private final List<KeyRange> deletedRanges = new ArrayList<>();
  /** Null: they stay as they are. */
  private SharedSettings settled;
  private final List<Runnable> undo = new ArrayList<>();
  private final List<Runnable> following = new ArrayList<>(0);
  private long spentRows;
  /** Since the last savepoint, {@link #undo} has got a step that drops all keys from a rising one on. Later rising keys need no step. */
  private boolean undoesRising;
  /** The last change of a counter since the last savepoint, which further changes of that counter join; null: there is none. */
  private CountUndo lastCount;

  private final class CountUndo implements Runnable {
    final int counter;
    long delta;

    CountUndo(int counter) { this.counter = counter; }

    @Override
    public void run() { counts[counter] -= delta; }
  }

  /** What the state has under the key, which lies in no deleted range; null: nothing. */
  protected abstract byte[] stored(byte[] key);

  /** The state's part of the range, of which nothing was deleted as a whole. */
  protected abstract Cursor storedIn(KeyRange range, Direction direction);

  /** What the regions agreed on before. */
  protected abstract SharedSettings agreed();

  /**
   * Told before a key is written; twice at most for one key between two savepoints.
   *
   * @param value empty where it is deleted
   */
  protected abstract void writes(byte[] key, byte[] value);

  /** Told before a reminder is moved. @param newDueMillis 0: it is removed */
  protected void reminds(byte[] key, long newDueMillis) {}

  /** Told when {@link #get} finds the key among those that were written or deleted, and so does not call {@link #stored}. */
  protected void readsOwn(byte[] key) {}

  /** All keys that were written, in order; a null value: deleted. */
  public final List<OverlayCursor.Entry> written() {
    List<OverlayCursor.Entry> all = written.list();
    for (int i = 0; i < all.size(); i++)
      if (all.get(i).value() == DELETED) all.set(i, new OverlayCursor.Entry(all.get(i).key(), null));
    return all;
  }

  /** The keys that the transaction has given a value and left absent. {@link #written} does not show that, but WATCH must notice it. */
  public final List<byte[]> cameAndWent() {
    if (deletedOwn.isEmpty()) return List.of();
    return deletedOwn.stream().map(Bytes::array).filter(key -> !isValue(written.get(key))).toList();
  }

  private static boolean isValue(byte[] own) { return own != null && own != DELETED; }

  /** Before the first write: many rows with rising keys may follow. */
  protected final void expectLoad() {
    written.packFromHere();
  }

  /** All rows that were written; null unless there are some, all lie in the range, and none is deleted. */
  protected final PackedRows packedWithin(KeyRange range) {
    return written.packedWithin(range);
  }

  public final List<Reminder> reminders() { return reminders; }

  /** They come before what was written. */
  public final List<KeyRange> deletedRanges() {
    return deletedRanges;
  }

  /** What the regions are to agree on; null: they go on as before. */
  public final SharedSettings settled() {
    return settled;
  }

  /** What was added to each counter. */
  public final long[] counts() {
    return counts;
  }

  /** What was added to one of them. */
  protected final long counted(int counter) {
    return counter < counts.length ? counts[counter] : 0;
  }

  /** Whether anything is left of what was written. */
  public final boolean wrote() {
    return !undo.isEmpty();
  }

  /** The next run begins with nothing written. */
  protected final void clear() {
    written.clear();
    deletedOwn.clear();
    endUndoSteps();
    reminders.clear();
    counts = new long[0];
    deletedRanges.clear();
    settled = null;
    undo.clear();
    dropFollowing(0);
  }

  /** Drops the tasks from this index on, and undoes those that are a {@link ProvisionalChange}. */
  public final void dropFollowing(int from) {
    while (following.size() > from) if (following.removeLast() instanceof ProvisionalChange change) change.undo();
  }

  @Override
  public final void attach(byte[] key, Object derived, int heapBytes) {}

  @Override
  public final Object attached(byte[] key) { return null; }

  @Override
  public final void change(byte[] key, Draft draft, Runnable undoChange) {
    undo.add(undoChange);
    put(key, draft.encode());
  }

  @Override
  public final Draft draftOf(byte[] key) { return null; }

  @Override
  public final void afterCommit(Runnable task) { following.add(task); }

  /** What is to be done once it is committed. */
  public final List<Runnable> following() {
    return following;
  }

  @Override
  public void spend(long rows) { spentRows += rows; }

  @Override
  public final long spentRows() { return spentRows; }

  @Override
  public final byte[] get(byte[] key) {
    spend(1);
    byte[] own = written.get(key);
    if (own == null) return isDeleted(key) ? null : stored(key);
    readsOwn(key);
    return own == DELETED ? null : own;
  }

  /** Whether it lies in a deleted range. */
  protected final boolean isDeleted(byte[] key) {
    for (KeyRange range : deletedRanges) if (range.contains(key)) return true;
    return false;
  }

  @Override
  public final void put(byte[] key, byte[] value) { write(key, value); }

  @Override
  public final void delete(byte[] key) {
    if (isValue(write(key, DELETED))) noteDeletedOwn(key);
  }

  private void noteDeletedOwn(byte[] key) {
    Bytes name = Bytes.of(key);
    if (deletedOwn.add(name)) undo.add(() -> deletedOwn.remove(name));
  }

  /** Returns what was written there before, or null. */
  private byte[] write(byte[] key, byte[] value) {
    spend(1);
    // A block that changes with each of a thousand entries would otherwise be kept, and counted, in a thousand versions.
    if (!rewritten.isEmpty() && rewritten.contains(Bytes.of(key))) return written.put(key, value);
    writes(key, value);
    byte[] before = written.put(key, value);
    if (before == null && written.isRising()) {
      if (!undoesRising) undo.add(() -> written.tree().tailMap(key, true).clear());
      undoesRising = true;
      return null;
    }
    if (before != null) rewritten.add(Bytes.of(key));
    undo.add(() -> {
      if (before == null) written.tree().remove(key);
      else written.put(key, before);
    });
    return before;
  }

  @Override
  public final Cursor scan(KeyRange wanted, Direction direction) {
    Cursor below = deletedRanges.isEmpty() ? storedIn(wanted, direction) : leftIn(wanted, direction);
    return counted(overlaid(written.tree(), below, wanted, direction));
  }

  private Cursor counted(Cursor cursor) {
    return new Cursor() {
      @Override
      public boolean next() {
        spend(1);
        return cursor.next();
      }

      @Override
      public byte[] key() { return cursor.key(); }

      @Override
      public byte[] value() { return cursor.value(); }

      @Override
      public Span value(Span into) { return cursor.value(into); }

      @Override
      public boolean isValueUnread() { return cursor.isValueUnread(); }

      @Override
      public long deletedPassed() { return cursor.deletedPassed(); }

      @Override
      public void close() { cursor.close(); }
    };
  }

  /** The rows of the range over what lies below; a null value: deleted. */
  protected static Cursor overlaid(NavigableMap<byte[], byte[]> rows, Cursor below, KeyRange range,
      Direction direction) {
    List<OverlayCursor.Entry> entries = entries(part(rows, range));
    if (entries.isEmpty()) return below;
    return new OverlayCursor(direction == Direction.FORWARD ? entries : entries.reversed(), below, direction);
  }

  private Cursor leftIn(KeyRange wanted, Direction direction) {
    return ChainedCursor.without(deletedRanges, wanted, direction, piece -> storedIn(piece, direction));
  }

  private static List<OverlayCursor.Entry> entries(NavigableMap<byte[], byte[]> written) {
    List<OverlayCursor.Entry> entries = new ArrayList<>(written.size());
    written.forEach((key, value) -> entries.add(new OverlayCursor.Entry(key, value == DELETED ? null : value)));
    return entries;
  }

  /** The entries whose keys lie in the range. */
  public static <V> NavigableMap<byte[], V> part(NavigableMap<byte[], V> map, KeyRange range) {
    if (range.unbounded()) return map.tailMap(range.start(), true);
    return map.subMap(range.start(), true, range.isEmpty() ? range.start() : range.end(), false);
  }

  @Override
  public final void remind(byte[] key, long oldDueMillis, long newDueMillis) {
    reminds(key, newDueMillis);
    reminders.add(new Reminder(key, oldDueMillis, newDueMillis));
    undo.add(reminders::removeLast);
  }

  @Override
  public final void count(int counter, long delta) {
    if (counter >= counts.length) counts = Arrays.copyOf(counts, counter + 8);
    counts[counter] += delta;
    if (lastCount == null || lastCount.counter != counter) {
      lastCount = new CountUndo(counter);
      undo.add(lastCount);
    }
    lastCount.delta += delta;
  }

  @Override
  public final SharedSettings settings() { return settled == null ? agreed() : settled; }

  @Override
  public void settle(SharedSettings next) {
    SharedSettings before = settled;
    settled = next;
    undo.add(() -> settled = before);
  }

  /** All that is there is gone, and what was written there so far is as if it had never been. */
  protected final void deleteAllIn(KeyRange range) {
    forget(range);
    endUndoSteps();
    deletedRanges.add(range);
    undo.add(deletedRanges::removeLast);
  }

  private void forget(KeyRange range) {
    NavigableMap<byte[], byte[]> part = part(written.tree(), range);
    if (part.isEmpty()) return;
    NavigableMap<byte[], byte[]> before = new TreeMap<>(part);
    part.clear();
    undo.add(() -> written.tree().putAll(before));
    before.forEach((key, value) -> {
      if (isValue(value)) noteDeletedOwn(key);
    });
  }

  /** For what else a transaction collects. */
  protected final void undoBy(Runnable step) {
    undo.add(step);
  }

  @Override
  public final int savepoint() {
    endUndoSteps();
    return undo.size();
  }

  /** Later changes get steps of their own in {@link #undo}. */
  private void endUndoSteps() {
    if (!rewritten.isEmpty()) rewritten = new HashSet<>();
    undoesRising = false;
    lastCount = null;
  }

  @Override
  public final void rollbackTo(int savepoint) {
    endUndoSteps();
    while (undo.size() > savepoint) undo.removeLast().run();
  }

  @Override
  public final List<OverlayCursor.Entry> writtenIn(KeyRange range) { return entries(part(written.tree(), range)); }

  @Override
  public long bytesAtOnceMax() { return Long.MAX_VALUE; }

  @Override
  public StagedWrite.Done stage(StagedWrite write) { return null; }

  @Override
  public long expiryMillis() { return nowMillis(); }

  @Override
  public Cursor scanBounded(KeyRange range) { return scan(range, Direction.FORWARD); }

  @Override
  public Optional<LeaderDuties> leader() { return Optional.empty(); }

  @Override
  public RetentionLeases leases() { return RetentionLeases.NONE; }

  /** It runs on a worker, unless the subclass says otherwise. */
  @Override
  public boolean hasTime() { return true; }

  @Override
  public void takeTime() {}

  /** Only the loop of a region's leader has waiters, so the operation completes. */
  @Override
  public final void await(Waiter place, List<byte[]> keys) {}
}
