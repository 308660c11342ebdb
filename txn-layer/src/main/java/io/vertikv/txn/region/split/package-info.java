/**
 * One region becomes several: the fence at the leader, the entry, and what every replica writes for it. Begin with
 * {@code SplitFence}.
 */
package io.vertikv.txn.region.split;
