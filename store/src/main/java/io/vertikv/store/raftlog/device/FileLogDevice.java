package io.vertikv.store.raftlog.device;

import io.vertikv.store.file.AtomicFiles;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Segments as files of one folder, {@code 000000000000002a.log}. A new one is filled with zeros first: syncing a write
 * into blocks that were written before costs half of what it costs to extend a file, since no metadata goes with it. A
 * deleted one becomes a {@code .spare}, up to a few, and the next segment of that size takes its place without filling; so
 * does one that was made ahead, to be sure of the space.
 *
 * <p>Filling or deleting a file takes tens of milliseconds, and all writes of the store wait for the log's writer. So spares are made
 * and deleted in the background, unless the disk is nearly full: then the writer must know at once what there is room for.
 */
public final class FileLogDevice implements LogDevice {
  private static final Logger LOG = LoggerFactory.getLogger(FileLogDevice.class);
  private static final String SEGMENT = ".log";
  private static final String SPARE = ".spare";
  private static final int SPARES_MAX = 2;
  /** A spare that was made ahead has no segment's number. */
  private static final long RESERVE = -1;
  private static final int FILL_BYTES = 1 << 20;
  /** A sync of the log waits for no more zeros than this. */
  private static final int FILL_SYNC_BYTES = 4 * FILL_BYTES;
  /** The disk is nearly full unless it has room for so many segments above what must stay free. */
  private static final int AMPLE_SEGMENTS = 4;

  private final Path folder;
  private final long freeBytesMin;
  private final ArrayDeque<Path> spares = new ArrayDeque<>();

  private final Executor background;
  /** The last of the tasks in the background, which run in order. */
  private CompletableFuture<Void> lastTask = CompletableFuture.completedFuture(null);
  /** The task that fills the spare made ahead. */
  private CompletableFuture<Void> filling = lastTask;

  private FileLogDevice(Path folder, long freeBytesMin, Executor background) {
    this.folder = folder;
    this.freeBytesMin = freeBytesMin;
    this.background = background;
  }

  /** A device that does everything on the calling thread. */
  public static FileLogDevice open(Path folder, long freeBytesMin) throws IOException {
    return open(folder, freeBytesMin, Runnable::run);
  }

  /**
   * @param freeBytesMin a new segment must leave this much of the disk free, for RocksDB to compact and to delete with
   * @param background   makes and deletes spares, one at a time, until {@link #close}; a later call throws what fails there
   */
  public static FileLogDevice open(Path folder, long freeBytesMin, Executor background) throws IOException {
    Files.createDirectories(folder);
    FileLogDevice device = new FileLogDevice(folder, freeBytesMin, background);
    for (Path spare : device.files(SPARE)) device.keep(spare, Files.size(spare));
    return device;
  }

  @Override
  public List<Long> list() throws IOException {
    List<Long> sequences = new ArrayList<>();
    for (Path file : files(SEGMENT)) sequences.add(sequence(file));
    return sequences;
  }

  @Override
  public String name(long sequence) { return path(sequence, SEGMENT).toString(); }

  @Override
  public LogFile open(long sequence) throws IOException { return new Opened(channel(path(sequence, SEGMENT))); }

  @Override
  public LogFile create(long sequence, long capacity) throws IOException {
    Path target = path(sequence, SEGMENT);
    Path spare = spareOf(capacity);
    if (spare == null) {
      makeRoom(capacity);
      return filled(target, capacity);
    }
    spares.remove(spare);
    Files.move(spare, target, StandardCopyOption.ATOMIC_MOVE);
    return open(sequence);
  }

  @Override
  public void reserve(long capacity) throws IOException {
    if (spareOf(capacity) != null) return;
    Path reserve = path(RESERVE, SPARE);
    spares.remove(reserve);
    if (hasAmpleRoom(capacity)) {
      filling = inBackground(() -> fillAhead(reserve, capacity));
    } else {
      await(lastTask);
      Files.deleteIfExists(reserve);
      makeRoom(capacity);
      filled(reserve, capacity).close();
    }
    keep(reserve, capacity);
  }

  private void fillAhead(Path reserve, long capacity) throws IOException {
    try {
      filled(reserve, capacity).close();
    } catch (NoSpace full) {
      // Another program has taken the room meanwhile. The next segment is then refused when it is created.
      LOG.warn("no spare log segment was made: {}", full.getMessage());
    }
  }

  /** Null: there is none of this size. */
  private Path spareOf(long capacity) throws IOException {
    for (Path spare : spares) {
      if (sequence(spare) == RESERVE) await(filling);
      if (Files.exists(spare) && Files.size(spare) == capacity) return spare;
    }
    return null;
  }

  @Override
  public void delete(long sequence) throws IOException {
    Path spare = path(sequence, SPARE);
    // A number is used again after recovery has deleted its segment, and the background may be about to delete that spare.
    if (Files.exists(spare)) {
      Files.delete(path(sequence, SEGMENT));
      return;
    }
    Files.move(path(sequence, SEGMENT), spare, StandardCopyOption.ATOMIC_MOVE);
    keep(spare, Files.size(spare));
  }

  @Override
  public void syncDirectory() throws IOException {
    AtomicFiles.sync(folder);
  }

  /** Waits for the tasks in the background. */
  @Override
  public void close() throws IOException {
    spares.clear();
    await(lastTask);
  }

  private boolean hasAmpleRoom(long capacity) throws IOException {
    return freeBytes() - AMPLE_SEGMENTS * capacity >= freeBytesMin;
  }

  private void makeRoom(long capacity) throws IOException {
    if (freeBytes() - capacity >= freeBytesMin) return;
    await(lastTask);
    while (!spares.isEmpty()) Files.deleteIfExists(spares.remove());
    if (freeBytes() - capacity < freeBytesMin) throw noSpace(capacity);
  }

  /** Any thread. */
  private LogFile filled(Path target, long capacity) throws IOException {
    FileChannel channel = FileChannel.open(target, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.READ, StandardOpenOption.WRITE);
    try {
      ByteBuffer zeros = ByteBuffer.allocateDirect(FILL_BYTES);
      for (long at = 0; at < capacity; at += zeros.position()) {
        zeros.clear().limit((int) Math.min(FILL_BYTES, capacity - at));
        writeAll(channel, zeros, at);
        if (at > 0 && at % FILL_SYNC_BYTES == 0) channel.force(false);
      }
      channel.force(true);
      return new Opened(channel);
    } catch (IOException failure) {
      channel.close();
      Files.deleteIfExists(target);
      if (freeBytes() < capacity) throw noSpace(capacity);
      throw failure;
    }
  }

  private long freeBytes() throws IOException { return Files.getFileStore(folder).getUsableSpace(); }

  private NoSpace noSpace(long capacity) {
    return new NoSpace("no room for a log segment of " + capacity + " bytes in " + folder + " (keeping " + freeBytesMin
        + " bytes free)");
  }

  /**
   * The newest ones are kept: an odd size, from a batch that needed more than a segment, does not stay for long. On a disk that is
   * full one is enough, and others need the room.
   */
  private void keep(Path spare, long capacity) throws IOException {
    spares.add(spare);
    if (spares.size() <= 1 || spares.size() <= SPARES_MAX && freeBytes() >= freeBytesMin) return;
    Path oldest = spares.remove();
    inBackground(() -> Files.deleteIfExists(oldest));
    if (!hasAmpleRoom(capacity)) await(lastTask);
  }

  private interface FileTask {
    void run() throws IOException;
  }

  private CompletableFuture<Void> inBackground(FileTask task) throws IOException {
    if (lastTask.isDone()) await(lastTask);
    lastTask = lastTask.thenRunAsync(() -> {
      try {
        task.run();
      } catch (IOException failure) {
        throw new CompletionException(failure);
      }
    }, background);
    return lastTask;
  }

  private static void await(CompletableFuture<Void> task) throws IOException {
    try {
      task.join();
    } catch (CompletionException failed) {
      throw new IOException("a spare segment could not be made or deleted: " + failed.getCause(), failed.getCause());
    }
  }

  private List<Path> files(String suffix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.filter(file -> file.getFileName().toString().matches("[0-9a-f]{16}\\" + suffix)).sorted().toList();
    }
  }

  private Path path(long sequence, String suffix) {
    return folder.resolve(HexFormat.of().toHexDigits(sequence) + suffix);
  }

  private static long sequence(Path file) {
    return HexFormat.fromHexDigitsToLong(file.getFileName().toString(), 0, 16);
  }

  private static FileChannel channel(Path file) throws IOException {
    return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE);
  }

  private static void writeAll(FileChannel channel, ByteBuffer source, long position) throws IOException {
    long at = position;
    while (source.hasRemaining()) at += channel.write(source, at);
  }

  /** A segment's channel. Interrupting a thread inside a call closes it: nobody may interrupt the log's threads. */
  private static final class Opened implements LogFile {
    private final FileChannel channel;
    private final long capacity;

    Opened(FileChannel channel) throws IOException {
      this.channel = channel;
      capacity = channel.size();
    }

    @Override
    public long capacity() { return capacity; }

    @Override
    public void write(ByteBuffer source, long position) throws IOException { writeAll(channel, source, position); }

    @Override
    public void read(ByteBuffer target, long position) throws IOException {
      long at = position;
      while (target.hasRemaining()) {
        int count = channel.read(target, at);
        if (count < 0) throw new EOFException("segment ends at " + at);
        at += count;
      }
    }

    @Override
    public void sync() throws IOException { channel.force(false); }

    @Override
    public void close() throws IOException { channel.close(); }
  }
}
