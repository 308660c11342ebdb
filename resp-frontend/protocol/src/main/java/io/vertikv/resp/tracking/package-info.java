/**
 * Client-side caching: who is told that keys have changed which he may have cached. Reading order: {@link io.vertikv.resp.tracking.TrackedKeys} (what the
 * clients of one event loop have read), {@link io.vertikv.resp.tracking.TrackedPrefixes} (clients that want to hear of all keys with a prefix),
 * {@link io.vertikv.resp.tracking.TrackingLoop} (both together), {@link io.vertikv.resp.tracking.Tracking} (all loops of this node, and what its regions
 * have changed), {@link io.vertikv.resp.tracking.ClusterTracking} (what other stores have changed, and which stores have read a key).
 *
 * <p>A client is told at least once after each change of what he has read, perhaps more often, never too late for good: what could not be told in time makes
 * all that he has invalid. Knows no sessions and no commands: a {@link io.vertikv.resp.tracking.Tracker} is told. Uses: type, loops, rpc, regions.
 */
package io.vertikv.resp.tracking;
