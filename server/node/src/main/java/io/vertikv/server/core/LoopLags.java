package io.vertikv.server.core;

import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.group.catchup.StoreLag;
import io.vertikv.store.region.Region;
import io.vertikv.txn.region.replica.RegionHost;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.function.ToLongFunction;

/**
 * What stores lack of one loop's regions: other stores of the regions that are led here, and this store of what it has yet to apply. The sums are
 * kept up to date from the replicas that change. Used only on that loop, except for {@link #byStore}.
 */
final class LoopLags implements ReplicaObserver {
  /** Applying does not count as a change of a replica, so those that are behind in it are looked at in turn. */
  private static final int APPLYING_PER_SECOND = 256;

  private final long self;
  private final ToLongFunction<Region> regionBytes;
  /** By region and store: what the sums contain. */
  private final Map<Long, Map<Long, StoreLag>> counted = new HashMap<>();
  private final Map<Long, StoreLag> sums = new HashMap<>();
  private final SequencedSet<RegionHost.Hosted> applying = new LinkedHashSet<>();
  private volatile Map<Long, StoreLag> published = Map.of();

  /** @param regionBytes the estimated size of a region that is led here */
  LoopLags(long self, ToLongFunction<Region> regionBytes) {
    this.self = self;
    this.regionBytes = regionBytes;
  }

  /** The stores that are behind, as of a second ago. Any thread. */
  Map<Long, StoreLag> byStore() {
    return published;
  }

  @Override
  public void visit(StoreLoop loop, List<RegionHost.Hosted> replicas) {
    for (int left = Math.min(APPLYING_PER_SECOND, applying.size()); left > 0; left--) look(applying.removeFirst());
    replicas.forEach(this::look);
    published = Map.copyOf(sums);
  }

  @Override
  public void peerReturned(RegionHost.Hosted leader) { look(leader); }

  @Override
  public void gone(StoreLoop loop, RegionHost.Hosted replica) {
    applying.remove(replica);
    forget(replica.id());
  }

  private void look(RegionHost.Hosted replica) {
    forget(replica.id());
    for (RaftGroup.PeerLag peer : replica.group().laggards()) {
      add(replica.id(), peer.store(), peer.needsSnapshot()
          ? new StoreLag(1, 1, 0, regionBytes.applyAsLong(replica.region()))
          : new StoreLag(1, 0, peer.logBytes(), 0));
    }
    long unapplied = replica.group().unappliedBytes();
    if (unapplied == 0) return;
    applying.add(replica);
    add(replica.id(), self, new StoreLag(1, 0, unapplied, 0));
  }

  private void add(long region, long store, StoreLag lag) {
    counted.computeIfAbsent(region, _ -> new HashMap<>()).merge(store, lag, StoreLag::plus);
    sums.merge(store, lag, StoreLag::plus);
  }

  private void forget(long region) {
    Map<Long, StoreLag> own = counted.remove(region);
    if (own != null)
      own.forEach((store, lag) -> sums.compute(store, (_, sum) -> sum.equals(lag) ? null : sum.minus(lag)));
  }
}
