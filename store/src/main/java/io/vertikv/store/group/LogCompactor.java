package io.vertikv.store.group;

import io.vertikv.store.engine.Engine;
import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.group.LogRetention.StateSize;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.LogUsage;
import io.vertikv.store.raftlog.SegmentedLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Gatherers;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts the log of every group below what its engine has flushed and other replicas have ({@link LogRetention}), keeps the store's log within
 * its bounds ({@link LogPressure}), and makes the engine flush when the log has grown by much.
 * It also flushes what a restart would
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
   * @param size estimates from the engine what a snapshot would hold
   * @param pinned a snapshot under way needs the entries above it; asked on the loop
   */
  public record Replica(RaftGroup group, Loop loop, ToLongFunction<Engine> flushedIndex,
      Function<Engine, StateSize> size,
      LongSupplier pinned) {}

  /** There may be thousands, and what one check leaves out the next ones look at. */
  private static final int REPLICAS_PER_CHECK = 250;
  /** Regions often come by the dozen, and one flush is for all. */
  private static final int CHECKS_PER_NEW_REGIONS = 10;
  static final int CHECKS_PER_FLUSH = 300;
  /** Entries that are not flushed cannot be cut, so near the bound on entries they may take only this part of it. */
  private static final int UNFLUSHED_ENTRIES_PART = 8;

  private final Engine engine;
  private final Executor workers;
  private final SegmentedLog log;
  private final Supplier<LogBounds> bounds;
  private final BooleanSupplier roomToFlush;
  private final AtomicBoolean running = new AtomicBoolean();
  /** The replica whose turn is next comes first. Guarded by this object's lock. */
  private final SequencedMap<RaftGroup, Replica> replicas = new LinkedHashMap<>();
  /** The replicas that keep entries for peers, with their bytes. Guarded by this object's lock, as is each change of the sum. */
  private final Map<RaftGroup, Long> retaining = new LinkedHashMap<>();
  private volatile long retainedBytes;
  private final AtomicLong abandonments = new AtomicLong();
  private volatile boolean newRegions;
  /** Of the check that is running: how many saw new regions since the last flush for such. */
  private int checksWithNew;
  private int checksSinceFlush;
  /** Of the check that is running: what had been appended at the last flush for the log's size. */
  private long appendedAtFlush;
  private long entriesAtFlush;
  /** Of the check that is running: whether the last one has met a log with applied entries. */
  private boolean hasEntries;

  /**
   * @param bounds      what the log may take at the moment; callable from any thread
   * @param roomToFlush whether the disk has room for what the engine holds in memory; callable from any thread
   */
  public LogCompactor(Engine engine, Executor workers, SegmentedLog log, Supplier<LogBounds> bounds,
      BooleanSupplier roomToFlush) {
    this.engine = engine;
    this.workers = workers;
    this.log = log;
    this.bounds = bounds;
    this.roomToFlush = roomToFlush;
  }

  /** Any thread. */
  public synchronized void add(Replica replica) { replicas.put(replica.group(), replica); }

  /** Any thread: the group's replica is destroyed. */
  public synchronized void remove(RaftGroup group) {
    replicas.remove(group);
    count(group, 0);
  }

  /** Any thread: regions have split off whose beginning is not flushed. */
  public void newRegions() {
    newRegions = true;
  }

  /** What is kept only for peers, as of each replica's last turn. Any thread. */
  public long retainedBytes() {
    return retainedBytes;
  }

  /** How often entries were cut that a peer may have lacked. Any thread. */
  public long abandonments() {
    return abandonments.get();
  }

  public void check() {
    if (!running.compareAndSet(false, true)) return;
    workers.execute(() -> {
      try {
        check(log.usage(), bounds.get());
      } finally {
        running.set(false);
      }
    });
  }

  private void check(LogUsage usage, LogBounds now) {
    log.rewriteAbove(now.exhausted() ? 0 : now.pressureBytes());
    // A flush does not shrink a log that is kept for peers, so only its growth asks for another.
    boolean grown = now.exhausted() || usage.appendedBytes() - appendedAtFlush > now.flushBytes();
    boolean tooLarge = grown && usage.liveBytes() > now.flushBytes();
    boolean needsCut = tooLarge || hasTooManyEntries(usage, now);
    boolean flushed = (flushIsDue() | needsCut) && roomToFlush.getAsBoolean() && flushed();
    if (flushed && needsCut) {
      appendedAtFlush = usage.appendedBytes();
      entriesAtFlush = usage.appendedEntries();
    }
    List<Replica> pressed = now.exhausted() && tooLarge ? all() : underPressure(new LogPressure(usage, now));
    cut(new LinkedHashSet<>(pressed), flushed && needsCut ? Integer.MAX_VALUE : REPLICAS_PER_CHECK);
  }

  private boolean hasTooManyEntries(LogUsage usage, LogBounds now) {
    long part = now.entries() / UNFLUSHED_ENTRIES_PART;
    return usage.liveEntries() > now.entries() - 2 * part && usage.appendedEntries() - entriesAtFlush > part;
  }

  private List<Replica> underPressure(LogPressure pressure) {
    return pressure.isPresent() ? pressure.toCut(retaining(), each -> each.group().retention().retained()) : List.of();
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

  /**
   * Each loop gets one task for all its replicas, because waking it costs more than a cut.
   *
   * @param pressed the replicas that keep nothing for their peers
   * @param turns   how many others are looked at
   */
  private void cut(Set<Replica> pressed, int turns) {
    SequencedSet<Replica> due = new LinkedHashSet<>(pressed);
    for (Replica replica : next(turns)) if (replica.group().mayCompact()) due.add(replica);
    Map<Loop, List<Runnable>> cuts = new LinkedHashMap<>();
    for (Replica replica : due)
      cuts.computeIfAbsent(replica.loop(), _ -> new ArrayList<>()).add(prepareCut(replica, pressed.contains(replica)));
    hasEntries = !cuts.isEmpty();
    cuts.forEach((loop, all) -> all.stream().gather(Gatherers.windowFixed(REPLICAS_PER_CHECK))
        .forEach(some -> loop.execute(() -> some.forEach(Runnable::run))));
  }

  /** Reads the engine, and returns the task for the replica's loop. */
  private Runnable prepareCut(Replica replica, boolean pressed) {
    LogRetention retention = replica.group().retention();
    long flushed = replica.flushedIndex().applyAsLong(engine);
    StateSize size = retention.wantsSize() ? replica.size().apply(engine) : null;
    return () -> {
      long before = retention.abandonments();
      if (size != null) retention.estimated(size);
      replica.group().compact(flushed, replica.pinned().getAsLong(), pressed);
      abandonments.addAndGet(retention.abandonments() - before);
      count(replica.group(), retention.retained().bytes());
    };
  }

  private synchronized void count(RaftGroup group, long bytes) {
    Long before = bytes > 0 && replicas.containsKey(group) ? retaining.put(group, bytes) : retaining.remove(group);
    retainedBytes += retaining.getOrDefault(group, 0L) - (before == null ? 0 : before);
  }

  private synchronized List<Replica> all() { return List.copyOf(replicas.values()); }

  private synchronized List<Replica> retaining() { return retaining.keySet().stream().map(replicas::get).toList(); }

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
