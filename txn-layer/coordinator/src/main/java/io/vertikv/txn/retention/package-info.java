/**
 * Commands on the cluster's record of retention leases, and the way of that record to the stores. The placement leader runs the commands
 * ({@link io.vertikv.txn.retention.LeaseLeader}). Start at {@link io.vertikv.txn.retention.LeaseClient}.
 */
package io.vertikv.txn.retention;
