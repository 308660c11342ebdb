package io.vertikv.transfer.copy;

import io.vertikv.redis.replay.BatchedCommand;
import io.vertikv.redis.replay.RestoreKeysCommand;
import io.vertikv.redis.reply.ErrorKind;
import io.vertikv.redis.reply.RespReply;
import io.vertikv.redis.type.WriteCommand;
import io.vertikv.store.bytes.ByteWriter;
import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.List;

/**
 * One connection of a {@link BulkLoader}. It sends small keys, and those of ordered key spaces, in batches ({@link RestoreKeysCommand}), and everything else as pipelined commands. The
 * keys of a refused batch are sent again as commands: that works with older nodes and narrower permissions, and gives each key its own error. Each
 * share is sent by a thread of its own.
 */
final class ShareSender implements Closeable {
  /** Hears of a command that the cluster has refused because of its value. */
  @FunctionalInterface
  interface Refusals {
    void refuse(WriteCommand command, String why) throws IOException;
  }

  private static final int PIPELINE_COMMANDS = 500;
  private static final long PIPELINE_BYTES = 1 << 20;
  /** Guarded commands are one transaction, and each may write a thousand rows. */
  private static final int GUARDED_COMMANDS_MAX = 16;
  private static final int BATCH_BYTES_MAX = 4 << 20;
  private static final int BATCH_BYTES_MIN = 4 << 10;
  /** A collection may take a row for every few bytes, so a larger one than this is sent alone. */
  private static final int COLLECTION_BYTES_MAX = 256 << 10;
  /** The next batch is longer by this part than what a region has taken, so that it finds out if the next region takes more. */
  private static final int SPARE_PART = 4;

  private final ClusterLink link;
  private final GuardedWrites guard;
  private final Refusals refusals;
  private final int batchBytesMax;
  /** Of each key of the batch, its index in the buffer. */
  private final int[] batched = new int[RestoreKeysCommand.GAP_KEYS_MAX];
  private final List<WriteCommand> pipeline = new ArrayList<>();
  /** First parts, which are sent ahead of the pipeline. */
  private final List<WriteCommand> guarded = new ArrayList<>();
  private int batchKeys;
  private long pipelineBytes;
  /** The length of the next batch. Keys beyond the end of a region or a gap must be sent again, so it follows what is stored. */
  private long batchBytes;
  /** What was stored since the cluster last stopped inside of a batch. */
  private long unbrokenBytes;
  private boolean mayBatch = true;
  /** False once the cluster has refused a batch of {@link BatchedCommand}s, as it does below version 25. */
  private boolean mayBatchCommands = true;
  /** Sends the latest share; null: there was none, or the sender is closed. */
  private CopyJob sending;
  private volatile boolean isStopped;

  ShareSender(ClusterLink link, long batchBytesMax, Refusals refusals) {
    this.link = link;
    guard = new GuardedWrites(link);
    this.refusals = refusals;
    this.batchBytesMax = (int) Math.min(BATCH_BYTES_MAX, batchBytesMax);
    batchBytes = this.batchBytesMax;
  }

  /**
   * The job ends when all of the share is committed or refused. An interrupt or {@link #stop} ends it earlier.
   * The job of the previous share must have ended.
   */
  CopyJob start(SortBuffer buffer, SortBuffer.Share share) {
    sending = new CopyJob(link.runtime(), "loader", () -> send(buffer, share));
    return sending;
  }

  private void send(SortBuffer buffer, SortBuffer.Share share) throws IOException {
    for (int at = share.from(); at < share.to();) {
      int end = buffer.isOrdered(at) ? chooseCommands(buffer, at, share.to()) : chooseKeys(buffer, at, share.to());
      int stored = batchKeys == 0 ? 0 : sendBatch(buffer);
      if (stored > 0 && stored < batchKeys) end = batched[stored];
      if (stored == end - at) at = end;
      for (int next = 0; at < end; at++) {
        if (next < stored && batched[next] == at) next++;
        else add(buffer, at);
      }
    }
    flush();
  }

  /** Takes the keys that fit, from an index on. Returns the index after the last command that it has taken or passed over. */
  private int chooseKeys(SortBuffer buffer, int from, int to) {
    batchKeys = 0;
    long bytes = 0;
    for (int at = from; at < to; at++) {
      if (buffer.isOrdered(at)) return at;
      int length = buffer.entryBytes(at);
      if (!mayBatch || !buffer.isLoneFirstPart(at) || length > batchBytesMax
          || length > COLLECTION_BYTES_MAX && buffer.isCollection(at))
        continue;
      bytes += length;
      if (isFull(bytes)) return at;
      batched[batchKeys++] = at;
    }
    return to;
  }

  /** Chooses a batch of ordered commands. To keep their order, no command is passed over, unless it is the only one. */
  private int chooseCommands(SortBuffer buffer, int from, int to) {
    batchKeys = 0;
    if (!mayBatch || !mayBatchCommands || buffer.entryBytes(from) > batchBytesMax) return from + 1;
    long bytes = 0;
    for (int at = from; at < to; at++) {
      bytes += buffer.entryBytes(at);
      if (!buffer.isOrdered(at) || isFull(bytes)) return at;
      batched[batchKeys++] = at;
    }
    return to;
  }

  /** @param bytes of the batch with one more key */
  private boolean isFull(long bytes) {
    return batchKeys == batched.length || batchKeys > 0 && bytes > batchBytes;
  }

  /** Returns how many keys were stored, from the first on; 0 if the batch was refused. */
  private int sendBatch(SortBuffer buffer) throws IOException {
    boolean hasCommands = buffer.isOrdered(batched[0]);
    // The pipeline may hold earlier commands on the same keys.
    if (hasCommands) flush();
    checkStop();
    ByteWriter batch = new ByteWriter(bytesOf(buffer, batchKeys));
    for (int i = 0; i < batchKeys; i++) buffer.writeEntry(batched[i], batch);
    RespReply reply = link.pipeline(List.of(WriteCommand.of(buffer.db(), RestoreKeysCommand.NAME, batch.finish())))
        .getFirst();
    if (reply instanceof RespReply.Failure) {
      if (hasCommands) mayBatchCommands = false;
      else
        mayBatch = !reply.is(ErrorKind.UNKNOWN_COMMAND) && !reply.is(ErrorKind.NO_PERMISSION)
            && !reply.is(ErrorKind.UNKNOWN_TO_SOME);
      // Only one key may be at fault, or the size of the batch.
      resize(batch.length() / 2);
      return 0;
    }
    long stored = ReplyParts.integer(reply);
    if (stored < 1 || stored > batchKeys)
      throw new ProtocolException(stored + " of " + batchKeys + " keys were stored");
    if (stored == batchKeys) {
      unbrokenBytes += batch.length();
      resize(Math.max(batchBytes, unbrokenBytes));
    } else {
      unbrokenBytes += bytesOf(buffer, (int) stored);
      // A short rest of a region says little about the next region, so the length falls by half at most.
      resize(Math.max(Math.min(batchBytes, batch.length()) / 2, unbrokenBytes + unbrokenBytes / SPARE_PART));
      unbrokenBytes = 0;
    }
    return (int) stored;
  }

  /** Of the first so many keys of the batch. */
  private int bytesOf(SortBuffer buffer, int keys) {
    int bytes = 0;
    for (int i = 0; i < keys; i++) bytes += buffer.entryBytes(batched[i]);
    return bytes;
  }

  private void resize(long bytes) { batchBytes = Math.min(Math.max(bytes, BATCH_BYTES_MIN), batchBytesMax); }

  private void add(SortBuffer buffer, int at) throws IOException {
    WriteCommand command = buffer.command(at);
    if (buffer.isGuarded(at)) {
      if (buffer.mayRepeatKey(at) || guarded.size() == GUARDED_COMMANDS_MAX) flush();
      guarded.add(command);
    } else {
      pipeline.add(command);
    }
    pipelineBytes += command.bytes();
    if (pipeline.size() >= PIPELINE_COMMANDS || pipelineBytes >= PIPELINE_BYTES) flush();
  }

  private void flush() throws IOException {
    if (guarded.isEmpty() && pipeline.isEmpty()) return;
    checkStop();
    if (!guarded.isEmpty()) settle(guarded, guard.send(guarded));
    if (!pipeline.isEmpty()) settle(pipeline, link.pipeline(pipeline));
    pipelineBytes = 0;
  }

  /** An error without a code of its own is about the value; any other would meet all that follow, too. */
  private void settle(List<WriteCommand> sent, List<RespReply> replies) throws IOException {
    for (int i = 0; i < replies.size(); i++) {
      if (!(replies.get(i) instanceof RespReply.Failure error)) continue;
      boolean ofValue = error.is(ErrorKind.ERR) && !error.is(ErrorKind.UNKNOWN_TO_SOME)
          || error.is(ErrorKind.WRONG_TYPE);
      if (!ofValue) throw new Refusal(error.text());
      refusals.refuse(sent.get(i), error.text());
    }
    sent.clear();
  }

  /** See {@link ClusterLink#mayRunLate}. The job of the last share must have ended. */
  boolean mayRunLate() {
    return link.mayRunLate();
  }

  /** Ends the job before its next batch. Unlike an interrupt, this lets the job read the reply that is under way. Any thread. */
  void stop() {
    isStopped = true;
  }

  private void checkStop() throws InterruptedIOException {
    if (isStopped || Thread.interrupted()) throw ClusterLink.interrupted();
  }

  /** Does not wait: the connection is closed when the current share has ended. */
  @Override
  public void close() {
    CopyJob last = sending;
    sending = null;
    // The link connects with its first request.
    if (last == null) return;
    link.runtime().start("loader", () -> {
      try {
        last.join();
        link.close();
      } catch (IOException failure) {
        throw new UncheckedIOException(failure);
      }
    });
  }
}
