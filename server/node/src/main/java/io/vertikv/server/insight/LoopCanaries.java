package io.vertikv.server.insight;

import io.vertikv.server.core.StoreLoop;
import io.vertikv.txn.region.CanaryWrite;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Sends canary writes to regions that one loop leads: to those whose last canary failed, to those with writes under way, and to a few of
 * the others in turn, so that most regions stay idle. Only for that loop, except where a method says otherwise.
 */
final class LoopCanaries {
  static final int IDLE_REGIONS_MAX = 8;

  /** NOTHING_LED includes regions that lost their leadership meanwhile. */
  enum Outcome {
    COMMITTED, FAILED, NOTHING_LED
  }

  private final StoreLoop owner;
  private final NavigableSet<Long> uncommitted = new ConcurrentSkipListSet<>();
  private int turn;
  private int underWay;
  private boolean anyCommitted;

  LoopCanaries(StoreLoop owner) { this.owner = owner; }

  /** A region whose canary waits or has failed; 0: none. Any thread. */
  long uncommittedRegion() {
    return Objects.requireNonNullElse(uncommitted.ceiling(0L), 0L);
  }

  /** Not again before {@code ended} has been told, which happens on this loop. */
  void write(Consumer<Outcome> ended) {
    List<RegionHost.Hosted> targets = targets();
    underWay = targets.size();
    anyCommitted = false;
    if (targets.isEmpty()) ended.accept(outcome());
    for (RegionHost.Hosted region : targets) {
      uncommitted.add(region.id());
      region.guard().run(() -> {
        region.executor().submit(new CanaryWrite(committed -> finish(region.id(), committed, ended)));
        region.executor().flush();
      });
    }
  }

  private List<RegionHost.Hosted> targets() {
    List<RegionHost.Hosted> targets = new ArrayList<>();
    List<RegionHost.Hosted> idle = new ArrayList<>();
    for (RegionHost.Hosted region : led())
      (uncommitted.contains(region.id()) || region.executor().runner().hasWaitingWork() ? targets : idle).add(region);
    for (int left = Math.min(idle.size(), IDLE_REGIONS_MAX); left > 0; left--) {
      turn = (turn + 1) % idle.size();
      targets.add(idle.get(turn));
    }
    return targets;
  }

  private List<RegionHost.Hosted> led() {
    return owner.regions().stream().filter(region -> region.executor().leading()).toList();
  }

  private void finish(long region, boolean committed, Consumer<Outcome> ended) {
    if (committed) uncommitted.remove(region);
    anyCommitted |= committed;
    // In a later task, since a leader that steps down fails its operations first.
    if (--underWay == 0) owner.loop().execute(() -> ended.accept(outcome()));
  }

  private Outcome outcome() {
    if (!uncommitted.isEmpty())
      uncommitted.retainAll(led().stream().map(RegionHost.Hosted::id).collect(Collectors.toSet()));
    if (!uncommitted.isEmpty()) return Outcome.FAILED;
    return anyCommitted ? Outcome.COMMITTED : Outcome.NOTHING_LED;
  }
}
