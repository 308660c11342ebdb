/** What a region keeps for those who copy it: leases on its past, and the log of its changes. Start at {@link io.vertikv.txn.change.RetentionLeases}. */
package io.vertikv.txn.change;
