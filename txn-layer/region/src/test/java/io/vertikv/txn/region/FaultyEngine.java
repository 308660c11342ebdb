package io.vertikv.txn.region;

import static io.vertikv.txn.region.TestOperation.bytes;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.TableFolder;
import io.vertikv.store.engine.TableFormat;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;

/** A view of an engine with files that a test declares, and with calls that a test makes fail. */
public final class FaultyEngine implements Engine {
  /** The calls that can fail. */
  public enum Call { WRITE, CURSOR, SNAPSHOT, VERIFY, DISCARD }

  public static final long FILE_BYTES = 1_000;

  public final Map<Call, EngineFailure.Kind> failing = new EnumMap<>(Call.class);
  /** The names of the damaged files. */
  public final Set<String> damaged = new HashSet<>();
  /** The names of the files that were read for damage, in order. */
  public final List<String> verified = new ArrayList<>();
  /** True: no table can be discarded, as while a snapshot is open. */
  public boolean isInUse;
  /** The estimated bytes of a range. */
  public ToLongFunction<KeyRange> estimates = _ -> 0;
  /** Stands for another thread that writes meanwhile. */
  public Runnable beforeCursor = () -> {};
  /** Null: none was taken. */
  public EngineSnapshot lastSnapshot;
  private final List<EngineTable> tables = new ArrayList<>();
  private final List<EngineTable> blobFiles = new ArrayList<>();
  private final Engine whole;

  public FaultyEngine(Engine whole) { this.whole = whole; }

  public void addTable(String name, Family family, String start, String end) {
    tables.add(new EngineTable(name, new FamilyRange(family, new KeyRange(bytes(start), bytes(end))), FILE_BYTES));
  }

  public void addBlobFile(String name) {
    blobFiles.add(new EngineTable(name, new FamilyRange(Family.WRITE, KeyRange.ALL), FILE_BYTES));
  }

  public List<String> tableNames() { return tables.stream().map(EngineTable::name).toList(); }

  private void enter(Call call) {
    if (failing.containsKey(call)) throw new EngineFailure(failing.get(call), "injected", null);
  }

  @Override
  public byte[] get(Family family, byte[] key, ReadTier tier) { return whole.get(family, key, tier); }

  @Override
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
    enter(Call.CURSOR);
    beforeCursor.run();
    return whole.cursor(family, range, tier);
  }

  @Override
  public EngineSnapshot snapshot() {
    enter(Call.SNAPSHOT);
    lastSnapshot = whole.snapshot();
    return lastSnapshot;
  }

  @Override
  public void write(EngineBatch batch) {
    enter(Call.WRITE);
    whole.write(batch);
  }

  @Override
  public void flush() { whole.flush(); }

  @Override
  public TableFormat tableFormat() { return whole.tableFormat(); }

  @Override
  public void examine(FamilyRange place, TableFolder from, List<String> names) { whole.examine(place, from, names); }

  @Override
  public int ingest(FamilyRange place, TableFolder from, List<String> names) {
    return whole.ingest(place, from, names);
  }

  @Override
  public List<EngineTable> tables(Family family) {
    return tables.stream().filter(table -> table.place().family() == family).toList();
  }

  @Override
  public List<EngineTable> blobFiles() { return List.copyOf(blobFiles); }

  @Override
  public Optional<String> damageIn(EngineTable table) {
    enter(Call.VERIFY);
    verified.add(table.name());
    return damaged.contains(table.name()) ? Optional.of("a bad block in " + table.name()) : Optional.empty();
  }

  @Override
  public Optional<KeyRange> damagedKeysIn(EngineTable file) { return damageIn(file).map(_ -> file.place().range()); }

  @Override
  public boolean discard(EngineTable table) {
    enter(Call.DISCARD);
    if (!isInUse) tables.remove(table);
    return !isInUse;
  }

  @Override
  public void close() { whole.close(); }

  @Override
  public long approximateBytes(Family family, KeyRange range) { return estimates.applyAsLong(range); }
}
