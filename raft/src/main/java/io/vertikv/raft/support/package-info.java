/**
 * Support between stores, on which the leases of all their groups rest. The host exchanges the heartbeats; these classes hold what was
 * promised. Unlike the rest of the module, they are shared by the threads of a store.
 */
package io.vertikv.raft.support;
