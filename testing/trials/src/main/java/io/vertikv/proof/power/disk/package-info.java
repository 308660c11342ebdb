/**
 * A file system in memory that loses unsynced writes in a power cut, mounted through Linux's FUSE, so that unchanged programs run on it.
 * Start at {@link io.vertikv.proof.power.disk.VolatileDisk}.
 */
package io.vertikv.proof.power.disk;
