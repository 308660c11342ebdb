package io.vertikv.store.engine.rocks;

import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Crc;
import io.vertikv.store.bytes.MalformedBytes;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the {@link BlobSample} of each large table in a file, so that a start does not read all keys again. The files are only a cache:
 * none is synced, and one that is missing or damaged is made anew. One thread at a time.
 *
 * <pre>
 * samples/NUMBER   version u8 | table's size varint | table's largest sequence number varint | sample | CRC-32C u32
 * </pre>
 */
final class SampleFiles {
  static final String FOLDER = "samples";
  private static final Logger LOG = LoggerFactory.getLogger(SampleFiles.class);
  private static final int VERSION = 1;
  private static final long TABLE_BYTES_MIN = 1 << 20;

  private final Path folder;
  /** The numbers of the files; null until the folder has been listed. */
  private Set<Long> present;

  SampleFiles(Path engineFolder) { folder = engineFolder.resolve(FOLDER); }

  /** Null if there is none for this table. */
  BlobSample read(LiveTable table) {
    if (!present().contains(table.number())) return null;
    try {
      byte[] bytes = Files.readAllBytes(file(table.number()));
      int end = bytes.length - Integer.BYTES;
      if (end < 0 || new ByteReader(bytes, end, Integer.BYTES).u32() != Crc.of(bytes, 0, end)) return null;
      ByteReader in = new ByteReader(bytes, 0, end);
      boolean ofTable = in.u8() == VERSION && in.varint() == table.size() && in.varint() == table.largestSeqno();
      return ofTable ? BlobSample.read(in) : null;
    } catch (IOException | MalformedBytes unread) {
      LOG.debug("the sample of {} is made anew: {}", table.name(), unread.toString());
      return null;
    }
  }

  void write(LiveTable table, BlobSample sample) {
    if (table.size() < TABLE_BYTES_MIN) return;
    ByteWriter out = new ByteWriter().u8(VERSION).varint(table.size()).varint(table.largestSeqno());
    sample.write(out);
    out.u32(Crc.of(out.toByteArray()));
    present().add(table.number());
    try {
      Files.createDirectories(folder);
      Files.write(file(table.number()), out.toByteArray());
    } catch (IOException unwritten) {
      LOG.debug("the sample of {} is not saved: {}", table.name(), unwritten.toString());
    }
  }

  void keepOnly(Set<Long> tables) {
    present().removeIf(number -> !tables.contains(number) && deleted(number));
  }

  private boolean deleted(long number) {
    try {
      Files.deleteIfExists(file(number));
      return true;
    } catch (IOException kept) {
      LOG.debug("{} is not deleted yet: {}", file(number), kept.toString());
      return false;
    }
  }

  private Set<Long> present() {
    if (present != null) return present;
    present = new HashSet<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder,
        file -> file.getFileName().toString().matches("[0-9]{1,18}"))) {
      for (Path file : files) present.add(Long.parseLong(file.getFileName().toString()));
    } catch (NoSuchFileException noneYet) {
      return present;
    } catch (IOException | DirectoryIteratorException unread) {
      LOG.warn("{} cannot be listed, so all tables are sampled again", folder, unread);
    }
    return present;
  }

  private Path file(long table) { return folder.resolve(Long.toString(table)); }
}
