package io.vertikv.store.engine.rocks;

import io.vertikv.store.engine.EngineFailure;
import io.vertikv.store.engine.EngineStats;
import io.vertikv.store.engine.HealthListener;
import io.vertikv.store.engine.HealthListener.WriteStall;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status.Code;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns gauges and failed calls into news.
 *
 * <p>RocksDB could call Java from its own threads (event listeners, or function pointers made by the foreign-function
 * interface), and nothing here lets it. A JVM that halts or exits stops such a thread in the call, and then waits for
 * ever in RocksDB's static destructors, which join it: a store that wants to die would not (seen with halt and exit
 * during a flush, 11.8 on Java 25). Besides, rocksdbjni drops most background errors: it knows four of RocksDB's reasons.
 *
 * <p>A flush or compaction that fails for want of room is no failure of the engine: RocksDB tries again when there is some
 * (its SstFileManager looks every five seconds), and refuses writes meanwhile where it cannot wait for that. It counts those
 * like any other, and every refusal to begin a compaction that is too large for the disk besides. What counts is whether it
 * still takes writes: after a failure that it cannot mend it takes none, and says why.
 */
final class RocksHealth {
  private static final Logger LOG = LoggerFactory.getLogger(RocksHealth.class);

  /** There is about one look a second, and RocksDB tries again as often. */
  private static final int QUIET_LOOKS = 60;

  private final HealthListener listener;
  private final RocksCall probe;
  private final Runnable damaged;
  /** Background errors that are known. */
  private final AtomicLong errors = new AtomicLong();
  /** Since the last failure for want of room. */
  private final AtomicInteger quietLooks = new AtomicInteger(QUIET_LOOKS);
  private final AtomicBoolean failed = new AtomicBoolean();
  private final AtomicLong lastVersion = new AtomicLong();
  private final AtomicReference<WriteStall> lastStall = new AtomicReference<>(WriteStall.NONE);

  /**
   * @param probe fails as any write would, and may not block
   * @param damaged runs before the listener hears of a failure for damaged data
   */
  RocksHealth(HealthListener listener, RocksCall probe, Runnable damaged) {
    this.damaged = damaged;
    this.listener = listener;
    this.probe = probe;
  }

  /** The first failure is told; what follows from it is not news. Returns the failure, to be thrown. */
  EngineFailure failed(EngineFailure failure) {
    if (failure.kind() == EngineFailure.Kind.CORRUPTION) damaged.run();
    if (failed.compareAndSet(false, true)) listener.failed(failure);
    return failure;
  }

  /** The version is a number that changes with every flush of META, and at other times. */
  void seen(EngineStats stats, long version) {
    lookForFailures(stats.backgroundErrors());
    if (lastStall.getAndSet(stats.stall()) != stats.stall()) listener.stallChanged(stats.stall());
    if (lastVersion.getAndSet(version) != version) listener.flushed();
  }

  private void lookForFailures(long now) {
    int quiet = quietLooks.get();
    if (errors.getAndSet(now) == now) {
      quietLooks.set(Math.min(quiet + 1, QUIET_LOOKS));
    } else if (lacksRoom()) {
      quietLooks.set(0);
      if (quiet == QUIET_LOOKS)
        LOG.warn("the disk has no room for a flush or a compaction: retrying until it has");
    }
  }

  /** False: the engine has failed for good. */
  private boolean lacksRoom() {
    try {
      probe.run();
      return true;
    } catch (RocksDBException refused) {
      if (refused.getStatus() != null && refused.getStatus().getCode() == Code.Incomplete) return true;
      EngineFailure failure = RocksFailures.of("flush or compaction", refused);
      if (failure.kind() == EngineFailure.Kind.DISK_FULL) return true;
      failed(failure);
      return false;
    }
  }
}
