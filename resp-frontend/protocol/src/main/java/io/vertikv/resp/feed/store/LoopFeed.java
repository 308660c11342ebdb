package io.vertikv.resp.feed.store;

import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.LeaderLogs;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The leaders of one loop, and the consumers that wait for their next commit. Used only on that loop. */
public final class LoopFeed {
  /** A leader, and what the last merge has learned of its logs. */
  static final class Led {
    /** The logs have no change between these timestamps, both excluded. */
    record Gap(long afterTs, long beforeTs) {}

    final LeaderLogs logs;
    /** Read and written by workers. */
    volatile Gap gap = new Gap(0, 0);

    Led(LeaderLogs logs) { this.logs = logs; }
  }

  private final Loop loop;
  private final Map<Long, Led> serving = new LinkedHashMap<>();
  /** Each task, with the timestamp after which a commit runs it. {@link WatchServer} bounds their number. */
  private final Map<Runnable, Long> watchers = new LinkedHashMap<>();
  /** A copy of the values of {@link #serving}; null after a change. */
  private List<Led> leaders;
  private long lastCommitTs;

  public LoopFeed(Loop loop) { this.loop = loop; }

  /** The region's replica begins to serve, or has taken over another region. */
  public void begins(long region, LeaderLogs logs) {
    ends(region);
    serving.put(region, new Led(logs));
    leaders = null;
  }

  public void ends(long region) {
    Led led = serving.remove(region);
    if (led == null) return;
    led.logs.end();
    leaders = null;
  }

  /** One of the leaders has committed a batch with this timestamp, or has found it as its region's last one. */
  public void committed(long ts) {
    lastCommitTs = Math.max(lastCommitTs, ts);
    if (watchers.isEmpty()) return;
    List<Runnable> due = watchers.keySet().stream().filter(watcher -> watchers.get(watcher) < ts).toList();
    due.forEach(watchers::remove);
    due.forEach(Runnable::run);
  }

  /** Any thread. */
  Loop loop() { return loop; }

  List<Led> leaders() {
    if (leaders == null) leaders = List.copyOf(serving.values());
    return leaders;
  }

  /** @param watcher runs once, perhaps within a region's turn, so it must only hand a task to a loop */
  void watch(long afterTs, Runnable watcher) {
    if (lastCommitTs > afterTs) watcher.run();
    else watchers.put(watcher, afterTs);
  }

  void unwatch(Runnable watcher) { watchers.remove(watcher); }
}
