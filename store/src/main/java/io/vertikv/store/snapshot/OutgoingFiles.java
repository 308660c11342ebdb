package io.vertikv.store.snapshot;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineCursor;
import io.vertikv.store.engine.EngineSnapshot;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.store.engine.TableExport;
import io.vertikv.store.engine.TableFile;
import io.vertikv.store.snapshot.SnapshotManifest.DataFile;
import io.vertikv.store.snapshot.SnapshotManifest.StateRecord;
import io.vertikv.store.snapshot.device.SnapshotFile;
import io.vertikv.store.snapshot.device.SnapshotFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/**
 * The blocking half of a sender: an engine state on its way into files, then the files. Used by one worker at a time, in the
 * order open, advance, seal, read; {@link #discard} ends it at any point.
 */
final class OutgoingFiles {
  private final Engine engine;
  private final SnapshotStore store;
  private final SnapshotConfig config;
  private String folderName;
  private SnapshotFolder folder;
  private EngineSnapshot state;
  private TableExport export;
  private RegionPoint point;
  private List<StateRecord> records;
  /** The tables that the export has finished. */
  private final List<DataFile> files = new ArrayList<>();
  private long fileBytes;
  private SnapshotFile reading;
  private String readingName;

  OutgoingFiles(Engine engine, SnapshotStore store, SnapshotConfig config) {
    this.engine = engine;
    this.store = store;
    this.config = config;
  }

  RegionPoint open(RegionSource source) throws IOException {
    state = engine.snapshot();
    point = source.describe(state);
    records = records();
    long bytes = 0;
    for (FamilyRange part : SnapshotManifest.inFiles(point))
      bytes += engine.approximateBytes(part.family(), part.range());
    requireRoom(bytes, store.freeBytes() - bytes);
    folderName = store.newOutgoing(point.id());
    folder = store.open(folderName);
    export = state.export(SnapshotManifest.inFiles(point), folder, config.tableBytesMax());
    return point;
  }

  /** False when everything is in files. */
  boolean advance() throws IOException {
    boolean more = export.advance(config.sliceBytes());
    List<TableFile> tables = export.tables();
    for (TableFile table : tables.subList(files.size(), tables.size())) {
      try (SnapshotFile file = folder.open(table.name())) {
        files.add(new DataFile(table.name(), table.family(), table.entries(), file.length(), FileChecksum.of(file)));
        fileBytes += file.length();
      }
    }
    if (more) requireRoom(fileBytes, store.freeBytes());
    return more;
  }

  /** A store whose disk is nearly full must still send its regions away, so an export may always take half of the free space. */
  private void requireRoom(long exportBytes, long bytesLeft) throws IOException {
    if (bytesLeft < Math.min(exportBytes, config.freeBytesMin()))
      throw new IOException("no room on this store's disk for an export of " + exportBytes + " bytes or more");
  }

  /** Lets the engine's state go. */
  SnapshotManifest seal() {
    release();
    return new SnapshotManifest(point, engine.tableFormat(), records, files);
  }

  byte[] read(DataFile file, long offset) throws IOException {
    if (!file.name().equals(readingName)) {
      closeFile();
      reading = folder.open(file.name());
      readingName = file.name();
    }
    byte[] bytes = new byte[(int) Math.min(config.chunkBytes(), file.length() - offset)];
    reading.read(ByteBuffer.wrap(bytes), offset);
    return bytes;
  }

  void discard() throws IOException {
    release();
    closeFile();
    if (folderName != null) store.drop(folderName);
  }

  private List<StateRecord> records() throws IOException {
    List<StateRecord> found = new ArrayList<>();
    long bytes = 0;
    for (FamilyRange part : SnapshotManifest.inManifest(point)) {
      try (EngineCursor cursor = state.cursor(part.family(), part.range(), ReadTier.DISK)) {
        while (cursor.next()) {
          StateRecord record = new StateRecord(Bytes.of(cursor.key()), Bytes.of(cursor.value()));
          bytes += record.key().length() + record.value().length();
          if (bytes > SnapshotManifest.RECORD_BYTES_MAX) throw new IOException("too many records of " + point.id());
          found.add(record);
        }
      }
    }
    return found;
  }

  private void release() {
    if (export != null) export.close();
    if (state != null) state.close();
    export = null;
    state = null;
  }

  private void closeFile() throws IOException {
    if (reading != null) reading.close();
    reading = null;
    readingName = null;
  }
}
