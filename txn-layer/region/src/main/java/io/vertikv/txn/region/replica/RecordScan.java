package io.vertikv.txn.region.replica;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.group.member.GroupRecord;
import io.vertikv.store.group.member.LostPeers;
import io.vertikv.store.group.member.ReplicaRecord;
import io.vertikv.txn.region.RegionKeys;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * Reads the META records of many regions in one pass, for the opening of a store. A replica asks for more than a dozen records, most of which
 * do not exist. The scan copies those of one region at a time and answers from the copy; every other read goes to the engine, as all do after
 * {@link #close}. The records must not be written meanwhile. One thread uses it until it is closed.
 */
final class RecordScan implements EngineReader, AutoCloseable {
  private final EngineReader engine;
  private final long lastRegion;
  private final List<Section> sections = Stream
      .<LongFunction<KeyRange>>of(GroupRecord::records, ReplicaRecord::record, RegionKeys::records, LostPeers::record)
      .map(Section::new).toList();
  private final NavigableMap<Bytes, byte[]> copy = new TreeMap<>();
  /** The ranges that the copy has in full. */
  private final List<KeyRange> copied = new ArrayList<>();

  RecordScan(EngineReader engine, long lastRegion) {
    this.engine = engine;
    this.lastRegion = lastRegion;
  }

  /** Copies the records of a region, whose id is greater than that of the last call. Blocks. */
  void advanceTo(long region) {
    dropCopy();
    try {
      for (Section section : sections) section.copy(region);
    } catch (EngineFailure failure) {
      close();
      // A cursor reads ahead, so the damage may be another region's. If it is this one's, the reads from the engine find it again.
      if (failure.kind() != EngineFailure.Kind.CORRUPTION) throw failure;
    }
  }

  @Override
  public byte[] get(Family family, byte[] key, ReadTier tier) {
    if (isScanned(family, tier)) for (KeyRange range : copied) {
      if (!range.contains(key)) continue;
      byte[] value = copy.get(Bytes.of(key));
      return value == null ? null : value.clone();
    }
    return engine.get(family, key, tier);
  }

  @Override
  public EngineCursor cursor(Family family, KeyRange range, ReadTier tier) {
    if (isScanned(family, tier) && !range.isEmpty()) for (KeyRange whole : copied) {
      if (whole.contains(range))
        return new MapCursor(new TreeMap<>(copy.subMap(Bytes.of(range.start()), Bytes.of(range.end()))));
    }
    return engine.cursor(family, range, tier);
  }

  private static boolean isScanned(Family family, ReadTier tier) {
    return family == Family.META && tier == ReadTier.DISK;
  }

  private void dropCopy() {
    copy.clear();
    copied.clear();
  }

  @Override
  public void close() {
    dropCopy();
    sections.forEach(Section::close);
  }

  /** The records with one prefix, which are in the order of their regions' ids. */
  private final class Section {
    private final LongFunction<KeyRange> ofRegion;
    /** Null until the first region is copied. */
    private EngineCursor cursor;
    /** The key at which the cursor stands; null at the end. */
    private byte[] nextKey;

    Section(LongFunction<KeyRange> ofRegion) { this.ofRegion = ofRegion; }

    void copy(long region) {
      KeyRange range = ofRegion.apply(region);
      if (cursor == null) {
        cursor = engine.cursor(Family.META, new KeyRange(range.start(), ofRegion.apply(lastRegion).end()),
            ReadTier.DISK);
        step();
      }
      for (; nextKey != null && Arrays.compareUnsigned(nextKey, range.end()) < 0; step())
        if (range.contains(nextKey)) copy.put(Bytes.of(nextKey), cursor.value());
      copied.add(range);
    }

    private void step() { nextKey = cursor.next() ? cursor.key() : null; }

    void close() {
      if (cursor != null) cursor.close();
      cursor = null;
    }
  }
}
