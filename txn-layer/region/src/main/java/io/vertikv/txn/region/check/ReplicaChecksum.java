package io.vertikv.txn.region.check;

import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Digest;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.EngineTable;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.region.Region;
import io.vertikv.txn.region.RegionKeys;
import io.vertikv.txn.region.apply.AppliedState;
import io.vertikv.txn.region.apply.CheckedKeys;
import io.vertikv.txn.region.replica.ReplicaData;
import java.security.MessageDigest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;

/**
 * Reads one replica in slices: first its tables if that is asked for, for damaged blocks, and then a snapshot, for the checksum. Blocks;
 * used by one thread at a time.
 *
 * <p>The checksum covers only what the log determines: range, newest versions, reminders, settings and counters. Each
 * replica drops history and change logs in its own time, and the records of requests depend on the release that wrote
 * them.
 */
final class ReplicaChecksum {
  private static final int CHECKSUM_BYTES = 8;
  private final Engine engine;
  private final EngineSnapshot snapshot;
  private final Region region;
  private final Region previous;
  private final MessageDigest hash = Digest.SHA_256.start();
  private final Deque<EngineTable> tables = new ArrayDeque<>();
  private final Deque<FamilyRange> rows = new ArrayDeque<>();
  private boolean begun;
  private boolean whole;
  private long storeBytes;
  private long diskBytes;
  private long rowBytes;
  private CheckAnswer answer = CheckAnswer.READING;

  /** @param previous the store's replica before this one in key order; null: there is none */
  ReplicaChecksum(Engine engine, EngineSnapshot snapshot, Region region, Region previous) {
    this.engine = engine;
    this.snapshot = snapshot;
    this.region = region;
    this.previous = previous;
  }

  CheckAnswer answer() { return answer; }

  /** Between two slices: tells the rate what has been learned about the sizes. */
  void inform(CheckRate rate) {
    rate.storeHas(storeBytes);
    if (whole && answer.kind() == CheckAnswer.Kind.CHECKSUM) rate.replicaRead(diskBytes, rowBytes);
  }

  /** Reads one table, or rows of about so many bytes. Returns the bytes read. */
  long advance(long bytesMax, boolean withTables, CheckedKeys keys) {
    try {
      if (!begun) begin(withTables, keys);
      if (!tables.isEmpty()) return verify(tables.remove());
      long bytes = 0;
      while (!rows.isEmpty() && bytes < bytesMax) bytes += hashRows(rows.remove(), bytesMax - bytes);
      rowBytes += bytes;
      if (rows.isEmpty()) finish();
      return bytes;
    } catch (EngineFailure failure) {
      answer = failure.kind() == EngineFailure.Kind.CORRUPTION
          ? damaged(CheckAnswer.Kind.DAMAGED, failure.getMessage())
          : CheckAnswer.failed("cannot read its replica: " + failure.getMessage());
    } catch (MalformedBytes malformed) {
      answer = damaged(CheckAnswer.Kind.DAMAGED, malformed.getMessage());
    }
    return 0;
  }

  private void begin(boolean withTables, CheckedKeys keys) {
    begun = true;
    whole = keys.isAll();
    storeBytes = engine.approximateBytes(Family.WRITE, KeyRange.ALL);
    diskBytes = engine.approximateBytes(Family.WRITE, region.range());
    if (withTables)
      for (Family family : Family.values()) engine.tables(family).stream().filter(this::owns).forEach(tables::add);
    for (KeyRange part : keys.rows().within(region.range())) rows.add(new FamilyRange(Family.WRITE, part));
    for (KeyRange part : keys.reminders().within(RegionKeys.reminders(region.range())))
      rows.add(new FamilyRange(Family.TTL, part));
  }

  /** A table that regions share is read with the first of them, so that a pass reads it once. */
  private boolean owns(EngineTable table) {
    if (table.place().family() == Family.META) return previous == null;
    return overlaps(table, region) && (previous == null || !overlaps(table, previous));
  }

  private static boolean overlaps(EngineTable table, Region region) {
    return table.overlaps(ReplicaData.copied(region.id(), region.range()));
  }

  private long verify(EngineTable table) {
    boolean ofStore = table.place().family() == Family.META;
    engine.damageIn(table).ifPresent(
        damage -> answer = damaged(ofStore ? CheckAnswer.Kind.STORE_DAMAGED : CheckAnswer.Kind.DAMAGED, damage));
    return table.sizeBytes();
  }

  private static CheckAnswer damaged(CheckAnswer.Kind kind, String damage) {
    String what = kind == CheckAnswer.Kind.DAMAGED ? "data" : "records of its own";
    return new CheckAnswer(kind, "has damaged " + what + " (" + damage + ")");
  }

  /** The cursor does not outlive a slice, because it would keep memtables and files. */
  private long hashRows(FamilyRange part, long bytesMax) {
    long bytes = 0;
    try (EngineCursor cursor = snapshot.scan(part)) {
      while (cursor.next()) {
        byte[] key = cursor.key();
        if (bytes >= bytesMax) {
          rows.addFirst(new FamilyRange(part.family(), new KeyRange(key, part.range().end())));
          break;
        }
        byte[] value = cursor.value();
        hash.update(new ByteWriter().u8(part.family().id()).u32(key.length).u32(value.length).toByteArray());
        hash.update(key);
        hash.update(value);
        bytes += key.length + value.length;
      }
    }
    return bytes;
  }

  private void finish() {
    AppliedState state = AppliedState.read(snapshot, region.id(), ReadTier.DISK);
    ByteWriter out = new ByteWriter().sized(region.range().start()).sized(region.range().end());
    state.settings.writeTo(out.u64(state.index).u64(state.commitTs));
    for (int i = 0; i < state.counters.length; i++) if (state.counters[i] != 0) out.u32(i).u64(state.counters[i]);
    String sum = HexFormat.of().formatHex(hash.digest(out.toByteArray()), 0, CHECKSUM_BYTES);
    answer = new CheckAnswer(CheckAnswer.Kind.CHECKSUM, "has checksum " + sum);
  }
}
