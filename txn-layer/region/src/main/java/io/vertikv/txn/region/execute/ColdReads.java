package io.vertikv.txn.region.execute;

import io.vertikv.store.engine.EngineReader;
import io.vertikv.store.engine.ReadTier;
import io.vertikv.txn.mvcc.MvccReader;
import io.vertikv.txn.mvcc.Versioned;
import io.vertikv.txn.region.batch.KeyState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * A store's pool for reads of single keys that are not in memory. Any thread.
 *
 * <p>Requests take turns: a thread takes a batch from the first one, which then goes to the end of the queue. So a GET does not wait for
 * the whole of another client's MGET. A thread that leaves keys in the queue starts one more thread, as far as {@link ReadPace} allows, and
 * a thread that finds the queue empty ends. A batch that takes too long gives its remaining keys back.
 *
 * <p>A batch is read key by key. RocksDB's MultiGet saves only 6 to 15 % on hashed keys, cannot be broken off on a slow disk, and holds
 * all its blobs in memory at once.
 */
public final class ColdReads {
  /**
   * From so many waiting keys on, regions do not read ahead for a pipeline. The queue then grows only by the keys of one operation for
   * each connection.
   */
  static final int WAITING_KEYS_MAX = 1 << 16;
  /** After so long a pause, the last reads say nothing about the next ones. */
  private static final long IDLE_NANOS = 250_000_000;

  /**
   * @param running threads that read, one key each
   * @param waiting keys in the queue
   * @param reads   keys that were read since the start
   * @param nanos   what those reads took, without their time in the queue
   */
  public record Readings(int running, long waiting, long reads, long nanos) {}

  /** Keys of one request that one thread has taken. */
  private static final class Batch {
    final ColdRequest request;
    final List<KeyState> rows = new ArrayList<>();
    /** Of the first rows. */
    final List<Versioned> versions = new ArrayList<>();
    int reads;
    long bytes;
    long nanos;
    boolean failed;

    Batch(ColdRequest request) { this.request = request; }
  }

  private final EngineReader engine;
  private final Executor threads;
  private final LongSupplier nanoTime;
  // This object's lock guards all that follows.
  private final ReadPace pace;
  /** The requests that have waiting rows. */
  private final ArrayDeque<ColdRequest> queue = new ArrayDeque<>();
  private volatile long waiting;
  private int running;
  /** A thread was asked for and has not begun. */
  private boolean starting;
  private boolean closed;
  private long lastEndNanos;
  private long reads;
  private long nanos;

  /**
   * @param threads begins each task at once, on a thread of its own
   * @param depth   the most reads at once
   */
  public ColdReads(EngineReader engine, Executor threads, int depth, LongSupplier nanoTime) {
    this.engine = engine;
    this.threads = threads;
    this.nanoTime = nanoTime;
    this.pace = new ReadPace(depth);
  }

  public synchronized Readings readings() { return new Readings(running, waiting, reads, nanos); }

  /** No further batch begins. */
  public synchronized void close() { closed = true; }

  boolean isCrowded() { return waiting >= WAITING_KEYS_MAX; }

  void submit(List<ColdRequest> requests) {
    synchronized (this) {
      if (running == 0 && nanoTime.getAsLong() - lastEndNanos > IDLE_NANOS) pace.restart();
      for (ColdRequest request : requests) {
        queue.add(request);
        waiting += request.waiting.size();
      }
    }
    startThreadIfNeeded();
  }

  private void startThreadIfNeeded() {
    synchronized (this) {
      if (starting || closed || queue.isEmpty() || running >= pace.threads()) return;
      starting = true;
    }
    threads.execute(this::work);
  }

  private void work() {
    for (Batch batch = first(); batch != null; batch = after(batch)) {
      startThreadIfNeeded();
      try {
        read(batch);
        batch.request.deliver(batch.rows.subList(0, batch.versions.size()), batch.versions);
      } catch (RuntimeException failure) {
        batch.failed = true;
        batch.request.fail(failure);
      }
    }
  }

  private void read(Batch batch) {
    long beganNanos = nanoTime.getAsLong();
    for (KeyState row : batch.rows) {
      if (batch.request.isFull()) {
        batch.versions.add(null);
        continue;
      }
      Versioned newest = MvccReader.newest(engine, row.key, ReadTier.DISK);
      long bytes = newest.value() == null ? 0 : newest.value().length;
      batch.versions.add(batch.request.takes(bytes) ? newest : null);
      batch.reads++;
      batch.bytes += bytes;
      batch.nanos = nanoTime.getAsLong() - beganNanos;
      if (batch.nanos > 2 * ReadPace.BATCH_NANOS) return;
    }
  }

  private synchronized Batch first() {
    starting = false;
    return take();
  }

  private synchronized Batch after(Batch ended) {
    running--;
    reads += ended.reads;
    nanos += ended.nanos;
    lastEndNanos = nanoTime.getAsLong();
    if (!ended.failed) giveBack(ended.request, ended.rows.subList(ended.versions.size(), ended.rows.size()));
    if (ended.reads > 0) pace.batchEnded(ended.reads, ended.bytes, ended.nanos, !queue.isEmpty());
    return take();
  }

  private void giveBack(ColdRequest request, List<KeyState> unread) {
    if (unread.isEmpty()) return;
    if (request.waiting.isEmpty()) queue.add(request);
    unread.reversed().forEach(request.waiting::addFirst);
    waiting += unread.size();
  }

  /** Null: the thread is to end. */
  private Batch take() {
    if (closed || queue.isEmpty() || running >= pace.threads()) return null;
    ColdRequest request = queue.remove();
    Batch batch = new Batch(request);
    int keys = request.isFull() ? request.waiting.size() : Math.min(request.waiting.size(), pace.batchKeys());
    for (int i = 0; i < keys; i++) batch.rows.add(request.waiting.remove());
    if (!request.waiting.isEmpty()) queue.add(request);
    waiting -= keys;
    running++;
    return batch;
  }
}
