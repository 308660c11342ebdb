package io.vertikv.store.snapshot;

import io.vertikv.proof.doubles.snapshot.PowerSwitch;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.TableFolder;
import io.vertikv.store.engine.TableFormat;
import java.util.List;

/** An engine whose store may die before each change. */
record CutEngine(Engine engine, PowerSwitch power) implements Engine {
  @Override
  public byte[] get(Family family, byte[] key, ReadTier tier) { return engine.get(family, key, tier); }

  @Override
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
    return engine.cursor(family, range, tier);
  }

  @Override
  public EngineSnapshot snapshot() { return engine.snapshot(); }

  @Override
  public void write(EngineBatch batch) {
    power.step();
    engine.write(batch);
  }

  @Override
  public void flush() {
    power.step();
    engine.flush();
  }

  @Override
  public TableFormat tableFormat() { return engine.tableFormat(); }

  @Override
  public void examine(FamilyRange place, TableFolder from, List<String> tables) { engine.examine(place, from, tables); }

  @Override
  public int ingest(FamilyRange place, TableFolder from, List<String> tables) {
    power.step();
    // As an engine whose compactions are behind.
    return power.steps() % 3 == 0 ? 0 : engine.ingest(place, from, tables.subList(0, 1));
  }

  @Override
  public void writeDurably(EngineBatch batch) {
    power.step();
    engine.writeDurably(batch);
  }

  @Override
  public void close() { engine.close(); }
}
