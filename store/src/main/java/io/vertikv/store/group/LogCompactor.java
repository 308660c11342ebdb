package io.vertikv.store.group;

import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.loop.Loop;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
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
  private final List<Replica> replicas = new CopyOnWriteArrayList<>();
  /** Of the check that is running: where the last one ended. */
  private int next;
  private volatile boolean newRegions;
  /** Of the check that is running: how many saw new regions since the last flush for such. */
  private int checksWithNew;
  private int checksSinceFlush;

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
  public void add(Replica replica) { replicas.add(replica); }

  /** Any thread: the group's replica is destroyed. */
  public void remove(RaftGroup group) {
    replicas.removeIf(replica -> replica.group() == group);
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
    boolean old = ++checksSinceFlush >= CHECKS_PER_FLUSH
        && replicas.stream().anyMatch(each -> each.group().mayCompact());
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

  private void cut(boolean pressed) {
    List<Replica> all = List.copyOf(replicas);
    int count = pressed ? all.size() : Math.min(all.size(), REPLICAS_PER_CHECK);
    for (int i = 0; i < count; i++) cut(all.get((next + i) % all.size()), pressed);
    next = all.isEmpty() ? 0 : (next + count) % all.size();
  }

  private void cut(Replica replica, boolean pressed) {
    if (!pressed && !replica.group().mayCompact()) return;
    long flushed = replica.flushedIndex().applyAsLong(engine);
    replica.loop().execute(() -> replica.group().compact(flushed, replica.pinned().getAsLong(), pressed));
  }
}
