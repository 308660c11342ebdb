/**
 * The other half of transactions over several regions: what runs an operation whose keys lie in several of them. Read
 * {@link io.vertikv.txn.coordinate.Coordinator} (the door), {@code DistributedOperation} (one operation: read, run, prewrite),
 * {@code InteractiveTransaction} (many, answered one by one), {@code AcquiredLocks} (what one has locked first) and {@code WaitChain} (whether it waits
 * in vain), {@code GatheredTx} (what its code sees), {@code ScannedKeyspace} (what it has seen of the key space as a whole) and {@code RegionLocks} (where others may
 * not write meanwhile), {@code TransactionResolver} (how a transaction ends, whoever ends it), and
 * {@link io.vertikv.txn.coordinate.TransactionCleaner} (those whose coordinator is gone). The regions' half is {@code txn.action}; the
 * protocol is told in docs/protocol.md.
 */
package io.vertikv.txn.coordinate;
