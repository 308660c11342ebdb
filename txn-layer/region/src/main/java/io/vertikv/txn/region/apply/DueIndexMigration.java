package io.vertikv.txn.region.apply;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.region.Region;
import io.vertikv.txn.region.RegionKeys;
import java.util.Arrays;

/**
 * Where older builds had reminders: {@code region u64 | due ms u64 | key}. No key of now begins like a region's id, with two zero bytes. They are
 * moved when the replica is opened; a crash in between leaves the rest for the next time.
 */
public final class DueIndexMigration {
  private static final int BATCH_BYTES = 1 << 20;
  private static final byte[] NOTHING = new byte[0];

  private DueIndexMigration() {}

  /** False if no region has such reminders. Blocks. */
  public static boolean mayBeNeeded(EngineReader engine) {
    try (EngineCursor reminders = engine.cursor(Family.TTL, KeyRange.prefix(new byte[2]), ReadTier.DISK)) {
      return reminders.next();
    } catch (EngineFailure failure) {
      // The move of each region then finds out whose the damage is.
      if (failure.kind() == EngineFailure.Kind.CORRUPTION) return true;
      throw failure;
    }
  }

  /** Blocks. */
  public static void move(Engine engine, Region region) {
    EngineBatch batch = new EngineBatch();
    KeyRange all = KeyRange.prefix(new ByteWriter(8).u64(region.id()).toByteArray());
    try (EngineCursor reminders = engine.cursor(Family.TTL, all, ReadTier.DISK)) {
      while (reminders.next()) {
        byte[] reminder = reminders.key();
        long dueMillis = new ByteReader(reminder, 8, 8).u64();
        byte[] key = Arrays.copyOfRange(reminder, 16, reminder.length);
        batch.put(Family.TTL, RegionKeys.reminder(region.range().start(), dueMillis, key), NOTHING);
        batch.delete(Family.TTL, reminder);
        if (batch.sizeBytes() < BATCH_BYTES) continue;
        engine.write(batch);
        batch.clear();
      }
    }
    if (!batch.isEmpty()) engine.write(batch);
  }
}
