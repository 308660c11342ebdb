package io.vertikv.store.snapshot;

import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.snapshot.SnapshotManifest.DataFile;
import io.vertikv.store.snapshot.SnapshotManifest.StateRecord;
import io.vertikv.store.snapshot.device.SnapshotFile;
import io.vertikv.store.snapshot.device.SnapshotFolder;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Replaces a region's data by that of a received snapshot. An engine ingests a few files of one family at a time, so the change is made of
 * steps that can be done again:
 *
 * <pre>
 *   1 read all files back and compare checksums         nothing has changed
 *   2 one batch: marker in META, old state deleted      durable: the old state is gone and the marker there, both or neither
 *   3 ingest the files                                  each durable at once
 *   4 one batch: the region's records, no marker        durable: the new state is there, all of it
 *   5 the caller deletes the files
 * </pre>
 *
 * A crash before the end of step 2 leaves the old state. From there to the end of step 4 it leaves the marker, and {@link SnapshotRecovery}
 * begins again at step 1 before anybody looks at the region: the files stay until step 5 and were synced before step 1.
 *
 * <p>Step 2 flushes the engine if the replica had a state, since a crash must not keep the new state and lose what led to the old one,
 * such as the split that made the region. A new replica needs no flush: its creation is durable, and {@link RegionErasure} has flushed
 * after its range was last in use.
 *
 * <p>While this runs nobody may write or read the region: its entries that were committed before have been applied, its
 * exports are cancelled. Blocks. After an {@link EngineFailure} from step 2 on the marker may be there, and the store must stop,
 * unless the disk is full: then the same call may be made again.
 */
final class RegionRestore {
  private final Engine engine;
  private final SnapshotFolder folder;
  private final SnapshotManifest manifest;
  /** How many tables of each family are in the engine. */
  private final Map<Family, Integer> ingested = new EnumMap<>(Family.class);
  /** The batch of step 2 is written, and needs a flush to be durable. */
  private boolean awaitsFlush;

  private RegionRestore(Engine engine, SnapshotFolder folder, SnapshotManifest manifest) {
    this.engine = engine;
    this.folder = folder;
    this.manifest = manifest;
  }

  /** Step 1. Throws when the snapshot is not there or not what it was; then nothing has changed. */
  static RegionRestore prepare(Engine engine, SnapshotStore store, SnapshotId id) throws IOException {
    SnapshotFolder folder = store.openReady(id);
    SnapshotManifest manifest = SnapshotManifestCodec.decode(SnapshotStore.manifest(folder));
    if (!manifest.id().equals(id)) throw new MalformedBytes("folder of " + id + " holds " + manifest.id());
    if (manifest.format() != engine.tableFormat()) {
      throw new MalformedBytes(id + " has tables of format " + manifest.format() + ", not " + engine.tableFormat());
    }
    for (DataFile file : manifest.files()) requireWhole(folder, file);
    for (FamilyRange place : SnapshotManifest.inFiles(manifest.point())) {
      engine.examine(place, folder, manifest.tables(place.family()));
    }
    return new RegionRestore(engine, folder, manifest);
  }

  SnapshotManifest manifest() { return manifest; }

  /** The damage in the engine on which step 3 would fail, here and at each later start. */
  Optional<EngineFailure> damageInTheWay() {
    return SnapshotManifest.inFiles(manifest.point()).stream()
        .flatMap(place -> engine.damageInTheWay(place, folder, manifest.tables(place.family())).stream()).findFirst();
  }

  /** Step 2. @param isNew the replica has never had a state, and no other replica has had keys of the snapshot's range since it was made */
  void begin(boolean isNew) {
    if (!awaitsFlush) deleteOldState(isNew);
    if (awaitsFlush) engine.flush();
    awaitsFlush = false;
  }

  private void deleteOldState(boolean isNew) {
    boolean flushes = !isNew || !RegionErasure.isEmpty(engine, SnapshotManifest.inFiles(manifest.point()));
    EngineBatch batch = RegionErasure.deletion(engine, manifest.point().owned());
    batch.put(Family.META, RestoreMarker.key(manifest.point().region()), RestoreMarker.value(manifest.point().last()));
    if (flushes) engine.write(batch);
    else engine.writeDurably(batch);
    awaitsFlush = flushes;
  }

  /** Steps 3 and 4. False: the engine takes no more files at the moment, so call again later. */
  boolean advance() {
    for (FamilyRange place : SnapshotManifest.inFiles(manifest.point())) {
      List<String> tables = manifest.tables(place.family());
      for (int done = ingested.getOrDefault(place.family(), 0); done < tables.size();) {
        int taken = engine.ingest(place, folder, tables.subList(done, tables.size()));
        if (taken == 0) return false;
        done += taken;
        ingested.put(place.family(), done);
      }
    }
    finish();
    return true;
  }

  private void finish() {
    EngineBatch batch = new EngineBatch();
    for (StateRecord record : manifest.records()) {
      batch.put(Family.META, record.key().array(), record.value().array());
    }
    batch.delete(Family.META, RestoreMarker.key(manifest.point().region()));
    engine.writeDurably(batch);
  }

  private static void requireWhole(SnapshotFolder folder, DataFile expected) throws IOException {
    try (SnapshotFile file = folder.open(expected.name())) {
      if (file.length() != expected.length()) {
        throw new MalformedBytes(expected.name() + " has " + file.length() + " bytes, not " + expected.length());
      }
      if (FileChecksum.of(file) != expected.crc()) throw new MalformedBytes("checksum of " + expected.name());
    }
  }
}
