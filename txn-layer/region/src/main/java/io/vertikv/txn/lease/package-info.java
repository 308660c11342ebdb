/** Leases that make the regions keep their history for backups and replicas. Begin with {@code KnownLeases}. */
package io.vertikv.txn.lease;
