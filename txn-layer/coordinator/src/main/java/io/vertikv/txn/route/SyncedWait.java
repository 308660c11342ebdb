package io.vertikv.txn.route;

import io.vertikv.store.bytes.KeyRange;
import io.vertikv.store.loop.Loop;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.region.RegionRoute;
import io.vertikv.txn.region.ReplicationWaitHandle;
import io.vertikv.txn.route.ReplicationWait.Holders;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntConsumer;

/**
 * Waits until all that is in some ranges of keys is on so many disks, where stores acknowledge before they sync. First enough of them must have it
 * ({@link ReplicationWait}), and then each of these is asked to sync its log. One that cannot be asked may be replaced by another, so it begins anew. For the
 * loop of the gateway.
 */
final class SyncedWait implements ReplicationWaitHandle {
  /** In place of a number of disks: those of a majority of each region. */
  static final int MAJORITY = 0;
  private static final long AGAIN_MILLIS = 200;

  private final Loop loop;
  private final RegionGateway regions;
  private final StoreSyncs syncs;
  private final int wanted;
  private final IntConsumer told;
  private List<KeyRange> ranges = List.of();
  private RouteCache known;
  /** Null: all is on enough stores. */
  private ReplicationWait copies;
  /** Since the last beginning. The next one comes only when all stores have answered. */
  private final Set<Long> synced = new HashSet<>();
  /** The most disks that were found at any time. */
  private int most;
  /** Those that have it already were asked: should the time pass, they are what is told. */
  private boolean askedFirst;
  private boolean over;

  /** @param told once: on how many disks it is at least */
  SyncedWait(Loop loop, RegionGateway regions, StoreSyncs syncs, int wanted, IntConsumer told) {
    this.loop = loop;
    this.regions = regions;
    this.syncs = syncs;
    this.wanted = wanted;
    this.told = told;
  }

  void begin(List<KeyRange> of, RouteCache routes) {
    ranges = of;
    known = routes;
    again();
  }

  private void again() {
    if (over) return;
    ReplicationWait asked = new ReplicationWait(loop, regions, askedFirst && wanted != MAJORITY ? wanted : 1,
        count -> written());
    copies = asked;
    asked.begin(ranges, known);
  }

  /** All regions have told who has all of it. */
  private void written() {
    List<Holders> holders = copies.holders();
    copies = null;
    long pauseMillis = askedFirst ? AGAIN_MILLIS : 0;
    askedFirst = true;
    Set<Long> asked = new HashSet<>();
    holders.forEach(each -> asked.addAll(each.stores()));
    Set<Long> unheard = new HashSet<>(asked);
    synced.clear();
    for (long store : asked) syncs.ask(store, yes -> {
      if (over) return;
      unheard.remove(store);
      if (yes) synced.add(store);
      most = Math.max(most, least(holders));
      if (wanted == MAJORITY ? holders.stream().allMatch(this::isDurable) : most >= wanted) end();
      else if (unheard.isEmpty()) loop.schedule(pauseMillis, this::again);
    });
  }

  private int least(List<Holders> holders) {
    return holders.stream().mapToInt(this::disks).min().orElse(Integer.MAX_VALUE);
  }

  private int disks(Holders region) { return (int) region.stores().stream().filter(synced::contains).count(); }

  /** True if the commit is on the disks of a majority of the voters; in a joint membership, of both sets. */
  private boolean isDurable(Holders region) {
    if (region.voters().isEmpty()) return seemsDurable(region);
    return region.voters().stream().allMatch(voters -> voters.hasMajorityOn(synced));
  }

  /**
   * The estimate for a leader that names no voters, in which a learner may pass for one.
   * All holders of a commit are a majority, unless the leader has left out a replica that is out of service.
   * The route counts learners too, so half of its stores suffice then. If a holder does not answer, the others must be more than half.
   */
  private boolean seemsDurable(Holders region) {
    int disks = disks(region);
    RegionRoute route = known.find(region.key());
    if (disks == region.stores().size()) return route == null || 2 * disks >= route.stores().size();
    return route != null && disks > Math.max(route.stores().size(), region.stores().size()) / 2;
  }

  private void end() {
    leave();
    told.accept(most);
  }

  @Override
  public void withdraw() {
    if (!over) end();
  }

  @Override
  public void leave() {
    over = true;
    if (copies != null) copies.leave();
  }
}
