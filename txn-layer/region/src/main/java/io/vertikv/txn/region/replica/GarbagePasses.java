package io.vertikv.txn.region.replica;

import io.vertikv.store.loop.Loop;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;

/**
 * Lets each replica of a loop, leader or not, go through what it has forgotten of replaced versions: once, as soon as all of that
 * may go. One replica at a time, and none again at once. Used only on that loop.
 */
public final class GarbagePasses {
  private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);
  /** Without a retention, a pass leaves little behind for the next one to read again. */
  private static final long ON_DEMAND_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(3);
  /** Of the replicas that wait, so many are asked in each look whether their time has come. */
  private static final int WAITING_PER_LOOK = 250;

  /** What one replica has forgotten and not gone through; of one that was just opened nobody knows. */
  private static final class Forgotten {
    /** As the replica counted when this began to wait, and its last timestamp then: all of it was replaced by that time. */
    private long count;
    private long beforeTs;
    private long restsSinceNanos;

    void await(long counted, long appliedTs) {
      count = counted;
      beforeTs = appliedTs;
    }
  }

  private final Loop loop;
  private final RegionHost host;
  private final Map<RegionHost.Hosted, Forgotten> replicas = new HashMap<>();
  /** The replicas that have forgotten versions which may not go yet. */
  private final SequencedSet<RegionHost.Hosted> waiting = new LinkedHashSet<>();
  private final SequencedSet<RegionHost.Hosted> due = new LinkedHashSet<>();
  /** The replica that is gone through; null: none. */
  private RegionHost.Hosted scanned;

  public GarbagePasses(Loop loop, RegionHost host) {
    this.loop = loop;
    this.host = host;
  }

  /** About once a second. @param changed the replicas that are new, or may have forgotten more */
  public void look(Collection<RegionHost.Hosted> changed) {
    // A replica that begins to wait is asked only in the next look, because the engine may not have its versions yet.
    for (int left = Math.min(WAITING_PER_LOOK, waiting.size()); left > 0; left--) {
      RegionHost.Hosted replica = waiting.removeFirst();
      (isDue(replica) ? due : waiting).add(replica);
    }
    changed.forEach(this::noteForgotten);
    // One that goes meanwhile may never say that it is done.
    if (scanned == null || !isHere(scanned)) next();
  }

  /** The replica has left the loop. */
  public void forget(RegionHost.Hosted replica) {
    replicas.remove(replica);
    waiting.remove(replica);
    due.remove(replica);
  }

  private boolean isHere(RegionHost.Hosted replica) {
    return host.region(replica.id()) == replica;
  }

  private void noteForgotten(RegionHost.Hosted replica) {
    long count = replica.executor().applied().garbage().forgotten();
    Forgotten known = replicas.get(replica);
    if (known == null) {
      known = new Forgotten();
      known.restsSinceNanos = loop.nanoTime();
      replicas.put(replica, known);
    } else if (known.count == count || waiting.contains(replica)) {
      return;
    }
    known.await(count, replica.executor().applied().appliedTs());
    waiting.add(replica);
  }

  private boolean isDue(RegionHost.Hosted replica) {
    Forgotten known = replicas.get(replica);
    long pauseNanos = host.holds().isOnlyOnDemand() ? ON_DEMAND_PAUSE_NANOS : PAUSE_NANOS;
    return loop.nanoTime() - known.restsSinceNanos >= pauseNanos
        && replica.executor().applied().garbage().safePointTs() >= known.beforeTs;
  }

  private void next() {
    scanned = null;
    while (scanned == null && !due.isEmpty()) {
      RegionHost.Hosted replica = due.removeFirst();
      if (isHere(replica)) scan(replica);
    }
  }

  private void scan(RegionHost.Hosted replica) {
    scanned = replica;
    replica.guard().run(() -> replica.executor().applied().scanForGarbage(() -> {
      Forgotten known = replicas.get(replica);
      if (known != null) {
        known.restsSinceNanos = loop.nanoTime();
        // The replica may have forgotten more while it waited, and may not change again.
        noteForgotten(replica);
      }
      if (scanned == replica) next();
    }));
  }
}
