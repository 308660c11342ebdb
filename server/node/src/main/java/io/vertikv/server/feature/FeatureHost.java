package io.vertikv.server.feature;

import io.vertikv.search.store.LocalStore;
import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.StoreIdentity;
import io.vertikv.store.rpc.Transport;
import io.vertikv.store.version.ClusterVersion;
import io.vertikv.store.version.Feature;
import io.vertikv.txn.region.CommittedChanges;
import io.vertikv.txn.region.RegionGateway;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * What a node offers to its features.
 *
 * @param loop the home loop, on which requests of other nodes arrive
 * @param background the home loop, with the clock of periodic work
 * @param transports the transport of each loop
 * @param regions the home loop's router
 * @param others the ids of all other stores
 * @param changes the committed writes of this store's regions
 * @param clusterIds on the home loop, gives a new id of the placement group later, or 0 if that group does not answer
 */
public record FeatureHost(StoreIdentity identity, boolean isAlone, ClusterVersion version, Loop loop, Loop background,
    Function<Loop, Transport> transports, RegionGateway regions, Supplier<List<Long>> others, LongPredicate reaches,
    CommittedChanges changes, Executor scriptWorkers, Consumer<LongConsumer> clusterIds, LocalStore store) {

  Transport transport() { return transports.apply(loop); }

  /** The stores to which requests of the feature may be sent: none until the cluster version supports it. */
  List<Long> peers(Feature feature) {
    return version.supports(feature) ? others.get() : List.of();
  }
}
