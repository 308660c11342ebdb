package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.Span;
import io.vertikv.store.engine.EngineBatch;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.Family;
import io.vertikv.store.engine.FamilyRange;
import io.vertikv.store.engine.SlicedExport;
import io.vertikv.store.engine.SortedRun;
import io.vertikv.store.engine.TableFolder;
import java.lang.foreign.Arena;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.rocksdb.EnvOptions;
import org.rocksdb.Options;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDBException;
import org.rocksdb.SstFileReader;
import org.rocksdb.SstFileReaderIterator;
import org.rocksdb.SstFileWriter;

/** Writes sorted string tables of a family with the family's own settings, so that an ingested one is read like any other. */
final class RocksTables implements SlicedExport.Tables {
  /** A whole table that reaches the disk at once would delay the syncs of the Raft log. */
  private static final long SYNCED_BYTES = 1 << 20;

  private final RocksOptions options;
  private final TableFolder folder;

  RocksTables(RocksOptions options, TableFolder folder) {
    this.options = options;
    this.folder = folder;
  }

  @Override
  public SlicedExport.Writer create(Family family, String name) { return writer(options, family, folder.path(name)); }

  static Table writer(RocksOptions options, Family family, Path file) {
    Table table = new Table(options, family);
    try {
      table.writer.open(file.toString());
      return table;
    } catch (RocksDBException e) {
      table.close();
      throw RocksFailures.of("export", e);
    }
  }

  /**
   * Reads every block; empty if all are sound. The reader has its own options, so it does not find blocks in the
   * database's cache.
   */
  static Optional<RocksDBException> verify(Path table) {
    try (Options plain = new Options(); SstFileReader reader = new SstFileReader(plain)) {
      reader.open(table.toString());
      reader.verifyChecksum();
      return Optional.empty();
    } catch (RocksDBException failure) {
      return Optional.of(failure);
    }
  }

  /** Reads only the blocks of these keys. Other failures are left out, because a compaction may have deleted the file. */
  static Optional<EngineFailure> damageAt(Path table, List<byte[]> keys) {
    try {
      for (byte[] key : keys) seek(table, key);
      return Optional.empty();
    } catch (RocksDBException failure) {
      return Optional.of(RocksFailures.of("reading " + table.getFileName(), failure))
          .filter(found -> found.kind() == EngineFailure.Kind.CORRUPTION);
    }
  }

  /** The table must not be empty. */
  static byte[] firstKey(Path table) throws RocksDBException {
    return seek(table, new byte[0]).orElseThrow();
  }

  private static Optional<byte[]> seek(Path table, byte[] key) throws RocksDBException {
    try (Options plain = new Options();
        SstFileReader reader = new SstFileReader(plain);
        ReadOptions reads = new ReadOptions()) {
      reader.open(table.toString());
      try (SstFileReaderIterator entries = reader.newIterator(reads)) {
        entries.seek(key);
        entries.status();
        return entries.isValid() ? Optional.of(entries.key()) : Optional.empty();
      }
    }
  }

  /** RocksDB itself would take a table with any keys. */
  static void requireInside(FamilyRange place, Path table, Options options) throws RocksDBException {
    try (SstFileReader reader = new SstFileReader(options); ReadOptions reads = new ReadOptions()) {
      reader.open(table.toString());
      try (SstFileReaderIterator entries = reader.newIterator(reads)) {
        entries.seekToFirst();
        requireInside(place, table, entries);
        entries.seekToLast();
        requireInside(place, table, entries);
      }
    }
  }

  private static void requireInside(FamilyRange place, Path table, SstFileReaderIterator entries)
      throws RocksDBException {
    entries.status();
    if (entries.isValid() && place.range().contains(entries.key())) return;
    throw new EngineFailure(EngineFailure.Kind.CORRUPTION, table.getFileName() + " has keys outside of " + place, null);
  }

  /** A buffer outside of the heap that grows, and is used again for each copy. */
  private static final class NativeCopy {
    private final Arena memory;
    private ByteBuffer buffer;

    NativeCopy(Arena memory) { this.memory = memory; }

    ByteBuffer of(Span bytes) {
      if (buffer == null || buffer.capacity() < bytes.length())
        buffer = memory.allocate(2L * bytes.length() + 1).asByteBuffer();
      return buffer.clear().put(bytes.bytes(), bytes.at(), bytes.length()).flip();
    }
  }

  static final class Table implements SlicedExport.Writer {
    private final EnvOptions files = new EnvOptions().setBytesPerSync(SYNCED_BYTES);
    private final SstFileWriter writer;

    Table(RocksOptions options, Family family) { writer = new SstFileWriter(files, options.table(family)); }

    @Override
    public void put(byte[] key, byte[] value) {
      try {
        writer.put(key, value);
      } catch (RocksDBException e) {
        throw RocksFailures.of("export", e);
      }
    }

    /** Copies each row once. For arrays, RocksDB's Java API would allocate and copy twice more. */
    void putAll(EngineBatch batch, SortedRun run) {
      try (Arena memory = Arena.ofConfined()) {
        NativeCopy keys = new NativeCopy(memory);
        NativeCopy values = new NativeCopy(memory);
        batch.forEachRow(run, (key, value) -> {
          try {
            writer.put(keys.of(key), values.of(value));
          } catch (RocksDBException e) {
            throw RocksFailures.of("export", e);
          }
        });
      }
    }

    @Override
    public void finish() {
      try {
        writer.finish();
      } catch (RocksDBException e) {
        throw RocksFailures.of("export", e);
      }
    }

    @Override
    public void close() {
      writer.close();
      files.close();
    }
  }
}
