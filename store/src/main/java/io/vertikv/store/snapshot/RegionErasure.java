package io.vertikv.store.snapshot;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import java.util.Arrays;
import java.util.List;

/** Destroys what a replica had in the engine. */
public final class RegionErasure {
  /** Higher than most keys, for finding the last one. */
  private static final byte[] HIGH_KEY = highKey();

  private RegionErasure() {}

  /**
   * Durable when it returns; may be done again. The range must have no more readers or writers. Blocks.
   *
   * <p>The next replica in the range is made and filled without a flush, so it relies on this order: the range is seen to be free only
   * when its deletion, and everything before it, is durable.
   */
  public static void run(Engine engine, List<FamilyRange> owned) {
    engine.flush();
    EngineBatch batch = deletion(engine, owned);
    if (!batch.isEmpty()) engine.writeDurably(batch);
  }

  /** Blocks. */
  public static boolean isEmpty(Engine engine, List<FamilyRange> owned) {
    return deletion(engine, owned).isEmpty();
  }

  /** Leaves out what is empty: a deleted range would keep the tables that are ingested there out of the lower levels. */
  static EngineBatch deletion(Engine engine, List<FamilyRange> owned) {
    EngineBatch batch = new EngineBatch();
    for (FamilyRange part : owned) {
      KeyRange held = held(engine, part);
      if (held == null) continue;
      if (part.family() == Family.WRITE) batch.vacate(held);
      else batch.deleteRange(part.family(), held);
    }
    return batch;
  }

  /** The range up to just behind its last key, if it has no end; null if it is empty. What is damaged is deleted unread. */
  private static KeyRange held(Engine engine, FamilyRange part) {
    try (EngineCursor cursor = engine.cursor(part.family(), part.range(), ReadTier.DISK)) {
      if (!cursor.next()) return null;
      if (!part.range().unbounded()) return part.range();
      byte[] last = cursor.key();
      if (cursor.seekBack(HIGH_KEY)) last = cursor.key();
      else cursor.seek(last);
      while (cursor.next()) last = cursor.key();
      return new KeyRange(part.range().start(), Arrays.copyOf(last, last.length + 1));
    } catch (EngineFailure damage) {
      if (damage.kind() != EngineFailure.Kind.CORRUPTION) throw damage;
      return part.range().unbounded() ? new KeyRange(part.range().start(), HIGH_KEY) : part.range();
    }
  }

  private static byte[] highKey() {
    byte[] key = new byte[64];
    Arrays.fill(key, (byte) 0xFF);
    return key;
  }
}
