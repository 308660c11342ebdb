package io.vertikv.transfer.job;

import io.vertikv.store.loop.Loop;
import io.vertikv.store.rpc.Transport;
import io.vertikv.txn.region.RegionGateway;
import io.vertikv.txn.route.cache.RouteCache;
import java.util.List;
import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * What jobs need of their node's home loop.
 *
 * @param transport null: there is no other node
 * @param others    the ids of all other stores; only on the loop
 * @param reaches   whether a request could be sent to a store; only on the loop
 * @param routes    any thread
 */
public record JobHost(Loop loop, RegionGateway regions, Transport transport, Supplier<List<Long>> others,
    LongPredicate reaches, Supplier<RouteCache> routes) {}
