package io.vertikv.txn.coordinate;

import io.vertikv.placement.time.Timestamps;
import io.vertikv.store.bytes.KeyRange;
import io.vertikv.txn.mvcc.HistoryHold;
import io.vertikv.txn.mvcc.HistoryScope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * The open snapshots of this node, and the history that they need. The first snapshot of some keys waits for a round in which their stores
 * are asked to keep history, and takes its timestamp afterwards. The demand outlasts the last snapshot by {@link #LINGER_NANOS}, and
 * snapshots in that time need no round. Any thread.
 */
public final class ReadTimestamps {
  public static final long AGE_MILLIS_DEFAULT = 3_600_000;
  static final long LINGER_NANOS = TimeUnit.SECONDS.toNanos(3);
  /** With so many different demands, a further snapshot of a range demands all keys. */
  static final int DEMANDS_MAX = 64;

  /** Announces {@link #demand} to the stores. */
  public interface Rounds {
    /** Any thread. @param done runs on any thread, after a round that began after this call and has asked the stores of the range */
    void request(KeyRange range, Runnable done);

    /** The monotonic clock of grants and of lingering. Any thread. */
    long nanoTime();
  }

  /** An open snapshot. Used on one loop. */
  public final class Snapshot {
    private final Demand demand;
    private long ts;
    private boolean released;

    private Snapshot(Demand demand, long ts) {
      this.demand = demand;
      this.ts = ts;
      count(demand, ts, 1);
    }

    public long ts() { return ts; }

    public HistoryScope scope() { return demand.keys.scope(); }

    /** Its history may go. Further calls do nothing. */
    public void release() {
      if (!released) count(demand, ts, -1);
      released = true;
    }
  }

  /** The snapshots of the same keys. */
  private static final class Demand {
    final SnapshotKeys keys;
    /** Timestamps with the number of snapshots there. */
    final TreeMap<Long, Integer> open = new TreeMap<>();
    long lastTakenNanos;
    /** The last result of {@link ReadTimestamps#demand} has included these keys. */
    boolean announced;
    /** How often the keys were left out of that result: a round from before grants nothing. */
    long withdrawals;
    /** The stores are known to keep the history of the keys, until that time. */
    boolean granted;
    long grantedUntilNanos;

    Demand(SnapshotKeys keys) { this.keys = keys; }

    boolean isGranted(long nowNanos) { return granted && nowNanos - grantedUntilNanos < 0; }
  }

  private final long ageMillisMax;
  private final Map<SnapshotKeys, Demand> demands = new LinkedHashMap<>();
  /** Null: no store is asked, and only its retention keeps history. */
  private Rounds rounds;
  /** Every later snapshot has a greater timestamp, unless it names one. */
  private long latestTs;
  /** A store has given up the history before this timestamp. */
  private long abandonedTs;
  private long openCount;

  public ReadTimestamps() { this(AGE_MILLIS_DEFAULT); }

  /** @param ageMillisMax an older snapshot holds no history, and fails once the versions that it needs are gone */
  public ReadTimestamps(long ageMillisMax) {
    this.ageMillisMax = ageMillisMax;
  }

  /** Before the first snapshot. */
  public void announceBy(Rounds announcer) { rounds = announcer; }

  /** See {@link Coordinator#snapshot}. */
  void take(Coordinator home, SnapshotKeys keys, long moment, Consumer<Snapshot> told) {
    boolean needsHistory = keys.scope() != HistoryScope.NONE && rounds != null;
    Snapshot covered = needsHistory && moment == 0 ? openIfGranted(keys) : null;
    home.now(now -> {
      if (covered != null) {
        told.accept(moved(covered, now));
        return;
      }
      long wanted = moment > 0 ? moment : Timestamps.minusMillis(now, -moment);
      if (wanted > now) {
        told.accept(null);
        return;
      }
      Snapshot snapshot = open(keys, wanted, now);
      if (!needsHistory) told.accept(snapshot);
      else
        rounds.request(snapshot.demand.keys.range(), () -> home.loop().execute(() -> {
          if (moment == 0) home.now(later -> told.accept(moved(snapshot, later)));
          else told.accept(snapshot);
        }));
    });
  }

  /** Until it has its timestamp, the snapshot holds an earlier one. Null: a round is needed. */
  private synchronized Snapshot openIfGranted(SnapshotKeys keys) {
    if (!isGranted(SnapshotKeys.ALL) && !isGranted(keys)) return null;
    return open(keys, Math.max(latestTs, abandonedTs), latestTs);
  }

  private boolean isGranted(SnapshotKeys keys) {
    Demand demand = demands.get(keys);
    return demand != null && demand.isGranted(rounds.nanoTime());
  }

  private synchronized Snapshot open(SnapshotKeys keys, long ts, long nowTs) {
    latestTs = Math.max(latestTs, nowTs);
    boolean tooMany = keys.isRange() && demands.size() >= DEMANDS_MAX && !demands.containsKey(keys);
    Demand demand = demands.computeIfAbsent(tooMany ? SnapshotKeys.ALL : keys, Demand::new);
    if (rounds != null) demand.lastTakenNanos = rounds.nanoTime();
    return new Snapshot(demand, ts);
  }

  private synchronized Snapshot moved(Snapshot snapshot, long nowTs) {
    latestTs = Math.max(latestTs, nowTs);
    count(snapshot.demand, snapshot.ts, -1);
    count(snapshot.demand, nowTs, 1);
    snapshot.ts = nowTs;
    return snapshot;
  }

  private synchronized void count(Demand demand, long ts, int more) {
    demand.open.merge(ts, more, (count, added) -> count + added == 0 ? null : count + added);
    openCount += more;
  }

  /** What the stores are to keep for this node. The caller sends it to them, so the keys that it leaves out lose their grant. */
  public synchronized HistoryHold demand(long nowMillis) {
    long leastTs = leastTs(nowMillis);
    HistoryHold all = HistoryHold.NO_SNAPSHOTS;
    for (Demand demand : demands.values()) {
      if (demand.keys.scope() == HistoryScope.NONE) continue;
      Long oldest = demand.open.ceilingKey(leastTs);
      demand.announced = oldest != null || rounds.nanoTime() - demand.lastTakenNanos < LINGER_NANOS;
      if (demand.announced) {
        all = all.and(demand.keys.holdFrom(oldest == null ? Math.max(latestTs, leastTs) : oldest));
      } else {
        demand.granted = false;
        demand.withdrawals++;
      }
    }
    demands.values().removeIf(demand -> !demand.announced && demand.open.isEmpty());
    return all;
  }

  /**
   * Call it right after {@link #demand}, and run the result when the stores of these ranges have answered.
   *
   * @param untilNanos how long their answers can be relied on
   */
  public Runnable grant(List<KeyRange> ranges, long untilNanos) {
    return grantIf(demand -> ranges.contains(demand.keys.range()), untilNanos);
  }

  /** As {@link #grant}, for a round that repeats the demand to all stores that have it. */
  public Runnable renew(long untilNanos) {
    return grantIf(demand -> demand.isGranted(rounds.nanoTime()), untilNanos);
  }

  private synchronized Runnable grantIf(Predicate<Demand> asked, long untilNanos) {
    Map<Demand, Long> withdrawalsBefore = new LinkedHashMap<>();
    for (Demand demand : demands.values())
      if (demand.announced && asked.test(demand)) withdrawalsBefore.put(demand, demand.withdrawals);
    return () -> {
      synchronized (this) {
        withdrawalsBefore.forEach((demand, withdrawals) -> {
          if (demand.withdrawals != withdrawals) return;
          demand.granted = true;
          demand.grantedUntilNanos = untilNanos;
        });
      }
    };
  }

  /** A store keeps no history before this timestamp, so older snapshots need none from the others either. */
  public synchronized void abandonBefore(long ts) {
    abandonedTs = Math.max(abandonedTs, ts);
  }

  /** The timestamp of the oldest snapshot that holds history; 0: there is none. */
  public synchronized long oldest(long nowMillis) {
    long leastTs = leastTs(nowMillis);
    return demands.values().stream().map(each -> each.open.ceilingKey(leastTs)).filter(Objects::nonNull)
        .min(Long::compare)
        .orElse(0L);
  }

  /** The number of open snapshots, including those that are too old to hold history. */
  public synchronized long count() {
    return openCount;
  }

  private long leastTs(long nowMillis) {
    return Math.max(abandonedTs, Timestamps.of(Math.max(0, nowMillis - ageMillisMax), 0));
  }
}
