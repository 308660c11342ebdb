package io.vertikv.store.raftlog.writer;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.loop.SerialWork;
import io.vertikv.store.loop.SerialWorker;
import io.vertikv.store.loop.ThreadWorker;
import io.vertikv.store.raftlog.LogOperation;
import io.vertikv.store.raftlog.LogPoisoned;
import io.vertikv.store.raftlog.SegmentedLog;
import io.vertikv.store.raftlog.WriteOutcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jctools.queues.MpscUnboundedArrayQueue;

/**
 * The one writer of the log, for all loops of a store, on a lane of its own. It takes what they have queued, writes once,
 * syncs once, and hands every loop one task with all its acknowledgements; while it syncs, the next batch gathers. The
 * busier the store, the larger the batches: nobody waits for a batch to fill. Writing and syncing are two steps, since a
 * crash may come between.
 *
 * <p><b>A turn is the unit.</b> What a loop appends in one turn wakes the lane once. If no reply waits for a sync, the loop writes a
 * small batch itself: copying it to the page cache takes less time than waking the lane and being woken by it. The kernel may stall a
 * write; after a slow one the lane does all writes for a while.
 *
 * <p><b>Full disk.</b> It is seen early: {@link #spaceLow} says that no further segment can be made while most of the
 * active one is still free, so that what is left serves for what frees space (whoever lets operations in asks). When that is
 * used up too, the batch that found no room is held and tried again; meanwhile operations with entries are refused, and
 * compactions overtake the held batch, since they may free the very space that is missing. A writer that is closed then
 * drops what it holds: nobody was told that it was written.
 *
 * <p><b>Failure.</b> When the log is poisoned, {@code failed} is called once, on the lane; nothing is acknowledged any
 * more and nothing accepted.
 */
public final class LogWriter implements LogSink {
  /** What an operation costs in the queue besides its payload. */
  private static final int OPERATION_BYTES = 128;
  private static final int QUEUE_CHUNK = 1024;
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final int ON_LOOP_BYTES_MAX = 256 << 10;
  private static final long SLOW_WRITE_NANOS = 10 * NANOS_PER_MILLI;
  /** After a slow write, loops do not write for so many times its duration. */
  private static final int SLOW_WRITE_PENALTY = 100;

  private final SegmentedLog log;
  private final LogWriterConfig config;
  private final LongSupplier nanoTime;
  private final LongConsumer syncNanos;
  private final MpscUnboundedArrayQueue<Queued> queue = new MpscUnboundedArrayQueue<>(QUEUE_CHUNK);
  private final AtomicLong queueBytes = new AtomicLong();
  private final SerialWork work = new Work();
  private final Runnable endTurn = this::endTurn;
  /** Held by the thread that uses the log and the batch. Loops only try it. */
  private final ReentrantLock writing = new ReentrantLock();
  /** A loop that has {@link #endTurn} in its queue; null: none is known to. */
  private volatile Loop ending;
  /** A loop has left work that is not in the queue. */
  private volatile boolean leftByLoop;
  private SerialWorker lane;
  private volatile boolean closing;
  private volatile boolean diskFull;
  private volatile boolean spaceLow;
  private volatile Counters counters = new Counters(0, 0, 0, 0);
  private final AtomicLong syncNanosSum = new AtomicLong();

  private final MpscUnboundedArrayQueue<SyncRequest> syncRequests = new MpscUnboundedArrayQueue<>(QUEUE_CHUNK);

  /** At most one for each group. Any thread may take them. */
  private final Queue<Runnable> roomWaiters = new ConcurrentLinkedQueue<>();

  // Guarded by the lock: what was taken from the queue and is not acknowledged yet.
  private final List<Queued> batch = new ArrayList<>();
  private final List<LogOperation> operations = new ArrayList<>();
  private final List<AckTask> ackTasks = new ArrayList<>();
  /** What it holds is not counted in {@link #queueBytes}: it could crowd out the parts that it waits for. Raft bounds it. */
  private final JointParts<Queued> parts = new JointParts<>(Queued::operation, queued -> {
    queueBytes.addAndGet(queued.bytes());
    addToBatch(queued);
  });
  /** The batch is in the file, and not yet synced or acknowledged. */
  private boolean written;
  /** When the oldest byte that is not synced was written. */
  private long unsyncedSince;
  private long batchBeganNanos;
  private long reserveFailedNanos;
  /** Closed while the disk was full: what follows a batch that was dropped cannot be written either. */
  private boolean dropping;
  private long loopsWriteFromNanos;

  private LogWriter(SegmentedLog log, LogWriterConfig config, LongSupplier nanoTime, LongConsumer syncNanos) {
    this.log = log;
    this.config = config;
    this.nanoTime = nanoTime;
    this.syncNanos = syncNanos;
    loopsWriteFromNanos = nanoTime.getAsLong();
  }

  /** Sums since the start. */
  public record Counters(long bytes, long operations, long batches, long syncs) {}

  /**
   * For finding a stalled or slow disk. The numbers are sums since the start.
   *
   * @param waits operations wait, and not for free space
   * @param syncNanos of the syncs, with their writes if replies wait for both
   */
  public record Progress(boolean waits, long batches, long syncs, long syncNanos) {
    /** Rounded up; 0 only if there was no sync. */
    public int meanSyncMillisSince(Progress before) {
      if (syncs == before.syncs) return 0;
      return Math.clamp(Math.ceilDiv(syncNanos - before.syncNanos, (syncs - before.syncs) * NANOS_PER_MILLI), 1,
          Integer.MAX_VALUE);
    }
  }

  private record Queued(LogOperation operation, long bytes, Loop loop, AckTarget target) {}

  private record SyncRequest(Loop loop, Consumer<Boolean> told) {
    void tell(boolean synced) { loop.execute(() -> told.accept(synced)); }
  }

  /** On a thread. */
  public static LogWriter start(SegmentedLog log, LogWriterConfig config, LongSupplier nanoTime, LongConsumer syncNanos,
      Consumer<Throwable> failed) {
    return start(ThreadWorker::start, log, config, nanoTime, syncNanos, failed);
  }

  /**
   * Starts the lane; from here on the log belongs to it.
   *
   * @param syncNanos told how long each sync took, on the lane
   * @param failed    told once why nothing is taken any more, on the lane
   */
  public static LogWriter start(SerialWorker.Factory lanes, SegmentedLog log, LogWriterConfig config,
      LongSupplier nanoTime,
      LongConsumer syncNanos, Consumer<Throwable> failed) {
    LogWriter writer = new LogWriter(log, config, nanoTime, syncNanos);
    writer.lane = lanes.start("log-writer", writer.work, failure -> writer.fail(failure, failed));
    return writer;
  }

  @Override
  public LogAdmission append(LogOperation operation, Loop loop, AckTarget target) {
    long payloadBytes = operation.payloadBytes();
    if (diskFull && payloadBytes > 0) return LogAdmission.DISK_FULL;
    long bytes = OPERATION_BYTES + payloadBytes;
    long before = queueBytes.getAndAdd(bytes);
    // One that is larger than the whole queue is taken when the queue is empty. Those without entries are small and may
    // be what frees space, so entries must not crowd them out.
    long bytesMax = payloadBytes > 0 ? config.queueBytesMax() : 2 * config.queueBytesMax();
    if (before > 0 && before + bytes > bytesMax) return refuse(bytes, LogAdmission.BUSY);
    // Read after the bytes were counted: the lane ends only when it was told to close and then sees none counted.
    if (closing) return refuse(bytes, LogAdmission.CLOSED);
    queue.offer(new Queued(operation, bytes, loop, target));
    if (!loop.inLoop()) {
      lane.wake();
    } else if (ending != loop) {
      ending = loop;
      loop.execute(endTurn);
    }
    return LogAdmission.ACCEPTED;
  }

  @Override
  public void whenRoom(Loop loop, Runnable task) {
    roomWaiters.add(() -> loop.execute(task));
    // The queue may have become empty since the refusal.
    if (queueBytes.get() == 0) offerRoom();
  }

  /** After bytes have left the queue. The groups are woken only when half of it is free, and not after each batch. */
  private void offerRoom() {
    if (roomWaiters.isEmpty() || queueBytes.get() > config.queueBytesMax() / 2) return;
    for (Runnable waiter = roomWaiters.poll(); waiter != null; waiter = roomWaiters.poll()) waiter.run();
  }

  private void endTurn() {
    ending = null;
    boolean done = false;
    if (!(config.mode() instanceof SyncMode.Always) && writing.tryLock()) {
      try {
        done = writeOnLoop();
        if (!done) leftByLoop = true;
      } finally {
        writing.unlock();
      }
    }
    if (!done) lane.wake();
  }

  /** Never syncs, and never makes or deletes a segment. False: the lane has work. */
  private boolean writeOnLoop() {
    long startNanos = nanoTime.getAsLong();
    // While a reservation is due, the disk may be full already, and the rest of the segment must be left for deletes.
    if (closing || spaceLow || log.wantsReserve() || !batch.isEmpty() || queueBytes.get() > ON_LOOP_BYTES_MAX
        || startNanos - loopsWriteFromNanos < 0)
      return false;
    take();
    if (batch.isEmpty()) return queue.isEmpty();
    if (!log.fits(operations) || batchNeedsSync()) return false;
    boolean wasSynced = !log.unsynced();
    try {
      writeBatch();
    } catch (LogPoisoned _) {
      // The lane meets the same failure with this batch, and reports it.
      return false;
    }
    acknowledgeBatch();
    long tookNanos = nanoTime.getAsLong() - startNanos;
    if (tookNanos > SLOW_WRITE_NANOS) loopsWriteFromNanos = startNanos + SLOW_WRITE_PENALTY * tookNanos;
    return queue.isEmpty() && !log.reclaimable() && !log.wantsReserve()
        && !(wasSynced && config.mode() instanceof SyncMode.Interval);
  }

  /**
   * For what was acknowledged before it was synced: it is synced now. Any thread.
   *
   * @param told on the loop: true as soon as all is synced that was acknowledged before this call; false at once: the log is closing
   */
  public void whenSynced(Loop loop, Consumer<Boolean> told) {
    SyncRequest wish = new SyncRequest(loop, told);
    if (closing) {
      wish.tell(false);
      return;
    }
    syncRequests.offer(wish);
    lane.wake();
  }

  /** True if appends are acknowledged before they are synced. Any thread. */
  public boolean syncsLater() {
    return !(config.mode() instanceof SyncMode.Always);
  }

  /** True while the disk has no room for another segment: leave the rest of this one to what frees space. Any thread. */
  public boolean spaceLow() {
    return spaceLow;
  }

  public long queueBytes() { return queueBytes.get(); }

  public Counters counters() { return counters; }

  /** Any thread. */
  public Progress progress() {
    Counters now = counters;
    return new Progress(queueBytes.get() > 0 && !diskFull, now.batches, now.syncs, syncNanosSum.get());
  }

  /** Writes, syncs and acknowledges all that was accepted, closes the log and ends the lane. Blocks. */
  public void close() {
    closing = true;
    lane.wake();
    lane.join();
  }

  private LogAdmission refuse(long bytes, LogAdmission why) {
    queueBytes.addAndGet(-bytes);
    return why;
  }

  private final class Work implements SerialWork {
    @Override
    public long step() {
      writing.lock();
      try {
        leftByLoop = false;
        return lockedStep();
      } finally {
        writing.unlock();
      }
    }

    private long lockedStep() {
      if (written) return finishBatch();
      takeSyncRequests();
      take();
      if (dropping && !batch.isEmpty()) return drop();
      if (!batch.isEmpty()) return writeBatch();
      if (closing && queueBytes.get() == 0) {
        closeLog();
        return ENDED;
      }
      if (syncDelayNanos() <= 0) sync();
      int segments = log.segmentCount();
      if (log.reclaimable()) log.reclaim();
      reserve();
      // A long log that has become garbage takes many steps, and an idle store brings no batches for them.
      if (log.segmentCount() < segments && log.reclaimable()) return 0;
      return Math.min(syncDelayNanos(), spaceLow ? retryNanos() : Long.MAX_VALUE);
    }

    @Override
    public boolean hasWork() { return closing || leftByLoop || !queue.isEmpty() || !syncRequests.isEmpty(); }
  }

  /** Whoever asks waits for it: one sync for all who have asked since the last one. */
  private void takeSyncRequests() {
    if (syncRequests.isEmpty()) return;
    List<SyncRequest> asked = new ArrayList<>();
    for (SyncRequest wish = syncRequests.poll(); wish != null; wish = syncRequests.poll()) asked.add(wish);
    sync();
    asked.forEach(wish -> wish.tell(true));
  }

  private void take() {
    long bytes = 0;
    while (bytes < config.batchBytesMax()) {
      Queued queued = queue.poll();
      if (queued == null) return;
      bytes += queued.bytes();
      if (parts.letsPass(queued.operation())) {
        addToBatch(queued);
      } else {
        parts.add(queued);
        queueBytes.addAndGet(-queued.bytes());
        offerRoom();
      }
    }
  }

  private void addToBatch(Queued queued) {
    batch.add(queued);
    operations.add(queued.operation());
  }

  private long writeBatch() {
    batchBeganNanos = nanoTime.getAsLong();
    if (!log.unsynced()) unsyncedSince = batchBeganNanos;
    if (log.write(operations) == WriteOutcome.NO_SPACE) {
      diskFull = true;
      lacksSpace();
      writeCompactions();
      dropping = closing;
      if (log.reclaimable()) log.reclaim();
      return batch.isEmpty() || dropping ? 0 : retryNanos();
    }
    diskFull = false;
    written = true;
    return 0;
  }

  private long finishBatch() {
    if (batchNeedsSync()) sync();
    acknowledgeBatch();
    if (config.mode() instanceof SyncMode.Interval && syncDelayNanos() <= 0) sync();
    if (log.reclaimable()) log.reclaim();
    reserve();
    return 0;
  }

  private boolean batchNeedsSync() {
    if (config.mode() instanceof SyncMode.Always) return true;
    for (int i = 0; i < operations.size(); i++) if (operations.get(i).forcesSync()) return true;
    return false;
  }

  private void acknowledgeBatch() {
    written = false;
    acknowledge(batch);
    batch.clear();
    operations.clear();
  }

  private long retryNanos() { return config.retryMillis() * NANOS_PER_MILLI; }

  /** After a failure not at once again: asking a full disk for room may be slow. */
  private void reserve() {
    if (spaceLow && nanoTime.getAsLong() - reserveFailedNanos < retryNanos()) return;
    if (log.reserve()) spaceLow = false;
    else lacksSpace();
  }

  private void lacksSpace() {
    spaceLow = true;
    reserveFailedNanos = nanoTime.getAsLong();
  }

  private long drop() {
    long bytes = 0;
    for (Queued queued : batch) bytes += queued.bytes();
    queueBytes.addAndGet(-bytes);
    batch.clear();
    operations.clear();
    return 0;
  }

  /** Lets the compactions among what is held go first; they fit in what every segment keeps free for them. */
  private void writeCompactions() {
    List<Queued> compactions = batch.stream().filter(held -> held.operation() instanceof LogOperation.Compact).toList();
    if (compactions.isEmpty()) return;
    if (log.write(compactions.stream().map(Queued::operation).toList()) == WriteOutcome.NO_SPACE) return;
    log.sync();
    acknowledge(compactions);
    batch.removeAll(compactions);
    operations.removeIf(operation -> operation instanceof LogOperation.Compact);
  }

  private void sync() {
    if (!log.unsynced()) return;
    long from = nanoTime.getAsLong();
    log.sync();
    long until = nanoTime.getAsLong();
    syncNanos.accept(until - from);
    syncNanosSum.addAndGet(until - (written && config.mode() instanceof SyncMode.Always ? batchBeganNanos : from));
    Counters now = counters;
    counters = new Counters(now.bytes, now.operations, now.batches, now.syncs + 1);
  }

  /** Nanoseconds until a sync is due: long when none is. */
  private long syncDelayNanos() {
    return switch (config.mode()) {
      case SyncMode.Interval interval when log.unsynced() -> interval.millis() * NANOS_PER_MILLI
          - (nanoTime.getAsLong() - unsyncedSince);
      case SyncMode.Always always -> Long.MAX_VALUE;
      case SyncMode.Interval interval -> Long.MAX_VALUE;
      case SyncMode.Never never -> Long.MAX_VALUE;
    };
  }

  private void acknowledge(List<Queued> done) {
    long bytes = 0;
    for (int i = 0; i < done.size(); i++) {
      bytes += done.get(i).bytes();
      ackTask(done.get(i).loop()).done.add(done.get(i));
    }
    queueBytes.addAndGet(-bytes);
    Counters now = counters;
    counters = new Counters(now.bytes + bytes, now.operations + done.size(), now.batches + 1, now.syncs);
    for (int i = 0; i < ackTasks.size(); i++) ackTasks.get(i).loop.execute(ackTasks.get(i));
    ackTasks.clear();
    offerRoom();
  }

  /** There are few loops: looking through the list beats hashing. */
  private AckTask ackTask(Loop loop) {
    for (int i = 0; i < ackTasks.size(); i++) if (ackTasks.get(i).loop == loop) return ackTasks.get(i);
    AckTask task = new AckTask(loop);
    ackTasks.add(task);
    return task;
  }

  /** All that one drain has to tell one loop. */
  private static final class AckTask implements Runnable {
    private final Loop loop;
    private final List<Queued> done = new ArrayList<>();

    AckTask(Loop loop) { this.loop = loop; }

    @Override
    public void run() {
      for (int i = 0; i < done.size(); i++) done.get(i).target().onDurable(done.get(i).operation());
    }
  }

  private void closeLog() {
    try {
      log.close();
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private void fail(Throwable failure, Consumer<Throwable> failed) {
    writing.lock();
    try {
      closing = true;
      queue.clear();
      batch.clear();
      operations.clear();
    } finally {
      writing.unlock();
    }
    failed.accept(failure);
  }
}
