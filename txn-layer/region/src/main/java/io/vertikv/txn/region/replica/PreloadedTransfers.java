package io.vertikv.txn.region.replica;

import io.vertikv.store.group.GroupMembers;
import io.vertikv.store.group.RaftGroup;
import io.vertikv.store.rpc.StoreRequests;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins a planned transfer of a busy region's leadership only when its target has loaded the region's rows, as TiKV does for its caches.
 * The leader serves meanwhile. One for each loop.
 */
public final class PreloadedTransfers {
  private static final Logger LOG = LoggerFactory.getLogger(PreloadedTransfers.class);

  private final Transport transport;
  private final ClusterVersion version;

  public PreloadedTransfers(Transport transport, ClusterVersion version) {
    this.transport = transport;
    this.version = version;
  }

  /**
   * Calls {@code transfer} when the peer has loaded the rows, at the deadline, or at once if there is nothing to wait for. It does not if the
   * peer's store is out of reach or the term has ended meanwhile, so the caller repeats a transfer that has not happened.
   *
   * @return false: the transfer was refused at once
   */
  public boolean begin(RegionHost.Hosted leader, long peer, long deadlineNanos, GroupMembers.HandOver transfer) {
    RaftGroup group = leader.group();
    boolean waits = version.supports(Feature.PRELOADED_TRANSFERS) && deadlineNanos - leader.loop().nanoTime() > 0
        && peer != group.peer() && group.membership().voters().contains(peer) && leader.executor().dependsOnCache();
    if (!waits) return transfer.to(peer);
    long term = group.term();
    Runnable proceed = () -> leader.guard().run(() -> {
      if (group.term() == term && !transfer.to(peer))
        LOG.debug("region {}: the transfer to peer {} is refused after its preload", leader.id(), peer);
    });
    StoreRequests.until(deadlineNanos, transport)
        .ask(group.addresses().storeOf(peer), PreloadServer.request(leader.id()), StoreRequests.AS_BYTES)
        .start(_ -> proceed.run(), failure -> {
          LOG.debug("region {}: peer {} has not confirmed its preload: {}", leader.id(), peer, failure);
          if (failure == Transport.RequestFailure.DEADLINE) proceed.run();
        });
    return true;
  }
}
