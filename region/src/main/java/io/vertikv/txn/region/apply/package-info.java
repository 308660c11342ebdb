/**
 * From committed entries to the engine, on every replica: versions, the index of due times, and the collection of old
 * versions. Begin with {@code RegionApplier}.
 */
package io.vertikv.txn.region.apply;
