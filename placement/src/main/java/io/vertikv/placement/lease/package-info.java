/**
 * What the placement group knows of the retention leases: it replicates their record without reading it, and announces new leases with
 * its timestamps. Start at {@link io.vertikv.placement.lease.StoredLeases}.
 */
package io.vertikv.placement.lease;
