package io.vertikv.transfer.copy;

import io.vertikv.redis.rdb.KeyPart;
import io.vertikv.redis.replay.BatchedKey;
import io.vertikv.redis.type.Key;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteReader;
import io.vertikv.store.bytes.Span;
import io.vertikv.txn.split.KeyUnits;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Stores the commands of a snapshot or an RDB file. It collects them in a {@link SortBuffer}; while the next buffer fills, each connection sends one
 * range of the sorted keys. Commands on one key keep their order; all may be done twice. A key of which a part is refused is named and removed, never
 * left in half. For one thread.
 *
 * <p>With {@link #sortIn}, full buffers go to a {@link SortFile} first. All keys then arrive in order, which the cluster stores several times faster.
 */
public final class BulkLoader implements Closeable {
  /** For a load inside a node, whose heap is for its clients. */
  public static final int SMALL_BUFFER_BYTES = 4 << 20;

  /** Buffers double from this size, so a small load takes little memory and a large one begins at once. */
  private static final int FIRST_BUFFER_BYTES = 128 << 10;
  private static final int LARGE_BUFFER_BYTES_MAX = 32 << 20;
  private static final int HEAP_PER_BUFFER = 16;
  /** A buffer is divided into one share for so many bytes. */
  private static final int SHARE_BYTES = 2 << 20;
  /** More are no exceptions any more. */
  private static final int REFUSED_KEYS_MAX = 10_000;
  /** So long an interrupted load waits for the replies that are under way. Each one saves it the wait for a deadline. */
  private static final Duration LAST_REPLIES = Duration.ofSeconds(2);
  private static final long LOOK_MILLIS = 10;

  private final ClusterLink link;
  private final Consumer<String> lost;
  private final LoadLimits limits;
  private final int bufferBytesMax;
  private final List<ShareSender> senders = new ArrayList<>();
  /** The shares of the previous buffer. One that has failed stays here, so that every later call fails. */
  private final List<CopyJob> sending = new ArrayList<>();
  private final Set<Key> refused = ConcurrentHashMap.newKeySet();
  /** Without a token, a first part that has later ones is sent by {@link GuardedWrites}. */
  private final boolean guards;
  /** A first part, until the next command shows whether it is the only one; null: none. */
  private WriteCommand held;
  private SortBuffer buffer;
  /** Null: buffers are sent as they are filled. */
  private SortFile sortFile;
  /** The database of all commands in the file. */
  private int savedDb = WriteCommand.NO_DATABASE;
  private IntConsumer sentPercent;
  private Consumer<IOException> sortFailed;

  /**
   * @param bufferBytesMax of each of two buffers, or of three with a file; with the shortest keys, its index takes as much again
   * @param lost           hears what is not stored; any thread
   */
  public BulkLoader(RespLink.Opener cluster, int connections, int bufferBytesMax, Consumer<String> lost)
      throws IOException {
    this.link = ClusterLink.forLoad(LoadLimits.lifted(cluster));
    this.lost = lost;
    guards = cluster.token() == null;
    this.bufferBytesMax = bufferBytesMax;
    limits = LoadLimits.of(link);
    long batchBytesMax = Math.min(limits.wordBytesMax(), limits.commandBytesMax());
    for (int i = 0; i < connections; i++)
      senders.add(new ShareSender(ClusterLink.forLoad(LoadLimits.lifted(cluster)), batchBytesMax, this::refuse));
    buffer = new SortBuffer(Math.min(FIRST_BUFFER_BYTES, bufferBytesMax));
  }

  /**
   * Before the first command, for input in any order. What does not fit into the folder is sent in further rounds, which are slower.
   *
   * @param sentPercent hears how much of the file is sent
   * @param failed      hears that the file could not be written; the loader goes on without it
   * @throws IOException no file can be made there; the loader works without one
   */
  public void sortIn(Path folder, IntConsumer sentPercent, Consumer<IOException> failed) throws IOException {
    sortFile = new SortFile(folder);
    this.sentPercent = sentPercent;
    sortFailed = failed;
    buffer = new SortBuffer(bufferBytesMax);
  }

  /** For a process that does nothing but load. */
  public static int largeBufferBytes() {
    return (int) Math.min(LARGE_BUFFER_BYTES_MAX, Runtime.getRuntime().maxMemory() / HEAP_PER_BUFFER);
  }

  /** A longer one would end the connection. */
  public static long wordBytesMax(ClusterLink link) throws IOException {
    return LoadLimits.of(link).wordBytesMax();
  }

  /** Why it cannot be sent; null: it can. */
  public static String objection(WriteCommand command, ClusterLink link, LoadLimits limits) throws IOException {
    return link.hasDatabase(command.db()) ? limits.objection(command) : "there is no such database (server.databases)";
  }

  public void add(WriteCommand command) throws IOException {
    KeyPart part = guards ? KeyPart.of(command) : null;
    addHeld(part != null && !part.isFirst());
    if (part != null && part.isFirst()) held = command;
    else add(command, false);
  }

  private void addHeld(boolean hasLaterParts) throws IOException {
    WriteCommand first = held;
    held = null;
    if (first != null) add(first, hasLaterParts);
  }

  private void add(WriteCommand command, boolean guarded) throws IOException {
    String objection = objection(command, link, limits);
    if (objection != null) {
      refuse(command, objection);
      return;
    }
    if (!buffer.takes(command.db(), command.bytes())) makeRoom();
    if (guarded) buffer.addGuarded(command);
    else buffer.add(command);
  }

  /** The same as adding the string's {@link KeyPart}, with less work. @param expireAtMillis 0: never */
  public void addString(int db, byte[] key, byte[] value, long expireAtMillis) throws IOException {
    addHeld(false);
    BatchedKey string = new BatchedKey(key, expireAtMillis, false, value);
    long bytes = (long) key.length + value.length + SortBuffer.OVERHEAD_BYTES;
    if (bytes > Math.min(limits.wordBytesMax(), limits.commandBytesMax()) || !link.hasDatabase(db)) {
      add(string.toPart(db).toCommand());
      return;
    }
    if (!buffer.takes(db, bytes)) makeRoom();
    buffer.add(db, string);
  }

  private void makeRoom() throws IOException {
    if (sortFile == null) {
      handOver();
      return;
    }
    if (!SortBuffer.mayShare(savedDb, buffer.db()) || !sortFile.takes(buffer)) sendSaved();
    if (!sortFile.takes(buffer)) {
      handOver();
      return;
    }
    buffer.sort();
    try {
      sortFile.add(buffer);
    } catch (IOException full) {
      sortFailed.accept(full);
      sendSaved();
      sortFile.close();
      sortFile = null;
      handOver();
      return;
    }
    if (buffer.db() != WriteCommand.NO_DATABASE) savedDb = buffer.db();
    buffer.clear();
  }

  /** Sends the file part by part; {@link #buffer}, which is younger, stays. */
  private void sendSaved() throws IOException {
    if (sortFile == null || sortFile.isEmpty()) return;
    SortBuffer younger = buffer;
    buffer = new SortBuffer(bufferBytesMax);
    Span command = new Span();
    for (int part = 0; part < SortFile.PARTS; part++) {
      // The second half of a part would find no gap.
      if (!buffer.takes(savedDb, sortFile.bytesOf(part))) handOver();
      for (int run = 0; run < sortFile.runs(); run++) {
        for (ByteReader saved = sortFile.read(run, part); saved.remaining() > 0;) {
          long place = saved.u64();
          if (!buffer.takes(savedDb, saved.sized(command).length())) handOver();
          buffer.load(savedDb, place, command);
        }
      }
      sentPercent.accept(100 * part / SortFile.PARTS);
    }
    handOver();
    sortFile.clear();
    savedDb = WriteCommand.NO_DATABASE;
    buffer = younger;
  }

  /** A buffer is sent only when the previous one is stored, since both may have commands on one key. */
  private void handOver() throws IOException {
    SortBuffer full = buffer;
    full.sort();
    awaitSent();
    // Each share becomes table files of its own, which must not be small.
    int shareBytes = Math.min(SHARE_BYTES, Math.ceilDiv(bufferBytesMax, 2));
    List<SortBuffer.Share> shares = full.divide(Math.clamp(Math.ceilDiv(full.bytes(), shareBytes), 1, senders.size()));
    for (int i = 0; i < shares.size(); i++) sending.add(senders.get(i).start(full, shares.get(i)));
    buffer = new SortBuffer(
        Math.clamp(2L * full.bytes(), Math.min(FIRST_BUFFER_BYTES, bufferBytesMax), bufferBytesMax));
  }

  /** Waits for all shares, also after one has failed: none may arrive after a later load has written the same key. */
  private void awaitSent() throws IOException {
    for (CopyJob share : sending) share.join();
    for (CopyJob share : sending) share.await();
    sending.clear();
  }

  private void refuse(WriteCommand command, String why) throws IOException {
    KeyPart part = KeyPart.of(command);
    if (part == null) lost.accept(shown(command) + ": " + why);
    else if (refused.add(new Key(part.db(), part.key())))
      lost.accept(KeyUnits.printable(part.key()) + " of database " + part.db() + ": " + why);
    if (refused.size() > REFUSED_KEYS_MAX)
      throw new IOException("more than " + REFUSED_KEYS_MAX + " keys were refused, the last one because " + why);
  }

  /** For people. */
  public static String shown(WriteCommand command) {
    return KeyUnits.printable(command.words().getFirst())
        + (command.words().size() > 1 ? " " + KeyUnits.printable(command.words().get(1)) : "");
  }

  /** Returns when all is committed. Nothing can be added after it. */
  public void finish() throws IOException {
    addHeld(false);
    if (sortFile != null && !sortFile.isEmpty()) {
      makeRoom();
      sendSaved();
    }
    handOver();
    awaitSent();
    for (Key key : refused)
      if (link.hasDatabase(key.db()) && key.name().length <= limits.wordBytesMax())
        link.pipeline(List.of(WriteCommand.of(key.db(), "DEL", key.name())));
  }

  /** After {@link #finish}: true if a try of unknown outcome may still store its keys again, over later writes. */
  public boolean mayRunLate() {
    return link.mayRunLate() || senders.stream().anyMatch(ShareSender::mayRunLate);
  }

  private void awaitShares() throws InterruptedIOException {
    try {
      for (CopyJob share : sending) share.join();
    } catch (InterruptedIOException interrupted) {
      stopShares();
      throw interrupted;
    }
  }

  private void stopShares() {
    senders.forEach(ShareSender::stop);
    CopyRuntime runtime = link.runtime();
    long endNanos = runtime.nanoTime() + LAST_REPLIES.toNanos();
    Uninterruptible.await(() -> {
      while (!sending.stream().allMatch(CopyJob::hasEnded) && runtime.nanoTime() - endNanos < 0)
        runtime.pause(LOOK_MILLIS);
    });
    sending.forEach(CopyJob::interrupt);
    for (CopyJob share : sending) Uninterruptible.await(share::join);
  }

  /** Without a token nothing shuts out the shares under way, so it waits for them. If this thread is interrupted, it waits only for their last batches. */
  @Override
  public void close() throws IOException {
    try {
      if (guards) awaitShares();
    } finally {
      sending.forEach(CopyJob::interrupt);
      senders.forEach(ShareSender::close);
      link.close();
      if (sortFile != null) sortFile.close();
    }
  }
}
