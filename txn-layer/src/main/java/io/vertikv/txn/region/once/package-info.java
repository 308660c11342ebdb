/**
 * Requests are done once, however often they are sent: their ids, and the outcomes that each replica remembers. Begin
 * with {@code RequestMemory}.
 */
package io.vertikv.txn.region.once;
