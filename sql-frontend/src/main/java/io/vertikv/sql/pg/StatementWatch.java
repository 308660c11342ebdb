package io.vertikv.sql.pg;

import com.sun.management.GarbageCollectorMXBean;
import com.sun.management.GcInfo;
import io.vertikv.sql.error.SqlError;
import io.vertikv.sql.error.SqlState;
import io.vertikv.sql.store.Waits;
import io.vertx.core.Vertx;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.lang.management.MemoryUsage;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Stops statements that take too long, and ends sessions that are idle for too long. The account of memory rests on estimates, and a
 * node has other uses for its heap. So the watch also stops a statement that allocates while the long-lived part of the heap fills.
 * It runs on the server's event loop, and only while there are connections.
 */
final class StatementWatch {
  private static final long TICK_MILLIS = 20;
  private static final double FULL_SHARE = 0.8;
  private static final double GROWTH_SHARE = 0.125;
  /** Concurrent start, remark, cleanup, the preparing and the first mixed collection. */
  private static final int G1_CYCLE_PAUSES = 5;
  /** A statement that has allocated less is not the cause. */
  private static final long SUSPECT_BYTES = 1 << 20;

  /** One connection's statements. */
  final class Watched {
    private final Thread thread;
    private final Waits waits;
    private final Consumer<SqlError> end;
    private boolean inTransaction;
    /** Odd while a statement runs. */
    private volatile long phase;
    private volatile long limitMillis;
    /** These belong to the loop. */
    private long seenPhase;
    private long millis;
    private long heapAtLeast;
    private long allocatedAtStart;
    /** The number of collections when the heap was found full; -1: it is not. */
    private long fullSince = -1;

    private Watched(Thread thread, Waits waits, Consumer<SqlError> end) {
      this.end = end;
      this.thread = thread;
      this.waits = waits;
    }

    /** On the connection's thread. @param ownMillis the session's limit; 0: none */
    synchronized void begin(long ownMillis) {
      limitMillis = ownMillis == 0 ? options.statementMillisMax() : Math.min(ownMillis, options.statementMillisMax());
      phase = (phase + 1) | 1;
    }

    /** The statement waits for admission. It can be stopped, but has no limit of time until {@link #begin}. */
    synchronized void queued() {
      limitMillis = 0;
    }

    synchronized void end() {
      phase += phase & 1;
      limitMillis = 0;
      waits.resume();
    }

    /** The connection ends unless a message comes in time. @param millisMax 0: no limit */
    synchronized void idle(long millisMax, boolean hasTransaction) {
      limitMillis = millisMax;
      inTransaction = hasTransaction;
    }

    /** Any thread. Does nothing between statements. */
    synchronized void stop(SqlError why) {
      if ((phase & 1) == 1) waits.stop(why);
    }

    private synchronized void look() {
      if (limitMillis == 0) return;
      if (phase != seenPhase) {
        seenPhase = phase;
        millis = 0;
        fullSince = -1;
        heapAtLeast = Long.MAX_VALUE;
        allocatedAtStart = threads.getThreadAllocatedBytes(thread.threadId());
      } else millis += TICK_MILLIS;
      if ((phase & 1) == 1) lookAtStatement();
      else if (millis >= limitMillis)
        end.accept(inTransaction
            ? SqlState.IDLE_IN_TRANSACTION_SESSION_TIMEOUT
                .error("terminating connection due to idle-in-transaction timeout")
            : SqlState.IDLE_SESSION_TIMEOUT.error("terminating connection due to idle-session timeout"));
    }

    private void lookAtStatement() {
      long heap = heap();
      heapAtLeast = Math.min(heapAtLeast, heap);
      if (heap <= heapMax * FULL_SHARE) fullSince = -1;
      if (millis >= limitMillis) stop(SqlState.QUERY_CANCELED.error("canceling statement due to statement timeout"));
      else if (heap > heapMax * FULL_SHARE && heap - heapAtLeast > heapMax * GROWTH_SHARE
          && threads.getThreadAllocatedBytes(thread.threadId()) - allocatedAtStart > SUSPECT_BYTES
          && collectedHeap() > heapMax * FULL_SHARE && staysFull())
        stop(SqlState.OUT_OF_MEMORY.error("out of memory: the server's heap is nearly full"));
    }

    /** When G1 fails to evacuate young regions, it keeps their garbage as old until its next marking and mixed collection. */
    private boolean staysFull() {
      if (!collectors.getFirst().getName().startsWith("G1")) return true;
      long pauses = collectors.stream().mapToLong(GarbageCollectorMXBean::getCollectionCount).sum();
      if (fullSince < 0) fullSince = pauses;
      return pauses - fullSince >= G1_CYCLE_PAUSES;
    }
  }

  private final Vertx vertx;
  private final SqlOptions options;
  private final com.sun.management.ThreadMXBean threads = (com.sun.management.ThreadMXBean) ManagementFactory
      .getThreadMXBean();
  private final List<MemoryPoolMXBean> longLived = ManagementFactory.getMemoryPoolMXBeans().stream()
      .filter(pool -> pool.getType() == MemoryType.HEAP && !pool.getName().matches(".*(Eden|Young).*")).toList();
  private final long heapMax = longLived.stream().mapToLong(pool -> pool.getUsage().getMax()).filter(max -> max > 0)
      .max().orElse(Runtime.getRuntime().maxMemory());
  private final List<GarbageCollectorMXBean> collectors = ManagementFactory
      .getPlatformMXBeans(GarbageCollectorMXBean.class);
  private final Set<Watched> all = new HashSet<>();
  private long timer;

  StatementWatch(Vertx vertx, SqlOptions options) {
    this.vertx = vertx;
    this.options = options;
  }

  private long heap() { return longLived.stream().mapToLong(pool -> pool.getUsage().getUsed()).sum(); }

  /** Without the garbage, as far as the collectors have found it. G1 frees long arrays in young collections too. */
  private long collectedHeap() {
    long least = longLived.stream().map(MemoryPoolMXBean::getCollectionUsage).filter(Objects::nonNull)
        .mapToLong(MemoryUsage::getUsed).sum();
    for (GarbageCollectorMXBean collector : collectors) {
      GcInfo last = collector.getName().contains("Young") ? collector.getLastGcInfo() : null;
      if (last != null)
        least = Math.min(least,
            longLived.stream().mapToLong(pool -> last.getMemoryUsageAfterGc().get(pool.getName()).getUsed()).sum());
    }
    return least;
  }

  Watched add(Thread thread, Waits waits, Consumer<SqlError> end) {
    if (all.isEmpty()) timer = vertx.setPeriodic(TICK_MILLIS, _ -> all.forEach(Watched::look));
    Watched watched = new Watched(thread, waits, end);
    all.add(watched);
    return watched;
  }

  void remove(Watched watched) {
    if (all.remove(watched) && all.isEmpty()) vertx.cancelTimer(timer);
  }
}
