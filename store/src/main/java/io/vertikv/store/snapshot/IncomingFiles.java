package io.vertikv.store.snapshot;

import io.vertikv.store.bytes.Bytes;
import io.vertikv.store.snapshot.SnapshotManifest.DataFile;
import io.vertikv.store.snapshot.device.SnapshotFile;
import io.vertikv.store.snapshot.device.SnapshotFolder;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The blocking half of a receiver: files that grow at their end only. Every file is synced when it is whole and its checksum
 * is right. Used by one worker at a time; {@link #discard} ends it at any point.
 */
final class IncomingFiles {
  /** A whole file that reaches the disk at once would delay the syncs of the Raft log. */
  private static final long SYNCED_BYTES = 4 << 20;

  private final SnapshotStore store;
  private final SnapshotManifest manifest;
  private final Bytes manifestBytes;
  private final long freeBytesMin;
  private final CRC32C crc = new CRC32C();
  private SnapshotFolder folder;
  private SnapshotFile file;
  private Position position = new Position(0, 0);
  private long missingBytes;
  private boolean ready;

  /** Where the next byte belongs: a file by its place in the manifest, or behind the last one, and an offset. */
  record Position(int file, long offset) {}

  IncomingFiles(SnapshotStore store, SnapshotManifest manifest, Bytes manifestBytes, long freeBytesMin) {
    this.freeBytesMin = freeBytesMin;
    missingBytes = manifest.bytes();
    this.store = store;
    this.manifest = manifest;
    this.manifestBytes = manifestBytes;
  }

  /** False when the disk has no room for it. */
  boolean open() throws IOException {
    if (!hasRoom()) return false;
    store.dropIncoming(manifest.id());
    store.dropReady(manifest.id());
    folder = store.newIncoming(manifest.id());
    return true;
  }

  private boolean hasRoom() throws IOException { return store.freeBytes() - missingBytes >= freeBytesMin; }

  Position position() { return position; }

  boolean isWhole() { return position.file() == manifest.files().size(); }

  /** Appends at the position; false when a file that should be whole now is not what the manifest says. */
  boolean append(byte[] data) throws IOException {
    DataFile expected = manifest.files().get(position.file());
    if (file == null) {
      // Clients and other transfers take room too.
      if (!hasRoom()) throw new IOException("no room for the remaining " + missingBytes + " bytes");
      file = folder.create(expected.name());
      crc.reset();
    }
    file.write(ByteBuffer.wrap(data), position.offset());
    crc.update(data);
    missingBytes -= data.length;
    if (position.offset() / SYNCED_BYTES != (position.offset() + data.length) / SYNCED_BYTES) file.sync();
    position = new Position(position.file(), position.offset() + data.length);
    return position.offset() < expected.length() || close(expected);
  }

  /** Bytes that the current file still lacks. */
  long missing() {
    return manifest.files().get(position.file()).length() - position.offset();
  }

  /** From here on the snapshot survives a crash. */
  void seal() throws IOException {
    SnapshotStore.writeManifest(folder, manifestBytes);
    folder.sync();
    store.makeReady(manifest.id());
    ready = true;
  }

  void discard() throws IOException {
    if (file != null) file.close();
    file = null;
    if (ready) store.dropReady(manifest.id());
    else if (folder != null) store.dropIncoming(manifest.id());
  }

  private boolean close(DataFile expected) throws IOException {
    if ((int) crc.getValue() != expected.crc()) return false;
    file.sync();
    file.close();
    file = null;
    position = new Position(position.file() + 1, 0);
    return true;
  }
}
