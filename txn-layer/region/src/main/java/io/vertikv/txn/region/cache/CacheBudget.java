package io.vertikv.txn.region.cache;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/**
 * The memory that the version caches of all regions on a store share: a busy region has what the others do not use. An object
 * is changed by one thread only; each loop has its own ({@link #forAnotherLoop}).
 */
public final class CacheBudget {
  /** Above this part of the whole, regions that sleep give back what they hold. */
  private static final double TIGHT = 0.75;
  private static final int FILTERS_PART = 8;
  private static final int WATCHES_PART = 16;
  private static final long PROCESSOR_CACHE_BYTES = 1 << 20;
  private static final int ATTACHMENT_PART = 16;
  private static final double FAR = 1.1;
  /** A loop publishes its changes when they reach this part of the whole. */
  private static final int PENDING_PART = 4096;

  /** The misses are totals since the start: rows that exist, and were read from the engine while the cache was tight. */
  public record Readings(double usedShare, long missedRows, long missedBytes) {}

  private static final class Misses {
    final LongAdder rows = new LongAdder();
    final LongAdder bytes = new LongAdder();
  }

  private final long bytesMax;
  private final Misses misses;
  private final AtomicLong used;
  /** The part of it that {@link EvictedKeys} take, which eviction does not free. */
  private final AtomicLong filters;
  /** The same of {@link AbsentVersions}. */
  private final AtomicLong watches;
  /** Not yet added to {@link #used}: loops that updated it for every row would contend for it. */
  private long pending;

  public CacheBudget(long bytesMax) {
    this(bytesMax, new AtomicLong(), new AtomicLong(), new AtomicLong(), new Misses());
  }

  private CacheBudget(long bytesMax, AtomicLong used, AtomicLong filters, AtomicLong watches, Misses misses) {
    this.misses = misses;
    this.filters = filters;
    this.watches = watches;
    this.bytesMax = bytesMax;
    this.used = used;
  }

  /** The same budget. Any thread. */
  public CacheBudget forAnotherLoop() {
    return new CacheBudget(bytesMax, used, filters, watches, misses);
  }

  void use(long deltaBytes) {
    pending += deltaBytes;
    if (Math.abs(pending) < bytesMax / PENDING_PART) return;
    used.addAndGet(pending);
    pending = 0;
  }

  /** A value was read from the engine. A cache with room is only being filled. */
  void missed(int valueBytes) {
    if (!isTight()) return;
    misses.rows.increment();
    misses.bytes.add(valueBytes);
  }

  /** Of the whole store. Any thread. */
  public Readings readings() {
    return new Readings((double) used.get() / Math.max(1, bytesMax), misses.rows.sum(), misses.bytes.sum());
  }

  /** False: nothing was taken. */
  boolean takeForFilter(long bytes) {
    long most = bytesMax / FILTERS_PART - bytes;
    boolean fits = filters.getAndUpdate(taken -> taken <= most ? taken + bytes : taken) <= most;
    if (fits) use(bytes);
    return fits;
  }

  void releaseFilter(long bytes) {
    filters.addAndGet(-bytes);
    use(-bytes);
  }

  boolean hasRoomForWatches() { return watches.get() <= bytesMax / WATCHES_PART; }

  void useForWatches(long deltaBytes) {
    watches.addAndGet(deltaBytes);
    use(deltaBytes);
  }

  /** A row that is written all the time is never evicted, so its attachment must be refused instead. */
  boolean takesAttachment(int bytes) {
    return bytes <= bytesMax / ATTACHMENT_PART && !isFarOver();
  }

  boolean isOver() { return usedBytes() > bytesMax; }

  long excessBytes() { return usedBytes() - bytesMax; }

  /** Large rows come faster than small steps take them away. */
  boolean isFarOver() {
    return usedBytes() > FAR * bytesMax;
  }

  public boolean isTight() { return usedBytes() > TIGHT * bytesMax; }

  /** Any thread. */
  boolean exceedsProcessorCache() {
    return used.get() > PROCESSOR_CACHE_BYTES;
  }

  long usedBytes() { return used.get() + pending; }
}
