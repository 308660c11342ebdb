package io.vertikv.transfer.backup;

import io.vertikv.redis.keyspace.KeySpaces;
import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.ByteWriter;
import io.vertikv.store.bytes.Digest;
import io.vertikv.store.bytes.MalformedBytes;
import io.vertikv.transfer.copy.PastReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/**
 * Writes commits, or the pages of a snapshot, as files of some megabytes. They hold commands and not our rows, so any later version and any number of
 * regions take them. For one thread.
 *
 * <pre>
 * gzip of:  version u8 = 1 | (ts u64 | count varint | {@link WriteCommand}*)*
 * </pre>
 *
 * The version is 2 if a commit in the file continues the one before it. Older programs would skip that as a duplicate.
 */
public final class PartFile {
  private static final int VERSION = 1;
  private static final int WITH_CONTINUED_COMMIT = 2;
  private static final int BYTES_TARGET = 16 << 20;
  /** A snapshot is compressed in steps of this size, so that a node's clients never compete with a long burst of that work. */
  private static final int STEP_BYTES = 256 << 10;
  private static final String FIRST_OF_SERIES = "-00000.gz";

  private final BackupStorage storage;
  private final String id;
  private final String series;
  private final boolean full;
  private final List<BackupManifest.Part> written = new ArrayList<>();
  /** What is not compressed yet. Changes stay here until their file ends, because they decide its first byte. */
  private final ByteWriter content = new ByteWriter().u8(VERSION);
  /** Null: nothing of the present file is compressed. */
  private PartGzip gzip;
  private long fileBytes;
  private long count;
  private long lastTs;

  /** @param series of several that are written at the same time */
  public PartFile(BackupStorage storage, String id, int series, boolean full) {
    this(storage, id, series(series), full);
  }

  /** @param series in a snapshot, it must begin with a whole value or with the first part of one */
  public PartFile(BackupStorage storage, String id, String series, boolean full) {
    this.storage = storage;
    this.id = id;
    this.series = series;
    this.full = full;
  }

  static String series(int number) { return String.format(Locale.ROOT, "%05d", number); }

  static boolean beginsSeries(BackupManifest.Part part) { return part.name().endsWith(FIRST_OF_SERIES); }

  /** Returns how many bytes that were. */
  public int add(PastReader.Commit commit) throws IOException {
    if (commit.commands().isEmpty()) return 0;
    if (!full && commit.ts() == lastTs) content.buffer()[0] = WITH_CONTINUED_COMMIT;
    lastTs = commit.ts();
    int before = content.length();
    content.u64(commit.ts()).varint(commit.commands().size());
    for (WriteCommand command : commit.commands()) {
      command.writeTo(content);
      if (!full || isKey(command)) count++;
    }
    int bytes = content.length() - before;
    fileBytes += bytes;
    if (fileBytes >= BYTES_TARGET) store();
    else if (full && content.length() >= STEP_BYTES) compress();
    return bytes;
  }

  /** It begins one, in a snapshot. */
  static boolean isKey(WriteCommand command) {
    KeyPart part = KeyPart.of(command);
    return part == null ? KeySpaces.ofCommand(command, "SET") != null : part.isFirst();
  }

  /** Returns all its files. */
  public List<BackupManifest.Part> finish() throws IOException {
    if (fileBytes > 0) store();
    return written;
  }

  private void compress() throws IOException {
    if (gzip == null) gzip = new PartGzip();
    gzip.add(content.buffer(), content.length());
    content.clear();
  }

  private void store() throws IOException {
    compress();
    byte[] bytes = gzip.end();
    gzip = null;
    String name = "part-" + series + "-" + series(written.size()) + ".gz";
    storage.put(id + "/" + name, bytes);
    written.add(new BackupManifest.Part(name, bytes.length, count, Digest.SHA_256.hex(bytes)));
    content.u8(VERSION);
    fileBytes = 0;
    count = 0;
  }

  /** @throws DamagedBackup the file is no part; the commits before the damage were given to the sink */
  static void read(String name, byte[] file, PastReader.Sink each) throws IOException {
    ByteReader in = open(name, file);
    while (in.remaining() > 0) each.accept(readCommit(name, in));
  }

  private static ByteReader open(String name, byte[] file) throws DamagedBackup {
    ByteReader in;
    int version;
    try {
      in = new ByteReader(PartGzip.unpack(file));
      version = in.u8();
    } catch (IOException | MalformedBytes malformed) {
      throw damaged(name, malformed);
    }
    if (version != VERSION && version != WITH_CONTINUED_COMMIT)
      throw new DamagedBackup(name + " was written by a later version of VertiKV");
    return in;
  }

  private static PastReader.Commit readCommit(String name, ByteReader in) throws DamagedBackup {
    try {
      PastReader.Commit commit = new PastReader.Commit(in.u64(), in.list(in.count(), WriteCommand::readFrom));
      for (WriteCommand command : commit.commands())
        if (command.words().isEmpty()) throw new MalformedBytes("a command without a name");
      return commit;
    } catch (MalformedBytes malformed) {
      throw damaged(name, malformed);
    }
  }

  private static DamagedBackup damaged(String name, Exception cause) {
    return new DamagedBackup(name + " is damaged: " + Objects.requireNonNullElse(cause.getMessage(), "it is cut short"),
        cause);
  }
}
