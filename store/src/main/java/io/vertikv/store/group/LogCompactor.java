package io.vertikv.store.group;

import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.loop.Loop;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts the log of every group below what its engine has flushed and other replicas have, and makes the engine flush when
 * the log has grown too large; then replicas that are behind are no reason to keep it any more. It also flushes what a restart would
 * take long to do again: new regions, which are made one after the other, and whatever was applied minutes ago, which may be a little in
 * each of thousands. A flush that the disk has no
 * room for would fail, and applying would wait for it: then the log has to grow. Checks run on a worker, one at a time; any thread
 * may ask for one.
 */
public final class LogCompactor {
  private static final Logger LOG = LoggerFactory.getLogger(LogCompactor.class);

  /**
   * A replica whose log is to be cut.
   *
   * @param flushedIndex reads from the engine what of it would survive a crash
   * @param pinned entries above it are needed; asked on the loop
   */
  public record Replica(RaftGroup group, Loop loop, ToLongFunction<Engine> flushedIndex, LongSupplier pinned) {}

  /** There may be thousands, and what one check leaves out the next ones look at. */
  private static final int REPLICAS_PER_CHECK = 250;
  /** Regions often come by the dozen, and one flush is for all. */
  private static final int CHECKS_PER_NEW_REGIONS = 10;
  static final int CHECKS_PER_FLUSH = 300;

  private final Engine engine;
  private final Executor workers;
  private final LongSupplier logBytes;
  private final LongSupplier logBytesMax;
  private final BooleanSupplier roomToFlush;
  private final AtomicBoolean running = new AtomicBoolean();
  /** The replica whose turn is next comes first. Guarded by this object's lock. */
  private final SequencedMap<RaftGroup, Replica> replicas = new LinkedHashMap<>();
  private volatile boolean newRegions;
  /** Of the check that is running: how many saw new regions since the last flush for such. */
  private int checksWithNew;
  private int checksSinceFlush;
  /** Of the check that is running: whether the last one has met a log with applied entries. */
  private boolean hasEntries;

  /**
   * @param logBytes    live bytes of the log right now; callable from any thread
   * @param logBytesMax what it may have at the moment; callable from any thread
   * @param roomToFlush whether the disk has room for what the engine holds in memory; callable from any thread
   */
  public LogCompactor(Engine engine, Executor workers, LongSupplier logBytes, LongSupplier logBytesMax,
      BooleanSupplier roomToFlush) {
    this.engine = engine;
    this.workers = workers;
    this.logBytes = logBytes;
    this.logBytesMax = logBytesMax;
    this.roomToFlush = roomToFlush;
  }

  /** Any thread. */
  public synchronized void add(Replica replica) { replicas.put(replica.group(), replica); }

  /** Any thread: the group's replica is destroyed. */
  public synchronized void remove(RaftGroup group) {
    replicas.remove(group);
  }

  /** Any thread: regions have split off whose beginning is not flushed. */
  public void newRegions() {
    newRegions = true;
  }

  public void check() {
    if (!running.compareAndSet(false, true)) return;
    workers.execute(() -> {
      try {
        boolean tooLarge = logBytes.getAsLong() > logBytesMax.getAsLong();
        boolean flushed = (flushIsDue() | tooLarge) && roomToFlush.getAsBoolean() && flushed();
        cut(tooLarge && flushed);
      } finally {
        running.set(false);
      }
    });
  }

  private boolean flushIsDue() {
    boolean young = newRegions && ++checksWithNew >= CHECKS_PER_NEW_REGIONS;
    boolean old = ++checksSinceFlush >= CHECKS_PER_FLUSH && hasEntries;
    if (!young && !old) return false;
    newRegions = false;
    checksWithNew = 0;
    checksSinceFlush = 0;
    return true;
  }

  /** False: the room has gone meanwhile. */
  private boolean flushed() {
    try {
      engine.flush();
      return true;
    } catch (EngineFailure failure) {
      if (failure.kind() != EngineFailure.Kind.DISK_FULL) throw failure;
      LOG.warn("the log cannot be truncated: the disk has no room for what the engine holds in memory");
      return false;
    }
  }

  /** Each loop gets one task for all its replicas, because waking it costs more than a cut. */
  private void cut(boolean pressed) {
    Map<Loop, List<Runnable>> cuts = new LinkedHashMap<>();
    for (Replica replica : next(pressed ? Integer.MAX_VALUE : REPLICAS_PER_CHECK)) {
      if (!pressed && !replica.group().mayCompact()) continue;
      long flushed = replica.flushedIndex().applyAsLong(engine);
      cuts.computeIfAbsent(replica.loop(), _ -> new ArrayList<>())
          .add(() -> replica.group().compact(flushed, replica.pinned().getAsLong(), pressed));
    }
    hasEntries = !cuts.isEmpty();
    cuts.forEach((loop, all) -> all.stream().gather(Gatherers.windowFixed(REPLICAS_PER_CHECK))
        .forEach(some -> loop.execute(() -> some.forEach(Runnable::run))));
  }

  private synchronized List<Replica> next(int max) {
    List<Replica> next = new ArrayList<>();
    for (int left = Math.min(max, replicas.size()); left > 0; left--) {
      Replica replica = replicas.pollFirstEntry().getValue();
      replicas.putLast(replica.group(), replica);
      next.add(replica);
    }
    return next;
  }
}
