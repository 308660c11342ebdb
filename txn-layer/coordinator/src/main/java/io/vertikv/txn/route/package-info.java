/**
 * How an operation gets to the leader of its region, wherever that is, and its outcome back: once, in order, within a
 * deadline. {@link io.vertikv.txn.route.wire.PortableOperation} is what can travel, {@link io.vertikv.txn.route.wire.OperationReader}
 * makes it runnable on the other side. Nothing here knows Redis.
 *
 * <p>Read {@link io.vertikv.txn.route.LeaderChannel} (a front-end loop's channel to one region's leader), then {@code OrderedLine} (its
 * operations that keep their order), {@code PendingOperation} (an operation on its way), {@code LeaderTracker} (who leads), {@code LocalSender}
 * and {@code RemoteSender} (to the replica of this process, to other stores), {@code OperationRequest} and {@code OperationResponse} (the bytes
 * between stores), {@link io.vertikv.txn.route.remote.OperationServer} and {@code StreamOrder} (the leader's side), {@code ReplicaReads} (what
 * does not go to the leader).
 *
 * <p>Several regions: {@link io.vertikv.txn.route.cache.RouteCache} (where they are), {@link io.vertikv.txn.route.RegionRouter} (the
 * door to all of them), {@code OpenChannels} (which regions have a channel), {@code LaneOrder} (who waits for whom of one connection),
 * {@code OperationBatchSender} and {@code OperationBatchServer} (operations for many regions in one request).
 */
package io.vertikv.txn.route;
