package io.vertikv.proof.sim.node;

import io.vertikv.proof.sim.kernel.SimViolation;
import io.vertikv.proof.sim.profile.SimFeature;
import io.vertikv.store.engine.Engine;
import io.vertikv.store.group.LogBounds;
import io.vertikv.store.group.LogCompactor;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.raftlog.SegmentedLog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;

/**
 * Runs a store's {@link LogCompactor}, and checks that the log is bounded: while its files exceed their bound, entries that the engine has flushed
 * do not outlast a few checks. Checks are counted instead of time, because faults may stop the store's threads.
 */
final class SimLogKeeper {
  private static final int CHECKS_OVER_BOUND_MAX = 4;

  private final long store;
  private final SimCluster cluster;
  private final Engine engine;
  private final SegmentedLog log;
  private final LogBounds bounds;
  private final LogCompactor compactor;
  private final Map<RaftGroup, LogCompactor.Replica> replicas = new LinkedHashMap<>();
  /** Up to where each group could have been cut when the files went over their bound. */
  private final Map<RaftGroup, Long> removable = new LinkedHashMap<>();
  private int checksOverBound;
  private boolean checking;
  private int loopsCutting;

  SimLogKeeper(long store, SimCluster cluster, Engine engine, SegmentedLog log, Executor workers) {
    this.store = store;
    this.cluster = cluster;
    this.engine = engine;
    this.log = log;
    bounds = cluster.profile().logBounds();
    compactor = new LogCompactor(engine, check -> workers.execute(() -> run(check)), log, () -> bounds, () -> true);
    if (cluster.has(SimFeature.LONG_ABSENCES)) cluster.retainedLogs().watch(compactor);
  }

  void add(LogCompactor.Replica replica) {
    replicas.put(replica.group(), replica);
    compactor.add(replica);
  }

  void remove(RaftGroup group) {
    replicas.remove(group);
    compactor.remove(group);
  }

  /** Begins a check, unless the cuts of the last one are still under way. */
  void check() {
    if (checking) return;
    checking = true;
    compactor.check();
  }

  private void run(Runnable check) {
    checksOverBound = log.usage().fileBytes() >= bounds.fileBytes() ? checksOverBound + 1 : 0;
    if (checksOverBound == 1) {
      replicas.forEach((group, replica) -> removable.put(group,
          Math.min(group.appliedIndex(), replica.flushedIndex().applyAsLong(engine))));
    }
    check.run();
    List<Loop> loops = replicas.values().stream().map(LogCompactor.Replica::loop).distinct().toList();
    checking = !loops.isEmpty();
    loopsCutting = loops.size();
    loops.forEach(loop -> loop.execute(this::loopHasCut));
  }

  private void loopHasCut() {
    if (--loopsCutting > 0) return;
    checking = false;
    removable.keySet().removeIf(group -> checksOverBound == 0 || group.isRetired() || group.restoring());
    if (checksOverBound < CHECKS_OVER_BOUND_MAX) return;
    long kept = removable.entrySet().stream().mapToLong(each -> log.group(each.getKey().id())
        .bytes(each.getKey().retention().compacted() + 1, each.getValue() + 1)).sum();
    SimViolation.check(kept <= bounds.sparedBytes(), "store %s keeps %s flushed bytes in a log of %s, beyond %s", store,
        kept, log.usage(), bounds);
    cluster.trace().note(store, "keeps nothing for peers in a log beyond its bound", kept, 0);
    checksOverBound = 0;
    removable.clear();
  }
}
