/**
 * The one writer of the log: takes the operations of all loops, writes and syncs them together, and acknowledges them.
 */
package io.vertikv.store.raftlog.writer;
