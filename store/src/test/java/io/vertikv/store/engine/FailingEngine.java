package io.vertikv.store.engine;

import io.vertikv.store.bytes.KeyRange;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** An engine whose calls fail as the test chooses. A call that fails changes nothing. */
public final class FailingEngine implements Engine {
  /** The calls that can fail. */
  public enum Call {
    GET, CURSOR, WRITE, FLUSH, INGEST
  }

  private final Engine engine;
  private final Map<Call, EngineFailure.Kind> failures = new EnumMap<>(Call.class);

  public FailingEngine(Engine engine) { this.engine = engine; }

  /** Each such call fails until {@link #recover}. */
  public void fail(Call call, EngineFailure.Kind kind) {
    failures.put(call, kind);
  }

  public void recover() { failures.clear(); }

  private void check(Call call) {
    if (failures.containsKey(call)) throw new EngineFailure(failures.get(call), call + " has failed", null);
  }

  @Override
  public byte[] get(Family family, byte[] key, ReadTier tier) {
    check(Call.GET);
    return engine.get(family, key, tier);
  }

  @Override
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
    check(Call.CURSOR);
    return engine.cursor(family, range, tier);
  }

  @Override
  public EngineSnapshot snapshot() { return engine.snapshot(); }

  @Override
  public void write(EngineBatch batch) {
    check(Call.WRITE);
    engine.write(batch);
  }

  @Override
  public void flush() {
    check(Call.FLUSH);
    engine.flush();
  }

  @Override
  public TableFormat tableFormat() { return engine.tableFormat(); }

  @Override
  public void examine(FamilyRange place, TableFolder from, List<String> tables) { engine.examine(place, from, tables); }

  @Override
  public Optional<EngineFailure> damageInTheWay(FamilyRange place, TableFolder from, List<String> tables) {
    return Optional.ofNullable(failures.get(Call.INGEST)).filter(EngineFailure.Kind.CORRUPTION::equals)
        .map(kind -> new EngineFailure(kind, "a table is damaged", null));
  }

  @Override
  public int ingest(FamilyRange place, TableFolder from, List<String> tables) {
    check(Call.INGEST);
    return engine.ingest(place, from, tables);
  }

  @Override
  public boolean hasRoomForTable(Family family) { return engine.hasRoomForTable(family); }

  @Override
  public boolean ingestRun(EngineBatch batch, SortedRun run) {
    check(Call.INGEST);
    return engine.ingestRun(batch, run);
  }

  @Override
  public void close() { engine.close(); }
}
