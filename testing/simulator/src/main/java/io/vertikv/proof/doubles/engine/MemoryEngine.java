package io.vertikv.proof.doubles.engine;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.SlicedExport;
import io.vertikv.store.engine.SortedRun;
import io.vertikv.store.engine.TableExport;
import io.vertikv.store.engine.TableFolder;
import io.vertikv.store.engine.TableFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * An engine of immutable states. A write makes the next state, a snapshot holds one, a flush names the newest one
 * durable, and {@link #crash} goes back to any state not before that. Reads are safe from any thread; writes, flushes
 * and crashes come from one.
 */
public final class MemoryEngine implements Engine {
  /** Decides which keys memory-only reads must not see until something has warmed them; pure. */
  public interface ColdRule {
    /** Everything is in memory. */
    ColdRule NOTHING = (family, key) -> false;

    boolean isCold(Family family, byte[] key);
  }

  /** A batch that survives a crash out of order, and the number of unflushed states that lack it. */
  private record Durable(EngineBatch batch, int statesBefore) {}

  private final ColdKeys cold;
  private final List<EngineState> unflushed = new ArrayList<>();
  private final List<Durable> durable = new ArrayList<>();
  private volatile EngineState current;
  private volatile EngineState flushed;
  private volatile boolean closed;
  private final AtomicLong snapshotCursors = new AtomicLong();

  public MemoryEngine() { this(ColdRule.NOTHING); }

  public MemoryEngine(ColdRule rule) { this(EngineState.EMPTY, new ColdKeys(rule)); }

  private MemoryEngine(EngineState state, ColdKeys cold) {
    this.cold = cold;
    current = state;
    flushed = state;
  }

  @Override
  public byte[] get(Family family, byte[] key, ReadTier tier) {
    requireOpen();
    return get(tier == ReadTier.FLUSHED ? flushed : current, family, key, tier);
  }

  @Override
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
    return cursor(family, range, tier, _ -> {});
  }

  /** @param loadBlob gets the key of each large value that is asked for, and throws if that value is not in memory */
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier, Consumer<byte[]> loadBlob) {
    requireOpen();
    return new MemoryCursor(current.root(family), family, range, tier, cold, loadBlob);
  }

  @Override
  public EngineSnapshot snapshot() {
    requireOpen();
    return new Snapshot(current);
  }

  @Override
  public void write(EngineBatch batch) {
    requireOpen();
    EngineState next = current.with(batch);
    unflushed.add(next);
    current = next;
  }

  @Override
  public void writeDurably(EngineBatch batch) {
    durable.add(new Durable(new EngineBatch().append(batch), unflushed.size()));
    write(batch);
  }

  @Override
  public void flush() {
    requireOpen();
    flushed = current;
    unflushed.clear();
    durable.clear();
  }

  @Override
  public TableFormat tableFormat() { return TableFormat.PLAIN; }

  @Override
  public void examine(FamilyRange place, TableFolder from, List<String> tables) {
    for (String table : tables) PlainTable.read(place, from, table, new EngineBatch());
  }

  @Override
  public int ingest(FamilyRange place, TableFolder from, List<String> tables) {
    EngineBatch all = new EngineBatch();
    for (String table : tables) PlainTable.read(place, from, table, all);
    writeDurably(all);
    return tables.size();
  }

  @Override
  public boolean hasRoomForTable(Family family) { return true; }

  @Override
  public boolean ingestRun(EngineBatch batch, SortedRun run) {
    if (hasRows(flushed, run) || unflushed.stream().anyMatch(state -> hasRows(state, run))) return false;
    EngineBatch rows = new EngineBatch();
    batch.forEachRow(run, (key, value) -> rows.put(run.family(), key.toByteArray(), value.toByteArray()));
    writeDurably(rows);
    return true;
  }

  private static boolean hasRows(EngineState state, SortedRun run) {
    SortedTree root = state.root(run.family());
    return SortedTree.sumBelow(root, run.range().end()) != SortedTree.sumBelow(root, run.range().start());
  }

  /**
   * The engine as a restart would find it: some state between the last flush and now, with all durable batches.
   * This one is closed. The new one
   * starts with all cold keys cold again.
   */
  public MemoryEngine crash(RandomGenerator random) {
    requireOpen();
    closed = true;
    int kept = random.nextInt(unflushed.size() + 1);
    EngineState state = kept == 0 ? flushed : unflushed.get(kept - 1);
    for (Durable each : durable) if (each.statesBefore >= kept) state = state.with(each.batch);
    return new MemoryEngine(state, cold.forgotten());
  }

  /** An engine with the present state, all of it durable. */
  public MemoryEngine copy() {
    return new MemoryEngine(current, cold.forgotten());
  }

  /** The same object for as long as nothing is written. */
  public Object version() { return current; }

  /** A hash of all keys and values in the range. It takes logarithmic time, and warms nothing. */
  public long fingerprint(Family family, KeyRange range) {
    SortedTree root = current.root(family);
    long belowEnd = range.unbounded() ? SortedTree.sumOf(root) : SortedTree.sumBelow(root, range.end());
    return belowEnd - SortedTree.sumBelow(root, range.start());
  }

  /** How many cursors were opened on its snapshots, which is where workers read. */
  public long snapshotCursors() {
    return snapshotCursors.get();
  }

  /** Evicts from memory all that had been warmed. */
  public void chill() { cold.chill(); }

  @Override
  public void close() { closed = true; }

  private byte[] get(EngineState state, Family family, byte[] key, ReadTier tier) {
    cold.touch(family, key, tier);
    SortedTree found = SortedTree.find(state.root(family), key);
    return found == null ? null : found.value().clone();
  }

  private void requireOpen() {
    if (closed) throw new IllegalStateException("engine is closed");
  }

  private final class Snapshot implements EngineSnapshot {
    private final EngineState state;
    private volatile boolean released;

    Snapshot(EngineState state) { this.state = state; }

    @Override
    public byte[] get(Family family, byte[] key, ReadTier tier) {
      requireHeld();
      return MemoryEngine.this.get(state, family, key, tier);
    }

    @Override
    public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
      requireHeld();
      snapshotCursors.incrementAndGet();
      return new MemoryCursor(state.root(family), family, range, tier, cold, _ -> {});
    }

    @Override
    public TableExport export(List<FamilyRange> ranges, TableFolder into, long tableBytesMax) {
      requireHeld();
      return new SlicedExport(ranges, part -> cursor(part.family(), part.range(), ReadTier.DISK),
          (family, name) -> new PlainTable(into, name), tableBytesMax);
    }

    @Override
    public void close() { released = true; }

    private void requireHeld() {
      requireOpen();
      if (released) throw new IllegalStateException("snapshot is closed");
    }
  }
}
