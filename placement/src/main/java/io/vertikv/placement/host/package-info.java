/**
 * The placement driver among stores. {@link io.vertikv.placement.host.PlacementHost} holds it where the placement group is
 * led, {@link io.vertikv.placement.host.PlacementHandler} answers for it, {@link io.vertikv.placement.host.PlacementClient} finds
 * it, and {@link io.vertikv.placement.host.StoreReporter} tells it of each store.
 * {@link io.vertikv.placement.host.RegionReporter} reports one loop's regions and carries out
 * orders, through {@link io.vertikv.placement.host.RegionReplica}. Bytes: {@link io.vertikv.placement.host.PlacementWire}.
 *
 * <p>All but the last on the loop of the group, driven once a second from outside; time comes from that loop. Nothing here decides
 * what should be where.
 */
package io.vertikv.placement.host;
