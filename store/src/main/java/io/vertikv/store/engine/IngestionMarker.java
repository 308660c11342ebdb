package io.vertikv.store.engine;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import java.util.ArrayList;
import java.util.List;

/**
 * The record in META which says that the engine may have the table of a {@link SortedRun}, and lacks the rest of the run's batch.
 *
 * <pre>
 * key 'i' | stamp sized | first key        value version u8 = 1 | end of the range sized
 * </pre>
 *
 * An empty stamp means {@link Family#HISTORY}. An earlier release looks for that row in WRITE, finds none, and only deletes the marker.
 */
record IngestionMarker(KeyRange range, Bytes stamp) {
  private static final int VERSION = 1;
  private static final byte[] PREFIX = {'i'};

  /** Refuses a run whose stamp stands for another family, because a start would then delete rows of that family. */
  static IngestionMarker of(SortedRun run) {
    IngestionMarker marker = new IngestionMarker(run.range(), run.stamp());
    if (marker.family() != run.family())
      throw new IllegalArgumentException("a run of " + run.family() + " has a stamp of " + marker.family());
    return marker;
  }

  /** The key has the stamp, because a later run may begin with the same row while a crash could still bring this marker back. */
  byte[] key() {
    return new ByteWriter().raw(PREFIX).sized(stamp.array()).raw(range.start()).toByteArray();
  }

  Family family() { return stamp.length() == 0 ? Family.HISTORY : Family.WRITE; }

  byte[] value() { return new ByteWriter().u8(VERSION).sized(range.end()).toByteArray(); }

  static List<IngestionMarker> all(EngineReader engine) {
    List<IngestionMarker> found = new ArrayList<>();
    try (EngineCursor cursor = engine.cursor(Family.META, KeyRange.prefix(PREFIX), ReadTier.DISK)) {
      while (cursor.next()) found.add(decode(cursor.key(), cursor.value()));
    }
    return found;
  }

  static IngestionMarker decode(byte[] key, byte[] value) {
    ByteReader name = new ByteReader(key, PREFIX.length, key.length - PREFIX.length);
    Bytes stamp = Bytes.of(name.sized());
    ByteReader in = new ByteReader(value);
    in.expectVersion(VERSION, "ingestion marker");
    KeyRange range = new KeyRange(name.rest(), in.sized());
    in.expectEnd();
    return new IngestionMarker(range, stamp);
  }
}
