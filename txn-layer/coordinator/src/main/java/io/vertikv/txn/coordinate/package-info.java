/**
 * The other half of transactions over several regions: what runs an operation whose keys lie in several of them. Read
 * {@link io.vertikv.txn.coordinate.Coordinator} (the door), {@code BatchScheduler} (which operations share a transaction),
 * {@code TransactionBatch} (one attempt of them: lock, read, run, prewrite), {@code Handovers} (which operations go to another node),
 * {@code InteractiveTransaction} (many, answered one by one), {@code AcquiredLocks} (what one has locked first),
 * {@code RegionLocks} (where others may not write meanwhile), and
 * {@link io.vertikv.txn.coordinate.TransactionCleaner} (those whose coordinator is gone). The regions' half is {@code txn.action}; the
 * protocol is told in docs/internals/protocol.md.
 */
package io.vertikv.txn.coordinate;
