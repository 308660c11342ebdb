/**
 * Work that concerns many regions. {@link io.vertikv.txn.fanout.FanOut} covers ranges of keys exactly once while regions split and merge.
 * {@link io.vertikv.txn.fanout.CounterSurvey} lets it skip the regions whose counters a store can sum up, which
 * {@link io.vertikv.txn.fanout.CounterServer} does from the {@link io.vertikv.txn.fanout.LeaderTotals} of its loops.
 * {@link io.vertikv.txn.fanout.StoreSurvey} asks the stores and proves that their answers cover the keys, for this and other surveys.
 * Nothing here knows how an operation or a batch of operations reaches a leader.
 */
package io.vertikv.txn.fanout;
